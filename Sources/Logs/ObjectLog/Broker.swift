import LogContract
import MachineContract
public import Primitives

/// Serves any client's appends and reads. A broker has no durable state and owns no data, so it needs no failover.
public struct Broker: Equatable, Sendable {
  typealias Out = Outbox<ObjectMachine>

  /// An object whose batch is complete, and that is being stored and committed.
  public struct Upload: Equatable, Sendable, Fingerprintable {
    public let key: ObjectKey
    let batch: Batch
    public internal(set) var isStored = false
    var isCommitting = false

    public func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: isStored ? 1 : 0, isCommitting ? 1 : 0, then: key)
      fingerprinter.feed(batch)
    }
  }

  public let group: ObjectGroup
  /// This broker's index among the brokers.
  let number: Int
  private var life: UInt32 = 0
  private var keysUsed: UInt32 = 0
  /// The entries that are being batched for the next object.
  public private(set) var gathered = Batch()
  /// The objects that are not committed yet, in the order in which they were closed.
  public internal(set) var uploads: [Upload] = []
  public internal(set) var reads: [Read] = []
  var cache = KeyMap<Batch>()
  var housekeeping = Housekeeping()
  /// With `tail_from: cache`: the entry locations that the broker last got from the metadata service, reused for reads.
  var recent: PointerRange?
  /// With `dedup: broker`: the appends that this broker has committed, for detecting duplicates.
  private var window: Catalog.Window
  /// How often the `retry` timer has fired since the last progress; nil while it is not armed.
  private var retries: Int?

  init(group: ObjectGroup, number: Int) {
    (self.group, self.number, window) = (group, number, Catalog.Window(size: group.rules.dedupWindow))
  }

  var rules: ObjectConfiguration { group.rules }

  public func isUploading(_ key: ObjectKey) -> Bool {
    uploads.contains { $0.key == key } || housekeeping.merge?.upload.key == key
  }

  mutating func step(_ input: Input<ObjectMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation):
      if rules.uniqueKeys { life = incarnation }
      // After a restart, schedule garbage collection: the crash may have left an object stored but never committed.
      if incarnation > 0 { scheduleCollection(into: &out) }
    case .message(let message, let sender): onMessage(message, from: sender, into: &out)
    case .timer(.flush): closeObject(into: &out)
    case .timer(.retry): onRetry(into: &out)
    case .timer(.delete(let key)): out.send(.delete([key]), to: group.objectStore)
    case .timer(.collect), .invoke(.collect): collect(into: &out)
    case .invoke(.append(let request, let payload)): append(payload, for: ClientRequest(request, of: nil), into: &out)
    case .invoke(.read(let request, let from)): read(from: from, for: ClientRequest(request, of: nil), into: &out)
    case .invoke(.compact): compact(into: &out)
    case .invoke(.trim(let end)): out.send(.trim(below: end), to: group.service)
    case .persisted, .chosen: return
    }
    let isBusy = !uploads.isEmpty || !reads.isEmpty || housekeeping.merge != nil
    guard group.runsItself, isBusy != (retries != nil) else { return }
    if isBusy { armRetry(after: 0, into: &out) } else { out.disarm(.retry) }
    if !isBusy { retries = nil }
  }

  private mutating func onMessage(_ message: ObjectMessage, from sender: MachineID, into out: inout Out) {
    switch message {
    case .client(.append(let request, let payload)):
      append(payload, for: ClientRequest(request, of: sender), into: &out)
    case .client(.read(let request, let from)): read(from: from, for: ClientRequest(request, of: sender), into: &out)
    case .stored(let key):
      onStored(key, into: &out)
      onMergeStored(key, into: &out)
    case .committed(let key, let positions, let isUnused):
      onCommitted(key, at: positions, isUnused: isUnused, into: &out)
    case .condemned(let key): onCondemned(key, into: &out)
    case .found(let request, let pointers): onFound(pointers, for: request, into: &out)
    case .object(let key, let batch):
      adopt(key, batch, into: &out)
      onObject(key, batch, into: &out)
    case .listed(let keys): onListed(keys, into: &out)
    case .verdict(let garbage, let uncommitted): onVerdict(garbage: garbage, uncommitted: uncommitted, into: &out)
    case .released(let keys, let merged): onReleased(keys, by: merged, into: &out)
    case .client, .put, .get, .delete, .list, .commit, .find, .condemn, .swap, .trim: break
    }
  }

  // MARK: Appends

  private mutating func append(_ payload: Payload, for request: ClientRequest, into out: inout Out) {
    let entry = Batch.Entry(request: request, payload: payload)
    if let position = group.stamp(of: request).flatMap(window.position(of:)) {
      return acknowledge(entry, index: UInt64(position + 1), into: &out)
    }
    guard !gathered.holds(request), !uploads.contains(where: { $0.batch.holds(request) }) else { return }
    gathered.entries.append(entry)
    if gathered.entries.count >= rules.flushEntries {
      out.disarm(.flush)
      closeObject(into: &out)
    } else if gathered.entries.count == 1 {
      out.arm(.flush, after: .exactly(rules.flushInterval))
    }
  }

  private mutating func closeObject(into out: inout Out) {
    uploads.append(put(gathered, into: &out))
    gathered = Batch()
    commitWhatIsDue(into: &out)
    // Schedule garbage collection: the client's previous broker may have crashed and left an uncommitted object.
    scheduleCollection(into: &out)
  }

  mutating func put(_ batch: Batch, isCompacted: Bool = false, into out: inout Out) -> Upload {
    let key = ObjectKey(count: keysUsed, life: life, broker: UInt8(number), isCompacted: isCompacted)
    keysUsed += 1
    out.send(.put(key, batch), to: group.objectStore)
    return Upload(key: key, batch: batch)
  }

  private mutating func onStored(_ key: ObjectKey, into out: inout Out) {
    guard let index = uploads.firstIndex(where: { $0.key == key && !$0.isStored }) else { return }
    uploads[index].isStored = true
    if rules.ack == .put { for entry in uploads[index].batch.entries { acknowledge(entry, index: 0, into: &out) } }
    commitWhatIsDue(into: &out)
  }

  /// Commits stored objects one at a time, though uploads overlap, so that a producer's appends stay in order.
  mutating func commitWhatIsDue(into out: inout Out) {
    for index in uploads.indices.prefix(rules.commitInOrder ? 1 : uploads.count) {
      guard !uploads[index].isCommitting, uploads[index].isStored || !rules.putBeforeCommit else { continue }
      uploads[index].isCommitting = true
      sendCommit(of: uploads[index], into: &out)
    }
  }

  private func sendCommit(of upload: Upload, into out: inout Out) {
    let headers = upload.batch.entries.map {
      EntryHeader(stamp: group.stamp(of: $0.request), checksum: $0.payload.fingerprint)
    }
    out.send(.commit(upload.key, headers), to: group.service)
  }

  private mutating func onCommitted(_ key: ObjectKey, at positions: [Int?], isUnused: Bool, into out: inout Out) {
    guard let index = uploads.firstIndex(where: { $0.key == key && $0.isCommitting }) else { return }
    let batch = uploads.remove(at: index).batch
    for (entry, position) in zip(batch.entries, positions) where rules.ack == .commit {
      if let position {
        if rules.dedup == .broker, let stamp = group.stamp(of: entry.request) { window.remember(stamp, at: position) }
        acknowledge(entry, index: UInt64(position + 1), into: &out)
      } else if let client = entry.request.client {
        // The entry was out of order. Redirect the client rather than fail it: another object may hold the same entry.
        out.send(.client(.redirected(request: entry.request.number, hint: nil)), to: client)
      }
    }
    if isUnused { deleteLater([key], into: &out) } else { cache[key] = batch }
    noteProgress()
    commitWhatIsDue(into: &out)
    compactIfDue(into: &out)
  }

  private mutating func onCondemned(_ key: ObjectKey, into out: inout Out) {
    guard let index = uploads.firstIndex(where: { $0.key == key }) else { return }
    let again = put(uploads[index].batch, into: &out)
    uploads[index] = again
    commitWhatIsDue(into: &out)
  }

  private func acknowledge(_ entry: Batch.Entry, index: UInt64, into out: inout Out) {
    out.observe(detail: .acknowledged(request: entry.request.number, index: index, entry: entry.payload.fingerprint))
    guard let client = entry.request.client else { return }
    out.send(.client(.appended(request: entry.request.number, index: index)), to: client)
  }

  // MARK: Repeats

  mutating func noteProgress() { if retries != nil { retries = 0 } }

  /// Arms the retry timer: 100 ms at first, doubling up to about a minute while there is no reply.
  private mutating func armRetry(after count: Int, into out: inout Out) {
    retries = min(count, 9)
    out.arm(.retry, after: .exactly(.milliseconds(100 << Int64(min(count, 9)))))
  }

  private mutating func onRetry(into out: inout Out) {
    armRetry(after: (retries ?? 0) + 1, into: &out)
    for upload in uploads {
      if !upload.isStored { out.send(.put(upload.key, upload.batch), to: group.objectStore) }
      if upload.isCommitting { sendCommit(of: upload, into: &out) }
    }
    for read in reads { ask(for: read, into: &out) }
    sendMerge(into: &out)
  }
}

extension Broker: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: Int(life), Int(keysUsed), retries ?? -1, then: gathered)
    fingerprinter.feed(uploads)
    fingerprinter.feed(reads)
    fingerprinter.feed(cache)
    fingerprinter.feed(housekeeping)
    fingerprinter.feed(recent)
    fingerprinter.feed(window)
  }
}
