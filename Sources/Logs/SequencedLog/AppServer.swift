public import LogContract
import MachineContract
public import Primitives
import Quorums

/// An application server whose client library runs the log protocol: it gets positions from the sequencer, writes,
/// reads, fills unwritten positions and reconfigures the log. It has no durable state.
public struct AppServer: Equatable, Sendable {
  typealias Out = Outbox<SequencedMachine>

  public struct Append: Equatable, Sendable {
    let request: ClientRequest
    public let payload: Payload
    /// The log position granted to the append; nil until the sequencer has answered.
    public internal(set) var position: Int?

    var content: Content { .entry(request, payload) }
  }

  let group: SequencedGroup
  /// This server's index among the app servers.
  let number: Int
  var life = 0
  /// The newest layout (epoch and storage servers) that this server knows.
  public internal(set) var layout: Layout
  /// The appends in progress, oldest first.
  public internal(set) var appends: [Append] = []
  public internal(set) var reads: [Read] = []
  /// One proposal for each log position whose content this server is deciding, sorted by position.
  var proposals: [Proposal] = []
  /// With quorum writes: the highest Paxos round that this server has used or seen.
  public internal(set) var round = 0
  var reconfiguration: Reconfiguration?
  var detector = FailureDetector()
  var isHoleTimerArmed = false

  init(group: SequencedGroup, number: Int) {
    (self.group, self.number, layout) = (group, number, group.firstLayout)
  }

  var rules: SequencedConfiguration { group.rules }
  public var isReconfiguring: Bool { reconfiguration != nil }

  mutating func step(_ input: Input<SequencedMachine>, into out: inout Out) {
    var heard: MachineID?
    switch input {
    case .start(let incarnation):
      // Only Paxos ballots need the restart count (incarnation), and chain replication has no ballots.
      life = rules.isChain ? 0 : Int(incarnation)
      if incarnation > 0, group.runsItself { out.send(.getLayout(nil), to: group.layoutStore) }
    case .message(let message, let sender):
      heard = sender
      onMessage(message, from: sender, into: &out)
    case .timer(.hole):
      isHoleTimerArmed = false
      fillHoles(into: &out)
    case .timer(.retry): onRetry(into: &out)
    case .timer(.silence(let machine)): onSilence(of: machine, into: &out)
    case .invoke(.append(let request, let payload)): append(payload, for: ClientRequest(request, of: nil), into: &out)
    case .invoke(.read(let request, let from)): read(from: from, for: ClientRequest(request, of: nil), into: &out)
    case .invoke(.reconfigure(let suspect, let joiner)): reconfigure(suspecting: suspect, adding: joiner, into: &out)
    case .invoke(.trim(let end)): ask(layout.members, .trim(below: end), into: &out)
    case .persisted, .chosen: return
    }
    watchHoles(into: &out)
    if group.runsItself { watchPeers(heard: heard, into: &out) }
  }

  private mutating func onMessage(_ message: SequencedMessage, from sender: MachineID, into out: inout Out) {
    switch message {
    case .client(.append(let request, let payload)):
      append(payload, for: ClientRequest(request, of: sender), into: &out)
    case .client(.read(let request, let from)): read(from: from, for: ClientRequest(request, of: sender), into: &out)
    case .position(let request, let epoch, let position):
      if epoch == layout.epoch { onPosition(position, for: request, into: &out) }
    case .tail(let request, let epoch, let tail):
      if epoch == layout.epoch { onTail(tail, for: request, into: &out) }
    case .over(let epoch): onRefusal(by: epoch, into: &out)
    case .idle(let epoch):
      if epoch == layout.epoch, group.runsItself { reconfigure(into: &out) }
    case .answer(let epoch, let answer):
      if epoch == layout.epoch { onAnswer(answer, from: group.place(of: sender), into: &out) }
      if epoch == layout.epoch + 1 { onSealAnswer(answer, from: group.place(of: sender), into: &out) }
    case .layout(let request, let current):
      if let request { confirmEpoch(for: request) }
      adopt(current, into: &out)
      if let request { fetchEntries(for: request, into: &out) }
    case .join(let current):
      adopt(current, into: &out)
      if current.epoch == layout.epoch { reconfigure(adding: group.place(of: sender), into: &out) }
    case .client, .next, .askTail, .request, .copy, .getLayout, .putLayout: break
    }
  }

