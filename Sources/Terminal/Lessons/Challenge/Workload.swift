import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Searching
import Text

/// What a design is seen to do without faults, for each answer of a model or a person.
///
/// `Lab.changedWork` counts the effects. Unlike a remedy, a learner can also drop a decision, a computation or a wait.
struct Workload {
  private struct Activity: Equatable {
    let name: String
    /// How long it takes, and the field that tells its turns apart.
    var extent = ""
    var isDecision = false
  }

  private let runs: [[Activity]]

  private static let mostSteps = 20_000
  private static let mostTurns = 8
  private static let mostCombinations = 64

  /// The first work of the original that the edited design leaves out.
  static func omission(in edited: Graph, comparedWith original: Graph, pace: () -> Pace) -> String? {
    // A check excuses the work of a branch that was not taken, so each answer at a new decision has to do all of it.
    var combinations: [[StepID: Int]] = [[:]]
    for step in edited.decisions(addedTo: original) {
      combinations = combinations.flatMap { earlier in
        edited.answers(at: step).indices.map { earlier.merging([step: $0]) { $1 } }
      }
      if combinations.count > mostCombinations { return "it adds too many decisions to compare its work" }
    }
    let before = Workload(of: original, original: original, forced: [:], pace: pace)
    for forced in combinations {
      guard let omission = before.omission(in: Workload(of: edited, original: original, forced: forced, pace: pace))
      else { continue }
      return (forced.isEmpty ? "" : "on a branch that you added, ") + omission
    }
    return nil
  }

  /// Has one run for each answer of `original`.
  ///
  /// - Parameter forced: the options of new decisions. For lookup only.
  private init(of design: Graph, original: Graph, forced: [StepID: Int], pace: () -> Pace) {
    var calm = design
    for position in calm.nodes.indices { calm.nodes[position].failureShare = 0 }
    let deployment = Deployment(calm, logs: .ideal)
    let graph = deployment.graph
    let questions = original.stepIDs.map(original.answers).filter { !$0.isEmpty }
    let usual = questions.map { $0[0] }
    let paths = [usual] + questions.flatMap { $0.dropFirst() }.map { [$0] + usual }
    let load = NamedLoad(original.usualLoad(sharing: []), in: original).load(in: graph)
    runs = paths.map { path in
      let run = SteeredRun(deployment, load: load, seed: 1, mostSteps: Self.mostSteps, pace: pace) { step, _, options in
        let wanted = forced[step].map { [$0] } ?? path.compactMap(graph.optionNames(at: step).firstIndex)
        return wanted.first(where: options.contains) ?? options[0]
      }
      return run.observations.compactMap { Self.activity(in: $0.work, of: graph) }
    }
  }

  private static func activity(in observation: WorkObservation, of graph: Graph) -> Activity? {
    if case .effect(let effect) = observation, graph[effect.step].effect != nil {
      return Activity(name: "`\(graph[effect.name])`")
    }
    if case .chose(_, let id, _, _) = observation {
      let takes = if case .wait(let wait) = graph[id].verb { wait.takes?.written ?? "" } else { "" }
      let field = graph[id].itemField.map { graph[$0] } ?? ""
      return Activity(name: graph.question(at: id), extent: takes + field, isDecision: true)
    }
    guard case .began(_, let id) = observation else { return nil }
    switch graph[id].verb {
    case .compute(let takes): return Activity(name: "`compute: \(graph[id].label)`", extent: "\(takes)")
    case .read(let name, _?, let age): return Activity(name: "`read: \(graph[name])`", extent: age?.written ?? "")
    case .fail(let reason, _): return Activity(name: "`fail: \(graph[reason])`")
    case .wait(let wait) where !wait.isFromOutside:
      let signals = wait.signals.map { graph[$0] }.sorted().joined(separator: ", ")
      return Activity(name: "`wait: \(signals.isEmpty ? wait.limit?.written ?? "" : signals)`")
    case .call, .send, .publish, .write, .read, .effect, .transaction, .block, .checkpoint, .wait, .choose, .parallel,
      .each, .signal, .reply, .stop:
      return nil
    }
  }

  /// A repair may keep work from one answer, such as a payment after a rejection. It must still ask every question.
  private func omission(in edited: Workload) -> String? {
    let done = edited.runs.joined()
    if let gone = runs.joined().first(where: { !done.contains($0) }) {
      let isAltered = done.contains { $0.name == gone.name }
      return gone.name + (isAltered ? " is not the same work any more" : " no longer happens, even without a fault")
    }
    for (before, after) in zip(runs, edited.runs) {
      for decision in before where decision.isDecision {
        let (old, new) = (before.count { $0 == decision }, after.count { $0 == decision })
        if new < min(old, Self.mostTurns) {
          return "a run comes to \(decision.name) \(counted(new, "time")), not \(old)"
        }
      }
    }
    return nil
  }
}

extension Graph {
  /// To ask a person a known question in one more place is a repair, and no new decision.
  fileprivate func decisions(addedTo original: Graph) -> [StepID] {
    var known = original.stepIDs.filter { original[$0].verb.isDecision }.map(original.question)
    return stepIDs.filter { step in
      guard self[step].verb.isDecision else { return false }
      guard let position = known.firstIndex(of: question(at: step)) else { return true }
      if !self[step].verb.waitsForOutside { known.remove(at: position) }
      return false
    }
  }

  /// The same design with its answers in the order of another, since `Lab.changedWork` takes them by position.
  func orderingAnswers(like other: Graph) -> Graph {
    var ordered = self
    for step in stepIDs where self[step].verb.isDecision {
      guard let twin = other.stepIDs.first(where: { other.question(at: $0) == question(at: step) }) else { continue }
      let order = other.answers(at: twin).compactMap(answers(at: step).firstIndex)
      if case .choose(var choose) = self[step].verb {
        choose.branches = order.map { choose.branches[$0] }
        ordered.steps[step.index].verb = .choose(choose)
      } else if case .wait(var wait) = self[step].verb, case .signals(let arms) = wait.subject {
        wait.subject = .signals(order.map { arms[$0] })
        ordered.steps[step.index].verb = .wait(wait)
      }
    }
    return ordered
  }

  /// The branches of a `choose`, or what a person can answer; empty for any other step.
  func answers(at step: StepID) -> [String] {
    self[step].verb.waitsForOutside ? self[step].verb.awaitedSignals.map { self[$0] } : optionNames(at: step)
  }

  /// Names a decision, wherever it stands and whatever the order of its answers.
  func question(at step: StepID) -> String {
    (self[step].verb.waitsForOutside ? "the wait for " : "the choice of ")
      + enumerated(answers(at: step).sorted().map { "`\($0)`" }, "or")
  }
}
