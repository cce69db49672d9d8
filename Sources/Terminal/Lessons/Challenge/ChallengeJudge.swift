import Checking
import CouplingRuns
import DesignRules
public import LabEngine
public import Primitives
import ProgressGraph
import Remedies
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
    guard let old = WrittenDesign(original), let new = WrittenDesign(design) else {
      return .refused("this is no graph file")
    }
    let verdict =
      excess(of: design) ?? reliance(of: new, onChangesTo: old, crew: crew, pace: pace)
      ?? shortfall(of: new, comparedWith: old, crew: crew, pace: pace)
    return pace() == .stop ? nil : verdict ?? challenge.verdict(for: EditDistance.between(old.document, new.document))
  }

  /// Refuses a design that has changed what the challenge gives, and that falls short without those changes.
  private func reliance(
    of new: WrittenDesign, onChangesTo old: WrittenDesign, crew: any Crew, pace: @escaping @Sendable () -> Pace
  ) -> ChallengeVerdict? {
    let givens = Givens(of: challenge, old: old, new: new)
    guard !givens.restored.isEmpty else { return nil }
    let rules = givens.restored.withoutRepeats.prefix(3).joined(separator: "; ")
    guard let design = givens.design else { return .refused(rules) }
    switch shortfall(of: design, comparedWith: old, crew: crew, pace: pace) {
    case .refused(let reason), .failed(let reason, _, _): return .refused("\(rules). With that undone: \(reason)")
    case .solved, nil: return nil
    }
  }

  /// Nil for a design that does the work and meets its goal.
  private func shortfall(
    of new: WrittenDesign, comparedWith old: WrittenDesign, crew: any Crew, pace: @escaping @Sendable () -> Pace
  ) -> ChallengeVerdict? {
    let objection =
      Claims(challenge: challenge, old: old, new: new.graph).objection
      ?? Workload.omission(in: new.graph, comparedWith: old.graph, in: challenge, pace: pace)
      ?? Self.lostExpectation(of: old.graph, in: new.graph)
    if let objection { return .refused(objection) }
    var options = CheckOptions(run: RunOptions(), rules: RuleOptions())
    options.isTraced = false
    let report = Lab.check(new.loaded, options, crew: crew) { _ in pace() }
    return Self.failure(in: report, of: new.graph, pace: pace) ?? slowness(of: new.graph, pace: pace)
      ?? Lab.changedWork(in: new.loaded, comparedWith: old.graph.orderingAnswers(like: new.graph), pace: pace).map {
        .refused($0.sentence)
      }
  }

  /// Refuses a design so far above the budget that checking it would only cost time; nil for any other.
  func excess(of design: LoadedGraph) -> ChallengeVerdict? {
    guard let old = WrittenDesign(original), let new = WrittenDesign(design) else { return nil }
    let score = EditDistance.between(old.document, new.document)
    guard score > 2 * challenge.budget + 20 else { return nil }
    return .refused("this has \(challenge.words(for: score)); the budget is \(challenge.budget)")
  }

  private static func calmRun(of graph: Graph) -> LabSession {
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    session.go(to: .max)
    return session
  }

  /// Implied expectations follow from the steps, so an edit of the steps can remove one.
  private static func lostExpectation(of old: Graph, in new: Graph) -> String? {
    // Beside a stated goal, the effects of one handler may be spread over several.
    let groups = old.expectations.isDeclared ? old.nodes.map { "all_or_none \($0.name)" } : []
    // A write that no longer follows a read cannot be stale.
    let moot = groups + old.names.map { "fresh_write \($0)" }
    let kept = calmRun(of: new).moment.properties.map(\.name) + moot
    let lost = calmRun(of: old).moment.properties.filter { $0.verdict != .observed }.map(\.name).first { name in
      // A default names its steps in their order, and `once` may come to count by a field.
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

  private func slowness(of graph: Graph, pace: @escaping @Sendable () -> Pace) -> ChallengeVerdict? {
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
