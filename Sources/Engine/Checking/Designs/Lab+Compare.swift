import ClusterModel
import GraphFile
import GraphNodes
public import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
public import Results
import Simulation
package import Tracing

/// Which faults designs are compared under.
public enum ComparedFaults: Equatable, Sendable {
  /// Those of all scenarios of all designs, each set of faults once.
  case scenarios
  /// Those of the scenarios of this name.
  case scenario(String)
  /// These, each alone, as they would stand in a file.
  case faults([String])
}

/// What became of a wish to compare.
public enum ComparisonResult: Equatable, Sendable {
  case comparison(Comparison)
  /// No design has a scenario of this name.
  case unknownScenario(known: [String])
  /// A fault that no design can have, and why the first one cannot.
  case mistakes([Diagnostic])
}

extension Lab {
  /// Runs every design calm and under the same faults.
  ///
  /// A fault names nodes, channels and steps; a design that lacks one of them has no such run. A fault of the command
  /// line that fits no design at all is a mistake.
  ///
  /// - Parameter progress: told before every run; may stop the comparison, which is then marked incomplete.
  public static func compare(
    _ loaded: [LoadedGraph], under faults: ComparedFaults, _ options: RunOptions,
    progress: (Results.Progress) -> Pace = { _ in .goOn }
  ) -> ComparisonResult {
    var comparison = Comparison(seed: options.seed, logs: options.logs, designs: loaded.map { report(on: $0) })
    let designs = loaded.compactMap(\.graph).map { Deployment($0, logs: options.logs.deployed) }
    // One unreadable design leaves nothing to hold the others against.
    guard designs.count == loaded.count else { return .comparison(comparison) }
    for position in designs.indices { comparison.designs[position].weakened = designs[position].weakenedLogs }
    switch rows(faults, designs, labels: comparison.designs.labels()) {
    case .failure(let refusal): return refusal.result
    case .success(let rows): comparison.rows = rows
    }
    fill(&comparison, designs, options, progress)
    return .comparison(comparison)
  }

  private static func fill(
    _ comparison: inout Comparison, _ designs: [Deployment], _ options: RunOptions,
    _ progress: (Results.Progress) -> Pace
  ) {
    let total = comparison.rows.count * designs.count
    for row in comparison.rows.indices {
      for (position, design) in designs.enumerated() {
        let status = Progress(part: .scenarios, runs: row * designs.count + position, total: total, states: 0)
        let cell = cell(comparison.rows[row], design, options) { progress(status) }
        guard let cell else {
          comparison.isComplete = false
          return
        }
        comparison.rows[row].cells.append(cell)
      }
    }
  }

  /// Nil where somebody stopped it.
  static func cell(
    _ row: ComparisonRow, _ design: Deployment, _ options: RunOptions, pace: () -> Pace
  ) -> ComparisonCell? {
    guard pace() == .goOn else { return nil }
    // What a user wrote is read for each design: a short name can mean a different step in each.
    let (faults, mistakes) = read(faults: row.faults.texts, in: design.graph, as: "--fault")
    if let mistake = mistakes.first { return .notApplicable(mistake.message) }
    let load = row.load.load(in: design.graph)
    let run = TimedRun(Execution(design, load: load, faults: faults, choices: row.choices, seed: options.seed))
    run.finish(pace: pace)
    return run.execution.isStopped ? nil : .run(run.result(under: load))
  }
}

// MARK: - Which faults

extension Lab {
  private struct Refusal: Error {
    let result: ComparisonResult
  }

  private static func rows(
    _ faults: ComparedFaults, _ designs: [Deployment], labels: [String]
  ) -> Result<[ComparisonRow], Refusal> {
    // One load for all: that of the first design which cares for the order of its triggers.
    let loads = designs.map { NamedLoad($0.graph.usualLoad, in: $0.graph) }
    var usual = loads.first { $0 != .single } ?? .single
    // Its triggers also meet at the rows of every other design.
    for graph in designs.map(\.graph) {
      usual.same += graph.racedFields.map { graph[$0] }.filter { !usual.same.contains($0) }
    }
    var rows = [ComparisonRow(name: "calm", faults: [], load: usual)]
    switch faults {
    case .faults(let texts):
      var mistakes: [Diagnostic] = []
      for (position, text) in texts.enumerated() where !texts[..<position].contains(text) {
        guard let fault = parseFault(text, designs, mistakes: &mistakes) else { continue }
        rows.append(ComparisonRow(name: text, faults: [fault], load: usual))
        for field in fieldsSharedAlone(under: fault, designs) {
          let load = NamedLoad(count: usual.count, every: usual.every, same: [field])
          rows.append(ComparisonRow(name: "\(text) (same \(field))", faults: [fault], load: load))
        }
      }
      if !mistakes.isEmpty { return .failure(Refusal(result: .mistakes(mistakes))) }
    case .scenarios, .scenario:
      let wanted: String? = if case .scenario(let name) = faults { name } else { nil }
      let known = designs.flatMap(\.graph.scenarios)
      if let wanted, !known.contains(where: { $0.name == wanted }) {
        return .failure(Refusal(result: .unknownScenario(known: known.map(\.name))))
      }
      for (design, label) in zip(designs, labels) {
        for scenario in design.graph.scenarios where wanted == nil || scenario.name == wanted {
          add(scenario, of: design.graph, label: label, to: &rows)
        }
      }
    }
    return .success(rows)
  }

