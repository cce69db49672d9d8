import LabEngine
package import Primitives
package import ProgressGraph
import Properties
package import Results

/// An `Ending`, by ids.
struct WorkEnding: Hashable, Sendable {
  let node: NodeID?
  let isAccepted: Bool

  /// Nil unless work can end in several places and give this anomaly: a row, a group of effects and a channel name no
  /// node.
  init?(of finding: SearchTally.Finding, in judgement: Judgement, _ graph: Graph) {
    guard let anomaly = finding.anomaly, !graph.isOnPlatform else { return nil }
    if case .channel = anomaly.subject, anomaly.code == .lost || anomaly.code == .stuck {
      node = anomaly.handler.map { graph[$0].node }
      isAccepted = true
      return
    }
    guard [.rowStuck, .consequenceMissing, .groupSplit].contains(anomaly.reason) else { return nil }
    // Requests share rows, so the one that wrote last need not be the one that left the work.
    let unfinished = judgement.requests.filter { $0.outcome.result != .done }
    let begun = unfinished.filter { $0.outcome.result != .refused }
    let request = (begun.first { $0.root == anomaly.root } ?? begun.first ?? unfinished.first)?.outcome
    isAccepted = request?.isAccepted ?? true
    node = isAccepted ? request?.holder.map { graph[$0].node } : nil
  }
}

/// One branch of a `choose`, or one response of a person.
struct TakenBranch: Hashable, Sendable {
  let step: StepID
  let option: Int

  fileprivate func name(in graph: Graph) -> String? {
    let names = graph.optionNames(at: step)
    guard names.indices.contains(option) else { return nil }
    return "\(graph[graph[graph[step].handler].node].name)/\(names[option])"
  }
}

/// What tells apart the runs that show one anomaly.
extension SearchTally.Finding {
  package func ending(in graph: Graph) -> Ending? {
    ending.map { Ending(node: $0.node.map { graph[$0].name }, isAccepted: $0.isAccepted) }
  }

  package func mechanism(in graph: Graph) -> Mechanism {
    guard let anomaly else { return .usual }
    if !graph.rows.isEmpty, anomaly.code == .dup, path == nil, faults.allSatisfy(\.kind.isHold) { return .race }
    if anomaly.isForgotten { return .forgottenKey }
    if anomaly.isOffsetLost { return .lostOffset }
    if anomaly.reason == .differentKeys { return .differentKeys }
    if anomaly.reason == .keyShared || anomaly.reason == .runShared { return .sharedKey }
    if anomaly.reason == .notAcknowledged { return .lateAcknowledgement }
    if anomaly.reason == .unconfirmed, faults.contains(where: { $0.kind.targets.contains { $0.node == nil } }) {
      return .lostSend
    }
    if anomaly.reason == .lockHeld { return .heldLock }
    guard anomaly.reason == .recordGone, case .channel(let channel) = anomaly.subject else { return .usual }
    guard let settings = graph.channels.dropFirst(channel.index).first else { return .usual }
    for fault in faults {
      // A log in memory loses its writes in any crash.
      if case .crash(.logReplica(channel, _), let restart, let disk) = fault.kind,
        disk != .keep || restart ?? .zero < settings.retention ?? .forever
      {
        return .lostWrites
      }
      guard let retention = settings.retention, retention < Channel.longRetention else { continue }
      // Poison delays a record without end, and another fault until the lease after it has expired.
      if case .poison = fault.kind { return .shortRetention }
      let outage = fault.kind.isFiniteOutage ? fault.kind.duration : .zero
      if outage >= retention - min(retention, settings.lease) { return .shortRetention }
    }
    return .usual
  }
}

extension SearchTally.Way {
  /// A crash also counts by its step, or one known window of a handler would hide that another lost its recovery.
  ///
  /// - Parameter run: has at most one fault.
  static func all(of variant: SearchTally.Variant, in run: SearchTally.Run, _ graph: Graph) -> [Self] {
    let way = Self(variant, in: run, graph)
    guard way.kind == .crash, case .after(.step(let step)) = run.faults.first?.point else { return [way] }
    var atStep = way
    atStep.window = step
    return [way, atStep]
  }

  private init(_ variant: SearchTally.Variant, in run: SearchTally.Run, _ graph: Graph) {
    self.variant = variant
    branches = run.faults.isEmpty && !run.isRaceOfLoad ? run.branches : []
    load = run.way / SearchTally.Place.pathsPerLoad
    if let fault = run.faults.first(where: { !$0.kind.isHold }) {
      kind = run.faults.count > 1 ? .anyFault : FailureWay.Kind(fault.kind.keyword)
      places = kind == .anyFault ? [] : fault.kind.ends(in: graph)
    } else {
      kind = run.faults.isEmpty && !run.isRaceOfLoad ? .noFault : .race
      places = []
    }
  }
}

extension FailureWay.Kind {
  /// Faults that differ only in their timing are one kind, or a change of latency would give a new way.
  fileprivate init(_ fault: FaultKeyword) {
    self =
      switch fault {
      case .crash, .deploy: .crash
      case .down: .outage
      case .partition, .drop: .lostMessage
      case .duplicate, .redrive: .duplicate
      case .pause, .slow, .skew, .delay, .reorder: .delay
      case .poison: .poison
      case .hold: .race
      }
  }
}

/// The mildest run of one way and load.
package struct FoundWay {
  package let finding: SearchTally.Finding
  package let kind: FailureWay.Kind
  package let targets: [FaultTarget]
  /// Of a run without faults, the branches on which every such run fails. Empty if they all fail.
  package let branches: [String]
  package let window: StepID?
}

extension SearchTally {
  package func ways(of things: [Thing], in graph: Graph) -> [FoundWay] {
    ways.entries.filter { things.contains($0.key.variant.thing) }.map { way, finding, _ in
      func isCertain(on branch: TakenBranch?) -> Bool { certain[way.load]?[branch]?.contains(finding.thing) == true }
      let isAlways = way.kind == .noFault && isCertain(on: nil)
      let branches = isAlways ? [] : way.branches.filter(isCertain).compactMap { $0.name(in: graph) }
      return FoundWay(
        finding: finding, kind: isAlways ? .always : way.kind, targets: way.places, branches: branches,
        window: way.window)
    }
  }
}
