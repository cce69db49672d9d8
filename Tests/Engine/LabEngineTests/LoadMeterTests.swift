import EngineTesting
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Results
import Testing

@testable import ClusterModel
@testable import LabEngine

@Suite struct LoadMeterTests {
  /// The outbox keeps observations of work and of load in separate tables. The first to end a trigger counts.
  @Test(arguments: [false, true]) func `observations count in the order of their action`(isShedFirst: Bool) throws {
    let (loaded, plan) = try LoadRun.plan(LoadRun.pair(), "1/s for 5s")
    let deployment = Deployment(try #require(loaded.graph), logs: .ideal)
    let root = RootNumber.load(1).root
    let unit = WorkUnit(node: NodeID(0), handler: HandlerID(0), root: root, path: 0, trigger: root)
    let observations: [Observation] = [.work(.finished(unit)), .load(.shed(unit))]
    let record = ActionRecord<LabMachine>()
    for observation in isShedFirst ? observations.reversed() : observations { record.outbox.observe(observation) }

    var meter = Boxed(wrappedValue: LoadMeter(deployment, load: plan.load, faults: [], lastFault: .start, seed: 1))
    _ = meter.observe(record, at: RunStep(1, at: .start), lastFault: .start)
    let outcomes = meter.wrappedValue.answers[0].whole.outcomes
    #expect(outcomes.ended == 1 && outcomes.refused == (isShedFirst ? 1 : 0))
  }
}