  /// The race that a hold picks may need triggers that share only one field, as in `check`.
  private static func fieldsSharedAlone(under fault: NamedFault, _ designs: [Deployment]) -> [String] {
    var fields: [String] = []
    for graph in designs.map(\.graph) {
      guard fault.isHold, fault.bound(in: graph) != nil else { continue }
      fields += graph.fieldsSharedAlone.map { graph[$0] }.filter { !fields.contains($0) }
    }
    return fields
  }

  /// Adds the scenario's faults, unless they are there already. Where two designs mean different faults by one name,
  /// the later one is told apart by its design.
  private static func add(_ scenario: Scenario, of graph: Graph, label: String, to rows: inout [ComparisonRow]) {
    var row = ComparisonRow(scenario, of: graph)
    // Scenarios of two designs with the same faults are one row, whether or not both need to name their branches.
    let same = rows.firstIndex { other in
      other.faults.texts == row.faults.texts && other.load == row.load
        && (other.choices == row.choices || other.name == row.name && (other.choices.isEmpty || row.choices.isEmpty))
    }
    if let same {
      if rows[same].choices.isEmpty { rows[same].choices = row.choices }
      return
    }
    if rows.contains(where: { $0.name == row.name }) { row.name += " (\(label))" }
    rows.append(row)
  }

  /// Parses a fault of the command line. If it fits no design, returns nil and adds the first design's diagnostics.
  private static func parseFault(_ text: String, _ designs: [Deployment], mistakes: inout [Diagnostic]) -> NamedFault? {
    let readings = designs.map { read(faults: [text], in: $0.graph, as: "--fault") }
    for (design, reading) in zip(designs, readings) {
      guard let fault = reading.faults.first else { continue }
      // Reports show the fault as it was typed, not in the reader's canonical spelling.
      var named = FaultText(graph: design.graph).named(fault)
      named.text = text
      return named
    }
    mistakes += readings.first?.mistakes ?? []
    return nil
  }
}

// MARK: - One run

extension ComparedRun {
  package init(_ branch: LabBranch) {
    let run = TimedRun(branch)
    self = run.result(under: run.execution.load)
  }
}

/// A run that remembers when each of its steps was.
private final class TimedRun {
  private(set) var execution: Execution
  /// Indexed by step; the start of the run first.
  private var instants = [SimInstant.start]
  /// Of the triggers of a load with a shape.
  private var starts: [SimInstant] = []

  init(_ execution: Execution) { self.execution = execution }

  init(_ branch: LabBranch) {
    (execution, instants) = (branch.finished, branch.chronology.instants)
    if execution.load.shape != nil { starts = branch.chronology.triggers.map(branch.chronology.instant) }
  }

  func finish(pace: () -> Pace) {
    while let action = execution.advance(pace: pace) {
      instants.append(execution.simulator.now)
      if case .invoke(_, .trigger) = action, execution.load.shape != nil { starts.append(execution.simulator.now) }
    }
  }

  func result(under load: Load) -> ComparedRun {
    let judgement = execution.judgement
    let all = execution.judge.rootOutcomes(facts: execution.facts)
    // Nobody waits for the firing of a timer, so it counts only in a design that has nothing else.
    let requests = all.filter { if case .tick = RootNumber($0.root) { false } else { true } }
    let roots = requests.isEmpty ? all : requests
    let answers = RootOutcome.Answer.allCases.map { answer in
      AnswerCount(answer: answer.rawValue, count: roots.count { $0.answer == answer })
    }
    return ComparedRun(
      outcome: judgement.outcome, failed: judgement.failed, triggers: roots.count, answers: answers,
      completed: roots.count { $0.completedAt != nil },
      acceptance: longest(roots, load) { $0.answer == .accepted ? $0.answeredAt : nil },
      completion: longest(roots, load, \.completedAt),
      steps: execution.simulator.steps, stateHash: execution.stateHash,
      isComplete: execution.isComplete, load: execution.loadReport,
      requests: judgement.requestReports(in: execution.deployment.graph),
      unstruck: execution.unstruck.map(FaultText(graph: execution.deployment.graph).named),
      damage: judgement.damage(in: execution.deployment.graph))
  }

  private func longest(_ roots: [RootOutcome], _ load: Load, _ event: (RootOutcome) -> Int?) -> SimDuration? {
    roots.enumerated().compactMap { position, root in
      let start = position < starts.count ? starts[position] : .start + load.every * Int64(position)
      return event(root).map { instants[min($0, instants.count - 1)] - start }
    }.max()
  }
}
