import Documents
import Primitives
import ProgressGraph

/// A graph while it is put together from checked items.
///
/// Owner: one decode. Phases, in this order, because each needs what the earlier ones named: node and handler
/// names, logs, declared channels, nodes, rows, steps (which imply channels), triggers (which may name implied
/// channels), dead-letter queues, readers, workflow, expectations, scenarios, warnings.
struct GraphAssembly {
  /// What an identifier can count.
  static let most = 65_535

  var findings: Findings
  let root: Item
  var graph: Graph
  var sources: SourceMap

  var nodeIDs: [String: NodeID] = [:]
  var channelIDs: [String: ChannelID] = [:]
  var nameIDs: [String: NameID] = [:]
  /// Handlers by name, for each node; the single handler of `do` is under "".
  var handlerIDs: [[String: HandlerID]] = []
  var logs: [String: LogSpecification] = [:]
  /// Positions in `Graph.rows`, by name.
  var rowPositions: [String: Int] = [:]
  /// The declared rows whose values could not be read.
  var faultyRows = RowSet()
  /// The nested handlers whose step has not been read yet, and for each the handler in which the file has it.
  var unclaimedHandlers: [HandlerID] = []
  var outerHandlers: [HandlerID: HandlerID] = [:]
  /// Of the declared channels and nodes.
  var channelSettings: [ChannelID: Settings] = [:]
  var nodeSettings: [NodeID: Settings] = [:]
  /// The map form of each node's `trigger`, by the name of the channel.
  var readerItems: [NodeID: [String: Item]] = [:]
  /// The text of every terminal `fail` in the file, and of every one with `retry: true`.
  var failureTexts: Set<String> = []
  var retryableTexts: Set<String> = []
  /// True while the body of a block with `retry` is read. The graph cannot tell, as the block has no verb until then.
  var isInActivity = false
  /// How many strands the steps in hand run in: the product of the `each` around them.
  var strands = 1
  /// Of the steps that could not be understood.
  var unread = UnreadNames()
  /// True to take any text for the name of a stable field, as releases up to 0.5.0 did.
  var readsFieldsLiterally = false
  private var reportedTooMany: Set<String> = []

  init(findings: Findings, root: Item) {
    self.findings = findings
    self.root = root
    graph = Graph(name: "")
    sources = SourceMap(source: findings.source)
    sources.root = root
  }

  mutating func readGraph() {
    guard let pairs = root.pairs, !pairs.isEmpty else { return }
    readHeader()
    readNodeNames()
    readHandlerNames()
    readLogs()
    readChannels()
    readNodes()
    readDeclaredRows()
    readAllSteps()
    checkRowStorage()
    readTriggers()
    readConsumers()
    checkBusyPolicies()
    readChangeStreams()
    readWorkflow()
    readItemFields()
    readExpectations()
    checkItemUses()
    readBudgetsAndWaivers()
    readScenarios()
    readSpanMapping()
    countMachines()
    addWarnings()
  }

  func settings(of channel: ChannelID) -> Settings { channelSettings[channel] ?? Settings() }
  func settings(of node: NodeID) -> Settings { nodeSettings[node] ?? Settings() }

  /// Every replica of every log is a machine of the run, and machines are numbered like everything else.
  private mutating func countMachines() {
    guard reportedTooMany.isEmpty else { return }
    let journal = LogSpecification(protocol: .virtualLog)
    let logs = graph.channels.reduce(0) { $0 + ($1.log?.layout.machineCount ?? 0) }
    let journals = graph.nodes.reduce(0) { count, node in
      count + (node.work == .durable ? (node.journal ?? journal).layout.machineCount : 0)
    }
    let instances = graph.nodes.reduce(0) { $0 + $1.machineCount }
    // Beside its log a channel has a front, and a table a job and a log of its own; the engine may come on top.
    _ = hasRoom(instances + 4 * graph.channels.count + logs + journals + 1, for: "machines", at: root)
  }

  private mutating func readHeader() {
    if let version = root["headway"], let number = version.plainText, Int(number) != nil, number != "1" {
      findings.error(
        .unknownVersion, at: version, "format version \(number) is not known", hint: "this program reads version 1")
    }
    graph.name = root["name"]?.text ?? Self.name(ofFile: findings.source.file)
    graph.summary = root["summary"]?.text ?? ""
    if let network = root["network"], let latency = network["latency"]?.latency { graph.networkLatency = latency }
    if let horizon = root["horizon"]?.duration { graph.horizon = horizon }
    graph.maxOutage = root["max_outage"]?.duration
    graph.database = root["database"]?.word(Database.self)
  }

  /// `Graphs/checkout/saga.yaml` is `saga`.
  private static func name(ofFile file: String) -> String {
    let last = file.split(separator: "/").last ?? "graph"
    guard let dot = last.lastIndex(of: "."), dot != last.startIndex else { return String(last) }
    return String(last[..<dot])
  }

  // MARK: Names

  /// The identifier of a name, new or known. When there are too many names the first one stands for the rest: the
  /// error keeps the graph from being used.
  mutating func intern(_ text: String, at item: Item) -> NameID {
    if let known = nameIDs[text] { return known }
    guard hasRoom(graph.names.count, for: "names", at: item) else { return NameID(raw: 0) }
    let id = NameID(graph.names.count)
    graph.names.append(text)
    nameIDs[text] = id
    return id
  }

  mutating func intern(_ item: Item?) -> NameID? {
    guard let item, let text = item.text else { return nil }
    return intern(text, at: item)
  }

  /// Adds an element to a list, or reports it as a duplicate.
  mutating func append<Value: Equatable>(_ element: Value, named name: String, to list: inout [Value], at item: Item) {
    guard list.contains(element) else { return list.append(element) }
    findings.error(.duplicateName, at: item, "`\(shortened(name))` appears twice in this list")
  }

  /// Reports, once for each kind of thing, that an identifier cannot count further.
  mutating func hasRoom(_ count: Int, for things: String, at item: Item) -> Bool {
    if count < Self.most { return true }
    if reportedTooMany.insert(things).inserted {
      findings.error(.tooMany, at: item, "a graph has at most \(Self.most) \(things)")
    }
    return false
  }
}

/// Values of scalars whose shape has been checked; nil for what is absent or was reported.
extension Item {
  var validName: String? { text.flatMap { problem(ofName: $0, as: .other) == nil ? $0 : nil } }

  var duration: SimDuration? { text.flatMap { try? ScalarReading.duration($0).get() } }

  /// A duration that may be without end.
  var limit: SimDuration? { text == "none" || text == "forever" ? .forever : duration }

  var number: Double? { text.flatMap { try? ScalarReading.number($0).get() } }

  /// The elements of a list, or else the value itself.
  var oneOrMore: [Item] { elements ?? [self] }

  var latency: DurationRange? { text.flatMap { try? ScalarReading.latency($0).get() } }

  var percentage: Double? { text.flatMap { try? ScalarReading.percentage($0).get() } }

  var count: Int? { plainText.flatMap { try? ScalarReading.count($0, in: 0...Int.max).get() } }

  var flag: Bool? { plainText.flatMap(Bool.init) }

  package func word<Word: RawRepresentable>(_: Word.Type) -> Word? where Word.RawValue == String {
    text.flatMap(Word.init(rawValue:))
  }
}
