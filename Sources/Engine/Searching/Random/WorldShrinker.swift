import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Simulation

/// Reduces a random run that fails: it takes back each draw that the failure does not need, and then looks for the
/// mildest fault in the world that is left.
struct WorldShrinker {
  private struct Plan {
    var starts: [Int]
    /// As `RunSetup.same`.
    var same: [NameID]?
    /// Nil for that of the usual load.
    var distance: SimDuration?
    var faults: [Fault]
    var choices: ForcedChoices
    var seed: UInt64
  }

  private let usual: RunSetup
  private let options: SearchOptions
  private let pace: @Sendable () -> Pace

  private var graph: Graph { _read { yield usual.deployment.graph } }

  init(_ deployment: Deployment, _ options: SearchOptions, pace: @escaping @Sendable () -> Pace) {
    usual = RunSetup(
      deployment, load: deployment.graph.usualLoad, seed: options.seed, thinsRepeats: options.thinsRepeats)
    self.options = options
    self.pace = pace
  }

  /// Nil if it was stopped before it began.
  func shrink(_ finding: SearchTally.Finding) -> SearchTally.Finding? {
    let load = finding.run(in: graph).load(in: graph)
    var plan = Plan(
      starts: finding.starts, same: finding.same, distance: load.isSpaced ? load.every : nil, faults: finding.faults,
      choices: finding.choices, seed: finding.seed)
    guard var best = run(plan, showing: finding.thing) else { return nil }
    func reduce() {
      while let (smaller, shown) = firstFailing(of: simpler(than: plan), showing: finding.thing) {
        (plan, best) = (smaller, shown)
      }
    }
    reduce()
    if plan.faults.count == 1, let milder = mildestFault(in: plan, showing: finding.thing),
      milder.standing.cause <= best.standing.cause
    {
      plan.faults = milder.faults
      plan.choices = milder.choices
      if let shown = run(plan, showing: finding.thing) {
        best = shown
        reduce()
        return best
      }
    }
    return FaultShrinker.shrink(best, in: usual.deployment, pace: pace) ?? best
  }

  private func setup(of plan: Plan) -> RunSetup {
    let load = graph.usualLoad(sharing: plan.same, starts: plan.starts)
    let setup = RunSetup(usual, load: load, same: plan.same, seed: plan.seed)
    return load.canBeSpaced ? plan.distance.map(setup.spaced) ?? setup : setup
  }

  private func run(_ plan: Plan, showing thing: SearchTally.Thing) -> SearchTally.Finding? {
    let setup = setup(of: plan)
    var run = setup.start(plan.faults, plan.choices)
    run.finishSkippingLoops(pace: pace)
    guard !run.isStopped else { return nil }
    var judged = SearchTally.Run(run, faults: plan.faults, ranks: [], seed: plan.seed, choices: plan.choices, way: 0)
    judged.isRandom = true
    return SearchTally.findings(in: judged).first { $0.thing == thing }?.sharing(setup.same)
  }

  private func firstFailing(of plans: [Plan], showing thing: SearchTally.Thing) -> (Plan, SearchTally.Finding)? {
    for plan in plans where pace() == .goOn {
      if let shown = run(plan, showing: thing) { return (plan, shown) }
    }
    return nil
  }

  /// Each has one draw less.
  private func simpler(than plan: Plan) -> [Plan] {
    var all: [Plan] = []
    func add(if isPossible: Bool = true, _ change: (inout Plan) -> Void) {
      guard isPossible else { return }
      all.append(plan)
      change(&all[all.count - 1])
    }
    add(if: plan.seed != options.seed) { $0.seed = options.seed }
    for position in plan.faults.indices { add { $0.faults.remove(at: position) } }
    for position in plan.starts.indices {
      add(if: plan.starts.count > 1) {
        $0.starts.remove(at: position)
        $0.same = nil
      }
    }
    let canBeSingle = graph.furtherSharings(starts: plan.starts).contains([])
    add(if: canBeSingle && plan.same != []) { ($0.same, $0.distance) = ([], nil) }
    add(if: plan.distance != nil) { $0.distance = nil }
    add(if: plan.same?.isEmpty == false && plan.distance == nil) { $0.same = nil }
    for position in plan.choices.responseTimes.indices { add { $0.choices.responseTimes.remove(at: position) } }
    for entry in plan.choices.entries.reversed() { add { $0.choices[entry.ordinal] = nil } }
    return all
  }

  /// Takes the world through the rounds of short and long faults, as one more path.
  private func mildestFault(in plan: Plan, showing thing: SearchTally.Thing) -> SearchTally.Finding? {
    var single = SearchOptions(seed: plan.seed)
    single.thinsRepeats = options.thinsRepeats
    single.mostActions = options.mostActions
    let control = SearchControl(usual.blankTally, rounds: [], single, crew: OneByOne()) { [pace] _ in pace() }
    let faults = PathFaults(setup(of: plan), single, control)
    faults.tryShortFaults(on: .init(choices: plan.choices), number: 0)
    faults.tryLongFaults()
    return control.tally.found.first { $0.thing == thing }
  }
}
