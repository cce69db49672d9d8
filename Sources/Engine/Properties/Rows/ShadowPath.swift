import MachineContract
import Primitives
import ProgressGraph

/// The steps that a piece of work would have come to if its rows had been in the states of their `ShadowRows`.
///
/// A decision that the work never came to may go either way.
struct ShadowPath {
  private let evidence: Evidence
  private let position: Int
  /// With the answers that the path gets in place of its own.
  private var work: WorkRecord
  private let inputs: ShadowOutputs?
  /// The calls and waits that get another answer on the path.
  private var answeredOtherwise = IdentifierSet<StepID>()
  private var endsInFailure = false
  /// The text of the `fail` with which the path ends, its own or a callee's.
  private var error: NameID?
  /// The steps of the `on_error` entries that catch such an error.
  private var fallbacks = IdentifierSet<StepID>()
  private var reached = IdentifierSet<StepID>()
  /// The branches that the path takes at each step with a row, as positions in `RowAccess.branches`. For lookup only.
  private var branches: [StepID: [Int]] = [:]
  /// By row, its state at this point of the path. For lookup only.
  private var states: [Int: RowState] = [:]
  /// The rows that the path has written.
  private var written = RowSet()
  /// The first test at which the work took another branch than the path.
  private(set) var fork: (step: StepID, row: Int)?

  private var graph: Graph { _read { yield evidence.graph } }
  private var catalogue: EffectCatalogue { evidence.catalogue }

  /// Nil if the work took this path itself.
  init?(of position: Int, item: ItemPath?, event: NameID?, inputs: ShadowOutputs?, _ evidence: Evidence) {
    self.inputs = inputs
    self.evidence = evidence
    self.position = position
    work = evidence.record(of: position, item: item)
    for step in catalogue.index.steps(of: work.unit.handler) where isReached(step, for: event) {
      reached.insert(step)
      guard !take(step), work.begun.contains(step) || isCertain(step) else { continue }
      endsInFailure = !graph[step].verb.isStop
      break
    }
    if fork == nil { return nil }
  }

  /// The row because of which the work missed the step; nil if the path leaves it out too.
  func row(withholding step: StepID) -> Int? {
    fork.flatMap { $0.step <= step && isDoneOnPath(step) ? $0.row : nil }
  }

  private func isDoneOnPath(_ step: StepID) -> Bool {
    let isRefused = graph[step].writesRow && branches[step]?.isEmpty == false
    return reached.contains(step) && !isRefused
  }

  func avoids(_ step: StepID) -> Bool { !reached.contains(step) }

  /// True if the branch that the work took instead reports it. One that writes a row takes it for the first to arrive.
  var isHandled: Bool {
    let instead = work.begun.elements.filter(avoids)
    let hasPassedGuard = fork.map { graph[$0.step].writesRow && !work.rare.outdated.contains($0.step) } ?? false
    return !hasPassedGuard && !instead.contains { graph[$0].writesRow }
      && instead.contains { !catalogue.reach(of: $0).isEmpty || graph[$0].verb.output != nil }
  }

  // MARK: Following the path

  private func isReached(_ step: StepID, for event: NameID?) -> Bool {
    let isInFallback = !fallbacks.isEmpty && catalogue.nestings[step.index].contains(where: fallbacks.contains)
    let isOpen = (catalogue.index[step].role == .forward || isInFallback) && catalogue.index.runs(step, for: event)
    guard isOpen || work.begun.contains(step), !evidence.isPassedBy(step, work) else { return false }
    guard let parent = graph[step].parent, !fallbacks.contains(step) else { return true }
    if answeredOtherwise.contains(parent), catalogue.index.block(around: step)?.kind == .fallback { return false }
    guard let branch = catalogue.index[step].branch, let taken = branches[parent] else {
      return reached.contains(parent)
    }
    return taken.contains(branch)
  }

