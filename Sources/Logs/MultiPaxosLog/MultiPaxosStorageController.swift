import MachineContract
public import Primitives
import Quorums

/// The register that holds the newest configuration, and the driver that carries out its changes (RFC 035).
///
/// The register is written by nobody else, so that a conditional write of it is one write. A change that a crash
/// interrupts goes on from the register: every step can be taken again.
public struct MultiPaxosStorageController: Equatable, Sendable {
  typealias Out = Outbox<MultiPaxosMachine>

  public enum Stage: UInt8, Equatable, Sendable {
    /// The register is being written.
    case writing
    /// A quorum of the old set has to follow the joint configuration, and to tell where it stands.
    case informing
    /// A quorum of the new set has to come as far.
    case syncing
    /// A quorum of the last configuration has to follow it.
    case delivering
  }

  /// A change on its way.
  struct Change: Equatable, Sendable, Fingerprintable {
    var stage: Stage
    /// Who did in this stage what has to be done.
    var done = ServerSet()
    /// How far the old set's log may be committed: its furthest end.
    var position = LogTip(epoch: 0, index: 0)
    /// The highest term that the old set knows.
    var term: UInt64 = 0
    /// A safekeeper whose log goes that far.
    var source: MachineID?

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(UInt64(stage.rawValue))
      fingerprinter.feed(done)
      fingerprinter.feed(position.epoch)
      fingerprinter.feed(position.index)
      fingerprinter.feed(term)
      fingerprinter.feed(source)
    }
  }

  let group: MultiPaxosGroup
  /// Newest first written, then told.
  public internal(set) var register: MultiPaxosMembership
  var change: Change?

  init(group: MultiPaxosGroup, register: MultiPaxosMembership?) {
    self.group = group
    self.register = register ?? group.firstMembership
  }

  var rules: MultiPaxosConfiguration { group.rules }
  public var stage: Stage? { change?.stage }

  /// Whether the present stage waits for this safekeeper, or would go on with it.
  public func awaits(_ position: Int) -> Bool { asked.contains(position) && change?.done.contains(position) == false }

  mutating func step(_ input: Input<MultiPaxosMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation): if incarnation > 0 { begin(into: &out) }
    case .invoke(.reconfigure(let members)): onReconfigure(to: members, into: &out)
    case .invoke(.abortChange): onAbort(into: &out)
    case .persisted(.membership(let written)): if written == register { begin(into: &out) }
    case .message(.confStatus(let status), let sender):
      if let position = group.position(of: sender) { onStatus(status, at: position, into: &out) }
    case .timer(.drive):
      guard change != nil else { return }
      armDrive(into: &out)
      askAll(into: &out)
    case .message, .timer, .persisted, .invoke: break
    case .chosen: preconditionFailure("a storage controller leaves nothing open")
    }
  }

  private func armDrive(into out: inout Out) {
    out.arm(.drive, after: .exactly(.milliseconds(200)), purpose: .background)
  }

  // MARK: Conditional writes

  /// Whether another change can begin: the last one is final, or was told to everybody who has to know.
  public var isSettled: Bool { register.newMembers == nil && stage != .writing }

  private mutating func onReconfigure(to members: ServerSet, into out: inout Out) {
    let isKnown = members.intersection(ServerSet(first: group.safekeeperCount)) == members
    guard isSettled, isKnown, !members.isEmpty, members != register.members else { return }
    switch rules.membership {
    case .static: break
    case .joint: write(register.members, changingTo: members, into: &out)
    case .direct: write(members, into: &out)
    }
  }

  /// Goes back. Until the change is final nothing is committed without a quorum of the old set.
  private mutating func onAbort(into out: inout Out) {
    guard register.newMembers != nil, stage != .writing else { return }
    write(register.members, into: &out)
  }

  private mutating func write(
    _ members: ServerSet, changingTo newMembers: ServerSet? = nil, into out: inout Out
  ) {
    register = MultiPaxosMembership(
      generation: register.generation + 1, members: members, newMembers: newMembers)
    change = Change(stage: .writing)
    out.disarm(.drive)
    out.persist(.membership(register))
  }

  // MARK: Steps

  /// The register is on the disk: what it says is carried out.
  private mutating func begin(into out: inout Out) {
    change = Change(stage: register.newMembers == nil ? .delivering : .informing)
    armDrive(into: &out)
    askAll(into: &out)
    // With a quorum of nobody nothing is waited for.
    if rules.quorum == 0 { advance(into: &out) }
  }

  /// Everybody whose answer the stage waits for.
  private var asked: ServerSet {
    switch stage {
    case .informing: register.members
    case .syncing: register.newMembers ?? ServerSet()
    // Who leaves is told as well; nobody waits for it.
    case .delivering: ServerSet(first: group.safekeeperCount)
    case .writing, nil: ServerSet()
    }
  }

  private func askAll(into out: inout Out) {
    for position in 0..<group.safekeeperCount where asked.contains(position) {
      if change?.done.contains(position) == false { ask(position, into: &out) }
    }
  }

  private func ask(_ position: Int, into out: inout Out) {
    guard let change else { return }
    let question: MultiPaxosMessage
    switch change.stage {
    case .writing: return
    // Without the rule the old set only says where it stands, and goes on in its configuration (N-A11).
    case .informing where !rules.finishChangeOldMajority: question = .confQuery(generation: register.generation)
    case .informing, .delivering: question = .confSwitch(register)
    case .syncing: question = .bumpTerm(register, term: rules.finishChangeTermSync ? change.term : 0)
    }
    out.send(question, to: group.safekeeper(position))
  }

  private mutating func onStatus(_ status: MultiPaxosStatus, at position: Int, into out: inout Out) {
    guard var change, asked.contains(position), !change.done.contains(position) else { return }
    let follows = status.generation == register.generation
    let tip = LogTip(epoch: status.lastLogTerm, index: status.flushLsn)
    switch change.stage {
    case .writing:
      return
    case .informing:
      guard follows || !rules.finishChangeOldMajority else { return }
      if change.source == nil || tip > change.position {
        change.position = tip
        change.source = group.safekeeper(position)
      }
      change.term = max(change.term, status.term)
    case .syncing:
      guard follows else { return }
      if rules.finishChangeLogSync, tip < change.position {
        seed(position, into: &out)
        return
      }
      guard !rules.finishChangeTermSync || status.term >= change.term else { return }
    case .delivering:
      guard follows else { return }
    }
    change.done.insert(position)
    self.change = change
    advance(into: &out)
  }

  /// A member that was none before gets the log from one that has it; others get it from the compute.
  private func seed(_ position: Int, into out: inout Out) {
    guard !register.members.contains(position), let source = change?.source else { return }
    out.send(.pullTimeline(register, from: source), to: group.safekeeper(position))
  }

  private mutating func advance(into out: inout Out) {
    guard let change else { return }
    switch change.stage {
    case .writing:
      break
    case .informing:
      guard MultiPaxosMembership.isQuorum(change.done, of: register.members, by: rules) else { return }
      self.change?.stage = .syncing
      self.change?.done.removeAll()
      askAll(into: &out)
    case .syncing:
      guard let members = register.newMembers,
        MultiPaxosMembership.isQuorum(change.done, of: members, by: rules)
      else { return }
      write(members, into: &out)
    case .delivering:
      guard MultiPaxosMembership.isQuorum(change.done, of: register.members, by: rules) else { return }
      self.change = nil
      out.disarm(.drive)
    }
  }
}

extension MultiPaxosStorageController: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(register)
    fingerprinter.feed(change)
  }
}
