import LogContract
import MachineContract
import Primitives
import Quorums

/// The sequencer of one loglet: assigns positions and counts copies. Soft state only: a restart forgets it, and then
/// nobody orders for the loglet again.
struct Sequencer: Equatable, Sendable, Fingerprintable {
  /// A position that is not committed.
  struct Outstanding: Equatable, Sendable, Fingerprintable {
    let position: UInt64
    let request: AppendID
    /// The app server that asked.
    let asker: MachineID
    var copies = ServerSet()

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(position)
      fingerprinter.feed(request)
      fingerprinter.feed(asker)
      fingerprinter.feed(copies)
    }
  }

  let loglet: Loglet
  var next: UInt64 = 0
  /// In the order of their positions.
  var outstanding: [Outstanding] = []
  /// Behind the last committed position.
  var knownTail: UInt64 = 0
  /// Where each append stands, for repeats. Follows from the copy on the same machine, so it is not fed.
  var positions: [AppendID: UInt64] = [:]
  /// LogServers that say the loglet is sealed.
  var sealed = ServerSet()

  init(_ loglet: Loglet) { self.loglet = loglet }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(loglet)
    fingerprinter.feed(next)
    fingerprinter.feed(outstanding)
    fingerprinter.feed(knownTail)
    fingerprinter.feed(sealed)
  }
}

extension LogServer {
  /// What is not committed by then is sent again: long against a store and its answer.
  private static var resendTimeout: DurationRange { .exactly(.milliseconds(50)) }

  private func sequencer(of loglet: LogletID) -> Int? { sequencers.firstIndex { $0.loglet.id == loglet } }

  // MARK: Ordering

  mutating func onAppend(
    _ entry: VirtualLogEntry, to loglet: Loglet, for asker: MachineID, into out: inout Out
  ) {
    if loglet.home == .striped { return deal(entry, of: loglet, for: asker, into: &out) }
    guard let own = group.position(of: id), let sequencer = sequencer(of: loglet.id) ?? begin(loglet, into: &out)
    else { return answer(.refused(loglet.id, entry.request), to: asker, into: &out) }
    let isSealed = memory[loglet.id]?.isSealed == true
    if isRepeat(entry.request, of: sequencers[sequencer], isSealed, asker, into: &out) { return }
    // What its own LogServer refuses could not be sent again.
    if isSealed {
      return answer(.refused(loglet.id, entry.request), to: asker, into: &out)
    }
    let position = sequencers[sequencer].next
    sequencers[sequencer].next += 1
    sequencers[sequencer].positions[entry.request] = position
    sequencers[sequencer].outstanding.append(
      Sequencer.Outstanding(position: position, request: entry.request, asker: asker))
    let outcome = store([entry], at: position, of: loglet.address(at: own), into: &out)
    send([entry], at: position, of: sequencer, into: &out)
    out.arm(.resend(loglet.id), after: Self.resendTimeout)
    switch outcome {
    case .ok:
      guard !group.configuration.fsync else { break }
      noteOwnCopy(of: loglet.id, from: position, through: position + 1, into: &out)
    case .isSealed, .gap, .conflict: onStored(outcome, of: loglet.id, from: id, into: &out)
    }
    commit(loglet.id, into: &out)
  }

  /// A loglet that is not empty on the sequencer's own disk has been ordered before, by an earlier life; the first
  /// position waits for that disk, so that there is no other trace of an earlier life.
  private mutating func begin(_ loglet: Loglet, into out: inout Out) -> Int? {
    guard loglet.sequencer == id, let own = group.position(of: id), memory.disk == loglet.disks[own] else { return nil }
    if let copy = memory[loglet.id] {
      guard !copy.isSealed, copy.isEmpty || group.configuration.sequencerReincarnation == .reset else { return nil }
    }
    sequencers.append(Sequencer(loglet))
    // Of a stripe nobody outside hears: the dealer tells of the loglet as a whole.
    if loglet.id.stripe == nil { out.observe(.becameLeader(epoch: loglet.id.version)) }
    return sequencers.count - 1
  }

  /// An append that was ordered before is answered when it is committed, or at once if it is. A loglet that is being
  /// sealed may never commit it: then it is refused like a new one.
  private mutating func isRepeat(
    _ request: AppendID, of sequencer: Sequencer, _ isSealed: Bool, _ asker: MachineID, into out: inout Out
  ) -> Bool {
    guard group.configuration.requestIds, let position = sequencer.positions[request] else { return false }
    if sequencer.outstanding.contains(where: { $0.position == position }) { return !isSealed }
    answer(.appended(sequencer.loglet.id, request, position: position), to: asker, into: &out)
    return true
  }

  private mutating func send(
    _ entries: [VirtualLogEntry], at from: UInt64, of sequencer: Int,
    unlessAt holders: ServerSet = ServerSet(), into out: inout Out
  ) {
    let loglet = sequencers[sequencer].loglet
    for position in group.logServers.indices where loglet.servers.contains(position) && !holders.contains(position) {
      if group.logServers[position] != id { send(entries, at: from, of: sequencer, to: position, into: &out) }
    }
  }

