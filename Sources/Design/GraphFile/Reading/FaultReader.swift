import Documents
import Primitives
import ProgressGraph
import Text

/// Reads faults against a finished graph: from a file's scenarios, and from the command line.
struct FaultReader {
  let graph: Graph
  /// Of the steps that could not be read: a fault may name them.
  private let unread: UnreadNames
  private let nodes: [String: NodeID]
  private let channels: [String: ChannelID]
  private let steps: StepIndex

  init(graph: Graph, unread: UnreadNames = UnreadNames()) {
    self.graph = graph
    self.unread = unread
    nodes = Dictionary(graph.nodes.enumerated().map { ($0.element.name, NodeID($0.offset)) }) { first, _ in first }
    channels = Dictionary(graph.channels.enumerated().map { ($0.element.name, ChannelID($0.offset)) }) { first, _ in
      first
    }
    steps = StepIndex(graph, nodes: nodes)
  }

  /// The fault of a checked item; nil where a mistake is reported.
  func read(_ item: Item, _ findings: inout Findings) -> Fault? {
    let kinds = (item.pairs ?? []).filter { StepTables.faults.table($0.name) != nil }
    guard kinds.count == 1, var pair = kinds.first, !pair.value.isEmpty, !pair.value.isFaulty else { return nil }
    guard let keyword = FaultKeyword(rawValue: pair.name) else { return nil }
    let instance = keyword.has(.takesInstance) ? takeInstance(from: &pair, of: item, &findings) : nil
    let lasting = item["for"]?.duration ?? .seconds(10)
    let by = item["by"]?.duration ?? .seconds(1)
    let target = process(pair.value, of: keyword, &findings)
    let own = target.flatMap(node)
    var kind: FaultKind?
    switch keyword {
    case .crash:
      let restart = item["restart"]
      let delay = restart?.text == "never" ? nil : restart?.duration ?? .seconds(1)
      kind = target.map { .crash($0, restart: delay, disk: item["disk"]?.word(DiskFate.self) ?? .keep) }
    case .pause: kind = target.map { .pause($0, for: lasting) }
    case .down: kind = own.map { .down($0, for: lasting) }
    case .slow: kind = own.map { .slow($0, by: by, for: lasting) }
    case .skew: kind = own.map { .skew($0, by: by, for: lasting) }
    case .poison: kind = step(at: pair.value, &findings).map { .poison($0) }
    case .partition: kind = partition(pair.value, lasting, &findings)
    case .drop: kind = dropped(pair.value, &findings)
    case .duplicate: kind = link(pair.value, &findings).map { .message(.duplicate, $0) }
    case .delay: kind = link(pair.value, &findings).map { .message(.delay(by: by), $0) }
    case .reorder: kind = link(pair.value, &findings).map { .message(.reorder, $0) }
    case .deploy: kind = own.flatMap { deploy(of: $0, item, &findings) }
    case .hold: kind = target.flatMap { hold(at: $0, item, &findings) }
    case .redrive: kind = redriven(pair.value, &findings).map { .redrive($0) }
    }
    let point = point(of: item, pair, keyword.points, own: own, isTargetKnown: kind != nil, &findings)
    guard let kind, let point else { return nil }
    var fault = Fault(kind: kind, point: point, nth: item["nth"]?.count ?? 1, text: FlowText.text(of: item))
    fault.instance = instance
    fault.shortensBackoffs = item["jitter"]?.text == "unlucky"
    for entry in item.pairs ?? [] { fault.entries[entry.name] = FlowText.text(of: entry.value) }
    return fault
  }

  /// Leaves `crash: mailer` of `crash: mailer/2`, and returns the number. The only instance is the whole node.
  private func takeInstance(from kind: inout Pair, of fault: Item, _ findings: inout Findings) -> Int? {
    guard let text = kind.value.text, let name = InstanceName(text) else { return nil }
    kind.value = Item(content: .scalar(name.node, isPlain: true), place: kind.value.place, typed: text)
    guard let id = nodes[name.node] else { return nil }
    name.check(kind, of: fault, in: graph[id], &findings)
    return graph[id].instances > 1 ? name.number : nil
  }

  private func deploy(of node: NodeID, _ item: Item, _ findings: inout Findings) -> FaultKind? {
    let grace = item["grace"]?.duration ?? .seconds(30)
    guard let changes = item.pair("changes") else { return .deploy(node, grace: grace, changes: nil) }
    guard let text = changes.value.text else { return nil }
    guard graph[node].work == .durable else {
      findings.error(
        .misplacedKey, at: changes.key,
        "`changes` is for durable nodes, and `\(shortened(graph[node].name))` is not one",
        hint: "leave it out: only a node with a journal replays old runs on new code")
      return nil
    }
    return step(steps.find(inside: node, text), changes.value, text, own: node, &findings).map {
      .deploy(node, grace: grace, changes: $0)
    }
  }

