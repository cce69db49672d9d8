import ProgressGraph

/// A design as another program's file tells it: who calls whom and who passes what through which channel.
///
/// Owner: the reader of one format; `SketchText` makes a graph file of it. Nodes and channels are named by position.
struct Sketch {
  struct Node {
    var name: String
    var kind = NodeKind.service
    var team: String?
    var engine: String?
    /// Of one piece of work, its calls not counted.
    var milliseconds: Int?
    /// What a reader of the graph file should know.
    var remark: String?
    /// The attribute by which spans have its name.
    var spanAttribute: String?
    /// Where its source first names it, and the position of that file among those of the import.
    var line = 1
    var file = 0
  }
  struct Channel {
    var name: String
    var kind = ChannelKind.topic
    /// The topic that a table is made from, or whose records a queue copies.
    var source: Int?
    /// The channel in which it parks records.
    fileprivate(set) var deadLetters: Int?
    /// As a graph file writes them; no key twice.
    var settings: [(key: String, value: String)] = []
    /// What its kind is guessed from, where the source does not state it.
    var evidence: String?
    /// The other names that spans have for it, such as the queue of a consumer.
    var aliases: [String] = []
    var remark: String?
    var line = 1
    var file = 0
  }
  struct Taker: Hashable {
    var channel: Int
    var node: Int
  }
  /// What starts a node's work.
  enum Trigger: Hashable {
    /// A request, or the very start of a run.
    case request
    case channel(Int)
  }
  enum Deed: Hashable {
    case call(Int)
    case put(Int)
    /// Out of a table.
    case look(Int)
    /// Into a database or another system that only keeps what it is given.
    case write(String)
    /// Out of a database.
    case read(String)
  }
  /// One way out of a decision.
  struct Branch: Hashable {
    var decision: Decision
    var position: Int
  }
  struct Decision: Hashable {
    /// Tells apart two that ask the same.
    var number: Int
    var question: String
    var answers: [String]
    /// How often each answer was seen; empty where the source is a drawing.
    var weights: [Int] = []
  }
  /// What only a recording tells about a step.
  struct Manner: Equatable {
    var count = 1
    var isConcurrent = false
    /// True for a call that overlapped an earlier one.
    var isParallel = false
    var isReliable = false
    var retries = 0
    /// 0 where none was seen.
    var timeoutMilliseconds = 0
  }
  struct Action {
    var node: Int
    var deed: Deed
    var isOneWay = false
    var manner = Manner()
    /// The position of the first action with this deed, where another handler of the node has it too.
    var original: Int?
    /// What was seen to lead to it; nil where the source does not say.
    var triggers: [Trigger]?
    /// True where the source lists what a node takes and sends, without even an arrow from one to the other.
    var isCauseGuessed = false
    /// Those that it stands in, the outermost first.
    var branches: [Branch] = []
    var remark: String?
    var line: Int
    /// The position of its file among those of the import.
    var file = 0
  }
  struct Timer {
    var node: Int
    /// As a graph file writes it: `every 1h`.
    var text: String
    var line: Int
  }

  var name: String
  private(set) var nodes: [Node] = []
  private(set) var channels: [Channel] = []
  private(set) var actions: [Action] = []
  /// Who takes from which channel; no pair twice.
  private(set) var takers: [Taker] = []
  /// Who takes from a channel nothing but answers to what it asked.
  private(set) var askers: Set<Taker> = []
  var timers: [Timer] = []
  /// True if the source is a recording, which `observe` can compare with the design.
  var isRecorded = false
  /// What the design simplifies or leaves out, for the head of the file.
  var omissions: [String] = []
  /// What is added now comes from this file.
  var file = 0
  private var nodePositions: [String: Int] = [:]
  private var channelPositions: [String: Int] = [:]
  private var takerPositions: [Taker: Int] = [:]
  private var actionPositions: [Doing: Int] = [:]

  /// What makes two actions one.
  private struct Doing: Hashable {
    var node: Int
    var deed: Deed
    var branches: [Branch]
  }

  /// More of either than anybody draws; what lies beyond is refused by the readers.
  static let mostNodes = 2_000
  static let mostActions = 20_000

  init(name: String) { self.name = name }

  var isFull: Bool { nodes.count + channels.count >= Self.mostNodes || actions.count >= Self.mostActions }

  /// The node of this key, made where there is none yet. Its key is its name, unless the source has names besides.
  mutating func node(_ key: String, named name: String? = nil, line: Int = 1) -> Int {
    if let known = nodePositions[key] { return known }
    nodePositions[key] = nodes.count
    nodes.append(Node(name: name ?? key, line: line, file: file))
    return nodes.count - 1
  }

