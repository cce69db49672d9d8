public import Primitives

/// Finds the steps that cannot run twice because the handler first checks a row.
///
/// A *guard* is a read that skips steps if its row has been written, and its *mark* is the handler's own write of that
/// row. A guard and its mark protect a step only if no second attempt can pass the guard before the mark is written.
/// That requires a lock, a concurrency of one, or a conditional mark before the step.
public struct RowGuards: Sendable {
  public enum Marking: Comparable, Sendable {
    /// The write that marks a step as done comes after the step, or a crash erases it. So a crash repeats the step.
    case markedLater
    /// The write that marks a step as done comes before the step, so a crash between the two skips the step.
    case markedEarlier
    /// The protected step is itself the write that marks the work as done, or commits together with that write.
    case atomic
  }

  /// The analysis covers at most this many row reads per handler and writes per read, to bound its cost.
  public static let most = 24

  private let index: GraphIndex
  private var graph: Graph { index.graph }
  /// How a row check keeps each step from running twice. Used only for lookup, never iterated.
  private var protections: [StepID: Marking] = [:]
  /// Of the marks that prevent the repeat of each step, the one that lasts longest. Used only for lookup.
  private var longestMarks: [StepID: StepID] = [:]
  private let wholeTransactions: Set<HandlerID>
  /// Indexed like `Graph.rows`.
  private let writesByRow: [[StepID]]

  init(_ index: GraphIndex) {
    self.index = index
    let writes = index.graph.rows.isEmpty ? [] : index.graph.stepIDs.filter { index.graph[$0].writesRow }
    writesByRow = index.graph.rows.indices.map { row in writes.filter { index.graph[$0].row?.declared == row } }
    wholeTransactions = Set(
      index.graph.nodes.filter { $0.work == .transactional }.flatMap(\.handlers).filter { handler in
        !index.steps(of: handler).contains { index[$0].transaction != nil }
      })
    for handler in graph.handlerIDs {
      for (read, mark) in rewrites(in: handler) where hasLastingRow(mark) {
        let marked = states(after: mark)
        for step in index.forwardSteps(of: handler) {
          guard let found = protection(of: step, by: read, mark, leaving: marked) else { continue }
          add(found, to: step, by: mark)
        }
      }
      for claim in index.steps(of: handler).filter(isClaim).prefix(Self.most) where hasLastingRow(claim) {
        for step in index.forwardSteps(of: handler) {
          guard let found = protection(of: step, byClaim: claim) else { continue }
          add(found, to: step, by: claim)
        }
      }
    }
  }

  /// How a row check keeps a second run of the handler from repeating the step; nil if no row check does.
  public subscript(_ step: StepID) -> Marking? { protections[step] }

  /// True if a row check keeps a second run of the handler from repeating the step, even after a crash.
  public func preventsRepeat(of step: StepID) -> Bool { (self[step] ?? .markedLater) != .markedLater }

  /// The row after whose `expires` no row check prevents a repeat of the step; nil if one always does, or none ever.
  public func expiringRow(guarding step: StepID) -> Int? {
    longestMarks[step].flatMap { lifetime(of: $0) == .forever ? nil : graph[$0].row?.declared }
  }

  /// Pairs each read of a row with each later write of that row.
  public func rewrites(in handler: HandlerID) -> [(read: StepID, write: StepID)] {
    let steps = index.steps(of: handler)
    let writes = steps.filter { graph[$0].writesRow }
    return steps.filter { graph[$0].readsRow }.prefix(Self.most).flatMap { read in
      writes.filter { $0 > read && isSameRow(read, $0) }.prefix(Self.most).map { (read, $0) }
    }
  }

  public func isSameRow(_ one: StepID, _ other: StepID) -> Bool {
    graph[one].rowName == graph[other].rowName && graph[one].row?.field == graph[other].row?.field
  }

  /// True if the step runs only when the read found its row missing.
  public func isGuarded(_ step: StepID, by read: StepID) -> Bool {
    guard let access = graph[read].row, access.cases.isEmpty else { return false }
    if graph.nesting(of: step).contains(where: access.missing.contains) { return true }
    return graph.ends(access.found) && index.precedes(read, step)
  }

