import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// The effects and answers of one run without faults, read from its observations.
struct CalmRun {
  /// A `choose` or a person's answer. It is known by its options, because an edit can move it to another node.
  struct Decision: Hashable {
    let options: [String]
    let request: Int
    let turn: Int
  }

  /// What to run, in names that mean the same before and after an edit.
  struct Input: Hashable, CustomStringConvertible {
    /// The entry point of each request.
    var starts: [String]
    var shared: [String] = []
    var gap = SimDuration.zero
    /// Every other decision takes its first option.
    var picks: [Decision: Int] = [:]

    var description: String {
      let branches = picks.map { "request \($0.request): \($0.options[$1])" }.sorted()
      return "requests at \(starts) that share \(shared), with the branches \(branches)"
    }
  }

  /// An effect, a change of a row, or a message that leaves the design. Equal values are repeats of one piece of work.
  struct Work: Hashable {
    let name: String
    let step: StepID
    let unit: WorkUnit
    let turn: Int
  }

  let design: GraphIndex
  private(set) var work: [Work] = []
  /// The writes that overwrote a newer one. They are the defect, and no work that a remedy owes.
  private(set) var staleWrites: [Work] = []
  /// The requests that the guard of a counter has refused.
  private(set) var soldOutRequests: Set<Int> = []
  /// By request: what each call of its client got in the end.
  private(set) var answers: [Int: [(call: StepID?, answer: Answer)]] = [:]
  private(set) var decisions: [Decision] = []
  private(set) var reached: Set<StepID> = []
  private(set) var failedRequests: Set<Int> = []
  /// The anomalies that break an expectation.
  private(set) var violations: Set<AnomalyCode> = []
  /// True if every request has ended in a dead-letter queue, although nothing went wrong.
  private(set) var isParked = false
  /// The subjects of the violations that are duplicates.
  private(set) var duplicates: Set<String> = []
  /// When the last step of a request began.
  private(set) var end = SimInstant.start

  /// What a caller learns.
  enum Answer: Equatable {
    case reply(String)
    case stopped(String)
    case error(String?)
    case timeout
  }

  private var entryHandlers: [Int: HandlerID] = [:]
  /// The first `reply` or `stop` since the handler was called, by request and handler.
  private var replies: [Int: [HandlerID: Answer]] = [:]
  private var lastErrors: [Int: String] = [:]
  /// The turn of the loop that a node is in, by request.
  private var turns: [Int: [NodeID: Int]] = [:]
  private var records: Set<UInt64> = []
  private var graph: Graph { design.graph }

  private static let mostActions = 20_000
  private static let mostDecisions = 64

  /// Nil if the run is too long.
  static func run(_ input: Input, on deployment: Deployment, _ design: GraphIndex) -> CalmRun? {
    let graph = deployment.graph
    let same = input.shared.compactMap(design.name(spelled:))
    let requests = Load(count: input.starts.count, every: input.gap, same: same)
    let load = requests.starting(at: graph.starts(named: input.starts.withoutRepeats)) ?? requests
    var choices = ForcedChoices()
    for ordinal in 1...mostDecisions { choices[ordinal] = 0 }
    // The simulator knows a decision only by its ordinal, so each wrong branch is corrected in a run of its own.
    attempts: for _ in 0...mostDecisions {
      var execution = Execution(deployment, load: load, faults: [], choices: choices, seed: 1)
      execution.recoveryMode = .never
      var run = CalmRun(design: design)
      while execution.advance(pace: { .goOn }) != nil {
        guard execution.simulator.steps < mostActions else { return nil }
        for case .observed(_, .work(let event)) in execution.simulator.events {
          run.read(event, at: execution.simulator.now)
          guard case .chose(_, _, let option, _) = event, let decision = run.decisions.last else { continue }
          let wanted = input.picks[decision] ?? 0
          guard option != wanted else { continue }
          choices[run.decisions.count] = wanted
          continue attempts
        }
      }
      run.violations = Set(execution.judgement.violations.map(\.cause.code))
      run.isParked = Set(execution.judgement.requests.map(\.outcome.result)) == [.parked]
      let failures = execution.judgement.violations.map { FailureID($0.cause, in: deployment.graph) }
      run.duplicates = Set(failures.filter { $0.code == .dup }.map(\.subject))
      return run
    }
    return nil
  }

  private init(design: GraphIndex) { self.design = design }

