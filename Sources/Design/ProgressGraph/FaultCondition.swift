public import Primitives

/// A word of a tolerance's `under`: a fault's keyword, or one of the two causes that span keywords.
public enum FaultCondition: Hashable, Sendable {
  case fault(FaultKeyword)
  case race, longOutage

  /// Fixed rather than derived from a design's timeouts, so that it means the same before and after an edit.
  public static let longestShortFault = SimDuration.seconds(5)

  /// All that describe a run with these faults. A run with a fault is no race, even if it also needs an order.
  public static func all(of faults: [FaultKind]) -> [FaultCondition] {
    let keywords = faults.map(\.keyword).filter { !$0.has(.breaksNothing) }
    guard !keywords.isEmpty else { return faults.contains(where: \.isHold) ? [.race] : [] }
    return keywords.map(Self.fault) + (faults.contains(where: isLongOutage) ? [.longOutage] : [])
  }

  /// Slowness is long if it lasts long, and also if it holds up one work unit for long.
  public static func isLongOutage(_ fault: FaultKind) -> Bool {
    fault.keyword.has(.outage) && max(fault.duration, fault.addedDelay) > longestShortFault
  }
}

extension FaultCondition: CaseIterable, RawRepresentable, Codable {
  /// The rarest come last: a run that has several is described by the last of them.
  public static let allCases: [FaultCondition] =
    FaultKeyword.allCases.filter { !$0.has(.breaksNothing) && $0 != .poison }.map(Self.fault)
    + [.race, .longOutage, .fault(.poison)]

  public init?(rawValue: String) {
    guard let condition = Self.allCases.first(where: { $0.rawValue == rawValue }) else { return nil }
    self = condition
  }

  public var rawValue: String {
    switch self {
    case .fault(let keyword): keyword.rawValue
    case .race: "race"
    case .longOutage: "long_outage"
    }
  }
}
