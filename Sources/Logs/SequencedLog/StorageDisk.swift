public import Primitives

/// A storage server's durable state.
public struct StorageDisk: Equatable, Sendable, Fingerprintable {
  public enum Change: Equatable, Sendable {
    case epoch(Int)
    case cell(position: Int, Cell)
    /// Drops the cells below a position. Without a trim mark they look unwritten instead of trimmed.
    case trim(below: Int, leavesMark: Bool)
    /// Replaces all cells and the epoch in one write.
    case copy(epoch: Int, source: Int, CellRange)
  }

  /// The number of disks that this machine has lost.
  public let number: Int
  /// The current epoch. Requests from earlier epochs are rejected.
  public internal(set) var epoch: Int
  /// The stored cells. `log.first` is the trim mark, below which they are dropped.
  public internal(set) var log = CellRange()
  /// Positions below this were trimmed, with or without a mark.
  public internal(set) var trimmed = 0
  /// The member whose copy began this epoch on this server; nil if there was no copy.
  var source: Int?

  init(number: Int, epoch: Int) { (self.number, self.epoch) = (number, epoch) }

  mutating func absorb(_ change: Change) {
    switch change {
    case .epoch(let later): (epoch, source) = (later, nil)
    case .cell(let position, let cell): log[position] = cell
    case .trim(let end, let leavesMark):
      trimmed = end
      if leavesMark { log = log.from(end) } else { for position in log.first..<end { log[position] = Cell() } }
    case .copy(let later, let member, let cells): (epoch, source, log, trimmed) = (later, member, cells, cells.first)
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: number, epoch, trimmed, source ?? -1, then: log)
  }
}

extension StorageDisk.Change: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .epoch(let epoch): fingerprinter.feed(numbers: 1, epoch)
    case .cell(let position, let cell): fingerprinter.feed(numbers: 2, position, then: cell)
    case .trim(let end, _): fingerprinter.feed(numbers: 3, end)
    case .copy(let epoch, let source, let cells): fingerprinter.feed(numbers: 4, epoch, source, then: cells)
    }
  }
}

extension SequencedConfiguration {
  /// The disk's identity as other machines know it.
  public func identity(of disk: StorageDisk) -> Int { freshIdentityOnWipe ? disk.number : 0 }
}
