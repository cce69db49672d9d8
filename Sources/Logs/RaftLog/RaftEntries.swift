public import LogContract
public import Primitives
import Quorums

/// A log: entries without gaps, from index 1 on or behind a snapshot of those before.
///
/// Each slot also carries the fingerprint of everything up to it, so that feeding and comparing logs costs the same
/// however long they are; the number of values up to it, because clients count values while Raft counts every entry;
/// and where the membership then in force stands.
public struct RaftEntries: Equatable, Sendable {
  /// Not private, or other modules could not specialize its comparison.
  struct Slot: Equatable, Sendable {
    var entry: RaftEntry
    /// How many of the entries up to here are values.
    var values: UInt64
    /// The index of the last membership up to here; zero where there is none.
    var membershipIndex: UInt64

    var prefix: UInt64 { entry.prefix.value }

    static func == (left: Self, right: Self) -> Bool {
      left.prefix == right.prefix && left.entry == right.entry && left.values == right.values
        && left.membershipIndex == right.membershipIndex
    }
  }

  /// Boxed: searches copy logs by the million, and few of them have a snapshot.
  private indirect enum Beginning: Equatable, Sendable {
    case whole
    case covered(by: RaftSnapshot)
  }

  private var beginning = Beginning.whole
  /// The first index whose entry is still there, or will be.
  public private(set) var firstIndex: UInt64 = 1
  /// Sorted by index, no gaps, from `firstIndex` on.
  private var slots: [Slot] = []

  public init() {}

  public init(_ entries: [RaftEntry]) {
    for entry in entries { append(entry) }
  }

  /// In the place of the first entries; it covers nothing in a log that has them all.
  public var snapshot: RaftSnapshot {
    switch beginning {
    case .whole: RaftSnapshot()
    case .covered(let snapshot): snapshot
    }
  }

  /// The index of the last entry; zero when there never was one.
  public var lastIndex: UInt64 { firstIndex - 1 + UInt64(slots.count) }

  /// How many values the log holds.
  public var valueCount: UInt64 { slots.last?.values ?? UInt64(snapshot.values.count) }

  private var lastPrefix: UInt64 { slots.last?.prefix ?? snapshot.prefix }

  var tip: LogTip { LogTip(epoch: slots.last?.entry.term ?? snapshot.lastTerm, index: lastIndex) }

  /// The entry at an index in `firstIndex...lastIndex`.
  public subscript(index: UInt64) -> RaftEntry { slot(index).entry }

  private func slot(_ index: UInt64) -> Slot {
    precondition(
      index >= firstIndex && index <= lastIndex, "index \(index) of a log from \(firstIndex) to \(lastIndex)")
    return slots[Int(index - firstIndex)]
  }

  /// The term at an index; nil beyond the end, and within the snapshot before its last entry. Index zero, before the
  /// first entry, has term zero.
  public func term(at index: UInt64) -> UInt64? {
    if index == 0 { return 0 }
    if index < firstIndex { return index == firstIndex - 1 ? snapshot.lastTerm : nil }
    return index <= lastIndex ? slots[Int(index - firstIndex)].entry.term : nil
  }

  /// At most `limit` entries from an index on, which is not in the snapshot.
  public func entries(from index: UInt64, limit: Int) -> [RaftEntry] {
    guard index >= firstIndex, index <= lastIndex else { return [] }
    let start = Int(index - firstIndex)
    // The usual case. A literal is allocated faster than the result of `map`.
    if index == lastIndex, limit > 0 { return [slots[start].entry] }
    return slots[start..<min(start + limit, slots.count)].map { $0.entry }
  }

  public mutating func append(_ entry: RaftEntry) {
    var slot = Slot(entry: entry, values: valueCount, membershipIndex: membershipIndex)
    slot.entry.chain(after: lastPrefix)
    switch entry.content {
    case .value: slot.values += 1
    case .noOp: break
    case .membership: slot.membershipIndex = lastIndex + 1
    }
    slots.append(slot)
  }

  /// Deletes everything from an index on, which is not in the snapshot.
  public mutating func truncate(from index: UInt64) {
    precondition(index >= firstIndex, "what a snapshot covers is committed, and stays")
    guard index <= lastIndex else { return }
    slots.removeLast(slots.count - Int(index - firstIndex))
  }

  /// Puts entries in the place of everything from an index on. Only where a rule is left out can a snapshot cover some
  /// of them: then it stays as it is.
  mutating func replace(from index: UInt64, with entries: [RaftEntry]) {
    let first = max(index, firstIndex)
    truncate(from: first)
    precondition(lastIndex == first - 1, "a write would leave a gap in the log")
    for position in entries.indices where position >= first - index { append(entries[position]) }
  }
}

// MARK: Snapshots

extension RaftEntries {
  /// Of everything up to an index of `firstIndex...lastIndex`. Cost: proportional to the values.
  func snapshot(through index: UInt64) -> RaftSnapshot {
    let last = slot(index)
    return RaftSnapshot(
      lastIndex: index, lastTerm: last.entry.term, membership: membership(at: last.membershipIndex),
      membershipIndex: last.membershipIndex, values: values(from: 1, throughIndex: index), prefix: last.prefix)
  }

  /// Whether the last entry that a snapshot covers is in this log, and with it every one before.
  func holds(_ snapshot: RaftSnapshot) -> Bool { term(at: snapshot.lastIndex) == snapshot.lastTerm }

