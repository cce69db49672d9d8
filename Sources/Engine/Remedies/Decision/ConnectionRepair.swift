import CouplingRuns
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Results
import Tracing

/// Finds the edits with which a draft of a decision card is sound: it adds no problem or harm to the design, and its
/// receiver repeats and loses nothing. The design's other problems stay, so that the columns differ in one decision.
struct ConnectionRepair {
  /// The check of the unchanged design.
  let original: GraphReport
  private let design: Draft
  private let criteria: AcceptanceCriteria
  private var request: FixRequest
  private let crew: any Crew

  // Someone waits for the card, so the search is much shorter than that of `fix`.
  private static let mostTrials = 24
  /// After so many runs, no further round of edits begins.
  private static let mostRuns = 1_200
  /// Nil if it was stopped.
  init?(
    of connection: Connection, in design: Draft, _ request: FixRequest, crew: any Crew,
    pace: @escaping @Sendable () -> Pace
  ) {
    self.request = request
    self.request.runsScenarios = false
    self.request.savedRuns = []
    guard let checked = CheckGoal(self.request, crew: crew, pace: { _ in pace() }).wholly(design) else { return nil }
    original = checked.report
    self.design = design
    self.crew = crew

    let graph = design.graph
    let steps = connection.calledHandlers(GraphIndex(graph)).flatMap(graph.allSteps(of:))
    let effects = steps.compactMap { graph[$0].verb.ownEffect }.map { graph[$0] }
    let subjects = effects + [graph[connection.to].name] + (connection.channel.map { [graph[$0].name] } ?? [])
    criteria = AcceptanceCriteria(
      ending: { [.dup, .lost].contains(AnomalyCode(rawValue: $0.code)) && subjects.contains($0.subject) }, of: design,
      original)
  }

  /// The fully checked draft with the fewest defects; nil if the search was stopped.
  func repaired(_ changed: Draft, pace: @escaping @Sendable () -> Pace) -> CheckTrial? {
    let goal = goal(pace)
    var checked: [CheckTrial] = []
    if changed.key == design.key {
      checked = [CheckTrial(draft: design, report: original, defects: criteria.defects(in: original, isWhole: true))]
    }
    var search = RepairSearch(goal, mostTrials: Self.mostTrials)
    while goal.runs < Self.mostRuns, checked.last?.defects.isEmpty != true {
      guard let start = goal.quickly([checked.last?.draft ?? changed]).first,
        let repaired = search.repair(start, detours: 1).last
      else { return nil }
      let least = search.pruned(repaired, of: changed).draft
      if checked.contains(where: { $0.draft.key == least.key }) { break }
      guard let trial = goal.wholly(least) else { return nil }
      checked.append(trial)
      if !goal.learn(from: trial.report) { break }
    }
    return checked.min { $0.defects.count < $1.defects.count }
  }

  /// The other columns' edits may end an old problem by the way. It must not seem to be the price of this one.
  func borrowing(for trial: CheckTrial, from others: [CheckTrial], pace: @escaping @Sendable () -> Pace) -> CheckTrial {
    func failures(_ trial: CheckTrial) -> Set<FailureID> { Set(trial.report.search?.violations.map(\.failure) ?? []) }
    let lenders = others.filter { !failures(trial).isSubset(of: failures($0)) }
    let draft = trial.draft.making(lenders.flatMap(\.draft.changes).filter { $0.reluctance == 0 }.withoutRepeats)
    guard draft.key != trial.draft.key, let better = goal(pace).wholly(draft),
      failures(better).isStrictSubset(of: failures(trial)), better.isNoWorse(than: trial)
    else { return trial }
    return better
  }

  private func goal(_ pace: @escaping @Sendable () -> Pace) -> CheckGoal {
    let goal = CheckGoal(request, crew: crew) { _ in pace() }
    goal.criteria = criteria
    goal.scope = .sameConnections
    goal.begin(with: original, of: design)
    goal.baseline?.repeatsRuns = false
    return goal
  }
}
