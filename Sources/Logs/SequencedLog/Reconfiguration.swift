import LogContract
import MachineContract
import Primitives
import Quorums

// Reconfigures the log: seals the old epoch, copies the log to joining servers, then compare-and-sets the new layout.
extension AppServer {
  struct Reconfiguration: Equatable, Sendable, Fingerprintable {
    enum Phase: Equatable, Sendable {
      case sealing
      /// The log is being read from the last server that stays in the replication chain, to copy it to joining servers.
      case fetching
      case copying(CellRange)
      case installing(Layout)
    }

    var phase = Phase.sealing
    /// The storage servers that have confirmed sealing the old epoch. `tail` is the highest log end that they reported.
    var sealed = ServerSet()
    var tail = 0
    /// The storage servers that are suspected to have failed, and so are not waited for.
    var suspects = ServerSet()
    /// The joining servers that have no copy of the log yet. `joined` lists those that have one, sorted.
    var invited = ServerSet()
    var joined: [Layout.Member] = []

    func feed(into fingerprinter: inout Fingerprinter) {
      switch phase {
      case .sealing: fingerprinter.feed(numbers: 1)
      case .fetching: fingerprinter.feed(numbers: 2)
      case .copying(let cells): fingerprinter.feed(numbers: 3, then: cells)
      // Once the new layout is being installed, the other fields no longer affect behaviour, so they are not hashed.
      case .installing(let layout): return fingerprinter.feed(numbers: 4, then: layout)
      }
      fingerprinter.feed(numbers: tail, joined.count, then: sealed)
      fingerprinter.feed(suspects)
      fingerprinter.feed(invited)
      for member in joined { fingerprinter.feed(numbers: member.server, member.disk) }
    }
  }

  /// Starts a reconfiguration, or adds a suspected or a joining server to the one in progress.
  mutating func reconfigure(suspecting suspect: Int? = nil, adding joiner: Int? = nil, into out: inout Out) {
    let isNew = reconfiguration == nil
    var change = reconfiguration ?? Reconfiguration()
    guard change.phase == .sealing else { return }
    if let suspect { change.suspects.insert(suspect) }
    // Invite only non-members here. A member that lost its disk is invited when it answers the request to seal.
    if let joiner, rules.isChain, layout.member(joiner) == nil { change.invited.insert(joiner) }
    reconfiguration = change
    if isNew { sendReconfiguration(into: &out) }
    advanceReconfiguration(into: &out)
  }

  /// Handles a storage server's reply to a request of the next epoch: a seal, a fetch or a copy.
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
      // The joining server already got a copy of the log from a competing reconfiguration, so stop waiting for it.
      change.invited.remove(server)
    case (.sealed(let epoch), _): return onRefusal(by: epoch, into: &out)
    case (.sealedAt, _), (.otherDisk, _), (.fetched, _), (.copied, _), (.written, _), (.holds, _), (.cells, _),
      (.trimmed, _):
      return
    }
    reconfiguration = change
    advanceReconfiguration(into: &out)
  }

  /// Handles a storage server that has not replied for too long.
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
        // Too few members replied, so invite the servers that were dropped earlier: they may be back.
        for server in group.servers where layout.member(server) == nil { change.invited.insert(server) }
      }
      guard change.sealed.count + change.invited.count >= rules.minCopies else { return }
      change.phase = change.invited.isEmpty ? .installing(nextLayout(change)) : .fetching
    case .copying:
      guard change.invited.isEmpty else { return }
      guard change.sealed.count + change.joined.count >= rules.minCopies else {
        // Too few servers have a copy of the log: reconfigure from the start, and wait for suspected servers again.
        reconfiguration = group.runsItself ? Reconfiguration() : nil
        return
      }
      change.phase = .installing(nextLayout(change))
    case .fetching, .installing: return
    }
    reconfiguration = change
    sendReconfiguration(into: &out)
  }

  /// The next epoch's configuration. A chain keeps only servers that confirmed the seal: any other could hold or accept
  /// an entry beyond the old epoch's end, which a reader would complete although its writer has appended it again.
  private func nextLayout(_ change: Reconfiguration) -> Layout {
    let keepsAll = !rules.isChain || rules.members == .old
    let kept = layout.members.filter { member in
      (keepsAll || change.sealed.contains(member.server)) && !change.joined.contains { $0.server == member.server }
    }
    return Layout(
      starts: layout.starts + [rules.nextEpochStart == .zero ? 0 : change.tail],
      members: rules.memberOrder == .kept ? kept + change.joined : change.joined + kept)
  }

  /// The server to copy the log from: the chain's last remaining one, so no joiner holds more than its predecessors.
  private func source(of change: Reconfiguration) -> Layout.Member? {
    layout.members.last { change.sealed.contains($0.server) }
  }

  /// The storage servers whose replies the reconfiguration is waiting for.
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
