import LogContract
import MachineContract
public import Primitives
import Quorums

/// An app server: the client layer of the virtual log and a learner, and with converged placement a LogServer.
///
/// Owner: the machine that it is. Everything but its LogServer is soft state: it asks the MetaStore for the chain and
/// the loglets for their entries again.
public struct AppServer: Equatable, Sendable, Fingerprintable {
  typealias Out = Outbox<VirtualLogMachine>
  typealias Message = VirtualLogMessage

  public let id: MachineID
  public let group: VirtualLogGroup
  public internal(set) var logServer: LogServer?

  /// As the MetaStore told it last.
  public internal(set) var chain: VirtualLogChain
  /// The last loglet of the chain takes no appends any more: only a newer chain helps, or a reconfiguration.
  public internal(set) var isStale = false
  /// In the order in which they were asked.
  public internal(set) var appends: [PendingAppend] = []
  public internal(set) var reads: [PendingRead] = []
  var tailCheck: TailCheck?
  /// The log of another protocol, where loglets are in one.
  var shared = SharedLog(incarnation: 0)
  /// Counts questions for the tail, so that an answer to an earlier one is told apart.
  var round: UInt64
  public internal(set) var change: Reconfiguration?
  public internal(set) var learner = Learner()
  /// Positions below it are not needed any more, as far as this app server was told.
  var trimGoal: UInt64 = 0
  /// Moves closed segments to the backup store, because it closed one.
  var archives = false
  public internal(set) var edit: ChainEdit?
  /// Both timers are armed.
  var isWaiting = false

  init(id: MachineID, group: VirtualLogGroup, logServer: LogServer?) {
    (self.id, self.group, self.logServer) = (id, group, logServer)
    chain = group.firstChain
    round = 0
  }

  // MARK: Inputs