  private mutating func send(
    _ entries: [VirtualLogEntry], at from: UInt64, of sequencer: Int, to position: Int, into out: inout Out
  ) {
    let (loglet, knownTail) = (sequencers[sequencer].loglet, sequencers[sequencer].knownTail)
    let server = group.logServers[position]
    let store = VirtualLogMessage.store(loglet.address(at: position), from: from, entries, knownTail: knownTail)
    // The first position waits for the own disk (`begin`). Later ones need not: the own copy is counted when it is
    // durable, like any other.
    if from == 0 { out.send(store, to: server) } else { out.sendAhead(store, to: server) }
  }

  // MARK: Counting

  mutating func onStored(_ outcome: StoreOutcome, of loglet: LogletID, from server: MachineID, into out: inout Out) {
    guard let sequencer = sequencer(of: loglet), let position = group.position(of: server) else { return }
    switch outcome {
    case .ok(let from, let through):
      count(position, from: from, through: through, of: sequencer)
      commit(loglet, into: &out)
    case .isSealed:
      sequencers[sequencer].sealed.insert(position)
      if sequencers[sequencer].sealed.count >= group.configuration.majority { close(sequencer, into: &out) }
    case .gap(let localTail): fill(localTail, at: position, of: sequencer, into: &out)
    case .conflict: close(sequencer, into: &out)
    }
  }

  mutating func noteOwnCopy(of loglet: LogletID, from: UInt64, through: UInt64, into out: inout Out) {
    guard let sequencer = sequencer(of: loglet), let own = group.position(of: id) else { return }
    count(own, from: group.configuration.inOrderStore ? 0 : from, through: through, of: sequencer)
    commit(loglet, into: &out)
  }

  private mutating func count(_ server: Int, from: UInt64, through: UInt64, of sequencer: Int) {
    for index in sequencers[sequencer].outstanding.indices {
      let position = sequencers[sequencer].outstanding[index].position
      if position >= from, position < through { sequencers[sequencer].outstanding[index].copies.insert(server) }
    }
  }

  /// Commits in order, unless positions are stored out of order too: then each is committed by its own copies.
  private mutating func commit(_ loglet: LogletID, into out: inout Out) {
    guard let sequencer = sequencer(of: loglet) else { return }
    var index = 0
    while index < sequencers[sequencer].outstanding.count {
      let candidate = sequencers[sequencer].outstanding[index]
      guard candidate.copies.count >= group.configuration.storeQuorumSize else {
        if group.configuration.inOrderStore { break }
        index += 1
        continue
      }
      sequencers[sequencer].outstanding.remove(at: index)
      sequencers[sequencer].knownTail = max(sequencers[sequencer].knownTail, candidate.position + 1)
      announce(candidate, of: sequencers[sequencer].loglet, into: &out)
    }
    raiseKnownTail(of: loglet, to: sequencers[sequencer].knownTail)
    if sequencers[sequencer].outstanding.isEmpty { out.disarm(.resend(loglet)) }
  }

  private mutating func announce(_ committed: Sequencer.Outstanding, of loglet: Loglet, into out: inout Out) {
    if loglet.id.stripe == nil, let entry = memory[loglet.id]?[committed.position] {
      let index = loglet.start + committed.position + 1
      out.observe(detail: .committed(index: index, epoch: loglet.id.version, entry: entry.payload.fingerprint))
    }
    answer(
      .appended(loglet.id, committed.request, position: committed.position), to: committed.asker, into: &out)
  }

  // MARK: Repeating, and the end

  mutating func onResendTimer(_ loglet: LogletID, into out: inout Out) {
    guard let sequencer = sequencer(of: loglet), let copy = memory[loglet],
      let first = sequencers[sequencer].outstanding.first
    else { return }
    out.arm(.resend(loglet), after: Self.resendTimeout)
    let run = copy.run(from: first.position, to: copy.tail)
    send(run, at: first.position, of: sequencer, unlessAt: first.copies, into: &out)
  }

  /// A LogServer lags: it gets everything from its tail on. What it lacks of the part that was trimmed it may skip.
  private mutating func fill(_ localTail: UInt64, at server: Int, of sequencer: Int, into out: inout Out) {
    let loglet = sequencers[sequencer].loglet
    guard let copy = memory[loglet.id], localTail < copy.tail else { return }
    if localTail < copy.trimmed {
      // Ahead of the disk: what is trimmed here was committed everywhere.
      out.sendAhead(.trim(loglet.address(at: server), before: copy.trimmed), to: group.logServers[server])
    }
    let from = max(localTail, copy.trimmed)
    send(copy.run(from: from, to: copy.tail), at: from, of: sequencer, to: server, into: &out)
  }

  /// No majority will store anything more.
  private mutating func close(_ sequencer: Int, into out: inout Out) {
    let closed = sequencers.remove(at: sequencer)
    out.disarm(.resend(closed.loglet.id))
    for outstanding in closed.outstanding {
      answer(.refused(closed.loglet.id, outstanding.request), to: outstanding.asker, into: &out)
    }
  }

  /// Ahead of the own disk: what it tells rests on the copies of a quorum, or promises nothing.
  mutating func answer(_ message: VirtualLogMessage, to asker: MachineID, into out: inout Out) {
    if asker == id { ownAnswers.append(message) } else { out.sendAhead(message, to: asker) }
  }
}