  private mutating func onAnswer(_ answer: StorageAnswer, from server: Int, into out: inout Out) {
    switch answer {
    case .written(let position, let rank, let request):
      guard let content = proposals.first(where: { $0.position == position })?.content, content.request == request
      else { return }
      onCell(Cell(content: content, rank: rank, promised: rank), at: position, of: server, into: &out)
    case .holds(let position, let cell): onCell(cell, at: position, of: server, into: &out)
    case .cells(let position, let cells): onCells(cells, from: position, of: server, into: &out)
    case .trimmed(let end):
      // Drop appends at trimmed positions without answering them: it is unknown whether their entries were stored.
      proposals.removeAll { $0.position < end }
      appends.removeAll { $0.position ?? end < end }
      advanceReads(trimmed: end, into: &out)
    case .sealed(let epoch): onRefusal(by: epoch, into: &out)
    case .otherDisk: if rules.isChain, group.runsItself { reconfigure(into: &out) }
    case .sealedAt, .fetched, .copied: break
    }
  }

  // MARK: Appends

  private mutating func append(_ payload: Payload, for request: ClientRequest, into out: inout Out) {
    guard !appends.contains(where: { $0.request == request }) else { return }
    appends.append(Append(request: request, payload: payload))
    askForPosition(request, into: &out)
  }

  func askForPosition(_ request: ClientRequest, into out: inout Out) {
    out.send(.next(request, epoch: layout.epoch, start: layout.start), to: group.sequencer(of: layout.epoch))
  }

  private mutating func onPosition(_ position: Int, for request: ClientRequest, into out: inout Out) {
    guard let index = appends.firstIndex(where: { $0.request == request && $0.position == nil }) else { return }
    appends[index].position = position
    // If this server is already filling the position for a read, let that fill's outcome decide the append too.
    if !isDeciding(position) { propose(appends[index].content, at: position, into: &out) }
  }

  /// Handles a log position's final content: an append there is acknowledged or retried, and waiting reads continue.
  mutating func decide(_ content: Content, at position: Int, into out: inout Out) {
    let index = UInt64(position + 1)
    if detector.retries != nil { detector.retries = 0 }
    out.observe(detail: .committed(index: index, epoch: UInt64(layout.epoch), entry: content.digest))
    for append in appends where append.position == position && append.content == content {
      out.observe(detail: .acknowledged(request: append.request.number, index: index, entry: content.digest))
      if let client = append.request.client {
        out.send(.client(.appended(request: append.request.number, index: index)), to: client)
      }
    }
    appends.removeAll { $0.position == position && $0.content == content }
    giveUp(position, into: &out)
    for read in reads.indices { reads[read].learn(content, at: position) }
    advanceReads(into: &out)
  }

  /// Requests a new position for any append whose position was taken by other content.
  mutating func giveUp(_ position: Int, into out: inout Out) {
    for index in appends.indices where appends[index].position == position {
      appends[index].position = nil
      askForPosition(appends[index].request, into: &out)
    }
  }

  // MARK: Layouts

  mutating func onRefusal(by epoch: Int, into out: inout Out) {
    guard epoch > layout.epoch else { return }
    if group.runsItself { detector.isRefused = true }
    out.send(.getLayout(nil), to: group.layoutStore)
  }

  private mutating func adopt(_ newer: Layout, into out: inout Out) {
    guard newer.epoch > layout.epoch else { return }
    let former = layout.epoch
    (layout, proposals, reconfiguration) = (newer, [], nil)
    startWatchingAnew(into: &out)
    for index in appends.indices {
      // A position that stays valid in the new epoch may be partly written. Finish it, or a retry could duplicate it.
      if let position = appends[index].position, rules.settlePosition, !layout.voids(position, of: former) {
        complete(position, into: &out)
      } else {
        appends[index].position = nil
        askForPosition(appends[index].request, into: &out)
      }
    }
    for index in reads.indices {
      reads[index].forgetEpoch()
      askForTail(reads[index], into: &out)
    }
  }

  func ask(_ members: [Layout.Member], _ request: StorageRequest, in epoch: Int? = nil, into out: inout Out) {
    for member in members {
      out.send(.request(epoch: epoch ?? layout.epoch, disk: member.disk, request), to: group.machine(member.server))
    }
  }
}

extension AppServer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: life, round, appends.count, then: layout)
    for append in appends {
      fingerprinter.feed(numbers: append.position ?? -1, then: append.request)
      fingerprinter.feed(append.payload)
    }
    fingerprinter.feed(reads)
    fingerprinter.feed(proposals)
    fingerprinter.feed(reconfiguration)
    fingerprinter.feed(detector)
    fingerprinter.feed(isHoleTimerArmed)
  }
}
