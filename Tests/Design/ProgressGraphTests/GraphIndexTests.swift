import GraphFile
import Primitives
import ProgressGraph
import Testing

/// The index of small designs, compared with what their text says.
@Suite struct GraphIndexTests {
  private static let shop = """
    channels: {jobs: {kind: queue, dlq: true}, idle: {kind: queue}, view: {kind: table, from: facts}}
    nodes:
      web: {kind: client, do: [{call: network}, {call: network}]}
      network: {do: [{send: jobs}, {tx: [{publish: facts}]}, {read: view}]}
      jobs: {trigger: [jobs, facts], do: [{write: row, undo: {publish: facts}}]}
      outside: {trigger: jobs.dlq, do: []}
      sleeper: {trigger: idle, do: []}
    """

  private func index(_ text: String) throws -> GraphIndex {
    let decoded = GraphReader.decode(text, file: "index.yaml")
    return GraphIndex(try #require(decoded.graph, "\(decoded.diagnostics)"))
  }

  @Test func `a node and a channel of one name are two things`() throws {
    let index = try index(Self.shop)
    #expect(index.node(named: "jobs") == NodeID(2) && index.channel(named: "jobs") == ChannelID(0))
    #expect(index.node(named: "facts") == nil && index.channel(named: "network") == nil)
    #expect(index.name(spelled: "row").map { index.graph[$0] } == "row" && index.name(spelled: "Row") == nil)
  }

  @Test func `channels know both their ends, and a table is written through its source`() throws {
    let index = try index(Self.shop)
    let facts = try #require(index.channel(named: "facts"))
    let view = try #require(index.channel(named: "view"))
    #expect(index.consumers(of: facts) == [HandlerID(2)] && index.consumingNodes(of: facts) == [NodeID(2)])
    #expect(index.consumers(of: view).isEmpty && index.readingNodes(of: view) == [NodeID(1)])
    #expect(index.publishers(to: facts).map(\.index) == [4, 7] && index.publishers(to: view).map(\.index) == [4, 7])
    #expect(index.outputs(of: HandlerID(1)) == [ChannelID(0), facts])
  }

  @Test func `handlers know what starts them`() throws {
    let index = try index(Self.shop)
    let callers = index.callers(of: HandlerID(1))
    #expect(callers.map(\.index) == [0, 1] && index.nodes(of: callers) == [NodeID(0)])
    #expect(index.graph.stepIDs.map { index.receivers(of: $0).map(\.index) } == [[1], [1], [2], [], [2], [], [], [2]])
    #expect(index.graph.handlerIDs.map(index.isTriggered) == [true, true, true, true, false])
    #expect(index.graph.nodeIDs.filter(index.isCore) == [NodeID(1), NodeID(4)], "a queue without a sender starts")
  }

  @Test func `a step inherits from the steps around it, and the innermost role counts`() throws {
    let index = try index(
      """
      nodes:
        a:
          do:
            - call: psp
              on_error: [{write: noted, undo: {write: erased}}]
              undo: {call: bank, on_error: [{write: owed}]}
            - {tx: [{write: row}], when: Bought}
            - reply: ok
            - choose: {left: [{write: l}], right: [{parallel: [[{write: r}]]}]}
            - {wait: paid, timeout: 1s, else: [{write: late}]}
      """)
    func labels(_ holds: (StepContext) -> Bool) -> [String] {
      index.steps(of: HandlerID(0)).filter { holds(index[$0]) }.map { index.graph[$0].label }
    }
    #expect(labels { $0.role == .compensating } == ["erased", "bank"])
    #expect(labels { $0.role == .fallback } == ["noted", "owed", "late"])
    #expect(labels { $0.role == .forward && !$0.isCertain } == ["l", "parallel", "r"])
    #expect(labels { $0.role != .forward && $0.isCertain }.isEmpty)
    #expect(labels { $0.transaction == StepID(5) } == ["row"])
    #expect(labels { $0.event != nil } == ["tx", "row"])
    #expect(labels { $0.branch == 0 } == ["l"] && labels { $0.branch == 1 } == ["parallel"])
    #expect(labels(\.isAfterReply) == ["choose", "l", "parallel", "r", "wait", "late"])
    #expect(index.forwardSteps(of: HandlerID(0)).map(\.index) == [0] + Array(5...12))
  }

  @Test func `a cycle through a compensation is none on the way forward`() throws {
    let index = try index(Self.shop)
    let facts = index.vertex(of: try #require(index.channel(named: "facts")))
    #expect(Components(index.flow()).cycles == [[2, facts]])
    #expect(Components(index.flow { index[$0].role == .forward }).cycles.isEmpty)
  }

  /// Method: every graph on three vertices, compared with plain reachability.
  @Test func `components hold what reaches each other, sources first`() {
    for bits in 0..<512 {
      let arcs = Arcs(vertices: 3, (0..<9).filter { bits >> $0 & 1 == 1 }.map { ($0 / 3, $0 % 3) })
      let components = Components(arcs)
      let reached = (0..<3).map { arcs.reached(from: Array(arcs[$0])) }
      #expect(components.cycles.joined().sorted() == (0..<3).filter { reached[$0].contains($0) })
      for (position, later) in components.sourcesFirst.enumerated() {
        for earlier in components.sourcesFirst[..<position] {
          #expect(reached[later].contains(earlier) == (components.number[later] == components.number[earlier]))
        }
      }
    }
  }

  @Test func `a ring of thirty thousand calls needs no deep stack`() {
    let count = 30_000
    var graph = Graph(name: "ring")
    for position in 0..<count {
      let call = Call(target: NodeID((position + 1) % count), handler: HandlerID((position + 1) % count))
      graph.nodes.append(Node(name: "n\(position)"))
      graph.handlers.append(Handler(name: nil, node: NodeID(position), triggers: [.rpc], steps: [StepID(position)]))
      graph.steps.append(Step(handler: HandlerID(position), parent: nil, label: "next", verb: .call(call)))
    }
    #expect(Components(GraphIndex(graph).flow()).cycles.map(\.count) == [count])
  }
}
