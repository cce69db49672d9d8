import Explaining
import Primitives
import Results

/// Selects the events that explain a run, for formats that cannot hold all of them.
///
/// Long runs are long because something repeats, such as a record that is redelivered for days. So the first and last
/// repetitions of every series rank above the middle ones of any series: thousands of failures cannot crowd out the one
/// effect between them.
enum TraceExcerpt {
  /// The most events that a report shows of one run, because GitHub code scanning displays no more.
  static let limit = 1_000
  /// When an event repeats, this many of its first and of its last occurrences rank above the rest.
  private static let roundsKept = 25

  /// The importance of an event, highest first.
  private enum Role: Comparable {
    /// The event is a fault, an anomaly, or the start or end of the run.
    case turningPoint
    /// An event that led, directly or not, to a fault or an anomaly, or to the end of the run.
    case cause
    case outcome
    case other
  }

  /// The key that groups repetitions of one event.
  private struct Series: Hashable {
    var lane: TraceEvent.Lane
    var kind: TraceEvent.Kind
    var site: StepID?
    var role: Role
  }

  /// The indices of at most `limit` events of the trace, starting with those that best explain the run.
  static func ranked(_ trace: [TraceEvent]) -> [Int] {
    let roles = roles(in: trace)
    let rounds = rounds(in: zip(trace, roles).map { Series(lane: $0.lane, kind: $0.kind, site: $0.site, role: $1) })
    func rank(_ position: Int) -> (Int, Role, Int, Int) {
      (rounds[position] < roundsKept ? 0 : 1, roles[position], rounds[position], position)
    }
    return Array(trace.indices.sorted { rank($0) < rank($1) }.prefix(limit))
  }

  /// The note for a truncated trace; nil if the trace is shown whole.
  static func remark(showing count: Int, of trace: [TraceEvent]) -> String? {
    count < trace.count ? "the \(count) most decisive of \(trace.count) events" : nil
  }

  /// The indices of the few trace events needed to understand a race, a lost lock or a deploy.
  static func ofRowsAndLocks(in trace: [TraceEvent]) -> Set<Int> {
    let race = Race(in: trace)?.lines.map(\.position) ?? []
    var kept = Set(race.prefix(8) + race.suffix(8))
    let decisive = trace.indices.filter {
      trace[$0].isOne(of: .held, .released, .overwrote, .lockExpired, .codeChanged) || trace[$0].resetsRow
    }
    for positions in decisive.grouped(by: { trace[$0].verb }) { kept.formUnion(positions.prefix(3)) }
    // Keep the last lock acquisition: if a lock is never released, it is that one.
    if let last = trace.lastIndex(where: { $0.verb == .locked }) { kept.insert(last) }
    return kept
  }

  private static func roles(in trace: [TraceEvent]) -> [Role] {
    let kept = ofRowsAndLocks(in: trace)
    var roles = trace.enumerated().map { position, event -> Role in
      if position == 0 || position == trace.count - 1 || kept.contains(position) { return .turningPoint }
      switch event.kind {
      case .fault, .anomaly: return .turningPoint
      case .failure, .recovery, .effect: return .outcome
      case .message, .timer, .log, .note: return .other
      }
    }
    // Mark the causes of important events. A cause precedes its effect, so one backward pass follows every chain.
    for position in trace.indices.reversed() where roles[position] <= .cause {
      guard let cause = trace[position].cause, roles.indices.contains(cause) else { continue }
      roles[cause] = min(roles[cause], .cause)
    }
    return roles
  }

  /// For each event, the number of its repetitions before it or after it, whichever is smaller.
  private static func rounds(in events: [Series]) -> [Int] {
    var counts: [Series: Int] = [:]
    let fromStart = events.map { series in
      defer { counts[series, default: 0] += 1 }
      return counts[series, default: 0]
    }
    return zip(events, fromStart).map { min($1, counts[$0, default: 0] - 1 - $1) }
  }
}
