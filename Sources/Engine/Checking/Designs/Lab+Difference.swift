import GraphNodes
package import LabEngine
import Primitives
package import ProgressGraph
package import Results

extension Lab {
  /// Scenarios with more triggers are slow, and are run last and only if nothing else differs.
  private static let mostTriggersCompared = 100

  private static let mostRunsCompared = 150
  /// Finds a run of `own` that ends otherwise in `other`, preferably with other anomalies.
  ///
  /// It tries `suspects`, the scenarios of both designs, and a crash and two outages of each node that they share.
  package static func run(
    differingIn own: Graph, and other: Graph, suspects: [RunSpecification], _ options: RunOptions, pace: () -> Pace
  ) -> RunPlan? {
    let designs = [own, other].map { Deployment($0, logs: options.logs.deployed) }
    let failures = suspects.map {
      ComparisonRow(name: "difference", faults: $0.faults, load: NamedLoad($0.load(in: own), in: own))
    }
    let scenarios = [own, other].flatMap { graph in graph.scenarios.map { ComparisonRow($0, of: graph) } }
    let (small, large) = (
      scenarios.filter { $0.load.count <= mostTriggersCompared },
      scenarios.filter { $0.load.count > mostTriggersCompared }
    )
    var found: ComparisonRow?
    for row in (small + failures + outages(of: own, sharedWith: other) + large).prefix(mostRunsCompared) {
      if found != nil, row.load.count > mostTriggersCompared { break }
      let runs = designs.compactMap { cell(row, $0, options, pace: pace)?.run }
      guard runs.count == 2, runs[0].differs(from: runs[1]) else { continue }
      if found == nil || runs[0].damage != runs[1].damage { found = row }
      if runs[0].damage != runs[1].damage { break }
    }
    guard let found else { return nil }
    let faults = read(faults: found.faults.texts, in: designs[0].graph, as: "--fault").faults
    let load = found.load.load(in: own)
    return RunPlan(name: found.name, load: load, faults: faults, choices: found.choices, outcome: nil)
  }

  private static func outages(of own: Graph, sharedWith other: Graph) -> [ComparisonRow] {
    let texts = FaultText(graph: own)
    return own.nodeIDs.filter { own[$0].kind != .client && other.node(named: own[$0].name) != nil }.flatMap { node in
      let faults: [(name: String, kind: FaultKind, point: FaultPoint)] = [
        ("crashes", .crash(.node(node), restart: .seconds(1), disk: .keep), .after(.work(node))),
        ("down-10s", .down(node, for: .seconds(10)), .at(.start)),
        ("down-10m", .down(node, for: .seconds(600)), .at(.start)),
      ]
      return faults.map { name, kind, point in
        let fault = Fault(kind: kind, point: point, text: "")
        return ComparisonRow(
          name: "\(own[node].name)-\(name)", faults: [texts.named(fault)], load: NamedLoad(own.usualLoad, in: own))
      }
    }
  }
}

extension ComparedRun {
  /// True if all faults struck in both runs, and they differ in more than their timing and what they absorb.
  package func differs(from other: ComparedRun) -> Bool {
    unstruck.isEmpty && other.unstruck.isEmpty
      && (damage != other.damage || answers != other.answers
        || requests.map(\.result) != other.requests.map(\.result))
  }
}
