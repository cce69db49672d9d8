public import LogViews
public import MachineContract
public import Primitives

/// C1 to C8: what every protocol owes its clients, judged from what was asked and what was observed; C1, C3 and C4 with
/// the protocol's own answers to where an entry stands, and what can be read.
///
/// Owner: the memory of a search or a walk. Positions are the protocol's; entries are fingerprints of payloads.
public struct CommonLaws: Equatable, Sendable {
  /// What is known of one append.
  private struct Append: Equatable, Sendable {
    var entry: UInt64
    /// 0 as long as it was not acknowledged.
    var index: UInt64 = 0
    var isRejected = false
    /// The highest position acknowledged when it was asked for.
    var floor: UInt64
    /// It was acknowledged without a position.
    var isUnplaced = false
    /// The entries that were acknowledged without a position when it was asked for.
    var follows: [UInt64] = []
  }

  private struct Read: Equatable, Sendable {
    var request: UInt64
    var floor: UInt64
  }

  private struct Agreed: Equatable, Sendable {
    var index: UInt64
    var entry: UInt64
  }

  private struct Leader: Equatable, Sendable {
    var epoch: UInt64
    var machine: MachineID
  }

  /// By request, which counts from 1.
  private var appends: [Append?] = []
  /// Reads that were asked and not answered.
  private var reads: [Read] = []
  /// What was committed or read at each position, sorted.
  private var agreed: [Agreed] = []
  /// Sorted by epoch.
  private var leaders: [Leader] = []
  private var highestAcknowledged: UInt64 = 0
  private var tail: UInt64 = 0

  public init() {}

  /// Whether anything was acknowledged, answered or led: what tests look at to see that something happened at all.
  public var hasAcknowledged: Bool { highestAcknowledged > 0 || appends.contains { $0?.isUnplaced == true } }

  // MARK: What is asked

  public mutating func appendAsked(_ request: Int, entry: UInt64) {
    while appends.count < request { appends.append(nil) }
    let unplaced = appends.compactMap { $0?.isUnplaced == true ? $0?.entry : nil }
    appends[request - 1] = Append(entry: entry, floor: highestAcknowledged, follows: unplaced)
  }

  func wasAsked(_ request: Int) -> Bool { request <= appends.count && appends[request - 1] != nil }

  public mutating func readAsked(_ request: UInt64) {
    reads.append(Read(request: request, floor: highestAcknowledged))
  }

  // MARK: What is observed

  /// - Returns: the law that this observation breaks.
  public mutating func observe(_ observation: LogObservation, at machine: MachineID) -> LawViolation? {
    switch observation {
    case .becameLeader(let epoch): lead(epoch, machine)
    case .committed(let index, _, let entry), .read(let index, let entry): agree(index, entry)
    case .acknowledged(let request, let index, let entry): acknowledge(request, index, entry)
    case .readAnswered(let request, let tail): answer(request, tail)
    case .rejected(let request): reject(request)
    case .voted, .adoptedEpoch, .appended, .truncated, .sealed: nil
    }
  }

  private mutating func lead(_ epoch: UInt64, _ machine: MachineID) -> LawViolation? {
    if let leader = leaders.first(where: { $0.epoch == epoch }) {
      guard leader.machine != machine else { return nil }
      return LawViolation("C8", "SingleActiveLeader", "two machines became leaders of epoch \(epoch)")
    }
    leaders.insert(
      Leader(epoch: epoch, machine: machine), at: leaders.firstIndex { $0.epoch > epoch } ?? leaders.count)
    return nil
  }

  private mutating func agree(_ index: UInt64, _ entry: UInt64) -> LawViolation? {
    let place = agreed.firstIndex { $0.index >= index } ?? agreed.count
    if place < agreed.count, agreed[place].index == index {
      guard agreed[place].entry != entry else { return nil }
      return LawViolation("C2", "Agreement", "two entries were read as committed at one position")
    }
    agreed.insert(Agreed(index: index, entry: entry), at: place)
    for append in appends {
      guard let append, append.entry == entry else { continue }
      if append.isRejected {
        return LawViolation("C7", "Validity", "a rejected append is in the log")
      }
      if agreed.contains(where: { $0.entry == entry && $0.index != index }) {
        return LawViolation("C7", "Validity", "one append is at two positions of the log")
      }
      if !append.follows.allSatisfy({ earlier in agreed[..<place].contains { $0.entry == earlier } }) {
        return Self.overtaken
      }
    }
    return nil
  }

