import Documents
import LabEngine
import Primitives
import ProgressGraph
import Results
import Searching

/// What the unedited design does without a fault, which a remedy has to keep
/// (Tests/Engine/RemediesTests/README.md#what-a-remedy-keeps).
///
/// It runs each branch of each entry point: for one request, and for two in turn that share one field. Requests that
/// overlap are left to `HarmBaseline`, because any edit changes which of them wins a race.
final class BehaviorBaseline {
  /// The runs that several baselines of one design and seed can share.
  struct Cache: Sendable {
    /// By seed. Nil if they were stopped.
    fileprivate let probes = SharedCache<UInt64, [Probe]?>()
    fileprivate let comparisons = SharedCache<YamlText.Key, (changes: [BehaviorChange], actions: Int)>()
  }

  /// One run of the original, with what it takes to repeat it on an edited design.
  fileprivate struct Probe {
    let load: NamedLoad
    let path: [CalmRunner.Branch]
    /// The field that two requests of one entry point share.
    let shared: NameID?
    let original: CalmRunner.Result
  }

  private let graph: Graph
  private let seed: UInt64
  private let pace: () -> Pace
  private lazy var runner = CalmRunner(graph, original: graph, seed: seed)
  private lazy var fields = RequestFields(runner.index)
  private let cache: Cache
  /// The drafts whose runs `actions` has. For lookup only.
  private var counted: Set<YamlText.Key> = []
  /// The actions of the edited designs that it was asked about, whichever baseline has run them.
  private(set) var actions = 0

  /// Of a longer run of the original, only the beginning is compared.
  private static let mostSteps = 20_000
  /// Between the requests of different entry points. It is no round number, so that none meets a timer of another.
  private static let gapBetweenEntries = SimDuration.milliseconds(730)

  init(of graph: Graph, _ options: RunOptions, cache: Cache = Cache(), pace: @escaping () -> Pace) {
    self.graph = graph
    self.cache = cache
    seed = options.seed
    self.pace = pace
  }

  /// The differences in work and answers. It stops at the first run that rules the draft out.
  func changes(in draft: Draft) -> [BehaviorChange] {
    guard draft.graph != graph else { return [] }
    guard let probes = cache.probes.value(for: seed, compute: allProbes) else { return [.notCompared] }
    let comparison = cache.comparisons.value(for: draft.key) { compare(draft, on: probes) }
    if counted.insert(draft.key).inserted { actions += comparison.actions }
    return comparison.changes
  }

  private func compare(_ draft: Draft, on probes: [Probe]) -> (changes: [BehaviorChange], actions: Int) {
    let edited = CalmRunner(draft.graph, original: graph, seed: seed)
    var (found, actions) = ([BehaviorChange](), 0)
    for probe in probes where !found.contains(where: \.rulesOut) {
      let limit = Self.mostSteps + 4 * probe.original.actions
      guard let run = edited.run(probe.load, along: probe.path, mostSteps: limit, pace: pace) else {
        return ([.notCompared], actions)
      }
      actions += run.actions
      found = (found + changes(from: probe, to: run.behavior)).withoutRepeats
    }
    return (found + removedFallbacks(in: draft.graph), actions)
  }

  /// The written steps that an edit has made unreachable, from the steps that a whole search of each design missed.
  func disabledSteps(in draft: Draft, unreached: [StepName], before: [StepName]) -> [BehaviorChange] {
    guard !unreached.isEmpty else { return [] }
    func reached(in design: Graph, except missed: [StepName]) -> [StepSignature] {
      design.stepIDs.filter { !missed.contains(StepName($0, in: design)) }.map { StepSignature($0, in: design) }
    }
    let old = reached(in: graph, except: before)
    let new = reached(in: draft.graph, except: unreached)
    let disabled = draft.graph.stepIDs.compactMap { id -> StepName? in
      let name = StepName(id, in: draft.graph)
      guard unreached.contains(name), !before.contains(name) else { return nil }
      let signature = StepSignature(id, in: draft.graph)
      return new.count(where: { $0 == signature }) < old.count(where: { $0 == signature }) ? name : nil
    }
    return disabled.isEmpty ? [] : [.disablesSteps(disabled)]
  }

