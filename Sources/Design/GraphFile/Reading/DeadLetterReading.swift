import Documents
import Primitives
import ProgressGraph
import Text

/// Where a channel or one of its consumers sends dead letters, according to its settings.
enum Parking {
  case nowhere
  /// Dead letters go to an implicitly declared queue, named `CHANNEL.dlq`.
  case ownQueue
  case named(Item)
}

extension Settings {
  func parking(of channel: Channel) -> Parking {
    if let value = written["dlq"], let text = value.text {
      // Accept any spelling of a Boolean: `yes` is not normalized earlier if the file also uses it as a name.
      if let flag = Spelling.flag(text) { return flag ? .ownQueue : .nowhere }
      return text == channel.name + ".dlq" ? .ownQueue : .named(value)
    }
    let parksAtLimit = traits.parksAtLimit || defaults["dlq"]?.flag == true
    return channel.parksExpired || parksAtLimit && self["max_deliveries"]?.count != nil ? .ownQueue : .nowhere
  }

  func maxDeliveries(isParking: Bool) -> Int? {
    self["max_deliveries"]?.count ?? (isParking ? traits.deliveriesBeforeParking ?? 5 : nil)
  }
}

/// Reads dead-letter channels. Implied ones are added first, because a trigger or another `dlq` may name them.
extension GraphAssembly {
  mutating func addOwnDeadLetterQueues() {
    for id in graph.channelIDs {
      guard case .ownQueue = settings(of: id).parking(of: graph[id]) else { continue }
      let pair = sources.channels[id.index]
      let queue = ownDeadLetterQueue(of: id, at: (pair.value.pair("dlq") ?? pair).key)
      park(id, in: queue)
    }
  }

  /// Adds the dead-letter queues implied by a consumer's own settings or by its node's `skip_poison: park`.
  mutating func addConsumersDeadLetterQueues() {
    for handler in graph.handlerIDs {
      let node = sources.nodes[graph[handler].node.index]
      for channel in graph[handler].channels {
        let own = readerKeys(of: handler, channel)
        switch settings(of: channel).overridden(by: own).parking(of: graph[channel]) {
        case .named: break
        case .ownQueue:
          // If the channel itself implies this dead-letter queue, it was already added, or the error was reported.
          if case .ownQueue = settings(of: channel).parking(of: graph[channel]) { break }
          _ = ownDeadLetterQueue(of: channel, at: (own.pair("dlq") ?? node).key)
        case .nowhere:
          guard graph[graph[handler].node].poisonPolicy == .park, graph[channel].parksFor == nil else { break }
          let queue = ownDeadLetterQueue(of: channel, at: (node.value.pair("skip_poison") ?? node).key)
          park(channel, in: queue)
        }
      }
    }
  }

  mutating func readNamedDeadLetters() {
    for id in graph.channelIDs {
      let settings = settings(of: id)
      if case .named(let value) = settings.parking(of: graph[id]) {
        let target = deadLetters(named: value, of: id)
        park(id, in: target)
      } else if graph[id].parksExpired, graph[id].deadLetters == nil, let flag = settings.written["dlq_expired"] {
        findings.error(
          .conflictingKeys, at: flag, "`dlq_expired` needs a dead-letter channel", hint: "write `dlq: true`")
      }
      if graph[id].deadLetters != nil { requireDeliveryLimit(in: settings.written) }
    }
  }

  /// The dead-letter channel for one consumer of `channel`, whose own settings are `own`; nil if it has none.
  mutating func deadLetters(of channel: ChannelID, readWith own: Item, by node: Node) -> ChannelID? {
    let isOptedOut = own["dlq"] != nil || own["max_deliveries"]?.text == "none"
    if own["dlq"] == nil, isOptedOut, node.poisonPolicy != .park { return nil }
    let settings = settings(of: channel).overridden(by: own)
    let target: ChannelID? =
      switch settings.parking(of: graph[channel]) {
      case .ownQueue: channelIDs[graph[channel].name + ".dlq"]
      case .named(let value): own["dlq"] == nil ? graph[channel].deadLetters : deadLetters(named: value, of: channel)
      case .nowhere: isOptedOut && node.poisonPolicy != .park ? nil : graph[channel].deadLetters
      }
    if target != nil { requireDeliveryLimit(in: settings.written) }
    return target
  }

  private mutating func requireDeliveryLimit(in item: Item) {
    guard let limit = item["max_deliveries"], limit.text == "none" else { return }
    findings.error(
      .conflictingKeys, at: limit, "records are dead-lettered after their last delivery, but `none` sets no limit",
      hint: "give a number; a node with `skip_poison: block` still retries forever")
  }

  private mutating func park(_ id: ChannelID, in target: ChannelID?) {
    guard let target else { return }
    graph.channels[id.index].deadLetters = target
    graph.channels[id.index].maxDeliveries = settings(of: id).maxDeliveries(isParking: true)
  }

  private mutating func ownDeadLetterQueue(of id: ChannelID, at cause: Item) -> ChannelID? {
    guard graph[id].kind != .table else { return nil }
    let name = graph[id].name + ".dlq"
    guard let queue = channelIDs[name] ?? implyChannel(name, .queue, at: cause) else { return nil }
    guard graph[queue].kind == .queue else {
      findings.error(.wrongChannelKind, at: cause, "the dead letters go to `\(shortened(name))`, which is not a queue")
      return nil
    }
    graph.channels[queue.index].parksFor = id
    if !graph[queue].isDeclared { readStorage(Settings(defaults: settings(of: id).defaults), queue) }
    return queue
  }

  private mutating func deadLetters(named value: Item, of id: ChannelID) -> ChannelID? {
    guard let name = value.validName else { return nil }
    let hint = "name another queue or topic of `channels`, or write `dlq: true`"
    guard let target = channelIDs[name] else {
      if unread.mayInclude(name) { return nil }
      let others = findings.names.isExhausted ? [] : graph.channels.map(\.name).filter { $0 != graph[id].name }
      let nearest = findings.names.nearest(to: name, among: others + ["true", "false"])
      findings.error(
        .unknownChannel, at: value, "no channel is named `\(shortened(name))`",
        hint: nearest.map { "did you mean `\($0)`?" } ?? hint)
      return nil
    }
    if target == id {
      findings.error(
        .conflictingKeys, at: value, "`\(shortened(name))` cannot be its own dead-letter queue", hint: hint)
    } else if graph[target].kind == .table {
      findings.error(
        .wrongChannelKind, at: value, "`\(shortened(name))` is a table, so it cannot be a dead-letter queue", hint: hint
      )
    } else {
      return target
    }
    return nil
  }
}
