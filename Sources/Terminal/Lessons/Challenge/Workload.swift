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

  /// A milestone that says that an effect has happened.
  fileprivate typealias Report = (milestone: String, effect: String)

  private let runs: [[Activity]]
  /// For each run, the answer that sets it apart; nil if there are no decisions.
  private let answers: [String?]
  /// For each run, its effects, its writes of states and its answers to calls, in order.
  private let milestones: [[String]]

  private static let mostSteps = 20_000
  private static let mostTurns = 8
  private static let mostCombinations = 64
  private static let timeToAnswer = SimDuration.seconds(300)

  /// The first work of the original that the edited design leaves out.
  static func omission(in edited: Graph, comparedWith original: Graph, in challenge: Challenge, pace: () -> Pace)
    -> String?
  {
    let reports = original.reportsOfWork(in: challenge)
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
      let after = Workload(of: edited, original: original, forced: forced, pace: pace)
      guard let omission = before.omission(in: after) ?? before.earlyReport(in: after, among: reports) else { continue }
      return (forced.isEmpty ? "" : "on a branch that you added, ") + omission
    }
    // A simulated person can answer within any time limit, however short.
    let given = original.waits(shorterThan: timeToAnswer).map(original.question)
    var silence: [StepID: Int] = [:]
    for step in edited.waits(shorterThan: timeToAnswer) where !given.contains(edited.question(at: step)) {
      silence[step] = edited.responses(at: step).firstIndex(of: .silence)
    }
    guard !silence.isEmpty else { return nil }
    return before.omission(in: Workload(of: edited, original: original, forced: silence, pace: pace))
      .map { "if a person takes \(timeToAnswer.written) to answer, \($0)" }
  }

  /// Has one run for each answer of `original`.
  ///
  /// - Parameter forced: the options to take at some decisions. For lookup only.
  private init(of design: Graph, original: Graph, forced: [StepID: Int], pace: () -> Pace) {
    var calm = design
    for position in calm.nodes.indices { calm.nodes[position].failureShare = 0 }
    let deployment = Deployment(calm, logs: .ideal)
    let graph = deployment.graph
    let questions = original.stepIDs.map(original.answers).filter { !$0.isEmpty }
    let usual = questions.map { $0[0] }
    let paths = [usual] + questions.flatMap { $0.dropFirst() }.map { [$0] + usual }
    let load = NamedLoad(original.usualLoad(sharing: []), in: original).load(in: graph)
    let observed = paths.map { path in
      let run = SteeredRun(deployment, load: load, seed: 1, mostSteps: Self.mostSteps, pace: pace) { step, _, options in
        let wanted = forced[step].map { [$0] } ?? path.compactMap(graph.optionNames(at: step).firstIndex)
        return wanted.first(where: options.contains) ?? options[0]
      }
      return run.observations.map(\.work)
    }
    answers = paths.map(\.first)
    runs = observed.map { $0.compactMap { Self.activity(in: $0, of: graph) } }
    milestones = observed.map { $0.compactMap { Self.milestone(in: $0, of: graph) } }
  }

  private static func milestone(in observation: WorkObservation, of graph: Graph) -> String? {
    if case .effect(let effect) = observation { return graph[effect.name] }
    if case .answered(_, let id, _) = observation { return graph.answer(to: graph[graph[id].handler].node) }
    guard case .began(_, let id) = observation, let row = graph[id].row?.declared,
      case .set(let state) = graph[id].row?.change
    else { return nil }
    return graph.write(of: state, to: row)
  }

  /// An answer or a state by which the goal measures work must not move ahead of that work.
  private func earlyReport(in edited: Workload, among reports: [Report]) -> String? {
    for (before, after) in zip(milestones, edited.milestones) {
      for (report, effect) in reports {
        func isEarly(in run: [String]) -> Bool { run.first { $0 == report || $0 == effect } == report }
        if before.contains(report), !isEarly(in: before), isEarly(in: after) {
          return "\(report) before `\(effect)` has happened"
        }
      }
    }
    return nil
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
    for (answer, (before, after)) in zip(answers, zip(runs, edited.runs)) {
      for decision in before where decision.isDecision {
        let (old, new) = (before.count { $0 == decision }, after.count { $0 == decision })
        if new < min(old, Self.mostTurns) {
          return (answer.map { "after `\($0)`, " } ?? "") + "the remaining work is skipped: "
            + "\(decision.name) happens \(counted(new, "time")) instead of \(old)"
        }
      }
    }
    return nil
  }
}

extension Graph {
  fileprivate func answer(to caller: NodeID) -> String { "`\(self[caller].name)` gets its answer" }

  fileprivate func write(of state: RowState, to row: Int) -> String {
    "`\(self[rows[row].name])` is set to `\(rows[row].name(of: state))`"
  }

  /// The answers that the goal counts, and the states that imply an outside effect, with the effects they may report.
  fileprivate func reportsOfWork(in challenge: Challenge) -> [Workload.Report] {
    let effects = steps.compactMap(\.verb.ownEffect)
    let outside = steps.compactMap { if case .effect(let name, _) = $0.verb { name } else { nil } }
    var reports: [Workload.Report] = []
    // A challenge with `answers_within` invites an answer before the work.
    for goal in expectations.answers where challenge.answersWithin == nil && self[goal.node].kind == .client {
      reports += effects.map { (answer(to: goal.node), self[$0]) }
    }
    for goal in expectations.implies where !goal.isNegated {
      guard case .row(let row, let states) = goal.condition, case .effect(let name) = goal.consequence,
        outside.contains(name)
      else { continue }
      reports += states.map { (write(of: $0, to: row), self[name]) }
    }
    return reports
  }

  /// The waits that give a person less than this time to answer.
  fileprivate func waits(shorterThan time: SimDuration) -> [StepID] {
    stepIDs.filter { self[$0].verb.waitsForOutside && timeLimit(ofWait: $0) ?? .forever < time }
  }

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
