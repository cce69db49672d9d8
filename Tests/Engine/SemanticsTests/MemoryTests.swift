import LabEngine
import ProgressGraph
import Results
import Testing

/// `dedup_window`: a receiver knows a repetition for as long as it keeps the key, and not a moment longer.
///
/// Method: each kind of receiver, asked again 30 seconds after it was done, with memories around that time; the
/// expected codes follow from the two numbers alone.
@Suite struct MemoryTests {
  struct Receiver: CustomTestStringConvertible, Sendable {
    let testDescription: String
    /// The nodes behind `jobs`, whose work ends in the effect `done`. `%` stands for the memory.
    let nodes: String

    static let all = [
      Receiver(
        testDescription: "a key of a foreign system",
        nodes: "worker: {trigger: jobs, %, do: [{effect: done, key: order_id}]}"),
      Receiver(
        testDescription: "idempotent work",
        nodes: "worker: {trigger: jobs, work: idempotent, %, do: [{write: done}]}"),
      Receiver(
        testDescription: "an inbox",
        nodes: "worker: {trigger: jobs, work: transactional, %, do: [{write: done}]}"),
      Receiver(
        testDescription: "a transaction with its inbox",
        nodes: "worker: {trigger: jobs, %, do: [{tx: [{write: done, key: order_id}]}]}"),
      Receiver(
        testDescription: "an external that takes keys",
        nodes: """
          worker: {trigger: jobs, do: [{call: psp, key: order_id}]}
            psp: {kind: external, idempotency: true, %, do: [{effect: done, key: order_id}]}
          """),
      Receiver(
        testDescription: "an external without steps",
        nodes: """
          worker: {trigger: jobs, do: [{call: psp, key: order_id}]}
            psp: {kind: external, idempotency: true, %}
          """),
    ]

    func text(remembering memory: String) -> String {
      """
      name: memory
      channels: {jobs: {kind: queue, lease: 30s}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        \(nodes.replacing("%", with: "dedup_window: \(memory)"))
      scenarios:
        again: {faults: [{crash: worker, after: work}]}
        down-meanwhile: {faults: [{crash: worker, after: work, restart: 50s}]}
      """
    }
  }

  @Test(arguments: Receiver.all, LogChoice.allCases)
  func `what comes back after its key was forgotten is done again`(_ receiver: Receiver, _ logs: LogChoice) throws {
    for (memory, codes) in [("forever", []), ("1h", []), ("31s", []), ("29s", [.dup]), ("1s", [.dup])]
      as [(String, Set<AnomalyCode>)]
    {
      let run = try LabRun(receiver.text(remembering: memory), scenario: "again", logs: logs)
      #expect(run.codes == codes, "\(memory): \(run.outcome) | \(run.details)")
    }
  }

  /// Rows of a database run out by its clock, whoever is there to see it.
  @Test(arguments: Receiver.all)
  func `a memory ends while its node is down as well`(_ receiver: Receiver) throws {
    let run = try LabRun(receiver.text(remembering: "40s"), scenario: "down-meanwhile", logs: .ideal)
    #expect(run.codes == [.dup], "\(run.outcome) | \(run.details)")
  }
}
