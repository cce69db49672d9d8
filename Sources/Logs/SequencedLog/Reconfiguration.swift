import LogContract
import MachineContract
import Primitives
import Quorums

// Replacing a layout: seal the old epoch, copy the log to joining servers, then compare-and-set the new layout.
extension AppServer {
  struct Reconfiguration: Equatable, Sendable, Fingerprintable {
    enum Phase: Equatable, Sendable {
      case sealing
      /// Reads the log from the last member that stays in the chain, to copy it to joining servers.
      case fetching
      case copying(CellRange)
      case installing(Layout)
    }

    var phase = Phase.sealing
    /// The members that have answered the seal, and the highest tail among them.
    var sealed = ServerSet()
    var tail = 0
    /// The members that are suspected to have failed, and so are not waited for.
    var suspects = ServerSet()
    /// The joining servers that have no copy of the log yet, and those that have one, sorted.
    var invited = ServerSet()
    var joined: [Layout.Member] = []

    func feed(into fingerprinter: inout Fingerprinter) {
      switch phase {
      case .sealing: fingerprinter.feed(numbers: 1)
      case .fetching: fingerprinter.feed(numbers: 2)
      case .copying(let cells): fingerprinter.feed(numbers: 3, then: cells)
      // The other fields no longer matter in this phase.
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
    // A member with a new disk is invited by its own answer to the seal.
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
      // The joining server already has the copy from a competing reconfiguration.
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
        // Too few servers have a copy: start over, and wait for the suspected members again.
        reconfiguration = group.runsItself ? Reconfiguration() : nil
        return
      }
      change.phase = .installing(nextLayout(change))
    case .fetching, .installing: return
    }
    reconfiguration = change
    sendReconfiguration(into: &out)
  }

  /// The next layout keeps only members that answered the seal. An unsealed one could hold or accept an entry at or
  /// beyond the new start, and a reader would complete it after its writer has appended it again.
  private func nextLayout(_ change: Reconfiguration) -> Layout {
    let keepsAll = !rules.isChain || rules.members == .old
    let kept = layout.members.filter { member in
      (keepsAll || change.sealed.contains(member.server)) && !change.joined.contains { $0.server == member.server }
    }
    return Layout(
      starts: layout.starts + [rules.nextEpochStart == .zero ? 0 : change.tail],
      members: rules.memberOrder == .kept ? kept + change.joined : change.joined + kept)
  }

  /// The member to copy from: the last that stays, so that each member's entries remain a subset of its predecessor's.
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
