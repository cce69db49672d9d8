import Primitives
import Results

/// Something that happened for a trigger, and that can be judged only with the rest of that trigger.
struct Fact: SortRecord {
  enum Kind: UInt8 {
    /// An attempt of `handler`.
    case attempt
    /// A success of `step`.
    case step
    /// A message was sent to `channel`, was taken by `handler`, or was settled by `node`.
    case send, delivery, ack, parked
    /// Work was started that has not ended.
    case unfinished
    /// A try of the unprotected effect `step` failed, perhaps after it was applied.
    case failure
  }

  struct Flags: OptionSet {
    let rawValue: UInt16

    /// Of a step: it applied an effect, which is counted for DUP.
    static let applied = Self(rawValue: 1 << 0)
    static let protected = Self(rawValue: 1 << 1)
    /// Of a step: the trigger's caller was told of a failure.
    static let orphaned = Self(rawValue: 1 << 2)
    /// Of an attempt: nothing of the design is above it; a call of the design started it.
    static let top = Self(rawValue: 1 << 3)
    static let called = Self(rawValue: 1 << 4)
    /// Of a delivery: its work is elsewhere, because it is a poll or a batch.
    static let poll = Self(rawValue: 1 << 5)
    static let batch = Self(rawValue: 1 << 6)
    /// Of an attempt: it ended without a verdict on its work.
    static let interrupted = Self(rawValue: 1 << 7)
    static let linked = Self(rawValue: 1 << 8)
    /// Of a step: it is counted for the value of a field, over all triggers.
    static let perValue = Self(rawValue: 1 << 9)
    /// Of a step: its span is the outermost of an attempt, whichever library recorded it.
    static let entry = Self(rawValue: 1 << 10)
    /// Of a step: it is counted under its business key, because its trigger has several.
    static let countedApart = Self(rawValue: 1 << 11)
    /// Of a delivery: no span stands below it.
    static let empty = Self(rawValue: 1 << 12)
    /// Of an attempt and its delivery: neither it nor a fact of its steps has the business key.
    static let anonymous = Self(rawValue: 1 << 13)
    /// Of a step: it is a write with `to`, whose repeat is no duplicate.
    static let setsState = Self(rawValue: 1 << 14)
  }

  var root: Root
  let kind: Kind
  var result: SeenTrace.Result
  var flags: Flags = []
  /// Of an effect: that it was applied, whichever trigger it belongs to.
  var ownCertainty = Certainty.certain
  let place: SpanPlace
  let time: UInt64
  var path: UInt64 = 0
  var businessKey: UInt64 = 0
  /// Of a step: the value of its key. Of a message: its id. Of an attempt: its `routeKey`.
  var value: UInt64 = 0
  /// Of a message: the `spanKey` of its sender, and one more than its offset.
  var sender: UInt64 = 0
  var offset: UInt64 = 0
  /// Of a send: its partition. Else the `source` of its span.
  var source: UInt32
  let probability: Float
  var deliveryNumber: UInt16 = 0
  var node: NodeID?
  var handler: HandlerID?
  var step: StepID?
  var channel: ChannelID?

  init(_ kind: Kind, _ span: SpanRecord, in attempt: Attempt) {
    (self.kind, root, result, place, time) = (kind, attempt.root, span.result, span.place, span.start)
    (source, probability) = (span.source, span.probability)
    (node, handler) = (attempt.node, attempt.handler)
  }

  var sortKey: UInt64 { root.key }

  /// Of an effect: that it counts for its group. A span with the value needs no chain of parents to prove that.
  var certaintyOfCount: Certainty {
    let hasValue = businessKey != 0 || flags.contains(.perValue)
    return hasValue && !flags.contains(.protected) ? ownCertainty : root.certainty
  }
}

extension [Fact] {
  var firstKey: UInt64? { first { $0.businessKey != 0 }?.businessKey }

  var hasSeveralKeys: Bool {
    guard let firstKey else { return false }
    return contains { $0.businessKey != 0 && $0.businessKey != firstKey }
  }
}

/// Says which trigger a message was sent for.
struct Sending: SortRecord {
  /// What a consumer knows of the message: a `spanKey` or a `messageKey`.
  let key: UInt64
  /// The `spanKey` under which the send is a fact.
  let sender: UInt64
  let root: Root
  let path: UInt64
  let isBatch: Bool

  var sortKey: UInt64 { key }
}
