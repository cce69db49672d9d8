import Documents
import GraphFile

/// Converts the cloud resources of a `Catalog` to the nodes and channels of a graph file.
///
/// Each import of a design has its own instance. Phases, in order: declarations, connections, state machines, guesses
/// (after the facts, so that they create no cycle), and entry points for everything that has no other trigger.
final class PlatformDesign {
  /// Nodes or channels by name, in insertion order.
  struct Parts {
    private(set) var pairs: [Pair] = []
    private var positions: [String: Int] = [:]

    /// The node or channel with this name. Its name keeps the source location of the first value assigned.
    subscript(name: String) -> Item? {
      get { positions[name].map { pairs[$0].value } }
      set {
        guard let newValue else { return }
        if let position = positions[name] {
          pairs[position].value = newValue
        } else {
          positions[name] = pairs.count
          pairs.append(Pair(key: newValue.word(name), value: newValue))
        }
      }
    }
  }

  let catalog: Catalog
  let overlay: Overlay
  let files: TemplateFiles
  var nodes = Parts()
  var channels = Parts()
  /// The entry points: the steps of the synthetic client `outside`, each in its own parallel branch.
  var waysIn: [Item] = []
  /// The cloud resources, such as functions and state machines, from which the design's nodes were created.
  var workers: [Resource] = []
  /// The step that sends to a function's on-success destination, by function name.
  var lastSteps: [String: Item] = [:]
  /// Topics that forward their records to another topic.
  var forwards: [(from: String, to: String)] = []
  /// The queues whose messages arrive wrapped in an SNS envelope, because raw delivery is off.
  var enveloped: Set<String> = []
  /// The task tokens that state machines wait for, and the node or queue that receives each.
  var tokens: [(machine: String, signal: Item, asked: String?)] = []
  /// The properties behind each channel (`[channel]`) and mapping (`[node, channel]`); unknown if no file has them.
  var properties: [[String]: Item] = [:]
  /// The causes of each function's asynchronous invocations, by its name. Steps of other nodes are not listed.
  var invocations: [String: [Invocation]] = [:]
  /// The queues that a topic or rule sends to, for which it needs a queue policy.
  var deliveries: [(queue: Resource, sender: String, item: Item)] = []
  /// The dead-letter queues of rules and subscriptions.
  var undelivered: [Resource] = []
  var safeguards: [Safeguard] = []
  /// The queues whose visibility timeout no file tells.
  var openLeases: Set<String> = []
  /// The buckets with a notification that no prefix or suffix restricts.
  var unfiltered: Set<String> = []

  /// The properties of each function's `AWS::Lambda::EventInvokeConfig`, by the function's id.
  let invokeConfigs: [String: Item]

  init(_ catalog: Catalog, _ overlay: Overlay, _ files: TemplateFiles) {
    (self.catalog, self.overlay, self.files) = (catalog, overlay, files)
    let configs = catalog.all("AWS::Lambda::EventInvokeConfig").compactMap { config in
      catalog.resolve(config.values["FunctionName"], .function).map { ($0.id, config.values) }
    }
    invokeConfigs = Dictionary(configs) { first, _ in first }
  }

  /// Builds the graph file, and a map from resource addresses to the names in it.
  func root(named name: String) -> (root: Item, names: [String: String]) {
    declareAll()
    connectAll()
    for machine in catalog.resources where machine.kind == .machine {
      let steps = StateMachineReading(machine, self).steps()
      nodes[machine.name]?.set("do", steps)
    }
    FunctionGuesses(self).write()
    let alarms = Alarms(catalog, files)
    findOwners(alarms)
    excuseWatchedStreams(alarms)
    excuseHousekeeping(alarms)
    if !overlay.hasGoals { findSafeguards(alarms) }
    checkQueuePolicies()
    noteIdleDestinations()
    addWaysIn()
    let top = catalog.resources.first?.key ?? .nothing
    let steps = waysIn.count > 1 ? [top.map(["parallel": top.list(waysIn.map { $0.list([$0]) })])] : waysIn
    let outside = Pair(key: top.word("outside"), value: top.map(["kind": top.word("client"), "do": top.steps(steps)]))
    let root = top.map([
      "name": top.word(Resource.validName(name)), "nodes": top.map(pairs: [outside] + nodes.pairs),
      "channels": top.map(pairs: channels.pairs),
      // Without stated requirements, simulate only an hour: that is enough to show an endless redelivery.
      "horizon": overlay.hasGoals ? nil : top.word("1h"),
    ])
    let addresses = catalog.resources.filter { $0.address.contains(".") }.map { ($0.address, $0.name) }
    return (root, Dictionary(addresses) { first, _ in first })
  }

