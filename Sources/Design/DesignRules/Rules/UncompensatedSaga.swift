import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW403: half of the work stands, and nothing takes it back.
enum UncompensatedSaga: Rule {
  static let guide = RuleGuide(
    code: "HW403", title: "saga without compensation", grade: .error,
    what: """
      An `all_or_none` group spans several nodes, and one member has no `undo` or `compensated_by` entry although a \
      later step can fail. A call or effect that a durable node retries forever, or pauses at, cannot fail. Nor can \
      the consumer of a channel with a `dlq` and a `redrive` owner, if nothing from there on can refuse, skip or drop \
      the work, and the message is sent from an outbox or by another such consumer. Nor can a consumer whose work a \
      sweep repeats until it succeeds, if the member commits the state that the sweep selects. A warning is given \
      where a durable saga gives up on a call that can still succeed: the call has no `undo`, or no step `cancels` its \
      effect. A `within` and `busy: replace` can end any run, and an error that `on_error` catches is no failure.
      """,
    why: """
      No transaction spans two services. When the third step fails, the first two have already happened: the card is \
      charged and the room is booked. Without compensation, they have to be found and reversed by hand.
      """,
    failing: """
      name: trip
      nodes:
        web: {kind: client, do: [{call: trip, key: trip_id, retry: 3}]}
        trip: {work: durable, do: [{call: hotel.book, retry: 5}, {call: car.book, retry: 5}]}
        hotel: {handlers: {book: [{effect: hotel_booked, key: trip_id}]}}
        car: {handlers: {book: [{effect: car_booked, key: trip_id}]}}
      expect: {all_or_none: [[hotel_booked, car_booked]]}
      """,
    passing: """
      name: trip
      nodes:
        web: {kind: client, do: [{call: trip, key: trip_id, retry: 3}]}
        trip: {work: durable, do: [{call: hotel.book, retry: 5, undo: {call: hotel.cancel}}, {call: car.book}]}
        hotel:
          handlers:
            book: [{effect: hotel_booked, key: trip_id}]
            cancel: [{effect: hotel_cancelled, key: trip_id, cancels: hotel_booked}]
        car: {handlers: {book: [{effect: car_booked, key: trip_id}]}}
      expect: {all_or_none: [[hotel_booked, car_booked]]}
      """,
    fix: "give it an `undo` that `cancels` it; or reserve first and confirm later, so that nothing needs undoing",
    references: [
      "Hector Garcia-Molina and Kenneth Salem, Sagas (1987): https://doi.org/10.1145/38713.38742",
      "Chris Richardson, Saga: https://microservices.io/patterns/data/saga.html",
    ],
    cause: .failure, blame: .gap, isRefutable: true,
    anomalies: [.saga], remedies: [.undo, .cancels, .pause])

  static func findings(in design: Design) -> [Finding] {
    let missing = missingCompensations(design)
    return missing + design.lateEffects.filter { late in !missing.contains { $0.place == late.place } }
  }

  private static func missingCompensations(_ design: Design) -> [Finding] {
    let graph = design.graph
    guard !graph.expectations.allOrNone.isEmpty else { return [] }
    var bearers: [String: [StepID]] = [:]
    for step in graph.stepIDs where design.index[step].role == .forward {
      for name in design.names(of: step) { bearers[name, default: []].append(step) }
    }
    let compensated = Set(graph.expectations.compensatedBy.map { graph[$0.effect] })
    let recovery = ForwardRecovery(design)
    return graph.expectations.allOrNone.compactMap { group in
      let steps = group.flatMap { bearers[graph[$0]] ?? [] }
      guard design.index.nodes(of: steps).count > 1 else { return nil }
      var saga = SagaPaths(design, members: Set(steps))
      var redriven = SagaPaths(design, members: Set(steps), recovery: recovery)
      let uncompensated = steps.filter { !isCompensated($0, compensated, design) }
      for step in uncompensated {
        guard let failure = saga.failure(after: step), let name = design.effectName(of: step) else { continue }
        return Finding(
          design.node(of: step).name, "`\(name)` is not compensated when a later step fails",
          at: .step(step), names: group.map { graph[$0] }, related: [.init(.step(failure), "this can still fail")]
        ).exempt(if: uncompensated.allSatisfy { redriven.failure(after: $0) == nil })
      }
      return nil
    }
  }

  private static func isCompensated(_ step: StepID, _ compensated: Set<String>, _ design: Design) -> Bool {
    design.names(of: step).contains { compensated.contains($0) }
      || ([step] + design.index.callers(of: design.graph[step].handler)).contains { owner in
        design.graph.scopes(of: owner).contains { design.graph[$0].undo != nil }
      }
  }
}

/// Where the work of a group goes on after one of its members.
private struct SagaPaths {
  private let design: Design
  private let members: Set<StepID>
  /// Nil to count parked work as failed.
  private let recovery: ForwardRecovery?
  private var seen: Set<StepID> = []
  /// The member in hand: it is not what comes after it.
  private var origin: StepID?

  init(_ design: Design, members: Set<StepID>, recovery: ForwardRecovery? = nil) {
    self.recovery = recovery
    self.design = design
    self.members = members
  }

  private var graph: Graph { design.graph }

