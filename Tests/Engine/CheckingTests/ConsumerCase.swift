import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// One consumer behind a queue, and the codes of the violations that a check must find in it.
struct ConsumerCase: Sendable, CustomTestStringConvertible {
  let name: String
  let steps: String
  var expect = ""
  /// The consumer's settings.
  var node = "work: durable"
  /// The steps of the service that it can call.
  var bank = "{effect: charge, key: id}"
  let codes: Set<AnomalyCode>

  var testDescription: String { name }

  var loaded: LoadedGraph {
    let text = """
      \((steps + bank).contains("job") ? "rows: {job: {by: id, states: [taken, done]}}" : "")
      channels: {jobs: {kind: queue, dlq: true, redrive: ops, dedup: forever}}
      nodes:
        web: {kind: client, do: [{send: jobs, key: id}]}
        bot: {trigger: jobs, \(node), do: [\(steps)]}
        \(steps.contains("bank") ? "bank: {do: [\(bank)]}" : "")
      expect: {\(expect)}
      """
    return Lab.load(Array(text.utf8), file: "design.yaml")
  }

  func foundCodes() throws -> Set<AnomalyCode> {
    let search = try #require(Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal))).search)
    return Set(search.violations.map(\.code))
  }
}
