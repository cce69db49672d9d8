import MachineContract
import Primitives
import ProgressGraph

/// Several positions of one program at once.
///
/// A strand is a unit of its own with the same work and identity; the unit that forked it waits in its joining phase.
/// A parent stands before its strands in `units`, and its answer, lease, compensations and journal are those of the
/// unit at the top. A join cancels no strand: one that it does not wait for any more goes on, detached.
extension NodeMachine {
  // MARK: Forking

  /// - Parameter isJoined: the journal says that the join is over; what was left behind then goes on.
  func fork(_ step: StepID, _ unit: UnitHandle, isJoined: Bool, into out: inout LabOutbox) {
    let fan = self[programOf: unit].fan(of: step)
    if !isJoined { units[unit].join(Unit.Fork(needed: fan.needed, running: fan.targets.count)) }
    let parent = units[unit]
    let keys = strandKeys(of: step, unit)
    let first = nextSerial
    for (position, target) in fan.targets.enumerated() {
      let strand = Unit.Strand(
        parent: parent.serial, top: parent.strand?.top ?? parent.serial, path: parent.path + [keys[position]],
        isDetached: isJoined)
      let child = units.insert(Unit(strand, of: parent, serial: takeSerial(), at: target, number: position))
      enterItem(position, of: step, child, into: &out)
    }
    for offset in fan.targets.indices {
      guard let strand = units.handle(of: first &+ UInt32(offset)) else { continue }
      resumeAtCheckpoint(strand, into: &out)
      advance(strand, into: &out)
    }
  }

  /// A replay has come past a join that is over: only strands that nobody waited for can have anything left to do.
  /// The others are replayed too if they have compensations to register.
  func leaveBehind(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard units[unit].phase != .lost else { return }
    let fan = self[programOf: unit].fan(of: step)
    let registersUndos = fan.hasUndos && deployment.rules > .release5
    if fan.needed < fan.targets.count || registersUndos { return fork(step, unit, isJoined: true, into: &out) }
    for key in strandKeys(of: step, unit) { forgetHistory(below: units[unit].path + [key], of: unit) }
  }

  /// By strand, what names it in its run: the same in every life, and another in every turn around the fan-out.
  func strandKeys(of step: StepID, _ unit: UnitHandle) -> [UInt64] {
    let occurrence = occurrence(of: step, unit)
    return self[programOf: unit].fan(of: step).targets.indices.map { position in
      var key = Fingerprinter()
      key.feed(occurrence)
      key.feed(step)
      key.feed(position)
      return key.value
    }
  }

  // MARK: Joining

  /// The strand has come to its end, or failed for good.
  func endStrand(_ unit: UnitHandle, _ failure: FailureReason?, into out: inout LabOutbox) {
    forgetHistory(below: units[unit].path, of: unit)
    guard let strand = units[unit].strand else { preconditionFailure("only a strand ends by itself") }
    closeTransaction(of: unit, into: &out)
    units.remove(unit)
    guard !strand.isDetached, let parent = units.handle(of: strand.parent) else { return }
    guard var fork = units[parent].fork, let step = currentStep(of: parent) else {
      preconditionFailure("a strand that is not detached has somebody waiting for it")
    }
    fork.end(failure)
    units[parent].join(fork)
    if fork.succeeded >= fork.needed {
      detachStrands(of: parent)
      completeStep(parent, into: &out)
    } else if fork.running == 0 {
      units[parent].endJoin()
      // Only now: compensation has to see what the other strands did.
      failUnit(parent, step, fork.failure ?? .failed, into: &out)
    }
  }

  /// Ends a join, and lets the strands that are left run on.
  func detachStrands(of parent: UnitHandle) {
    for unit in units.handles(ofRun: units[parent].identity) where units[unit].strand?.parent == units[parent].serial {
      units[unit].strand?.isDetached = true
    }
    units[parent].endJoin()
  }

  func failStrand(
    _ unit: UnitHandle, _ step: StepID, _ reason: FailureReason, into out: inout LabOutbox
  ) {
    withdrawUndo(of: step, unit, after: reason, into: &out)
    if units[unit].strand?.block != nil { return failBody(unit, at: step, reason, into: &out) }
    out.observe(.strandFailed(units[unit].work, step, reason))
    endStrand(unit, reason, into: &out)
  }

  /// Ends what is left of a unit that has run too long, after its own end.
  func killStrands(below top: UInt32, into out: inout LabOutbox) {
    for strand in strands(below: top) {
      if let step = currentStep(of: strand) { out.observe(.strandFailed(units[strand].work, step, .killed)) }
    }
    removeStrands(below: top, into: &out)
    admitWaiting(into: &out)
  }

