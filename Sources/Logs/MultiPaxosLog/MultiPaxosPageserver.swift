import MachineContract
public import Primitives

/// A learner: applies committed WAL, and gives computes the image of the database at a position.
///
/// Everything is rebuilt from the safekeepers' WAL after a crash, so nothing is written; where they trim theirs, it is
/// taken from the object store.
public struct MultiPaxosPageserver: Equatable, Sendable {
  typealias Out = Outbox<MultiPaxosMachine>

  /// A compute that waits for an image of what is not applied yet.
  struct Waiting: Equatable, Sendable, Fingerprintable {
    var compute: MachineID
    var connection: UInt32
    var lsn: UInt64

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(compute)
      fingerprinter.feed(UInt64(connection))
      fingerprinter.feed(lsn)
    }
  }

  public let id: MachineID
  let group: MultiPaxosGroup
  /// What was applied.
  public internal(set) var wal = MultiPaxosWal()
  /// One for each compute at most, sorted by it.
  var waiting: [Waiting] = []

  init(id: MachineID, group: MultiPaxosGroup, wal: MultiPaxosWal = MultiPaxosWal()) {
    self.id = id
    self.group = group
    self.wal = wal
  }

  /// Whether it will give this compute an image once it has come as far.
  public func owesImage(to compute: MachineID) -> Bool { waiting.contains { $0.compute == compute } }

  mutating func step(_ input: Input<MultiPaxosMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation):
      armListen(into: &out)
      // At the beginning of a group everybody listens already.
      if incarnation > 0 { listen(into: &out) }
    case .timer(.listen):
      armListen(into: &out)
      listen(into: &out)
    case .message(.walChunk(let start, let records), _):
      apply(records, from: start, into: &out)
    case .message(.getBasebackup(let connection, let lsn), let compute):
      onGetBasebackup(connection, lsn: lsn, by: compute, into: &out)
    case .message, .timer, .persisted, .invoke: break
    case .chosen: preconditionFailure("a pageserver leaves nothing open")
    }
  }

  private func armListen(into out: inout Out) {
    out.arm(.listen, after: .exactly(.milliseconds(200)), purpose: .background)
  }

  /// Any safekeeper may serve WAL, so all are asked, and who is first is taken.
  private func listen(into out: inout Out) {
    for position in 0..<group.safekeeperCount {
      out.sendAhead(.getWal(from: wal.end), to: group.safekeeper(position))
    }
    tellUploaded(into: &out)
  }

  private mutating func apply(
    _ records: [MultiPaxosRecord], from start: UInt64, into out: inout Out
  ) {
    guard start <= wal.end, start + UInt64(records.count) > wal.end else { return }
    let (end, news) = (wal.end, Array(records[Int(wal.end - start)...]))
    for record in news {
      out.observe(detail: .read(index: wal.end, entry: record.payload.fingerprint))
      wal.append(record)
    }
    upload(news, at: end, into: &out)
    let ready = waiting.filter { $0.lsn <= wal.end }
    waiting.removeAll { $0.lsn <= wal.end }
    for request in ready { send(imageAt: request.lsn, request.connection, to: request.compute, into: &out) }
  }

  /// Answers now, or once what is asked for was applied. A later request of a compute takes the place of an earlier.
  private mutating func onGetBasebackup(
    _ connection: UInt32, lsn: UInt64?, by compute: MachineID, into out: inout Out
  ) {
    guard let lsn, lsn > wal.end else {
      send(imageAt: lsn ?? wal.end, connection, to: compute, into: &out)
      return
    }
    waiting.removeAll { $0.compute == compute }
    let place = waiting.firstIndex { compute < $0.compute } ?? waiting.count
    waiting.insert(Waiting(compute: compute, connection: connection, lsn: lsn), at: place)
  }

  private func send(imageAt lsn: UInt64, _ connection: UInt32, to compute: MachineID, into out: inout Out) {
    var image = MultiPaxosImage(wal: wal)
    image.wal.truncate(from: max(lsn, 1))
    // Ahead of the object store, which is there for what safekeepers drop.
    out.sendAhead(.basebackup(connection: connection, image), to: compute)
  }
}

extension MultiPaxosPageserver: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(wal)
    fingerprinter.feed(waiting)
  }
}