  private mutating func acknowledge(_ request: UInt64, _ index: UInt64, _ entry: UInt64) -> LawViolation? {
    let number = Int(request) - 1
    guard appends.indices.contains(number), let append = appends[number], append.entry == entry else {
      return LawViolation("C7", "Validity", "an acknowledged entry was never appended")
    }
    guard index > 0 else {
      appends[number]?.isUnplaced = true
      return nil
    }
    appends[number]?.index = index
    highestAcknowledged = max(highestAcknowledged, index)
    return index <= append.floor ? Self.overtaken : nil
  }

  private static let overtaken = LawViolation(
    "C5", "RealTimeOrder", "an append is ordered before one that was acknowledged before it began")

  private mutating func reject(_ request: UInt64) -> LawViolation? {
    let number = Int(request) - 1
    guard appends.indices.contains(number), let append = appends[number] else { return nil }
    appends[number]?.isRejected = true
    guard append.index > 0 || agreed.contains(where: { $0.entry == append.entry }) else { return nil }
    return LawViolation("C7", "Validity", "an append that is in the log was then rejected")
  }

  private mutating func answer(_ request: UInt64, _ tail: UInt64) -> LawViolation? {
    guard let place = reads.firstIndex(where: { $0.request == request }) else { return nil }
    let floor = reads.remove(at: place).floor
    guard tail < floor else { return nil }
    return LawViolation(
      "C6", "ReadRecency", "a read missed an entry that was acknowledged before the read began")
  }

  // MARK: What stands

  /// C1, C3 and C4, after an action that the protocol's own laws have judged.
  public mutating func judge<Laws: LogLaws>(_ laws: Laws, _ cluster: ClusterView<Laws.M>) -> [LawViolation] {
    var broken: [LawViolation] = []
    for append in appends {
      guard let append, append.index > 0 || append.isUnplaced, !laws.stands(append.entry, at: append.index, in: cluster)
      else { continue }
      broken.append(LawViolation("C1", "AckDurable", "an acknowledged entry is not at its reported position"))
      break
    }
    let now = laws.committedTail(of: cluster)
    if now < tail {
      broken.append(LawViolation("C4", "CommittedTailMonotone", "the committed tail went back"))
    }
    tail = max(tail, now)
    if laws.hole(upTo: tail, in: cluster) != nil {
      broken.append(LawViolation("C3", "NoHoles", "a committed entry can no longer be read"))
    }
    return broken
  }
}

extension CommonLaws: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(appends.count)
    for append in appends {
      fingerprinter.feed(append?.index ?? .max)
      fingerprinter.feed(append?.entry ?? 0)
      // Once it is acknowledged, what it had to follow is judged.
      fingerprinter.feed(append.map { $0.index > 0 ? 0 : $0.floor } ?? 0)
      fingerprinter.feed(append?.isRejected ?? false)
      guard let append, append.isUnplaced || !append.follows.isEmpty else { continue }
      fingerprinter.feed(append.isUnplaced)
      fingerprinter.feed(append.follows)
    }
    fingerprinter.feed(reads.count)
    for read in reads {
      fingerprinter.feed(read.request)
      fingerprinter.feed(read.floor)
    }
    fingerprinter.feed(agreed.count)
    for place in agreed {
      fingerprinter.feed(place.index)
      fingerprinter.feed(place.entry)
    }
    fingerprinter.feed(leaders.count)
    for leader in leaders {
      fingerprinter.feed(leader.epoch)
      fingerprinter.feed(leader.machine)
    }
    fingerprinter.feed(highestAcknowledged)
    fingerprinter.feed(tail)
  }
}
