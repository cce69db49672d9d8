import ArgumentParser
import LabEngine
import Primitives
import ProgressGraph
import Text

/// The `--same`, `--start` and `--takes` options: the fields that have one value in all requests of a run, where they
/// enter, and when a person answers them.
struct RequestOptions: ParsableArguments {
  @Option(help: ArgumentHelp("Let the requests share this field, and no other. Repeatable.", valueName: "field"))
  var same: [String] = []

  @Option(help: ArgumentHelp("Send the requests to this entry point. Repeatable.", valueName: "entry"))
  var start: [String] = []

  @Option(
    help: ArgumentHelp("Let the person at this wait answer after this time. Repeatable.", valueName: "step=3h"),
    transform: ForcedChoices.ResponseTime.argument)
  var takes: [ForcedChoices.ResponseTime] = []

  var isEmpty: Bool { same.isEmpty && start.isEmpty && takes.isEmpty }

  mutating func removeAll() { (same, start, takes) = ([], [], []) }
}

extension ForcedChoices.ResponseTime {
  @Sendable fileprivate static func argument(_ text: String) throws -> Self {
    guard let time = Self(text) else {
      throw ValidationError("`\(text)` is not a step and a time above zero, such as `flow/wait=3h`.")
    }
    return time
  }
}

extension RunPlan {
  func applying(_ option: RequestOptions, in graph: Graph) throws(CommandFailure) -> RunPlan {
    try require(choices.branches, among: graph.choosableNames, "branch or answer")
    var plan = try sharing(option.same, startingAt: option.start, in: graph)
    for time in option.takes { try plan.answer(after: time, in: graph) }
    return plan
  }

  /// The step can be named without its node, if no other wait for a person has that name.
  private mutating func answer(after time: ForcedChoices.ResponseTime, in graph: Graph) throws(CommandFailure) {
    let texts = FaultText(graph: graph)
    let waits = graph.stepIDs.filter { graph[$0].verb.waitsForOutside }
    let named = waits.filter { texts.stepName($0) == time.step }
    let path = named.count == 1 ? texts.path(of: named[0]) : time.step
    try require([path], among: waits.map(texts.path), "wait for a person at")
    if let limit = waits.first(where: { texts.path(of: $0) == path }).flatMap(graph.timeLimit), time.length >= limit {
      throw CommandFailure(
        message: "--takes must be below \(limit.written), the time limit of `\(path)`; --choose selects a late answer",
        status: 64)
    }
    choices.responseTimes.removeAll { $0.step == path }
    choices.responseTimes.append(.init(at: path, time.length))
    dropDeclarations()
  }

  /// This run plan with the options `--same` and `--start`.
  func sharing(_ fields: [String], startingAt entries: [String], in graph: Graph) throws(CommandFailure) -> RunPlan {
    var plan = try sharing(fields, in: graph).starting(at: entries, in: graph)
    // As in a check, requests of different entry points share a unique field, and the key of a signal.
    let sharesMore = !graph.workflow.unique.isEmpty || !graph.signalKeys(connecting: plan.load.starts).isEmpty
    if load == graph.usualLoad, entries.count > 1, sharesMore {
      plan.load = graph.usualLoad(sharingNamed: fields.isEmpty ? nil : fields, starts: entries)
    }
    return plan
  }

  /// This run plan with requests that have equal values in only the named fields; unchanged if `names` is empty.
  private func sharing(_ names: [String], in graph: Graph) throws(CommandFailure) -> RunPlan {
    guard !names.isEmpty else { return self }
    try require(names, among: graph.keyFields.map { graph[$0] }, "field")
    var plan = self
    // A single request cannot share a field with another, so raise the load to two requests.
    if load == .single || load.count == 1 && load == graph.usualLoad {
      plan.load = Load(count: 2, every: .milliseconds(1))
    }
    plan.load.same = graph.keyFields.filter { names.contains(graph[$0]) }
    let isAsDeclared = plan.load.count == load.count && Set(plan.load.same) == Set(load.same)
    if !isAsDeclared { plan.dropDeclarations() }
    return plan
  }

  /// This run plan with requests that go to the named entry points in turn; unchanged if `names` is empty.
  private func starting(at names: [String], in graph: Graph) throws(CommandFailure) -> RunPlan {
    guard !names.isEmpty else { return self }
    let unknown = names.filter { graph.starts(named: [$0]).isEmpty }
    try require(unknown, among: graph.workflow.entryPoints.map(\.name), "entry point")
    guard let load = load.starting(at: graph.starts(named: names)) else {
      throw CommandFailure(
        message: "--start needs an even load of at most \(RootNumber.mostEntries) triggers", status: 64)
    }
    var plan = self
    plan.load = load
    plan.dropDeclarations()
    return plan
  }

  private func require(_ names: [String], among known: [String], _ noun: String) throws(CommandFailure) {
    guard let unknown = names.first(where: { !known.contains($0) }) else { return }
    let nearest = nearestWord(to: unknown, among: known).map { "did you mean `\($0)`?" }
    let list = known.isEmpty ? "the design has none" : "the design has " + known.joined(separator: ", ")
    throw CommandFailure(message: "there is no \(noun) `\(unknown)`; \(nearest ?? list)", status: 64)
  }
}
