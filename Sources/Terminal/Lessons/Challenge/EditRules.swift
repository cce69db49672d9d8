import Documents
import LabEngine
import Primitives
import ProgressGraph
import Tracing

/// Tells a solution of a challenge from a design that passes because it promises less or does less.
struct EditRules {
  let challenge: Challenge
  let old: (document: Item, graph: Graph)
  let new: (document: Item, graph: Graph)

  /// The first rule that the new design breaks.
  var objection: String? {
    changedGoal ?? changedFixedPart ?? changedGiven ?? changedWork ?? inventedField ?? inventedUndo ?? forgedAnswer
      ?? forbiddenWord
  }

  /// All other keys state the goal, or the conditions under which it is checked.
  private static let editable = ["headway", "name", "summary", "nodes", "channels", "logs", "rows"]

  private func differs(at path: String...) -> Bool {
    let (before, after) = (path.reduce(old.document) { $0?[$1] }, path.reduce(new.document) { $0?[$1] })
    return EditDistance.distance(before, after) > 0
  }

  private var changedGoal: String? {
    let keys = (old.document.entries() + new.document.entries()).map(\.name)
    return keys.first { !Self.editable.contains($0) && differs(at: $0) }.map {
      "`\($0)` is part of the goal, and must stay as it was"
    }
  }

  private var changedFixedPart: String? {
    let others = old.graph.nodes.filter { $0.kind == .client || $0.kind == .external }.map(\.name)
    let place = (challenge.fixed + others).first { differs(at: "nodes", $0) || differs(at: "channels", $0) }
    let shared = ["rows", "logs"].flatMap { key in old.document.entries(key).map(\.name).filter { differs(at: key, $0) }
    }
    return (place ?? shared.first).map { "`\($0)` is not yours to change" }
  }

  // MARK: Nodes

  /// Facts of the world, which no design decision changes. An `engine` may set them too, so the graph is compared.
  private static let givens: [(key: String, isSame: @Sendable (Node, Node) -> Bool)] = [
    ("kind", { $0.kind == $1.kind }), ("latency", { $0.latency == $1.latency }),
    ("fails", { $0.failureShare == $1.failureShare }), ("managed", { $0.isManaged == $1.isManaged }),
    ("instances", { $0.instances == $1.instances }),
  ]

  private var changedGiven: String? {
    for before in old.graph.nodes {
      guard let after = new.graph.node(named: before.name).map({ new.graph[$0] }) else {
        return "the node `\(before.name)` is gone"
      }
      if let given = Self.givens.first(where: { !$0.isSame(before, after) }) {
        return "you cannot change `\(given.key)` of `\(before.name)`"
      }
      // A lower limit is a design decision. But with one request at a time, no race for a row is left to solve.
      let least = old.graph.steps.contains { $0.row != nil } ? min(2, before.concurrency) : 1
      if before.statesConcurrency, after.concurrency > before.concurrency || after.concurrency < least {
        let change = after.concurrency < least ? "take away the" : "raise the"
        return "you cannot \(change) `concurrency` of `\(before.name)`"
      }
    }
    let added = new.graph.nodes.filter { old.graph.node(named: $0.name) == nil }
    return added.first { $0.isManaged || $0.kind == .client || $0.kind == .external }.map {
      "the new node `\($0.name)` must be one that you run, and that can crash"
    }
  }

  // MARK: Work

  /// What a step does for the business, without how it is protected.
  private struct Work: Equatable {
    var node: String
    let name: String
    /// Its duration, count, row, condition and item field.
    let details: [String?]
    let isEffect: Bool
  }

  private static func work(in graph: Graph) -> [Work] {
    let index = GraphIndex(graph)
    let branchedOn = graph.steps.filter { !$0.verb.arms.isEmpty }.compactMap(\.verb.callee)
    return zip(graph.stepIDs, graph.steps).compactMap { id, step in
      let (name, extent): (String?, String?) =
        switch step.verb {
        case .effect(let name, _): ("effect: \(graph[name])", nil)
        case .write(let name, _, _): ("write: \(graph[name])", step.row?.change.map { "\($0)" })
        case .read(let name, _, let age): ("read: \(graph[name])", age.map { "\($0)" })
        case .compute(let takes): ("compute: \(step.label)", "\(takes)")
        case .fail(let reason, let isRetryable): ("fail: \(graph[reason])", isRetryable ? "retry" : nil)
        case .reply(let value) where branchedOn.contains(step.handler): ("reply: \(graph[value])", nil)
        case .wait(let wait) where wait.isFromOutside:
          ("wait", "\(wait.signals.map { graph[$0] }.sorted()) \(wait.takes?.microseconds ?? 0)")
        case .wait(let wait): ("wait", wait.limitIsTimeout ? nil : wait.limit.map { "\($0)" })
        case .choose(let choose): ("choose", "\(choose.branches.map { ($0.name, $0.weight) }) \(choose.loop ?? 0)")
        case .each(let count, _, _): ("each", "\(count)")
        case .call, .send, .publish, .transaction, .block, .checkpoint, .parallel, .signal, .reply, .stop: (nil, nil)
        }
      return name.map {
        Work(
          node: graph[graph[step.handler].node].name, name: $0,
          details: [
            extent, step.row.map { graph[$0.field] }, index[id].event.map { graph[$0] },
            step.itemField.map { graph[$0] },
          ],
          isEffect: step.effect != nil && step.row == nil)
      }
    }
  }

