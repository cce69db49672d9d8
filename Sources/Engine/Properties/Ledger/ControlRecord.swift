import MachineContract
import Primitives
import ProgressGraph

/// What blocks, people and `busy` have done to the path of one piece of work.
struct ControlRecord: Sendable {
  /// The error of the last attempt at a block or a poisoned call, in one strand and item.
  struct BlockError: Sendable {
    let block: StepID
    let strand: StrandPath
    let items: ItemPath
    /// The step that failed, through any inner blocks; a block if that timed out.
    let cause: StepID
    var isCaught = false

    fileprivate func belongs(to step: StepID, in unit: WorkUnit) -> Bool {
      block == step && strand == unit.strand && items == unit.items.positions
    }
  }

  private(set) var errors: [BlockError] = []
  /// The waits at which the person chose not to answer in time.
  var silentWaits = IdentifierSet<StepID>()
  /// When `busy` replaced it or joined it to another run; nil once it has begun again.
  var displacedAt: EventStep?
  /// The trigger of the run that it joined, if that is how it was last displaced.
  var joinedRoot: UInt64?

  mutating func noteError(of block: StepID, at step: StepID, in unit: WorkUnit) {
    // An attempt that has timed out runs on, and can fail after the block has caught that timeout.
    guard !errors.contains(where: { $0.isCaught && $0.belongs(to: block, in: unit) }) else { return }
    clearError(of: block, in: unit)
    errors.append(
      BlockError(block: block, strand: unit.strand, items: unit.items.positions, cause: cause(at: step, in: unit)))
  }

  mutating func noteCatch(by block: StepID, in unit: WorkUnit) {
    noteError(of: block, at: cause(at: block, in: unit), in: unit)
    for position in errors.indices where errors[position].belongs(to: block, in: unit) {
      errors[position].isCaught = true
    }
  }

  mutating func clearError(of block: StepID, in unit: WorkUnit) { errors.removeAll { $0.belongs(to: block, in: unit) } }

  /// Work that has finished owes no compensation of an earlier attempt.
  mutating func clearErrorsOfUndos(in graph: Graph) { errors.removeAll { graph.isCompensation($0.block) } }

  /// The step whose error this one passes on, or else itself.
  func cause(at step: StepID, in unit: WorkUnit) -> StepID {
    errors.first { $0.belongs(to: step, in: unit) }?.cause ?? step
  }

  /// Feeds nothing for work without such events.
  func feed(into fingerprinter: inout Fingerprinter) {
    guard !errors.isEmpty || !silentWaits.isEmpty || displacedAt != nil else { return }
    fingerprinter.feed(numbers: errors.count, displacedAt == nil ? 0 : 1)
    fingerprinter.feed(joinedRoot)
    silentWaits.feed(into: &fingerprinter)
    for error in errors {
      fingerprinter.feed(numbers: error.block.index, error.cause.index, error.isCaught ? 1 : 0)
      fingerprinter.feed(error.strand)
      fingerprinter.feed(error.items)
    }
  }
}

extension WorkRecord {
  var isDisplaced: Bool { rare.control.displacedAt != nil }

  /// It has no run of its own, even if an engine's server had stored its start.
  mutating func join(runOf root: UInt64, at step: EventStep) {
    acceptedAt = never
    rare.control.displacedAt = step
    rare.control.joinedRoot = root
  }

  /// True if a person has let one of its waits time out.
  var hasMetSilence: Bool { hasTimedOut && !rare.control.silentWaits.isEmpty }

  /// True if the `on_error` of a block or a poisoned call caught its last error, for the item of this record.
  func hasCaughtError(in step: StepID) -> Bool {
    rare.control.errors.contains { $0.isCaught && $0.block == step && $0.items.agrees(with: unit.items.positions) }
  }
}

extension Step {
  var hasControlEvents: Bool {
    verb.isBlock && !isPlainBlock || within != nil || !verb.arms.isEmpty || verb.waitsForOutside
  }
}

extension EffectCatalogue {
  /// The innermost block around the step that has caught an error.
  func catchingBlock(around step: StepID, in work: WorkRecord) -> StepID? {
    work.rare.control.errors.isEmpty ? nil : graph.bodies(around: step).first(where: work.hasCaughtError)
  }

  /// True if this step or one inside it began: branches may announce only their leaves.
  func hasBegun(_ step: StepID, _ begun: IdentifierSet<StepID>) -> Bool {
    begun.contains(step) || graph.steps(in: step).contains(where: begun.contains)
  }

  /// True if the latest attempt has ended the step. A replay passes an activity without naming the steps in it.
  func hasEnded(_ step: StepID, in work: WorkRecord) -> Bool {
    if work.ended.contains(step) { return true }
    guard hasControlEvents, work.begun.contains(step), catchingBlock(around: step, in: work) == nil else {
      return false
    }
    return graph.bodies(around: step).contains { graph[$0].verb.isActivity && work.ended.contains($0) }
  }

  /// True for a `stop`, and for a terminal `fail` that no block has caught.
  func endsPath(_ step: StepID, of work: WorkRecord) -> Bool {
    guard case .fail(_, let isRetryable) = graph[step].verb else { return graph[step].verb.isStop }
    return !isRetryable && catchingBlock(around: step, in: work) == nil
  }

  /// True if the work came to a `fail` or `stop` of its own, so that its path ends there.
  func hasRefused(_ work: WorkRecord) -> Bool {
    index.steps(of: work.unit.handler).contains { work.begun.contains($0) && endsPath($0, of: work) }
  }

  /// True for a `fail` that ran, unless a block caught it or a later attempt at its activity got past it.
  func hasFailed(_ work: WorkRecord, at step: StepID) -> Bool {
    guard case .fail = graph[step].verb, work.begun.contains(step) else { return false }
    return catchingBlock(around: step, in: work) == nil && isLastError(at: step, in: work)
  }

  /// True if the last attempt at the innermost block around the step failed there, or there is no block.
  private func isLastError(at step: StepID, in work: WorkRecord) -> Bool {
    guard hasControlEvents, let block = graph.bodies(around: step).first else { return true }
    return work.rare.control.errors.contains {
      $0.block == block && $0.cause != block && nestings[step.index].contains($0.cause)
    }
  }
}
