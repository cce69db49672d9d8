public import LogContract
public import Primitives

/// The messages between the machines of a sequenced log. Positions count from 0, except in `client`.
public enum SequencedMessage: Equatable, Sendable {
  case client(LogMessage<Payload>)

  // Messages to and from a sequencer. Each carries the client's request id, so that replies cannot be mixed up.
  case next(ClientRequest, epoch: Int, start: Int)
  case position(ClientRequest, epoch: Int, Int)
  case askTail(ClientRequest, epoch: Int, start: Int)
  case tail(ClientRequest, epoch: Int, Int)
  /// A sequencer's rejection of an outdated request: it already serves this later epoch.
  case over(epoch: Int)
  /// A sequencer's rejection of a request: it lost its position counter for this epoch in a crash.
  case idle(epoch: Int)

  // Messages to and from a storage server.
  case request(epoch: Int, disk: Int, StorageRequest)
  /// A storage server's reply. `epoch` repeats the epoch of the request.
  case answer(epoch: Int, StorageAnswer)
  /// Sends a joining storage server a full copy of the log, as read from the storage server `source`.
  case copy(epoch: Int, source: Int, CellRange)

  // Asks the layout store for the log's current configuration (layout), optionally on behalf of a client's read.
  case getLayout(ClientRequest?)
  /// Asks the layout store to save a new configuration, which it does only if it holds that of the previous epoch.
  case putLayout(Layout)
  /// The layout store's reply to `getLayout` and `putLayout`: the log's current configuration.
  case layout(ClientRequest?, Layout)

  /// A storage server that is missing from this configuration asks the app servers to add it in the next epoch.
  case join(Layout)
}

public enum StorageRequest: Equatable, Sendable {
  case write(position: Int, Rank, Content)
  case promise(position: Int, Rank)
  case read(from: Int)
  case seal
  /// Asks a storage server for its whole log, in order to copy it to a joining server.
  case fetch
  case trim(below: Int)
}

/// A storage server's reply. It reports stored data, not success or failure, so a late or duplicate one is harmless.
public enum StorageAnswer: Equatable, Sendable {
  /// The log position now holds the content that was sent: this request's entry or, for nil, a no-op (junk).
  case written(position: Int, Rank, ClientRequest?)
  /// The server's current state for a log position, in reply to a Paxos promise request or a rejected write.
  case holds(position: Int, Cell)
  case cells(from: Int, CellRange)
  case sealedAt(tail: Int)
  case fetched(CellRange)
  case copied(source: Int, disk: Int)
  case trimmed(below: Int)
  /// Rejects a request from an epoch that has ended.
  case sealed(by: Int)
  /// Rejects a request that was addressed to a disk that this storage server has since lost.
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
