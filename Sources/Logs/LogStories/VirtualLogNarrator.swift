import LogContract
import MachineContract
import Primitives
import Text
import VirtualLog

/// Positions are those of the virtual log, counted from 1, as clients and the picture count them.
struct VirtualLogNarrator: LogNarrator {
  typealias M = VirtualLogMachine
  typealias Step = ReplicaStep<M>

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart {
    switch machine {
    case .appServer(let server): activeLogServer(of: server) == nil ? .uses : .ordersAndStores
    case .logServer: .ordersAndStores
    case .metaStore: .keepsMetadata
    case .backupStore: .stores
    case .replica(let replica): host(of: replica)?.part(of: replica) ?? .stores
    }
  }

  func state(of machine: M) -> ReplicaState {
    switch machine {
    case .appServer(let server):
      let last = server.chain.last
      let doing = server.change.map { [words(for: $0.step)] } ?? (server.isStale ? ["awaits new chain"] : [])
      if let logServer = activeLogServer(of: server) { return state(of: logServer, last.id, doing) }
      return ReplicaState("app server", [words(for: last.id)] + doing, epoch: last.id.version)
    case .logServer(let server): return state(of: server, nil, [])
    case .metaStore(let store):
      let last = store.chain.last
      return ReplicaState("MetaStore", [words(for: last.id), "starts at \(last.start + 1)"], epoch: last.id.version)
    case .backupStore(let store): return ReplicaState("backup store", [counted(store.memory.copies.count, "loglet")])
    case .replica(let replica):
      var state = host(of: replica)?.state(of: replica) ?? ReplicaState("replica")
      state.isHost = true
      return state
    }
  }

  /// Nil while the newest loglet that it knows of is in the log of another protocol.
  private func activeLogServer(of server: AppServer) -> LogServer? {
    let last = server.chain.last
    let storesNewer = server.logServer?.memory.copies.contains { $0.id.version > last.id.version } == true
    return last.home != .sharedLog || storesNewer ? server.logServer : nil
  }

  /// - Parameter known: the last loglet in the chain of the app server around the LogServer.
  private func state(of server: LogServer, _ known: LogletID?, _ doing: [String]) -> ReplicaState {
    let loglets = server.memory.copies.map(\.id) + server.ordered.map(\.id) + [known].compactMap { $0 }
    guard let newest = loglets.max(by: { $0.version < $1.version })?.whole else { return ReplicaState("LogServer") }
    let isSealed = server.memory.copies.contains { $0.id.whole == newest && $0.isSealed }
    let isOrderer = !isSealed && server.ordered.contains { $0.id.whole == newest }
    return ReplicaState(
      isOrderer ? "sequencer" : "LogServer", [words(for: newest)] + (isSealed ? ["sealed"] : []) + doing,
      epoch: newest.version, isOrderer: isOrderer)
  }

