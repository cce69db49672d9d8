import LogContract
import MachineContract
public import Primitives

// A broker's read path: it gets entry locations from the metadata service, then objects from its cache or the store.
extension Broker {
  public struct Read: Equatable, Sendable, Fingerprintable {
    /// The client request that this read serves; nil for the internal read that starts a compaction.
    let request: ClientRequest?
    public let from: Int
    /// The locations of the entries to read; nil until the metadata service has answered.
    var found: PointerRange?
    /// The keys of the objects that this read has yet to fetch, sorted.
    var missing: [ObjectKey] = []

    public func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: from, then: request)
      fingerprinter.feed(found)
      fingerprinter.feed(missing)
    }
  }

  mutating func read(from index: UInt64, for request: ClientRequest?, into out: inout Out) {
    guard !reads.contains(where: { $0.request == request }) else { return }
    let read = Read(request: request, from: Int(max(index, 1)) - 1)
    reads.append(read)
    if let recent, request != nil { onFound(recent, for: request, into: &out) } else { ask(for: read, into: &out) }
  }

  func ask(for read: Read, into out: inout Out) {
    if read.found == nil { out.send(.find(read.request, from: read.from), to: group.service) }
    for key in read.missing { out.send(.get(key), to: group.objectStore) }
  }

  mutating func onFound(_ range: PointerRange, for request: ClientRequest?, into out: inout Out) {
    guard let index = reads.firstIndex(where: { $0.request == request && $0.found == nil }) else { return }
    if rules.tailFrom == .cache, request != nil { recent = range }
    let found = range.from(reads[index].from)
    let missing = found.pointers.map(\.key).distinct.filter { cache[$0] == nil }
    (reads[index].found, reads[index].missing) = (found, missing)
    ask(for: reads[index], into: &out)
    finishReads(into: &out)
  }

  mutating func onObject(_ key: ObjectKey, _ batch: Batch?, into out: inout Out) {
    for index in reads.indices {
      guard let place = reads[index].missing.firstIndex(of: key) else { continue }
      // If the store reports the object as deleted, keep any cached copy, because another read may rely on it.
      if let batch { cache[key] = batch }
      if batch != nil || !rules.retryMissing {
        reads[index].missing.remove(at: place)
      } else {
        // The object was compacted or trimmed away, so its entries must be looked up again. If there is a retry timer,
        // leave the lookup to that timer: otherwise a permanently lost object would be requested in a tight loop.
        (reads[index].found, reads[index].missing) = (nil, [])
        if !group.runsItself { ask(for: reads[index], into: &out) }
      }
    }
    finishReads(into: &out)
  }

  private mutating func finishReads(into out: inout Out) {
    while let index = reads.firstIndex(where: { $0.found != nil && $0.missing.isEmpty }) {
      let read = reads.remove(at: index)
      guard let found = read.found else { continue }
      let entries = found.pointers.map { cache[$0.key]?.entry(at: $0) }
      noteProgress()
      if let request = read.request {
        answer(request, with: entries, of: found, into: &out)
      } else {
        merge(entries, of: found, into: &out)
      }
    }
  }

  private func answer(
    _ request: ClientRequest, with entries: [Batch.Entry?], of found: PointerRange, into out: inout Out
  ) {
    for case (let offset, let entry?) in entries.enumerated() {
      out.observe(detail: .read(index: UInt64(found.first + offset + 1), entry: entry.payload.fingerprint))
    }
    out.observe(.readAnswered(request: request.number, tail: UInt64(found.end)))
    guard let client = request.client else { return }
    let payloads = entries.compactMap { $0?.payload }
    out.send(.client(.entries(request: request.number, from: UInt64(found.first + 1), payloads)), to: client)
  }
}
