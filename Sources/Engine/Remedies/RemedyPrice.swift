import Checking
import Explaining
import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results
import Tracing

/// What a remedy changes for a request, from runs of the design with and without it.
public struct RemedyPrice: Sendable {
  /// Who starts a request.
  public let caller: String?
  /// The effects that now happen only after the caller has its answer.
  public let lateEffects: [String]
  /// The effects that the caller now waits for.
  public let awaitedEffects: [String]
  /// The outages that the work now waits out, or waits out for much longer.
  public let waits: [OutageLimit]
  /// The outages that now hurt much sooner.
  public let shorterLimits: [OutageLimit]
  /// The work that is now parked or blocked until a person acts.
  public let tasks: [Incident]
  /// The accepted work that now fails or is undone.
  public let failures: [Incident]
  /// The new harms that the file tolerates.
  public let tolerated: [FailureID]

  init(from old: Behavior, to new: Behavior, tolerated: [FailureID]) {
    caller = new.caller
    lateEffects = new.afterAnswer.filter(old.beforeAnswer.contains)
    awaitedEffects = new.beforeAnswer.filter(old.afterAnswer.contains)
    let pairs = new.limits.compactMap { limit in
      old.limits.first { $0.place == limit.place && $0.isChannel == limit.isChannel }.map { (old: $0, new: limit) }
    }
    func isMuchLonger(_ long: OutageLimit, than short: OutageLimit) -> Bool {
      short.bound == .result && long.length > max(.milliseconds(100), short.length * 2)
    }
    waits = pairs.filter { isMuchLonger($0.new, than: $0.old) }.map(\.new)
    shorterLimits = pairs.filter { isMuchLonger($0.old, than: $0.new) }.map(\.new)
    tasks = new.tasks.atOtherPlaces(than: old.tasks)
    failures = new.failures.atOtherPlaces(than: old.failures)
    self.tolerated = tolerated
  }
}

extension [Incident] {
  /// Those whose request has its result at a node at which none of the old ones has it.
  func atOtherPlaces(than old: [Incident]) -> [Incident] {
    filter { incident in
      let known = old.compactMap(\.request).filter { $0.result == incident.request?.result }.flatMap(\.atEachPlace)
      return incident.request?.atEachPlace.contains { !known.map(\.holder).contains($0.holder) } ?? true
    }
  }
}

/// What the runs of one design show, as far as a price compares it.
struct Behavior {
  let limits: [OutageLimit]
  let tasks: [Incident]
  let failures: [Incident]
  let caller: String?
  /// The effects of the first request in a run without faults: those that its answer waits for, and the later ones.
  let beforeAnswer: [String]
  let afterAnswer: [String]

  /// Nil if it was stopped, or the design has no limits.
  init?(
    of loaded: LoadedGraph, _ checked: GraphReport, _ options: RunOptions, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable () -> Pace
  ) {
    var report = checked
    report.measureLimits(of: loaded, options, crew: crew, pace: pace)
    guard let graph = loaded.graph, let measured = report.limits, measured.omitted.isEmpty,
      let calm = Lab.run(loaded, .calm(of: graph), options, progress: { _ in pace() }).scenarios.first, pace() == .goOn
    else { return nil }
    limits = measured.measured
    tasks = (report.search?.incidents ?? []).filter(\.needsPerson)
    failures = (report.search?.incidents ?? []).filter {
      !$0.needsPerson && [.failed, .undone].contains($0.request?.result)
    }
    let start = calm.trace.first { $0.verb == .started }
    let answer = calm.trace.lastIndex { $0.lane == start?.lane && $0.root == start?.root }
    func effects(_ events: [TraceEvent]) -> [String] {
      events.filter { $0.root == start?.root && $0.isOne(of: .wrote, .did) }.map(\.object).withoutRepeats
    }
    caller = start?.actor
    let awaited = effects(answer.map(calm.trace.path) ?? [])
    beforeAnswer = awaited
    afterAnswer = effects(answer.map { Array(calm.trace[$0...]) } ?? []).filter { !awaited.contains($0) }
  }
}