  // MARK: Values

  func format(of item: Item) -> ImportSummary.Format {
    ImportSummary.Format(of: files.name(of: item), among: files.formats.map(\.format))
  }

  /// The name of a setting in the format of the file that contains `item`.
  func word(_ setting: PlatformSetting, at item: Item) -> String { setting.name(in: format(of: item)) }

  /// Reads a resource's numeric property and appends a unit. For a deploy-time value, `usual` is used as a guess.
  func number(
    _ property: String, of values: Item?, _ unit: String = "", usually usual: Int? = nil, adding extra: Int = 0,
    within range: ClosedRange<Int> = 1...1_000_000_000
  ) -> Item? {
    guard let item = values?.at(property) else { return nil }
    if let number = item.wholeNumber {
      return number + extra < range.lowerBound ? nil : item.word("\(min(number + extra, range.upperBound))\(unit)")
    }
    noteUnknown(property, item, "\(usual.map { "\($0)\(unit)" } ?? "the default") is a guess")
    return usual.map { item.word("\($0 + extra)\(unit)").guessed }
  }

  /// Notes that the value of a property is known only at deploy time, and what is assumed instead.
  func noteUnknown(_ property: String, _ item: Item, _ assumption: String) {
    if let name = item.typed, name == Resource.validName(name) { files.openParameters.insert(name) }
    let source = item.typed.map { " (`\(shortened($0))`)" } ?? ""
    files.note(
      "\(PlatformSetting.name(of: property, in: format(of: item)))\(source) in line \(files.line(of: item)) is known "
        + "only at deploy time: \(assumption)",
      at: item.guessed, hint: "give the value in headway.yaml, under `parameters` or at the node or channel")
  }

  // MARK: Steps and edges

  /// The step that sends to, writes to or calls `target`; nil if that is a function with a concurrency limit of zero.
  func step(to target: Resource, at item: Item, waits: Bool = false) -> Item? {
    guard !target.neverRuns else { return nil }
    switch target.kind {
    case .queue:
      return item.map(["send": item.word(channel(target)), "delay": number("DelaySeconds", of: target.values, "s")])
    case .topic, .bus, .stream: return item.words(["publish": channel(target)])
    case .table: return write(to: target, key: target.hashKey, at: item)
    case .bucket: return write(to: target, key: "object", at: item)
    case .function, .machine, .service, .other:
      let name = node(target)
      if waits { return item.words(["call": name, "timeout": nodes[name]?["max_runtime"]?.text ?? "15m"]) }
      if target.kind == .function || target.isExpress { return item.words(["send": eventQueue(of: target)]) }
      return item.words(["call": name, "await": "false", "reliable": target.kind == .machine ? "true" : nil])
    }
  }

  /// A step that writes to `store`. If the store emits change events, it is a transaction that also publishes one.
  func write(to store: Resource, key: String?, at item: Item) -> Item {
    let write = item.words(["write": store.name, "key": key])
    guard !store.isMentioned, channels[store.name] != nil else { return write }
    return item.map(["tx": item.list([write, item.words(["publish": store.name])]), "dedup": item.word("false")])
  }

  func read(_ channel: String, by node: String, settings: Item) {
    var trigger = nodes[node]?["trigger"] ?? settings.map([:])
    trigger.set(channel, settings)
    nodes[node]?.set("trigger", trigger)
  }

  /// Subscribes a resource to a topic.
  func subscribe(_ target: Resource, to topic: String, at item: Item, for cause: Invocation = .work) {
    guard !target.neverRuns, !isQueue(topic) else { return }
    invocations[target.name, default: []].append(cause)
    if target.kind == .machine, !target.isExpress { return read(topic, by: node(target), settings: item.map([:])) }
    let name = target.kind.isNode || target.kind == .other ? eventQueue(of: target, at: item) : channel(target)
    if isQueue(name) { copy(topic, into: name) } else { forwards.append((topic, name)) }
  }

