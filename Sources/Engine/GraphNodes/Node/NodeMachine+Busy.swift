import MachineContract
import Primitives
import ProgressGraph

/// A second start: new work while a run with its value of `serial` is open, under any `busy` but `wait`.
///
/// It needs no slot to be decided. What cannot be decided yet waits in the line, and is tried again from there.
extension NodeMachine {
  private enum Resolution {
    case join(UnitHandle)
    case refuse(openRoot: UInt64)
    case replace(UnitHandle)
    /// It repeats work that was replaced.
    case repeatError
  }

  // MARK: Deciding

  /// Returns false for work that starts or waits as in any other node.
  @inline(never)
  func resolvesSecondStart(_ arrival: inout Arrival, into out: inout LabOutbox) -> Bool {
    guard phase.admitsWork else { return false }
    if node.work == .durable, joinsRun(&arrival, into: &out) { return true }
    guard let resolution = resolution(of: arrival) else { return false }
    carryOut(resolution, for: arrival, into: &out)
    return true
  }

  func isSecondStart(_ arrival: Arrival) -> Bool { resolution(of: arrival) != nil }

  /// Each start can change what becomes of the work before it in the line, so the search begins anew.
  func admitWaitingSecondStarts(into out: inout LabOutbox) {
    guard node.busy != .wait else { return }
    while phase.admitsWork,
      let position = inbox.arrivals.firstIndex(where: { isSecondStart($0) || hasRoom && !isBlocked($0) })
    {
      admit(inbox.remove(at: position, into: &out), into: &out)
    }
  }

  private func resolution(of arrival: Arrival) -> Resolution? {
    if isRecognised(arrival) { return stored(.replaced, of: startKey(of: arrival).value) == nil ? nil : .repeatError }
    guard node.isSerial, isInHand(arrival, besides: nil) else { return nil }
    let open = units.first { !$0.isStrand && competes($0.trigger, with: arrival) }
    // Replacing it would undo finished work, and joining it would start nothing at all.
    if let open, repeatsFinishedWork(open) { return nil }
    switch node.busy {
    case .wait: return nil
    case .refuse:
      guard !server.promisedRuns.contains(arrival.identity) else { return nil }
      return (lockOwner(against: arrival) ?? open.map { units[$0].work.root }).map { .refuse(openRoot: $0) }
    case .join:
      // A record or a timer must be kept until the journal has the run that stands for it.
      return open.flatMap { arrival.isRequest || hasBegun($0) ? .join($0) : nil }
    case .replace: return open.flatMap { hasBegun($0) && !isEnding($0) ? .replace($0) : nil }
    }
  }

  private func competes(_ open: Arrival, with arrival: Arrival) -> Bool {
    takesLock(open.work.handler) && takesLock(arrival.work.handler)
      && serialKey(of: open.work) == serialKey(of: arrival.work)
  }

  private func hasBegun(_ run: UnitHandle) -> Bool {
    guard node.work == .durable else { return units[run].phase != .acknowledging }
    return !units[run].isStarting && units[run].phase != .unclaimed
  }

  private func isEnding(_ run: UnitHandle) -> Bool {
    let isCompensating = units[run].compensation.isRunning || units[run].phase == .journaling(.compensation)
    return isCompensating || self[programOf: run].instructions[units[run].position] == .end
  }

  /// As `resolvesSecondStart`, at an engine's server without a worker. There a stored start is an open run too.
  func resolvesStoredStart(_ start: inout Arrival, into out: inout LabOutbox) -> Bool {
    guard node.busy == .join || node.busy == .refuse, !server.promisedRuns.contains(start.identity) else {
      return false
    }
    if let resolution = resolution(of: start) {
      carryOut(resolution, for: start, into: &out)
      return true
    }
    guard let earlier = server.starts.first(where: { competes($0, with: start) }) else { return false }
    if node.busy == .refuse {
      carryOut(.refuse(openRoot: earlier.work.root), for: start, into: &out)
    } else {
      promise(&start, isOwnRun: false, into: &out)
      server.starts.append(start)
    }
    return true
  }

  // MARK: Acting

