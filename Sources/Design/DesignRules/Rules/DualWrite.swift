import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW201: state and event in two commits.
enum DualWrite: Rule {
  static let guide = RuleGuide(
    code: "HW201", title: "dual write", grade: .error,
    what: """
      A handler writes to its database and sends a message, and that message is in no `tx` with a write. Durable nodes \
      that resume their runs, transactional nodes, stream jobs, externals and clients are exempt. So is a handler that \
      writes first, deduplicates the write, and is retried until it is done: by a durable caller that never gives up, \
      or by a channel with a `dlq` and a `redrive` owner. It must have no branch or condition by which a retry could \
      skip the message. A polling relay is exempt too: an `every` handler whose only write is its last step, right \
      after its messages. A status update right before a message is a warning, unless a scan selects that status. It \
      counts only if a retry would skip the message, or a client, an external or a scan starts the handler. A client's \
      retries do not count. A message is exempt if the write commits a state in which a sweep sends it.
      """,
    onPlatform: .init(
      what: """
        Applies without `expect`, but only to a function that an API calls: behind a queue, the redelivery completes \
        both halves. With `expect`, it also applies to all steps that are not guessed. The change event of a table \
        does not protect a message that the function sends itself. A finding that depends on a guess is a warning, and \
        a guessed write to a bucket does not count.
        """,
      why: """
        A function can time out, or be refused by SQS, SNS or EventBridge, after it has written its item. Nothing \
        repeats a call from API Gateway, so the item stays and its message is never sent.
        """,
      fix: """
        Let the function only write. Send the message from the table's stream, with a second function or a pipe.
        If the function does not do both, correct its steps under `do` in headway.yaml.
        """),
    why: """
      The process can crash between the two commits. Then the order exists and is never shipped, or is shipped and \
      does not exist. Swapping the steps only moves the gap, and nothing reconciles the two systems.
      """,
    failing: """
      name: order-events
      channels: {orders: {kind: topic, dlq: true, redrive: shipping}}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 3}]}
        shop: {do: [{write: order, key: order_id}, {publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      expect: {once: [order, parcel]}
      """,
    passing: """
      name: order-events
      channels: {orders: {kind: topic, dlq: true, redrive: shipping}}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 3}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {publish: orders}]}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      expect: {once: [order, parcel]}
      """,
    fix: "put both in one `tx`: the message is committed as a row, and a relay sends it (transactional outbox)",
    references: [
      "Chris Richardson, Transactional outbox: https://microservices.io/patterns/data/transactional-outbox.html",
      "Pat Helland, Life beyond Distributed Transactions: https://queue.acm.org/detail.cfm?id=3025012",
    ],
    cause: .splitWork, blame: .gap, isRefutable: true,
    anomalies: [.partial, .saga, .lost], remedies: [.transaction, .transactional, .durable])

  /// Of a handler with thousands of steps only the first ones are compared with each other.
  private static let most = 24
  /// Earlier releases overlooked a message beside a `tx` that has another one.
  private static let besideOutboxSince = "0.7.0"

  static func findings(in design: Design) -> [Finding] { findings(in: design) { _ in true } }

  private static func findings(in design: Design, counting counts: (StepID) -> Bool) -> [Finding] {
    let recovery = ForwardRecovery(design)
    return design.graph.handlerIDs.flatMap { handler -> [Finding] in
      let node = design.node(of: handler)
      switch node.kind {
      case .stream, .external, .client: return []
      case .service, .function, .agent: break
      }
      guard !node.resumesRuns, node.work != .transactional else { return [] }
      let pairs = findings(in: handler, of: node, design, counts)
      let status = statusFinding(in: handler, of: node, design)
      guard let found = pairs.firstOpen else { return [status].compactMap(\.self) }
      let isSound = recovery.completes(handler) && isSafeToRepeat(handler, design) || isRelay(handler, design)
      // A baseline may list the status update from before the other finding was reported.
      let former = pairs[0].since != nil && status?.since == nil ? status : nil
      return [former, found.predicting([.partial]).exempt(if: isSound || found.isExempt)].compactMap(\.self)
    }
  }

  /// A status update before a message. Only a run can tell whether anything else moves the row on, so it is a warning.
  private static func statusFinding(in handler: HandlerID, of node: Node, _ design: Design) -> Finding? {
    let graph = design.graph
    let steps = design.index.forwardSteps(of: handler)
    for write in steps.filter({ graph[$0].isTransition && design.isWrite($0) }).prefix(most) {
      let later = steps.filter { $0 > write && graph[$0].verb.hasSideEffect && design.index.precedes(write, $0) }
      let next = later.first { !graph[$0].isMessage || !design.guards.commitTogether(write, $0) }
      guard let message = next, let channel = graph[message].verb.output.map({ graph[$0].name }),
        let declared = graph[write].row?.declared, case .set(let state) = graph[write].row?.change,
        design.index[message].transaction == nil || next == later.first,
        canLose(message, after: write, setting: state, design)
      else { continue }
      let row = graph[graph.rows[declared].name]
      return Finding(
        node.name, "`\(row)` and `\(channel)` are committed in two steps; a crash between them leaves only one",
        at: .step(write), names: [row, channel, "\(row)=\(graph.rows[declared].name(of: state))"],
        related: [.init(.step(message), "the message is never sent if `\(node.name)` crashes here")], grade: .warning
      ).predicting([.stuck, .state, .lost, .partial]).reported(since: next == later.first ? nil : besideOutboxSince)
    }
    return nil
  }