  /// Counts a plain write as its former node's if it has moved to a consumer of a channel that this node has always
  /// sent to. That avoids a dual write, whereas any other move would take data from its owner.
  private func withoutDeferrals(_ after: [Work], of before: [Work]) -> [Work] {
    func targets(of name: String, in graph: Graph) -> [String] {
      graph.edges().filter { $0.kind != .rpc && graph.name(of: $0.from) == name }.map { graph.name(of: $0.to) }
    }
    // Only the goal's own `all_or_none` still ties such a write to the rest.
    let tied = (old.document["expect"]?["all_or_none"]?.children ?? []).flatMap(\.children).compactMap(\.text)
    var after = after
    for work in before
    where work.isEffect && tied.contains(where: { work.name == "write: \($0)" }) && !after.contains(work) {
      let consumers = targets(of: work.node, in: old.graph).flatMap { targets(of: $0, in: new.graph) }
      if let moved = after.firstIndex(where: { $0.name == work.name && consumers.contains($0.node) }) {
        after[moved].node = work.node
      }
    }
    return after
  }

  /// The default expectations of nodes whose write has moved, which may have nothing left to compare.
  var dispensableExpectations: [String] {
    let after = Self.work(in: new.graph)
    return Self.work(in: old.graph).filter { !after.contains($0) }.map { "all_or_none \($0.node)" }
  }

  private var changedWork: String? {
    let before = Self.work(in: old.graph)
    let after = withoutDeferrals(Self.work(in: new.graph), of: before)
    if let gone = before.first(where: { work in after.count { $0 == work } < before.count { $0 == work } }) {
      return "`\(gone.node)` must keep its work `\(gone.name)`; protect it, but do not remove or alter it"
    }
    return after.first { $0.isEffect && !before.contains($0) }.map {
      "`\($0.node)` cannot do `\($0.name)`"
    }
  }

  /// In a run, any field has a value for each request, so any name would do as a key.
  private var inventedField: String? {
    func fields(_ graph: Graph) -> [String] {
      (graph.steps.flatMap { [$0.verb.key, $0.row?.field] } + graph.nodes.map(\.serial)).compactMap {
        $0.map { graph[$0] }
      }
    }
    let known = (challenge.fields + fields(old.graph)).withoutRepeats
    return fields(new.graph).first { !known.isEmpty && !known.contains($0) }.map {
      "a request has no field `\($0)`; it has `\(known.joined(separator: "`, `"))`"
    }
  }

  /// The judge believes any step that is called a compensation, so only the challenge may say what undoes what.
  private var inventedUndo: String? {
    func pairs(_ graph: Graph) -> [[String]] {
      func effects(_ id: StepID) -> [String] {
        let steps = if case .call(let call) = graph[id].verb { graph.allSteps(of: call.handler) } else { [id] }
        return steps.compactMap { graph[$0].verb.ownEffect }.map { graph[$0] }
      }
      let undone = graph.stepIDs.flatMap { id in
        graph[id].undo.map { undo in effects(id).map { [$0, effects(undo).first ?? graph[undo].label] } } ?? []
      }
      return undone + graph.expectations.compensatedBy.map { [graph[$0.effect], graph[$0.undoneBy]] }
    }
    let known = pairs(old.graph)
    return pairs(new.graph).first { !known.contains($0) }.map { "`\($0[1])` does not undo `\($0[0])`" }
  }

  /// A design that sends itself the approval would meet the goal without asking anybody.
  private var forgedAnswer: String? {
    func sent(in graph: Graph) -> [String] {
      graph.steps.compactMap { if case .signal(let name, _) = $0.verb { graph[name] } else { nil } }
    }
    func words(in item: Item) -> [String] { [item.text].compactMap(\.self) + item.children.flatMap(words) }
    let answers = old.graph.steps.filter(\.verb.waitsForOutside).flatMap(\.verb.awaitedSignals).map { old.graph[$0] }
    let reserved = answers + (old.document["expect"].map(words) ?? [])
    let forged = reserved.first { name in
      sent(in: new.graph).count { $0 == name } > sent(in: old.graph).count { $0 == name }
    }
    return forged.map { "the answer `\($0)` is not yours to give" }
  }

  private var forbiddenWord: String? {
    func count(_ word: String, in item: Item) -> Int {
      (item.text.map(Challenge.folded) == word ? 1 : 0) + item.entries().count { Challenge.folded($0.name) == word }
        + item.children.reduce(0) { $0 + count(word, in: $1) }
    }
    // The ideal log never fails, and a cache skips the work.
    return (challenge.forbidden + ["ideal", "cache"]).first {
      count($0, in: new.document) > count($0, in: old.document)
    }.map {
      "this challenge is to be solved without `\($0)`"
    }
  }
}
