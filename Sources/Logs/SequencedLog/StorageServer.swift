import MachineContract
import Primitives

/// Stores the content of each log position. It knows no other storage server, and of the configuration only the epoch.
public struct StorageServer: Equatable, Sendable {
  typealias Out = Outbox<SequencedMachine>

  let group: SequencedGroup
  let place: Int
  /// The disk's state in memory, including changes that are not yet durable.
  public internal(set) var disk: StorageDisk

  private var rules: SequencedConfiguration { group.rules }
  private var identity: Int { rules.identity(of: disk) }

  mutating func step(_ input: Input<SequencedMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation):
      if incarnation > 0, group.runsItself, rules.isChain { out.send(.getLayout(nil), to: group.layoutStore) }
    case .message(.layout(_, let layout), _):
      guard layout.member(place)?.disk != identity else { return }
      for server in group.appServers { out.send(.join(layout), to: server) }
    case .message(.request(let epoch, let meant, let request), let sender):
      let answer = meant == identity ? serve(request, in: epoch, into: &out) : .otherDisk
      if let answer { reply(.answer(epoch: epoch, answer), to: sender, into: &out) }
    case .message(.copy(let epoch, let source, let cells), let sender):
      let answer = join(epoch, with: cells, of: source, into: &out)
      reply(.answer(epoch: epoch, answer), to: sender, into: &out)
    case .message, .timer, .persisted, .chosen, .invoke: break
    }
  }

  private mutating func serve(_ request: StorageRequest, in epoch: Int, into out: inout Out)
    -> StorageAnswer?
  {
    if epoch < disk.epoch, rules.checkEpoch { return .sealed(by: disk.epoch) }
    // A request from a later epoch seals (ends) the current epoch, so a server that missed the seal request catches up.
    if epoch > disk.epoch {
      change(.epoch(epoch), into: &out)
      out.observe(.sealed(epoch: UInt64(epoch - 1)))
    }
    switch request {
    case .write(let position, let rank, let content):
      guard position >= disk.log.first else { return .trimmed(below: disk.log.first) }
      if takes(content, of: rank, over: disk.log[position]) {
        change(.cell(position: position, Cell(content: content, rank: rank, promised: rank)), into: &out)
        out.observe(detail: .appended(index: UInt64(position + 1), epoch: UInt64(epoch), entry: content.digest))
      }
      let cell = disk.log[position]
      let isThere = cell.content == content && (rules.isChain || cell.rank == rank)
      return isThere ? .written(position: position, rank, content.request) : .holds(position: position, cell)
    case .promise(let position, let rank):
      guard position >= disk.log.first else { return .trimmed(below: disk.log.first) }
      var cell = disk.log[position]
      if rank > cell.promised {
        cell.promised = rank
        change(.cell(position: position, cell), into: &out)
      }
      return .holds(position: position, cell)
    case .read(let position): return .cells(from: position, disk.log.from(position))
    case .seal: return .sealedAt(tail: disk.log.tail)
    case .fetch: return .fetched(disk.log)
    case .trim(let end):
      if end > disk.trimmed { change(.trim(below: end, leavesMark: rules.trimMark), into: &out) }
      return nil
    }
  }

  private func takes(_ content: Content, of rank: Rank, over cell: Cell) -> Bool {
    if !rules.writeOnce, cell.content != content { return true }
    return rules.isChain ? cell.content == nil : rank >= cell.promised && rank > cell.rank
  }

  /// Accepts a copy of the log, only once per epoch: a competing or late second copy would erase newer writes.
  private mutating func join(_ epoch: Int, with cells: CellRange, of source: Int, into out: inout Out)
    -> StorageAnswer
  {
    if epoch > disk.epoch {
      var log = rules.copyBeforeJoin ? cells : CellRange(first: cells.first)
      if !rules.resetReturning {
        for position in log.first..<max(log.first, disk.log.tail) where disk.log[position].content != nil {
          log[position] = disk.log[position]
        }
      }
      change(.copy(epoch: epoch, source: source, log), into: &out)
    }
    return disk.epoch == epoch && disk.source == source
      ? .copied(source: source, disk: identity) : .sealed(by: disk.epoch)
  }

  private mutating func change(_ change: StorageDisk.Change, into out: inout Out) {
    disk.absorb(change)
    out.persist(.storage(change))
  }

  /// Sends a reply once earlier writes are durable. Without `fsync` it is sent at once, which is safe only if no
  /// unsynced write is ever lost.
  private func reply(_ message: SequencedMessage, to sender: MachineID, into out: inout Out) {
    if rules.fsync { out.send(message, to: sender) } else { out.sendAhead(message, to: sender) }
  }
}