  /// Takes the strands of a unit that is killed along with it.
  func removeStrands(below top: UInt32, into out: inout LabOutbox) {
    let strands = strands(below: top)
    for strand in strands { closeTransaction(of: strand, into: &out) }
    for strand in strands {
      disarmTimers(of: strand, into: &out)
      units.remove(strand)
    }
  }

  private func strands(below top: UInt32) -> [UnitHandle] {
    units.handles { $0.strand?.top == top }
  }

  // MARK: Whose

  /// The unit that has the trigger; nil for a strand whose unit is over.
  func top(of unit: UnitHandle) -> UnitHandle? {
    guard let top = units[unit].topSerial else { return unit }
    return units.handle(of: top)
  }

  /// The unit that waits for this strand.
  func parent(of unit: UnitHandle) -> UnitHandle? {
    units[unit].strand.flatMap { $0.isDetached ? nil : units.handle(of: $0.parent) }
  }

  /// The unit whose transaction collects what this one does; nil outside of every transaction.
  func transaction(of unit: UnitHandle) -> UnitHandle? {
    var unit = unit
    while !units[unit].isInTransaction {
      guard let strand = units[unit].strand, !strand.isDetached, let parent = units.handle(of: strand.parent) else {
        return nil
      }
      unit = parent
    }
    return unit
  }

  /// Which execution of the step this is, among those in several strands and turns; 0 where there is only one.
  @inline(__always)
  func occurrence(of step: StepID, _ unit: UnitHandle) -> UInt64 {
    let isPlain = !units[unit].compensation.isRunning && !units[unit].isStrand && units[unit].turns.isEmpty
    return isPlain ? 0 : nestedOccurrence(of: step, unit)
  }

  private func nestedOccurrence(of step: StepID, _ unit: UnitHandle) -> UInt64 {
    if units[unit].compensation.isRunning, let undo = units[unit].compensation.undos.first { return undo.occurrence }
    var fingerprinter = Fingerprinter()
    var isOneOfMany = false
    if let strand = units[unit].strand {
      fingerprinter.feed(strand.path)
      isOneOfMany = true
    }
    var ancestor = units[unit].turns.isEmpty ? nil : graph[step].parent
    while let loop = ancestor {
      let turn = units[unit].turn(of: loop)
      if turn > 0 {
        fingerprinter.feed(loop)
        fingerprinter.feed(turn)
        isOneOfMany = true
      }
      ancestor = graph[loop].parent
    }
    return isOneOfMany ? fingerprinter.value : 0
  }
}

extension Unit {
  /// What makes a unit a strand.
  struct Strand: Equatable, Sendable {
    /// The serial of the unit that forked it.
    let parent: UInt32
    /// The serial of the unit that has the trigger.
    let top: UInt32
    /// Names the strand in its run, behind the names of those around it.
    let path: [UInt64]
    /// The join does not wait for it any more.
    var isDetached: Bool
    /// The block whose body it runs; nil in a fan-out.
    var block: StepID?
  }

  /// What a joining unit waits for.
  struct Fork: Equatable, Sendable {
    let needed: Int
    /// Strands that have not ended.
    var running: Int
    var succeeded = 0
    /// Why the first strand failed; a terminal error of any of them is stronger.
    var failure: FailureReason?

    mutating func end(_ failure: FailureReason?) {
      running -= 1
      guard let failure else {
        succeeded += 1
        return
      }
      if self.failure == nil || failure.isTerminal { self.failure = failure }
    }
  }

  /// Empty for a unit of its own.
  var path: [UInt64] { strand?.path ?? [] }

  /// A strand of the unit.
  ///
  /// - Parameter number: nil for the body of a block, which observers do not tell from its owner.
  init(_ strand: Strand, of parent: Unit, serial: UInt32, at position: Int, number: Int?) {
    var work = parent.work
    if let number { work.strand = work.strand.appending(number) }
    let trigger = Arrival(
      work: work, identity: parent.identity, event: parent.trigger.event, isCompensation: parent.isUndoing,
      attempt: parent.trigger.attempt)
    self.init(serial: serial, trigger: trigger, position: position)
    self.strand = strand
    if parent.replay.isResumed { replay.isResumed = true }
    reads = parent.reads
  }
}

extension Unit.Strand: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(parent) << 32 | UInt64(top))
    fingerprinter.feed(path)
    fingerprinter.feed(isDetached)
    if let block { fingerprinter.feed(block) }
  }
}

extension Unit.Fork: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(needed)
    fingerprinter.feed(running)
    fingerprinter.feed(succeeded)
    fingerprinter.feed(failure.map { UInt64($0.rawValue) })
  }
}
