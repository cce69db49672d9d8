import BookKeeperLog
import LogContract
import MachineContract
import LogBench
import Primitives

/// A machine of a topic, or a client of it: what a graph would put around a log.
enum TopicMachine: Machine, LogUser {
  case log(BookKeeper)
  case client(TopicClient)

  typealias Host = Self
  typealias Payload = BenchPayload
  typealias Message = BookKeeperMessage
  typealias Write = BookKeeperWrite
  typealias Store = BookKeeperStore

  enum Timer: Equatable, Sendable, Fingerprintable {
    case log(BookKeeperTimer)
    case retry

    func feed(into fingerprinter: inout Fingerprinter) {
      switch self {
      case .log(let timer): fingerprinter.feed(timer)
      case .retry: fingerprinter.feed(0 as UInt64)
      }
    }
  }

  enum Operation: Equatable, Sendable, Fingerprintable {
    case append(BenchPayload)
    case readAll

    func feed(into fingerprinter: inout Fingerprinter) {
      switch self {
      case .append(let payload): fingerprinter.feed(payload)
      case .readAll: fingerprinter.feed(0 as UInt64)
      }
    }
  }

  static func group(_: [BenchPayload]) -> BenchPayload { preconditionFailure("its client appends one by one") }

  static func wrap(_ message: LogMessage<BenchPayload>) -> Message { .client(message) }
  static var logRetryTimer: Timer { .retry }

  mutating func step(_ input: Input<TopicMachine>, into out: inout Outbox<TopicMachine>) {
    switch self {
    case .log(var machine):
      if let input = Self.inner(input) {
        var inner = Outbox<BookKeeper>()
        machine.step(input, into: &inner)
        for output in inner.outputs { Self.forward(output, into: &out) }
      }
      self = .log(machine)
    case .client(var client):
      switch input {
      case .invoke(.append(let payload)): client.log.append(payload, into: &out)
      case .invoke(.readAll): client.log.readAll(into: &out)
      case .timer: client.log.retry(into: &out)
      case .message(.client(let message), let sender):
        client.note(client.log.receive(message, from: sender, into: &out))
      case .start, .message, .persisted, .chosen: break
      }
      self = .client(client)
    }
  }

  private static func inner(_ input: Input<TopicMachine>) -> Input<BookKeeper>? {
    switch input {
    case .start(let incarnation): .start(incarnation: incarnation)
    case .message(let message, let sender): .message(message, from: sender)
    case .timer(.log(let timer)): .timer(timer)
    case .persisted(let write): .persisted(write)
    case .timer(.retry), .chosen, .invoke: nil
    }
  }

  private static func forward(_ output: Output<BookKeeper>, into out: inout Outbox<TopicMachine>) {
    switch output {
    case .send(let message, let receiver): out.send(message, to: receiver)
    case .sendAhead(let message, let receiver): out.sendAhead(message, to: receiver)
    case .arm(let timer, let range, let purpose): out.arm(.log(timer), after: range, purpose: purpose)
    case .disarm(let timer): out.disarm(.log(timer))
    case .persist(let write): out.persist(write)
    case .commit(let write): out.commit(write)
    case .observe(let observation): out.observe(observation)
    case .armDurably, .choose: preconditionFailure("a log leaves nothing to others")
    }
  }

  static func absorb(_ write: Write, into store: inout Store) { BookKeeper.absorb(write, into: &store) }

  static func restart(from store: Store, previous: TopicMachine) -> TopicMachine {
    switch previous {
    case .log(let machine): .log(BookKeeper.restart(from: store, previous: machine))
    case .client: previous
    }
  }

  static func wiped(_ store: Store) -> Store { BookKeeper.wiped(store) }

  func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .log(let machine): fingerprinter.feed(machine)
    case .client(let client): fingerprinter.feed(client.log)
    }
  }
}

/// Appends and reads, and keeps what it was told.
struct TopicClient: Equatable, Sendable {
  var log: LogClient<TopicMachine>
  private(set) var appended: [Answer] = []
  private(set) var entries: [BenchPayload]?

  struct Answer: Equatable, Sendable {
    var payload: BenchPayload
    var index: UInt64
  }

  mutating func note(_ outcome: LogClient<TopicMachine>.Outcome?) {
    switch outcome {
    case nil: break
    case .appended(let payload, let index): appended.append(Answer(payload: payload, index: index))
    case .entries(let payloads): entries = payloads
    }
  }
}
