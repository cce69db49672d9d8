import Documents
import Primitives
import ProgressGraph

/// What starts each handler, and what feeds each channel.
extension GraphAssembly {
  mutating func readTriggers() {
    collectReaderKeys()
    addOwnDeadLetterQueues()
    // A dead-letter queue that only a consumer's policy implies is known once the other triggers are.
    var waiting: [(handler: HandlerID, item: Item, name: String)] = []
    for index in graph.nodes.indices {
      for handler in graph.nodes[index].handlers where !graph[handler].isNested {
        readTriggers(of: handler, of: index, &waiting)
      }
    }
    addConsumersDeadLetterQueues()
    for (handler, item, name) in waiting {
      if let channel = channelIDs[name] {
        add(.channel(channel), to: handler, at: item.isFaulty ? sources.handlers[handler.index].key : item)
      } else if item.isFaulty {
        add(.rpc, to: handler, at: sources.handlers[handler.index].key)
      } else {
        reportTrigger(item, name)
      }
    }
    addConsumersDeadLetterQueues()
    readNamedDeadLetters()
    readSources()
    checkCalledHandlers()
  }

  private mutating func add(_ trigger: Trigger, to handler: HandlerID, at item: Item) {
    guard !graph[handler].triggers.contains(trigger) else { return }
    check(trigger, of: handler, at: item)
    graph.handlers[handler.index].triggers.append(trigger)
  }

  private mutating func readTriggers(
    of handler: HandlerID, of node: Int, _ waiting: inout [(handler: HandlerID, item: Item, name: String)]
  ) {
    if let name = graph[handler].name {
      let key = sources.handlers[handler.index].key
      if let channel = channelIDs[name] {
        add(.channel(channel), to: handler, at: key)
      } else if let timer = timer(named: name) ?? (Self.isBoot(name) ? .boot : nil) {
        add(timer, to: handler, at: key)
        if graph.steps.contains(where: { $0.verb.callee == handler }) { add(.rpc, to: handler, at: key) }
      } else if name.hasSuffix(".dlq") {
        waiting.append((handler, Item(content: .faulty, place: .start), name))
      } else {
        add(.rpc, to: handler, at: key)
      }
      return
    }
    let kind = graph.nodes[node].kind
    guard let trigger = sources.nodes[node].value["trigger"] else {
      add(kind == .client ? .start : .rpc, to: handler, at: sources.nodes[node].key)
      return
    }
    for entry in trigger.oneOrMore {
      let channels = entry.pairs?.filter { !EverydayWords.isTimer($0) }.map(\.key)
      for item in channels ?? [entry] {
        guard let text = item.text else { continue }
        // The check of shapes has reported a malformed timer, unless it is a key.
        let isTimer = entry.pairs == nil && ScalarReading.timer(text) != nil
        if !isTimer, let channel = channelIDs[text] {
          add(.channel(channel), to: handler, at: item)
        } else if let builtIn = builtInTrigger(text, of: kind) {
          add(builtIn, to: handler, at: item)
        } else if !isTimer, problem(ofName: text, as: .other) == nil {
          waiting.append((handler, item, text))
        }
      }
    }
  }

  /// The timer that a handler's name spells, in any way that `trigger` accepts.
  private func timer(named name: String) -> Trigger? {
    let trigger = builtInTrigger((try? Shape.Scalar.timer.canonical(name)) ?? name, of: .service)
    return trigger?.isTimer == true ? trigger : nil
  }

  /// A trigger that is no channel.
  func builtInTrigger(_ text: String, of kind: NodeKind) -> Trigger? {
    if case .success(let timer) = ScalarReading.timer(text) {
      return timer.isDurable ? .every(timer.interval) : .cron(timer.interval)
    }
    if Self.isBoot(text) { return .boot }
    return text == "rpc" ? .rpc : text == "start" && kind == .client ? .start : nil
  }

  private static func isBoot(_ text: String) -> Bool { text.lowercased().split(separator: " ") == ["on", "boot"] }

  private mutating func reportTrigger(_ item: Item, _ name: String) {
    // The step that writes to it may be the one that could not be read.
    if unread.mayInclude(name) { return }
    if let advice = EverydayWords.advice(onSchedule: name) {
      return findings.error(.unknownChannel, at: item, "a timer takes a period, not a schedule", hint: advice)
    }
    findings.unknown(
      .unknownChannel, at: item, "nothing publishes or sends to `\(shortened(name))`, and it is not declared",
      word: name, candidates: graph.channels.map(\.name) + ["rpc", "on boot"])
  }

  // MARK: References that need every channel

  private mutating func readSources() {
    for id in graph.channelIDs where graph[id].kind != .topic {
      let kind = graph[id].kind
      let topics = sources.channels[id.index].value["from"]?.oneOrMore.compactMap { topic($0, feeding: kind) } ?? []
      if kind == .table {
        graph.channels[id.index].source = topics.first
      } else {
        graph.channels[id.index].subscriptions = eachOnce(topics)
      }
    }
  }

  private mutating func topic(_ from: Item, feeding kind: ChannelKind) -> ChannelID? {
    guard let name = from.validName else { return nil }
    guard let source = channelIDs[name] else {
      if !unread.mayInclude(name) {
        findings.unknown(
          .unknownChannel, at: from, "nothing publishes to `\(shortened(name))`, and it is not declared", word: name,
          candidates: graph.channels.filter { $0.kind == .topic }.map(\.name))
      }
      return nil
    }
    guard graph[source].kind == .topic else {
      let rule = kind == .table ? "the source of a table must be a topic" : "a queue can only subscribe to a topic"
      findings.error(
        .wrongChannelKind, at: from, "\(rule), and `\(shortened(name))` is a \(graph[source].kind.rawValue)")
      return nil
    }
    return source
  }

  /// A handler that only a channel or a timer triggers answers no calls.
  private mutating func checkCalledHandlers() {
    for (index, step) in graph.steps.enumerated() {
      guard case .call(let call) = step.verb else { continue }
      let handler = graph[call.handler]
      guard !handler.triggers.isEmpty, !handler.triggers.contains(.rpc), !handler.triggers.contains(.start),
        let value = sources.steps[index]["call"]
      else { continue }
      let name = handler.name.map { "`\(graph[call.target].name).\($0)`" } ?? "`\(graph[call.target].name)`"
      findings.error(
        .unknownHandler, at: value, "\(name) cannot be called: a channel or a timer triggers it",
        hint: handler.name == nil && graph[call.target].kind != .stream ? "add `rpc` to its `trigger`" : nil)
    }
  }
}
