import LogContract
public import Primitives
public import ProgressGraph

/// A graph laid out on machines: who is where, and each handler's program.
///
/// Machines are numbered nodes first (a node's machine has the node's number), then brokers in the order of the
/// channels, then the engine, then the further instances of nodes, then the machines of every log, and last the
/// database of the declared rows. One deployment is shared by all machines of a cluster and never changes.
public final class Deployment: Sendable {
  /// The graph with what running it implies: names for implied effects of externals, and the engine as a channel.
  public let graph: Graph
  public let logs: LogChoice
  /// Indexed by `HandlerID`.
  public let programs: Deque<Program>
  /// Indexed by `ChannelID`; of a table, the machine of its job. The engine's broker, where there is one, stands last.
  public let brokers: [MachineID?]
  /// The durable-execution engine as a channel; nil where nothing calls through it.
  public let engine: ChannelID?
  /// Indexed by `ChannelID`: the stream job that makes a table out of its topic; nil for every other channel. These
  /// nodes stand behind the nodes of the file.
  public let tableJobs: [NodeID?]
  /// Every log with the machines that hold it, in the order of the machines.
  public let placements: [LogPlacement]
  /// How many machines stand before the first replica.
  public let firstReplica: Int
  /// Indexed by `ChannelID`: who consumes it, in the order of the file.
  public let consumers: [[NodeID]]
  /// Indexed by `ChannelID`: the name under which a record put there counts as an effect.
  public let channelNames: [NameID]
  /// Indexed by `ChannelID`: the queues that take a copy of each of its records.
  let subscribers: [[ChannelID]]
  /// True where some `on_error` goes by the text of a `fail`.
  let catchesByName: Bool
  public let hasRows: Bool
  /// True if a node scans, or has an `on boot` handler.
  let hasRepairs: Bool
  public let sharedRows: SharedRows
  /// Nil for a design without `rows`.
  public let database: MachineID?
  /// Indexed by `NodeID`.
  private let instances: [[MachineID]]
  public let rows: DesignRows
  let waits: WaitIndex
  private let placementsByOwner: [LogOwner: LogPlacement]
  /// Indexed by `NameID`: true for a field with one value for all triggers of the load.
  let isShared: [Bool]
  /// True where machines tell of their lines.
  let isMeasured: Bool
  /// Those that replace the design's in one run. For lookup only.
  private let responseTimes: [StepID: SimDuration]
  public let rules: ReleaseRules

  /// Which log stands under channels and journals.
  public enum LogChoice: String, Sendable, CaseIterable {
    /// One atomic log without a protocol.
    case ideal
    /// The protocols that the file asks for.
    case replicated
  }

  /// Whose log it is.
  public enum LogOwner: Hashable, Sendable {
    case channel(ChannelID)
    case journal(NodeID)
    /// The snapshots of a table.
    case table(ChannelID)
  }

  public struct LogPlacement: Sendable, Equatable {
    public let owner: LogOwner
    /// What runs: the log that the file asks for, or an ideal one instead of it.
    public let specification: LogSpecification
    /// Every machine of the log, in the order of its layout.
    public let replicas: [MachineID]
    /// Those that clients speak to.
    public let fronts: [MachineID]

    public var runs: LogProtocol { specification.protocol }
    public var isIdeal: Bool { runs == .ideal }

    init(_ owner: LogOwner, _ specification: LogSpecification, from first: Int) {
      self.owner = owner
      self.specification = specification
      let layout = specification.layout
      replicas = (first..<first + layout.machineCount).map { MachineID($0) }
      fronts = layout.fronts.map { MachineID(first + $0) }
    }
  }