  private func hold(at target: FaultTarget, _ item: Item, _ findings: inout Findings) -> FaultKind? {
    switch target {
    case .node, .channel: break
    case .logReplica, .journalReplica:
      findings.error(.malformedValue, at: item["hold"] ?? item, "the target of `hold` is `NODE` or `CHANNEL/broker`")
      return nil
    }
    if let length = item["for"] {
      guard let other = item.pair("until") ?? item.pair("times") else {
        return length.limit.map { .late(target, by: $0) }
      }
      findings.error(
        .misplacedKey, at: other.key, "a hold with `for` has no `\(other.name)`", hint: "remove one of them")
      return nil
    }
    guard let until = item["until"] else {
      findings.error(.missingKey, at: item, "a hold needs `until` or `for`", hint: "such as `until: work` or `for: 1h`")
      return nil
    }
    guard let text = until.text else { return nil }
    let (own, times) = (node(target), item["times"]?.count ?? 1)
    guard text != "work" else { return .hold(target, until: nil, times: times) }
    return step(steps.find(text, own: own), until, text, own: own, &findings).map {
      .hold(target, until: $0, times: times)
    }
  }

  /// The channel that gets its dead letters back. Its dead-letter queue may stand for it.
  private func redriven(_ item: Item, _ findings: inout Findings) -> ChannelID? {
    guard let name = item.text, let id = channel(item, name, &findings) else { return nil }
    let deadLetters = graph.deadLettersByChannel()
    if !deadLetters[id.index].isEmpty { return id }
    let sources = graph.channelIDs.filter { deadLetters[$0.index].contains(id) }
    if sources.count == 1 { return sources[0] }
    let others = sources.isEmpty ? graph.channelIDs.filter { !deadLetters[$0.index].isEmpty } : sources
    findings.error(
      .malformedValue, at: item,
      sources.isEmpty
        ? "`\(shortened(name))` has no dead-letter queue, so there is nothing to redrive"
        : "`\(shortened(name))` holds the dead letters of several channels",
      hint: others.first.map { "name the channel whose records are parked, such as `\(shortened(graph[$0].name))`" }
        ?? "add `dlq: true` to the channel")
    return nil
  }

  // MARK: Points

  private func point(
    of item: Item, _ kind: Pair, _ allowed: FaultKeyword.Points, own: NodeID?, isTargetKnown: Bool,
    _ findings: inout Findings
  ) -> FaultPoint? {
    let pairs = (item.pairs ?? []).filter { ["at", "before", "during", "after"].contains($0.name) }
    if pairs.count > 1 {
      let message = "a fault has one injection point, but this has `\(pairs[0].name)` and `\(pairs[1].name)`"
      findings.error(.faultPoint, at: pairs[1].key, message, see: (pairs[0].key, "the first one"))
      return nil
    }
    guard let pair = pairs.first else {
      guard allowed == .required else { return .at(.start) }
      findings.error(
        .faultPoint, at: kind.key, "`\(kind.name)` needs an injection point",
        hint: "add `at: 2s`, or `before`, `during` or `after` with a step or `work`")
      return nil
    }
    if pair.name == "at" { return pair.value.duration.map { .at(.start + $0) } }
    guard let site = site(pair, own: own, isTargetKnown: isTargetKnown, &findings) else { return nil }
    switch pair.name {
    case "before": return .before(site)
    case "during": return .during(site)
    default: return .after(site)
    }
  }

  private func site(
    _ pair: Pair, own: NodeID?, isTargetKnown: Bool, _ findings: inout Findings
  ) -> FaultPoint.Site? {
    guard let text = pair.value.text else { return nil }
    if text == "work" {
      if pair.name == "during" {
        findings.error(
          .faultPoint, at: pair.value, "`work` has no `during`", hint: "write `before: work`, `after: work`, or a step")
        return nil
      }
      if own == nil, isTargetKnown {
        findings.error(
          .faultPoint, at: pair.value, "`work` refers to the fault's target node, but this fault has none",
          hint: "name a step, or write `at: 2s`")
      }
      return own.map { .work($0) }
    }
    let job = streamJob(withCheckpoint: text, own: own)
    if let job, pair.name == "during" { return .checkpoint(job) }
    let found = steps.find(text, own: own)
    if case .unknown = found, job != nil || text == "checkpoint", !unread.mayIncludeStep(text) {
      guard isTargetKnown else { return nil }
      findings.error(
        .faultPoint, at: pair.value,
        job == nil ? "the injection point `checkpoint` is only for stream jobs" : "a checkpoint has no `\(pair.name)`",
        hint: job == nil
          ? "name a step, or a stream job's checkpoint as `JOB/checkpoint`" : "write `during: \(shortened(text))`")
      return nil
    }
    return step(found, pair.value, text, own: own, &findings).map { .step($0) }
  }

