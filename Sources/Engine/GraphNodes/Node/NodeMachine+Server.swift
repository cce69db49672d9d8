import MachineContract
import Primitives
import ProgressGraph

/// The server of a workflow engine, which stores starts, signals and timer firings without a worker.
///
/// It is no machine of its own, so it costs a run nothing until the worker stops. From then on the machine's last state
/// stands for what the server knows, and a restart takes over the part of it that the journal does not have.
extension NodeMachine {
  var hasServer: Bool { @inline(__always) get { node.attemptKeeper == .server && deployment.rules > .release5 } }

  /// Any engine keeps a replacement together with the start that has caused it.
  var keepsStateOutsideJournal: Bool { hasServer || node.work == .durable && node.busy == .replace }

  /// The triggers of the runs that are accepted, although no journal may have them yet.
  public var storedStarts: [UInt64] {
    guard hasServer else { return [] }
    let starting = (units.all + server.orphans).filter(\.isStarting).map(\.trigger)
    return (starting + inbox.arrivals + server.starts).filter(\.isStored).map(\.work.trigger)
  }

  func serverTakes(_ input: Input<LabMachine>) -> Bool {
    guard hasServer else { return false }
    switch input {
    case .message(.node(.request), _), .message(.node(.signal), _), .invoke(.trigger), .invoke(.signal): return true
    case .timer(.node(.alarm(_, _, let step))): return !graph[step].verb.awaitedSignals.isEmpty
    case .timer(.node(.memory)), .timer(.node(.within)): return true
    case .start, .message, .timer, .persisted, .chosen, .invoke: return false
    }
  }

  // MARK: The worker leaves and returns

  func noteWorker(_ state: ProcessState, into out: inout LabOutbox) {
    guard hasServer, state != server.worker else { return }
    server.worker = state
    guard state == .stopped else {
      handOverSignals(into: &out)
      return handOverStarts(into: &out)
    }
    for run in units.handles(where: { !$0.isStrand && $0.phase != .trying }) { takeCharge(of: run, into: &out) }
  }

  /// Does what the server would have done by now, and otherwise leaves to the run's first steps.
  private func takeCharge(of run: UnitHandle, into out: inout LabOutbox) {
    if units[run].isStarting {
      guard units[run].trigger.isRequest else { return }
      if !units[run].trigger.isStored { out.observe(.accepted(units[run].work)) }
      units[run].trigger.markAsStored()
    }
    noteDelay(of: units[run].trigger)
    guard !units[run].hasReplied, units[run].trigger.replyTo == nil,
      let text = graph.serverReply(of: units[run].work.handler)
    else { return }
    note(answer: text, run)
    answer(run, nil, into: &out)
  }

  func handOverSignals(into out: inout LabOutbox) {
    guard phase != .recovering else { return }
    for signal in exchange(&server.signals, with: []) { receive(stored: signal, into: &out) }
    releaseAlarms(into: &out)
  }

  func handOverStarts(into out: inout LabOutbox) {
    guard isWorkerReady else { return }
    for start in exchange(&server.starts, with: []) { admit(start, into: &out) }
  }

  var isWorkerReady: Bool { server.worker == .serving && phase != .recovering }

  // MARK: Starts

  @inline(never)
  func store(start: consuming Arrival, into out: inout LabOutbox) {
    // Until the journal is read, it is unknown which runs exist.
    guard phase != .recovering else { return server.starts.append(start) }
    if joinsRun(&start, into: &out) || resolvesStoredStart(&start, into: &out) { return }
    promise(&start, into: &out)
    server.starts.append(start)
  }

  /// Binds a start that has to wait to its run. The server confirms it, so it must survive every crash from here on.
  func promise(_ start: inout Arrival, isOwnRun: Bool = true, into out: inout LabOutbox) {
    guard !start.isStored else { return }
    start.markAsStored()
    let isNew = isOwnRun && server.promisedRuns.insert(start.identity)
    guard hasServer, start.isRequest else { return }
    if isNew {
      out.observe(.accepted(start.work))
      noteDelay(of: start)
    }
    guard let text = graph.serverReply(of: start.work.handler) else { return }
    answer(callersOf: start, nil, text: text, into: &out)
    start.waiters = SmallList()
  }

  // MARK: Crashes

  /// What the engine still has when this machine restarts.
  var serverAfterCrash: EngineServer {
    var kept = server
    kept.starts = inbox.arrivals.filter(survivesCrash).map(disconnected) + server.starts
    // A replay finds out by itself that a deadline has passed.
    kept.heldAlarms.removeAll { if case .within = $0 { true } else { false } }
    if hasServer { kept.signals = signals.unrecorded + server.signals }
    for var run in units.all where !run.isStrand && (!run.isStarting || survivesCrash(run.trigger)) {
      run.trigger = disconnected(run.trigger)
      kept.orphans.append(run)
    }
    return kept
  }

  private func survivesCrash(_ start: Arrival) -> Bool { start.isStored || hasServer && start.isRequest }

  /// A delivery ends with the worker. A caller's connection lasts if it is to the server.
  private func disconnected(_ start: Arrival) -> Arrival {
    var start = start
    (start.lease, start.batch) = (nil, nil)
    if !hasServer { start.waiters = SmallList() }
    return start
  }

  /// Adds what the journal lacks to the runs that were read from it.
  func adoptOrphans(into out: inout LabOutbox) {
    var unstarted: [Arrival] = []
    for var orphan in exchange(&server.orphans, with: []) {
      if let run = units.first(ofRun: orphan.identity) {
        units[run].trigger.waiters = orphan.trigger.waiters
        if hasServer, orphan.hasReplied, orphan.trigger.replyTo == nil { units[run].hasReplied = true }
        restoreCompensation(of: run, from: orphan)
      } else if history.runResults[orphan.identity] != nil {
        answerFromHistory(orphan.trigger, into: &out)
      } else if orphan.isStarting {
        orphan.trigger.markAsStored()
        unstarted.append(orphan.trigger)
      }
    }
    server.starts = unstarted + server.starts
  }
}

extension Unit {
  /// True for a durable run until its journal has its start.
  var isStarting: Bool {
    phase == .acknowledging || phase == .trying || phase == .arrived || phase == .journaling(.start)
  }
}
