import Primitives
package import ProgressGraph

/// What it takes to produce a failure, mildest first (docs/reports.md#causes).
public enum Cause: String, CaseIterable, Comparable, Codable, Sendable {
  case noFault, race
  /// A lost, duplicated or late message, or a short crash or outage.
  case shortFault
  case longOutage
  /// Poison or a lost disk.
  case poisonOrLostDisk

  package init(_ fault: FaultKind) {
    if fault.keyword.has(.breaksNothing) {
      self = fault.isHold ? .race : .noFault
    } else if fault.isPoison || fault.wipesDisk {
      self = .poisonOrLostDisk
    } else {
      self = FaultCondition.isLongOutage(fault) ? .longOutage : .shortFault
    }
  }

  public static func < (left: Cause, right: Cause) -> Bool { left.rank < right.rank }

  package var rank: Int {
    switch self {
    case .noFault: 0
    case .race: 1
    case .shortFault: 2
    case .longOutage: 3
    case .poisonOrLostDisk: 4
    }
  }
}

/// How an anomaly came about, as far as that decides which edit removes it.
public enum Mechanism: String, Codable, Sendable {
  /// None of the others: the usual edit for the anomaly's code applies.
  case usual
  case forgottenKey, differentKeys, sharedKey, lostWrites, shortRetention, lateAcknowledgement, heldLock, lostOffset
  /// A send that nobody awaits has not arrived, although its sender has not crashed.
  case lostSend
  /// A duplicate in a design with declared rows that needs no fault, so that no retry has made it.
  case race
}

extension ViolationReport {
  public var cause: Cause { max(faults.cause, path == nil ? .noFault : .race) }

  /// Such a violation can be neither declared nor tolerated.
  public var breaksRidesOut: Bool { account?.result != nil }
}
