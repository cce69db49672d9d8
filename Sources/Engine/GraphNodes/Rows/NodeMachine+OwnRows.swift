import MachineContract
import Primitives
import ProgressGraph

/// Writes of the rows that live in a node's journal or in its memory. Neither takes part in a transaction.
extension NodeMachine {
  // MARK: Journal

  /// The write is its step's journal entry, so a run that crashes before the log confirms that entry finds it done.
  func writeJournalRow(_ name: NameID, key: NameID?, _ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let entry = execution(of: step, unit)
    if database.rows.keys.contains(entry) {
      restoreReads(at: step, unit)
      out.observe(.deduplicated(units[unit].work, step))
    } else {
      guard passesGuards(of: step, unit, into: &out) else { return }
      apply(name, key: key, step, unit, outside: false, into: &out)
      commit(.rows(.key(entry)), into: &out)
    }
    completeStep(unit, into: &out)
  }

  // MARK: Memory

  /// - Parameter key: what an idempotent node recognises a repeat by.
  func writeMemoryRow(_ write: AppliedEffect, key: DedupKey?, _ unit: UnitHandle, into out: inout LabOutbox) {
    if isSkipped(write.step, unit) { return out.observe(.deduplicated(write.unit, write.step)) }
    if let key, isStream, let transaction = transaction(of: unit) {
      units[transaction].buffer?.keys.append(key.value)
    } else if let key {
      // The key is lost with the write, or a retry after a crash would skip it and then miss the row.
      memory.absorb(.key(key.value))
    }
    announce(write, unit, into: &out)
  }

  func storeInMemory(_ row: StoredRow, into out: inout LabOutbox) {
    memory.set(row)
    guard let lifetime = deployment.sharedRows.lifetime(of: row) else { return out.disarm(.rowAge(key: row.key)) }
    out.arm(.rowAge(key: row.key), after: .exactly(lifetime), purpose: .expiry)
  }

  func expireMemoryRow(_ key: UInt64, into out: inout LabOutbox) {
    guard var row = memory[key] else { return }
    out.observe(.rowUpdated(row.expire(in: graph)))
    memory.set(row)
  }
}
