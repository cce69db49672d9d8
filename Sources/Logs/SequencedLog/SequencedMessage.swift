public import LogContract
public import Primitives

/// The messages between the machines of a sequenced log. Positions count from 0, except in `client`.
public enum SequencedMessage: Equatable, Sendable {
  case client(LogMessage<Payload>)

  // Messages with a sequencer. Each carries the client's request, so that a reply meant for another is recognised.
  case next(ClientRequest, epoch: Int, start: Int)
  case position(ClientRequest, epoch: Int, Int)
  case askTail(ClientRequest, epoch: Int, start: Int)
  case tail(ClientRequest, epoch: Int, Int)
  /// The sequencer serves this later epoch.
  case over(epoch: Int)
  /// The sequencer has lost its counter in this epoch.
  case idle(epoch: Int)

  // Messages to and from a storage server.
  case request(epoch: Int, disk: Int, StorageRequest)
  /// `epoch` is that of the request.
  case answer(epoch: Int, StorageAnswer)
  /// Sends a joining server all cells of the member `source`.
  case copy(epoch: Int, source: Int, CellRange)

  // Messages to and from the layout store.
  case getLayout(ClientRequest?)
  /// Sets the layout if the stored one is of the previous epoch.
  case putLayout(Layout)
  /// The current layout, in reply to `getLayout` and `putLayout`.
  case layout(ClientRequest?, Layout)

  /// A storage server that is not in this layout asks the app servers to add it to the next.
  case join(Layout)
}

public enum StorageRequest: Equatable, Sendable {
  case write(position: Int, Rank, Content)
  case promise(position: Int, Rank)
  case read(from: Int)
  case seal
  /// Requests all cells, for a joining server.
  case fetch
  case trim(below: Int)
}

/// A reply states the server's data, not whether the request succeeded, so a late or duplicate reply is harmless.
public enum StorageAnswer: Equatable, Sendable {
  /// The cell holds what was written: the entry of this request, or junk.
  case written(position: Int, Rank, ClientRequest?)
  /// The current cell, in reply to a promise or a rejected write.
  case holds(position: Int, Cell)
  case cells(from: Int, CellRange)
  case sealedAt(tail: Int)
  case fetched(CellRange)
  case copied(source: Int, disk: Int)
  case trimmed(below: Int)
  /// Rejects a request from an epoch that has ended.
  case sealed(by: Int)
  /// The request was addressed to a disk that was lost.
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
