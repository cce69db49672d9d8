public import Primitives

/// A word of a tolerance's `under`: a kind of fault, or one of the two causes that span kinds.
///
/// The rarest come last: a run that has several is described by the last of them.
public enum FaultCondition: String, CaseIterable, Codable, Sendable {
  case crash, pause, down, slow, skew, deploy, partition, drop, duplicate, delay, reorder, race
  case longOutage = "long_outage"
  case poison

  /// Fixed rather than derived from a design's timeouts, so that it means the same before and after an edit.
  public static let longestShortFault = SimDuration.seconds(5)

  /// All that describe a run with these faults. A run with a fault is no race, even if it also needs an order.
  public static func all(of faults: [FaultKind]) -> [FaultCondition] {
    let kinds = faults.compactMap(\.condition)
    if !kinds.isEmpty, kinds.allSatisfy({ $0 == .race }) { return [.race] }
    return kinds.filter { $0 != .race } + (faults.contains(where: \.isLong) ? [.longOutage] : [])
  }
}

extension FaultKind {
  /// Nil for a redrive, which breaks nothing.
  public var condition: FaultCondition? {
    switch self {
    case .crash: .crash
    case .pause: .pause
    case .down: .down
    case .slow: .slow
    case .skew: .skew
    case .deploy: .deploy
    case .partition: .partition
    case .message(.drop, _): .drop
    case .message(.duplicate, _): .duplicate
    case .message(.delay, _): .delay
    case .message(.reorder, _): .reorder
    case .poison: .poison
    case .hold: .race
    case .redrive: nil
    }
  }

  public var isLong: Bool {
    switch self {
    case .crash(_, nil, _): true
    case .crash(_, let length?, _), .pause(_, let length), .down(_, let length), .slow(_, let length, _),
      .partition(_, _, _, let length), .message(.delay(let length), _):
      length > FaultCondition.longestShortFault
    case .message(.drop, _), .message(.duplicate, _), .message(.reorder, _), .skew, .deploy, .poison, .hold, .redrive:
      false
    }
  }
}
