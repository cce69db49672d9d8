public import Primitives

/// A place where work enters a design (docs/graph-file.md#entry-points).
public struct EntryPoint: Equatable, Sendable {
  public enum Source: Equatable, Sendable {
    /// A client, a webhook, or a node that is called from outside.
    case handler(HandlerID)
    /// A channel that no step sends to.
    case channel(ChannelID, event: NameID?)
    /// Timers fire in every run, so they are listed only in a design that has no other entry point.
    case timer(HandlerID)
  }

  /// Unique in the design. `--start` and stored runs use it.
  public var name: String
  public let source: Source

  public init(name: String, source: Source) {
    self.name = name
    self.source = source
  }
}

extension Graph {
  /// False if the file names its start. On a platform, one generated client already feeds every source.
  public var startsEverywhere: Bool { !workflow.namesStart && !isOnPlatform && !workflow.entryPoints.isEmpty }

  /// The handler that a trigger of the load starts at this node.
  public func startHandler(of node: NodeID) -> HandlerID? {
    if node == workflow.start, let handler = workflow.loadHandler { return handler }
    return self[node].handlers.first { self[$0].triggers.contains(.start) }
      ?? self[node].handlers.first { !self[$0].isRepair }
  }

  /// The position of the entry point that takes a load without `starts`.
  public var defaultEntryPoint: Int? {
    guard let start = workflow.start, isStartedByLoad(start), let handler = startHandler(of: start) else { return nil }
    return workflow.entryPoints.firstIndex { $0.source == .handler(handler) }
  }

  /// Nil for a timer's firing, and for a trigger of a load without `starts`.
  public func entryPoint(ofRoot root: UInt64) -> EntryPoint? {
    guard case .entry(let position, _) = RootNumber(root), position < workflow.entryPoints.count else { return nil }
    return workflow.entryPoints[position]
  }

  /// The node that a trigger of the load came to, or else the workflow's start.
  public func startNode(ofRoot root: UInt64) -> NodeID? {
    if case .handler(let handler) = entryPoint(ofRoot: root)?.source { self[handler].node } else { workflow.start }
  }

  public func names(ofStarts starts: [Int]) -> [String] { starts.map { workflow.entryPoints[$0].name } }

  /// The positions of these entry points, without those that the design lacks. A channel stands for its first event.
  public func starts(named names: [String]) -> [Int] {
    names.compactMap { name in
      workflow.entryPoints.firstIndex { $0.name == name }
        ?? workflow.entryPoints.firstIndex {
          if case .channel(let id, _) = $0.source { self[id].name == name } else { false }
        }
    }
  }
}

extension GraphIndex {
  /// The handlers of all entry points, if a check starts them.
  public var entryHandlers: [HandlerID] { graph.startsEverywhere ? graph.workflow.entryPoints.flatMap(handlers) : [] }

  /// The handlers that a trigger of the entry point reaches first.
  public func handlers(of entry: EntryPoint) -> [HandlerID] {
    switch entry.source {
    case .handler(let handler), .timer(let handler): [handler]
    case .channel(let channel, _): recipients(of: channel)
    }
  }
}
