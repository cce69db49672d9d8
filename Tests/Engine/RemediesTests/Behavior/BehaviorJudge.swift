import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Tells whether an edited design still does what the original does.
///
/// It is the reference for docs/fix.md, so it must not import `Remedies` or follow its code. Both designs
/// get two requests, one after the other, that share no field, each field that they can share, and all of those.
struct BehaviorJudge {
  /// One way in which the edited design differs.
  struct Difference {
    enum Kind { case droppedWork, addedWork, endlessRun, changedAnswer, unreachableStep }

    let kind: Kind
    let subject: String
    let evidence: String
  }

  private let original: GraphIndex
  private var runs: [(input: CalmRun.Input, run: CalmRun)] = []
  private let reached: [StepID]

  /// The combinations of branches for each pair of requests; those with the fewest later options come first.
  private static let mostPaths = 12
  /// With more entry points than this, both requests come through the same one.
  private static let mostMixedEntries = 3

  /// Nil if every run of the design is too long.
  ///
  /// - Parameter report: of its check, for the steps that only a fault reaches.
  init?(_ graph: Graph, checked report: GraphReport) {
    let deployment = Self.deploy(graph)
    original = GraphIndex(deployment.graph)
    reached = Self.reachedSteps(of: deployment.graph, in: report)
    let entries = graph.workflow.entryPoints.map(\.name)
    let fields = Self.shareableFields(of: graph)
    let sharings = ([[]] + fields.map { [$0] } + [fields]).withoutRepeats
    for first in entries {
      guard let alone = CalmRun.run(.init(starts: [first]), on: deployment, original) else { continue }
      // Longer than a stream job's checkpoint, and shorter than the time for which keys are usually kept.
      let gap = (alone.end - .start) + .seconds(30)
      for second in entries.count > Self.mostMixedEntries ? [first] : entries {
        for shared in sharings { addPaths(of: .init(starts: [first, second], shared: shared, gap: gap), deployment) }
      }
    }
    if runs.isEmpty { return nil }
  }

  var runCount: Int { runs.count }

  /// Each difference once, with the first run that shows it.
  ///
  /// - Parameter report: of its check. It is asked for only if the runs without faults miss a step.
  func differences(in graph: Graph, checked report: @autoclosure () -> GraphReport) -> [Difference] {
    let deployment = Self.deploy(graph)
    let edited = GraphIndex(deployment.graph)
    var found: [Difference] = []
    var steps: Set<StepID> = []
    for (input, before) in runs {
      let after = CalmRun.run(input, on: deployment, edited)
      steps.formUnion(after?.reached ?? [])
      let endless = Difference(kind: .endlessRun, subject: input.starts[0], evidence: input.description)
      for new in after.map({ before.differences(to: $0, on: input) }) ?? [endless]
      where !found.contains(where: { $0.kind == new.kind && $0.subject == new.subject }) {
        found.append(new)
      }
    }
    guard !missedSteps(of: edited.graph, reaching: steps).isEmpty else { return found }
    steps.formUnion(Self.reachedSteps(of: edited.graph, in: report()))
    return found + missedSteps(of: edited.graph, reaching: steps)
  }

  /// A node's random failures are faults, so they are turned off.
  private static func deploy(_ graph: Graph) -> Deployment {
    var calm = graph
    for position in calm.nodes.indices { calm.nodes[position].failureShare = 0 }
    return Deployment(calm, logs: .ideal)
  }

  private static func reachedSteps(of graph: Graph, in report: GraphReport) -> [StepID] {
    guard let steps = report.coverage?.parts.first(where: { $0.name == "steps" }) else { return [] }
    let names = FaultText(graph: graph)
    return graph.stepIDs.filter { !steps.missing.contains(names.path(of: $0)) }
  }

  /// Every field that the file names, except those that it uses as the id of a request.
  private static func shareableFields(of graph: Graph) -> [String] {
    let ids = graph.steps.compactMap(\.verb.identity) + graph.workflow.unique
    let named = graph.keyFields + graph.scenarios.flatMap(\.load.same)
    return named.withoutRepeats.filter { !ids.contains($0) }.map { graph[$0] }
  }

  private mutating func addPaths(of first: CalmRun.Input, _ deployment: Deployment) {
    var inputs = [first]
    for position in 0..<Self.mostPaths where position < inputs.count {
      let input = inputs[position]
      guard let run = CalmRun.run(input, on: deployment, original) else { continue }
      runs.append((input, run))
      for decision in run.decisions where input.picks[decision] == nil {
        for option in decision.options.indices.dropFirst() {
          var varied = input
          varied.picks[decision] = option
          if !inputs.contains(varied) { inputs.append(varied) }
        }
      }
    }
  }

  private func missedSteps(of edited: Graph, reaching steps: Set<StepID>) -> [Difference] {
    let before = reached.compactMap(original.graph.action)
    let after = steps.compactMap(edited.action)
    let written = edited.stepIDs.compactMap(edited.action)
    return before.withoutRepeats.compactMap { action in
      var owed = before.count { $0 == action }
      // A message can take the place of a call. The callee's steps then show whether it is still reached.
      if action.hasPrefix("call ") { owed = min(owed, written.count { $0 == action }) }
      guard after.count(where: { $0 == action }) < owed else { return nil }
      return Difference(kind: .unreachableStep, subject: action, evidence: "only the check of the original reaches it")
    }
  }
}
