import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// All that is drawn for a random run, other than its faults (Sources/Engine/Searching/README.md#the-random-round).
struct World: Sendable {
  let setup: RunSetup
  /// Only response times. The branches are decided as the run comes to them.
  fileprivate let choices: ForcedChoices
  fileprivate let policy: @Sendable (StepID, [Int], Int) -> Int?

  /// A run that has not begun.
  func start(_ faults: [Fault]) -> Execution {
    var run = setup.start(faults, choices)
    run.decideBranches(by: policy)
    return run
  }
}

/// Draws the worlds of one design. They stay within what a PASS promises: the latencies are those of the file, and no
/// entry point has more requests than in a usual load.
struct Worlds: Sendable {
  /// As `RetryBudgets.deadlines`.
  let deadlines: [SimDuration]
  private let usual: RunSetup
  private let keys: StructureKeys
  private let distances: DistanceLimits
  /// The entry points that a load can start, each with its key. Empty if the design has only its default start.
  private let entries: [(position: Int, key: UInt64)]
  private let defaultStarts: [Int]
  /// The keys of the options of each decision. For lookup only.
  private let options: [StepID: [UInt64]]
  private let people: [StepID]
  /// A timer reads the row of a request only if the load shares its field.
  private let fieldsOfTimers: [NameID]

  /// The seed draws the choices after these, so that a loop which ends by a decision does end.
  private static let mostDecisions = 24

  private var graph: Graph { _read { yield usual.deployment.graph } }

  init(_ usual: RunSetup) {
    let graph = usual.deployment.graph
    let keys = StructureKeys(graph)
    self.usual = usual
    self.keys = keys
    distances = DistanceLimits(usual.deployment)
    deadlines = RetryBudgets(graph: graph).deadlines
    let groups = StartGroups(graph).all
    defaultStarts = groups[0]
    let started = groups.count > 1 ? Array(keys.entryPoints.enumerated()) : []
    entries = started.map { ($0.offset, $0.element) }
    let decisions = graph.stepIDs.filter { graph[$0].verb.isDecision }
    options = Dictionary(uniqueKeysWithValues: decisions.map { ($0, keys.options(of: $0)) })
    people = decisions.filter { ResponseTimes.areOpen(at: $0, in: graph) }
    let timed = GraphIndex(graph).flow().reached(
      from: graph.handlerIDs.filter { graph[$0].isFiredByTimer }.map(\.index))
    fieldsOfTimers = graph.steps.filter { timed.contains($0.handler.index) }.compactMap(\.row?.field)
  }

  /// - Parameter seed: for what the file itself leaves to chance.
  func world(_ draws: Draws, seed: UInt64) -> World {
    let starts = starts(draws[.entries])
    let same = sharing(at: starts, draws[.fields])
    var setup = RunSetup(usual, load: graph.usualLoad(sharing: same, starts: starts), same: same, seed: seed)
    if setup.load.canBeSpaced, draws[.distance].isTrue(percent: 75) {
      let longest = min(usual.menu.beyondAllDeadlines, distances[setup.load])
      let distance = draws[.distance, 1].duration(upTo: longest, near: deadlines)
      if distance > Load.usualDistance { setup = setup.spaced(by: distance) }
    }
    var choices = ForcedChoices.none
    for step in people where draws[.responseTime, keys[step]].isTrue(percent: 70) {
      let latest = ResponseTimes.latest(at: step, usual.menu)
      let length = draws[.responseTime, keys[step]][.length].duration(upTo: latest, near: deadlines + [latest])
      if length > .zero { choices.responseTimes.append(.init(at: usual.menu.texts.path(of: step), length)) }
    }
    return World(setup: setup, choices: choices) { option(at: $0, among: $1, ordinal: $2, draws) }
  }

  /// One to three entry points, in any order.
  private func starts(_ draws: Draws) -> [Int] {
    guard !entries.isEmpty else { return defaultStarts }
    let shuffled = entries.sorted { draws[.entries, $0.key].number < draws[.entries, $1.key].number }
    let starts = shuffled.prefix(draws[.count].one(of: [1, 2, 2, 3])).map(\.position)
    return starts.count == 1 && starts[0] == graph.defaultEntryPoint ? [] : starts
  }

  /// As `RunSetup.same`: a single request, all fields by which requests can meet, or some of them.
  private func sharing(at starts: [Int], _ draws: Draws) -> [NameID]? {
    let further = graph.furtherSharings(starts: starts)
    if further.contains([]), draws[.requests].isTrue(percent: 25) { return [] }
    guard !draws.isTrue(percent: 60) else { return nil }
    let all = graph.usualLoad(sharing: nil, starts: starts)
    let meeting = all.count > 1 ? all.same : []
    let fields = (meeting + further.joined()).withoutRepeats
    let kept = graph.signalKeys(connecting: starts) + fieldsOfTimers.filter(meeting.contains)
    let some = zip(fields, keys.keys(of: fields)).filter { kept.contains($0) || draws[.fields, $1].isTrue(percent: 50) }
    return some.isEmpty ? nil : graph.keyFields.filter(some.map(\.0).contains)
  }

  /// Each decision has a favourite option in a world, with odds of 1, 10 or 10,000 to 1.
  private func option(at step: StepID, among possible: [Int], ordinal: Int, _ draws: Draws) -> Int? {
    guard ordinal <= Self.mostDecisions, let options = options[step] else { return nil }
    let odds = draws[.odds, keys[step]].one(of: [1, 10, 10_000])
    let turn = draws[.branch, UInt64(ordinal)]
    let ranks = turn.number(below: odds - 1 + possible.count) < odds - 1 ? draws[.favourite, keys[step]] : turn
    return possible.max { ranks[.branch, options[$0]].number < ranks[.branch, options[$1]].number }
  }
}
