import LogContract
import MachineContract
import Primitives

// What a LogServer stores, seals, reads and deletes.
extension LogServer {
  // MARK: Storing

  mutating func onStore(
    _ entries: [VirtualLogEntry], at from: UInt64, of address: LogletAddress, knownTail: UInt64,
    from sender: MachineID, into out: inout Out
  ) {
    guard accepts(address, from: sender, into: &out) else { return }
    raiseKnownTail(of: address.id, to: knownTail)
    let outcome = store(entries, at: from, of: address, into: &out)
    if group.configuration.fsync {
      out.send(.stored(address.id, outcome), to: sender)
    } else {
      // The setting itself: a copy is confirmed that a crash can still lose.
      out.sendAhead(.stored(address.id, outcome), to: sender)
    }
  }

  /// Also what a sequencer does with its own copy.
  mutating func store(
    _ entries: [VirtualLogEntry], at from: UInt64, of address: LogletAddress, into out: inout Out
  ) -> StoreOutcome {
    let copy = memory.position(of: address)
    if memory.copies[copy].isSealed { return .isSealed }
    if group.configuration.inOrderStore, from > memory.copies[copy].tail {
      return .gap(localTail: memory.copies[copy].tail)
    }
    guard take(entries, at: from, of: address, into: &out) else { return .conflict }
    guard group.configuration.inOrderStore else { return .ok(from: from, through: from + UInt64(entries.count)) }
    return .ok(from: 0, through: memory.copies[copy].tail)
  }

  /// Stores what is not there yet.
  ///
  /// - Returns: false, with nothing stored, where another entry stands at one of the positions.
  private mutating func take(
    _ entries: [VirtualLogEntry], at from: UInt64, of address: LogletAddress, into out: inout Out
  ) -> Bool {
    let copy = memory.position(of: address)
    var missing = entries.count
    for (offset, entry) in entries.enumerated() {
      let position = from + UInt64(offset)
      if let present = memory.copies[copy][position] {
        if group.configuration.payloadCheckOnDuplicate, present != entry { return false }
      } else if position >= memory.copies[copy].trimmed {
        missing = min(missing, offset)
      }
    }
    guard missing < entries.count else { return true }
    let first = from + UInt64(missing)
    let added = Array(entries[missing...])
    for (offset, entry) in added.enumerated() { memory.copies[copy].put(entry, at: first + UInt64(offset)) }
    for offset in added.indices { announce(memory.copies[copy], first + UInt64(offset), into: &out) }
    out.persist(.entries(address, from: first, added))
    return true
  }

  /// Stored although sealed: nobody repairs who has not found the end of a sealed loglet.
  mutating func onRepair(
    _ entries: [VirtualLogEntry], at from: UInt64, of address: LogletAddress, from sender: MachineID,
    into out: inout Out
  ) {
    guard accepts(address, from: sender, into: &out) else { return }
    let copy = memory.position(of: address)
    if !group.configuration.inOrderStore || from <= memory.copies[copy].tail {
      _ = take(entries, at: from, of: address, into: &out)
    }
    out.send(.repaired(address.id, localTail: memory.copies[copy].tail), to: sender)
  }

  // MARK: Sealing, reading, trimming

  mutating func onSeal(_ address: LogletAddress, from sender: MachineID, into out: inout Out) {
    guard accepts(address, from: sender, into: &out) else { return }
    let copy = memory.position(of: address)
    if !memory.copies[copy].isSealed {
      memory.copies[copy].isSealed = true
      if group.configuration.sealPersisted {
        out.persist(.seal(address))
      } else {
        out.observe(.sealed(epoch: address.id.version))
      }
    }
    out.send(.tail(address.id, report(on: address.id), round: nil), to: sender)
  }

  /// Answers only with something to read: whoever gets nothing asks another.
  mutating func onRead(
    _ address: LogletAddress, from: UInt64, to end: UInt64, by reader: MachineID, into out: inout Out
  ) {
    guard accepts(address, from: reader, into: &out), let copy = memory[address.id] else { return }
    guard from >= copy.trimmed else {
      out.send(.trimmed(address.id, before: copy.trimmed), to: reader)
      return
    }
    let run = copy.run(from: from, to: end)
    guard !run.isEmpty else { return }
    out.send(.entries(address.id, from: from, run, knownTail: knownTail(of: address.id)), to: reader)
  }

  mutating func onTrim(
    _ address: LogletAddress, before position: UInt64, from sender: MachineID, into out: inout Out
  ) {
    guard accepts(address, from: sender, into: &out) else { return }
    let copy = memory.position(of: address)
    guard position > memory.copies[copy].trimmed else { return }
    memory.copies[copy].trim(before: position)
    out.persist(.trim(address, before: position))
  }
}
