import MachineContract
import Primitives
public import Quorums

// Membership changes: one server at a time (thesis §4.1) or from any set to any other, through a joint membership
// (§6; thesis §4.3). The catching up of a server before it is added (thesis §4.2.1) is left out: it is a matter of
// availability alone.
extension RaftMachine {
  /// The membership in force here.
  public var membership: RaftMembership { @inline(__always) get { log.membership ?? configuration.initialMembership } }

  var isMember: Bool {
    guard let own = configuration.position(of: id) else { return false }
    return membership.all.contains(own)
  }

  /// Whether this server may ask for votes: a member; and one that is to be none, until it knows that this is
  /// committed, because nobody else may have the entry that says so (thesis §4.2.2).
  public var mayStand: Bool { !isRetired && (isMember || log.membershipIndex > commitIndex) }

  /// Whether this server begins, now, to make these the members.
  public func accepts(_ members: ServerSet) -> Bool {
    let current = membership
    // One change at a time: the one before is committed.
    guard role == .leader, current.joining == nil, log.membershipIndex <= commitIndex,
      !members.isEmpty, members != current.members
    else { return false }
    // Else two leaders can each commit a change that the other does not know of, with quorums that do not meet (the
    // defect of the thesis found in 2015).
    if configuration.reconfigRequiresCommitInTerm, log.term(at: commitIndex) != currentTerm { return false }
    switch configuration.reconfigMode {
    case .joint: return true
    // A majority of a set and one of the set with a server more or less always meet; other sets' need not.
    case .single: return members.union(current.members).count - members.intersection(current.members).count == 1
    }
  }

  mutating func onReconfigure(_ members: ServerSet, into out: inout Outbox<Self>) {
    guard accepts(members) else { return }
    switch configuration.reconfigMode {
    case .joint: enter(RaftMembership(membership.members, joining: members), into: &out)
    case .single: enter(RaftMembership(members), into: &out)
    }
  }

  /// Appends a membership, which is in force from then on.
  private mutating func enter(_ next: RaftMembership, into out: inout Outbox<Self>) {
    let before = membership.all
    appendOwn(.membership(next), into: &out)
    // A change that needs nobody else can be complete by now, and can have ended this leadership.
    guard role == .leader else { return }
    for position in configuration.servers.indices where next.all.contains(position) && !before.contains(position) {
      nextIndex[position] = log.lastIndex
      matchIndex[position] = 0
      switch configuration.replication {
      case .push:
        probing.insert(position)
        awaiting.remove(position)
      case .pull:
        // Nothing is fetched from a leader that nobody heard of.
        post([], after: 0, to: position, into: &out)
      }
    }
    sendNewEntries(into: &out)
  }

  /// Goes on once the membership in force is committed: from a joint one to the new one; and a leader that is no member
  /// of it has done its last duty.
  mutating func completeReconfiguration(into out: inout Outbox<Self>) {
    guard role == .leader, log.membershipIndex > 0, log.membershipIndex <= commitIndex else { return }
    if let joining = membership.joining {
      enter(RaftMembership(joining), into: &out)
    } else if !isMember {
      leaveOffice(into: &out)
      leader = nil
      armElectionTimer(into: &out)
    }
  }
}
