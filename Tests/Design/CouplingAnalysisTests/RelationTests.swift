import CouplingAnalysis
import LabTesting
import Primitives
import ProgressGraph
import Testing

/// What must hold between the metrics of any design, on random ones.
///
/// Method: 60 seeds, each a graph of up to twelve nodes that call, publish and read at random, circles included. A
/// relation between two designs compares the graph with itself after one of its calls was changed.
@Suite struct RelationTests {
  private static let seeds = Array(UInt64(1)...60)

  @Test(arguments: Sweep.table(seeds, small: 20)) func `who fails with a node is who needs it`(seed: UInt64) throws {
    let report = try coupling(RandomDesign(seed: seed).yaml)
    for node in report.graph.nodeIDs {
      let failing = report.blast.failing(with: node)
      for other in report.graph.nodeIDs {
        let isNeeded = other == node || report.coupling.needed(by: other).contains(node)
        // A durable run can give up although no caller waits for it.
        #expect(failing.contains(other) == isNeeded || !isNeeded && report.graph[other].work == .durable)
      }
    }
  }

  @Test(arguments: Sweep.table(seeds, small: 20)) func `the rules read the metrics of the report`(seed: UInt64) throws {
    let report = try coupling(RandomDesign(seed: seed).yaml)
    let rules = RuleMetrics(report.graph)
    let metrics: [any CouplingMetric] = [
      rules.roots, rules.cycles, rules.depth, rules.slowest, rules.retries, rules.orchestrators, rules.singlePoints,
      rules.temporal, rules.availability, rules.tracking,
    ]
    for metric in metrics {
      let same = try #require(report.metrics.first { type(of: $0) == type(of: metric) })
      #expect(metric.value(in: report.graph) == same.value(in: report.graph))
    }
  }

  @Test(arguments: seeds) func `counts made in bands are the sizes of the sets`(seed: UInt64) throws {
    let report = try coupling(RandomDesign(seed: seed).yaml)
    for node in report.graph.nodeIDs {
      #expect(report.coupling.sizes[node.index] == report.coupling.needed(by: node).count)
      #expect(report.blast.sizes[node.index] == report.blast.failing(with: node).count)
      #expect(report.delayed.sizes[node.index] == report.delayed.lagging(behind: node).count)
      #expect(report.boundary.sizes[node.index] == report.boundary.members(of: node).count)
      let share = ([node] + report.coupling.needed(by: node)).reduce(1) { $0 * report.graph[$1].availability }
      #expect(abs(report.availability.shares[node.index] - share) < 1e-9)
    }
  }

  @Test(arguments: Sweep.table(seeds, small: 15))
  func `a call that nobody waits for enlarges no set, and costs no availability`(
    seed: UInt64
  ) throws {
    let before = try coupling(RandomDesign(seed: seed).yaml)
    for step in before.graph.stepIDs {
      guard case .call(var call) = before.graph[step].verb else { continue }
      call.isAwaited = false
      var graph = before.graph
      graph.steps[step.index].verb = .call(call)
      let after = CouplingReport(graph)
      #expect(zip(after.coupling.sizes, before.coupling.sizes).allSatisfy { $0 <= $1 })
      #expect(zip(after.availability.shares, before.availability.shares).allSatisfy { $0 >= $1 - 1e-12 })
      #expect(after.index.share <= before.index.share)
      if let depth = before.depth.depth { #expect((after.depth.depth ?? .max) <= depth) }
    }
  }

  @Test(arguments: seeds) func `nobody is asked less than once, and shares are shares`(seed: UInt64) throws {
    let report = try coupling(RandomDesign(seed: seed).yaml)
    #expect(report.retries.factors.allSatisfy { $0 >= 1 })
    let shares = [
      report.index.share, report.roots.coverage, report.acceptance.acceptance, report.acceptance.completion,
    ]
    #expect((shares + report.availability.shares + report.availability.hopes).allSatisfy { (0...1).contains($0) })
    #expect(zip(report.availability.hopes, report.availability.shares).allSatisfy { $0 >= $1 - 1e-12 })
  }

  @Test func `more nodes than a band has columns`() throws {
    let count = 2_100
    let nodes = (0..<count).map { "  n\($0): {do: [\($0 + 1 < count ? "{call: n\($0 + 1)}" : "{write: x}")]}" }
    let report = try coupling("nodes:\n" + nodes.joined(separator: "\n"))
    #expect(report.coupling.sizes == (0..<count).map { count - 1 - $0 })
    #expect(report.depth.depth == count - 1)
    #expect(report.cycles.synchronous.isEmpty)
  }
}

/// A design as a file, from a seed.
private struct RandomDesign {
  let yaml: String

  init(seed: UInt64) {
    var generator = SeededGenerator(seed: seed)
    func draw(_ bound: Int) -> Int { Int(generator.next(below: UInt64(bound))) }
    let nodes = 2 + draw(11)
    var lines = ["channels: {t0: topic, t1: topic, q0: queue}", "nodes:"]
    for node in 0..<nodes {
      var steps: [String] = []
      for _ in 0..<draw(4) {
        let target = "n\(draw(nodes))"
        switch draw(6) {
        case 0: steps.append("{publish: t\(draw(2))}")
        case 1: steps.append("{send: q0}")
        case 2: steps.append("{write: w\(node)}")
        case 3: steps.append("{call: \(target), retry: \(draw(3))}")
        case 4: steps.append("{call: \(target), await: false}")
        default: steps.append("{call: \(target)}")
        }
      }
      let triggers = ["rpc", "[rpc, t0]", "[rpc, t1]", "[rpc, q0]"][draw(4)]
      let work = ["none", "none", "idempotent", "durable"][draw(4)]
      lines.append("  n\(node): {trigger: \(triggers), work: \(work), do: [\(steps.joined(separator: ", "))]}")
    }
    yaml = lines.joined(separator: "\n")
  }
}
