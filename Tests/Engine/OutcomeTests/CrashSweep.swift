import EngineTesting
import GraphFile
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Testing

/// Runs the first scenario of a design with a crash of one node at each point that its run passes.
struct CrashSweep {
  struct Run {
    var trace: RunTrace
    var faults: [String]
  }

  private let text: String
  private let node: NodeID
  private let seed: UInt64
  private let deployment: Deployment
  private let design: GraphIndex

  init(_ text: String, crashing name: String, seed: UInt64) throws {
    let graph = try graph(text).graph
    self.text = text
    self.seed = seed
    node = try #require(graph.nodeIDs.first { graph[$0].name == name })
    deployment = Deployment(graph, logs: .ideal)
    design = GraphIndex(deployment.graph)
  }

  func run(_ faults: [String]) throws -> Run {
    let decoded = try faults.map { try GraphReader.decodeFault($0, in: design.graph).get() }
    var execution = Execution(deployment, load: design.graph.scenarios[0].load, faults: decoded, seed: seed)
    execution.recoveryMode = .never
    var run = Run(trace: RunTrace(design: design), faults: faults)
    while run.trace.advance(&execution) {
      guard run.trace.entries.count < 100_000 else { break }
    }
    try #require(run.trace.entries.count < 100_000, "the run does not end\n\(reproduction(of: run))")
    return run
  }

  /// One crash for each time that the run passes a point, and one between any two moments at which something happens.
  ///
  /// - Parameter restarts: the lengths of the outages, which take turns.
  func crashes(in run: Run, restarts: [String]) -> [String] {
    var passes: [String: Int] = [:]
    var points: [String] = []
    var previous = SimInstant.start
    for case .observed(.work(let event), _, let time) in run.trace.entries {
      if time > previous { points.append("at: \((previous.microseconds + time.microseconds) / 2)us") }
      previous = time
      guard let point = point(of: event) else { continue }
      passes[point, default: 0] += 1
      points.append("\(point), nth: \(passes[point, default: 0])")
    }
    return points.enumerated().map { position, point in
      "{crash: \(design.graph[node].name), \(point), restart: \(restarts[(position + Int(seed)) % restarts.count])}"
    }
  }

  /// The design, and the command that repeats the run.
  func reproduction(of run: Run) -> String {
    let faults = run.faults.map { " --fault '\($0)'" }.joined()
    return "\(text)headway run design.yaml --scenario random --seed \(seed) --logs ideal\(faults)"
  }

  private func point(of event: WorkObservation) -> String? {
    switch event {
    case .arrived(let unit, _) where unit.node == node: "before: work"
    case .began(let unit, let step) where unit.node == node: "before: \(design.graph[step].label)"
    case .performed(let unit, let step) where unit.node == node: "during: \(design.graph[step].label)"
    case .ended(let unit, let step) where unit.node == node: "after: \(design.graph[step].label)"
    case .finished(let unit) where unit.node == node: "after: work"
    case .checkpointStored(node): "during: checkpoint"
    default: nil
    }
  }
}
