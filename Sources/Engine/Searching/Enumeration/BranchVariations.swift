package import ClusterModel
package import GraphNodes
import LabEngine
import MachineContract
package import Primitives
import ProgressGraph
import Results
import Simulation

/// The ways in which a run without faults can go: the one that the seed draws, and for every branch that some way comes
/// past without taking it one more way, which takes it.
///
/// A way is a value that is part of a run's plan. Ways are found by watching: whoever runs one shows
/// its events, from the first to the last, and then asks for the next one.
struct BranchVariations {
  struct Plan {
    var choices = ForcedChoices.none
    /// Of a branch that only a race leads to.
    var holds: [Fault] = []
    /// True for a way that the search for races has found, and so has searched already.
    var isRace = false
    /// True if its only hold is a `LateArrival.holdUntilRest`. Decisions after that hold are not varied.
    var hasLateArrival = false
    /// Of a second arrival or a variation: the actions that get faults. Other ways stand for the rest.
    var faultedActions: ClosedRange<Int>?
  }

  private struct Branch: Hashable {
    let step: StepID
    let option: Int
    /// The step and option that another trigger has chosen, where they can race: each pair of branches has to meet.
    let rival: [Int]?
    /// True if an earlier item or turn has taken it too. Only then can a fault confuse the two.
    var isRepeat = false
  }

  /// Whether an attempt at a node with `fails` failed, after no failure or after one at `earlier`.
  private struct Draw: Hashable {
    let machine: MachineID
    let earlier: MachineID?
    let option: Int
  }

  /// True if there is also a path on which no attempt fails at random, and one for each node on which one does.
  var variesFailures = false

  /// True where two requests can race, so that each pair of their branches is a way.
  private let pairsRequests: Bool
  private var waiting: [Plan]
  private var current = Plan()
  /// Of the present way.
  private var firstDecision: (root: UInt64, step: StepID, option: Int)?
  /// Taken by some way, or about to be.
  private var reached: Set<Branch> = []
  /// What the items and turns of the present way have taken.
  private var takenByItems: Set<Branch> = []
  private var draws: Set<Draw> = []
  /// Where attempts of the present path have failed at random.
  private var failures: [MachineID] = []
  private var ordinals = ChoiceOrdinals()
  /// The branches that a path passed after its last forced choice, and that no path takes from there.
  private var combinations: [(base: Plan, ordinal: Int, option: Int)] = []
  /// How many of `combinations` earlier paths have found.
  private var inherited = 0
  /// True once `nextCombination` was called: every further branch is then a combination.
  private var isCombining = false
  /// Nil for a run without faults; else how many choices come before its fault, and stay as they are.
  private var kept: Int?
  /// How often each trigger has decided each step after the fault, in the present run. For lookup only.
  private var repeats: [SIMD2<UInt64>: Int] = [:]
  /// The actions before the first choice that may vary. All ways have them in common. Nil until a run has come there.
  private var commonActions: Int?
  /// A run that has made those.
  private var commonRun: Boxed<Execution>?
  /// A retry can decide again without end. The third time shows nothing that the second does not.
  private static let mostRepeats = 2
  /// Each is a path of its own, and a timer draws without end.
  private static let mostForcedSuccesses = 16

  init(pairsRequests: Bool = false) { (self.pairsRequests, waiting) = (pairsRequests, [Plan()]) }

  /// Varies the decisions that follow the fault or the holds of a plan.
  init(from first: Plan, keeping choices: Int) {
    pairsRequests = false
    waiting = [first]
    kept = choices
  }

  /// How many ways are known and have not been run.
  var remaining: Int { waiting.count }

  /// How many combinations are known and have not been run.
  var untried: Int { combinations.count }

  /// Adds an earlier way under further holds.
  mutating func add(_ plan: Plan, holds: [Fault]) {
    waiting.append(Plan(choices: plan.choices, holds: plan.holds + holds, isRace: true))
  }

  /// Hands the combinations so far to a copy, so that running them leaves the ways that are found later unchanged.
  mutating func splitOffCombinations() -> BranchVariations {
    defer { combinations = [] }
    return self
  }

  /// The next way; nil once every branch that can be reached is taken by one of them.
  mutating func next() -> Plan? {
    waiting.isEmpty ? nil : begin(waiting.removeFirst())
  }

  /// After the last path: the next combination of branches, breadth first. Observing its run finds further ones.
  mutating func nextCombination() -> Plan? {
    guard !combinations.isEmpty else { return nil }
    isCombining = true
    let next = combinations.removeFirst()
    var plan = next.base
    plan.choices[next.ordinal] = next.option
    return begin(plan)
  }

  private mutating func begin(_ plan: Plan) -> Plan {
    current = plan
    ordinals = ChoiceOrdinals()
    (firstDecision, repeats) = (nil, [:])
    (failures, takenByItems) = ([], [])
    inherited = combinations.count
    return current
  }

  /// The run of the present way, before its first action that is to be observed.
  mutating func start(in setup: RunSetup, pace: () -> Pace) -> Execution {
    // The callers of any other plan read the whole run.
    let mayFork = !current.holds.isEmpty && !current.hasLateArrival && current.choices.branches.isEmpty
    guard mayFork, let commonActions, commonActions > 0 else { return setup.start(current.holds, current.choices) }
    var run = commonRun?.wrappedValue ?? setup.start(current.holds, current.choices)
    if commonRun == nil {
      run.finish(atStep: commonActions, pace: pace)
      commonRun = Boxed(wrappedValue: run)
    }
    run.replaceChoices(with: current.choices)
    ordinals = ChoiceOrdinals(after: run.simulator.choiceCount)
    return run
  }

