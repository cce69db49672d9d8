import DesignRules

/// A remedy that engineers know by name. The raw value is its identifier in JSON.
public enum RemedyPattern: String, CaseIterable, Sendable {
  case idempotencyKey, outbox, inbox, uniqueInsert, conditionalWrite, storeThenReply, irreversibleStepLast, namedRun
  case claimAndSweep, sweep, deadLetters, saga

  public var name: String {
    switch self {
    case .idempotencyKey: "idempotency key"
    case .outbox: "outbox"
    case .inbox: "inbox"
    case .uniqueInsert: "unique insert"
    case .conditionalWrite: "conditional write"
    case .storeThenReply: "store, then reply"
    case .irreversibleStepLast: "irreversible step last"
    case .namedRun: "named run"
    case .claimAndSweep: "claim and sweep"
    case .sweep: "sweep"
    case .deadLetters: "dead letters"
    case .saga: "saga"
    }
  }

  /// The name as it stands in a sentence.
  var phrase: String {
    switch self {
    case .idempotencyKey, .outbox, .inbox: "an \(name)"
    case .uniqueInsert, .conditionalWrite, .namedRun, .sweep, .saga: "a \(name)"
    case .storeThenReply, .irreversibleStepLast, .claimAndSweep: "\"\(name)\""
    case .deadLetters: name
    }
  }

  /// The pattern that an edit of this kind belongs to, unless its proposal names another.
  init?(_ kind: RemedyKind) {
    guard let pattern = Self.byKind[kind] else { return nil }
    self = pattern
  }

  private static let byKind: [RemedyKind: Self] = [
    .key: .idempotencyKey, .providerKeys: .idempotencyKey, .conditionalWrite: .conditionalWrite,
    .transition: .conditionalWrite, .lastStep: .irreversibleStepLast, .sweep: .claimAndSweep,
    .deadLetters: .deadLetters, .undo: .saga, .cancels: .saga,
  ]
}
