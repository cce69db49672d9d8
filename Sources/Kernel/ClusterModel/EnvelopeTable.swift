import MachineContract
import Primitives

/// The messages in flight: a slab, in which a message keeps its slot until it arrives or is lost.
///
/// Invariant: a slot has a message exactly if its header is used, and is in `free` otherwise.
struct EnvelopeTable<M: Machine>: Equatable, Sendable {
  /// All of an envelope but its message, which is expensive to copy.
  struct Header: Equatable, Sendable {
    var serial: UInt32 = 0
    var from = MachineID(raw: 0)
    var to = MachineID(raw: 0)
    var purpose = TimerPurpose.work
    var isUsed = false
  }

  private struct Row: Equatable, Sendable {
    var message: M.Message?
    var header = Header()

    @inline(__always)
    mutating func fill(_ header: Header, _ message: () -> M.Message) {
      self.header = header
      self.message = message()
    }

    @inline(__always)
    mutating func vacate() -> M.Message? {
      header = Header()
      return exchange(&message, with: nil)
    }
  }

  private var rows: [Row] = []
  /// The last one is used first.
  private(set) var free: [UInt32] = []
  private var nextSerial: UInt32 = 0

  /// In slot order.
  var ids: [EnvelopeID] {
    var ids: [EnvelopeID] = []
    ids.reserveCapacity(rows.count - free.count)
    visit { ids.append($0) }
    return ids
  }

  @inline(__always)
  func visit(_ body: (EnvelopeID) -> Void) {
    for slot in rows.indices where rows[slot].header.isUsed {
      body(EnvelopeID(slot: UInt32(slot), serial: rows[slot].header.serial))
    }
  }

  @inline(__always)
  func header(of id: EnvelopeID) -> Header? {
    guard Int(id.slot) < rows.count else { return nil }
    let header = rows[Int(id.slot)].header
    return header.isUsed && header.serial == id.serial ? header : nil
  }

  func work(in id: EnvelopeID) -> (root: UInt64, path: UInt64)? {
    header(of: id) == nil ? nil : rows[Int(id.slot)].message.flatMap { M.work(in: $0) }
  }

  subscript(id: EnvelopeID) -> Envelope<M>? {
    guard let header = header(of: id), let message = rows[Int(id.slot)].message else { return nil }
    return Envelope(id: id, from: header.from, to: header.to, message: message, purpose: header.purpose)
  }

  @inline(__always)
  mutating func insert(from: MachineID, to: MachineID, _ purpose: TimerPurpose, _ message: @autoclosure () -> M.Message)
    -> EnvelopeID
  {
    let id = EnvelopeID(slot: free.isEmpty ? addRow() : free.removeLast(), serial: nextSerial)
    nextSerial &+= 1
    let header = Header(serial: id.serial, from: from, to: to, purpose: purpose, isUsed: true)
    rows[Int(id.slot)].fill(header, message)
    return id
  }

  /// Precondition: the message is in flight.
  @inline(__always)
  mutating func remove(_ id: EnvelopeID) -> M.Message {
    free.append(id.slot)
    guard let message = rows[Int(id.slot)].vacate() else { preconditionFailure("the message is not in flight") }
    return message
  }

  var isConsistent: Bool {
    rows.allSatisfy { $0.header.isUsed == ($0.message != nil) }
      && free.sorted() == rows.indices.filter { !rows[$0].header.isUsed }.map { UInt32($0) }
  }

  @inline(never)
  private mutating func addRow() -> UInt32 {
    rows.append(Row())
    return UInt32(rows.count - 1)
  }
}
