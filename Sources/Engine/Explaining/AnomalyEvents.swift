import ProgressGraph
import Properties
import Results

/// The events of a trace that an anomaly consists of.
struct AnomalyEvents {
  /// The one that makes it true; nil if the anomaly is that something never happens.
  private(set) var last: Int?
  /// The earlier one that `last` conflicts with: the same effect, a newer write, a read or the other branch.
  private(set) var rival: Int?
  /// The effects that stay although the work failed, or the writes that brought a row to its state.
  private(set) var standing: [Int] = []
  private let anomaly: AnomalyReport
  private let trace: [TraceEvent]
  private let members: [String]

  init(_ anomaly: AnomalyReport, in trace: [TraceEvent]) {
    self.anomaly = anomaly
    self.trace = trace
    members = anomaly.failure.members
    let own = trace.indices.filter { trace[$0].root == anomaly.origin?.root }
    // The steps of an interleaving are numbered differently by its search and its trace.
    last = trace.indices.first { trace[$0].step == anomaly.step && isAnomaly($0) } ?? own.first(where: isAnomaly)
    rival = last.flatMap(rival(of:))
    standing = standing(among: own)
  }

  /// A snapshot's age counts when it is acted on, so that anomaly is the effect and not the read.
  private var isStaleRead: Bool { anomaly.account?.reason == .staleRead }

  private func isAnomaly(_ position: Int) -> Bool {
    let event = trace[position]
    let isMember = members.contains(event.object)
    switch anomaly.code {
    case .dup: return event.isRepeat && isMember
    case .stale where isStaleRead: return event.changesState && rival(of: position) != nil
    case .stale: return event.isOne(of: .overwrote) && isMember
    case .ooo: return event.isEffect && isMember && rival(of: position) != nil
    case .diverge:
      let decides = event.isOne(of: .chose) && (isMember || event.node == anomaly.subject)
      return (decides || event.isEffect && member(event) != nil) && rival(of: position) != nil
    case .state where anomaly.account?.reason == .forbiddenEffect: return event.isEffect && isMember
    case .state where anomaly.account?.reason == .preconditionMissing:
      guard event.changesState, event.object == anomaly.account?.other else { return false }
      return event.step == anomaly.step || !trace[..<position].contains { meetsPrecondition($0, of: event) }
    case .state:
      return event.isOne(of: .movedRow) && isMember && anomaly.account?.state.map { .state($0) } == event.detail
    case .parked:
      return event.isOne(of: .parked, .suspended) && event.root == anomaly.origin?.root && event.node == anomaly.subject
        && [nil, event.links.work].contains(anomaly.origin?.work)
    case .lost, .orphan, .overload, .partial, .saga, .stuck: return false
    }
  }

  /// The name by which the anomaly knows an effect. A message can also be known by its `event`.
  private func member(_ event: TraceEvent) -> String? {
    [event.eventName, event.object].compactMap { $0 }.first(where: members.contains)
  }

  private func meetsPrecondition(_ earlier: TraceEvent, of event: TraceEvent) -> Bool {
    let isFact = earlier.changesState || earlier.isOne(of: .tookSignal)
    return isFact && earlier.root == event.root && earlier.object != event.object && members.contains(earlier.object)
  }

  private func rival(of position: Int) -> Int? {
    let event = trace[position]
    func conflicts(_ other: TraceEvent) -> Bool {
      if event.isOne(of: .chose) {
        return other.isOne(of: .chose) && other.site == event.site && other.subject != event.subject
          && other.root == event.root
      }
      if isStaleRead {
        return other.isOne(of: .readTable) && members.contains(other.object) && other.links.work == event.links.work
      }
      guard other.changesState else { return false }
      let isSame = other.subject == event.subject
      return switch anomaly.code {
      case .dup: isSame
      case .diverge: member(other) != nil && member(other) != member(event)
      case .ooo: isSame && other.root ?? 0 > event.root ?? 0
      case .stale, .state: isSame && other.step < event.step && other.key == event.key
      case .lost, .orphan, .overload, .parked, .partial, .saga, .stuck: false
      }
    }
    let earlier = trace[..<position]
    guard anomaly.code == .dup || anomaly.code == .diverge else { return earlier.lastIndex(where: conflicts) }
    return earlier.lastIndex { $0.root == event.root && $0.key == event.key && conflicts($0) }
      ?? earlier.lastIndex { $0.root == event.root && conflicts($0) } ?? earlier.lastIndex(where: conflicts)
  }

  private func standing(among own: [Int]) -> [Int] {
    if anomaly.code == .state || anomaly.account?.row != nil {
      let keys = Set([anomaly.key] + own.map { trace[$0] }.filter { $0.attempt != nil }.compactMap { $0.key })
      return (0..<(last ?? trace.count)).filter { position in
        let event = trace[position]
        return (event.changesState || event.isOne(of: .tookSignal)) && member(event) != nil
          && (event.root == anomaly.origin?.root || event.key.map(keys.contains) == true)
      }
    }
    guard [.partial, .saga, .orphan].contains(anomaly.code), anomaly.account?.reason != .signalUnused else { return [] }
    let effects = own.filter { trace[$0].isEffect && trace[$0].detail == nil }
    guard anomaly.code == .orphan else {
      return effects.filter { anomaly.account?.effects.contains(trace[$0].object) == true }
    }
    let ofCallee = effects.filter { trace[$0].node == anomaly.account?.other }
    return ofCallee.isEmpty ? effects.filter { trace[$0].node != anomaly.subject } : ofCallee
  }
}
