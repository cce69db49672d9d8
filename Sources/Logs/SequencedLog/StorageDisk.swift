public import Primitives

/// A storage server's durable state.
public struct StorageDisk: Equatable, Sendable, Fingerprintable {
  public enum Change: Equatable, Sendable {
    case epoch(Int)
    case cell(position: Int, Cell)
    /// Drops the log entries below a position. Unless `leavesMark`, their positions look unwritten instead of trimmed.
    case trim(below: Int, leavesMark: Bool)
    /// Replaces the server's whole log and its epoch in one write, with a copy taken from the server `source`.
    case copy(epoch: Int, source: Int, CellRange)
  }

  /// The number of disks that this machine has lost.
  public let number: Int
  /// The current epoch. Requests from earlier epochs are rejected.
  public internal(set) var epoch: Int
  /// The server's part of the log. Entries below `log.first` have been trimmed.
  public internal(set) var log = CellRange()
  /// The log position below which entries were trimmed, even if the trim left no mark in `log`.
  public internal(set) var trimmed = 0
  /// The storage server whose log was copied to this one at the start of this epoch; nil if there was no copy.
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
  /// The id by which other machines recognise a storage server's disk. By default it changes when the disk is lost.
  public func identity(of disk: StorageDisk) -> Int { freshIdentityOnWipe ? disk.number : 0 }
}
