import LogContract
import MachineContract
import Primitives
import Quorums

// From one layout to the next: seal, bring in who joins, compare and set.
extension AppServer {
  struct Reconfiguration: Equatable, Sendable, Fingerprintable {
    enum Phase: Equatable, Sendable {
      case sealing
      /// Reads the last member that stays.
      case fetching
      case copying(CellRange)
      case installing(Layout)
    }

    var phase = Phase.sealing
    /// The members that have answered the seal, and the highest tail among them.
    var sealed = ServerSet()
    var tail = 0
    /// Members that are not waited for.
    var suspects = ServerSet()
    /// Servers that may join and have no copy yet, and those that have one, sorted.
    var invited = ServerSet()
    var joined: [Layout.Member] = []

    func feed(into fingerprinter: inout Fingerprinter) {
      switch phase {
      case .sealing: fingerprinter.feed(numbers: 1)
      case .fetching: fingerprinter.feed(numbers: 2)
      case .copying(let cells): fingerprinter.feed(numbers: 3, then: cells)
      // The rest has done its work.
      case .installing(let layout): return fingerprinter.feed(numbers: 4, then: layout)
      }
      fingerprinter.feed(numbers: tail, joined.count, then: sealed)
      fingerprinter.feed(suspects)
      fingerprinter.feed(invited)
      for member in joined { fingerprinter.feed(numbers: member.server, member.disk) }
    }
  }

  /// Begins to replace the layout, or tells one that is being replaced of a suspect or a server that would join.
  mutating func reconfigure(suspecting suspect: Int? = nil, adding joiner: Int? = nil, into out: inout Out) {
    let isNew = reconfiguration == nil
    var change = reconfiguration ?? Reconfiguration()
    guard change.phase == .sealing else { return }
    if let suspect { change.suspects.insert(suspect) }
    // A member with a new disk is invited by its own answer to the seal.
    if let joiner, rules.isChain, layout.member(joiner) == nil { change.invited.insert(joiner) }
    reconfiguration = change
    if isNew { sendReconfiguration(into: &out) }
    advanceReconfiguration(into: &out)
  }

  /// An answer in the epoch that is to come.
  mutating func onSealAnswer(_ answer: StorageAnswer, from server: Int, into out: inout Out) {
    guard var change = reconfiguration else { return }
    switch (answer, change.phase) {
    case (.sealedAt(let tail), .sealing):
      change.sealed.insert(server)
      change.tail = max(change.tail, tail)
    case (.otherDisk, .sealing):
      change.sealed.remove(server)
      change.suspects.insert(server)
      if rules.isChain { change.invited.insert(server) }
    case (.fetched(let cells), .fetching) where server == source(of: change)?.server:
      change.phase = .copying(cells)
      reconfiguration = change
      return sendReconfiguration(into: &out)
    case (.otherDisk, .fetching) where server == source(of: change)?.server:
      return sealAgain(suspecting: server, into: &out)
    case (.copied(let from, let disk), .copying) where from == source(of: change)?.server:
      guard change.invited.contains(server) else { return }
      change.invited.remove(server)
      let place = change.joined.firstIndex { $0.server > server } ?? change.joined.count
      change.joined.insert(Layout.Member(server: server, disk: disk), at: place)
    case (.sealed(let epoch), .copying) where epoch == layout.epoch + 1:
      // It has the copy of a rival.
      change.invited.remove(server)
    case (.sealed(let epoch), _): return onRefusal(by: epoch, into: &out)
    case (.sealedAt, _), (.otherDisk, _), (.fetched, _), (.copied, _), (.written, _), (.holds, _), (.cells, _),
      (.trimmed, _):
      return
    }
    reconfiguration = change
    advanceReconfiguration(into: &out)
  }

  /// A storage server has been silent for too long.
  mutating func suspect(_ server: Int, into out: inout Out) {
    switch reconfiguration?.phase {
    case nil, .sealing?: reconfigure(suspecting: server, into: &out)
    case .fetching?: sealAgain(suspecting: server, into: &out)
    case .copying?:
      reconfiguration?.invited.remove(server)
      advanceReconfiguration(into: &out)
    case .installing?: break
    }
  }

  private mutating func sealAgain(suspecting server: Int, into out: inout Out) {
    reconfiguration = nil
    reconfigure(suspecting: server, into: &out)
  }

  private mutating func advanceReconfiguration(into out: inout Out) {
    guard var change = reconfiguration else { return }
    switch change.phase {
    case .sealing where !rules.isChain:
      guard change.sealed.count >= rules.sealNeeded else { return }
      change.phase = .installing(nextLayout(change))
    case .sealing:
      guard !change.sealed.isEmpty, awaited(by: change).isEmpty else { return }
      if change.sealed.count < rules.minCopies {
        // Whoever was left out earlier may be back.
        for server in group.servers where layout.member(server) == nil { change.invited.insert(server) }
      }
      guard change.sealed.count + change.invited.count >= rules.minCopies else { return }
      change.phase = change.invited.isEmpty ? .installing(nextLayout(change)) : .fetching
    case .copying:
      guard change.invited.isEmpty else { return }
      guard change.sealed.count + change.joined.count >= rules.minCopies else {
        // Too few: the suspects are asked again, and waited for as at first.
        reconfiguration = group.runsItself ? Reconfiguration() : nil
        return
      }
      change.phase = .installing(nextLayout(change))
    case .fetching, .installing: return
    }
    reconfiguration = change
    sendReconfiguration(into: &out)
  }

  /// Only members that answered stay. An unsealed one could hold, or still take, an entry at or beyond the new start,
  /// and a reader would complete it after its writer has appended it again.
  private func nextLayout(_ change: Reconfiguration) -> Layout {
    let keepsAll = !rules.isChain || rules.members == .old
    let kept = layout.members.filter { member in
      (keepsAll || change.sealed.contains(member.server)) && !change.joined.contains { $0.server == member.server }
    }
    return Layout(
      starts: layout.starts + [rules.nextEpochStart == .zero ? 0 : change.tail],
      members: rules.memberOrder == .kept ? kept + change.joined : change.joined + kept)
  }

  /// The last member that stays: a copy of it keeps each member's cells among those of the one before.
  private func source(of change: Reconfiguration) -> Layout.Member? {
    layout.members.last { change.sealed.contains($0.server) }
  }

  /// The storage servers without which it does not go on.
  func awaited(by change: Reconfiguration) -> [Int] {
    switch change.phase {
    case .sealing: layout.members.map(\.server).filter { !change.sealed.union(change.suspects).contains($0) }
    case .fetching: source(of: change).map { [$0.server] } ?? []
    case .copying: Array(change.invited)
    case .installing: []
    }
  }

  func sendReconfiguration(into out: inout Out) {
    guard let change = reconfiguration else { return }
    let epoch = layout.epoch + 1
    switch change.phase {
    case .sealing: ask(layout.members.filter { !change.sealed.contains($0.server) }, .seal, in: epoch, into: &out)
    case .fetching: if let source = source(of: change) { ask([source], .fetch, in: epoch, into: &out) }
    case .copying(let cells):
      guard let source = source(of: change) else { return }
      for server in change.invited {
        out.send(.copy(epoch: epoch, source: source.server, cells), to: group.machine(server))
      }
    case .installing(let next): out.send(.putLayout(next), to: group.layoutStore)
    }
  }
}
