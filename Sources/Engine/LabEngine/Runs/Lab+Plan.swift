import GraphFile
import GraphNodes
public import Primitives
package import ProgressGraph
public import Results

/// What somebody asked to be run, by names and texts, or why there is no such run.
public enum PlanRequest: Sendable {
  case plan(RunPlan)
  /// The file has these scenarios and not the one asked for.
  case unknownScenario(known: [String])
  /// At least one; their spans point into the texts of the faults.
  case mistakes([Diagnostic])
}

extension Lab {
  /// Finds the scenario and reads the faults, each as it would stand in the file: `{crash: pay, after: work}`. All
  /// mistakes in all faults are found at once, like those of a file.
  ///
  /// - Parameters:
  ///   - loaded: a graph that could be read.
  ///   - argument: what the faults were given as, for messages: `--fault`.
  public static func plan(
    _ loaded: LoadedGraph, scenario: String?, load: String? = nil, faults: [String], choices: ForcedChoices = .none,
    as argument: String
  ) -> PlanRequest {
    guard let graph = loaded.graph else { return .mistakes(loaded.diagnostics) }
    // As deployed: the search names the durable-execution engine, too.
    let (read, wrong) = Self.read(faults: faults, in: Deployment(graph, logs: .ideal).graph, as: argument)
    var mistakes = wrong
    let load = load.map(GraphReader.decodeLoad)
    if case .failure(let found) = load { mistakes += report(on: found, as: "--load") }
    if !mistakes.isEmpty { return .mistakes(mistakes) }
    guard var plan = plan(graph, scenario: scenario, faults: read, choices: choices) else {
      return .unknownScenario(known: graph.scenarios.map(\.name))
    }
    if case .success(var load) = load {
      if scenario == nil { plan.name = "load" } else { load.same = plan.load.same }
      if scenario == nil, load == .single, !graph.racedFields.isEmpty { load = graph.usualLoad(sharing: []) }
      plan.load = load
      plan.dropDeclarations()
    }
    return .plan(plan)
  }

  private static func plan(_ graph: Graph, scenario: String?, faults: [Fault], choices: ForcedChoices) -> RunPlan? {
    guard var plan = plan(graph, scenario: scenario, faults: faults) else { return nil }
    if scenario == nil, !faults.isEmpty, faults.allSatisfy(\.kind.isHold) { plan.name = "race" }
    var choices = choices
    if choices.branches.isEmpty { choices.branches = plan.choices.branches }
    if choices != plan.choices {
      plan.choices = choices
      plan.dropDeclarations()
    }
    return plan
  }

  /// Parses the faults of an option or a stored file. `faults` lacks those that have `mistakes`.
  package static func read(
    faults texts: [String], in graph: Graph, as argument: String
  ) -> (faults: [Fault], mistakes: [Diagnostic]) {
    var (faults, mistakes) = ([Fault](), [Diagnostic]())
    for text in texts {
      switch GraphReader.decodeFault(text, in: graph) {
      case .success(let fault): faults.append(fault)
      case .failure(let found): mistakes += report(on: found, as: argument)
      }
    }
    return (faults, mistakes)
  }

  private static func report(on mistakes: FaultMistakes, as argument: String) -> [Diagnostic] {
    var lines = QuotedLines(source: mistakes.source)
    return mistakes.diagnostics.map { mistake in
      var quoted = lines.quote(mistake)
      quoted.span.file = argument
      return quoted
    }
  }
}

extension Lab {
  /// The run that a search found a violation in; nil where its faults do not fit the design.
  public static func plan(of violation: ViolationReport, in loaded: LoadedGraph) -> RunPlan? {
    guard let graph = loaded.graph, var plan = plan(repeating: violation, in: graph) else { return nil }
    plan.name = "\(violation.code.rawValue)-\(violation.subject)"
    return plan
  }

  /// The same run under the name that it would have on the command line, which is the name that a saved run stores.
  package static func plan(repeating violation: ViolationReport, in graph: Graph) -> RunPlan? {
    let deployed = Deployment(graph, logs: .ideal).graph
    guard let faults = violation.faults.bound(in: deployed),
      var plan = plan(graph, scenario: nil, faults: faults, choices: violation.choices)
    else { return nil }
    plan.load = RunSpecification(violation).load(in: graph)
    return plan
  }
}

extension RunSpecification {
  /// The time between its requests, if they share fields and do not come right after each other.
  package var distance: SimDuration? {
    guard same?.isEmpty == false, let stated = load.flatMap({ try? GraphReader.decodeLoad($0).get() }) else {
      return nil
    }
    return stated.isSpaced ? stated.every : nil
  }

  /// Its own, with the branches that its scenario names.
  package func choices(in graph: Graph) -> ForcedChoices {
    guard choices.branches.isEmpty, let named = graph.scenarios.first(where: { $0.name == scenario }) else {
      return choices
    }
    var all = choices
    all.branches = named.branches
    return all
  }

  package func load(in graph: Graph) -> Load {
    if let text = self.load, var stated = NamedLoad(written: text, same: same ?? []) {
      stated.starts = starts ?? []
      return stated.load(in: graph)
    }
    var load =
      graph.scenarios.first { $0.name == scenario }?.load ?? graph.usualLoad(sharingNamed: same, starts: starts)
    if isPair == true {
      load.count = 2
      load.every = .milliseconds(1)
    }
    return load
  }
}
