public import Primitives

/// The access of a `read` or a `write` to a row of its node's database (docs/rows.md#rows).
///
/// The row is identified by the name after the verb, and by the request's value of `field`. Only a declared row has a
/// value, and is shared between nodes. A `scan` is a read with a `visit`.
public struct RowAccess: Hashable, Sendable {
  /// One entry of `is`.
  public struct Case: Hashable, Sendable {
    public var state: RowState
    public var steps: [StepID]

    public init(_ state: RowState, steps: [StepID]) { (self.state, self.steps) = (state, steps) }
  }

  public enum Change: Hashable, Sendable {
    case set(RowState)
    case add(Int32)
    /// The write tests the row and renews its age.
    case keep
  }

  public var field: NameID
  /// A position in `Graph.rows`.
  public var declared: Int?
  /// The steps that run if a read finds that its row has been written. Otherwise the steps in `missing` run.
  public var found: [StepID] = []
  public var missing: [StepID] = []
  /// They take precedence over `found`.
  public var cases: [Case] = []
  /// True for a read with `lock`.
  public var locks = false
  /// The handler that has the steps of a scan.
  public var visit: HandlerID?
  /// The states that a write accepts or a scan selects; nil for any.
  public var states: [RowState]?
  /// The least age that a write accepts or a scan selects.
  public var older: SimDuration?
  /// Nil for a write that is an effect, and only makes its row exist.
  public var change: Change?
  /// True for a write with `if: unchanged`.
  public var isConditional = false
  /// The steps that run if a conditional write is rejected; nil if the attempt fails instead.
  public var otherwise: [StepID]?

  public init(field: NameID) { self.field = field }

  /// The lists `found`, `missing` and `is` of a read, or `else` of a write. Empty if the row does not affect control
  /// flow.
  public var branches: [[StepID]] {
    if let otherwise { return [otherwise] }
    return found.isEmpty && missing.isEmpty && cases.isEmpty ? [] : [found, missing] + cases.map(\.steps)
  }

  /// The position in `branches` that a read takes.
  public func branch(for state: RowState) -> Int {
    state == .missing ? 1 : cases.firstIndex { $0.state == state }.map { $0 + 2 } ?? 0
  }

  /// True for a write with `if`, `from` or `older`.
  public var isGuarded: Bool { visit == nil && (isConditional || states != nil || older != nil) }

  /// True for a write that creates its row if that is missing.
  public var inserts: Bool { !isConditional && accepts(.missing, age: .zero) && state(after: .missing) != .missing }

  /// True if the write does not rest on an earlier read, so that it cannot be stale.
  public var isAtomic: Bool { if case .add = change { true } else { isConditional || states != nil } }

  /// Whether the write's `from` and `older` hold. A missing row has no age, and passes only if `from` lists it.
  public func accepts(_ state: RowState, age: SimDuration) -> Bool {
    guard state != .missing else { return states?.contains(state) ?? (older == nil) }
    return selects(state) && age >= older ?? .zero
  }

  public func selects(_ state: RowState) -> Bool { state != .missing && states?.contains(state) != false }

  /// Of a scan: false if it ignores the state that the write leaves.
  public func maySelect(after write: Step) -> Bool {
    guard let access = write.row, access.declared == declared else { return false }
    return if case .set(let state) = access.change { selects(state) } else { true }
  }

  public func state(after state: RowState) -> RowState {
    switch change {
    case nil: .found
    case .set(let next): next
    // Saturating, and never `missing`.
    case .add(let amount): RowState(raw: max(-.max, Int32(clamping: Int(state.raw) + Int(amount))))
    case .keep: state
    }
  }
}

extension Step {
  /// The name of the row that the step reads or writes.
  public var rowName: NameID? {
    guard row != nil else { return nil }
    return if case .read(let name, _, _) = verb { name } else { verb.ownEffect }
  }

  public var readsRow: Bool { row != nil && verb.ownEffect == nil }
  public var writesRow: Bool { row != nil && verb.ownEffect != nil }
  public var isScan: Bool { row?.visit != nil }
  /// True for a write that changes a declared row's value. It is bookkeeping, and no effect.
  public var isTransition: Bool { row?.change != nil }
  /// The name of the step's write or effect, unless it is a transition.
  public var effect: NameID? { isTransition ? nil : verb.ownEffect }
}