  private func carryOut(_ resolution: Resolution, for arrival: Arrival, into out: inout LabOutbox) {
    switch resolution {
    case .join(let run):
      out.observe(.secondStart(arrival.work, openRoot: units[run].work.root))
      join(arrival, to: run, into: &out)
    case .refuse(let openRoot):
      out.observe(.secondStart(arrival.work, openRoot: openRoot))
      refuse(arrival, into: &out)
    case .replace(let run):
      out.observe(.secondStart(arrival.work, openRoot: units[run].work.root))
      var successor = arrival
      if node.work == .durable { promise(&successor, into: &out) }
      joinLine(successor, atFront: true, into: &out)
      replace(run, into: &out)
    case .repeatError:
      release(arrival, into: &out)
      answer(callersOf: arrival, .replaced, into: &out)
    }
  }

  private func refuse(_ arrival: Arrival, into out: inout LabOutbox) {
    answer(callersOf: arrival, .busy, into: &out)
    putOffTick(root: arrival.work.trigger, into: &out)
    guard let lease = arrival.lease else { return }
    let reader = deployment.reader(arrival.work.handler, of: lease.channel)
    if reader.skipsFailures { out.observe(.client(.skipped(StoredTrigger(of: arrival.work, in: lease.channel)))) }
    // Such a consumer has let go of the record before it looks for an open run.
    let hasLetGo = node.acknowledgement == .before || node.acknowledgement == .poll && reader.onError == nil
    if hasLetGo || reader.skipsFailures {
      acknowledge(lease, for: arrival.work.handler, into: &out)
    } else {
      giveUp(lease, into: &out)
    }
  }

  private func replace(_ run: UnitHandle, into out: inout LabOutbox) {
    let isBeforeSteps = units[run].phase == .latency || units[run].phase == .trying
    let step = isBeforeSteps ? nil : currentStep(of: run)
    interrupt(run, into: &out)
    out.observe(.failed(units[run].work, step, .replaced))
    units[run].compensation.cause = .replaced
    units[run].compensation.undos.reverse()
    if node.work == .durable { recordReplacement(of: run, into: &out) } else { beginCompensation(run, into: &out) }
  }

  /// The run may be in the middle of a replay, which its undos must not follow.
  func recordReplacement(of run: UnitHandle, into out: inout LabOutbox) {
    units[run].replay.history = []
    units[run].replay.openWaits = []
    recordCompensation(run, into: &out)
  }

  /// After a crash, a run can be replaced before its replay has registered its undos again, or it has been replaced
  /// without an entry in its journal yet.
  func restoreCompensation(of run: UnitHandle, from orphan: Unit) {
    let hasFailed = orphan.compensation.cause.isTerminal && orphan.compensation.cause != .replaced
    guard node.busy == .replace, !units[run].compensation.isRunning, !orphan.compensation.isRunning else { return }
    units[run].compensation = orphan.compensation
    // Its replay comes to that failure again.
    if hasFailed { units[run].compensation = Unit.Compensation(undos: orphan.compensation.undos.reversed()) }
  }

  // MARK: Repeats in a node without a journal

  private var recognisesRepeats: Bool { node.work != .durable && (isIdempotent || node.work == .transactional) }

  private func isRecognised(_ arrival: Arrival) -> Bool {
    recognisesRepeats && database.remembers(startKey(of: arrival))
  }

  /// A repeat of this work is no second start, for as long as the node remembers keys.
  func rememberStart(of unit: UnitHandle, into out: inout LabOutbox) {
    guard recognisesRepeats, !isRecognised(units[unit].trigger) else { return }
    let key = startKey(of: units[unit].trigger)
    commit(.applied(key), into: &out)
    for fact in [StoredFact.replaced, .finished] { store(nil, as: fact, of: key.value, into: &out) }
  }

  func rememberEnd(of unit: UnitHandle, _ failure: FailureReason?, into out: inout LabOutbox) {
    guard recognisesRepeats, failure == nil || failure == .replaced else { return }
    store(0, as: failure == nil ? .finished : .replaced, of: startKey(of: units[unit].trigger).value, into: &out)
  }

  private func repeatsFinishedWork(_ unit: UnitHandle) -> Bool {
    recognisesRepeats && stored(.finished, of: startKey(of: units[unit].trigger).value) != nil
  }

  private func startKey(of arrival: Arrival) -> DedupKey { DedupKey((~arrival.identity).fingerprint) }
}
