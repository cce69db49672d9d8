import GraphNodes
import LabEngine
public import Primitives
public import ProgressGraph
public import Remedies
public import Results
import Simulation

/// What somebody wants to know the reason of.
public enum Riddle: Equatable, Sendable {
  /// Why an expectation is violated, by its name.
  case property(String)
  /// Why an anomaly happened. One expectation may forbid several.
  case anomaly(AnomalyCode, subject: String)
  /// Why a node or channel does not go on.
  case place(Edge.End)
}

/// The steps that had a part in something, from the first one on. Each had a part in the last.
public struct Explanation: Equatable, Sendable {
  public struct Line: Equatable, Sendable {
    public var event: TraceEvent
    /// True for a fault without which it would not have come to this.
    public var isDecisive: Bool
  }
  public enum Question: Equatable, Sendable {
    case violation(String)
    /// The expectation that was asked about is not violated.
    case holds(String)
    /// Nor did the run put it to the test.
    case notJudged(String, reason: String)
    case wait(String)
  }
  /// The run that is explained, for output that selects its own events.
  public struct Evidence: Equatable, Sendable {
    public enum Topic: Equatable, Sendable {
      /// `root` is the request that it hit; nil for an overload.
      case anomaly(AnomalyCode, subject: String, root: UInt64?, account: AnomalyAccount?)
      /// `target` is what the work at the place waits for, if any.
      case wait(Edge.End, step: Int, target: String?)
    }
    public let topic: Topic
    public let trace: [TraceEvent]
    @Boxed public private(set) var graph: Graph
  }
  public var question: Question
  /// Empty where there is nothing to explain.
  public var lines: [Line]
  /// Of a violation; nil until `LabSession.advise` has looked for some.
  public var advice: Advice?
  /// The advice as an edit of the design's text; nil where no edit helps.
  @Boxed public var edit: DesignEdit?
  /// Of a violation, where attempts met at a row.
  public var race: Race?
  /// Nil where there is nothing to explain.
  @Boxed public internal(set) var evidence: Evidence?

  public init(_ question: Question, lines: [Line]) {
    self.question = question
    self.lines = lines
    evidence = nil
    edit = nil
  }
}

/// Finds out of a whole run the few steps that a person needs to see.
///
/// What leads from line to line is the trace's own chain of causes. Faults are nobody's cause in a trace, because what
/// follows from them is a silence: they are taken from what happened before, and each is tried by leaving it out.
struct Explainer {
  let deployment: Deployment
  let seed: UInt64
  let recipe: RunRecipe
  let trace: [TraceEvent]

  /// What the run was like, as far as it was executed again.
  private struct Past {
    var order: HappenedBefore
    /// By part of the recipe: the step in which it broke something.
    var strikes: [Int?]
  }

  func explain(_ failure: SeenFailure, at step: Int, called name: String, pace: () -> Pace) -> Explanation {
    guard let sign = lastSign(at: step) else { return Explanation(.violation(name), lines: []) }
    // No one chain of events leads to an overload: it is what stays when the faults are over.
    guard failure.code != .overload else {
      let faults = trace.filter { $0.kind == .fault || $0.kind == .recovery }
      return Explanation(.violation(name), lines: (faults + [trace[sign]]).map { .init(event: $0, isDecisive: false) })
    }
    let past = past(upTo: LabBranch.stepLimit(with: recipe.plan.load), pace)
    // The rerun ends as soon as it is known to be endless, whereas the branch goes on to its step limit.
    guard pace() == .goOn, let end = lastSign(at: min(step, past.order.stepCount)) else {
      return Explanation(.violation(name), lines: [])
    }
    let decisive = (0..<recipe.parts).filter { part in
      past.strikes[part] != nil && !isShown(failure, by: recipe.without(part), pace)
    }
    let faults = decisive.compactMap { past.strikes[$0] }
    var before = past.order.ancestors(of: [trace[end].step])
    // What never happened has no step: then all that somebody waited for in vain until the end had a part in it.
    if !faults.allSatisfy(before.contains) || faults.isEmpty {
      let machines = deployment.allMachines
      before = past.order.ancestors(of: [trace[end].step] + machines.flatMap { past.order.silence(around: $0) })
    }
    let struck = faults.isEmpty ? past.strikes.compactMap { $0 } : faults
    var chain = Set(causes(of: end))
    for step in struck where before.contains(step) {
      guard let fault = trace.firstIndex(where: { $0.step >= step && $0.kind == .fault }) else { continue }
      chain.insert(fault)
      if let notice = notice(of: fault, before: end, past.order) { chain.insert(notice) }
    }
    let shown = chain.filter { before.contains(trace[$0].step) }.union(earlierApplications(of: end))
    var explanation = Explanation(
      .violation(name),
      lines: shown.union((0..<end).filter { trace[$0].verb == .held }).sorted().map { position in
        Explanation.Line(event: trace[position], isDecisive: isStrike(position, of: faults))
      })
    explanation.race = Race(in: trace, about: [failure.subject])
    return explanation
  }

