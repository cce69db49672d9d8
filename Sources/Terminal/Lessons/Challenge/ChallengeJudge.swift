import Checking
import CouplingRuns
import DesignRules
import Documents
import GraphFile
public import LabEngine
public import Primitives
import ProgressGraph
import Reporting
public import Results
import SessionText
import Stepping
import Text
import Tracing

/// Judges the learner's design or run. Only runs count: a design rule that no run confirms does not.
public struct ChallengeJudge: Sendable {
  private let challenge: Challenge
  private let original: LoadedGraph

  /// Nil for a lesson that is no challenge.
  public init?(_ lesson: Lesson) {
    guard let challenge = lesson.challenge else { return nil }
    self.challenge = challenge
    original = lesson.firstDesign
  }

  // MARK: Edits

  /// Nil if it was stopped.
  public func verdict(on design: LoadedGraph, crew: any Crew, pace: @escaping @Sendable () -> Pace) -> ChallengeVerdict?
  {
    guard let old = Self.parts(of: original), let new = Self.parts(of: design) else {
      return .refused("this is no graph file")
    }
    if let excess = excess(of: design) { return excess }
    let rules = EditRules(challenge: challenge, old: old, new: new)
    if let objection = rules.objection { return .refused(objection) }
    if let objection = Self.omission(in: new.graph, comparedWith: old.graph, except: rules.dispensableExpectations) {
      return .refused(objection)
    }
    var options = CheckOptions(run: RunOptions(), rules: RuleOptions())
    options.isTraced = false
    let report = Lab.check(design, options, crew: crew) { _ in pace() }
    let failure = Self.failure(in: report, of: new.graph, pace: pace) ?? slowness(of: new.graph, pace: pace)
    return pace() == .stop ? nil : failure ?? challenge.verdict(for: EditDistance.between(old.document, new.document))
  }

  /// Refuses a design so far above the budget that checking it would only cost time; nil for any other.
  func excess(of design: LoadedGraph) -> ChallengeVerdict? {
    guard let old = Self.parts(of: original), let new = Self.parts(of: design) else { return nil }
    let score = EditDistance.between(old.document, new.document)
    guard score > 2 * challenge.budget + 20 else { return nil }
    return .refused("this has \(challenge.words(for: score)); the budget is \(challenge.budget)")
  }

  private static func parts(of design: LoadedGraph) -> (document: Item, graph: Graph)? {
    YamlDocument.readForeign(Array(design.text.utf8), file: design.file).document.flatMap { item in
      design.graph.map { (item, $0) }
    }
  }

  /// - Parameters:
  ///   - branch: the one that each of the first decisions takes.
  ///   - answer: the position of the answer that a person gives in those.
  private static func calmRun(of graph: Graph, branch: Int = 0, answer: Int = 0) -> LabSession {
    var plan = RunPlan.calm(of: graph)
    for ordinal in 1...mostForcedDecisions { plan.choices[ordinal] = branch }
    var session = LabSession(graph, plan, RunOptions())
    for position in 0..<mostForcedDecisions {
      guard let decision = session.history.decisions.dropFirst(position).first else { break }
      let answers = graph[decision.site].verb.awaitedSignals.count
      if answers > 0 { session.take(decision.options[min(answer, answers - 1)], at: decision) }
    }
    session.go(to: .max)
    return session
  }

  private static let mostForcedDecisions = 8

  private static func omission(in edited: Graph, comparedWith graph: Graph, except names: [String]) -> String? {
    let branches = graph.steps.map { if case .choose(let choose) = $0.verb { choose.branches.count } else { 1 } }
    func runs(of graph: Graph, branch: Int) -> [LabSession] {
      let answers = graph.steps.filter(\.verb.waitsForOutside).map(\.verb.awaitedSignals.count).max() ?? 1
      return (0..<answers).map { calmRun(of: graph, branch: branch, answer: $0) }
    }
    for branch in 0..<(branches.max() ?? 1) {
      let candidates = runs(of: edited, branch: branch)
      // A solution may ask a person first, so one answer that leads to the same work is enough.
      for old in runs(of: graph, branch: branch) {
        let omissions = candidates.map { omission(in: $0, comparedWith: old, except: names) }
        if !omissions.contains(nil) { return omissions[0] }
      }
    }
    return nil
  }