  /// True if the step does not run when the read finds its row in this state.
  public func skips(_ step: StepID, if read: StepID, finds state: RowState) -> Bool {
    guard let access = graph[read].row, !access.branches.isEmpty else { return false }
    let taken = access.branches[access.branch(for: state)]
    let nesting = graph.nesting(of: step)
    if nesting.dropFirst().contains(read) { return !nesting.contains(where: taken.contains) }
    return graph.ends(taken) && index.precedes(read, step)
  }

  /// The state in which the write leaves its row; nil if its `from`, or a read under the same lock, keeps it from a row
  /// in this state.
  public func state(after write: StepID, from state: RowState) -> RowState? {
    guard let access = graph[write].row, access.states?.contains(state) != false else { return nil }
    let earlier = index.steps(of: graph[write].handler).filter { $0 < write && isSameRow($0, write) }
    // A read says nothing about the row once the transaction has written it.
    let reads = earlier.reversed().prefix { graph[$0].readsRow }
    return reads.contains { isIsolated($0, write) && skips(write, if: $0, finds: state) }
      ? nil : access.state(after: state)
  }

  /// The states of a declared row that writes can lead to, with these first. A counter that leaves its range can have
  /// any value.
  public func states(of row: Int, from first: [RowState], by counts: (StepID) -> Bool = { _ in true }) -> [RowState] {
    let (values, writes) = (graph.rows[row].values, writes(of: row).filter(counts))
    var reached = first
    var position = 0
    while position < reached.count {
      for write in writes {
        guard let next = state(after: write, from: reached[position]), !reached.contains(next) else { continue }
        guard values.contains(next) else { return (reached + values + [next]).withoutRepeats }
        reached.append(next)
      }
      position += 1
    }
    return reached
  }

  /// All writes of a declared row.
  public func writes(of row: Int) -> [StepID] { writesByRow[row] }

  /// The states that a row can have at any time after this write; empty if the write is not certain to set one.
  private func states(after mark: StepID) -> [RowState] {
    guard let access = graph[mark].row, let row = access.declared, case .set(let marked) = access.change,
      access.states == nil, access.older == nil
    else { return [] }
    return states(of: row, from: [marked])
  }

  /// True if the transaction of the step cannot commit it without a later write after which the read skips it.
  private func isAlwaysMarked(_ step: StepID, for read: StepID) -> Bool {
    /// Nil if some paths reach the end of the steps unmarked, and none stops.
    func marks(_ steps: [StepID]) -> Bool? {
      for next in steps {
        guard let result = marks(at: next) else { continue }
        if !result || graph[next].when == nil || graph[next].when == index[step].event { return result }
      }
      return nil
    }
    func marks(at next: StepID) -> Bool? {
      if graph[next].verb.endsHandler { return !graph[next].verb.isStop }
      let later = isSameRow(next, read) ? states(after: next) : []
      if !later.isEmpty, later.allSatisfy({ skips(step, if: read, finds: $0) }) { return true }
      let results = graph.inlineBlocks(of: next).map { marks($0.steps) }
      if results.contains(false) { return false }
      let takesOne = !results.isEmpty && (graph[next].verb.isGroup || graph[next].readsRow)
      return takesOne && !results.contains(nil) ? true : nil
    }
    for around in graph.nesting(of: step).prefix(while: { $0 != index[step].transaction }) {
      let siblings = index.block(around: around)?.steps ?? graph[graph[step].handler].steps
      if let result = marks(siblings.filter { $0 > around }) { return result }
    }
    return false
  }

  /// True if the step runs only when this conditional write succeeded.
  public func isGated(_ step: StepID, by write: StepID) -> Bool {
    // A write with an idempotency key does not count: a duplicate of it succeeds without testing its condition.
    guard let access = graph[write].row, access.isConditional || isClaim(write), graph[write].verb.identity == nil
    else { return false }
    return step == write || access.otherwise.map(graph.ends) != false && index.precedes(write, step)
  }

  /// True for a write that leaves the states in which it is accepted, so that a repeat is refused.
  public func isClaim(_ step: StepID) -> Bool {
    guard graph[step].writesRow, let access = graph[step].row, let states = access.states else { return false }
    return states.allSatisfy { !states.contains(access.state(after: $0)) }
  }