  /// The steps of an `on_error` that the edits have deleted, which no coverage of the edited design lists.
  private func removedFallbacks(in edited: Graph) -> [BehaviorChange] {
    func fallbacks(of design: Graph) -> [StepID] {
      design.stepIDs.filter { design.blocks(around: $0).contains { $0.kind == .fallback } }
    }
    var left = fallbacks(of: edited).map { StepSignature($0, in: edited) }
    var removed: [StepName] = []
    for id in fallbacks(of: graph) {
      if let position = left.firstIndex(of: StepSignature(id, in: graph)) {
        left.remove(at: position)
      } else {
        removed.append(StepName(id, in: graph))
      }
    }
    return removed.isEmpty ? [] : [.disablesSteps(removed)]
  }

  private func changes(from probe: Probe, to edited: ObservedBehavior) -> [BehaviorChange] {
    let original = probe.original.behavior
    guard edited.isComplete || original.isDisturbed else { return [.notCompared] }
    let shared = probe.load.count > 1 ? probe.load.same : []
    let work = original.changedWork(in: edited, shared: shared) { work in
      probe.shared.map { field in work.steps.allSatisfy { fields.isOnce($0, per: field) } } ?? false
    }
    // To refuse the second of two requests for one thing is a price, which `changedAnswers` names.
    let stops = original.haltedWork(in: edited) + (probe.shared == nil ? original.failedWork(in: edited) : [])
    // Where the second request goes wrong, its answer is part of the problem.
    return work + stops + (probe.shared == nil || original.isSound ? original.changedAnswers(in: edited) : [])
  }

  // MARK: Runs of the original

  private func allProbes() -> [Probe]? {
    var all: [Probe] = []
    for starts in SteeredRun.startGroups(of: graph) {
      guard let found = starts.count > 1 ? probes(together: starts) : probes(alone: starts) else { return nil }
      all += found
    }
    return all
  }

  private func probes(alone starts: [Int]) -> [Probe]? {
    let load = NamedLoad(graph.usualLoad(sharing: [], starts: starts), in: graph)
    guard let singles = probesOfEachBranch(under: load) else { return nil }
    var pairs: [Probe] = []
    for single in singles {
      for field in fields.shareable {
        var pair = load
        pair.count = 2
        pair.every = (single.original.behavior.endOfWork - .start) * 2 + .seconds(1)
        pair.same = [graph[field]]
        guard let probe = probe(pair, along: single.path, sharing: field) else { return nil }
        pairs.append(probe)
      }
    }
    return singles + pairs
  }

  /// These reach the work that follows a signal, or needs another request's row. The remedy for an order of entry
  /// points that goes wrong is to refuse one of them, so only the sound runs have to stay.
  private func probes(together starts: [Int]) -> [Probe]? {
    var load = NamedLoad(graph.usualLoad(sharing: nil, starts: starts), in: graph)
    load.every = Self.gapBetweenEntries
    return probesOfEachBranch(under: load)?.filter(\.original.behavior.isSound)
  }

  private func probesOfEachBranch(under load: NamedLoad) -> [Probe]? {
    var paths: [[CalmRunner.Branch]] = [[]]
    var seen: Set<CalmRunner.Branch> = []
    var found: [Probe] = []
    while found.count < paths.count {
      guard let probe = probe(load, along: paths[found.count], sharing: nil) else { return nil }
      found.append(probe)
      paths += probe.original.otherBranches.filter { seen.insert($0).inserted }.map { probe.path + [$0] }
    }
    return found
  }

  private func probe(_ load: NamedLoad, along path: [CalmRunner.Branch], sharing field: NameID?) -> Probe? {
    guard let run = runner.run(load, along: path, mostSteps: Self.mostSteps, pace: pace) else { return nil }
    return Probe(load: load, path: path, shared: field, original: run)
  }
}
