import BookKeeperLog
import LogViews
import Quorums

// The laws of one ledger: B-I1 to B-I7.
extension BookKeeperLaws {
  /// B-I6, first half: a writer confirms one entry after the other.
  mutating func confirm(_ index: UInt64, _ found: inout [LawViolation]) {
    let (ledger, entry) = Self.parts(of: index)
    let place = Int(ledger) - 1
    guard confirmed.indices.contains(place) else { return }
    if entry != confirmed[place] + 1 {
      found.append(
        LawViolation(
          "B-I6", "LACIsContiguous",
          "\(Self.name(ledger, entry)) was confirmed after e\(confirmed[place]) was the last"))
    }
    confirmed[place] = max(confirmed[place], entry)
  }

  mutating func judgeLedger(
    _ ledger: LedgerID, _ metadata: LedgerMetadata, _ bookies: [BookieStore],
    _ found: inout [LawViolation]
  ) {
    judgeEnd(ledger, metadata, &found)
    judgeFragments(ledger, metadata, &found)
    judgeCopies(ledger, metadata, bookies, &found)
    judgeAgreement(ledger, bookies, &found)
  }

  /// B-I1 and B-I7.
  private mutating func judgeEnd(
    _ ledger: LedgerID, _ metadata: LedgerMetadata, _ found: inout [LawViolation]
  ) {
    let place = Int(ledger) - 1
    let end = metadata.status == .closed ? metadata.lastEntry : nil
    if let end, confirmed[place] > end {
      found.append(
        LawViolation(
          "B-I1", "NoDivergenceBetweenClientAndMetadata",
          "ledger \(ledger) is closed before entry \(end + 1), but its writer confirmed entry \(confirmed[place])"))
    }
    if let before = closed[place], before != end {
      let now = end.map { "closed at e\($0)" } ?? "no longer closed"
      found.append(
        LawViolation("B-I7", "ClosedLedgersStay", "L\(ledger) was closed at e\(before) and is \(now)"))
    }
    closed[place] = closed[place] ?? end
  }

  /// B-I5.
  private func judgeFragments(_ ledger: LedgerID, _ metadata: LedgerMetadata, _ found: inout [LawViolation]) {
    let starts = metadata.fragments.map(\.firstEntry)
    let isValid = starts.first == 0 && zip(starts, starts.dropFirst()).allSatisfy { $0 < $1 }
    guard !isValid else { return }
    let list = starts.map(String.init).joined(separator: ", ")
    found.append(LawViolation("B-I5", "OnlyValidFragments", "the fragments of L\(ledger) begin at \(list)"))
  }

  /// B-I2 and B-I3: what was confirmed is on one bookie of its fragment at least, and on an ack quorum as long as no
  /// disk lost anything.
  private func judgeCopies(
    _ ledger: LedgerID, _ metadata: LedgerMetadata, _ bookies: [BookieStore],
    _ found: inout [LawViolation]
  ) {
    let last = metadata.status == .closed ? metadata.lastEntry : confirmed[Int(ledger) - 1]
    guard last >= 0 else { return }
    for entry in 0...last {
      let writeSet = writeSet(of: entry, metadata)
      let asked = bookies.indices.filter { writeSet.contains($0) }
      let copies = asked.filter { bookies[$0][ledger]?[entry] != nil }.count
      if copies == 0 {
        found.append(
          LawViolation(
            "B-I2", "AllAckedEntriesAreReadable", "no bookie of its fragment has \(Self.name(ledger, entry))"))
      }
      // A disk that was replaced counts as if it were there: this law is about what was written.
      let lost = asked.filter { !bookies[$0].hasCookie }.count
      if rules.fsync, copies + lost < rules.ackQuorum {
        found.append(
          LawViolation(
            "B-I3", "AllCommittedEntriesReachAckQuorum",
            "\(copies) of \(rules.ackQuorum) bookies have \(Self.name(ledger, entry))"))
      }
    }
  }

  /// B-I4: an entry id stands for what its writer sent under it, whoever stored it.
  private func judgeAgreement(
    _ ledger: LedgerID, _ bookies: [BookieStore], _ found: inout [LawViolation]
  ) {
    var seen: [BookieLedger.Entry] = []
    for bookie in bookies {
      for entry in bookie[ledger]?.entries ?? [] {
        guard let other = seen.first(where: { $0.id == entry.id }) else {
          seen.append(entry)
          continue
        }
        if other != entry {
          found.append(
            LawViolation(
              "B-I4", "NoOutOfOrderEntries",
              "\(Self.name(ledger, entry.id)) is \(other.payload) here and \(entry.payload) there"))
        }
      }
    }
  }

  /// B-I6, second half: a fence on a disk stays there.
  mutating func judgeFences(_ view: BookKeeperView, _ found: inout [LawViolation]) {
    for bookie in 0..<rules.bookies {
      let disk = view.durable(of: bookie)
      for place in fenced.indices {
        let ledger = LedgerID(place) + 1
        if disk[ledger]?.isFenced == true {
          fenced[place].insert(bookie)
        } else if fenced[place].contains(bookie), disk.hasCookie {
          found.append(LawViolation("B-I6", "FencesStay", "bookie \(bookie + 1) forgot that L\(ledger) is fenced"))
        }
      }
    }
  }
}