  /// The job that `checkpoint` or `JOB/checkpoint` means, unless it has a step of that name.
  private func streamJob(withCheckpoint text: String, own: NodeID?) -> NodeID? {
    let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.last == "checkpoint", let job = parts.count == 1 ? own : nodes[String(parts[0])],
      graph[job].kind == .stream, case .unknown = steps.find(inside: job, "checkpoint")
    else { return nil }
    return job
  }

  private func step(
    _ outcome: StepIndex.Outcome, _ item: Item, _ text: String, own: NodeID?, _ findings: inout Findings
  ) -> StepID? {
    switch outcome {
    case .found(let id):
      guard graph[id].isPlainBlock else { return id }
      findings.error(
        .faultPoint, at: item, "the block `\(shortened(text))` only groups steps, so no fault can happen at it",
        hint: "name a step in it")
    case .ambiguous(let names):
      findings.error(
        .ambiguousStep, at: item, "`\(shortened(text))` matches several steps",
        hint: names.map { "`\(shortened($0))`" }.joined(separator: ", "))
    case .unknown:
      if unread.mayIncludeStep(text) { return nil }
      let place = own.map { " of `\(shortened(graph[$0].name))`" } ?? ""
      var hint = findings.names.nearest(to: text, among: steps.labels(of: own) + (own == nil ? [] : ["work"]))
      if hint == nil, own != nil { hint = findings.names.nearest(to: text, among: steps.labels(of: nil)) }
      findings.error(
        .unknownStep, at: item, "no step\(place) is named `\(shortened(text))`",
        hint: hint.map { "did you mean `\($0)`?" })
    }
    return nil
  }

  /// A message, or the result of a step.
  private func dropped(_ item: Item, _ findings: inout Findings) -> FaultKind? {
    guard let text = item.text, ScalarReading.link(text) == nil, text.contains("/") else {
      return link(item, &findings).map { .message(.drop, $0) }
    }
    guard let step = step(at: item, &findings) else { return nil }
    if graph.canLoseResult(step) { return .lostResult(step) }
    findings.error(
      .malformedValue, at: item, "only an `effect`, a `tx`, or a `write` that commits by itself has a result to lose",
      hint: "for a call or a message, write `SENDER -> RECEIVER`")
    return nil
  }

  private func step(at item: Item, _ findings: inout Findings) -> StepID? {
    guard let text = item.text else { return nil }
    guard let slash = text.firstIndex(of: "/") else {
      findings.error(.malformedValue, at: item, "the target of `poison` is a step: `NODE/STEP` or `NODE/handler/STEP`")
      return nil
    }
    guard let node = node(item, String(text[..<slash]), &findings) else { return nil }
    let rest = String(text[text.index(after: slash)...])
    return step(steps.find(inside: node, rest), item, rest, own: node, &findings)
  }

  // MARK: Targets

  private func node(_ target: FaultTarget) -> NodeID? {
    switch target {
    case .node(let id), .journalReplica(let id, _): id
    case .logReplica, .channel: nil
    }
  }

  private func node(_ item: Item, _ name: String, _ findings: inout Findings) -> NodeID? {
    if let id = nodes[name] { return id }
    if let instance = InstanceName(name), nodes[instance.node] != nil {
      findings.error(
        .malformedValue, at: item, "only `crash`, `pause`, `down` and `slow` take a single instance",
        hint: "write `\(shortened(instance.node))`")
    } else if channels[name] != nil {
      findings.error(
        .unknownNode, at: item, "`\(shortened(name))` is a channel, and this fault needs a node",
        hint: "to take a channel down, crash `\(shortened(name))/broker`")
    } else {
      findings.unknown(.unknownNode, at: item, "node", named: name, among: graph.nodes.map(\.name))
    }
    return nil
  }

  private func channel(_ item: Item, _ name: String, _ findings: inout Findings) -> ChannelID? {
    if let id = channels[name] { return id }
    findings.unknown(.unknownChannel, at: item, "channel", named: name, among: graph.channels.map(\.name))
    return nil
  }

  /// The process that a fault targets; nil for a fault of a step or a link.
  private func process(_ item: Item, of keyword: FaultKeyword, _ findings: inout Findings) -> FaultTarget? {
    guard let text = item.text else { return nil }
    return switch keyword.target {
    case .machine: target(item, named: text, &findings)
    case .node: node(item, text, &findings).map { .node($0) }
    case .step, .channel, .pair, .messages: nil
    }
  }

