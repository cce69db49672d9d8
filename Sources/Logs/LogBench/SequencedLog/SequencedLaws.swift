public import ClusterModel
public import LogContract
public import LogViews
import MachineContract
public import Primitives
public import SequencedLog

/// The invariants of the sequenced log: its own (Q-I1 to Q-I8), and those on sealing and replacing segments (S-1, S-2).
///
/// For the shared `SteadyOn` invariants, each epoch is a log segment, ordered by its sequencer. An epoch is sealed once
/// so many storage servers reject it that no write can complete. It ends when the next epoch's layout is stored.
public struct SequencedLaws: LogLaws {
  public typealias M = SequencedMachine
  private typealias View = SequencedView

  /// The content that a reader or writer reported as decided for one log position.
  private struct Outcome: Equatable, Sendable {
    /// The entry's fingerprint; 0 for the no-op (junk) that fills an unwritten position.
    let digest: UInt64
    var isAcknowledged = false
  }

  /// A log position that a sequencer assigned to an append request.
  private struct Grant: Equatable, Sendable {
    let epoch: Int
    let position: Int
    let request: UInt64
  }

  private let group: SequencedGroup
  /// For each log position, the content that a reader or writer reported as decided; nil if none has.
  private var outcomes: [Outcome?] = []
  /// The positions that sequencers have granted, sorted by epoch and position.
  private var grants: [Grant] = []
  /// The layout (epoch and members) before the action being checked; below, each server's disk id and epoch then.
  private var known: Layout
  private var identities: [Int]
  private var epochs: [Int]
  private var steady = SteadyOn()

  init(_ group: SequencedGroup) {
    (self.group, known) = (group, group.firstLayout)
    (identities, epochs) = (group.servers.map { _ in 0 }, group.servers.map { _ in 1 })
  }

  private var rules: SequencedConfiguration { group.rules }

  public mutating func judge(_ events: [Event<Replica>], _ cluster: ClusterView<M>) -> [LawViolation] {
    let view = View(group, cluster)
    var found: [LawViolation] = []
    for event in events {
      if case .observed(_, .log(let observation)) = event { judge(observation, &found) }
      if let grant = Self.grant(in: event) { judge(grant, &found) }
    }
    lookAtSeal(view)
    if view.layout != known { judgeChange(view, &found) }
    judgeDisks(view, &found)
    judgeOutcomes(view, &found)
    if rules.isChain { judgeChain(view, &found) }
    known = view.layout
    return found
  }

  // MARK: Observations

  private mutating func judge(_ observation: LogObservation, _ found: inout [LawViolation]) {
    switch observation {
    case .committed(let index, let epoch, let entry):
      if known.voids(Int(index) - 1, of: Int(epoch)) {
        found.append(
          LawViolation(
            "Q-I4", "NoAckBeyondEnd", "epoch \(epoch) has decided position \(index), which a later epoch hands out"))
      }
      // The observed `index` counts from 1, whereas the log positions used elsewhere in this file count from 0.
      if let late = steady.acknowledged(index, in: epoch, named: "a writer of e\(epoch)") { found.append(late) }
      tell(entry, at: index, &found)
    case .read(let index, let entry): tell(entry, at: index, &found)
    case .acknowledged(_, let index, _): outcomes[Int(index) - 1]?.isAcknowledged = true
    case .becameLeader, .voted, .adoptedEpoch, .appended, .truncated, .sealed, .readAnswered, .rejected: break
    }
  }

  private mutating func tell(_ digest: UInt64, at index: UInt64, _ found: inout [LawViolation]) {
    while outcomes.count < index { outcomes.append(nil) }
    let outcome = outcomes[Int(index) - 1] ?? Outcome(digest: digest)
    outcomes[Int(index) - 1] = outcome
    if outcome.digest != digest { found.append(Self.notFinal(Int(index) - 1)) }
  }

  private static func notFinal(_ position: Int) -> LawViolation {
    LawViolation("Q-I1", "Final", "position \(position + 1) changed after a client learned its content")
  }

  /// The position assignment that an event delivers, if any. Only delivered ones count, as a crash may undo the others.
  private static func grant(in event: Event<Replica>) -> Grant? {
    guard case .delivered(let envelope) = event,
      case .position(let request, let epoch, let position) = envelope.message[as: M.Message.self]
    else { return nil }
    return Grant(epoch: epoch, position: position, request: request.number)
  }

  private mutating func judge(_ grant: Grant, _ found: inout [LawViolation]) {
    let place = grants.firstIndex { ($0.epoch, $0.position) >= (grant.epoch, grant.position) } ?? grants.count
    guard place < grants.count, grants[place].epoch == grant.epoch, grants[place].position == grant.position else {
      return grants.insert(grant, at: place)
    }
    guard grants[place] != grant else { return }
    found.append(
      LawViolation("Q-I7", "PositionOnce", "e\(grant.epoch) has handed out position \(grant.position + 1) twice"))
  }

  // MARK: Epochs

  /// The number of storage servers that must reject an epoch so that no write of that epoch can complete.
  private var sealSize: Int { rules.isChain ? 1 : rules.storageServers - rules.majority + 1 }

  private mutating func lookAtSeal(_ view: View) {
    let sealed = known.members.filter { !view.isLost($0) }.map { view.disks[$0.server] }.filter {
      $0.epoch > known.epoch
    }
    guard sealed.count >= sealSize else { return }
    let end = UInt64(sealed.map(\.log.tail).max() ?? 0) + 1
    steady.look(at: [SteadyOn.Segment(id: UInt64(known.epoch), mode: .sealing, heldEnd: end)])
  }

