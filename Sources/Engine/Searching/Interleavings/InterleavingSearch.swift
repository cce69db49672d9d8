import Exploration
import GraphNodes
import LabEngine
import Primitives
import Results

/// Explores every interleaving of a graph within bounds and keeps a shortest path to everything that goes wrong.
package struct InterleavingSearch {
  let deployment: Deployment
  let budgets: GraphRules.Budgets
  let bounds: ExplorationBounds
  var crew: any Crew = OneByOne()
  /// As `PatientClock` has it.
  var isUntimed = false
  /// As `SearchTally.Finding.same`.
  var same: [NameID]?
  /// As `Load.starts`.
  var starts: [Int] = []
  /// As `FaultSearch.onFindings`. The new findings do not have their paths yet.
  var onFindings: (@Sendable ([SearchTally.Finding]) -> Void)?

  /// States that a search without a bound of its own stops at: with what goes with each, some hundred megabytes.
  static let defaultBound = 100_000

  /// - Returns: what was explored; what was found is added to the tally.
  func run(into tally: inout SearchTally, progress: (Results.Progress) -> Pace) -> InterleavingReport {
    let start = GraphRules(deployment, same: same, starts: starts, isUntimed: isUntimed).start(budgets)
    let parts = ModelParts(from: start)
    var explorer = Explorer(parts.space, bounds: bounds)
    var shown: [(things: [SearchTally.Thing], state: Int)] = []
    var judged: Set<UInt64> = []
    var ends = 0
    var announced = tally.findings
    let tried = tally.runs
    func goesOn(_ done: ExplorationProgress) -> Bool {
      progress(Progress(part: .interleavings, runs: done.depth, total: 0, states: done.states, tried: tried)) != .stop
    }
    func judge(_ visit: Visit) -> Bool {
      let history = parts.history(of: visit)
      guard visit.isFinal || judged.insert(history.fingerprint).inserted else { return true }
      let judgement = history.verdict(atRest: visit.isFinal ? parts.path(at: visit).cluster : nil)
      let run = SearchTally.Run(judgement: judgement, steps: visit.depth, seed: 0, isUntimed: isUntimed)
      if visit.isFinal {
        ends += 1
        tally.count(run)
      }
      let findings = SearchTally.findings(in: run)
      let news = findings.map(\.thing).filter { thing in !shown.contains { $0.things.contains(thing) } }
      guard !news.isEmpty else { return true }
      shown.append((news, visit.number))
      announced += findings.filter { finding in !announced.contains { $0.thing == finding.thing } }
      onFindings?(announced)
      return true
    }
    let end = goesOn(explorer.progress) ? explorer.run(crew: crew, goesOn: goesOn, visit: judge) : .stopped
    for (number, (things, state)) in shown.enumerated() {
      keep(things, explorer.choices(to: state), from: start, number, in: &tally)
    }
    let done = explorer.progress
    return InterleavingReport(
      states: done.transitions, distinctStates: done.states, depth: done.depth, ends: ends,
      crashes: budgets.crashes, bound: Self.bound(end, bounds), heldBack: Self.heldBack(in: deployment))
  }

  /// The path in the words of a run file, and what it shows.
  ///
  /// It needs no shrinking: every path within the rules that is shorter was explored before it.
  private func keep(
    _ things: [SearchTally.Thing], _ choices: [Int], from start: Path<GraphRules>, _ number: Int,
    in tally: inout SearchTally
  ) {
    var path = start
    var words: [String] = []
    var crashes = PathCrashes(deployment: start.model.deployment)
    path.replay(choices) { choice, before, after in
      crashes.note(choice.action)
      words.append(ActionCode.text(of: choice.action, in: before))
      crashes.read(after.events)
    }
    let judgement = path.history.verdict(atRest: path.choices.isEmpty ? path.cluster : nil)
    let run = SearchTally.Run(
      judgement: judgement, faults: crashes.faults,
      ranks: [FaultMenu.Rank(.poison, Int(UInt16.max), nth: number + 1)], steps: words.count, seed: 0, path: words)
    for var finding in SearchTally.findings(in: run) where things.contains(finding.thing) {
      finding.same = same
      finding.starts = starts
      tally.keep(finding)
    }
  }

  private static func bound(_ end: ExplorationEnd, _ bounds: ExplorationBounds) -> InterleavingReport.Bound? {
    switch end {
    case .exhausted: nil
    case .stateBound: .states(bounds.states)
    case .depthBound: .depth(bounds.depth)
    case .stopped: .stopped
    }
  }

  /// Replicas whose elections never happen in an exploration.
  private static func heldBack(in deployment: Deployment) -> Bool {
    !deployment.placements.allSatisfy(\.isIdeal)
  }
}
