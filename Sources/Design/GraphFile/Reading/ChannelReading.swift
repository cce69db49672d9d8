import Documents
import Primitives
import ProgressGraph

/// Logs and channels.
extension GraphAssembly {
  mutating func readLogs() {
    for pair in root["logs"]?.pairs ?? [] {
      guard pair.value.pairs != nil || pair.value.text != nil else { continue }
      if pair.value.text != nil {
        findings.error(.wrongType, at: pair.value, "a log is a map, such as `{protocol: raft}`")
      }
      // An invalid log still gets an entry, so that references to it are not reported too.
      logs[pair.name] = inlineLog(pair.value) ?? LogSpecification(protocol: .ideal)
      logs[pair.name]?.name = pair.name
    }
  }

  /// The log that a `log` or `journal` key asks for; nil where a mistake is reported.
  mutating func log(_ item: Item) -> LogSpecification? {
    guard let name = item.text else { return inlineLog(item) }
    if let known = logs[name] { return known }
    let names = (root["logs"]?.pairs ?? []).map(\.name)
    if LogProtocol(rawValue: name) != nil {
      findings.error(
        .unknownLog, at: item, "no log is named `\(shortened(name))`",
        hint: "for the protocol write `{protocol: \(name)}`")
    } else {
      findings.unknown(.unknownLog, at: item, "log", named: name, among: names)
    }
    return nil
  }

  private mutating func inlineLog(_ item: Item) -> LogSpecification? {
    guard let kind = item["protocol"]?.word(LogProtocol.self) else { return nil }
    var log = LogSpecification(protocol: kind)
    for pair in item.pairs ?? [] where pair.name != "protocol" {
      if pair.name == "weaken" {
        log.weakened = (pair.value.pairs ?? []).compactMap { entry($0) }
      } else if let entry = entry(pair) {
        log.settings.append(entry)
      }
    }
    checkBounds(item, kind)
    checkSync(item, log)
    return log
  }

  private func entry(_ pair: Pair) -> LogSpecification.Entry? {
    typealias Setting = LogSpecification.Setting
    let item = pair.value
    let number = item.count.map(Setting.count) ?? item.duration.map(Setting.duration)
    let value = item.flag.map(Setting.flag) ?? number ?? item.text.map(Setting.word)
    return value.map { LogSpecification.Entry(key: pair.name, value: $0) }
  }

  /// A quorum must not be larger than the group it is taken from. A default gives way to a smaller group.
  private mutating func checkBounds(_ item: Item, _ kind: LogProtocol) {
    var limit = (key: "", value: Int.max)
    for size in LogSpecification.sizes(of: kind) {
      let given = item[size.key]?.count
      let value = given ?? min(size.fallback, limit.value)
      if let asked = item[size.key], given != nil, value > limit.value {
        findings.error(
          .outOfRange, at: asked, "`\(size.key)` is \(value), but `\(limit.key)` is only \(limit.value)")
        return
      }
      limit = (size.key, value)
    }
    if kind == .raft, let replicas = LogSpecification.sizes(of: kind).first { checkQuorums(item, of: replicas) }
    if kind == .sequencedLog || kind == .objectLog { checkTimes(item) }
    if item["ack"]?.text == "put", let asked = item["idempotence"], asked.flag == true {
      findings.error(
        .outOfRange, at: asked, "`idempotence` needs `ack: commit`",
        hint: "with `ack: put` an entry is acknowledged before its number is checked, and can no longer be refused")
    }
  }

  private mutating func checkSync(_ item: Item, _ log: LogSpecification) {
    guard log.protocol == .raft || log.protocol == .kafka else { return }
    if let sync = item["sync"], log.syncInterval.map({ $0 < .milliseconds(1) }) == true {
      findings.error(.outOfRange, at: sync, "`sync` is at least 1ms", hint: "`always` syncs before each answer")
    }
    let isAlways = log.word("sync") == "always"
    if let fsync = item.pair("fsync"), item["sync"] != nil, fsync.value.flag == !isAlways {
      findings.error(.conflictingKeys, at: fsync.key, "`fsync` contradicts `sync`", hint: "leave `fsync` out")
    } else if let place = item.pair("unsynced"), isAlways || log.flag("fsync") == true {
      findings.error(
        .conflictingKeys, at: place.key, "`unsynced` is for a log that acknowledges records before it syncs them",
        hint: "leave it out, or set `sync` to an interval")
    }
  }

  /// A timer of no length would fire for ever without any time passing.
  private mutating func checkTimes(_ item: Item) {
    for pair in item.pairs ?? [] {
      guard let length = pair.value.duration, length < .milliseconds(1) || length > .hours(24) else { continue }
      findings.error(.outOfRange, at: pair.value, "`\(pair.name)` is between 1ms and 1d")
    }
  }

  /// A Raft group has nobody else to ask: a larger quorum is never reached.
  private mutating func checkQuorums(_ item: Item, of replicas: LogSpecification.Size) {
    let count = item[replicas.key]?.count ?? replicas.fallback
    for key in ["election_quorum", "replication_quorum"] {
      guard let asked = item["weaken"]?[key], let quorum = asked.count, quorum > count else { continue }
      findings.error(.outOfRange, at: asked, "`\(key)` is \(quorum), but `\(replicas.key)` is only \(count)")
    }
  }

  // MARK: Channels