  private static func omission(in new: LabSession, comparedWith old: LabSession, except names: [String]) -> String? {
    let effects = old.graph.steps.compactMap(\.verb.ownEffect).map { old.graph[$0] }
    if let effect = effects.first(where: { old.applications(of: $0) > 0 && new.applications(of: $0) == 0 }) {
      return "`\(effect)` no longer happens, even without a fault"
    }
    // A default names its steps in their order, and `once` may come to count by a field.
    let kept = new.moment.properties.map(\.name) + names
    let lost = old.moment.properties.filter { $0.verdict != .observed }.map(\.name).first { name in
      !kept.contains { words(in: $0).sorted() == words(in: name).sorted() || $0.hasPrefix(name + " ") }
    }
    return lost.map { "the expectation `\($0)` is no longer checked" }
  }

  private static func words(in text: String) -> [String] {
    text.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init)
  }

  private static func failure(in report: GraphReport, of graph: Graph, pace: @escaping () -> Pace)
    -> ChallengeVerdict?
  {
    let problems = report.unmergedProblems.filter { $0.violation != nil || $0.scenario != nil }
    guard let problem = problems.first(where: { $0.violation != nil }) ?? problems.first else {
      // An optional effect need not happen at all.
      if let untested = report.expectations.first(where: { !$0.holds && !$0.name.hasPrefix("at_most_once") }) {
        return .refused("no run tests `\(untested.name)` any more")
      }
      return report.isOpen || report.search?.isComplete != true
        ? .failed("the check of this design does not finish") : nil
    }
    let others = Set(problems.map(\.headline)).count - 1
    let reason =
      summary(of: problem)
      + (others > 0 ? " (and \(counted(others, "more problem")))" : "")
    var session = calmRun(of: graph)
    let scenario = problem.scenario.flatMap { Lab.plan(graph, scenario: $0.name, faults: []) }
    guard let plan = (problem.witness == nil ? scenario : nil) ?? problem.run.flatMap(session.plan) else {
      return .failed(reason)
    }
    session.start(plan)
    session.go(to: .max)
    guard let riddle = problem.violation.map({ Riddle.anomaly($0.code, subject: $0.subject) }) ?? session.firstFailure
    else {
      let events = session.history.events.filter { $0.kind == .fault || $0.kind == .effect || $0.kind == .anomaly }
      return .failed(reason, story: events.prefix(6).map(\.sentence), run: .init(plan: plan, failure: nil))
    }
    session.go(to: session.step(of: riddle) ?? .max)
    let story = Story(session.explain(riddle, pace: pace)).lines.map(\.text)
    return .failed(reason, story: story, run: .init(plan: plan, failure: riddle))
  }

  private static func summary(of problem: Problem) -> String {
    guard problem.violation == nil else { return problem.plainWords }
    guard let scenario = problem.scenario, scenario.violated.count == 1,
      case let words = scenario.violated[0].split(separator: " "), words.count > 1, words[0] == "answers"
    else { return problem.message }
    return "in the scenario `\(scenario.name)`, `\(words[1])` gets too few answers in time"
  }

  private func slowness(of graph: Graph, pace: @escaping () -> Pace) -> ChallengeVerdict? {
    guard let times = RequestTimes(measuring: graph, RunOptions(), pace: pace), times.request.result == .done,
      times.request.caller == nil || times.answer != nil
    else { return .failed("even without a fault, the request is not done and answered") }
    guard let limit = challenge.answersWithin, let answer = times.answer, answer > limit else { return nil }
    return .failed("the caller waits \(answer.written), and the goal is \(limit.written)")
  }

  // MARK: Faults

  /// - Parameter practice: meets the goal.
  func verdict(onRunOf practice: Practice) -> ChallengeVerdict {
    guard practice.design.runsLike(original) else {
      return .refused("the design must stay as it was; use faults alone")
    }
    let session = practice.session
    let recipe = session.recipe(of: session.point.branch)
    guard recipe.plan.faults.isEmpty || session.graph.scenarios.contains(where: { $0.faults == recipe.plan.faults })
    else {
      return .refused("the check found this run; inject the faults yourself")
    }
    let all =
      recipe.plan.faults.map(Intervention.fault)
      + recipe.deeds.filter { $0.step <= session.moment.step }.map(\.intervention)
    let faults = all.compactMap { intervention -> String? in
      switch intervention {
      case .fault(let fault): FaultText(graph: session.graph).text(of: fault)
      case .message, .input, .next: intervention.text
      case .heal, .healAll, .quiet, .withdraw, .skipped: nil
      }
    }
    if let word = challenge.forbidden.first(where: faults.map(Challenge.folded).flatMap(Self.words).contains) {
      return .refused("this challenge is to be solved without `\(word)`")
    }
    return challenge.verdict(for: faults.count)
  }
}
