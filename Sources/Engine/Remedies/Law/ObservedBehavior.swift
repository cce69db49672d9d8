import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching

/// The work that one run without faults did, and what its callers were told. It compares with another design's by name.
struct ObservedBehavior {
  struct Work {
    let name: String
    var steps: [StepID] = []
    /// How often each request or firing of a timer did it.
    var shares: [(root: UInt64, count: Int)] = []
    /// True if one handler has several calls for it, each of which is meant to take effect.
    var isCalledTwice = false

    var count: Int { shares.reduce(0) { $0 + $1.count } }
  }

  enum Answer: Hashable {
    case reply(String)
    case stop(String)
    case error(String?)
  }

  /// The calls of one request from outside the system to one of its nodes.
  struct Exchange {
    let root: UInt64
    let caller: String
    let callee: String
    var answers: [Answer] = []
    fileprivate var pending: Answer?
  }

  /// Effects, changes of counters, and the messages that leave the design.
  private(set) var work: [Work] = []
  /// They are bookkeeping, but an edit can turn a plain write into one.
  private(set) var transitions: [Work] = []
  private(set) var exchanges: [Exchange] = []
  /// The writes that the guard of a counter has refused.
  private(set) var refusals: [(counter: String, request: Int)] = []
  private(set) var endOfWork = SimInstant.start
  /// True if something timed out, expired or failed in a way that can be retried, or the run did not end.
  private(set) var isDisturbed: Bool
  /// True if a record came back because its consumer has refused it with `fail`.
  private(set) var redeliversRefusal = false
  let isComplete: Bool
  let anomalies: [FailureID]
  /// What became of its requests.
  let results: [RequestResult]

  /// By root: the node at which it started, and its latest `fail`. For lookup only.
  private var origins: [UInt64: NodeID] = [:]
  private var errors: [UInt64: String] = [:]

  var hasFailedRequest: Bool { !errors.isEmpty }

  /// An edit can change how often a sweep fires before the run rests, so further firings are not counted.
  private static let mostFirings = 2

  init(_ run: SteeredRun, _ index: GraphIndex) {
    let judgement = run.execution.judgement
    isComplete = run.execution.isComplete
    isDisturbed = run.execution.rest == nil
    results = judgement.requests.map(\.outcome.result)
    anomalies =
      judgement.anomalies.map { FailureID($0, in: index.graph) }
      + judgement.violations.map { FailureID($0.cause, in: index.graph) }
    for (time, observation) in run.observations {
      if noteWork(in: observation, index) { endOfWork = time }
      noteAnswer(in: observation, index.graph)
      noteRefusal(in: observation, index.graph)
      if observation.isDisturbance { isDisturbed = true }
      if case .delivered(_, let attempt) = observation, attempt > 1 {
        if errors.isEmpty { isDisturbed = true } else { redeliversRefusal = true }
      }
    }
    for position in work.indices {
      work[position].isCalledTwice = work[position].steps.contains(where: index.isCalledTwice)
    }
  }

  /// Returns whether the observation was one of work.
  private mutating func noteWork(in observation: WorkObservation, _ index: GraphIndex) -> Bool {
    let graph = index.graph
    if case .effect(let effect) = observation {
      let isHandedOn = effect.record != nil && !index.receivers(of: effect.step).isEmpty
      if !isHandedOn { Self.count(graph[effect.name], at: effect.step, for: effect.unit.root, in: &work) }
      return true
    }
    guard case .row(let event) = observation, event.outcome == .wrote, let change = graph[event.step].row?.change,
      let row = graph[event.step].rowName
    else { return false }
    if case .add = change {
      Self.count(graph[row], at: event.step, for: event.unit.root, in: &work)
    } else {
      Self.count(graph[row], at: event.step, for: event.unit.root, in: &transitions)
    }
    return true
  }

  private static func count(_ name: String, at step: StepID, for root: UInt64, in all: inout [Work]) {
    let position = all.firstIndex { $0.name == name } ?? all.count
    if position == all.count { all.append(Work(name: name)) }
    if let share = all[position].shares.firstIndex(where: { $0.root == root }) {
      all[position].shares[share].count += 1
    } else {
      if case .tick = RootNumber(root), all[position].shares.count >= mostFirings { return }
      all[position].shares.append((root, 1))
    }
    if !all[position].steps.contains(step) { all[position].steps.append(step) }
  }

  private mutating func noteRefusal(in observation: WorkObservation, _ graph: Graph) {
    guard case .row(let event) = observation, event.outcome == .refused, case .add = graph[event.step].row?.change,
      let row = graph[event.step].rowName, let request = RootNumber(event.unit.root).request
    else { return }
    refusals.append((graph[row], request))
  }

  private mutating func noteAnswer(in observation: WorkObservation, _ graph: Graph) {
    if case .started(let node, let root) = observation {
      origins[root] = node
    } else if case .began(let unit, let step) = observation {
      noteCall(at: step, of: unit, graph)
      guard let name = graph[step].verb.answerName.map({ graph[$0] }) else { return }
      if case .fail = graph[step].verb {
        errors[unit.root] = name
      } else if let position = exchange(with: graph[unit.node].name, for: unit.root) {
        exchanges[position].pending =
          exchanges[position].pending ?? (graph[step].verb.isStop ? .stop(name) : .reply(name))
      }
    } else if case .replied(let unit, let failure) = observation,
      let position = exchange(with: graph[unit.node].name, for: unit.root)
    {
      let success = exchanges[position].pending.take() ?? .reply(NamedAnswer.implicitReply)
      exchanges[position].answers.append(failure == nil ? success : .error(errors[unit.root]))
    }
  }

  private mutating func noteCall(at step: StepID, of unit: WorkUnit, _ graph: Graph) {
    let caller = graph[unit.node]
    let isOutside = caller.kind == .client || caller.kind == .external && origins[unit.root] == unit.node
    guard isOutside, let callee = graph[step].verb.callee.map({ graph[graph[$0].node].name }),
      exchange(with: callee, for: unit.root) == nil
    else { return }
    exchanges.append(Exchange(root: unit.root, caller: caller.name, callee: callee))
  }

  func exchange(with callee: String, for root: UInt64) -> Int? {
    exchanges.firstIndex { $0.callee == callee && RootNumber($0.root).ordinal == RootNumber(root).ordinal }
  }
}

extension RootNumber {
  /// Its number in the load. Nil for a timer, whose firings have numbers of their own.
  var request: Int? { if case .tick = self { nil } else { ordinal } }
}

extension GraphIndex {
  fileprivate func isCalledTwice(_ effect: StepID) -> Bool {
    let calls = callers(of: graph[effect].verb.callee ?? graph[effect].handler).filter { call in
      // A client that calls twice stands for a double click.
      self[call].isCertain && graph[graph.node(of: call)].kind != .client
    }
    return calls.grouped { graph[$0].handler }.contains { $0.count > 1 }
  }
}

extension WorkObservation {
  fileprivate var isDisturbance: Bool {
    if case .failed(_, _, let reason) = self { return !reason.isTerminal }
    if case .callFailed(_, _, _, let reason) = self { return !reason.isTerminal }
    if case .control(_, _, let event) = self { return event == .deadlinePassed || event == .restarted }
    if case .row(let event) = self { return event.outcome == .expired }
    return if case .timedOut = self { true } else { false }
  }
}