  private func judgeChange(_ view: View, _ found: inout [LawViolation]) {
    let next = view.layout
    func refusing(_ layout: Layout) -> Int {
      layout.members.count { view.isLost($0) || view.disks[$0.server].epoch > known.epoch }
    }
    let isNext = next.epoch == known.epoch + 1
    if !isNext || refusing(next) < (rules.isChain ? next.members.count : sealSize) {
      let reason = isNext ? "has members that still accept e\(known.epoch)" : "has replaced e\(known.epoch)"
      found.append(LawViolation("Q-I6", "OneLayoutAnEpoch", "the layout of e\(next.epoch) \(reason)"))
    }
    if let last = outcomes.lastIndex(where: { $0?.isAcknowledged == true }), next.start <= last {
      found.append(
        LawViolation(
          "Q-I5", "StartCoversAcknowledged",
          "epoch \(next.epoch) starts at position \(next.start + 1), but position \(last + 1) is already acknowledged"))
    }
    if let change = SteadyOn.changed(
      from: "e\(known.epoch)", isConditional: isNext, isSealed: refusing(known) >= sealSize)
    {
      found.append(change)
    }
  }

  private mutating func judgeDisks(_ view: View, _ found: inout [LawViolation]) {
    for (server, disk) in view.disks.enumerated() {
      if rules.identity(of: disk) == identities[server], disk.epoch < epochs[server] {
        found.append(LawViolation("Q-I8", "EpochMonotone", "S\(server + 1) went back from e\(epochs[server])"))
      }
      (identities[server], epochs[server]) = (rules.identity(of: disk), disk.epoch)
    }
  }

  // MARK: Stored contents

  private func judgeOutcomes(_ view: View, _ found: inout [LawViolation]) {
    for case (let position, let outcome?) in outcomes.enumerated().dropFirst(view.trimmed) {
      let believed = believed(at: position, view)
      let all = rules.isChain ? view.copies(at: position).map { $0.content?.digest } : believed
      if outcome.isAcknowledged, all.contains(where: { $0 != outcome.digest }) {
        let who = rules.isChain ? "a member lacks" : "a majority would not find"
        found.append(LawViolation("Q-I2", "AcknowledgedOnAll", "\(who) the entry acknowledged at \(position + 1)"))
      }
      if believed.contains(where: { $0 != outcome.digest }) { found.append(Self.notFinal(position)) }
    }
  }

  /// Every content that a reader could accept for a log position: that of the last server in a replication chain or,
  /// with quorum writes, the one with the highest Paxos ballot in any majority.
  private func believed(at position: Int, _ view: View) -> [UInt64?] {
    let copies = view.copies(at: position)
    return (rules.isChain ? copies.suffix(1) : copies.dropFirst(rules.majority - 1)).map { $0.content?.digest }
  }

  private func judgeChain(_ view: View, _ found: inout [LawViolation]) {
    let (members, trimmed) = (view.members, view.trimmed)
    for (before, after) in zip(members, members.dropFirst()) {
      let position = (trimmed..<max(trimmed, after.log.tail)).first {
        after.log[$0].content != nil && after.log[$0].content != before.log[$0].content
      }
      guard let position else { continue }
      return found.append(
        LawViolation("Q-I3", "ChainPrefix", "a member's entry at \(position + 1) is not on its predecessor"))
    }
  }

  private func stands(_ digest: UInt64, at position: Int, _ view: View) -> Bool {
    if position < view.trimmed { return true }
    return view.copies(at: position).contains { $0.content?.digest == digest }
      && (rules.isChain || believed(at: position, view).allSatisfy { $0 == digest })
  }

  public func stands(_ entry: UInt64, at index: UInt64, in cluster: ClusterView<M>) -> Bool {
    stands(entry, at: Int(index) - 1, View(group, cluster))
  }

  /// The number of log positions before the first undecided one. Entries after that gap may already be acknowledged.
  public func committedTail(of cluster: ClusterView<M>) -> UInt64 {
    let view = View(group, cluster)
    let open = outcomes.indices.first { position in
      outcomes[position].map { !stands($0.digest, at: position, view) } ?? true
    }
    return UInt64(open ?? outcomes.count)
  }

  public func hole(upTo tail: UInt64, in cluster: ClusterView<M>) -> UInt64? {
    let end = committedTail(of: cluster)
    return end < tail ? end + 1 : nil
  }

  // MARK: Declared inputs

  public func reads(_ event: Event<Replica>) -> Bool { Self.grant(in: event) != nil }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) {
    if case .sequencer = slot.store { return }
    view.feed(slot.store)
    if !rules.fsync, slot.status == .up, case .storage = slot.machine { view.feed(slot.machine) }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: outcomes.count, grants.count, then: steady)
    fingerprinter.feed(known)
    for name in group.servers {
      let server = fingerprinter.renaming.machine(named: name)
      fingerprinter.feed(numbers: identities[server], epochs[server])
    }
    for outcome in outcomes {
      fingerprinter.feed(numbers: outcome?.isAcknowledged == true ? 1 : 0, then: outcome?.digest)
    }
    for grant in grants { fingerprinter.feed(numbers: grant.epoch, grant.position, then: grant.request) }
  }
}
