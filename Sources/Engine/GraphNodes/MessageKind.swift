/// What a message is, without what it carries. Saved sessions and runs hold these words: none may change.
public enum MessageKind: String, Sendable {
  case request, reply, record, stored, subscribe, subscribed, delivery, ack, processed, acked, revoked, nack, signal
  /// To a replicated log, from it, or within it.
  case log
}

extension NodeMessage {
  public var kind: MessageKind {
    switch self {
    case .request: .request
    case .reply: .reply
    case .put: .record
    case .stored: .stored
    case .subscribe: .subscribe
    case .subscribed: .subscribed
    case .deliver: .delivery
    case .acknowledge: .ack
    case .processed: .processed
    case .acknowledged: .acked
    case .leaseOver: .revoked
    case .gaveUp: .nack
    case .signal: .signal
    case .log: .log
    case .instant: preconditionFailure("it is never in flight")
    }
  }
}
