public import Primitives

/// The metadata service's state: the storage location of each log entry, and the data needed to detect duplicates.
public struct Catalog: Equatable, Sendable, Fingerprintable {
  /// An object's status. It is kept for the whole run, because a commit can arrive late.
  public struct Fate: Equatable, Sendable, Fingerprintable {
    /// The log positions that this object's commit assigned; empty for a compacted object or one declared garbage.
    var positions: [Int?] = []
    /// The number of log positions that point into this object. Once 0, it stays 0.
    public internal(set) var pointerCount = 0
    public internal(set) var isCondemned = false

    public func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: pointerCount, isCondemned ? 1 : 0, positions.count)
      for position in positions { fingerprinter.feed(position ?? -1) }
    }
  }

  /// One durable change to the catalog.
  public enum Change: Equatable, Sendable {
    /// Commits an object. Only entries positioned at the log's end are appended; others are duplicates or rejected.
    case commit(ObjectKey, [EntryHeader], positions: [Int?])
    case condemn([ObjectKey])
    /// Repoints a range of log positions to this compacted object. An empty range only records that the object exists.
    case swap(ObjectKey, PointerRange)
    case trim(below: Int)
  }

  /// The deduplication window: each producer's last `size` appends, sorted by producer, then by position.
  struct Window: Equatable, Sendable, Fingerprintable {
    let size: Int
    private var known: [Placed] = []

    private struct Placed: Equatable, Sendable {
      let stamp: Stamp
      let position: Int
    }

    init(size: Int) { self.size = size }

    func position(of stamp: Stamp) -> Int? { known.first { $0.stamp == stamp }?.position }

    func nextNumber(of producer: Int) -> Int {
      known.reduce(0) { $1.stamp.producer == producer ? max($0, $1.stamp.number + 1) : $0 }
    }

    mutating func remember(_ stamp: Stamp, at position: Int) {
      let end = known.firstIndex { $0.stamp.producer > stamp.producer } ?? known.count
      known.insert(Placed(stamp: stamp, position: position), at: end)
      if end >= size, known[end - size].stamp.producer == stamp.producer { known.remove(at: end - size) }
    }

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(known.count)
      for placed in known { fingerprinter.feed(numbers: placed.position, then: placed.stamp) }
    }
  }

  /// The storage location of each log entry, from the first untrimmed position to the end.
  public private(set) var log = PointerRange()
  public private(set) var fates = KeyMap<Fate>()
  private(set) var window: Window

  init(window size: Int) { window = Window(size: size) }

  mutating func absorb(_ change: Change) {
    switch change {
    case .commit(let key, let headers, let positions):
      var fate = Fate(positions: positions, pointerCount: fates[key]?.pointerCount ?? 0)
      for (place, header) in headers.enumerated() where positions[place] == log.end {
        if let stamp = header.stamp { window.remember(stamp, at: log.end) }
        log.pointers.append(Pointer(key: key, place: place, checksum: header.checksum))
        fate.pointerCount += 1
      }
      fates[key] = fate
    case .condemn(let keys): for key in keys { fates[key] = Fate(isCondemned: true) }
    case .swap(let key, let range):
      fates[key] = Fate(pointerCount: range.pointers.count)
      for (offset, pointer) in range.pointers.enumerated() {
        let index = range.first - log.first + offset
        fates[log.pointers[index].key]?.pointerCount -= 1
        log.pointers[index] = pointer
      }
    case .trim(let end):
      for pointer in log.pointers.prefix(end - log.first) { fates[pointer.key]?.pointerCount -= 1 }
      log = log.from(end)
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(log)
    fingerprinter.feed(fates)
    fingerprinter.feed(window)
  }
}

extension Catalog.Change: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .commit(let key, let headers, let positions):
      fingerprinter.feed(numbers: 1, then: key)
      fingerprinter.feed(headers)
      for position in positions { fingerprinter.feed(position ?? -1) }
    case .condemn(let keys):
      fingerprinter.feed(numbers: 2)
      fingerprinter.feed(keys)
    case .swap(let key, let range):
      fingerprinter.feed(numbers: 3, then: key)
      fingerprinter.feed(range)
    case .trim(let end): fingerprinter.feed(numbers: 4, end)
    }
  }
}