  func copy(_ topic: String, into queue: String) {
    guard let own = channels[queue], own["from"]?.texts.contains(topic) != true else { return }
    channels[queue]?.set("from", own.list(own.all("from") + [own.word(topic)]))
  }

  func isQueue(_ name: String) -> Bool { channels[name]?["kind"]?.text == "queue" }

  /// The name of the dead-letter channel for a destination.
  func parking(_ destination: Item?, _ kind: Resource.Kind = .queue) -> Item? {
    guard let destination else { return nil }
    let target = catalog.resolve(destination, kind) ?? Resource(mentioned: "dead-letters", kind, at: destination)
    let name = target.kind.isNode ? eventQueue(of: target) : channel(target)
    // The dead-letter queue is declared outside the imported files, so assume that its owner monitors it there.
    if target.isMentioned { channels[name]?.set("redrive", destination.word("whoever owns it").guessed) }
    return destination.word(name)
  }

  // MARK: Entry points

  private func addWaysIn() {
    let all = Item.nothing.list((nodes.pairs + channels.pairs).map(\.value) + waysIn + overlay.root.all("nodes"))
    func named(by verbs: String...) -> Set<String> { Set(verbs.flatMap(all.everything).flatMap(\.texts)) }
    let (called, signalled) = (named(by: "call"), named(by: "signal"))
    // A function that nothing triggers never runs, so the synthetic client `outside` must send its messages for it.
    let running = nodes.pairs.filter { $0.value["engine"] ?? $0.value["trigger"] != nil || called.contains($0.name) }
    let idle = Set(nodes.pairs.map(\.name)).subtracting(running.map(\.name))
    let told = overlay.root.entries("nodes").filter { node in
      !idle.contains(node.name) || node.value["trigger"] != nil || node.value["handlers"] != nil
    }
    let steps = all.list((running + told).map(\.value) + waysIn)
    let started = Set(steps.everything(named: "call").flatMap(\.texts))
    var written = named(by: "dlq").union(["send", "publish"].flatMap(steps.everything).flatMap(\.texts))
    // A graph's topic cannot subscribe to a topic, so subscribe the queues of `to` directly to `from`.
    for (from, to) in forwards where written.contains(from) {
      for queue in channels.pairs where queue.value["from"]?.texts.contains(to) == true { copy(from, into: queue.name) }
      if !nodes.pairs.contains(where: { $0.value.at("trigger", to) != nil }) { written.insert(to) }
    }
    let heard = named(by: "from", "trigger").union(
      all.everything(named: "trigger").flatMap { $0.entries().map(\.name) })
    for channel in channels.pairs where heard.contains(channel.name) && !written.contains(channel.name) {
      guard channel.value["from"] == nil else { continue }
      waysIn.append(channel.key.words([isQueue(channel.name) ? "send" : "publish": channel.name]))
    }
    for worker in workers {
      if let trigger = nodes[worker.name]?["trigger"] {
        if called.contains(worker.name) {
          nodes[worker.name]?.set("trigger", trigger.list([trigger, trigger.word("rpc")]))
        }
      } else if worker.kind == .machine, !started.contains(worker.name) {
        enter(worker, at: worker.key, waits: worker.isExpress)
      }
    }
    waysIn += tokens.map(\.signal).filter { !signalled.contains($0.text ?? "") }.map { $0.map(["signal": $0]) }
    // Remove duplicate entry points: two routes to one function would look like one request that is executed twice.
    var seen: Set<String> = []
    waysIn = waysIn.filter { seen.insert(FlowText.text(of: $0)).inserted }
  }

  func enter(
    _ target: Resource?, at item: Item, waits: Bool = false, timeout: Item? = nil, for cause: Invocation = .work
  ) {
    guard let target else { return }
    if !waits { invocations[target.name, default: []].append(cause) }
    if !waits, !target.neverRuns, target.kind == .function || target.isExpress { _ = eventQueue(of: target, at: item) }
    guard var step = step(to: target, at: item, waits: waits) else { return }
    if step["timeout"] != nil { step.set("timeout", timeout) }
    waysIn.append(step)
  }
}

extension Item {
  /// A list of steps, with a no-op if it is empty, because a graph file requires at least one.
  func steps(_ steps: [Item]) -> Item { list(steps.isEmpty ? [words(["compute": "nothing"])] : steps) }
}