  /// `NODE`, `CHANNEL/log/2`, `CHANNEL/broker`, `NODE/journal/1`.
  private func target(_ item: Item, named text: String, _ findings: inout Findings) -> FaultTarget? {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    if parts.count == 1 || InstanceName(text) != nil {
      if nodes[text] == nil, channels[text] != nil {
        findings.error(
          .unknownNode, at: item, "`\(shortened(text))` is a channel, and channels run on several machines",
          hint: "write `\(text)/broker`, or `\(text)/log/1` for a replica")
        return nil
      }
      return node(item, text, &findings).map { .node($0) }
    }
    // `front` is the word of 0.1.0.
    if parts.count == 2, parts[1] == "broker" || parts[1] == "front" {
      guard let id = channel(item, parts[0], &findings) else { return nil }
      return .channel(id)
    }
    guard parts.count == 3, parts[1] == "log" || parts[1] == "journal" else {
      findings.error(
        .malformedValue, at: item,
        "the target of `crash` is `NODE`, `NODE/2`, `CHANNEL/log/2`, `CHANNEL/broker` or `NODE/journal/1`")
      return nil
    }
    if parts[1] == "log" {
      guard let id = channel(item, parts[0], &findings) else { return nil }
      guard let log = graph[id].log else {
        findings.error(.unknownReplica, at: item, "a table has no log of its own", hint: "name its source topic")
        return nil
      }
      if log.layout.machineCount == 1, let product = graph[id].product, let number = Int(parts[2]), number > 1,
        number <= RealSystem.products.first(where: { $0.name == product })?.traits.formerReplicas ?? 1
      {
        return .logReplica(id, 1)
      }
      return replica(parts[2], of: log, item, &findings).map { .logReplica(id, $0) }
    }
    guard let id = node(item, parts[0], &findings) else { return nil }
    guard let journal = graph[id].journal else {
      findings.error(
        .unknownReplica, at: item, "`\(shortened(parts[0]))` has no journal", hint: "only durable nodes have one")
      return nil
    }
    return replica(parts[2], of: journal, item, &findings).map { .journalReplica(id, $0) }
  }

  /// The number of a machine that is written as a number or by its name.
  private func replica(_ word: String, of log: LogSpecification, _ item: Item, _ findings: inout Findings) -> Int? {
    let layout = log.layout
    let number = Int(word) ?? layout.addresses.firstIndex { $0.lowercased() == word.lowercased() }.map { $0 + 1 }
    if let number, number >= 1, number <= layout.machineCount { return number }
    findings.error(
      .unknownReplica, at: item, "this log has \(counted(layout.machineCount, "replica")), counted from 1",
      hint: number == nil ? "they are called \(layout.addresses.joined(separator: ", "))" : nil)
    return nil
  }

  // MARK: Links

  private func end(_ name: String, _ item: Item, _ findings: inout Findings) -> FaultTarget? {
    if let id = nodes[name] { return .node(id) }
    if let id = channels[name] { return .channel(id) }
    if name.contains("/") { return target(item, named: name, &findings) }
    findings.unknown(
      .unknownNode, at: item, "node or channel", named: name,
      among: graph.nodes.map(\.name) + graph.channels.map(\.name))
    return nil
  }

  private func partition(_ item: Item, _ length: SimDuration, _ findings: inout Findings) -> FaultKind? {
    if let sides = item.elements {
      guard sides.count == 2, let first = sides[0].text, let second = sides[1].text else { return nil }
      let ends = (end(first, sides[0], &findings), end(second, sides[1], &findings))
      guard let left = ends.0, let right = ends.1 else { return nil }
      if left == right {
        findings.error(.duplicateName, at: sides[1], "both sides are `\(shortened(second))`")
        return nil
      }
      return .partition(left, right, oneWay: false, for: length)
    }
    guard let text = item.text, let (from, to) = ScalarReading.link(text) else { return nil }
    guard let left = end(from, item, &findings), let right = end(to, item, &findings) else { return nil }
    return .partition(left, right, oneWay: true, for: length)
  }

  private func link(_ item: Item, _ findings: inout Findings) -> FaultLink? {
    guard let text = item.text else { return nil }
    if let (from, to) = ScalarReading.link(text) {
      guard let left = end(from, item, &findings), let right = end(to, item, &findings) else { return nil }
      return .link(from: left, to: right)
    }
    if let id = channels[text] {
      guard graph[id].kind == .table else { return .channel(id) }
      findings.error(
        .malformedValue, at: item, "a table is only read, so it has no messages",
        hint: graph[id].source.map { "name its source topic: `\(graph[$0].name)`" })
      return nil
    }
    if nodes[text] != nil {
      findings.error(
        .malformedValue, at: item, "name a message by its sender and receiver, or by its channel",
        hint: "write `A -> \(shortened(text))`, or the name of a channel")
      return nil
    }
    return channel(item, text, &findings).map { .channel($0) }
  }
}