  mutating func step(_ input: Input<VirtualLogMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation): onStart(incarnation, into: &out)
    case .message(let message, let sender): onMessage(message, from: sender, into: &out)
    case .persisted(let write): logServer?.onPersisted(write, into: &out)
    case .timer(.retry): onRetryTimer(into: &out)
    case .timer(.reconfigure): onReconfigureTimer(into: &out)
    case .timer(.resend(let loglet)): logServer?.onResendTimer(loglet, into: &out)
    case .timer(.replica): break
    case .chosen: preconditionFailure("a virtual log leaves nothing open")
    case .invoke(let operation): onOperation(operation, into: &out)
    }
    takeOwnAnswers(into: &out)
    keepTime(into: &out)
  }

  /// A client that comes up knows the first chain only, which may be old.
  private mutating func onStart(_ incarnation: UInt32, into out: inout Out) {
    logServer?.onStart(incarnation, into: &out)
    guard incarnation > 0 else { return }
    // Answers to an earlier life's questions must not count.
    round = UInt64(incarnation) << 32
    shared = SharedLog(incarnation: incarnation)
    askForChain(into: &out)
  }

  private mutating func onMessage(_ message: Message, from sender: MachineID, into out: inout Out) {
    if logServer?.onMessage(message, from: sender, into: &out) == true { return }
    switch message {
    case .client(.append(let request, let payload)): append(payload, request, for: sender, into: &out)
    case .client(.read(let request, let position)): read(request, from: position, for: sender, into: &out)
    case .appended(let loglet, let request, let position):
      onAppended(request, at: position, of: loglet, into: &out)
    case .refused(let loglet, let request): onRefused(request, by: loglet, into: &out)
    case .tail(let loglet, let report, let round): onTail(report, of: loglet, round: round, from: sender, into: &out)
    case .entries(let loglet, let from, let entries, let knownTail):
      onEntries(entries, at: from, of: loglet, knownTail: knownTail, into: &out)
    case .trimmed(let loglet, let before): onTrimmed(loglet, before: before, into: &out)
    case .repaired(let loglet, let tail): onRepaired(tail, of: loglet, from: sender, into: &out)
    case .foreignDisk(let loglet, let disk): onForeignDisk(disk, of: loglet, at: sender)
    case .shared(let message): onShared(message, from: sender, into: &out)
    case .backedUp(let loglet): onBackedUp(loglet, into: &out)
    case .chain(let chain, _): onChain(chain, into: &out)
    // Only clients, LogServers and the MetaStore are told these.
    case .client, .replica, .append, .store, .stored, .seal, .tailQuery, .read, .repair, .trim, .backUp,
      .getChain, .setChain:
      break
    }
  }

  private mutating func onOperation(_ operation: VirtualLogOperation, into out: inout Out) {
    switch operation {
    case .append(let request, let payload): append(payload, request, for: nil, into: &out)
    case .read(let request, let position): read(request, from: position, for: nil, into: &out)
    case .learn: learn(into: &out)
    case .reconfigure(let servers): reconfigure(on: servers, into: &out)
    case .move(let home): reconfigure(on: nil, to: home, into: &out)
    case .trim(let index): trim(before: index, into: &out)
    }
  }

  /// What the sequencer on this machine answers takes no message.
  private mutating func takeOwnAnswers(into out: inout Out) {
    while let answers = logServer?.ownAnswers, !answers.isEmpty {
      logServer?.ownAnswers = []
      for answer in answers { onMessage(answer, from: id, into: &out) }
    }
  }

  // MARK: The chain

  mutating func onChain(_ newer: VirtualLogChain, into out: inout Out) {
    guard newer.version > chain.version else { return }
    chain = newer
    isStale = false
    out.observe(.adoptedEpoch(chain.version))
    // Another's chain, or the own one: either way this change is over.
    if let change, change.expected < chain.version {
      if group.configuration.loglet == .backup, change.servers != nil { archives = true }
      self.change = nil
    }
    if let edit, edit.expected < chain.version { self.edit = nil }
    learner.skip(to: chain.start)
    restartTailCheck(into: &out)
    settleAppends(into: &out)
    learnFurther(into: &out)
    editChain(into: &out)
  }

  /// The last loglet refuses: the chain may have moved on.
  mutating func becomeStale(into out: inout Out) {
    guard !isStale else { return }
    isStale = true
    askForChain(into: &out)
  }

  private func askForChain(into out: inout Out) {
    // Ahead of the disk: a question.
    out.sendAhead(.getChain, to: group.metaStore)
  }

  // MARK: Time

  /// An answer of the log under loglets.
  public var awaitsSharedLog: Bool { !shared.waiting.isEmpty }

  private var isBusy: Bool {
    !appends.isEmpty || !reads.isEmpty || change != nil || edit != nil || learner.goal > learner.end
      || awaitsSharedLog
  }

  /// Long against a round of messages.
  private static var retryTimeout: DurationRange { .exactly(.milliseconds(100)) }

  private func armReconfigureTimer(into out: inout Out) {
    out.arm(.reconfigure, after: .exactly(.milliseconds(Int64(group.configuration.reconfigTimeout))))
  }

  private mutating func keepTime(into out: inout Out) {
    guard isBusy != isWaiting else { return }
    isWaiting = isBusy
    if isWaiting {
      out.arm(.retry, after: Self.retryTimeout)
      armReconfigureTimer(into: &out)
    } else {
      out.disarm(.retry)
      out.disarm(.reconfigure)
    }
  }

  /// Something was answered, so the loglet works.
  func noteProgress(into out: inout Out) {
    if isWaiting { armReconfigureTimer(into: &out) }
  }

  private mutating func onRetryTimer(into out: inout Out) {
    out.arm(.retry, after: Self.retryTimeout)
    if isStale { askForChain(into: &out) }
    repeatShared(into: &out)
    repeatAppends(into: &out)
    repeatTailCheck(into: &out)
    repeatChange(into: &out)
    repeatEdit(into: &out)
    askForEntries(ofAll: true, into: &out)
  }

  /// Whatever it is that does not answer, another loglet will (roll forward).
  private mutating func onReconfigureTimer(into out: inout Out) {
    armReconfigureTimer(into: &out)
    if !appends.isEmpty || !reads.isEmpty { reconfigure(on: nil, into: &out) }
  }

  /// Sends to every LogServer of a loglet, for each of its stripes.
  func toServers(of loglet: Loglet, into out: inout Out, _ message: (LogletAddress) -> Message) {
    for stripe in 0..<loglet.stripeCount {
      let native = loglet.stripe(stripe)
      for position in group.logServers.indices where native.servers.contains(position) {
        // Ahead of the disk: questions and commands of the client layer rest on no write of this machine.
        out.sendAhead(message(native.address(at: position)), to: group.logServers[position])
      }
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(logServer)
    fingerprinter.feed(chain)
    fingerprinter.feed(isStale)
    fingerprinter.feed(appends)
    fingerprinter.feed(reads)
    fingerprinter.feed(tailCheck)
    fingerprinter.feed(shared)
    fingerprinter.feed(round)
    fingerprinter.feed(change)
    fingerprinter.feed(learner)
    fingerprinter.feed(trimGoal)
    fingerprinter.feed(archives)
    fingerprinter.feed(edit)
    fingerprinter.feed(isWaiting)
  }
}
