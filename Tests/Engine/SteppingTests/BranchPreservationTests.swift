import LabEngine
import Primitives
import ProgressGraph
import Stepping
import Testing
import Tracing

/// Nothing is lost. Whatever is done before the tip opens a branch of its own, and every earlier branch
/// keeps its steps.
@Suite struct BranchPreservationTests {
  private func session() throws -> LabSession {
    let text = """
      name: shop
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{call: stock}, {call: pay}, {publish: orders}]}
        stock: {do: [{write: reserved}]}
        pay: {do: [{effect: charge}]}
        mailer: {trigger: orders, do: [{effect: email}]}
      """
    let graph = try #require(Lab.load(Array(text.utf8), file: "shop.yaml").graph)
    var plan = RunPlan.calm(of: graph)
    plan.load = Load(count: 6, every: .milliseconds(5))
    return LabSession(graph, plan, RunOptions())
  }

  /// Method: the state at every tenth step up to 100 is noted, a node is crashed at step 50, and the first branch is
  /// looked at again.
  @Test func aFaultInTheMiddleLeavesTheBranchAsItWas() throws {
    var session = try session()
    #expect(session.history.tip >= 100)
    let steps = Array(stride(from: 0, through: 100, by: 10))
    let before = steps.map { session.moment(at: LabPoint(branch: 0, step: $0)) }
    session.go(to: 50)
    let pay = try #require(session.graph.node(named: "pay"))
    let crash = Fault(
      kind: .crash(.node(pay), restart: .seconds(1), disk: .keep), point: .at(session.moment.time),
      text: "{crash: pay}")
    session.intervene(.fault(crash))
    #expect(session.history.branches.count == 2)
    session.go(to: 100)
    #expect(session.moment.stateHash != before[10].stateHash, "the fault must have made a difference")
    session.switchBranch(to: 0)
    session.go(to: 100)
    #expect(session.moment.stateHash == before[10].stateHash)
    #expect(steps.map { session.moment(at: LabPoint(branch: 0, step: $0)) } == before)
  }

  /// Method: a branch is deleted while it is looked at; it is out of the list, its steps are not, and both undo and
  /// whoever shows it bring it back.
  @Test func aDeletedBranchIsNotLost() throws {
    var session = try session()
    session.go(to: 20)
    let pay = try #require(session.graph.node(named: "pay"))
    let crash = Fault(kind: .pause(.node(pay), for: .seconds(1)), point: .at(session.moment.time), text: "{pause: pay}")
    session.intervene(.fault(crash))
    session.go(to: 33)
    let seen = session.moment
    let isDeleted = session.delete(1)
    #expect(isDeleted)
    #expect(session.point == LabPoint(branch: 0, step: 20))
    #expect(session.history.listed == [0])
    let isEmptied = session.delete(0)
    #expect(!isEmptied, "one branch is always listed")
    session.undo()
    #expect(session.moment == seen && session.history.listed == [0, 1])
    session.redo()
    #expect(session.history.listed == [0])
    session.show(LabPoint(branch: 1, step: 33))
    #expect(session.moment == seen && session.history.listed == [0, 1])
  }
}
