public import LogContract
import MachineContract
public import Primitives

/// What a loglet writes into a log of another protocol: its id, and an entry or its seal.
///
/// One such log holds any number of loglets. A loglet's entries are those with its id before its first seal, each
/// append once; what follows the seal is garbage. So everybody finds the same end, and nothing has to be repaired.
public struct LogletRecord: LogPayload {
  public let loglet: LogletID
  /// Nil seals the loglet.
  public let entry: VirtualLogEntry?

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(loglet)
    fingerprinter.feed(entry)
  }
}

/// The log of another protocol under loglets, as an app server knows it: what it has read, and what it asks.
///
/// An append is acknowledged only once a read shows its entry, and no seal before it: the log below confirms whatever
/// it stores, also behind a seal. So every append is followed by a read from where the last one ended.
struct SharedLog: Equatable, Sendable, Fingerprintable {
  /// What was read of one loglet.
  struct Contents: Equatable, Sendable, Fingerprintable {
    let loglet: LogletID
    var entries: [VirtualLogEntry] = []
    var isSealed = false

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(loglet)
      fingerprinter.feed(entries)
      fingerprinter.feed(isSealed)
    }
  }

  enum Request: Equatable, Sendable, Fingerprintable {
    case append(LogletRecord)
    /// With its number among the reads.
    case read(UInt64)

    func feed(into fingerprinter: inout Fingerprinter) {
      switch self {
      case .append(let record):
        fingerprinter.feed(1 as UInt64)
        fingerprinter.feed(record)
      case .read(let number):
        fingerprinter.feed(2 as UInt64)
        fingerprinter.feed(number)
      }
    }
  }

  /// Records read, in all.
  private(set) var end: UInt64 = 0
  private(set) var contents: [Contents] = []
  /// Head first; only the head is in flight.
  private(set) var waiting: [Request] = []
  /// Of the head, at the replicas.
  private var request: UInt64
  private var reads: UInt64 = 0
  /// The replica asked last, as a position among those that take requests.
  private var target = 0

  init(incarnation: UInt32) { request = UInt64(incarnation) << 32 }

  subscript(_ loglet: LogletID) -> Contents? { contents.first { $0.loglet == loglet } }

  // MARK: Asking

  /// Appends a record, and reads behind it.
  ///
  /// - Returns: whether the head is new and has to be sent.
  mutating func append(_ record: LogletRecord) -> Bool {
    guard !waiting.contains(.append(record)) else { return false }
    waiting.append(.append(record))
    reads += 1
    waiting.append(.read(reads))
    return waiting.count == 2
  }

  /// A read that begins now, by its number; an earlier one that has not begun serves too.
  mutating func read() -> (number: UInt64, isHead: Bool) {
    if waiting.count > 1, case .read(let number)? = waiting.last { return (number, false) }
    reads += 1
    waiting.append(.read(reads))
    return (reads, waiting.count == 1)
  }

  var message: LogMessage<LogletRecord>? {
    switch waiting.first {
    case .append(let record): .append(request: request, record)
    case .read: .read(request: request, from: end + 1)
    case nil: nil
    }
  }

  func replica(among replicas: [MachineID]) -> MachineID { replicas[target] }

  mutating func turn(to replica: Int) { target = replica }

  mutating func turnToNext(among replicas: [MachineID]) { target = (target + 1) % replicas.count }

  // MARK: Answers

  /// Takes in an answer to the head.
  ///
  /// - Returns: nil where it answers something else; the number of the read, or 0 of an append.
  mutating func take(_ message: LogMessage<LogletRecord>) -> UInt64? {
    switch (message, waiting.first) {
    case (.appended(let answered, _), .append) where answered == request:
      advance()
      return 0
    case (.entries(let answered, let from, let records), .read(let number)) where answered == request:
      guard from == end + 1 else { return nil }
      for record in records { take(record) }
      advance()
      return number
    case (.append, _), (.read, _), (.appended, _), (.entries, _), (.redirected, _): return nil
    }
  }

  private mutating func advance() {
    waiting.removeFirst()
    request += 1
  }

  private mutating func take(_ record: LogletRecord) {
    end += 1
    let known = contents.firstIndex { $0.loglet == record.loglet }
    if known == nil { contents.append(Contents(loglet: record.loglet)) }
    let index = known ?? contents.count - 1
    guard !contents[index].isSealed else { return }
    guard let entry = record.entry else {
      contents[index].isSealed = true
      return
    }
    // The client below repeats what was not answered, and the log below stores that twice.
    let isRepeat = contents[index].entries.contains { $0.request == entry.request }
    if !isRepeat { contents[index].entries.append(entry) }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(end)
    fingerprinter.feed(contents)
    fingerprinter.feed(waiting)
    fingerprinter.feed(request)
    fingerprinter.feed(reads)
    fingerprinter.feed(target)
  }
}
