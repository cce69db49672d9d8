import MachineContract
public import Primitives
public import Quorums

/// A client's way from one loglet to the next, or to the end of a sealed one.
public struct Reconfiguration: Equatable, Sendable, Fingerprintable {
  public enum Step: Equatable, Sendable {
    /// Every LogServer is told to seal. `tail` where it was looked for before.
    case sealing(tail: UInt64?)
    /// Every LogServer is asked for its tail; `isSealed` where only sealed ones count.
    case tails(isSealed: Bool)
    /// What the end needs more copies of is read from those that have it.
    case fetching(tail: UInt64)
    case repairing(tail: UInt64, from: UInt64, [VirtualLogEntry])
    /// The chain is at the MetaStore.
    case installing(VirtualLogChain)
  }

  /// The version of the chain that is to be replaced.
  public let expected: UInt64
  /// Where the next loglet is placed; nil where only the end is looked for, for readers (`trust_loglet_sealed_tail`).
  public let servers: ServerSet?
  /// Of what kind the next loglet is.
  let home: Loglet.Home
  /// Where the stripes end that were ended before the present one.
  var ends: [UInt64] = []
  public internal(set) var step: Step
  /// Of the question for the tails that was asked last.
  var round: UInt64
  /// What each LogServer told in this step.
  var reports: [TailReport?]
  /// Each LogServer's disk, as far as is known.
  var disks: [UInt32]

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(expected)
    fingerprinter.feed(servers)
    fingerprinter.feed(UInt64(home.rawValue))
    for end in ends { fingerprinter.feed(end) }
    fingerprinter.feed(step)
    fingerprinter.feed(round)
    fingerprinter.feed(byMachine: reports)
    fingerprinter.feed(byMachine: disks.map(UInt64.init))
  }
}

// Seal, find the end, repair, install. Any client may do it at any time; who is late finds another's chain.
extension AppServer {
  /// What is sealed and measured now: the last loglet, or one of its stripes after the other.
  var ending: Loglet { chain.last.stripe(change?.ends.count ?? 0) }

  /// - Parameter home: of the next loglet; nil for the same as the last.
  mutating func reconfigure(on servers: ServerSet?, to home: Loglet.Home? = nil, into out: inout Out) {
    guard change == nil, home != .sharedLog || !group.replicas.isEmpty, home != .backupStore else { return }
    begin(firstStep, servers ?? chain.last.servers, to: home ?? chain.last.home, into: &out)
  }

  private var firstStep: Reconfiguration.Step {
    let configuration = group.configuration
    let sealsNow = configuration.sealFirst && configuration.orderOfSealAndTail == .sealThenTail
    return sealsNow ? .sealing(tail: nil) : .tails(isSealed: false)
  }

  mutating func findSealedTailForReads(into out: inout Out) {
    guard change == nil else { return }
    begin(.sealing(tail: nil), nil, to: chain.last.home, into: &out)
  }

  private mutating func begin(
    _ step: Reconfiguration.Step, _ servers: ServerSet?, to home: Loglet.Home, into out: inout Out
  ) {
    change = Reconfiguration(
      expected: chain.version, servers: servers, home: home, step: step, round: round, reports: noReports,
      disks: chain.last.disks)
    enter(step, into: &out)
  }

  private var noReports: [TailReport?] { Array(repeating: nil, count: group.logServers.count) }

  mutating func enter(_ step: Reconfiguration.Step, into out: inout Out) {
    guard var next = change else { return }
    next.step = step
    switch step {
    case .sealing: next.reports = noReports
    case .tails:
      next.reports = noReports
      round += 1
      next.round = round
    case .fetching, .repairing, .installing: break
    }
    change = next
    if chain.last.home == .sharedLog { askShared(for: step, into: &out) }
    repeatChange(into: &out)
    // A quorum of nobody is complete at once.
    if chain.last.isOnLogServers { proceed(at: nil, into: &out) }
  }

  /// The messages of the present step, once or once more.
  mutating func repeatChange(into out: inout Out) {
    guard let change else { return }
    let loglet = ending
    switch change.step {
    case .sealing where loglet.home == .sharedLog, .tails where loglet.home == .sharedLog: break
    case .sealing: toServers(of: loglet, into: &out) { .seal($0) }
    case .tails: toServers(of: loglet, into: &out) { .tailQuery($0, round: change.round) }
    case .fetching(let tail):
      let from = shortest(change.reports, below: tail)
      for (position, report) in change.reports.enumerated() where report?.localTail == tail {
        // Ahead of the disk: a question.
        out.sendAhead(
          .read(loglet.address(at: position), from: from, to: tail), to: group.logServers[position])
      }
    case .repairing(let tail, let from, let entries):
      for (position, report) in change.reports.enumerated() {
        guard let report, report.localTail < tail else { continue }
        // Ahead of the disk: the entries are on others' disks.
        out.sendAhead(.repair(loglet.address(at: position), from: from, entries), to: group.logServers[position])
      }
    case .installing(let chain):
      // Ahead of the disk: what the chain says rests on the LogServers' disks.
      out.sendAhead(.setChain(chain, expected: change.expected), to: group.metaStore)
    }
  }

  // MARK: Answers

  mutating func onReport(_ report: TailReport, round: UInt64?, from position: Int, into out: inout Out) {
    guard let step = change?.step else { return }
    switch step {
    case .sealing:
      guard report.isSealed, change?.reports[position] == nil else { return }
    case .tails(let isSealed):
      guard round == change?.round || (isSealed && report.isSealed), change?.reports[position]?.isSealed != true
      else { return }
      if isSealed, !report.isSealed {
        // Some are sealed and some are not: this one is next. Ahead of the disk: a command.
        out.sendAhead(.seal(ending.address(at: position)), to: group.logServers[position])
        return
      }
    case .fetching, .repairing, .installing: return
    }
    change?.reports[position] = report
    proceed(at: position, into: &out)
  }

