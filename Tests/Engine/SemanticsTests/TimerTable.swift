import ProgressGraph

/// The outcomes of Tests/Engine/failure-tables.md#timers-and-signals.
enum TimerTable {
  static func lookup(_ cell: TimerCell) -> Expected {
    switch cell.waker {
    case .sleepAfterReply, .sleepAfterAck: forgotten(cell)
    case .memoryTimer: timerInMemory(cell)
    // Fires at least once, late after an outage.
    case .durableWait: .fine
    case .durableTimer: durableTimer(cell)
    case .signal: signal(cell)
    case .reply: reply(cell)
    }
  }

  /// Nobody does again what was acknowledged: LOST, and PARTIAL where something stands.
  private static func forgotten(_ cell: TimerCell) -> Expected {
    cell.k == 0 ? Expected(.lost) : cell.k < cell.n ? Expected(.partial) : .fine
  }

  private static func timerInMemory(_ cell: TimerCell) -> Expected {
    if cell.outage == .overDeadline { return Expected(.lost) }
    switch cell.control {
    case .none, .idempotent: return forgotten(cell)
    // The crash comes before the commit; after the last effect too.
    case .transactional: return Expected(.lost)
    case .durable: return cell.k == 0 && !cell.isPersisted ? Expected(.lost) : .fine
    }
  }

  /// At least once, as F2 to F4 of a queue: what nothing recognises is done again.
  private static func durableTimer(_ cell: TimerCell) -> Expected {
    switch cell.column {
    case .late: return .fine
    case .duplicate: return cell.control == .none && !cell.isKeyed ? Expected(.dup) : .fine
    case .crash:
      switch cell.control {
      case .none: return cell.k > 0 && !cell.isKeyed ? Expected(.dup) : .fine
      case .idempotent, .transactional: return .fine
      case .durable: return cell.isInFlight && !cell.isKeyed ? Expected(.dup) : .fine
      }
    case .early: preconditionFailure("no timer is early")
    }
  }

  /// Stored, known by its id, kept for a wait to come; after the end of the run an ORPHAN reply.
  private static func signal(_ cell: TimerCell) -> Expected {
    switch cell.column {
    case .crash, .duplicate, .early: .fine
    case .late: Expected(.orphan)
    }
  }

  /// A durable run is the state row that the reply finds; any other waiter is a blocked thread.
  private static func reply(_ cell: TimerCell) -> Expected {
    switch cell.column {
    case .duplicate: return .fine
    // The compensation is done when the reply comes, and nothing takes back what it tells of.
    case .late: return Expected(.saga, .orphan)
    case .crash:
      guard cell.control != .durable else { return .fine }
      // The wait begins before the outbox has its confirmation, so the message is sent again under a new id.
      let isSentTwice = cell.control == .transactional && cell.outage == .brief
      return Expected(.orphan).and(Expected(.partial), if: cell.k > 0)
        .and(Expected(.dup), if: isSentTwice && !cell.isKeyed)
    case .early: preconditionFailure("no reply is early")
    }
  }
}