  /// Notes how far a run from `start` has come, after each of its actions.
  mutating func note(choices: Int, afterActions actions: Int) {
    if commonActions == nil, let kept, choices > kept { commonActions = actions - 1 }
  }

  /// - Parameter events: of one action of the present way, from its first one on.
  mutating func observe(_ events: [Event<LabMachine>]) {
    for case .observed(_, .work(.recovery(.began))) in events { repeats = [:] }
    for decision in ordinals.decisions(in: events) {
      guard let (step, root) = decision.branch else {
        if variesFailures, !isCombining { vary(decision) }
        continue
      }
      if let kept {
        guard decision.ordinal > kept else { continue }
        let key = SIMD2(root, UInt64(step.raw))
        repeats[key, default: 0] += 1
        guard repeats[key, default: 0] <= Self.mostRepeats else { continue }
      }
      branch(at: step, of: root, took: decision.taken, of: decision.options, ordinal: decision.ordinal)
      if decision.isOfItem, kept == nil { takenByItems.insert(Branch(step: step, option: decision.taken, rival: nil)) }
    }
  }

  /// A failure uses up a retry that a fault may need, so the seed must not decide whether one is tried.
  private mutating func vary(_ decision: ChoiceOrdinals.Decision) {
    let hasFailed = decision.taken != 0
    defer { if hasFailed { failures.append(decision.machine) } }
    guard current.choices[decision.ordinal] == nil else { return combinations.removeSubrange(inherited...) }
    guard failures.isEmpty || failures.count == 1 && hasFailed else { return }
    // Whatever the seed draws, one path has to get through without any failure.
    let leadsToSuccess = hasFailed && failures.isEmpty && current.choices.entries.count < Self.mostForcedSuccesses
    for option in decision.options where option != decision.taken {
      guard
        draws.insert(Draw(machine: decision.machine, earlier: failures.first, option: option)).inserted
          || leadsToSuccess
      else { continue }
      var plan = Plan(choices: current.choices, holds: current.holds)
      plan.choices[decision.ordinal] = option
      waiting.append(plan)
    }
  }

  private mutating func branch(at step: StepID, of root: UInt64, took taken: Int, of options: [Int], ordinal: Int) {
    // The first decision of the rival stands for it: all its decisions together would make the ways exponential.
    let rival = firstDecision.flatMap { $0.root == root ? nil : [$0.step.index, $0.option] }
    if pairsRequests, firstDecision == nil { firstDecision = (root, step, taken) }
    let earlier = takenByItems
    func branch(_ option: Int) -> Branch {
      let isRepeat = earlier.contains(Branch(step: step, option: option, rival: nil))
      return Branch(step: step, option: option, rival: rival, isRepeat: isRepeat)
    }
    reached.insert(branch(taken))
    // Up to a forced choice, this way is the one from which it branched off.
    let isForced = current.choices[ordinal] != nil
    if isForced { combinations.removeSubrange(inherited...) }
    for option in options where option != taken {
      guard !isCombining, reached.insert(branch(option)).inserted else {
        if !isForced, !current.isRace { combinations.append((current, ordinal, option)) }
        continue
      }
      var way = current
      (way.choices[ordinal], way.isRace) = (option, false)
      waiting.append(way)
    }
  }
}

/// Numbers the choices of one run as `ForcedChoices` does.
package struct ChoiceOrdinals {
  package struct Decision {
    /// The `choose` or the wait for a person, and its trigger; nil for the draw of a node with `fails`.
    package fileprivate(set) var branch: (step: StepID, root: UInt64)?
    package let machine: MachineID
    package let taken: Int
    let options: [Int]
    package let ordinal: Int
    var isOfItem = false
  }

  private struct Opening: Hashable {
    let machine: MachineID
    let generation: UInt32
  }

  private var opened: Int
  private var byOpening: [Opening: Int] = [:]

  /// - Parameter opened: the choices before the first action that it sees. It reports none of them.
  package init(after opened: Int = 0) { self.opened = opened }

  /// - Parameter events: of one action of the run, from its first one on.
  package mutating func decisions(in events: [Event<LabMachine>]) -> [Decision] {
    var decisions: [Decision] = []
    for event in events {
      switch event {
      case .choiceOpened(let machine, let choice):
        opened += 1
        byOpening[Opening(machine: machine, generation: choice.generation)] = opened
      case .chosen(let machine, let choice, let option):
        guard let ordinal = byOpening[Opening(machine: machine, generation: choice.generation)] else { break }
        decisions.append(Decision(machine: machine, taken: option, options: choice.options, ordinal: ordinal))
      case .observed(_, .work(.chose(let unit, let step, _, _))):
        guard let last = decisions.indices.last, decisions[last].branch == nil else { break }
        (decisions[last].branch, decisions[last].isOfItem) = ((step, unit.root), unit.items != .none)
      case .sent, .delivered, .lost, .refused, .armed, .disarmed, .fired, .choiceAbandoned, .writeStarted,
        .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed,
        .healed, .observed:
        break
      }
    }
    return decisions
  }
}
