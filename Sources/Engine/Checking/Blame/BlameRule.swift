import Explaining
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Tracing

/// Finds the blame of one shrunk run. The first question that fits decides (Sources/Engine/Checking/README.md#blames).
struct BlameRule {
  /// A failure that needs no fault, with the way that its run went.
  struct Path {
    let failure: FailureID
    let blame: Blame
    /// The site of its `fail` step; nil if it took none.
    let exit: String?
    let branches: [String]
  }

  let run: ShrunkFailure
  let sites: BlameSites
  /// Those of the design that have been blamed so far.
  let paths: [Path]

  var graph: Graph { sites.graph }
  var trace: [TraceEvent] { run.trace }
  var code: AnomalyCode { run.violation.code }

  /// Each takes a replay for each of its other branches.
  private static let mostDecisionsTried = 4

  var blame: Blame {
    if let blame = expiry ?? path ?? race ?? deadLetters(needsPoison: true) ?? replay { return blame }
    return repetition ?? (lacksWork ? missingWork : nil) ?? other
  }

  /// This run as a `Path`; nil if it has another blame.
  func path(blamed blame: Blame) -> Path? {
    guard blame.id.kind == .path, run.plan.faults.isEmpty else { return nil }
    return Path(
      failure: run.violation.failure, blame: blame, exit: exits.first.map(sites.site(of:)), branches: branches)
  }

  var lacksWork: Bool {
    [.lost, .stuck, .partial, .saga, .parked, .orphan].contains(code)
      || run.finding.anomaly?.reason == .consequenceMissing
  }

  func blame(_ id: Blame.ID, if condition: Blame.Condition, at step: StepID) -> Blame {
    Blame(id, if: condition, in: sites.owner(of: step), at: sites.span(of: step))
  }

  /// The step of the file that an event is about.
  func step(of event: TraceEvent) -> StepID? { event.site.flatMap { sites.has($0) ? $0 : nil } }

  // MARK: Expiry

  private var expiry: Blame? {
    let names = trace.filter { $0.isOne(of: .rowExpired, .windowClosed) }.map(\.object).withoutRepeats
    for (position, row) in graph.rows.enumerated() where names.contains(graph[row.name]) {
      guard let lifetime = row.expires, run.passes(with: { $0.rows[position].expires = nil }) else { continue }
      let name = graph[row.name]
      return Blame(
        Blame.ID(.expiry, at: name), if: .expires(row: name, after: lifetime),
        at: sites.span(at: ["rows", name, "expires"]))
    }
    return nil
  }

  // MARK: Paths

  private var path: Blame? {
    let exits = exits
    guard run.plan.faults.isEmpty, staleWrites.isEmpty else {
      // Damage that needs no fault also shows in the runs with one.
      return paths.first { known in
        guard known.failure == run.violation.failure else { return false }
        return known.exit.map(exits.map(sites.site(of:)).contains) ?? known.branches.allSatisfy(branches.contains)
      }?.blame
    }
    if let exit = exits.first {
      let branch = graph.blocks(around: exit).first { $0.path.first == "choose" }
      var condition = Blame.Condition.fails(reason: graph[exit].label)
      if case .fail(let reason, _) = graph[exit].verb {
        condition = branch.map { .takes(branch: $0.name) } ?? .fails(reason: graph[reason])
      }
      var blame = blame(Blame.ID(.path, at: sites.site(of: exit)), if: condition, at: exit)
      let failure = trace.firstIndex { $0.rollsBack && $0.site == exit }
      let row = failure.flatMap { trace.row(leftStandingBy: $0, among: run.violation.failure.members) }
      blame.failedRemedy = row.map { .compensation(row: $0) }
      return blame
    }
    let repetition = repetition
    if let repetition, repetition.condition != .secondRequest { return repetition }
    let branch = decidingBranch()
    let id = Blame.ID(.path, at: branch.map { "\(sites.site(of: $0.step)) \($0.name)" } ?? other.id.site)
    let taken = branch.map { self.blame(id, if: .takes(branch: $0.name), at: $0.step) }
    var blame = lateRequest ?? taken ?? repetition ?? other
    blame.id = id
    return blame
  }

  /// A branch may end the first request, but the mistake is that the second gets through. Its place is the first step
  /// that takes it for a repeat, or else the damage.
  private var lateRequest: Blame? {
    guard run.specification.distance != nil, code != .dup else { return nil }
    let requests = trace.filter { $0.isOne(of: .started) }.compactMap(\.root)
    let skipped = trace.first { $0.isOne(of: .deduplicated) && $0.root == requests.last }.flatMap(step(of:))
    let branch = decidingBranch { $0.root == requests.first }
    return Blame(
      other.id, if: .comesAgain(afterBranch: branch?.name), in: branch.map { sites.owner(of: $0.step) },
      at: skipped.map(sites.span(of:)) ?? other.span)
  }