  public init(_ source: Graph, logs: LogChoice, rules: ReleaseRules = .current) {
    (self.rules, isMeasured) = (rules, false)
    responseTimes = [:]
    var graph = source
    graph.adopt(rules)
    let implied = Self.nameImpliedEffects(in: &graph)
    let engine = Self.addEngine(to: &graph, rules: rules)
    let tableJobs = Self.addTableJobs(to: &graph)
    channelNames = graph.intern(graph.channels.map(\.name))
    self.logs = logs
    self.engine = engine
    self.tableJobs = tableJobs
    let index = GraphIndex(graph)
    waits = WaitIndex(index, rules: rules)
    programs = Deque(graph.handlerIDs.map { Program(handler: $0, in: graph) })
    var next = graph.nodes.count
    brokers = graph.channelIDs.map { channel in
      if graph[channel].kind == .table { return tableJobs[channel.index].map { MachineID(raw: $0.raw) } }
      guard graph.logAlone == nil else { return nil }
      defer { next += 1 }
      return MachineID(next)
    }
    instances = graph.nodeIDs.map { node in
      let further = next..<next + graph[node].machineCount - 1
      next = further.upperBound
      return [MachineID(raw: node.raw)] + further.map { MachineID($0) }
    }
    firstReplica = next
    placements = Self.place(graph, logs: logs, from: next)
    placementsByOwner = Dictionary(uniqueKeysWithValues: placements.map { ($0.owner, $0) })
    consumers = graph.channelIDs.map(index.consumingNodes)
    rows = DesignRows(index, consumers: consumers, impliedEffects: implied)
    subscribers = graph.channelIDs.map(index.subscribers)
    catchesByName = graph.steps.contains { step in
      step.verb.catches.contains { if case .named = $0.error { true } else { false } }
    }
    hasRows = graph.hasRows
    hasRepairs = rows.nodes.contains(where: \.repairsWork)
    sharedRows = SharedRows(index, machines: instances)
    database = graph.rows.isEmpty ? nil : MachineID(placements.reduce(next) { $0 + $1.replicas.count })
    isShared = Array(repeating: false, count: graph.names.count)
    self.graph = graph
  }

  private init(_ other: Deployment, sharing fields: [NameID], isMeasured: Bool, responseTimes: [StepID: SimDuration]) {
    self.responseTimes = responseTimes
    (rules, self.isMeasured) = (other.rules, isMeasured)
    graph = other.graph
    logs = other.logs
    programs = other.programs
    brokers = other.brokers
    engine = other.engine
    tableJobs = other.tableJobs
    placements = other.placements
    firstReplica = other.firstReplica
    consumers = other.consumers
    channelNames = other.channelNames
    waits = other.waits
    placementsByOwner = other.placementsByOwner
    (subscribers, catchesByName) = (other.subscribers, other.catchesByName)
    (instances, rows, hasRows) = (other.instances, other.rows, other.hasRows)
    (hasRepairs, sharedRows, database) = (other.hasRepairs, other.sharedRows, other.database)
    var isShared = other.isShared
    for field in graph.fields(sharedWith: fields) where field.index < isShared.count { isShared[field.index] = true }
    self.isShared = isShared
  }

  /// The same machines for a load whose triggers have one value of these fields. Cheap: everything else is shared.
  public func sharing(_ fields: [NameID], isMeasured: Bool = false) -> Deployment {
    guard !fields.isEmpty || isMeasured != self.isMeasured else { return self }
    return Deployment(self, sharing: fields, isMeasured: isMeasured, responseTimes: responseTimes)
  }

  /// The same machines, with people who take these times to answer.
  public func answering(after times: [StepID: SimDuration]) -> Deployment {
    times == responseTimes ? self : Deployment(self, sharing: [], isMeasured: isMeasured, responseTimes: times)
  }

  var hasResponseTimes: Bool { !responseTimes.isEmpty }

  public func responseTime(at step: StepID) -> SimDuration { responseTimes[step] ?? graph.responseTime(at: step) }

  public var sharedFields: [NameID] { isShared.indices.filter { isShared[$0] }.map { NameID($0) } }

  /// The value that some work has of a field; without a field, its trigger.
  public func value(of field: NameID?, for lineage: Lineage) -> KeyValue {
    graph.value(of: field, for: lineage, isShared: field.map { isShared[$0.index] } ?? false)
  }

  /// The first of its machines, to which others address it.
  public func machine(of node: NodeID) -> MachineID { MachineID(raw: node.raw) }

  public func machines(of node: NodeID) -> [MachineID] { instances[node.index] }

  /// The node that runs on a machine; nil for brokers and replicas.
  public func node(at machine: MachineID) -> NodeID? {
    if machine.index < instances.count { return NodeID(raw: machine.raw) }
    guard machine.index < firstReplica, channel(at: machine) == nil else { return nil }
    return instances.firstIndex { $0.contains(machine) }.map { NodeID($0) }
  }