  mutating func channel(_ key: String, _ kind: ChannelKind = .topic, named name: String? = nil, line: Int = 1) -> Int {
    if let known = channelPositions[key] { return known }
    channelPositions[key] = channels.count
    channels.append(Channel(name: name ?? key, kind: kind, line: line, file: file))
    return channels.count - 1
  }

  mutating func changeNode(_ position: Int, _ change: (inout Node) -> Void) { change(&nodes[position]) }
  mutating func changeChannel(_ position: Int, _ change: (inout Channel) -> Void) { change(&channels[position]) }

  /// Gives a channel its dead-letter queue.
  ///
  /// - Returns: false where it has another, or where parked records would come back to it.
  mutating func park(_ channel: Int, in other: Int) -> Bool {
    let onward = sequence(first: other) { [channels] in channels[$0].deadLetters }
    guard channels[channel].deadLetters ?? other == other, !onward.contains(channel) else { return false }
    channels[channel].deadLetters = other
    return true
  }

  /// Adds an action; one that is there already learns of further triggers.
  mutating func add(_ action: Action) {
    let doing = Doing(node: action.node, deed: action.deed, branches: action.branches)
    guard let known = actionPositions[doing] else {
      actionPositions[doing] = actions.count
      actions.append(action)
      actions[actions.count - 1].file = file
      return
    }
    if !action.isOneWay { actions[known].isOneWay = false }
    if let remark = action.remark, let old = actions[known].remark, !old.contains(remark) {
      actions[known].remark = "\(old); \(remark)"
    }
    guard let seen = actions[known].triggers, let more = action.triggers else { return }
    actions[known].triggers = seen + more.filter { !seen.contains($0) }
  }

  /// Adds an action even if another handler has its deed, so that each handler keeps its own order.
  mutating func append(_ action: Action) {
    let doing = Doing(node: action.node, deed: action.deed, branches: [])
    actions.append(action)
    actions[actions.count - 1].original = actionPositions[doing]
    if actionPositions[doing] == nil { actionPositions[doing] = actions.count - 1 }
  }

  /// - Parameter isReply: it is the answer to something that the node sent.
  mutating func take(from channel: Int, by node: Int, isReply: Bool = false) {
    let taker = Taker(channel: channel, node: node)
    if takerPositions[taker] == nil {
      takerPositions[taker] = takers.count
      takers.append(taker)
      if isReply { askers.insert(taker) }
    } else if !isReply {
      askers.remove(taker)
    }
  }

  /// Makes a service of each node whose kind cannot be started in the way that the source shows.
  mutating func settleKinds() {
    let isCalled = called()
    let taken = Dictionary(grouping: takers, by: \.node)
    for node in nodes.indices {
      let inputs = (taken[node] ?? []).map { channels[$0.channel].kind }
      let reason: String
      switch nodes[node].kind {
      case .stream:
        guard isCalled[node] || inputs.isEmpty || inputs.contains(.queue) else { continue }
        reason = "only topics start a stream job"
      case .client:
        guard actions.contains(where: { $0.deed == .call(node) }) || !inputs.isEmpty else { continue }
        reason = "no other node starts a client"
      case .service, .function, .agent, .external: continue
      }
      nodes[node].kind = .service
      nodes[node].remark = "guessed: a service, because \(reason)"
    }
  }

  // MARK: Beginnings

  /// By node: true where somebody calls it, itself not counted, or its own clock starts it.
  func called() -> [Bool] {
    var isCalled = Array(repeating: false, count: nodes.count)
    for action in actions { if case .call(let target) = action.deed, target != action.node { isCalled[target] = true } }
    for timer in timers { isCalled[timer.node] = true }
    return isCalled
  }

  /// By node: true where no channel starts it, or where it was seen to begin without one.
  func openToRequests() -> [Bool] {
    var isOpen = Array(repeating: true, count: nodes.count)
    for taker in takers where !askers.contains(taker) { isOpen[taker.node] = false }
    for action in actions where action.triggers?.contains(.request) ?? false { isOpen[action.node] = true }
    return isOpen
  }
}

/// What an importer has to say about a place of its source.
public struct ImportNote: Hashable, Sendable {
  /// Both from 1.
  public var line: Int
  public var column: Int
  public var message: String
  /// True where nothing can be made of the source.
  public var isError: Bool
  /// The position of its file among those of the import.
  var file: Int

  init(line: Int, column: Int = 1, file: Int = 0, _ message: String, isError: Bool = false) {
    self.line = line
    self.column = column
    self.file = file
    self.message = message
    self.isError = isError
  }
}

/// Why a source was refused.
struct ImportRefusal: Error {
  var note: ImportNote

  init(line: Int, column: Int = 1, file: Int = 0, _ message: String) {
    note = ImportNote(line: line, column: column, file: file, message, isError: true)
  }
}