  func timeout(_ timer: VirtualLogTimer, of machine: M) -> String? {
    switch timer {
    case .reconfigure: return "reconfiguration timeout"
    case .retry, .resend: return nil
    case .replica(let timer):
      guard case .replica(let replica) = machine else { return nil }
      return host(of: replica)?.timeout(.init(resizing: timer), of: replica)
    }
  }

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .client(let message): label(ofClient: message)
    case .shared(let message): label(ofShared: message)
    case .replica(let message): label(ofHosted: message)
    case .append(let loglet, let entry): MessageLabel(.data, "append \(words(for: [entry])) to \(short(loglet.id))")
    case .appended(let loglet, _, _): MessageLabel(.data, "committed in \(short(loglet))")
    case .refused(let loglet, _): MessageLabel(.control, "\(short(loglet)) refuses")
    case .store(_, _, let entries, _): MessageLabel(.data, "store \(words(for: entries))")
    case .stored(_, .ok): MessageLabel(.data, "stored")
    case .stored(_, .isSealed): MessageLabel(.control, "not stored: sealed")
    case .stored(_, .gap): MessageLabel(.data, "not stored: gap")
    case .stored(_, .conflict): MessageLabel(.control, "not stored: conflict")
    case .seal(let address): MessageLabel(.control, "seal \(short(address.id))")
    case .tailQuery(let address, _): MessageLabel(.control, "check tail of \(short(address.id))")
    case .tail(_, let report, _):
      MessageLabel(
        .control, "\(report.isSealed ? "sealed" : "open"), \(counted(Int(report.localTail), "entry", "entries"))")
    case .read(let address, _, _): MessageLabel(.data, "read \(short(address.id))")
    case .entries(_, _, let entries, _): MessageLabel(.data, "entries \(words(for: entries))")
    case .trimmed: MessageLabel(.data, "already trimmed")
    case .repair(_, _, let entries): MessageLabel(.data, "repair \(words(for: entries))")
    case .repaired: MessageLabel(.data, "repaired")
    case .foreignDisk: MessageLabel(.control, "disk was replaced")
    case .trim(let address, _): MessageLabel(.control, "trim \(short(address.id))")
    case .backUp(_, _, let entries): MessageLabel(.data, "back up \(words(for: entries))")
    case .backedUp: MessageLabel(.data, "backed up")
    case .getChain: MessageLabel(.control, "get the chain")
    case .setChain(let chain, let expected):
      MessageLabel(.control, chain.last.id.version > expected ? "add \(words(for: chain.last.id))" : "edit the chain")
    case .chain(let chain, .current): MessageLabel(.control, "chain ends in \(words(for: chain.last.id))")
    case .chain(_, .installed): MessageLabel(.control, "chain installed")
    case .chain(_, .conflict): MessageLabel(.control, "chain has changed")
    }
  }

  func events(in step: Step) -> [LogEvent] {
    switch (step.before, step.after) {
    case (.replica(let replica), _): hostedEvents(in: step, of: replica)
    case (.metaStore(let before), .metaStore(let after)): chainChange(step, before.chain, after.chain)
    case (.backupStore(let before), .backupStore(let after)): backup(step, before.memory, after.memory)
    // An app server decides before its own LogServer acts on the decision.
    case (.appServer, _), (.logServer, _), (.metaStore, _), (.backupStore, _):
      appServerEvents(in: step) + logServerEvents(in: step)
    }
  }

  // MARK: The MetaStore and the backup store

  private func chainChange(_ step: Step, _ old: VirtualLogChain, _ new: VirtualLogChain) -> [LogEvent] {
    guard case .message(.setChain(let asked, let expected), let sender) = step.input else { return [] }
    let (own, last) = (name(step.id), new.last)
    // A repeat of the write that has succeeded.
    guard asked.segments != old.segments else { return [] }
    guard new.version > old.version else {
      return [step.event(.fence, "\(own) rejects the chain of \(name(sender)), because another change came first.")]
    }
    guard expected == old.version else {
      let sentence = "\(own) takes the chain of \(name(sender)), although that overwrites another change."
      return [step.event(.segment, sentence, isUnsafe: true)]
    }
    if last.id != old.last.id {
      let place = last.home == .sharedLog ? "in the shared log" : "ordered by \(name(last.sequencer))"
      let sentence = "\(own) adds \(words(for: last.id)) to the chain, from position \(last.start + 1), \(place)."
      return [step.event(.segment, sentence)]
    }
    guard let gone = old.segments.first(where: { new.segment(of: $0.loglet.id) == nil }) else { return [] }
    let loglet = words(for: gone.loglet.id)
    return new.segments.count < old.segments.count
      ? [step.event(.truncation, "\(own) drops \(loglet) from the chain, because it is trimmed.")]
      : [step.event(.segment, "\(own) sends readers of \(loglet) to the backup store from now on.")]
  }

  private func backup(_ step: Step, _ before: LogServerStore, _ after: LogServerStore) -> [LogEvent] {
    guard before != after, case .message(let message, _) = step.input else { return [] }
    guard case .backUp(_, _, let entries) = message else { return trim(step) }
    return [step.event(.segment, "\(name(step.id)) stores \(words(for: entries)), so that the chain can point to it.")]
  }

  // MARK: Words

  func words(for entries: [VirtualLogEntry]) -> String { list(entries: entries.map(\.payload)) }

  /// `loglet 2`, `stripe 1 of loglet 2`.
  func words(for loglet: LogletID) -> String {
    (loglet.stripe.map { "stripe \($0.number + 1) of " } ?? "") + "loglet \(loglet.version)"
  }

  private func short(_ loglet: LogletID) -> String {
    loglet.stripe.map { "stripe \($0.number + 1)" } ?? words(for: loglet)
  }

  private func words(for step: Reconfiguration.Step) -> String {
    switch step {
    case .sealing: "sealing"
    case .tails: "finding the end"
    case .fetching, .repairing: "repairing"
    case .installing: "adding a loglet"
    }
  }
}
