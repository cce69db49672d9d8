public import Primitives
public import ProgressGraph

/// What is to be run: a scenario of the file, or one made up on the command line.
public struct RunPlan: Equatable, Sendable {
  public var name: String
  public var load: Load
  public var faults: [Fault]
  /// Choices that are made as told; all others are drawn.
  public var choices: ForcedChoices
  /// What the file declares for a scenario that is run as it stands; nil otherwise.
  public var outcome: [AnomalyCode]?
  public var claims: [Scenario.Claim] = []
  /// The position among the file's scenarios.
  public var position: Int?

  public init(
    name: String, load: Load, faults: [Fault], choices: ForcedChoices = .none, outcome: [AnomalyCode]?,
    position: Int? = nil
  ) {
    self.name = name
    self.load = load
    self.faults = faults
    self.choices = choices
    self.outcome = outcome
    self.position = position
  }

  /// Makes it another run than the one that the file describes.
  public mutating func dropDeclarations() {
    outcome = nil
    claims = []
  }

  /// True if it has the load, the faults and the branches of the scenario.
  public func isRun(of scenario: Scenario) -> Bool {
    load == scenario.load && faults == scenario.faults && choices == ForcedChoices(branches: scenario.branches)
  }

  /// False for more triggers than anybody would read the trace of.
  public var isReadable: Bool { load.count <= 1_000 }

  /// The usual load and no fault.
  public static func calm(of graph: Graph) -> RunPlan {
    RunPlan(name: "calm", load: graph.usualLoad, faults: [], outcome: nil)
  }
}

extension Lab {
  /// The plan for a scenario of the file, with faults added; nil where the file has no such scenario.
  ///
  /// Added faults make it another run than the one whose outcome the file declares.
  public static func plan(_ graph: Graph, scenario: String?, faults: [Fault]) -> RunPlan? {
    guard let scenario else {
      guard !faults.isEmpty else { return .calm(of: graph) }
      return RunPlan(name: "faults", load: graph.usualLoad, faults: faults, outcome: nil)
    }
    guard let position = graph.scenarios.firstIndex(where: { $0.name == scenario }) else { return nil }
    let found = graph.scenarios[position]
    var plan = RunPlan(
      name: found.name, load: found.load, faults: found.faults + faults, choices: .init(branches: found.branches),
      outcome: found.outcome, position: position)
    plan.claims = found.claims
    if !faults.isEmpty { plan.dropDeclarations() }
    return plan
  }
}
