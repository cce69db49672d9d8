import Documents
import Primitives
import ProgressGraph

/// Reads each handler's consumer settings, and applies the defaults that depend on a channel's consumers.
extension GraphAssembly {
  /// Collects each node's consumer settings from its `trigger` map. In a node with `handlers`, that map triggers
  /// nothing.
  mutating func collectReaderKeys() {
    for node in graph.nodeIDs {
      for entry in readerEntries(of: node) {
        guard readerItems[node, default: [:]].updateValue(entry.value, forKey: entry.name) != nil else { continue }
        findings.error(.duplicateName, at: entry.key, "`\(shortened(entry.name))` appears twice in `trigger`")
      }
    }
  }

  /// A handler's settings for consuming a channel. For a function, the broker's internal queue supplies defaults.
  func readerKeys(of handler: HandlerID, _ channel: ChannelID) -> Item {
    let own = readerItems[graph[handler].node]?[graph[channel].name] ?? .noKeys
    guard graph[graph[handler].node].kind == .function else { return own }
    return own.over(settings(of: channel).traits.functionQueue.item)
  }

  mutating func readConsumers() {
    var longestRuntimes: [ChannelID: SimDuration] = [:]
    var hasOnlyFunctions: [ChannelID: Bool] = [:]
    for node in graph.nodeIDs {
      applyConsumerDefaults(to: node)
      for entry in readerEntries(of: node) { checkReader(entry, of: node) }
      for handler in graph[node].handlers {
        for channel in graph[handler].channels {
          let reader = reader(handler, of: channel)
          if reader != Reader(of: channel, in: graph) { graph.handlers[handler.index].readers.append(reader) }
          longestRuntimes[channel] = [longestRuntimes[channel], graph[node].maxRuntime].compactMap { $0 }.max()
          hasOnlyFunctions[channel] = hasOnlyFunctions[channel] != false && graph[node].kind == .function
        }
      }
    }
    for id in graph.channelIDs {
      deriveLease(of: id, runtime: longestRuntimes[id])
      if hasOnlyFunctions[id] == true { adoptFunctionQueue(of: id) }
    }
  }

  /// Applies the settings of the internal queue that a broker puts in front of functions: throttled calls are not
  /// counted, and processing time is unlimited. If other nodes also read the channel, its stricter settings stay.
  private mutating func adoptFunctionQueue(of id: ChannelID) {
    let keys = settings(of: id)
    guard !keys.traits.functionQueue.text.isEmpty else { return }
    if keys.written["counts"] == nil { graph.channels[id.index].counts = .all }
    if keys.written["max_hold"] == nil { graph.channels[id.index].maxHold = .forever }
  }

  private func readerEntries(of node: NodeID) -> [Pair] {
    sources.nodes[node.index].value["trigger"]?.oneOrMore.flatMap { $0.pairs ?? [] } ?? []
  }

  private mutating func reader(_ handler: HandlerID, of channel: ChannelID) -> Reader {
    let (node, own) = (graph[handler].node, readerKeys(of: handler, channel))
    var keys = settings(of: channel).overridden(by: own)
    let usual: Defaults? =
      switch graph[node].kind {
      case .stream: settings(of: node).system?.reader
      case .function: keys.system?.functionReader ?? keys.system?.reader
      case .service, .agent, .external, .client: keys.system?.reader
      }
    if let usual { keys.defaults = usual.item.over(keys.defaults) }
    checkRequiredKeys(keys, of: handler, channel)

    var reader = Reader(of: channel, in: graph)
    DeliveryTables.reader.read(keys, into: &reader)
    // The consumer's own handling of errors replaces that of its platform.
    if reader.onError != nil { reader.partial = .record }
    if keys["commit"]?.text == "batch" { reader.commit = .batch }
    if let interval = keys["commit"]?.duration, interval > .zero { reader.commit = .every(interval) }
    if graph[channel].kind == .topic, let start = keys["start"]?.word(StartPosition.self) { reader.start = start }
    if graph[channel].kind == .topic, graph[node].kind != .stream {
      reader.resume = keys["resume"]?.word(Reader.Resume.self) ?? .stored
    }
    reader.pulls = graph[node].kind != .stream && keys["pull"]?.flag == true
    reader.backoff = keys.redeliveryBackoff
    reader.deadLetters = deadLetters(of: channel, readWith: own, by: graph[node])
    reader.maxDeliveries = keys.maxDeliveries(isParking: reader.deadLetters != nil)
    return reader
  }

  private mutating func applyConsumerDefaults(to id: NodeID) {
    let channels = graph[id].handlers.flatMap { graph[$0].channels }
    guard !channels.isEmpty, graph[id].kind != .stream else { return }
    var keys = settings(of: id)
    for system in channels.map({ settings(of: $0).system }) + [graph[id].work == .durable ? keys.system : nil] {
      if let system { keys.defaults = system.consumer.item.over(keys.defaults) }
    }
    let isNamedByOffsets = graph[id].handlers.flatMap { graph[$0].triggers }.allSatisfy { trigger in
      if case .channel(let channel) = trigger { keys.traits.namesRuns(of: graph[channel]) } else { false }
    }
    if isNamedByOffsets { keys.defaults = Defaults("dedup_window: forever").item.over(keys.defaults) }
    graph.nodes[id.index].readIntake(keys)
    if let limit = keys["max_runtime"]?.duration { graph.nodes[id.index].maxRuntime = limit }
    guard keys.written["max_runtime"] == nil else { return }
    for channel in channels where settings(of: channel).traits.holdIsRuntime {
      if let hold = graph[channel].maxHold { graph.nodes[id.index].maxRuntime = hold.finite }
    }
  }

