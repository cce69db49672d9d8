import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW212: two attempts both read a row before either writes it.
enum RacingWrite: Rule {
  static let guide = RuleGuide(
    code: "HW212", title: "race between a read and its write", grade: .error,
    what: """
      A handler reads a row and then writes it without `if: unchanged`, `from`, `add` or a `tx` that isolates both, \
      and its node can run two attempts for that row at once: it is durable or its `concurrency` or `instances` is \
      above one, and neither `serial` nor an ordered channel serializes the attempts by the row's field. A conditional \
      write does not protect an `effect` without a key that comes before it, or that also runs after the write was \
      rejected. Steps behind a claim on any row with the same field are safe, also if a callee makes it (HW202). A \
      flag is exempt: a row with one write, which runs only if the row is missing, where that write and all other work \
      after the read, also in callees, have the row's field as their `key`. So is a read whose decision is made again \
      under the row's lock, for each state that a write can give the row in between. The rows of a stream job cannot \
      race. A row in memory races within one instance, and is reported only if that repeats an effect. Attempts that \
      only delete a row may race, if no step writes it otherwise.
      """,
    why: """
      Both attempts see the same state and both act on it, so one update is lost or the work is done twice. It takes \
      no fault, only a double click or two jobs that overlap. A `tx` around the two steps does not prevent it, \
      unless its `isolation` is `serializable` or PostgreSQL's `repeatable_read`, or the read locks a row that exists. \
      MySQL's `repeatable_read` lets both commit. In SQL, \
      `if: unchanged` is a version column in the WHERE clause, or a unique index if the row is missing. That guards \
      the written row alone, so a decision that depends on another row needs `isolation: serializable`.
      """,
    failing: example(write: "{write: paid, row: order_id}"),
    passing: example(write: "{write: paid, row: order_id, if: unchanged, else: [{stop: too late}]}"),
    fix: "write with `from` or `if: unchanged` before any effect, or lock with `serial` by the field of the row",
    references: [
      "David Rice, Optimistic Offline Lock: https://martinfowler.com/eaaCatalog/optimisticOfflineLock.html"
    ],
    cause: .race, blame: .race, isRefutable: true,
    anomalies: [.stale, .dup], remedies: [.transition, .conditionalWrite, .lock, .isolation])

  static func findings(in design: Design) -> [Finding] {
    design.graph.handlerIDs.flatMap { handler in
      design.races(in: handler).filter { canOverlap($0, design) }.map { race in
        let canBeStale = design.graph[race.write].row?.isConditional != true && !design.graph.usesMemory(race.write)
        let stale: [AnomalyCode] = canBeStale ? [.stale] : []
        return finding(for: race, design).predicting(stale + (race.effects.isEmpty ? [] : [.dup]))
          .exempt(if: race.isPrevented || isKeyedFlag(race, design) || isPlainDelete(race, design))
      }
    }
  }

  /// True if the row only saves work: keys turn all that the second attempt does into a no-op.
  private static func isKeyedFlag(_ race: RowRace, _ design: Design) -> Bool {
    let graph = design.graph
    let writes = design.node(of: race.write).handlers.flatMap(design.index.steps(of:)).filter {
      graph[$0].writesRow && design.guards.isSameRow($0, race.write)
    }
    guard writes == [race.write], design.guards.isGuarded(race.write, by: race.read) else { return false }
    let later = design.index.steps(of: graph[race.write].handler).filter { $0 > race.read }
    let callees = design.index.handlers(below: later.compactMap { graph[$0].verb.callee?.index })
    let called = callees.flatMap(design.index.steps(of:))
    return (later + called).allSatisfy { step in
      let verb = graph[step].verb
      if case .call(let call) = verb {
        guard graph[call.target].kind == .external else { return !graph[call.handler].steps.isEmpty }
        return call.key == race.field && graph[call.target].acceptsKeys
      }
      if verb.category == .effect { return verb.identity == race.field }
      // Two attempts can decide differently, and the key of a message only selects a partition.
      return verb.isGroup ? verb.isTransaction || verb.forks || verb.isBlock : !verb.hasSideEffect
    }
  }

  /// True if the second attempt only deletes a row that is gone, and that nothing creates again.
  private static func isPlainDelete(_ race: RowRace, _ design: Design) -> Bool {
    let graph = design.graph
    guard let row = graph[race.write].row?.declared, graph.rows[row].expires == nil else { return false }
    let writes = design.guards.writes(of: row)
    let work = design.index.steps(of: graph[race.write].handler).filter {
      $0 > race.read && graph[$0].verb.hasSideEffect
    }
    return work.allSatisfy(writes.contains) && writes.allSatisfy { graph[$0].row?.change == .set(.missing) }
  }

  private static func canOverlap(_ race: RowRace, _ design: Design) -> Bool {
    let graph = design.graph
    let id = graph[graph[race.write].handler].node
    guard !design.guards.isExclusive(at: race.write) else { return false }
    let writers = graph[id].handlers.filter { handler in
      design.index.steps(of: handler).contains { graph[$0].writesRow && design.guards.isSameRow($0, race.write) }
    }
    // No race if all writers consume one channel that is ordered by the row's key, unless a lease expires.
    let triggers = writers.flatMap { graph[$0].triggers }
    guard case .channel(let channel)? = triggers.first, triggers.allSatisfy({ $0 == .channel(channel) }),
      graph[channel].isOrdered, graph[id].acknowledgement == (graph[id].work == .durable ? .end : .after)
    else { return true }
    return design.index.publishers(to: channel).contains { graph[$0].verb.key != race.field }
  }

  private static func finding(for race: RowRace, _ design: Design) -> Finding {
    let graph = design.graph
    let (node, row) = (design.node(of: race.write), [graph[race.write].rowName.map { graph[$0] }].compactMap(\.self))
    let effects = race.effects.compactMap(design.effectName)
    var related = [Finding.Related(.step(race.read), "both attempts read the same state here")]
    if let lock = node.serial {
      related.append(
        .init(
          .node(graph[graph[race.write].handler].node, key: "serial"),
          "this lock is keyed by `\(graph[lock])`, but the row by `\(graph[race.field])`"))
    }
    if let declared = graph[race.write].row?.declared, let untested = race.untested, effects.isEmpty {
      let states = listed(untested.map(graph.rows[declared].name))
      return Finding(
        node.name,
        "`\(node.name)` does not notice if \(listed(row)) becomes \(states) between its two reads",
        at: .step(race.write), names: row, related: [.init(.step(race.read), "this read holds no lock")],
        fix: "test the same states in the second read, and do no work between the two")
    }
    guard graph[race.write].row?.isConditional == true, let effect = race.effects.first else {
      let doubled = effects.isEmpty ? "" : ", and both perform \(listed(effects))"
      return Finding(
        node.name, "two attempts of `\(node.name)` can both read \(listed(row)) before either writes it\(doubled)",
        at: .step(race.write), names: row + effects, related: related)
    }
    return Finding(
      node.name,
      "two attempts of `\(node.name)` can both perform \(listed(effects)), although only one writes \(listed(row))",
      at: .step(effect), names: row + effects,
      related: related + [.init(.step(race.write), "one write is rejected here")],
      fix: "give the effect a `key`, or run it only after the conditional write has succeeded, or lock with `serial`")
  }

  private static func example(write: String) -> String {
    """
    name: checkout
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop:
        concurrency: 10
        do:
          - {read: paid, row: order_id, found: [{stop: done before}]}
          - \(write)
          - {effect: email}
    expect: {once: [{email: order_id}]}
    """
  }
}
