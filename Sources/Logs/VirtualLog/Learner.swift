import LogContract
import MachineContract
public import Primitives
import Quorums

/// The state machine of an app server: here, the entries that it was given, in order.
public struct Learner: Equatable, Sendable, Fingerprintable {
  /// From `start` on.
  public private(set) var applied: [VirtualLogEntry] = []
  /// What lies below was trimmed before this learner came to it.
  public private(set) var start: UInt64 = 0
  /// Up to where somebody on this machine waits for it to read.
  public internal(set) var goal: UInt64 = 0
  /// What stripes had before another had what comes first, sorted by virtual position.
  private var early: [Early] = []

  private struct Early: Equatable, Sendable {
    let position: UInt64
    let entry: VirtualLogEntry
  }

  /// The first virtual position that was not applied.
  public var end: UInt64 { start + UInt64(applied.count) }

  mutating func apply(_ entry: VirtualLogEntry) { applied.append(entry) }

  mutating func keep(_ entry: VirtualLogEntry, at position: UInt64) {
    let place = early.firstIndex { $0.position >= position } ?? early.count
    guard position > end, place == early.count || early[place].position > position else { return }
    early.insert(Early(position: position, entry: entry), at: place)
  }

  /// The next entry, if it came early.
  mutating func takeEarly() -> VirtualLogEntry? {
    while let first = early.first, first.position <= end {
      early.removeFirst()
      if first.position == end { return first.entry }
    }
    return nil
  }

  /// What was trimmed is in a checkpoint that somebody else made.
  mutating func skip(to position: UInt64) {
    guard position > end else { return }
    (start, applied) = (position, [])
  }

  /// The first position of an append in a segment.
  func position(of request: AppendID, from first: UInt64, to stop: UInt64) -> UInt64? {
    applied.indices.first { index in
      let position = start + UInt64(index)
      return position >= first && position < stop && applied[index].request == request
    }.map { start + UInt64($0) }
  }

  /// Entries of a stretch of virtual positions, as far as they were not skipped.
  func entries(from first: UInt64, to end: UInt64) -> [VirtualLogEntry] {
    guard max(first, start) < end else { return [] }
    return Array(applied[Int(max(first, start) - start)..<Int(end - start)])
  }

  func payloads(from first: UInt64, to end: UInt64) -> [Payload] {
    entries(from: first, to: end).map(\.payload)
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(applied)
    fingerprinter.feed(start)
    fingerprinter.feed(goal)
    for entry in early {
      fingerprinter.feed(entry.position)
      fingerprinter.feed(entry.entry)
    }
  }
}

extension AppServer {
  /// Whoever runs the system lets the learner read on.
  mutating func learn(into out: inout Out) { ask(ofAll: false, into: &out) }

  mutating func learnFurther(into out: inout Out) {
    answerReads(into: &out)
    askForEntries(ofAll: false, into: &out)
  }

  mutating func askForEntries(ofAll: Bool, into out: inout Out) {
    if learner.goal > learner.end { ask(ofAll: ofAll, into: &out) }
  }

  /// The own LogServer first, or that of the sequencer, which was alive when the chain was made; the others where that
  /// one does not answer.
  private mutating func ask(ofAll: Bool, into out: inout Out) {
    guard let segment = chain.segment(holding: learner.end) else { return }
    if segment.loglet.home == .sharedLog { return learnShared(segment, into: &out) }
    let from = learner.end - segment.start
    let end = segment.stop.map { $0 - segment.start } ?? .max
    if segment.loglet.home == .backupStore {
      // Ahead of the disk: a question.
      out.sendAhead(.read(segment.loglet.backupAddress, from: from, to: end), to: group.backupStore)
      return
    }
    let own = logServer == nil ? nil : group.position(of: id)
    let near = [own, group.position(of: chain.last.sequencer)].compactMap { $0 }
      .first { segment.loglet.servers.contains($0) }
    for stripe in 0..<segment.loglet.stripeCount {
      let native = segment.loglet.stripe(stripe)
      let (first, last) = (native.id.positions(below: from), native.id.positions(below: end))
      for position in group.logServers.indices where native.servers.contains(position) && first < last {
        guard ofAll || near == nil || position == near else { continue }
        // Ahead of the disk: a question.
        out.sendAhead(.read(native.address(at: position), from: first, to: last), to: group.logServers[position])
      }
    }
  }

  mutating func onEntries(
    _ entries: [VirtualLogEntry], at from: UInt64, of loglet: LogletID, knownTail: UInt64,
    into out: inout Out
  ) {
    if change != nil { onFetched(entries, at: from, of: loglet, into: &out) }
    guard let segment = chain.segment(of: loglet.whole),
      chain.segment(holding: learner.end)?.loglet.id == loglet.whole
    else { return }
    let before = learner.end
    let end = bound(of: segment, knownTail: knownTail)
    for (offset, entry) in entries.enumerated() {
      let position = segment.start + loglet.offset(of: from + UInt64(offset))
      guard position < end else { break }
      if position == learner.end {
        apply(entry, into: &out)
      } else if loglet.stripe != nil {
        learner.keep(entry, at: position)
      }
    }
    guard learner.end > before else { return }
    settleAppends(into: &out)
    // Other stripes were asked too, and their answers are on the way.
    if loglet.stripe == nil || learner.end == segment.stop {
      learnFurther(into: &out)
    } else {
      answerReads(into: &out)
    }
    editChain(into: &out)
  }

  private mutating func apply(_ entry: VirtualLogEntry, into out: inout Out) {
    var next: VirtualLogEntry? = entry
    while let entry = next {
      learner.apply(entry)
      out.observe(detail: .read(index: learner.end, entry: entry.payload.fingerprint))
      next = learner.takeEarly()
    }
  }

  mutating func onTrimmed(_ loglet: LogletID, before position: UInt64, into out: inout Out) {
    guard position > 0, let segment = chain.segment(of: loglet.whole) else { return }
    // Behind the last position that is gone; of another stripe, less may be.
    let kept = segment.start + loglet.offset(of: position - 1) + 1
    guard kept > learner.end else { return }
    learner.skip(to: kept)
    settleAppends(into: &out)
    learnFurther(into: &out)
  }

  /// Up to where a segment may be read: its stop, or what is known as committed.
  private func bound(of segment: VirtualLogSegment, knownTail: UInt64) -> UInt64 {
    if let stop = segment.stop { return stop }
    switch group.configuration.readBound {
    // What a stripe knows as committed may have a gap before it.
    case .virtualTail where segment.loglet.home == .striped: return learner.goal
    case .virtualTail: return max(segment.start + knownTail, learner.goal)
    case .localTail: return .max
    }
  }
}