  /// False in a branch of a decision that the work has not made, and where a block may catch an error.
  private func isCertain(_ step: StepID) -> Bool {
    let isAmongSeveralBranches =
      inputs != nil && catalogue.nestings[step.index].contains { branches[$0]?.count ?? 0 > 1 }
    return !isAmongSeveralBranches && catalogue.decisions[step.index].allSatisfy { work.begun.contains($0.choose) }
      && (graph[step].verb.isStop || graph.bodies(around: step).isEmpty)
  }

  /// Returns false if the handler ends at the step.
  private mutating func take(_ step: StepID) -> Bool {
    guard let access = graph[step].row, !graph[step].isScan else {
      if case .fail(let reason, isRetryable: false) = graph[step].verb, fork != nil { _ = fail(with: reason, at: step) }
      return takeOtherAnswer(at: step) && !catalogue.endsPath(step, of: work)
    }
    if takeOtherBranches(at: step, access) { return true }
    guard let row = access.declared, let state = state(of: row, at: step) else {
      if work.begun.contains(step) { branches[step] = branchesOfWork(at: step, access) }
      return true
    }
    let isRead = graph[step].readsRow
    let taken = branchesTaken(at: step, access, in: state)
    let isAccepted = taken.isEmpty
    branches[step] = taken
    states[row] = isAccepted ? access.state(after: state) : state
    if isAccepted { written.insert(RowSet(row: row)) }
    if fork == nil, work.begun.contains(step), !access.branches.isEmpty, taken != branchesOfWork(at: step, access) {
      fork = (step, row)
    }
    return isRead || isAccepted || access.otherwise != nil
  }

  /// Enters the `on_error` that catches the error. Returns false if there is none.
  private mutating func fail(with reason: NameID, at step: StepID) -> Bool {
    let entries = ([step] + graph.bodies(around: step)).compactMap { graph.fallback(of: $0, forFail: reason) }
    error = entries.isEmpty ? reason : nil
    fallbacks.formUnion(IdentifierSet(entries.first ?? []))
    return error == nil
  }

  /// Nil if the path meets the row as the work did.
  private func state(of row: Int, at step: StepID) -> RowState? {
    let (shadows, items) = (evidence.ledger.shadows, work.unit.items)
    let shadow = shadows.shadow(of: row, for: work.unit.lineage, catalogue)
    if shadow?.hasMisled != true, work.begun.contains(step), fork == nil || !written.has(row) { return nil }
    let ownItems = catalogue.values.levels[step.index].map { items.prefix($0 + 1) }
    let met = shadows.access(at: step, by: position, items: ownItems ?? evidence.ledger.works[position].unit.items)
    // The shadow lacks the writes of an open transaction, and those that only the path makes.
    let isInTransaction = catalogue.index[step].transaction != nil || graph[work.unit.node].work == .transactional
    if let own = states[row], met == nil || fork != nil || isInTransaction { return own }
    return met?.state ?? shadow?.state ?? evidence.history(of: row, under: work.unit.root, item: items)?.last.state
      ?? graph.rows[row].initial
  }

  /// Empty for a write that is accepted.
  private func branchesTaken(at step: StepID, _ access: RowAccess, in state: RowState) -> [Int] {
    if graph[step].readsRow { return [access.branch(for: state)] }
    return access.accepts(state, age: .forever) ? [] : [0]
  }

  private func branchesOfWork(at step: StepID, _ access: RowAccess) -> [Int] {
    guard graph[step].readsRow else { return work.rare.outdated.contains(step) ? [0] : [] }
    return access.branches.indices.filter { work.hasTaken(Branch(at: step, option: $0)) }
  }
}

// MARK: - What other work passes to the path

