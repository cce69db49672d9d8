import BookKeeperLog

// The laws of the ledger list: B-I8 to B-I10.
extension BookKeeperLaws {
  /// B-I9: nothing is added to a ledger once something was acknowledged in a later one.
  ///
  /// What a recovery found is in the ledger since it was closed, before the later one was written. Its old writer may
  /// hear of the copies later still, and then acknowledges what has its place already.
  func judgeOrder(ofAck index: UInt64, _ metadata: MetadataContents, _ found: inout [LawViolation]) {
    let (ledger, entry) = Self.parts(of: index)
    let chain = metadata.chain
    if let record = metadata[ledger], record.status == .closed, entry <= record.lastEntry { return }
    guard let place = chain.links.firstIndex(where: { $0.ledger == ledger }) else { return }
    for later in chain.links[(place + 1)...] where confirmed[Int(later.ledger) - 1] >= 0 {
      found.append(
        LawViolation(
          "B-I9", "EntryOrderMaintained",
          "\(Self.name(ledger, entry)) was acknowledged after L\(later.ledger) e\(confirmed[Int(later.ledger) - 1])"))
    }
  }

  func judgeChain(
    _ metadata: MetadataContents, _ bookies: [BookieStore], _ found: inout [LawViolation]
  ) {
    // B-I8: what a ledger holds can be found.
    for number in 1...LedgerID(metadata.ledgers.count) where !metadata.chain.contains(number) {
      if bookies.contains(where: { $0[number]?.entries.isEmpty == false }) {
        found.append(
          LawViolation("B-I8", "AllNonEmptyLedgersInLedgerList", "L\(number) holds entries and is not in the list"))
      }
    }
    // B-I10: a ledger is written only once all before it are closed. An empty one may be listed early (`pre_append`).
    var open: LedgerID?
    for link in metadata.chain.links {
      if let open, bookies.contains(where: { $0[link.ledger]?.entries.isEmpty == false }) {
        found.append(
          LawViolation(
            "B-I10", "OnlyOneLedgerOpenAtATime", "L\(link.ledger) is written, and L\(open) before it is not closed"))
      }
      if open == nil, metadata[link.ledger]?.status != .closed { open = link.ledger }
    }
  }
}