  /// The channel whose broker runs on a machine, or the table whose job does.
  public func channel(at machine: MachineID) -> ChannelID? {
    let rank = machine.index - graph.nodes.count
    guard rank >= 0 || graph.nodes[machine.index].kind == .stream else { return nil }
    // Brokers stand in the order of their channels, so only tables have to be passed.
    return brokers.dropFirst(max(0, rank)).firstIndex(of: machine).map { ChannelID($0) }
  }

  /// The log that a machine belongs to, by binary search; nil for nodes and brokers.
  public func placement(at machine: MachineID) -> LogPlacement? {
    guard (firstReplica..<machineCount).contains(machine.index), machine != database else { return nil }
    var (low, high) = (0, placements.count)
    while high - low > 1 {
      let middle = (low + high) / 2
      if placements[middle].replicas[0].index <= machine.index { low = middle } else { high = middle }
    }
    return placements[low]
  }

  /// Which instance of its node the machine is, from 1; nil where the node has one machine.
  public func instance(at machine: MachineID) -> Int? {
    guard let node = node(at: machine), instances[node.index].count > 1 else { return nil }
    return instances[node.index].firstIndex(of: machine).map { $0 + 1 }
  }

  public func broker(of channel: ChannelID) -> MachineID {
    guard let broker = brokers[channel.index] else { preconditionFailure("a table without a source") }
    return broker
  }

  /// The machines of a log that clients speak to; the first of them orders at the start.
  public func logFronts(of owner: LogOwner) -> [MachineID] {
    placementsByOwner[owner]?.fronts ?? []
  }

  public func isTableJob(_ node: NodeID) -> Bool { tableJobs.contains(node) }

  /// The log that a node goes by when it comes up again; nil for a node that has none.
  func journalOwner(of node: NodeID) -> LogOwner? {
    if graph[node].kind == .stream, let table = tableJobs.firstIndex(of: node) { return .table(ChannelID(table)) }
    return graph[node].work == .durable ? .journal(node) : nil
  }

  /// True for a durable node that decides by its own memory whether a keyed start is a repeat. The engine would
  /// remember the key forever. A platform's store of starts is that memory itself.
  func forgetsStarts(of node: NodeID) -> Bool {
    graph[node].work == .durable && graph[node].startMemory != .forever && rules >= .release5 && !graph.isOnPlatform
  }

  public func program(of handler: HandlerID) -> Program { programs[handler.index] }

  /// What a call to a handler without steps counts as; nil for a handler with steps.
  public func impliedEffect(of handler: HandlerID) -> NameID? { rows.handlers[handler.index].impliedEffect }

  /// How many units one machine of a node works on at once. The last one runs all instances that have none of their
  /// own.
  public func capacity(of node: NodeID, instance: Int = 0) -> Int {
    let isLast = instance == instances[node.index].count - 1
    return rows.nodes[node.index].holdsNoThread
      ? .max : rows.nodes[node.index].concurrency * (isLast ? graph[node].instances - instance : 1)
  }

  /// How much work all instances of a node do at once; nil for no limit.
  public func places(of node: NodeID) -> Int? {
    let isLimited =
      graph[node].work == .durable
      ? graph[node].statesConcurrency && rules != .release1 : !rows.nodes[node.index].holdsNoThread
    return isLimited ? rows.nodes[node.index].concurrency * graph[node].instances : nil
  }

  func client<User>(of log: LogOwner, incarnation: UInt32) -> LogClient<User> {
    LogClient(
      replicas: logFronts(of: log), incarnation: incarnation, groupsAppends: rules != .release1,
      batchingWait: placementsByOwner[log]?.specification.batchingWait)
  }

  /// How many machines there are.
  public var machineCount: Int { (database ?? placements.last?.replicas.last).map { $0.index + 1 } ?? firstReplica }

  /// How people call a machine: `shop`, `mailer/2`, `orders/broker`, `orders/log/2`, `order/journal/1`.
  public func name(of machine: MachineID) -> String {
    if let node = node(at: machine) { return graph[node].name + (instance(at: machine).map { "/\($0)" } ?? "") }
    if let channel = channel(at: machine) { return "\(graph[channel].name)/broker" }
    if let placement = placement(at: machine), let position = placement.replicas.firstIndex(of: machine) {
      switch placement.owner {
      case .channel(let channel): return "\(graph[channel].name)/log/\(position + 1)"
      case .journal: return "\(name(of: placement.owner))/\(position + 1)"
      case .table: return name(of: placement.owner)
      }
    }
    return machine == database ? "database" : "machine \(machine.raw)"
  }