extension ShadowPath {
  /// Returns false if no state that other work would have left leads to a branch that the work did not take.
  private mutating func takeOtherBranches(at step: StepID, _ access: RowAccess) -> Bool {
    guard let inputs, let place = place(ofRowAt: step), !access.branches.isEmpty else { return false }
    if let row = access.declared, written.has(row) { return false }
    let isRead = graph[step].readsRow
    let own = work.begun.contains(step) ? branchesOfWork(at: step, access) : nil
    var others: [[Int]] = []
    // The work's own outputs include the writes of its receivers.
    let takesOwnOutputs = differsInMessage(before: step)
    for input in inputs[place] where input.work != position || takesOwnOutputs {
      guard evidence.ledger.works[input.work].arrivedAt <= work.lastSeenAt || hasBeenRetried(input.work),
        case .state(let state) = input.value
      else { continue }
      let all = isRead ? access.branches.indices.map { [$0] } : [[], [0]]
      let possible = state.map { [branchesTaken(at: step, access, in: $0)] } ?? all
      others += possible.filter { $0 != own }
      if fork == nil, own != nil, !others.isEmpty { fork = (step, input.cause) }
    }
    guard !others.isEmpty else { return false }
    branches[step] = others.contains([]) ? [] : others.flatMap(\.self).withoutRepeats
    return true
  }

  /// True if the path makes an earlier call or sends a message that the work did not, or the other way round.
  private func differsInMessage(before step: StepID) -> Bool {
    guard fork != nil else { return false }
    return catalogue.index.steps(of: work.unit.handler).contains {
      $0 < step && catalogue.index.vertex(after: $0) != nil && isDoneOnPath($0) != isDoneByWork($0)
    }
  }

  /// The ledger has only the time of its last arrival.
  private func hasBeenRetried(_ other: Int) -> Bool { evidence.ledger.works[other].arrivals > 1 }

  /// Leaves the work's own answer if the path can get that too. Returns false if an error ends the handler.
  private mutating func takeOtherAnswer(at step: StepID) -> Bool {
    guard let inputs, work.begun.contains(step) else { return true }
    let signals = graph[step].verb.awaitedSignals
    let arms = signals.isEmpty ? catalogue.branchNames[step.index] : signals.map { graph[$0] }
    let calls = evidence.calls(of: work).map { evidence.ledger.calls[$0] }.filter { $0.step == step }
    let callees = calls.flatMap(\.callees)
    let answers =
      callees.flatMap { inputs[.reply(work: $0)] } + signals.flatMap { inputs[.signal($0, root: work.unit.root)] }
    if let answer = answers.first, case .error(let reason) = answer.value {
      branches[step] = []
      if fork == nil { fork = (step, answer.cause) }
      return fail(with: reason, at: step)
    }
    let options = answers.map { answer in arms.firstIndex { answer.value == .answer($0) } ?? arms.count }
    let decided = work.rare.decisions.last { $0.choose == step }?.option
    // A wait for a single signal records no decision.
    let own = decided ?? (signals.isEmpty || work.hasTimedOut ? arms.count : 0)
    guard let cause = answers.first?.cause, calls.contains(where: \.hasFailed) || !options.contains(own) else {
      return true
    }
    work.rare.decisions.removeAll { $0.choose == step }
    work.rare.decisions += options.map { Decision(choose: step, option: $0, turns: []) }
    branches[step] = options.withoutRepeats
    answeredOtherwise.insert(step)
    if fork == nil { fork = (step, cause) }
    return true
  }

  private func place(ofRowAt step: StepID) -> ShadowOutputs.Place? {
    guard let name = graph[step].rowName, let field = graph[step].row?.field else { return nil }
    let lineage = Lineage(root: work.unit.root, items: work.unit.items.positions)
    return .row(name, value: catalogue.value(of: field, for: lineage))
  }
}

// MARK: - What the path passes to other work

extension ShadowPath {
  private typealias PlacedValue = (place: ShadowOutputs.Place, value: ShadowOutputs.Value)

