import LogContract
import MachineContract
import Primitives
import Quorums

// Ensemble changes and closing: what a writer does about a bookie that fails it.
extension Broker {
  /// Takes bookies for failed. FENCED is no failure of a bookie, and never comes here.
  ///
  /// - Parameter spares: as many as failed; nil where there are too few. A writer then closes the ledger and goes on in
  ///   a new one, a recovery gives up.
  mutating func replace(_ failed: [Int], by spares: [Int]?, into out: inout Out) {
    switch role {
    case .writing(let writer):
      let failed = failed.filter { writer.ensemble.contains($0) }
      guard !failed.isEmpty, !writer.isChanging else { return }
      guard let spares else {
        close(into: &out)
        return
      }
      guard isFree(spares, beside: writer.ensemble, for: failed) else { return }
      // Everything up to the LAC stays where it is; the new fragment begins behind it.
      var metadata = writer.metadata
      for (failed, spare) in zip(failed, spares) { metadata.replace(failed, by: spare, from: writer.lac + 1) }
      metadata.version += 1
      begin(.ensemble(metadata), of: writer, into: &out)
    case .recovering(let recovery):
      replaceInRecovery(failed, by: spares, recovery, into: &out)
    case .standby, .acquiring, .recovered, .opening, .retired: break
    }
  }

  func isFree(_ spares: [Int], beside ensemble: Ensemble, for failed: [Int]) -> Bool {
    spares.count >= failed.count && spares.allSatisfy { !ensemble.contains($0) }
  }

  /// Closes the ledger at its LAC: what is pending is not in it, and goes into the next one.
  mutating func close(into out: inout Out) {
    guard case .writing(let writer) = role, !writer.isChanging else { return }
    var metadata = writer.metadata
    metadata.status = .closed
    metadata.lastEntry = writer.lac
    metadata.version += 1
    begin(.close(metadata), of: writer, into: &out)
  }

  private mutating func begin(
    _ update: LedgerWriter.Update, of writer: LedgerWriter, into out: inout Out
  ) {
    var writer = writer
    writer.update = update
    role = .writing(writer)
    ask(.writeLedger(LedgerRecord(writer.ledger, update.metadata)), into: &out)
  }

  /// The metadata says what this writer asked for.
  mutating func finishUpdate(of writer: LedgerWriter, into out: inout Out) {
    var writer = writer
    switch writer.update {
    case nil: return
    case .close(let metadata):
      writer.metadata = metadata
      writer.update = nil
      goOn(after: writer, into: &out)
    case .ensemble(let metadata):
      let old = writer.ensemble.set
      writer.metadata = metadata
      writer.update = nil
      for place in writer.pending.indices {
        let bookies = writeSet(of: writer.lac + 1 + place, writer)
        // A copy on a bookie that is no longer in the fragment is one that no reader looks for.
        if rules.dropFailedAcks {
          writer.pending[place].acks = writer.pending[place].acks.intersection(bookies)
        }
        sendAdd(writer.lac + 1 + place, of: writer, to: bookies.subtracting(old, rules.bookies), into: &out)
      }
      role = .writing(writer)
      confirm(into: &out)
      closeIfNextIsListed(into: &out)
    }
  }

  /// Somebody else changed the metadata, or this writer did and never heard of it.
  mutating func onUpdateConflict(
    _ current: LedgerMetadata, of writer: LedgerWriter, into out: inout Out
  ) {
    guard let update = writer.update, current.version >= update.metadata.version else { return }
    let isClosedAlike: Bool =
      switch update {
      case .close(let wanted): current.status == .closed && current.lastEntry == wanted.lastEntry
      case .ensemble: false
      }
    if current == update.metadata || isClosedAlike {
      finishUpdate(of: writer, into: &out)
    } else {
      // Before a ledger is closed only a recovery changes what is not its own.
      retire(into: &out)
    }
  }
}

extension ServerSet {
  /// Those of the first `count` that the other set does not have.
  func subtracting(_ other: ServerSet, _ count: Int) -> ServerSet {
    var rest = ServerSet()
    for position in 0..<count where contains(position) && !other.contains(position) { rest.insert(position) }
    return rest
  }
}
