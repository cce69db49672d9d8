import ClusterModel
import Exploration
import GraphNodes
import LabEngine
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Tracing

/// Reduces the actions of a saved run until no single one can be left out: what remains can still all be done, in its
/// order, and still shows the same thing.
///
/// An action that others need cannot go before them, so that the shorter list is a run as good as the first: where it
/// leaves a message undelivered, the message is late. What can only be said of a run that came to rest is asked only of
/// lists that lead to rest.
package struct RunShrinker {
  let deployment: Deployment
  private let failure: FailureID
  private let faults: [Fault]
  private let load: Load

  /// Longer runs are saved as they are: each step of shrinking does the whole run again.
  static let lengthLimit = 3_000

  init(_ deployment: Deployment, load: Load, faults: [Fault], code: AnomalyCode, subject: String) {
    self.deployment = deployment.sharing(load.same)
    self.load = load
    failure = FailureID(code, subject)
    self.faults = faults
  }

  init(_ deployment: Deployment, load: Load, violation: ViolationReport) {
    guard let faults = violation.faults.bound(in: deployment.graph) else {
      preconditionFailure("\(violation.faults.texts) were found in this design")
    }
    self.init(deployment, load: load, faults: faults, code: violation.code, subject: violation.subject)
  }

  typealias Actions = [PortableAction<LabMachine>]

  /// What a list of actions comes to.
  struct Performance {
    var actions = ActionList()
    var hashes: [UInt64] = []
    var judgement: Judgement
    var isAtRest: Bool
    var final: UInt64
  }

  // MARK: Shrinking

  /// Why the actions of a run cannot be tried one by one; nil where they can.
  static func refusal(of file: RunFile) -> String? {
    if file.outcome.steps > lengthLimit {
      return "it has \(file.outcome.steps) actions, and at most \(lengthLimit) are tried one by one"
    }
    if file.actions.contains(where: ActionCode.beginsRecovery) {
      return "its recovery begins only once the run is at rest, which removing actions would change"
    }
    return file.instants.isEmpty && !file.expected.outcome.contains(.overload)
      ? nil : "its outcome depends on timing, which removing actions would change"
  }

  /// The same failure in fewer actions; the run itself where it is refused, or cannot be done here.
  func shrink(_ file: RunFile, pace: () -> Pace = { .goOn }) -> RunFile {
    guard Self.refusal(of: file) == nil, let all = actions(of: file.actions),
      isShown(by: all)
    else { return file }
    var actions = all
    func trial(_ fewer: Actions) -> Actions? { pace() == .goOn && isShown(by: fewer) ? fewer : nil }
    let shrinker = Shrinker(.latestFirst)
    shrinker.bisect(&actions, trying: trial)
    shrinker.minimize(&actions, trying: trial)
    guard pace() == .goOn else { return file }
    return self.file(file, doing: actions) ?? file
  }

  /// A run of these actions with the hashes and the outcome that they lead to; nil where they cannot all be done.
  func file(_ file: RunFile) -> RunFile? { actions(of: file.actions).flatMap { self.file(file, doing: $0) } }

  private func file(_ file: RunFile, doing actions: Actions) -> RunFile? {
    guard let performance = perform(actions, hashEvery: file.hashes.every) else { return nil }
    var shrunk = file
    shrunk.actions = performance.actions
    shrunk.hashes = RunFile.Hashes(every: file.hashes.every, values: performance.hashes, final: performance.final)
    shrunk.expected = RunFile.Expected(performance.judgement, isComplete: performance.isAtRest)
    return shrunk
  }

  func isShown(by actions: Actions) -> Bool {
    guard let performance = perform(actions, hashEvery: .max) else { return false }
    return failure.isShown(by: performance.judgement, in: deployment.graph)
  }

  /// What a run comes to; nil where it cannot be done here.
  func judgement(of file: RunFile) -> Judgement? {
    actions(of: file.actions).flatMap { perform($0, hashEvery: .max)?.judgement }
  }

  // MARK: Doing

  func actions(of texts: ActionList) -> Actions? {
    var cluster = Cluster<LabMachine>(deployment)
    var scratch = Cluster<LabMachine>.Scratch()
    cluster.startMachines(into: &scratch)
    var actions: Actions = []
    for text in texts {
      guard let action = ActionCode.action(text, in: cluster) else { return nil }
      actions.append(PortableAction(action, in: cluster))
      guard cluster.execute(action, into: &scratch) else { return nil }
    }
    return actions
  }

  /// Nil where one of them cannot be done.
  private func perform(_ actions: Actions, hashEvery: Int) -> Performance? {
    var cluster = Cluster<LabMachine>(deployment)
    var scratch = Cluster<LabMachine>.Scratch()
    var judge = WorkJudge(graph: deployment.graph, same: load.same)
    var promises = LogPromises()
    var texts = ActionList()
    var hashes: [UInt64] = []
    cluster.startMachines(into: &scratch)
    for portable in actions {
      guard let action = portable.resolved(in: cluster) else { return nil }
      texts.append(ActionCode.text(of: action, in: cluster))
      guard cluster.execute(action, into: &scratch) else { return nil }
      for event in scratch.events {
        guard let observation = judge.take(event, in: deployment, step: texts.count, at: .start) else { continue }
        promises.observe(observation)
      }
      if texts.count % hashEvery == 0 { hashes.append(stateHash(of: cluster, judge)) }
    }
    let isAtRest = !cluster.hasWork
    let facts = RunFacts(of: faults, in: deployment.graph, missing: isAtRest ? promises.missing(in: cluster) : [])
    return Performance(
      actions: texts, hashes: hashes, judgement: judge.verdict(settled: isAtRest, facts: facts), isAtRest: isAtRest,
      final: stateHash(of: cluster, judge))
  }
}

extension Cluster {
  /// True while a message is under way, a write is pending or a timer armed that is no background activity, or somebody
  /// is down.
  fileprivate var hasWork: Bool {
    inFlight.contains { $0.purpose == .work }
      || slots.contains { slot in
        slot.status == .crashed || !slot.pendingWrites.isEmpty || !slot.choices.isEmpty
          || slot.timers.contains { $0.purpose == .work }
      }
  }
}