  /// Puts a snapshot in the place of what it covers. What follows stays where the log holds the snapshot's last entry,
  /// else nothing does (Figure 13). Without effect where as much is covered already.
  public mutating func install(_ snapshot: RaftSnapshot) {
    guard snapshot.lastIndex >= firstIndex else { return }
    slots.removeFirst(holds(snapshot) ? Int(snapshot.lastIndex + 1 - firstIndex) : slots.count)
    beginning = .covered(by: snapshot)
    firstIndex = snapshot.lastIndex + 1
  }
}

// MARK: Terms

extension RaftEntries {
  /// The first index, of those behind the snapshot, whose term is at least this one; one past the end where none is.
  /// Terms never decrease along a log, so this halves instead of walking back (§5.3, end).
  func firstIndex(ofTermAtLeast term: UInt64) -> UInt64 {
    firstIndex + UInt64(partitionPoint { $0.entry.term < term })
  }

  private func partitionPoint(_ isBefore: (Slot) -> Bool) -> Int {
    var low = 0
    var high = slots.count
    while low < high {
      let middle = (low + high) / 2
      if isBefore(slots[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

// MARK: Values, as clients count them

extension RaftEntries {
  /// Every value, in order.
  public var values: [Payload] { values(from: 1, throughIndex: lastIndex) }

  /// The number of values at and before an index, which is not before the snapshot's last: the client's position of the
  /// value there.
  func position(ofIndex index: UInt64) -> UInt64 {
    index < firstIndex ? UInt64(snapshot.values.count) : slot(index).values
  }

  /// The values from a client's position up to an index, which is not before the snapshot's last.
  func values(from position: UInt64, throughIndex last: UInt64) -> [Payload] {
    let position = max(position, 1)
    var values = Array(snapshot.values.dropFirst(Int(clamping: position - 1)))
    let first = partitionPoint { $0.values < position }
    let end = Int(last + 1 - firstIndex)
    guard first < end else { return values }
    for slot in slots[first..<end] {
      switch slot.entry.content {
      case .value(let payload): values.append(payload)
      case .noOp, .membership: break
      }
    }
    return values
  }
}

// MARK: Memberships

extension RaftEntries {
  /// Where the last membership stands; zero where there is none.
  public var membershipIndex: UInt64 { slots.last?.membershipIndex ?? snapshot.membershipIndex }

  /// The last membership; nil where there is none.
  public var membership: RaftMembership? { membershipIndex == 0 ? nil : membership(at: membershipIndex) }

  /// The membership that stands at an index; nil where none does. Of those that the snapshot covers it knows the last.
  private func membership(at index: UInt64) -> RaftMembership? {
    if index < firstIndex { return index == snapshot.membershipIndex ? snapshot.membership : nil }
    guard case .membership(let membership) = slot(index).entry.content else { return nil }
    return membership
  }

  /// Where the last membership up to an index stands, which is not before the snapshot's last.
  private func membershipIndex(through index: UInt64) -> UInt64 {
    index < firstIndex ? snapshot.membershipIndex : slot(index).membershipIndex
  }

  /// Where the membership before the one at an index stands; zero where there is none, or none that is still known.
  private func membershipIndex(before index: UInt64) -> UInt64 {
    index < firstIndex ? 0 : membershipIndex(through: index - 1)
  }

  /// How many memberships stand beyond an index, as far as they are still known.
  public func membershipCount(after index: UInt64) -> Int {
    var count = 0
    var next = membershipIndex
    while next > index {
      count += 1
      next = membershipIndex(before: next)
    }
    return count
  }
}

// MARK: Comparisons

extension RaftEntries {
  /// Whether two logs hold the same up to an index that both reach.
  ///
  /// Within a snapshot only values can be compared. Cost: proportional to them there, else to the memberships.
  public func agrees(with other: Self, through index: UInt64) -> Bool {
    precondition(index <= min(lastIndex, other.lastIndex), "logs are compared as far as both reach")
    guard index + 1 >= max(firstIndex, other.firstIndex) else { return sharesValues(with: other, index) }
    var place = membershipIndex(through: index)
    guard prefix(through: index) == other.prefix(through: index), place == other.membershipIndex(through: index)
    else { return false }
    // Equal prefixes have their memberships at the same places.
    while place > 0 {
      guard let one = membership(at: place), let another = other.membership(at: place) else { return true }
      guard one == another else { return false }
      place = membershipIndex(before: place)
    }
    return true
  }

  private func prefix(through index: UInt64) -> UInt64 {
    index < firstIndex ? snapshot.prefix : slot(index).prefix
  }

  private func sharesValues(with other: Self, _ index: UInt64) -> Bool {
    let (short, long) = firstIndex < other.firstIndex ? (self, other) : (other, self)
    return long.snapshot.values.starts(with: short.values(from: 1, throughIndex: max(index, short.firstIndex - 1)))
  }

  /// The last index up to which two logs hold the same.
  public func agreement(with other: Self) -> UInt64 {
    var index = min(lastIndex, other.lastIndex)
    while index > 0, !agrees(with: other, through: index) { index -= 1 }
    return index
  }
}

extension RaftEntries: Fingerprintable {
  /// The last prefix stands for every entry but memberships, which are fed one by one, under the names that their
  /// servers have in this fingerprint; the rest follows from them. A log that has all its entries feeds no snapshot.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(lastIndex)
    fingerprinter.feed(lastPrefix)
    var place = membershipIndex
    while place > 0 {
      fingerprinter.feed(membership(at: place))
      place = membershipIndex(before: place)
    }
    if firstIndex > 1 { fingerprinter.feed(firstIndex) }
  }
}