  mutating func readChannels() {
    for pair in root["channels"]?.pairs ?? [] {
      let keys = Settings(pair.value, of: RealSystem.product(of: pair.value))
      guard let id = addChannel(Channel(name: pair.name, kind: keys.channelKind ?? .topic), at: pair) else { return }
      channelSettings[id] = keys
      readStorage(keys, id)
      readChannel(keys, id)
      readDeliveries(keys, id)
    }
  }

  private mutating func addChannel(_ channel: Channel, at pair: Pair) -> ChannelID? {
    guard hasRoom(graph.channels.count, for: "channels", at: pair.key) else { return nil }
    let id = ChannelID(graph.channels.count)
    graph.channels.append(channel)
    sources.channels.append(pair)
    channelIDs[channel.name] = id
    return id
  }

  mutating func implyChannel(_ name: String, _ kind: ChannelKind, at cause: Item) -> ChannelID? {
    var channel = Channel(name: name, kind: kind)
    channel.isDeclared = false
    return addChannel(channel, at: Pair(key: cause, value: Item(content: .faulty, place: cause.place)))
  }

  mutating func readStorage(_ keys: Settings, _ id: ChannelID) {
    if var log = keys["log"].flatMap({ log($0) }), graph[id].kind != .table {
      // More replicas do not make a product sync its writes.
      let isSilent = !log.settings.contains { $0.key == "fsync" || LogSpecification.diskKeys.contains($0.key) }
      if isSilent, let usual = keys.defaults["log"].flatMap({ inlineLog($0) }), usual.protocol == log.protocol {
        log.settings += usual.settings.filter { LogSpecification.diskKeys.contains($0.key) }
      }
      (graph.channels[id.index].log, graph.channels[id.index].statesLog) = (log, keys.written["log"] != nil)
    }
    if let retention = keys["retention"] { graph.channels[id.index].retention = retention.duration }
  }

  private mutating func readChannel(_ item: Settings, _ id: ChannelID) {
    var channel = graph[id]
    channel.product = item.system?.name
    Tables.anyChannel.read(item, into: &channel)
    channel.key = optionalField(item["key"])
    if isNone(item["redrive"]) { channel.redrive = nil }
    if isNone(item["schema"]) { channel.schema = nil }
    channel.compatibility = item["compat"]?.text ?? (channel.schema == nil ? nil : "backward")
    graph.channels[id.index] = channel
  }

  private mutating func readDeliveries(_ keys: Settings, _ id: ChannelID) {
    var channel = graph[id]
    channel.maxDeliveries = keys.maxDeliveries(isParking: false)
    channel.maxHold = keys["max_hold"]?.limit
    channel.backoff = keys.redeliveryBackoff
    channel.acceptsLateAcks = keys["late_ack"]?.text == "accepted"
    channel.dedup = keys["dedup"]?.sendMemory
    let hasDeadLetters = keys["dlq"].map { $0.flag != false } ?? false
    channel.parksExpired = keys["dlq_expired"]?.flag ?? (keys.traits.parksExpired && hasDeadLetters)
    channel.retriesAfterCrash = keys.traits.retriesAfterCrash
    channel.producerTimeout = keys.traits.producerTimeout
    if channel.kind == .topic {
      if let fifo = keys["fifo"] { channel.order = fifo.flag.map { $0 ? .partition : TopicOrder.none } ?? .key }
      if let start = keys["start"]?.word(StartPosition.self) { channel.start = start }
      channel.keepsUnread = keys.traits.keepsUnread
    } else if let fifo = keys["fifo"] {
      // The order of a queue is within a key anyway.
      channel.isFifo = fifo.flag ?? true
    }
    graph.channels[id.index] = channel
    checkFactor(in: keys.written)
    if channel.maxHold == .zero, let hold = keys.written["max_hold"] {
      findings.error(.outOfRange, at: hold, "`max_hold` must be longer than zero", hint: "`forever` is no limit")
    }
  }

  /// The channel a step writes to, implied by its first use.
  mutating func channel(_ value: Item, as kind: ChannelKind) -> ChannelID? {
    guard let name = value.validName else { return nil }
    if let known = channelIDs[name] {
      if graph[known].kind != kind, !isUnknownKind(known) { reportKind(known, value, kind) }
      return known
    }
    return implyChannel(name, kind, at: value)
  }

  /// True for a declared channel whose kind could not be read.
  private func isUnknownKind(_ id: ChannelID) -> Bool {
    !sources.channels[id.index].value.isFaulty && settings(of: id).channelKind == nil
  }

  private mutating func reportKind(_ id: ChannelID, _ value: Item, _ kind: ChannelKind) {
    let channel = graph[id]
    let verb = kind == .queue ? "send" : "publish"
    let hint: String? =
      switch channel.kind {
      case .queue: "write `send: \(channel.name)`"
      case .topic: "write `publish: \(channel.name)`"
      case .table: "publish to the table's source topic"
      }
    findings.error(
      .wrongChannelKind, at: value,
      "`\(verb)` needs a \(kind.rawValue), and `\(shortened(channel.name))` is a \(channel.kind.rawValue)",
      hint: hint, see: (sources.channels[id.index].key, "it is a \(channel.kind.rawValue) here"))
  }
}

extension Settings {
  fileprivate var channelKind: ChannelKind? { (self["kind"] ?? written).word(ChannelKind.self) }
}

extension Item {
  fileprivate var sendMemory: SendMemory? {
    switch text {
    case "none": SendMemory.none
    case "session": .session
    case "forever": .forever
    default: duration.map { .window($0) }
    }
  }
}