  private func usesRow(of access: StepID, in handler: HandlerID) -> Bool {
    index.steps(of: handler).contains { graph[$0].rowName == graph[access].rowName }
  }

  /// True if the node never runs two attempts on the row of this step at once, unless a lease expires.
  public func isExclusive(at access: StepID) -> Bool {
    guard let field = graph[access].row?.field else { return false }
    let node = graph[graph[graph[access].handler].node]
    // A background task takes neither a lock nor a slot.
    guard !node.handlers.contains(where: { graph[$0].isBackgroundTask && usesRow(of: access, in: $0) }) else {
      return false
    }
    if node.hasOneLock { return true }
    if node.serial.map(graph.fields(sharedWith: [field]).contains) == true || node.kind == .stream { return true }
    // Concurrency excludes nothing here: a durable run frees its slot while it waits, and clients have no limit.
    guard node.work != .durable, node.kind != .client else { return false }
    let readers = node.handlers.flatMap { graph[$0].readers }
    let instancesSharingRow = graph.usesMemory(access) ? 1 : node.instances
    return readers.compactMap(\.concurrency).reduce(node.concurrency, max) * instancesSharingRow == 1
  }

  /// True if the database lets only one of two attempts commit the write after both have made the read.
  public func isIsolated(_ read: StepID, _ write: StepID) -> Bool {
    guard !graph.usesRowInNode(read) else { return false }
    guard let transaction = index[read].transaction, transaction == index[write].transaction else { return false }
    switch graph.isolation(around: read) {
    case .serializable: return true
    // MySQL lets the second writer commit, but there a lock also covers a missing row.
    case .repeatableRead: return graph.database != .mysql || graph[read].row?.locks == true
    case .readCommitted, nil: if isUnderParentLock(read) { return true }
    }
    guard let access = graph[read].row, access.locks, let row = access.declared else { return false }
    // A lock needs a row: one that exists from the start, or one that the read has found.
    let existing = access.found + access.cases.filter { $0.state != .missing }.flatMap(\.steps)
    let nesting = graph.nesting(of: write)
    return graph.rows[row].initial != .missing || nesting.contains(where: existing.contains)
      || graph.ends(access.missing) && !nesting.contains(where: access.missing.contains)
  }

  /// True if the read and all writes of its row first lock one other row, as the items of an order lock the order.
  private func isUnderParentLock(_ read: StepID) -> Bool {
    guard let row = graph[read].row?.declared else { return false }
    return lockedParents(at: read).contains { parent in
      writes(of: row).allSatisfy { lockedParents(at: $0).contains(parent) }
    }
  }

  /// The other rows with the same field that the step's transaction has locked, and that always exist.
  private func lockedParents(at step: StepID) -> [Int] {
    guard let transaction = index[step].transaction, let own = graph[step].row else { return [] }
    return index.steps(of: graph[step].handler).compactMap { lock in
      guard let access = graph[lock].row, access.locks, let row = access.declared, row != own.declared,
        access.field == own.field, index[lock].transaction == transaction, index.precedes(lock, step),
        graph.rows[row].initial != .missing, graph.rows[row].expires == nil,
        !writes(of: row).contains(where: { if case .set(.missing) = graph[$0].row?.change { true } else { false } })
      else { return nil }
      return row
    }
  }

  /// True if both steps are writes or messages of the same transaction.
  public func commitTogether(_ one: StepID, _ other: StepID) -> Bool {
    guard !graph[one].verb.isOutside, !graph[other].verb.isOutside else { return false }
    guard !graph.usesMemory(one), !graph.usesMemory(other) else { return false }
    guard let transaction = index[one].transaction else { return isOneTransaction(graph[one].handler) }
    return transaction == index[other].transaction
  }

  private mutating func add(_ byPosition: Marking, to step: StepID, by mark: StepID) {
    guard let marking = marking(byPosition, of: step, givenStorageOf: mark) else { return }
    protections[step] = max(marking, protections[step] ?? marking)
    if marking != .markedLater, lifetime(of: mark) > longestMarks[step].map(lifetime) ?? .zero {
      longestMarks[step] = mark
    }
  }

