import Documents
import GraphFile
public import LabEngine
public import Primitives
import ProgressGraph
public import Results
import Synchronization

/// Finds what depends on changed code: each trial removes one safeguard from a step there, and searches for failures.
extension CodeDrift {
  static let mostTrials = 8
  static let runsOfTrial = 3_000

  /// In the order of the trials, each with the keys that cannot stand without it.
  private static let safeguards: [(key: String, companions: [String])] = [
    ("key", []), ("from", ["else"]), ("lock", []), ("tx", ["dedup", "isolation"]),
  ]

  public mutating func findDependences(
    in loaded: LoadedGraph, _ options: RunOptions, crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace
  ) {
    guard let graph = loaded.graph, places.contains(where: \.hasDrifted) else { return }
    let (sources, citations) = (loaded.decoded.sources, loaded.decoded.source.citations)
    let steps = graph.stepIDs.map { id in
      (id: id, places: citations.positions(at: sources.steps[id.index].place).map { places[$0] }.filter(\.hasDrifted))
    }.filter { !$0.places.isEmpty }
    let trials = Self.safeguards.flatMap { safeguard in
      steps.filter { sources.steps[$0.id.index][safeguard.key] != nil }.map { (safeguard: safeguard, step: $0) }
    }.grouped { [$0.safeguard.key, "\(sources.steps[$0.step.id.index].place)"] }.map { $0[0] }.prefix(Self.mostTrials)
    guard !trials.isEmpty, let before = Self.search(loaded, options, pace: pace) else { return }
    let broken = before.expectations.filter(\.isBroken).map(\.name)
    let weakenings = trials.map { (safeguard: $0.safeguard, place: sources.steps[$0.step.id.index].place) }
    let failures = crew.map(weakenings.count) { position -> (breaks: [String], violation: ViolationReport)? in
      let (safeguard, place) = weakenings[position]
      let root = sources.root.removing(safeguard.key, with: safeguard.companions, at: place)
      let weakened = Lab.load(GraphReader.assemble(root, Findings(source: sources.source)), file: loaded.file)
      guard var after = Self.search(weakened, options, pace: pace) else { return nil }
      let breaks = after.expectations.filter { $0.isBroken && !broken.contains($0.name) }.map(\.name)
      let mildest = after.search?.violations.firstIndex { $0.expectations.contains(where: breaks.contains) }
      guard let mildest, var tracer = FailureTracer(weakened, options) else { return nil }
      tracer.isBrief = true
      tracer.trace(violations: [mildest], scenarios: [], in: &after, pace: pace)
      return after.search.map { (breaks, $0.violations[mildest]) }
    }
    for ((safeguard, step), failure) in zip(trials, failures) {
      guard let (breaks, violation) = failure else { continue }
      dependences += step.places.map(subject).withoutRepeats.map {
        Dependence(
          place: $0, safeguard: safeguard.key, step: graph[step.id].label, breaks: breaks, violation: violation)
      }
    }
  }

  /// Nil for a design with errors, and once `pace` has stopped the trials.
  private static func search(_ loaded: LoadedGraph, _ run: RunOptions, pace: @escaping @Sendable () -> Pace)
    -> GraphReport?
  {
    guard let graph = loaded.graph, pace() == .goOn else { return nil }
    var options = CheckOptions(run: run)
    (options.depth, options.studiesOutages, options.isTraced) = (.faults, false, false)
    options.omittedScenarios = Set(graph.scenarios.map(\.name))
    let runs = Atomic(0)
    return Lab.check(loaded, options) { _ in runs.add(1, ordering: .relaxed).newValue > runsOfTrial ? .stop : pace() }
  }
}

extension CodeDrift.Place {
  fileprivate var hasDrifted: Bool { state == .changed || state == .gone }
}

extension Item {
  /// The document without this key of the step at this place. The steps of a `tx` stay, as a plain block.
  fileprivate func removing(_ key: String, with companions: [String], at step: Place) -> Item {
    guard place == step, let pairs, let removed = self[key] else {
      return mapChildren { $0.removing(key, with: companions, at: step) }
    }
    let rest = pairs.filter { $0.name != key && !companions.contains($0.name) }
    return map(pairs: key == "tx" ? [Pair(key: word("do"), value: removed.withoutLocks)] + rest : rest)
  }

  /// A lock lasts only as long as its transaction.
  private var withoutLocks: Item { (self["read"]?.text == nil ? self : without("lock")).mapChildren(\.withoutLocks) }
}