  /// A path that fails passes on only its error: the row is then a lease, whose expiry lets the work through.
  var outputs: [(ShadowOutputs.Place, ShadowOutputs.Output)] {
    guard let fork else { return [] }
    guard !endsInFailure else {
      return error.map { [(.reply(work: position), .init(value: .error($0), work: position, cause: fork.row))] } ?? []
    }
    let steps = catalogue.index.steps(of: work.unit.handler).filter { $0 >= fork.step }
    let omitted = steps.filter { isDoneOnPath($0) && !isDoneByWork($0) }
    let added = steps.filter { !isDoneOnPath($0) && isDoneByWork($0) }
    let values =
      replies + includingReceivers(omitted).compactMap(output(ofOmitted:))
      + includingReceivers(added).compactMap(state(without:))
    return values.map { ($0.place, ShadowOutputs.Output(value: $0.value, work: position, cause: fork.row)) }
  }

  private func isDoneByWork(_ step: StepID) -> Bool { work.begun.contains(step) && !work.rare.outdated.contains(step) }

  private func includingReceivers(_ steps: [StepID]) -> [StepID] {
    let vertices = steps.compactMap(catalogue.index.vertex(after:))
    guard !vertices.isEmpty else { return steps }
    return steps + catalogue.index.handlers(below: vertices).flatMap(catalogue.index.forwardSteps(of:))
  }

  private var replies: [PlacedValue] {
    var names: [String] = []
    var hasAnswered = false
    for step in reached.elements where !hasAnswered {
      guard case .reply(let name) = graph[step].verb else { continue }
      names.append(graph[name])
      hasAnswered = work.begun.contains(step) || isCertain(step)
    }
    if !hasAnswered { names.append(NamedAnswer.implicitReply) }
    return names.map { (.reply(work: position), .answer($0)) }
  }

  private func output(ofOmitted step: StepID) -> PlacedValue? {
    if case .signal(let name, _) = graph[step].verb {
      return (.signal(name, root: work.unit.root), .answer(graph[name]))
    }
    guard graph[step].writesRow, let place = place(ofRowAt: step) else { return nil }
    guard case .set(let state) = graph[step].row?.change else { return (place, .state(nil)) }
    return (place, .state(state))
  }

  /// Nil for a step that has changed no row.
  private func state(without step: StepID) -> PlacedValue? {
    guard graph[step].writesRow, let place = place(ofRowAt: step) else { return nil }
    guard let row = graph[step].row?.declared, graph.rows[row].range == nil else { return (place, .state(nil)) }
    if graph.rows[row].canForget { return (place, .state(states[row])) }
    let entries = evidence.history(of: row, under: work.unit.root, item: work.unit.items)?.entries ?? []
    guard let write = entries.lastIndex(where: { $0.writer?.step == step }) else { return nil }
    let before = write > 0 ? entries[write - 1].state : graph.rows[row].initial
    return before == entries[write].state ? nil : (place, .state(before))
  }
}

/// LOST: work skipped an effect that must happen, because a row had expired or was not in the instance's memory.
func forgottenWrites(_ evidence: Evidence) -> [Anomaly] {
  guard evidence.ledger.shadows.hasMisled else { return [] }
  return evidence.ledger.roots.flatMap { root in
    let losses = evidence.gaps[root.root].compactMap { gap -> Anomaly? in
      guard gap.state == .lost, let row = gap.forgottenRow, let work = gap.work,
        let name = gap.effects.elements.first(where: evidence.isRequired)
      else { return nil }
      var anomaly = Anomaly(.lost, in: evidence.ledger.works[work].unit, step: gap.step)
      anomaly.forgottenRow = row
      anomaly.other = .effect(name)
      let hasExpired = ExpiryCauses(evidence: evidence).row(behind: gap, under: root.root) != nil
      return anomaly.because(hasExpired || !evidence.graph.rows[row].isInMemory ? .rowExpired : .rowNotInMemory)
    }
    return losses.grouped(by: \.handler).map { $0[0] }
  }
}