  /// Goes on where the present step is complete.
  ///
  /// - Parameter position: the LogServer whose answer came last, and which is therefore alive.
  private mutating func proceed(at position: Int?, into out: inout Out) {
    guard let change else { return }
    let reports = change.reports.compactMap { $0 }
    let tail = reports.map(\.localTail).max() ?? 0
    switch change.step {
    case .sealing(let found):
      guard reports.count >= group.configuration.sealQuorumSize else { return }
      if let found { conclude(found, at: position, into: &out) } else { enter(.tails(isSealed: true), into: &out) }
    case .tails(isSealed: true):
      guard reports.count >= group.configuration.tailQuorumSize else { return }
      repair(upTo: tail, reports, at: position, into: &out)
    case .tails(isSealed: false):
      if reports.contains(where: \.isSealed) { return enter(.sealing(tail: nil), into: &out) }
      guard reports.count >= group.configuration.tailQuorumSize, reports.contains(where: { $0.knownTail >= tail })
        || tail == 0
      else { return }
      if group.configuration.sealFirst { enter(.sealing(tail: tail), into: &out) } else {
        conclude(tail, at: position, into: &out)
      }
    case .repairing(let tail, _, _):
      guard reports.filter({ $0.localTail >= tail }).count >= group.configuration.majority else { return }
      conclude(tail, at: position, into: &out)
    case .fetching, .installing: return
    }
  }

  // MARK: Repair

  /// What lies below the tail and may have too few copies gets them, seal notwithstanding.
  private mutating func repair(upTo tail: UInt64, _ reports: [TailReport], at position: Int?, into out: inout Out) {
    let known = reports.map(\.knownTail).max() ?? 0
    let copies = reports.filter { $0.localTail == tail }.count
    guard group.configuration.repairOnSealedTail, known < tail, copies < group.configuration.majority else {
      return conclude(tail, at: position, into: &out)
    }
    enter(.fetching(tail: tail), into: &out)
  }

  private func shortest(_ reports: [TailReport?], below tail: UInt64) -> UInt64 {
    reports.compactMap { $0?.localTail }.min() ?? tail
  }

  mutating func onFetched(
    _ entries: [VirtualLogEntry], at from: UInt64, of loglet: LogletID, into out: inout Out
  ) {
    guard let change, loglet == ending.id, case .fetching(let tail) = change.step,
      from == shortest(change.reports, below: tail), from + UInt64(entries.count) >= tail
    else { return }
    enter(.repairing(tail: tail, from: from, entries), into: &out)
  }

  mutating func onRepaired(_ localTail: UInt64, of loglet: LogletID, from server: MachineID, into out: inout Out) {
    guard loglet == ending.id, let position = group.position(of: server), case .repairing = change?.step,
      let report = change?.reports[position], report.localTail < localTail
    else { return }
    change?.reports[position]?.localTail = localTail
    proceed(at: position, into: &out)
  }

  mutating func onForeignDisk(_ disk: UInt32, of loglet: LogletID, at server: MachineID) {
    guard loglet.whole == chain.last.id, let position = group.position(of: server) else { return }
    change?.disks[position] = disk
  }

  // MARK: The next loglet

  mutating func conclude(_ tail: UInt64, at position: Int?, into out: inout Out) {
    guard let change else { return }
    let ends = change.ends + [tail]
    guard ends.count == chain.last.stripeCount else {
      self.change?.ends = ends
      return enter(firstStep, into: &out)
    }
    let end = chain.last.start + chain.last.end(ofStripes: ends)
    guard let servers = change.servers else {
      self.change = nil
      useTail(end, into: &out)
      return
    }
    let loglet = Loglet(
      id: LogletID(version: chain.version + 1, creator: id), home: change.home, start: end, servers: servers,
      sequencer: group.logServers[sequencerPosition(among: servers, answering: position)],
      stripes: change.home == .striped ? stripeSequencers(among: servers, change.reports) : [], disks: change.disks)
    enter(.installing(chain.extended(with: loglet)), into: &out)
  }

  /// The LogServer of this app server, or else one that has just answered.
  private func sequencerPosition(among servers: ServerSet, answering position: Int?) -> Int {
    let own = logServer == nil ? nil : group.position(of: id)
    let candidates = [own, position].compactMap { $0 }.filter { servers.contains($0) }
    return candidates.first ?? group.logServers.indices.first { servers.contains($0) } ?? 0
  }
}

extension AppServer {
  /// As many stripes as LogServers have just answered: one that is down would keep the others from getting anywhere.
  private func stripeSequencers(among servers: ServerSet, _ reports: [TailReport?]) -> [MachineID] {
    let placed = group.logServers.indices.filter { servers.contains($0) }
    let alive = placed.filter { reports[$0] != nil }
    return (alive.isEmpty ? placed : alive).map { group.logServers[$0] }
  }
}

extension Reconfiguration.Step: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .sealing(let tail):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(tail)
    case .tails(let isSealed):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(isSealed)
    case .fetching(let tail):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(tail)
    case .repairing(let tail, let from, let entries):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(tail)
      fingerprinter.feed(from)
      fingerprinter.feed(entries)
    case .installing(let chain):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(chain)
    }
  }
}