  /// `orders`, `pay/journal`, `stock/snapshots`.
  public func name(of log: LogOwner) -> String {
    switch log {
    case .channel(let channel): graph[channel].name
    case .journal(let node): "\(graph[node].name)/journal"
    case .table(let channel): "\(graph[channel].name)/snapshots"
    }
  }
}

// MARK: - Laying out

extension Deployment {
  private static func nameImpliedEffects(in graph: inout Graph) -> [HandlerID: NameID] {
    var implied: [HandlerID: NameID] = [:]
    for handler in graph.handlerIDs {
      let node = graph[graph[handler].node]
      guard node.kind == .external, graph[handler].steps.isEmpty else { continue }
      let name = graph[handler].name.map { "\(node.name).\($0)" } ?? node.name
      implied[handler] = graph.intern(name)
    }
    return implied
  }

  private static func addEngine(to graph: inout Graph, rules: ReleaseRules) -> ChannelID? {
    let isUsed = graph.steps.contains { step in
      guard case .call(let call) = step.verb else { return false }
      return CallRow(call).goesThroughEngine(isCallerDurable: graph[graph[step.handler].node].work == .durable, rules)
    }
    guard isUsed else { return nil }
    var name = "engine"
    var number = 1
    while graph.node(named: name) != nil || graph.channel(named: name) != nil {
      number += 1
      name = "engine-\(number)"
    }
    var engine = Channel(name: name, kind: .queue)
    engine.isDeclared = false
    engine.log = LogSpecification(protocol: graph.isOnPlatform ? .ideal : .virtualLog)
    graph.channels.append(engine)
    return ChannelID(graph.channels.count - 1)
  }

  /// A table is kept by a stream job of one step: each record of the topic writes its row.
  private static func addTableJobs(to graph: inout Graph) -> [NodeID?] {
    graph.channelIDs.map { channel in
      let table = graph[channel]
      guard table.kind == .table, let source = table.source else { return nil }
      let id = NodeID(graph.nodes.count)
      let handler = HandlerID(graph.handlers.count)
      let step = StepID(graph.steps.count)
      var node = Node(name: table.name, kind: .stream)
      node.latency = .exactly(.zero)
      node.checkpointInterval = table.commitInterval
      node.handlers = [handler]
      graph.nodes.append(node)
      graph.handlers.append(Handler(name: nil, node: id, triggers: [.channel(source)], steps: [step]))
      let row = Verb.write(effect: graph.intern(table.name), key: table.key, version: nil)
      graph.steps.append(Step(handler: handler, parent: nil, label: table.name, verb: row))
      return id
    }
  }

  private static func place(_ graph: Graph, logs: LogChoice, from first: Int) -> [LogPlacement] {
    var wanted: [(LogOwner, LogSpecification)] = []
    for channel in graph.channelIDs {
      if let log = graph[channel].log { wanted.append((.channel(channel), log)) }
    }
    for channel in graph.channelIDs where graph[channel].kind == .table && graph[channel].source != nil {
      wanted.append((.table(channel), LogSpecification(protocol: .ideal)))
    }
    for node in graph.nodeIDs where graph[node].work == .durable {
      wanted.append((.journal(node), graph[node].journal ?? LogSpecification(protocol: .virtualLog)))
    }
    var next = first
    return wanted.map { owner, asked in
      // An ideal log has no settings of another protocol.
      let isReplaced = logs == .ideal && asked.protocol != .ideal
      let placement = LogPlacement(owner, isReplaced ? LogSpecification(protocol: .ideal) : asked, from: next)
      next += placement.replicas.count
      return placement
    }
  }
}

extension Graph {
  /// Many at once, in linear time.
  fileprivate mutating func intern(_ wanted: [String]) -> [NameID] {
    var known = Dictionary(zip(names, names.indices)) { first, _ in first }
    return wanted.map { name in
      if let position = known[name] { return NameID(position) }
      known[name] = names.count
      names.append(name)
      return NameID(names.count - 1)
    }
  }

  /// The name's identifier, added where it is new.
  mutating func intern(_ name: String) -> NameID {
    if let position = names.firstIndex(of: name) { return NameID(position) }
    names.append(name)
    return NameID(names.count - 1)
  }
}

/// By identity: all machines of a cluster share one.
extension Deployment: Equatable {
  public static func == (left: Deployment, right: Deployment) -> Bool { left === right }
}