  /// Why nothing comes back to a machine at a step.
  func explain(_ machine: MachineID, at step: Int, called name: String) -> Explanation {
    let past = past(upTo: step)
    let silence = past.order.silence(around: machine)
    guard !silence.isEmpty else { return Explanation(.wait(name), lines: []) }
    let ends = past.order.lastSteps(of: machine) + silence
    let before = past.order.ancestors(of: ends)
    var chain: Set<Int> = []
    for end in ends {
      chain.formUnion(trace.lastIndex { $0.step <= end && before.contains($0.step) }.map { [$0] } ?? [])
    }
    let place = deployment.owner(of: machine)
    if let own = trace.lastIndex(where: { $0.step <= step && $0.place == place && $0.verb != .acknowledged }) {
      chain.formUnion(causes(of: own))
    }
    for strike in past.strikes.compactMap({ $0 }) where before.contains(strike) {
      if let fault = trace.firstIndex(where: { $0.step >= strike && $0.kind == .fault }) { chain.insert(fault) }
    }
    return Explanation(
      .wait(name),
      lines: chain.sorted().filter { trace[$0].step <= step && before.contains(trace[$0].step) }.suffix(30)
        .map { Explanation.Line(event: trace[$0], isDecisive: false) })
  }

  // MARK: The run once more

  private func past(upTo limit: Int, _ pace: () -> Pace = { .goOn }) -> Past {
    var past = Past(
      order: HappenedBefore(machineCount: deployment.machineCount), strikes: Array(repeating: nil, count: recipe.parts))
    let planned = recipe.plan.faults.count
    // The parts of the recipe that add a fault to those of the plan, in order.
    let adding = recipe.deeds.indices.filter { recipe.deeds[$0].intervention.addsFault }.map { planned + $0 }
    _ = recipe.perform(
      in: deployment, seed: seed, limit: limit, pace: pace,
      observe: { action, _, run in
        past.order.record(action, run.simulator)
        for position in run.faults.indices where !run.faults[position].kind.isHold {
          guard let number = run.witness.number(at: position), run.simulator.injector.hasInjected(number) else {
            continue
          }
          let part = position < planned ? position : adding[position - planned]
          if past.strikes[part] == nil { past.strikes[part] = run.simulator.steps }
        }
      })
    // A message that is broken after the end of the rerun had no part in it.
    for (position, deed) in recipe.deeds.enumerated() where deed.step < past.order.stepCount {
      if case .message = deed.intervention { past.strikes[planned + position] = deed.step + 1 }
    }
    return past
  }

  private func isShown(_ failure: SeenFailure, by recipe: RunRecipe, _ pace: () -> Pace) -> Bool {
    let run = recipe.perform(in: deployment, seed: seed, pace: pace).run
    return run.isStopped || failure.isShown(by: run.judgement, in: deployment.graph)
  }

  // MARK: The trace

  /// A duplicate is two effects, and the first is no cause of the second.
  private func earlierApplications(of end: Int) -> [Int] {
    guard case .repeated = trace[end].detail else { return [] }
    let last = trace[end]
    return (0..<end).filter {
      (trace[$0].verb, trace[$0].subject, trace[$0].key) == (last.verb, last.subject, last.key)
    }
  }

  private func causes(of end: Int) -> [Int] {
    var chain = [end]
    while let last = chain.last, let cause = trace[last].cause { chain.append(cause) }
    return chain
  }

  /// Of the events of the latest step up to this one that has any, the one that matters most.
  private func lastSign(at step: Int) -> Int? {
    guard let last = trace.lastIndex(where: { $0.step <= step }) else { return nil }
    let positions = trace.indices.filter { trace[$0].step == trace[last].step }
    return positions.first { trace[$0].kind == .anomaly } ?? positions.first { trace[$0].kind == .effect }
      ?? positions.first { trace[$0].kind == .failure } ?? last
  }

  /// The first sign that somebody gave of a fault.
  private func notice(of fault: Int, before end: Int, _ order: HappenedBefore) -> Int? {
    guard fault < end else { return nil }
    let after = order.descendants(of: trace[fault].step)
    return (fault + 1..<end).first { trace[$0].kind == .failure && after.contains(trace[$0].step) }
  }

  private func isStrike(_ position: Int, of strikes: [Int]) -> Bool {
    strikes.contains { step in trace.firstIndex { $0.step >= step && $0.kind == .fault } == position }
  }
}
