import EngineTesting
import LabEngine
import ProgressGraph
import Reporting
import Results
import SessionText
import Testing

@testable import Stepping

/// Method: a shop whose payment crashes while the shop waits for it; what the places say of each other at that step.
@Suite struct InspectorTests {
  private static let text = """
    name: pair
    channels: {orders: topic}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {publish: orders}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    expect: {once: [charge]}
    scenarios: {it: {faults: [{crash: pay, after: work}]}}
    """

  private func session() throws -> LabSession {
    let (loaded, graph) = try graph(Self.text)
    let plan = try #require(Lab.plan(graph, scenario: "it", faults: []))
    return LabSession(graph, plan, RunOptions(), sources: PlaceSources(loaded))
  }

  private func value(_ label: String, of name: String, in session: LabSession) throws -> String? {
    let place: Edge.End =
      if let node = session.graph.node(named: name) { .node(node) } else {
        .channel(try #require(session.graph.channel(named: name)))
      }
    return session.moment[place].facts.first { $0.label == label }?.value
  }

  @Test func aCrashedNodeSaysWhomItBlocks() throws {
    var session = try session()
    let crash = try #require(session.history.events.first { $0.kind == .fault })
    session.go(to: crash.step)
    #expect(try value("at s\(crash.step)", of: "pay", in: session) == "crashes")
    #expect(try value("blocks", of: "pay", in: session) == "shop, web")
    #expect(try value("waits on", of: "shop", in: session) == "pay")
    #expect(try value("waits on", of: "pay", in: session) == nil)
    session.go(to: session.history.tip)
    #expect(try value("blocks", of: "pay", in: session) == nil)
  }

  @Test func everyPlaceSaysWhereItStandsInTheFile() throws {
    let session = try session()
    #expect(try value("source", of: "shop", in: session) == "test.yaml:5")
    #expect(try value("source", of: "orders", in: session) == "test.yaml:2")
  }

  /// Method: at each step, cells marked as changed are those that differ from the picture of the step before, which was
  /// looked at then.
  @Test func changesOfLogsAreThoseOfOneStep() throws {
    var session = try session()
    var last = session.moment.logs.map(\.picture)
    var changes = 0
    for step in 1...session.history.tip {
      session.go(to: step)
      #expect(session.moment.logs.map(\.before) == last)
      changes += session.moment.logs.contains { $0.before != $0.picture } ? 1 : 0
      last = session.moment.logs.map(\.picture)
    }
    #expect(changes > 3)
  }

  /// Method: the calm run has no fault; the branch with a crash has one kind more, and the session counts both.
  @Test func coverageIsOfTheBranchAndOfAll() throws {
    func kinds(_ report: CoverageReport) -> Int? { report.parts.first { $0.name == "faultKinds" }?.reached }
    var session = try session()
    #expect(kinds(session.history.coverage.branch) == 1)
    session.start(.calm(of: session.graph))
    #expect(kinds(session.history.coverage.branch) == 0 && kinds(session.history.coverage.session) == 1)
    let nodes = try #require(session.history.coverage.branch.parts.first { $0.name == "nodes" })
    #expect(nodes.reached == 4 && nodes.missing.isEmpty)
    #expect(session.history.coverage.sometimes.first == .init(name: "charge happens", isOnBranch: true, isOnAny: true))
  }
}
