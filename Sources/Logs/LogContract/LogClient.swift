public import MachineContract
public import Primitives

/// A machine, or a part of one, that talks to a log through a `LogClient`.
public protocol LogUser: Sendable {
  /// The machine into whose outbox it writes.
  associatedtype Host: Machine
  associatedtype Payload: LogPayload
  /// How the machine's messages carry the log's.
  static func wrap(_ message: LogMessage<Payload>) -> Host.Message
  /// The timer after which the client asks again.
  static var logRetryTimer: Host.Timer { get }

  /// Several payloads as one entry of the log.
  static func group(_ payloads: [Payload]) -> Payload
}

/// A log as its user holds it: what was asked and not yet answered, and whom to ask.
///
/// Owner: the machine it is a field of, which passes on the log's messages and the retry timer. Appends are sent one
/// at a time, in order, and repeated with the same request id until a replica confirms them, so that the log holds them
/// in the order in which they were asked for; a repeat can leave a second copy behind the first, which the reader drops
/// by `request`-independent identity of the payload. What has waited meanwhile goes in one append (group commit).
public struct LogClient<User: LogUser>: Equatable, Fingerprintable, Sendable {
  public typealias Payload = User.Payload

  /// What became of a request.
  public enum Outcome: Equatable, Sendable {
    case appended(Payload, index: UInt64)
    case entries([Payload])
  }

  private enum Request: Equatable, Sendable {
    case append(Payload)
    case read
  }

  private let replicas: [MachineID]
  private let groupsAppends: Bool
  /// How long a replica holds an append back before it does anything: silence for so long means nothing.
  private let batchingWait: SimDuration
  /// The replica asked last, as a position in `replicas`.
  private var target: Int
  /// Head first; only the head is in flight.
  private var waiting = Deque<Request>()
  private var nextRequest: UInt64
  /// Reads so far, where they are counted apart so that appends have consecutive ids; nil where they are not.
  private var reads: UInt64?
  /// Attempts at the head since it became the head: sets the wait before the next.
  private var attempts = 0

  /// Attempts after which the wait grows no more.
  private static var longestWait: Int { 8 }

  /// - Parameters:
  ///   - incarnation: the owner's; requests of an earlier life are told apart by it.
  ///   - batchingWait: for a log that batches the appends of numbered producers. The lower half of an append's id is
  ///     then its sequence number, from 0 in each life.
  public init(
    replicas: [MachineID], incarnation: UInt32, groupsAppends: Bool = true, batchingWait: SimDuration? = nil
  ) {
    precondition(!replicas.isEmpty, "a log has at least one replica")
    self.replicas = replicas
    self.groupsAppends = groupsAppends
    self.batchingWait = batchingWait ?? .zero
    reads = batchingWait.map { _ in 0 }
    target = 0
    nextRequest = UInt64(incarnation) << 32
  }

  public var isIdle: Bool { waiting.isEmpty }

  /// The id of the request at the head.
  private var headRequest: UInt64 {
    guard let reads, case .read? = waiting.first else { return nextRequest }
    return (nextRequest >> 32) << 32 | 1 << 31 | reads
  }

  public mutating func append(_ payload: Payload, into out: inout Outbox<User.Host>) {
    waiting.append(.append(payload))
    if waiting.count == 1 { ask(into: &out) }
  }

  /// Asks for everything from the first position to the committed tail.
  public mutating func readAll(into out: inout Outbox<User.Host>) {
    waiting.append(.read)
    if waiting.count == 1 { ask(into: &out) }
  }

  /// Takes in a message of the log; answers to older requests are ignored.
  public mutating func receive(
    _ message: LogMessage<Payload>, from replica: MachineID, into out: inout Outbox<User.Host>
  ) -> Outcome? {
    guard let head = waiting.first else { return nil }
    switch message {
    case .appended(let request, let index):
      guard request == nextRequest, case .append(let payload) = head else { return nil }
      advance(into: &out)
      return .appended(payload, index: index)
    case .entries(let request, _, let payloads):
      guard request == headRequest, case .read = head else { return nil }
      advance(into: &out)
      return .entries(payloads)
    case .redirected(let request, let hint):
      guard request == headRequest else { return nil }
      redirect(to: hint, awayFrom: replica, into: &out)
      return nil
    case .append, .read:
      return nil
    }
  }

  /// The retry timer fired: ask the next replica.
  public mutating func retry(into out: inout Outbox<User.Host>) {
    guard !waiting.isEmpty else { return }
    target = (target + 1) % replicas.count
    ask(into: &out)
  }

  private mutating func advance(into out: inout Outbox<User.Host>) {
    if let count = reads, case .read? = waiting.first { reads = count + 1 } else { nextRequest += 1 }
    _ = waiting.removeFirst()
    attempts = 0
    if groupsAppends, waiting.count > 1 { groupWaiting() }
    if waiting.isEmpty {
      out.disarm(User.logRetryTimer)
    } else {
      ask(into: &out)
    }
  }

  private mutating func groupWaiting() {
    var payloads: [Payload] = []
    payloads.reserveCapacity(waiting.count)
    while case .append(let payload)? = waiting.first {
      payloads.append(payload)
      waiting.remove(at: 0)
    }
    guard let first = payloads.first else { return }
    waiting.insert(.append(payloads.count == 1 ? first : User.group(payloads)), at: 0)
  }

  /// Follows a hint at once; without one, waits for the timer, because an election is probably going on.
  private mutating func redirect(
    to hint: MachineID?, awayFrom replica: MachineID, into out: inout Outbox<User.Host>
  ) {
    guard replicas[target] == replica, let hint, hint != replica, let position = replicas.firstIndex(of: hint)
    else { return }
    target = position
    ask(into: &out)
  }

  private mutating func ask(into out: inout Outbox<User.Host>) {
    guard let head = waiting.first else { return }
    let message: LogMessage<Payload> =
      switch head {
      case .append(let payload): .append(request: nextRequest, payload)
      case .read: .read(request: headRequest, from: 1)
      }
    out.send(User.wrap(message), to: replicas[target])
    // 200 ms at first, because an election takes about as long; doubled up to a minute while nobody answers.
    let wait = SimDuration.milliseconds(200 << Int64(min(attempts, Self.longestWait)))
    attempts += 1
    out.arm(User.logRetryTimer, after: .exactly(batchingWait + wait))
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(target)
    fingerprinter.feed(nextRequest)
    if let reads { fingerprinter.feed(reads) }
    // What waits no longer for being asked once more is the same.
    fingerprinter.feed(min(attempts, Self.longestWait))
    fingerprinter.feed(waiting.count)
    for request in waiting {
      switch request {
      case .append(let payload): fingerprinter.feed(payload)
      case .read: fingerprinter.feed(0 as UInt64)
      }
    }
  }
}
