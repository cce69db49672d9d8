import LogContract
import MachineContract
import Primitives
import Quorums

// Decides the content of a log position: by writing to each server of a replication chain in turn, or by one Paxos
// instance whose first round belongs to the app server that got the position from the sequencer.
extension AppServer {
  /// An app server's attempt to make one content final at one log position.
  struct Proposal: Equatable, Sendable, Fingerprintable {
    let position: Int
    var content: Content
    var rank: Rank
    /// False for an append, which gives up if it finds other content; true for filling a gap, which adopts it.
    var isFill: Bool
    /// In the Paxos promise phase, the highest ballot of any content reported so far (initially the lowest); else nil.
    var adopted: Rank?
    /// The storage servers that have given a Paxos promise or, in the write phase, have stored the content.
    var agreed = ServerSet()
    /// Whether a storage server has promised a higher Paxos ballot than this proposal's.
    var isOutbid = false

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: position, isFill ? 1 : 0, isOutbid ? 1 : 0, then: content)
      fingerprinter.feed(rank)
      fingerprinter.feed(adopted)
      fingerprinter.feed(agreed)
    }
  }

  func isDeciding(_ position: Int) -> Bool { proposals.contains { $0.position == position } }

  mutating func propose(_ content: Content, at position: Int, into out: inout Out) {
    begin(Proposal(position: position, content: content, rank: Rank(epoch: layout.epoch), isFill: false), into: &out)
  }

  /// Fills a log position with any content that was partly written there, or else with a no-op (junk).
  mutating func complete(_ position: Int, into out: inout Out) {
    var proposal = Proposal(position: position, content: .junk, rank: Rank(epoch: layout.epoch), isFill: true)
    if !rules.isChain {
      round += 1
      proposal.rank = Rank(epoch: layout.epoch, round: round, proposer: number, life: life)
      if rules.fillPromises { proposal.adopted = Rank() }
    }
    begin(proposal, into: &out)
  }

  private mutating func begin(_ proposal: Proposal, into out: inout Out) {
    proposals.removeAll { $0.position == proposal.position }
    proposals.insert(proposal, at: proposals.firstIndex { $0.position > proposal.position } ?? proposals.count)
    send(proposal, into: &out)
  }

  func send(_ proposal: Proposal, into out: inout Out) {
    let request: StorageRequest =
      proposal.adopted == nil
      ? .write(position: proposal.position, proposal.rank, proposal.content)
      : .promise(position: proposal.position, proposal.rank)
    ask(awaited(by: proposal), request, into: &out)
  }

  /// The storage servers whose replies a proposed write is waiting for.
  func awaited(by proposal: Proposal) -> [Layout.Member] {
    let rest = layout.members.filter { !proposal.agreed.contains($0.server) }
    guard rules.isChain, rules.writeOrder == .chain else { return rest }
    return Array(proposal.isFill && rules.fillFrom == .last ? rest.suffix(1) : rest.prefix(1))
  }

  mutating func onCell(_ cell: Cell, at position: Int, of server: Int, into out: inout Out) {
    guard let index = proposals.firstIndex(where: { $0.position == position }),
      awaited(by: proposals[index]).contains(where: { $0.server == server })
    else { return }
    if rules.isChain {
      if let content = cell.content { onChainWrite(index, holding: content, of: server, into: &out) }
    } else {
      onVote(index, cell, of: server, into: &out)
    }
  }

  // MARK: Chain

  private mutating func onChainWrite(
    _ index: Int, holding content: Content, of server: Int, into out: inout Out
  ) {
    let position = proposals[index].position
    guard content == proposals[index].content || proposals[index].isFill else {
      // Another writer took this position, so ask for a new one. A later reader completes the competing write.
      proposals.remove(at: index)
      return giveUp(position, into: &out)
    }
    proposals[index].content = content
    proposals[index].agreed.insert(server)
    let proposal = proposals[index]
    let needed = proposal.isFill ? nil : rules.ackCopies.map { max(1, $0) }
    if proposal.agreed.count == layout.members.count {
      proposals.remove(at: index)
    } else if rules.writeOrder == .chain {
      send(proposal, into: &out)
    }
    if proposal.agreed.count == min(needed ?? .max, layout.members.count) { decide(content, at: position, into: &out) }
  }

  // MARK: Quorum

  private mutating func onVote(_ index: Int, _ cell: Cell, of server: Int, into out: inout Out) {
    var proposal = proposals[index]
    if let adopted = proposal.adopted, cell.promised == proposal.rank {
      proposal.agreed.insert(server)
      if rules.fillAdopts, cell.rank > adopted, let content = content(of: cell, at: proposal.position) {
        (proposal.content, proposal.adopted) = (content, cell.rank)
      }
      if proposal.agreed.count >= rules.majority {
        (proposal.adopted, proposal.agreed) = (nil, ServerSet())
        send(proposal, into: &out)
      }
    } else if proposal.adopted == nil, cell.rank == proposal.rank {
      proposal.agreed.insert(server)
      if proposal.agreed.count >= rules.storeNeeded {
        proposals.remove(at: index)
        return decide(proposal.content, at: proposal.position, into: &out)
      }
    } else if cell.promised > proposal.rank {
      round = max(round, cell.promised.round)
      // An outbid fill waits for `hole_timeout`: two fills that outbid each other at once would livelock.
      guard proposal.isFill else { return complete(proposal.position, into: &out) }
      proposal.isOutbid = true
    }
    proposals[index] = proposal
  }

  /// A stored copy's content; nil if a later epoch invalidated it, as its writer may have appended the entry again.
  func content(of cell: Cell, at position: Int) -> Content? {
    !rules.isChain && rules.voidRule && layout.voids(position, of: cell.rank.epoch) ? nil : cell.content
  }
}