  private mutating func read(_ event: WorkObservation, at time: SimInstant) {
    switch event {
    case .arrived(let unit, _):
      if entryHandlers[unit.request] == nil { entryHandlers[unit.request] = unit.handler }
    case .began(let unit, let step):
      begin(step, in: unit)
      if unit.request > 0 { end = time }
    case .chose(let unit, let step, _, let turn):
      decisions.append(Decision(options: graph.optionNames(at: step), request: unit.request, turn: turn))
      if turn > 0 { turns[unit.request, default: [:]][unit.node] = turn }
    case .effect(let effect):
      let isInternal = graph[effect.step].verb.output.map { !design.recipients(of: $0).isEmpty } ?? false
      let isAnnouncedAgain = effect.record.map { !records.insert($0).inserted } ?? false
      if !isInternal, !isAnnouncedAgain { add(graph[effect.name], at: effect.step, in: effect.unit) }
    case .row(let access) where access.outcome == .wrote && graph[access.step].isTransition:
      add(graph.action(of: access.step) ?? "", at: access.step, in: access.unit)
    case .row(let access) where access.outcome == .stale:
      staleWrites += work.filter { $0.step == access.step }.suffix(1)
    case .row(let access) where access.outcome == .refused:
      if case .add = graph[access.step].row?.change { soldOutRequests.insert(access.unit.request) }
    case .failed(let unit, _, _), .aborted(let unit): failedRequests.insert(unit.request)
    case .called(let unit, let step, _, 1):
      if let callee = graph[step].verb.callee { replies[unit.request]?[callee] = nil }
    case .answered(let unit, let step, _) where isCaller(unit): answer(unit, call: step, failure: nil)
    case .callFailed(let unit, let step, _, let reason) where isCaller(unit): answer(unit, call: step, failure: reason)
    case .replied(let unit, let reason) where entryHandlers[unit.request] == unit.handler && !isCaller(unit):
      answer(unit, call: nil, failure: reason)
    default: break
    }
  }

  private func isCaller(_ unit: WorkUnit) -> Bool {
    entryHandlers[unit.request] == unit.handler && [.client, .external].contains(graph[unit.node].kind)
  }

  private mutating func begin(_ step: StepID, in unit: WorkUnit) {
    reached.insert(step)
    var reply = replies[unit.request]?[unit.handler]
    switch graph[step].verb {
    case .reply(let value): reply = reply ?? .reply(graph[value])
    case .stop(let reason): reply = reply ?? .stopped(graph[reason])
    case .fail(let reason, _): lastErrors[unit.request] = graph[reason]
    default: break
    }
    replies[unit.request, default: [:]][unit.handler] = reply
  }

  private mutating func add(_ name: String, at step: StepID, in unit: WorkUnit) {
    var unit = unit
    // A retry has an id of its own.
    unit.trigger = 0
    let piece = Work(name: name, step: step, unit: unit, turn: turns[unit.request]?[unit.node] ?? 0)
    switch graph[step].row?.change {
    case .keep: break
    // Setting a state again changes nothing.
    case .set: if !work.contains(piece) { work.append(piece) }
    case .add, nil: work.append(piece)
    }
  }

  /// - Parameter call: nil where the caller is outside the design.
  private mutating func answer(_ unit: WorkUnit, call: StepID?, failure: FailureReason?) {
    let callee = call.flatMap { graph[$0].verb.callee } ?? unit.handler
    let answer: Answer =
      switch failure {
      case nil: replies[unit.request]?[callee] ?? .reply("ok")
      case .timedOut: .timeout
      default: .error(lastErrors[unit.request])
      }
    answers[unit.request] = answers[unit.request, default: []].filter { $0.call != call } + [(call, answer)]
  }
}

extension WorkUnit {
  /// The number of its request, from 1; 0 for the work of a timer.
  var request: Int {
    switch RootNumber(root) {
    case .load(let number), .entry(_, let number): number
    case .tick: 0
    }
  }
}

extension Graph {
  /// What a step does, wherever an edit has moved it. Nil for one that only reads, waits or holds other steps.
  func action(of id: StepID) -> String? {
    let step = self[id]
    if let channel = step.verb.output { return "message on \(self[channel].name)" }
    switch step.verb {
    case .write(let name, _, _), .effect(let name, _):
      switch (step.row?.change, step.row?.declared) {
      case (.add(let amount), _): return "\(self[name]) by \(amount)"
      case (.set(let state), let row?): return "\(self[name]) to \(rows[row].name(of: state))"
      default: return self[name]
      }
    case .call(let call): return "call \(self[call.target].name)"
    case .reply(let text): return "reply \(self[text])"
    case .stop(let text): return "stop \(self[text])"
    case .fail(let text, _): return "fail \(self[text])"
    case .signal(let name, _): return "signal \(self[name])"
    default: return nil
    }
  }
}
