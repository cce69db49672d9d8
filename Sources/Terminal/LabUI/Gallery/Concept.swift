import ProgressGraph

/// What a design is an example of, read off the design itself, so that nobody has to keep tags true.
struct Concept: Sendable {
  let name: String
  /// What else people call it, and what they look for when they need it.
  let synonyms: String
  let isPresent: @Sendable (Graph) -> Bool

  private init(_ name: String, _ synonyms: String = "", _ isPresent: @escaping @Sendable (Graph) -> Bool) {
    self.name = name
    self.synonyms = synonyms
    self.isPresent = isPresent
  }

  static func names(in graph: Graph) -> [String] { concepts(of: graph).map(\.name) }

  /// Everything by which the design can be found, in lower case.
  static func words(of graph: Graph?) -> String {
    guard let graph else { return "" }
    return concepts(of: graph).map { "\($0.name) \($0.synonyms)" }.joined(separator: " ").lowercased()
  }

  /// The real systems that it names come first: they are what people know their own design by.
  private static func concepts(of graph: Graph) -> [Concept] {
    let systems = Set(graph.channels.compactMap(\.product) + graph.nodes.compactMap(\.engine))
    return systems.sorted().map { Concept($0) { _ in true } } + all.filter { $0.isPresent(graph) }
  }

  static let all: [Concept] = [
    Concept("outbox", "transactional outbox, one commit") { graph in
      graph.stepIDs.contains { graph[$0].verb.output != nil && graph.transaction(around: $0) != nil }
    },
    Concept("dual write", "two systems, no common commit") { graph in
      graph.handlers.contains { handler in
        let verbs = handler.steps.map { graph[$0].verb }
        return [.none, .idempotent].contains(graph[handler.node].work) && verbs.contains { $0.output != nil }
          && verbs.contains { if case .write = $0 { true } else { false } }
      }
    },
    Concept("inbox", "deduplication") { graph in
      graph.steps.contains { if case .transaction(_, dedup: true) = $0.verb { true } else { false } }
    },
    Concept("saga", "compensation, undo, take back") { $0.steps.contains { $0.undo != nil } },
    Concept("durable execution", "workflow engine, journal, orchestration") { graph in
      graph.nodes.contains { $0.work == .durable }
    },
    Concept("idempotency", "key, deduplication, exactly once") { graph in
      graph.nodes.contains { $0.work == .idempotent || $0.acceptsKeys }
    },
    Concept("fencing", "version, fencing token, epoch, stale writer, zombie") { graph in
      graph.steps.contains { if case .write(_, _, version: .some) = $0.verb { true } else { false } }
        || graph.channels.contains { [.bookkeeper, .virtualLog, .sequencedLog].contains($0.log?.protocol) }
    },
    Concept("race", "row, lost update, check-then-act, concurrent requests") { $0.hasRows },
    Concept("conditional write", "optimistic locking, compare-and-set, unique insert") { graph in
      graph.steps.contains { $0.row?.isGuarded == true }
    },
    Concept("status column", "state machine, transition, job table, counter") { !$0.rows.isEmpty },
    Concept("sweep", "scan, watchdog, reaper, reconciliation") { $0.steps.contains(where: \.isScan) },
    Concept("lock", "lease, mutex") { $0.nodes.contains { $0.lockLease != nil } },
    Concept("deploy", "release, rolling restart, versioning") { graph in
      graph.scenarios.flatMap(\.faults).contains { if case .deploy = $0.kind { true } else { false } }
    },
    Concept("dead-letter queue", "dlq, parked, poison message") { $0.channels.contains { $0.parksFor != nil } },
    Concept("batch", "partial failure") { $0.handlers.flatMap(\.readers).contains { $0.batch > 1 } },
    Concept("instances", "consumer group, competing consumers, rebalance") { $0.nodes.contains { $0.instances > 1 } },
    Concept("retry", "attempt, backoff") { graph in
      graph.steps.contains { if case .call(let call) = $0.verb { call.retry != nil } else { false } }
    },
    Concept("signal", "human approval, callback, wait") { graph in
      graph.steps.contains { if case .wait = $0.verb { true } else { false } }
    },
    Concept("activity", "block, try, catch") { $0.steps.contains { $0.verb.isBlock && !$0.isPlainBlock } },
    Concept("cancellation", "second start, busy") { $0.nodes.contains { $0.busy != .wait } },
    Concept("fan-out", "parallel, join") { $0.steps.contains { $0.verb.forks } },
    Concept("timer", "cron, schedule") { $0.handlers.contains(where: \.isFiredByTimer) },
    Concept("stream job", "checkpoint, window") { $0.nodes.contains { $0.kind == .stream } },
    Concept("agent", "language model, llm") { $0.nodes.contains { $0.kind == .agent } },
    Concept("actor", "serial, one at a time") { $0.nodes.contains { $0.serial != nil } },
    Concept("queue", "command") { $0.channels.contains { $0.kind == .queue && $0.parksFor == nil } },
    Concept("topic", "event, publish, subscribe, choreography") { $0.channels.contains { $0.kind == .topic } },
    Concept("table", "materialised view, changelog") { $0.channels.contains { $0.kind == .table } },
  ]
}
