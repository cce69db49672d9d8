import ClusterModel
import Documents
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation
import Text

/// Keeps a reader down until a full poll waits for it, and sees whether that poll ends within `max_hold`.
struct BacklogRun {
  let loaded: LoadedGraph
  let node: NodeID
  let channel: ChannelID
  let options: RunOptions

  /// The second load is for senders that are slow, or that send for only some requests.
  private static let loads: [(requestsPerRecord: Int, every: SimDuration)] = [(1, .milliseconds(50)), (4, .seconds(1))]
  /// By then the reader has a position, and so does not skip the backlog under `start: latest`.
  private static let start = SimDuration.milliseconds(500)
  /// For those that it takes before the outage.
  private static let spareRecords = 12
  private static let mostSteps = 1_000_000

  func outcome(pace: () -> Pace) -> DefaultTrial.Outcome {
    guard let graph = loaded.graph else { return .unfinished }
    let deployment = Deployment(graph, logs: options.logs.deployed)
    let batch = graph.reader(node, of: channel).batch
    // Each partition is polled by itself.
    let records = batch * max(1, graph[channel].partitions)
    // Stream jobs in front of the channel hold their output back until a checkpoint.
    let lag = graph.nodes.filter { $0.kind == .stream }.reduce(SimDuration.seconds(5)) { $0 + $1.checkpointInterval }
    for (requestsPerRecord, every) in Self.loads {
      let count = (records + Self.spareRecords) * requestsPerRecord
      let outage = every * Int64(count) + lag
      let load = "{count: \(count), every: \(every.written)}"
      let fault: YamlValue = ["down": .string(graph[node].name), "at": .word(Self.start.written), "for": .word(outage.written)]
      let request = Lab.plan(loaded, scenario: nil, load: load, faults: [fault.text(isJSON: false)], as: "--fault")
      guard case .plan(let plan) = request,
        let timesOut = timesOut(plan, after: Self.start + outage, waiting: records, in: deployment, pace: pace)
      else { continue }
      guard timesOut else { return .passes }
      var run = RunSpecification(faults: plan.faults.map(FaultText(graph: deployment.graph).named))
      run.load = load
      let harm =
        "the poll after an outage outlasts the `max_hold` of `\(clipped(graph[channel].name))`, "
        + "\(graph[channel].hold.written), and is delivered again (HW106)"
      return .fails(.init(harm: harm, run: run))
    }
    return .unfinished
  }

  /// Nil if the run was stopped, or too few records have waited for the reader.
  private func timesOut(
    _ plan: RunPlan, after outage: SimDuration, waiting records: Int, in deployment: Deployment, pace: () -> Pace
  ) -> Bool? {
    var run = Execution(deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: options.seed)
    run.judgesWork = false
    var stored = 0
    // Leases also expire because of the outage itself. For look-up only.
    var polled: Set<UInt64> = []
    while run.simulator.steps < Self.mostSteps, run.advance(pace: pace) != nil {
      let isBack = run.simulator.now - .start >= outage
      for case .observed(_, .work(let observation)) in run.simulator.events {
        if case .stored(let record) = observation, record.channel == channel, !isBack { stored += 1 }
        if case .delivered(let record, _) = observation, isOwn(record), isBack { polled.insert(record.message) }
        if case .leaseExpired(let record) = observation, isOwn(record), polled.contains(record.message) { return true }
      }
    }
    return run.isComplete && min(stored, polled.count) >= records ? false : nil
  }

  private func isOwn(_ record: StoredTrigger) -> Bool { record.channel == channel && record.consumer == node }
}