  /// - Parameter byPosition: what the order of the steps gives if the mark is stored at once.
  private func marking(_ byPosition: Marking, of step: StepID, givenStorageOf mark: StepID) -> Marking? {
    let node = graph[graph[graph[mark].handler].node]
    switch graph.rowStorage(at: mark) {
    case .database, .journal, nil: return byPosition
    // The repeat may reach another instance.
    case .memory: return node.machineCount == 1 ? .markedLater : nil
    case .job:
      guard node.state == .rewound else { return byPosition }
      let isInCheckpoint = graph.isStoredWrite(step) || graph[step].verb.output != nil && node.guarantee == .exactlyOnce
      return isInCheckpoint ? .atomic : .markedLater
    }
  }

  private func lifetime(of mark: StepID) -> SimDuration {
    graph[mark].row?.declared.flatMap { graph.rows[$0].expires } ?? .forever
  }

  /// False if the next attempt uses another row, and so never sees what this step wrote.
  private func hasLastingRow(_ step: StepID) -> Bool {
    graph[step].row.map { !graph.isRenewed($0.field, around: step) } ?? false
  }

  private func protection(of step: StepID, byClaim claim: StepID) -> Marking? {
    guard !isBypassed(claim, before: step) else { return nil }
    let isGated = isGated(step, by: claim)
    if step == claim || commitTogether(step, claim) {
      return isGated || graph[claim].row?.otherwise == nil ? .atomic : nil
    }
    return isGated
      ? index[claim].transaction.map { $0 == index[step].transaction } == true ? .markedLater : .markedEarlier : nil
  }

  /// - Parameter marked: as `states(after:)` gives them for the mark.
  private func protection(of step: StepID, by read: StepID, _ mark: StepID, leaving marked: [RowState]) -> Marking? {
    let needsMissingRow = isGuarded(step, by: read)
    guard needsMissingRow || !marked.isEmpty && marked.allSatisfy({ skips(step, if: read, finds: $0) }),
      !isBypassed(read, before: step)
    else { return nil }
    // An attempt that the engine's server has timed out runs on beside the next, under the same lock.
    let canOverlapItself = graph.bodies(around: step).contains { graph.serverTimeout(of: $0)?.finite != nil }
    let isSerialized = isExclusive(at: read) && !canOverlapItself
    let isAlone = isSerialized || isIsolated(read, mark) && commitTogether(step, mark)
    let isGated = isGated(step, by: mark) && !isBypassed(mark, before: step)
    let (follows, precedes) = (index.precedes(mark, step), index.precedes(step, mark))
    if step == mark || commitTogether(step, mark) && (follows || precedes) {
      guard needsMissingRow || !precedes || isAlwaysMarked(step, for: read) else { return nil }
      // If a conditional write is rejected and has no `else`, its whole transaction is rolled back.
      let rollsBack = self.isGated(mark, by: mark) && graph[mark].row?.otherwise == nil
      return isAlone || isGated || rollsBack ? .atomic : nil
    }
    let isOpen = index[mark].transaction.map { $0 == index[step].transaction } ?? isOneTransaction(graph[mark].handler)
    if follows, isAlone || isGated { return isOpen ? .markedLater : .markedEarlier }
    return precedes && isAlone ? .markedLater : nil
  }

  /// True if a repeat can come to `step` without making `access` again.
  private func isBypassed(_ access: StepID, before step: StepID) -> Bool {
    let restartsBehindAccess = graph.blocks(repeating: step).contains { !graph.bodies(around: access).contains($0) }
    return restartsBehindAccess || graph[access].isTask || isSkippedByInbox(access, before: step)
  }

  /// True if `access` is in a deduplicating (inbox) transaction and `step` is not, so a duplicate skips only `access`.
  private func isSkippedByInbox(_ access: StepID, before step: StepID) -> Bool {
    guard let transaction = index[access].transaction, case .transaction(_, dedup: true) = graph[transaction].verb
    else { return false }
    return index[step].transaction != transaction
  }

  /// True for a handler of a transactional node that has no `tx` of its own.
  func isOneTransaction(_ handler: HandlerID) -> Bool { wholeTransactions.contains(handler) }
}