  /// The `fail` steps and refused writes that have cut work short, those of the damaged request first.
  private var exits: [StepID] {
    guard lacksWork else { return [] }
    let failures = trace.filter { event in
      guard event.isOne(of: .failed, .branchFailed), event.detail != .failure(.poisoned), let step = step(of: event)
      else { return false }
      return graph[step].verb.endsHandler || graph[step].row?.isGuarded == true
    }
    let standing = run.finding.anomaly?.standing ?? []
    let steps = (failures.filter { $0.root == run.root } + failures).compactMap(step(of:)).withoutRepeats
    // An effect behind the exit shows that a later attempt has got past it.
    return steps.filter { exit in
      !sites.index.steps(of: graph[exit].handler).contains {
        $0 > exit && graph[$0].effect.map(standing.contains) == true
      }
    }
  }

  private var branches: [String] {
    trace.filter { $0.isOne(of: .chose) }.compactMap { event in
      step(of: event).map { "\(sites.site(of: $0)) \(event.object)" }
    }.withoutRepeats
  }

  /// The last `choose` at which another branch avoids the failure.
  private func decidingBranch(where isTried: (TraceEvent) -> Bool = { _ in true }) -> (step: StepID, name: String)? {
    let decisions = trace.filter(\.isDecision)
    let taken = decisions.indices.filter { decisions[$0].isOne(of: .chose) && isTried(decisions[$0]) }
      .grouped { decisions[$0].site }
    for positions in taken.reversed().prefix(Self.mostDecisionsTried) {
      let event = decisions[positions.first { decisions[$0].root == run.root } ?? positions[0]]
      guard let step = step(of: event), case .choose(let choose) = graph[step].verb else { continue }
      for (option, branch) in choose.branches.enumerated() where branch.name != event.object {
        var choices = run.plan.choices
        for position in positions { choices[position + 1] = option }
        if run.passes(choosing: choices) { return (step, event.object) }
      }
    }
    return nil
  }

  // MARK: Races

  private var staleWrites: [Anomaly] { run.anomalies.filter { $0.reason == .staleWrite } }

  /// Beside a fault, only damage that a stale write can do is blamed on it.
  private var race: Blame? {
    let members = run.violation.failure.members
    let named = staleWrites.first { members.contains($0.subject.name(in: graph)) }
    let isBehindDamage = !run.holds.isEmpty || run.faults.isEmpty || [.dup, .state, .diverge].contains(code)
    if let write = named ?? (isBehindDamage ? staleWrites.first : nil), let step = write.site, sites.has(step) {
      let row = write.subject.name(in: graph)
      return blame(Blame.ID(.race, at: row), if: .overwrites(row: row), at: step)
    }
    guard run.faults.isEmpty else { return nil }
    let step = run.holds.lazy.compactMap(\.point.step).first(where: sites.has)
    var blame = step.map { self.blame(other.id, if: .faults, at: $0) } ?? other
    // A hold can wait at any step between the read and the commit. The mistake is at the row.
    if let step, graph[step].row == nil, let write = damagingStep, graph[write].row != nil {
      blame.span = sites.span(of: write)
    }
    blame.id = Blame.ID(.race, at: step.flatMap { graph[$0].rowName }.map { graph[$0] } ?? run.violation.subject)
    return blame
  }

  // MARK: Any other

  var other: Blame {
    let fault = run.faults.first ?? run.holds.first
    let id = Blame.ID(.other, at: "\(code.rawValue) \(run.violation.subject)")
    if let step = fault?.step, sites.has(step) { return blame(id, if: .faults, at: step) }
    // The line of an expectation says nothing about the cause.
    let target = fault?.kind.targets.first.flatMap(sites.span(of:))
    return Blame(id, if: .faults, at: damagingStep.map(sites.span(of:)) ?? target ?? run.violation.span)
  }

  /// The step of the anomaly, or else the last that has changed what it is about.
  private var damagingStep: StepID? {
    let members = run.violation.failure.members
    let changes = trace.filter { $0.kind == .effect || $0.isRepeat }
    let last = changes.last { $0.root == run.root && members.contains($0.object) }.flatMap(step(of:))
    return run.finding.anomaly?.site.flatMap { sites.has($0) ? $0 : nil } ?? last
  }
}

extension FaultPoint {
  var step: StepID? {
    switch self {
    case .before(.step(let step)), .during(.step(let step)), .after(.step(let step)): step
    case .at, .before, .during, .after: nil
    }
  }
}

extension Fault {
  /// The step at which it strikes; nil if that is none.
  var step: StepID? { kind.step ?? point.step }
}
