public import Primitives

/// The access of a `read` or a `write` to a row of its node's database (docs/semantics.md#rows).
///
/// A row has no value, only a count of its committed writes. It is identified by the name after `read` or `write`, and
/// by the request's value of `field`.
public struct RowAccess: Hashable, Sendable {
  public var field: NameID
  /// The steps that run if a read finds that its row has been written. Otherwise the steps in `missing` run.
  public var found: [StepID] = []
  public var missing: [StepID] = []
  /// True for a write with `if: unchanged`.
  public var isConditional = false
  /// The steps that run if a conditional write is rejected; nil if the attempt fails instead.
  public var otherwise: [StepID]?

  public init(field: NameID) { self.field = field }

  /// The lists `found` and `missing` of a read, or `else` of a write. Empty if the row does not affect control flow.
  public var branches: [[StepID]] {
    otherwise.map { [$0] } ?? (found.isEmpty && missing.isEmpty ? [] : [found, missing])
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
}

extension Verb {
  public var isStop: Bool { if case .stop = self { true } else { false } }
  /// True if the verb ends its handler, as `stop` and `fail` do.
  public var endsHandler: Bool { if case .fail = self { true } else { isStop } }
}

extension GraphIndex {
  /// The steps whose execution depends on whether `read` finds its row: those in its branches, and all later ones if a
  /// branch ends the handler.
  public func steps(guardedBy read: StepID) -> [StepID] {
    guard graph[read].readsRow, graph[read].row?.branches.isEmpty == false else { return [] }
    let later = steps(of: graph[read].handler).filter { $0 > read }
    let nested = later.filter { graph.nesting(of: $0).contains(read) }
    return nested.contains { graph[$0].verb.endsHandler && !isFallbackOfWrite($0) } ? later : nested
  }

  /// The steps that are skipped as already done when `read` finds its row. Empty unless the handler writes that row
  /// whenever it is missing.
  public func steps(deduplicatedBy read: StepID) -> [StepID] {
    guard self[read].isCertain, let access = graph[read].row else { return [] }
    let stopsIfFound = access.found.contains { graph[$0].verb.isStop }
    let skipped = steps(guardedBy: read).filter { step in
      let around = graph.nesting(of: step)
      return !isFallbackOfWrite(step) && !around.contains(where: access.found.contains)
        && (stopsIfFound || around.contains(where: access.missing.contains))
    }
    let writesMark = skipped.contains { step in
      graph[step].writesRow && graph[step].rowName == graph[read].rowName
        && (self[step].isCertain || access.missing.contains(self[step].transaction ?? step))
    }
    return writesMark ? skipped : []
  }

  private func isFallbackOfWrite(_ step: StepID) -> Bool {
    graph.nesting(of: step).dropFirst().contains { graph[$0].writesRow }
  }
}

extension Graph {
  /// True if any step accesses a row. Cost: linear in the number of steps.
  public var hasRows: Bool { steps.contains { $0.row != nil } }

  /// The request fields that identify an entity, such as an order: those that select rows or that `once` counts by,
  /// without duplicates. Requests with the same value in such a field contend for that entity.
  public var contendedFields: [NameID] {
    eachOnce(steps.compactMap { $0.row?.field } + expectations.oncePerValue.map(\.field))
  }
}
