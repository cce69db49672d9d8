import ArgumentParser
import LabEngine
import Primitives
import ProgressGraph
import Text

/// The `--same` option: the fields, such as a customer id, that have the same value in all requests of a run.
struct SharingOption: ParsableArguments {
  @Option(help: ArgumentHelp("Let the triggers share this field, and no other. Repeatable.", valueName: "field"))
  var same: [String] = []
}

extension RunPlan {
  /// This run plan with requests that have equal values in only the named fields; unchanged if `names` is empty.
  func sharing(_ names: [String], in graph: Graph) throws(CommandFailure) -> RunPlan {
    guard !names.isEmpty else { return self }
    let known = graph.keyFields.map { graph[$0] }
    if let unknown = names.first(where: { !known.contains($0) }) {
      let nearest = nearestWord(to: unknown, among: known).map { "did you mean `\($0)`?" }
      let list = known.isEmpty ? "the design has none" : "the design has " + known.joined(separator: ", ")
      throw CommandFailure(message: "there is no field `\(unknown)`; \(nearest ?? list)", status: 64)
    }
    var plan = self
    // A single request cannot share a field with another, so raise the load to two requests.
    if load == .single { plan.load = Load(count: 2, every: .milliseconds(1)) }
    plan.load.same = graph.keyFields.filter { names.contains(graph[$0]) }
    let isAsDeclared = plan.load.count == load.count && Set(plan.load.same) == Set(load.same)
    if !isAsDeclared { plan.outcome = nil }
    return plan
  }
}