  /// A step that comes after this one and can fail for good; nil where all that follows is tried until it is done.
  mutating func failure(after step: StepID) -> StepID? {
    seen = []
    origin = step
    var waiting = [step]
    while let step = waiting.popLast() {
      guard seen.insert(step).inserted else { continue }
      let handler = graph[step].handler
      let following = design.index.forwardSteps(of: handler).filter { other in
        let owner = graph.nesting(of: other).dropFirst().first { !graph[$0].isPlainBlock }
        return other > step && owner != step && design.canBothRun(step, other)
      }
      let apart = following.filter { design.index[$0].transaction == nil || !isCommitted($0, with: step) }
      if !completes(handler), let failure = apart.first(where: canFail) { return failure }
      let together = design.index.steps(of: handler).filter { $0 != step && isCommitted($0, with: step) }
      for message in together + following where recovery == nil || !design.sweeps.finishes(message, after: step) {
        let isSent = together.contains(message) || recovery?.completes(handler) == true
        if let failure = lostReader(of: message, isSent: isSent) { return failure }
      }
      waiting += continuations(of: step, in: handler)
      if let failure = siblingReader(of: handler) { return failure }
    }
    return nil
  }

  private func completes(_ handler: HandlerID) -> Bool { recovery?.completesAll(from: handler) ?? false }

  private func isCommitted(_ one: StepID, with other: StepID) -> Bool {
    design.index[one].transaction.map { $0 == design.index[other].transaction } ?? false
  }

  /// True if a failure of the step neither skips a member nor undoes one.
  private func isGroupSettled(before step: StepID) -> Bool {
    let index = design.index
    let steps = index.steps(of: graph[step].handler)
    guard steps.allSatisfy({ graph[$0].undo == nil }) else { return false }
    let rest = steps.filter { !index.neverFollows($0, step) }
    let below = index.handlers(below: rest.compactMap(index.vertex(after:))).flatMap(index.steps(of:))
    return members.isDisjoint(with: rest + below)
  }

  private func canFail(_ step: StepID) -> Bool {
    let isDurable = design.node(of: step).resumesRuns
    if isDurable, graph.deadlineOwner(of: step) != nil, isGroupSettled(before: step) { return false }
    if let access = graph[step].row, access.isGuarded, access.otherwise == nil {
      return graph.lacksFallback(at: step, for: [.failed])
    }
    if case .fail(_, let isRetryable) = graph[step].verb {
      return isRetryable
        ? graph.outcome(of: .failed, at: step) == .failsHandler : graph.block(catchingFail: step) == nil
    }
    if !graph[step].verb.awaitedSignals.isEmpty, let owner = graph.deadlineOwner(of: step) {
      return graph.timeLimit(ofWait: step) == graph[owner].within && graph.lacksFallback(at: owner, for: [.timeout])
    }
    // A process that dies before it leaves the group half done, unless its journal brings it back.
    var canGiveUp: Bool { !isDurable || graph.canGiveUp(at: step) || design.node(of: step).busy == .replace }
    if case .call(let call) = graph[step].verb { return call.isAwaited && graph.lacksFallback(at: step) && canGiveUp }
    return graph[step].verb.isEffectOrMessage && members.contains(step) && canGiveUp
      && (!isDurable || graph.lacksFallback(at: step))
  }

  /// Where the work goes on once this handler is through: behind the calls that wait for it, or behind the signals that
  /// woke it up.
  private func continuations(of step: StepID, in handler: HandlerID) -> [StepID] {
    let before = design.index.forwardSteps(of: handler).filter { $0 < step }
    for earlier in before.reversed() {
      let verb = graph[earlier].verb
      guard !verb.awaitedSignals.isEmpty, !verb.waitsForOutside else { continue }
      let arm = verb.arms.first { $0.steps.contains(where: graph.nesting(of: step).contains) }
      return (arm.map { [$0.name] } ?? verb.awaitedSignals).flatMap { signals($0, to: graph[handler].node) }
    }
    if before.contains(where: { graph[$0].isReply }) { return [] }
    // Whoever sent the record may not be through yet either.
    let writers = graph[handler].channels.flatMap { design.index.publishers(to: $0) }
    return (design.index.callers(of: handler) + writers).filter { design.node(of: $0).kind != .client }
  }

  private func signals(_ name: NameID, to node: NodeID) -> [StepID] {
    let all = graph.stepIDs.filter { step in
      if case .signal(name, _) = graph[step].verb { return true }
      return false
    }
    let own = all.filter { graph[graph[$0].handler].node == node }
    return own.isEmpty ? all : own
  }

  // MARK: Over channels

  /// A member of the group that a reader of this message has to do, and may fail at for good.
  private func lostReader(of step: StepID, isSent: Bool) -> StepID? {
    guard let channel = graph[step].verb.output else { return nil }
    return member(below: design.index.recipients(of: channel).filter { !isSent || !completes($0) })
  }

  /// Another reader of the record that started this handler.
  private func siblingReader(of handler: HandlerID) -> StepID? {
    graph[handler].channels.flatMap { [$0] + graph[$0].subscriptions }.lazy.compactMap { channel in
      member(below: design.index.recipients(of: channel).filter { $0 != handler && !completes($0) })
    }.first
  }

  private func member(below handlers: [HandlerID]) -> StepID? {
    var waiting = handlers.filter { !design.node(of: $0).resumesRuns }
    var reached = Set(waiting)
    while let handler = waiting.popLast() {
      for step in design.index.forwardSteps(of: handler) {
        if members.contains(step), step != origin { return step }
        if case .call(let call) = graph[step].verb, reached.insert(call.handler).inserted {
          waiting.append(call.handler)
        }
      }
    }
    return nil
  }
}