  /// - Parameter runtime: the longest `max_runtime` among the channel's readers; nil if none has one.
  private mutating func deriveLease(of id: ChannelID, runtime: SimDuration?) {
    let keys = settings(of: id)
    if keys["lease"] == nil, let margin = keys.traits.leaseBeyondRuntime,
      let runtime = runtime ?? Node(name: "", kind: .function).maxRuntime
    {
      graph.channels[id.index].lease = runtime + margin
    }
    if keys["max_hold"] == nil, !keys.traits.renewsLease { graph.channels[id.index].maxHold = graph[id].lease }
  }

  // MARK: Checks

  private mutating func checkRequiredKeys(_ keys: Settings, of handler: HandlerID, _ channel: ChannelID) {
    guard let system = keys.system, let product = keys.written["product"] else { return }
    let missing = system.required.filter { keys.written[$0.rawValue] == nil }
    if missing.contains(.start), graph[channel].kind == .topic {
      findings.mustSet(
        .start, of: system, at: product,
        hint: "add `start: earliest` or `start: latest`, to the channel or to each of its readers")
    }
    let node = graph[handler].node
    if missing.contains(.commit), graph[node].kind != .stream {
      findings.mustSet(
        .commit, of: system, at: sources.nodes[node.index].value["trigger"] ?? sources.handlers[handler.index].key,
        hint: "write `trigger: {\(shortened(graph[channel].name)): {commit: batch}}`, or `record`, or an interval")
    }
  }

  private mutating func checkReader(_ entry: Pair, of node: NodeID) {
    let (name, channel) = (shortened(entry.name), channelIDs[entry.name])
    let handlers = sources.nodes[node.index].value["handlers"]?.pairs
    if let handlers, handlerIDs[node.index][entry.name] == nil {
      return findings.unknown(
        .unknownHandler, at: entry.key, "`\(shortened(graph[node].name))` has no handler `\(name)`", word: entry.name,
        candidates: handlers.map(\.name))
    }
    for pair in entry.value.pairs ?? [] where DeliveryTables.reader.key(pair.name) != nil {
      guard let channel else {
        // Skip a name that is neither a channel nor a built-in trigger: it is reported elsewhere as an unknown channel.
        guard handlers != nil || builtInTrigger(entry.name, of: graph[node].kind) != nil else { return }
        return findings.error(.misplacedKey, at: pair.key, "`\(pair.name)` is for channels, and `\(name)` is not one")
      }
      if ["start", "resume", "isolation"].contains(pair.name), graph[channel].kind == .queue {
        findings.error(.misplacedKey, at: pair.key, "`\(pair.name)` is for topics, and `\(name)` is a queue")
      } else if graph[node].kind == .stream,
        ["batch", "window", "partial", "commit", "pull", "resume"].contains(pair.name)
      {
        findings.error(
          .misplacedKey, at: pair.key, "`\(pair.name)` is not for stream jobs, which commit with their checkpoints",
          hint: "set the node's `checkpoint`")
      } else if pair.name == "on_error" {
        checkErrorResponse(pair, in: entry.value, of: node)
      } else if pair.name == "resume", pair.value.word(Reader.Resume.self) == .start {
        warnWithoutOffsets(channel, at: pair.value)
      }
    }
  }

  private mutating func checkErrorResponse(_ pair: Pair, in reader: Item, of node: NodeID) {
    if graph[node].kind == .stream {
      findings.error(
        .misplacedKey, at: pair.key, "`on_error` is not for stream jobs, which go back to their checkpoints",
        hint: "set the node's `skip_poison`, or put the steps into a block with `on_error`")
    } else if let partial = reader.pair("partial") {
      findings.error(
        .conflictingKeys, at: pair.key, "a reader has `partial` or `on_error`, not both",
        hint: "keep `partial` if the platform redelivers a failed batch, and `on_error` if your code handles it",
        see: (partial.key, "the other one"))
    } else if graph[node].acknowledgement == .before, let word = pair.value.text, word == "retry" || word == "later" {
      findings.error(
        .conflictingKeys, at: pair.value, "`on_error: \(word)` needs the record, which `ack: before` has removed",
        hint: "give the node `ack: after`, or put its steps into a block with `retry`")
    }
  }

  /// Only a warning, because earlier releases accepted such a file.
  private mutating func warnWithoutOffsets(_ channel: ChannelID, at item: Item) {
    guard let system = settings(of: channel).system else { return }
    let isQueue = system.defaults.item["kind"]?.text == ChannelKind.queue.rawValue
    guard isQueue || !system.traits.hasOffsets else { return }
    findings.warning(
      .misplacedKey, at: item, "`resume: start` makes this reader lose its offset, but `\(system.name)` has no offsets",
      hint: "remove `resume`, unless the reader makes a new subscription each time that it connects")
  }
}
