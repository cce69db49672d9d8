public import LogContract
public import Primitives

/// What the disk of a machine of a virtual log holds.
public enum VirtualLogStore: Equatable, Sendable {
  /// An app server without a LogServer: everything it knows it can ask for again.
  case none
  case logServer(LogServerStore)
  case metaStore(VirtualLogChain)
  case backupStore(LogServerStore)
  case replica(Replica.Store)
}

/// One write to such a disk.
public enum VirtualLogWrite: Equatable, Sendable {
  /// An empty disk gets its number.
  case format(disk: UInt32)
  case entries(LogletAddress, from: UInt64, [VirtualLogEntry])
  case seal(LogletAddress)
  case trim(LogletAddress, before: UInt64)
  case chain(VirtualLogChain)
  case replica(Replica.Write)
}

/// A LogServer's disk.
public struct LogServerStore: Equatable, Sendable, Fingerprintable {
  /// Which disk this is: no two disks of a server have one number. Nil while it is empty and new.
  public internal(set) var disk: UInt32?
  /// In the order in which they came.
  public internal(set) var copies: [LogletCopy] = []

  public init(disk: UInt32?) { self.disk = disk }

  public subscript(loglet: LogletID) -> LogletCopy? { copies.first { $0.id == loglet } }

  /// The position of a loglet's copy, which is made where there is none.
  mutating func position(of address: LogletAddress) -> Int {
    if let position = copies.firstIndex(where: { $0.id == address.id }) { return position }
    copies.append(LogletCopy(address))
    return copies.count - 1
  }

  mutating func absorb(_ write: VirtualLogWrite) {
    switch write {
    case .format(let disk): self.disk = disk
    case .entries(let address, let from, let entries):
      let copy = position(of: address)
      for (offset, entry) in entries.enumerated() { copies[copy].put(entry, at: from + UInt64(offset)) }
    case .seal(let address):
      let copy = position(of: address)
      copies[copy].isSealed = true
    case .trim(let address, let before):
      let copy = position(of: address)
      copies[copy].trim(before: before)
    case .chain, .replica: preconditionFailure("another machine's write")
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(disk.map(UInt64.init))
    fingerprinter.feed(copies)
  }
}

/// A LogServer's copy of a loglet.
public struct LogletCopy: Equatable, Sendable, Fingerprintable {
  public let id: LogletID
  public let start: UInt64
  /// Positions below it were deleted.
  public private(set) var trimmed: UInt64 = 0
  /// From `trimmed` on. Nil is a hole, which only a LogServer that stores out of order has.
  public private(set) var entries: [VirtualLogEntry?] = []
  public internal(set) var isSealed = false

  init(_ address: LogletAddress) { (id, start) = (address.id, address.start) }

  /// Behind the last position stored.
  public var tail: UInt64 { trimmed + UInt64(entries.count) }

  /// Nothing was ever stored.
  var isEmpty: Bool { tail == 0 }

  public subscript(position: UInt64) -> VirtualLogEntry? {
    position >= trimmed && position < tail ? entries[Int(position - trimmed)] : nil
  }

  mutating func put(_ entry: VirtualLogEntry, at position: UInt64) {
    guard position >= trimmed else { return }
    while tail <= position { entries.append(nil) }
    entries[Int(position - trimmed)] = entry
  }

  mutating func trim(before position: UInt64) {
    guard position > trimmed else { return }
    entries.removeFirst(min(entries.count, Int(position - trimmed)))
    trimmed = position
  }

  /// Entries from a position on, up to another or to the first that is missing.
  func run(from: UInt64, to end: UInt64) -> [VirtualLogEntry] {
    var run: [VirtualLogEntry] = []
    var position = from
    while position < end, let entry = self[position] {
      run.append(entry)
      position += 1
    }
    return run
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(start)
    fingerprinter.feed(trimmed)
    fingerprinter.feed(entries.count)
    for entry in entries { fingerprinter.feed(entry) }
    fingerprinter.feed(isSealed)
  }
}

extension VirtualLogStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .none: fingerprinter.feed(0 as UInt64)
    case .logServer(let store):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(store)
    case .metaStore(let chain):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(chain)
    case .backupStore(let store):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(store)
    case .replica(let store):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(store)
    }
  }
}

extension VirtualLogWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .format(let disk):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(UInt64(disk))
    case .entries(let address, let from, let entries):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
    case .seal(let address):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(address)
    case .trim(let address, let before):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(address)
      fingerprinter.feed(before)
    case .chain(let chain):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(chain)
    case .replica(let write):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(write)
    }
  }
}