extension GraphIndex {
  /// The steps whose execution depends on whether `read` finds its row: those in its branches, and all later ones if a
  /// branch ends the handler. A `fail` that a block catches skips only the rest of that block.
  public func steps(guardedBy read: StepID) -> [StepID] {
    guard graph[read].readsRow, graph[read].row?.branches.isEmpty == false else { return [] }
    let later = steps(of: graph[read].handler).filter { $0 > read }
    let nested = later.filter { graph.nesting(of: $0).contains(read) }
    let exits = nested.filter { graph[$0].verb.endsHandler && !isFallbackOfWrite($0) }
    let scopes = exits.map(scope(ofExit:))
    if scopes.contains(nil) { return later }
    return later.filter { graph.nesting(of: $0).contains { $0 == read || scopes.contains($0) } }
  }

  /// The block after which the handler goes on, although this `stop` or `fail` has run; nil if the handler may end.
  private func scope(ofExit exit: StepID) -> StepID? {
    guard let catcher = graph.block(catchingFail: exit) else { return nil }
    let fallbackExits = steps(of: graph[exit].handler).filter { step in
      step > exit && graph[step].verb.endsHandler
        && graph.blocks(around: step).contains { $0.owner == catcher && $0.kind == .fallback }
    }
    let outer = fallbackExits.map(scope(ofExit:))
    // An outer block has a lower id.
    return outer.contains(nil) ? nil : outer.compactMap(\.self).reduce(catcher, min)
  }

  /// The steps that are skipped as already done when `read` finds its row. Empty unless the handler writes that row
  /// whenever it is missing.
  public func steps(deduplicatedBy read: StepID) -> [StepID] {
    guard self[read].isCertain, let access = graph[read].row, access.cases.isEmpty else { return [] }
    let stopsIfFound = graph.inliningPlainBlocks(access.found).contains { graph[$0].verb.isStop }
    let skipped = steps(guardedBy: read).filter { step in
      let around = graph.nesting(of: step)
      return !isFallbackOfWrite(step) && !around.contains(where: access.found.contains)
        && (stopsIfFound || around.contains(where: access.missing.contains))
    }
    let writesMark = skipped.contains { step in
      graph[step].writesRow && graph[step].effect == graph[read].rowName
        && (self[step].isCertain || graph.inliningPlainBlocks(access.missing).contains(self[step].transaction ?? step))
    }
    return writesMark ? skipped : []
  }

  private func isFallbackOfWrite(_ step: StepID) -> Bool {
    graph.nesting(of: step).dropFirst().contains { graph[$0].writesRow }
  }
}

extension Graph {
  /// The scan whose steps this handler has.
  public func scan(of visit: HandlerID) -> StepID? {
    self[visit].isVisit ? steps.firstIndex { $0.row?.visit == visit }.map { StepID($0) } : nil
  }

  /// What a step does with a declared row's state: `queued -> drawing`, `+1`, or `in drawing` for a scan.
  public func transition(of step: StepID) -> String? {
    guard let access = self[step].row, let row = access.declared.map({ rows[$0] }) else { return nil }
    let sources = access.states.map { $0.map(row.name).joined(separator: "|") }
    return switch access.change {
    case .set(let state): (sources.map { "\($0) -> " } ?? "to ") + row.name(of: state)
    case .add(let amount): amount < 0 ? "\(amount)" : "+\(amount)"
    case .keep, nil: sources.map { "in \($0)" }
    }
  }

  /// The isolation level of the transaction around the step, or else the database's default. A nested `tx` is part of
  /// the outermost.
  public func isolation(around step: StepID) -> Isolation? {
    nesting(of: step).compactMap { self[$0].isolation }.last ?? database?.defaultIsolation
  }

  /// True if any step accesses a row. Cost: linear in the number of steps.
  public var hasRows: Bool { !rows.isEmpty || steps.contains { $0.row != nil } }

  /// The request fields that identify an entity, such as an order: the stated ones, and those of the rows that
  /// something writes, without duplicates. Requests with the same value in such a field contend for that entity.
  public var contendedFields: [NameID] {
    let ofRows = steps.compactMap { $0.writesRow ? $0.row?.field : nil }.compactMap(requestField(of:))
    return eachOnce(ofRows + statedFields.filter { itemField($0) == nil })
  }
}