  /// True if neither a sweep nor a redelivery sends the message after a crash that follows the status update.
  private static func canLose(_ message: StepID, after write: StepID, setting state: RowState, _ design: Design) -> Bool
  {
    let graph = design.graph
    guard !graph.steps.contains(where: { $0.isScan && $0.row?.maySelect(after: graph[write]) == true })
    else { return false }
    let handler = graph[write].handler
    let isSkippedByRead = design.guards.rewrites(in: handler).contains {
      $0.write == write && design.guards.skips(message, if: $0.read, finds: state)
    }
    let isSkippedByClaim = design.guards.isClaim(write) && design.guards.isGated(message, by: write)
    // The retries of a client end when its user leaves, whatever its `retry` says.
    let hasOutsideCaller = design.index.callers(of: handler).contains {
      [.client, .external].contains(design.node(of: $0).kind)
    }
    return isSkippedByRead || isSkippedByClaim || hasOutsideCaller || graph[handler].isVisit
  }

  /// True for the polling relay of an outbox: a durable timer repeats it until it has sent, and then marked, its row.
  private static func isRelay(_ handler: HandlerID, _ design: Design) -> Bool {
    let steps = design.index.steps(of: handler).filter { !design.graph[$0].isPlainBlock }
    return design.graph[handler].triggers.allSatisfy { if case .every = $0 { true } else { false } }
      && steps.drop { !design.graph[$0].isMessage }.drop { design.graph[$0].isMessage }.count == 1
      && !steps.dropLast().contains(where: design.isWrite)
  }

  /// True if a retry repeats no write, and no message can reach its consumer before a write.
  private static func isSafeToRepeat(_ handler: HandlerID, _ design: Design) -> Bool {
    let steps = design.index.steps(of: handler)
    let writes = steps.filter(design.isWrite)
    return writes.allSatisfy(design.isRecognised)
      && steps.filter { design.graph[$0].isMessage }.allSatisfy { message in
        writes.allSatisfy { $0 < message || design.guards.commitTogether($0, message) }
      }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    // An object in a bucket usually holds what the message refers to, and an unused one is harmless.
    let all = findings(in: imported.design) { step in
      !imported.isGuess(.step(step)) || imported.graph[step].verb.key.map { imported.graph[$0] } != "object"
    }
    return all.compactMap { finding in
      guard case .step(let step, _) = finding.place else { return finding }
      let handler = imported.graph[step].handler
      let isBehindAPI =
        imported.design.node(of: handler).kind == .function
        && imported.index.callers(of: handler).contains(where: imported.isFromOutside)
      guard isBehindAPI || imported.hasGoals && !imported.isGuess(finding.place) else { return nil }
      var moved = imported.moving(finding, from: step, to: .node(imported.graph[handler].node))
      moved.fix = "only write, and send the message from the table's stream"
      return moved
    }
  }

  /// One for each write and each message that commits without any write.
  private static func findings(in handler: HandlerID, of node: Node, _ design: Design, _ counts: (StepID) -> Bool)
    -> [Finding]
  {
    let steps = design.index.forwardSteps(of: handler)
    let writes = steps.filter { design.isWrite($0) && !design.graph[$0].isTransition && counts($0) }
    let messages = steps.filter { design.graph[$0].isMessage }
    let tiedWrites = Set(steps.filter(design.isWrite).compactMap { design.index[$0].transaction })
    let tiedMessages = Set(messages.compactMap { design.index[$0].transaction })
    let looseMessages = messages.filter { design.index[$0].transaction.map { !tiedWrites.contains($0) } ?? true }
    let looseWrites = writes.filter { design.index[$0].transaction.map { !tiedMessages.contains($0) } ?? true }
    func findings(of writes: [StepID], since: String?) -> [Finding] {
      writes.prefix(most).flatMap { write in
        looseMessages.prefix(most).filter { design.canBothRun(write, $0) }
          .compactMap { finding(write, $0, of: node, design)?.reported(since: since) }
      }
    }
    // Earlier releases already knew that a platform's change event does nothing for a function's own message.
    if design.graph.isOnPlatform { return findings(of: writes, since: nil) }
    return findings(of: looseWrites, since: nil)
      + findings(of: writes.filter { !looseWrites.contains($0) }, since: besideOutboxSince)
  }

  private static func finding(_ write: StepID, _ message: StepID, of node: Node, _ design: Design) -> Finding? {
    guard let row = design.effectName(of: write), let channel = design.effectName(of: message) else { return nil }
    let (first, second) = write < message ? (write, message) : (message, write)
    let loss = second == message ? "the message is never sent" : "the message reports a write that never happens"
    return Finding(
      node.name, "`\(row)` and `\(channel)` are committed in two steps; a crash between them leaves only one",
      at: .step(first), names: [row, channel],
      related: [.init(.step(second), "\(loss) if `\(node.name)` crashes here")], fix: node.adviceToResume
    ).exempt(if: design.sweeps.resends(message, after: write))
  }
}
