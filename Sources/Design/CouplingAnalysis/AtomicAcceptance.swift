import Primitives
import ProgressGraph

/// Finds the handlers that commit all their changes at once, together with a message, on each path that changes
/// anything. After a crash either nothing has happened, and the caller knows, or the message is there.
struct AtomicAcceptance {
  /// What the paths up to a step have done. Empty if none gets there.
  private struct Paths: OptionSet {
    let rawValue: UInt8

    static let unchanged = Paths(rawValue: 1)
    /// Nothing is changed, but the caller has its answer, and so would not notice a crash.
    static let answered = Paths(rawValue: 2)
    /// A change without a message. In a transaction, one can still follow.
    static let written = Paths(rawValue: 4)
    static let sent = Paths(rawValue: 8)
    /// A crash can leave the work half done, or lose it unnoticed.
    static let split = Paths(rawValue: 16)

    var changesNothing: Bool { isSubset(of: [.unchanged, .answered]) }
    var isAtomic: Bool { contains(.sent) && isDisjoint(with: [.written, .split]) }

    /// After a further commit, whose own paths are `commit`.
    func followed(by commit: Paths) -> Paths {
      guard !isEmpty else { return [] }
      let change = commit.subtracting([.unchanged, .answered])
      let kept = change == commit ? [] : self
      return change.isEmpty ? kept : kept.union(self == .unchanged ? change : .split)
    }
  }

  /// One walk through a handler or a transaction.
  private struct Walk {
    /// Steps for any other event are skipped.
    let event: NameID?
    let isTransaction: Bool
    /// The paths that have left by a `stop` or a `fail`.
    var ended: Paths = []
  }

  /// A longer chain of calls counts as a change that is not atomic.
  private static let mostCalls = 8

  private let wiring: Wiring
  private var graph: Graph { _read { yield wiring.graph } }
  /// Indexed by handler. One that is being walked counts as `split`, which ends a cycle of calls.
  private var known: [Paths?]
  private var depth = 0

  init(_ wiring: Wiring) {
    self.wiring = wiring
    known = Array(repeating: nil, count: wiring.graph.handlers.count)
  }

  mutating func holds(for handler: HandlerID) -> Bool { paths(through: handler).isAtomic }

  private mutating func paths(through handler: HandlerID) -> Paths {
    if let paths = known[handler.index] { return paths }
    guard depth < Self.mostCalls else { return .split }
    known[handler.index] = .split
    depth += 1
    defer { depth -= 1 }
    let events = eachOnce(wiring.index.steps(of: handler).compactMap { graph[$0].when })
    var all: Paths = []
    for event in [nil] + events.map(Optional.some) {
      if graph[graph[handler].node].work == .transactional {
        all.formUnion(commit(of: graph[handler].steps, for: event).paths)
      } else {
        var walk = Walk(event: event, isTransaction: false)
        all.formUnion(paths(after: graph[handler].steps, from: .unchanged, &walk).union(walk.ended))
      }
    }
    known[handler.index] = all
    return all
  }

  /// - Returns: with `goesOn` false if every path through the transaction ends the handler.
  private mutating func commit(of steps: [StepID], for event: NameID?) -> (paths: Paths, goesOn: Bool) {
    var walk = Walk(event: event, isTransaction: true)
    let open = paths(after: steps, from: .unchanged, &walk)
    var all = open.union(walk.ended)
    // Where a row decides against the message, there is no further work to carry.
    let hasMessage = graph.withRowBranches(steps).contains {
      graph[$0].verb.output != nil && wiring.index[$0].event ?? event == event
    }
    if hasMessage, all.remove(.written) != nil { all.insert(.sent) }
    return (all, !open.isEmpty)
  }

  private mutating func paths(after steps: [StepID], from start: Paths, _ walk: inout Walk) -> Paths {
    var current = start
    for step in steps where !current.isEmpty && graph[step].when ?? walk.event == walk.event {
      current = paths(after: step, from: current, &walk)
    }
    return current
  }

  private mutating func paths(after step: StepID, from start: Paths, _ walk: inout Walk) -> Paths {
    let verb = graph[step].verb
    if verb.endsHandler {
      // A `fail` rolls its transaction back.
      walk.ended.formUnion(walk.isTransaction && !verb.isStop && !start.contains(.split) ? .unchanged : start)
      return []
    }
    if case .reply = verb, !walk.isTransaction, start.contains(.unchanged) {
      return start.subtracting(.unchanged).union(.answered)
    }
    if case .transaction(let steps, _) = verb, !walk.isTransaction {
      let (commit, goesOn) = commit(of: steps, for: walk.event)
      walk.ended.formUnion(start.followed(by: commit))
      return goesOn ? start.followed(by: commit) : []
    }
    let blocks = graph.inlineBlocks(of: step)
    if walk.isTransaction, verb.runsAllBlocks, verb.forks {
      // All strands commit together, and a `stop` ends only its own.
      return blocks.reduce(start) { before, block in
        var strand = Walk(event: walk.event, isTransaction: true)
        return paths(after: block.steps, from: before, &strand).union(strand.ended)
      }
    }
    let repeatsCommit = verb.iterations ?? 1 > 1 && !walk.isTransaction
    if verb.forks || repeatsCommit || verb.isBlock && verb.onError != .fail {
      return paths(afterSeveralOf: blocks, from: start, for: walk.event)
    }
    let own = paths(afterChangeOf: step, from: start, inTransaction: walk.isTransaction)
    var all = !blocks.isEmpty && (verb.isGroup || graph[step].readsRow) ? [] : own
    // The `else` of a write runs in its place.
    for block in blocks { all.formUnion(paths(after: block.steps, from: graph[step].writesRow ? start : own, &walk)) }
    return all
  }

  /// For a step that can run several of its blocks, or one several times. It is harmless only if none changes anything.
  private mutating func paths(afterSeveralOf blocks: [Block], from start: Paths, for event: NameID?) -> Paths {
    var walk = Walk(event: event, isTransaction: false)
    var all: Paths = []
    for block in blocks { all.formUnion(paths(after: block.steps, from: .unchanged, &walk)) }
    all.formUnion(walk.ended)
    guard all.changesNothing else { return .split }
    return all.contains(.answered) ? start.union(.answered) : start
  }

  /// What the step itself does, apart from its blocks.
  private mutating func paths(afterChangeOf step: StepID, from start: Paths, inTransaction: Bool) -> Paths {
    let verb = graph[step].verb
    // A write that makes a sweep send a message stands for that message.
    guard verb.hasSideEffect, !graph.usesMemory(step), wiring.sweeps.mark(for: step) == nil else { return start }
    var change: Paths = verb.output != nil || wiring.sweeps.isMark(step) ? .sent : .written
    if case .call(let call) = verb, !graph[call.handler].steps.isEmpty {
      let callee = paths(through: call.handler)
      if callee.changesNothing { return start }
      if callee.isAtomic, call.isAwaited, call.onError == .fail, !inTransaction { change = callee }
    }
    guard inTransaction else { return start.followed(by: change) }
    // A `tx` with such a step is the subject of HW205.
    if !verb.fitsTransaction, graph[graph[graph[step].handler].node].work == .transactional { return .split }
    let open = start.subtracting([.sent, .split]).isEmpty ? [] : change
    return start.intersection([.sent, .split]).union(open)
  }
}
