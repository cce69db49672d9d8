public import LogContract
public import Primitives

/// What the machines of a sequenced log say to each other. Positions count from 0, but for those of `client`.
public enum SequencedMessage: Equatable, Sendable {
  case client(LogMessage<Payload>)

  // With a sequencer. Each names the client's request: an answer that was meant for another would be too old.
  case next(ClientRequest, epoch: Int, start: Int)
  case position(ClientRequest, epoch: Int, Int)
  case askTail(ClientRequest, epoch: Int, start: Int)
  case tail(ClientRequest, epoch: Int, Int)
  /// The sequencer serves this later epoch.
  case over(epoch: Int)
  /// The sequencer has lost its counter in this epoch.
  case idle(epoch: Int)

  // With a storage server.
  case request(epoch: Int, disk: Int, StorageRequest)
  /// `epoch` is that of the request.
  case answer(epoch: Int, StorageAnswer)
  /// To a server that joins: all that the member `source` holds.
  case copy(epoch: Int, source: Int, CellRange)

  // With the layout store.
  case getLayout(ClientRequest?)
  /// Expects the layout of the epoch before.
  case putLayout(Layout)
  /// The layout that stands, as the answer to both.
  case layout(ClientRequest?, Layout)

  /// From a storage server to the app servers: it is no member of this layout, and would be one of the next.
  case join(Layout)
}

public enum StorageRequest: Equatable, Sendable {
  case write(position: Int, Rank, Content)
  case promise(position: Int, Rank)
  case read(from: Int)
  case seal
  /// Everything, for a server that joins.
  case fetch
  case trim(below: Int)
}

/// An answer states what the server holds, not whether it did as asked: so a late or repeated one misleads nobody.
public enum StorageAnswer: Equatable, Sendable {
  /// The cell holds what was written: the entry of this request, or junk.
  case written(position: Int, Rank, ClientRequest?)
  /// To a promise, and to a write that was not taken: the cell as it is now.
  case holds(position: Int, Cell)
  case cells(from: Int, CellRange)
  case sealedAt(tail: Int)
  case fetched(CellRange)
  case copied(source: Int, disk: Int)
  case trimmed(below: Int)
  /// The refusal of an epoch that has ended.
  case sealed(by: Int)
  /// The request was meant for a disk that is gone.
  case otherDisk
}

extension SequencedMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .client(let message): fingerprinter.feed(numbers: 1, then: message)
    case .next(let request, let epoch, let start): fingerprinter.feed(numbers: 2, epoch, start, then: request)
    case .position(let request, let epoch, let position): fingerprinter.feed(numbers: 3, epoch, position, then: request)
    case .askTail(let request, let epoch, let start): fingerprinter.feed(numbers: 4, epoch, start, then: request)
    case .tail(let request, let epoch, let tail): fingerprinter.feed(numbers: 5, epoch, tail, then: request)
    case .over(let epoch): fingerprinter.feed(numbers: 6, epoch)
    case .idle(let epoch): fingerprinter.feed(numbers: 7, epoch)
    case .request(let epoch, let disk, let request): fingerprinter.feed(numbers: 8, epoch, disk, then: request)
    case .answer(let epoch, let answer): fingerprinter.feed(numbers: 9, epoch, then: answer)
    case .copy(let epoch, let source, let cells): fingerprinter.feed(numbers: 10, epoch, source, then: cells)
    case .getLayout(let request): fingerprinter.feed(numbers: 11, then: request)
    case .putLayout(let layout): fingerprinter.feed(numbers: 12, then: layout)
    case .layout(let request, let layout):
      fingerprinter.feed(numbers: 13, then: request)
      fingerprinter.feed(layout)
    case .join(let layout): fingerprinter.feed(numbers: 14, then: layout)
    }
  }
}

extension StorageRequest: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .write(let position, let rank, let content):
      fingerprinter.feed(numbers: 1, position, then: rank)
      fingerprinter.feed(content)
    case .promise(let position, let rank): fingerprinter.feed(numbers: 2, position, then: rank)
    case .read(let position): fingerprinter.feed(numbers: 3, position)
    case .seal: fingerprinter.feed(numbers: 4)
    case .fetch: fingerprinter.feed(numbers: 5)
    case .trim(let position): fingerprinter.feed(numbers: 6, position)
    }
  }
}

extension StorageAnswer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .holds(let position, let cell): fingerprinter.feed(numbers: 1, position, then: cell)
    case .cells(let position, let cells): fingerprinter.feed(numbers: 2, position, then: cells)
    case .sealedAt(let tail): fingerprinter.feed(numbers: 3, tail)
    case .fetched(let cells): fingerprinter.feed(numbers: 4, then: cells)
    case .copied(let source, let disk): fingerprinter.feed(numbers: 5, source, disk)
    case .trimmed(let position): fingerprinter.feed(numbers: 6, position)
    case .sealed(let epoch): fingerprinter.feed(numbers: 7, epoch)
    case .otherDisk: fingerprinter.feed(numbers: 8)
    case .written(let position, let rank, let request):
      fingerprinter.feed(numbers: 9, position, then: rank)
      fingerprinter.feed(request)
    }
  }
}
