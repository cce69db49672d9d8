import CouplingAnalysis
import DesignRules
import Documents
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// Edits that are tried together. Unnecessary ones are pruned afterwards.
typealias Proposal = [Change]

/// Generates concrete edits of each remedy kind for one part of a design. They are guesses, to be verified.
final class Proposer: ChangeSource {
  let draft: Draft
  let index: GraphIndex
  /// The design's coupling analysis. Lazy, because it takes quadratic time and most remedies do not need it.
  lazy var coupling = RuleMetrics(graph)
  lazy var deployment = Deployment(graph, logs: .ideal)
  lazy var itemScopes = ItemScopes(index)
  lazy var fields = RequestFields(index)
  private lazy var flow = index.flow()
  private lazy var reversedFlow = flow.reversed
  /// The nodes suspected of causing the defect, most likely first. `channels` lists the suspected channels.
  let nodes: [NodeID]
  let channels: [ChannelID]

  /// The failing run whose measurements the edits fit; nil to fit them to the design alone.
  let run: Diagnosis?
  /// The most nodes, channels or calls to propose edits for. Each proposal costs a check, and long chains have many.
  static let mostSuspects = 6

  /// - Parameter names: node, channel and effect names, as they appear in findings and anomalies.
  init(_ draft: Draft, _ index: GraphIndex? = nil, about names: [String], suspects: [NodeID] = []) {
    let (graph, index) = (draft.graph, index ?? GraphIndex(draft.graph))
    let named = names.compactMap(index.channel(named:))
    let owners = names.flatMap { name in
      [index.node(named: name)].compactMap(\.self)
        + graph.stepIDs.filter { graph[$0].verb.ownEffect.map { graph[$0] } == name }.map(graph.node(of:))
    }
    nodes = Array((owners + named.flatMap(index.consumingNodes) + suspects).withoutRepeats.prefix(Self.mostSuspects))
    let read = nodes.flatMap { graph[$0].handlers }.flatMap { graph[$0].channels }
    channels = Array((named + read).withoutRepeats.prefix(Self.mostSuspects))
    (self.draft, self.index) = (draft, index)
    run = nil
  }

  private init(nodes: [NodeID], channels: [ChannelID], of run: Diagnosis) {
    draft = run.draft
    index = run.index
    self.nodes = nodes
    self.channels = channels
    self.run = run
  }

  /// The edits to try against findings and anomalies with these codes, best first: taking back a slip, the patterns
  /// for the cause, what else their run points to, and the usual ones. Advice, `fix` and the lab all begin here.
  static func proposals(against codes: [String], about names: [String], in draft: Draft, run: Diagnosis?) -> [Proposal]
  {
    func measured(_ leads: (Diagnosis) -> [Diagnosis.Lead]) -> [Proposal] {
      guard let run else { return [] }
      return leads(run).flatMap { Proposer(nodes: $0.nodes, channels: $0.channels, of: run).proposals(of: $0.kind) }
    }
    let usual = Proposer(draft, run?.index, about: names.withoutRepeats, suspects: run?.suspects ?? [])
    let fitted = run.map { Proposer(nodes: usual.nodes, channels: usual.channels, of: $0) } ?? usual
    let patterns = (run.map(RemedyPattern.against) ?? []) + codes.flatMap(RemedyPattern.against(rule:))
    let groups = [
      measured(\.slips), patterns.withoutRepeats.flatMap(fitted.instances(of:)), measured(\.leads),
      codes.flatMap(RemedyKind.against).withoutRepeats.flatMap(usual.proposals(of:)),
    ]
    let all = Array(groups.joined()).feasible(in: draft.graph)
    // Against missing work, it would only move the point at which the fault strikes.
    let isAboutRepeats = codes.contains { [nil, .dup].contains(AnomalyCode(rawValue: $0)) }
    return all.filter { isAboutRepeats || !$0.contains(where: \.wrapsOneStep) }
  }

  func proposals(of kind: RemedyKind) -> [Proposal] {
    let all: [Proposal] =
      switch kind {
      case .confirmation: confirmations
      case .propagation: propagations
      case .key: run.map(keys(after:)) ?? keys
      case .providerKeys: providerKeys
      case .idempotent: work(.idempotent, kind)
      case .transactional: work(.transactional, kind)
      case .durable: resumptions + work(.durable, kind)
      case .transaction: transactions
      case .retry: run.map(retries(after:)) ?? retries
      case .fewerRetries: run.map { [failingFast(after: $0)] } ?? fewerRetries
      case .reliable: reliableCalls
      case .optional:
        calls.filter { !handlesOutcome(of: $0.step) }.map { [set("on_error", "ignore", on: $0.step, kind)] }
      case .timeouts: run.map(timeouts(after:)) ?? timeouts
      case .event: calls.compactMap { message(insteadOf: $0, .topic).map { [$0] } }
      case .queue: calls.compactMap { message(insteadOf: $0, .queue).map { [$0] } }
      case .deadLetters: deadLetters
      case .deliveries: readers.flatMap(deliveries).map { [$0] }
      case .owner: channels.flatMap { [$0] + index.channels(parkingIn: $0) }.map { [owner(of: $0)] }
      case .pause: forwardRecoveries
      case .undo: undos
      case .cancels: cancellations
      case .acknowledgement: acknowledgements
      case .lease: leases
      case .dedupWindow: memories
      case .retention: retentions
      case .runtime: runtimes
      case .version: [steps.filter { isWrite($0) }.map { set("version", "version", on: $0, kind) }]
      case .order: orders
      case .recorded:
        [steps.filter(isUnrecorded).map { set("recorded", "true", on: $0, kind) }] + recordedAnswers + storedDecisions
      case .durableTimer: nodes.map(durableTimers)
      case .reorder: reorderings
      case .log: logs
      case .reader: readers.flatMap(settings(of:)).map { [$0] }
      case .batch: smallerBatches
      case .retryInPlace: retriesInPlace
      case .readCommitted: committedReads
      case .requeue: requeues
      case .resume: resumptions
      case .guarantee: guarantees
      case .freshness: freshness
      case .contract: channels.map(contract)
      case .instances: nodes.map { [set("instances", "2", on: $0, kind)] }
      case .conditionalWrite: conditionalWrites
      case .rowField: finerRows
      case .expiry: longerExpiries
      case .storedRow: storedRows
      case .exactlyOnce: exactlyOnceChains
      case .lock: locks
      case .isolation: isolations
      case .transition: transitions
      case .sweep: sweeps + resendingSweeps
      case .lockLease: lockLeases
      case .pinned: pins
      case .busy: waitingStarts
      case .earlySignals: steps.compactMap(keepingEarlySignals).map { [$0] }
      case .precondition: preconditions
      // `LoadRemedy` proposes limits, and only users make the other kinds of edit.
      default: []
      }
    return all.feasible(in: graph)
  }

  // MARK: Suspects

  var steps: [StepID] { nodes.flatMap { graph[$0].handlers }.flatMap(index.steps) }

  /// The calls from or to the nodes suspected of causing the defect, starting with calls between two such nodes.
  var calls: [WiredCall] {
    let touching = coupling.wiring.calls.filter { nodes.contains($0.from) || nodes.contains($0.to) }
    let inner = touching.filter { nodes.contains($0.from) && nodes.contains($0.to) }
    return Array((inner + touching.filter { !inner.contains($0) }).prefix(Self.mostSuspects))
  }

  var readers: [Consumption] { channels.flatMap(index.consumptions(of:)) }

  /// All handlers that a request can run if it can reach this step.
  func handlers(inRequestsOf step: StepID) -> [HandlerID] {
    index.handlers(below: reversedFlow.reached(from: [graph[step].handler.index]), in: flow)
  }

  /// The handler, and all that its calls and messages can run.
  func handlers(below handler: HandlerID) -> [HandlerID] { index.handlers(below: [handler.index], in: flow) }

  func isWrite(_ step: StepID) -> Bool { graph.isStoredWrite(step) }
}

/// A source of candidate edits for a design.
protocol ChangeSource {
  var draft: Draft { get }
}

extension GraphIndex {
  /// A name for a new part of the design.
  func freeName(like stem: String) -> String {
    (1...).lazy.map { $0 == 1 ? stem : "\(stem)-\($0)" }.first { !isTaken($0) && name(spelled: $0) == nil } ?? stem
  }

  /// A channel with the name of a handler would become its trigger, and a tolerance covers whatever has its name.
  func isTaken(_ name: String) -> Bool {
    node(named: name) != nil || channel(named: name) != nil || graph.handlers.contains { $0.name == name }
      || ["rpc", "start"].contains(name)
      || graph.expectations.tolerate.contains { $0.subject.map { graph[$0] } == name }
  }
}

extension ChangeSource {
  var graph: Graph { draft.graph }

  func set(_ key: String, _ value: YamlValue, on id: NodeID, _ kind: RemedyKind) -> Change {
    Change(kind, graph[id].name, [.set(.node(graph[id].name), key, value)])
  }

  func set(_ key: String, _ value: YamlValue, on id: ChannelID, _ kind: RemedyKind) -> Change {
    Change(kind, graph[id].name, [.set(.channel(graph[id].name), key, value)])
  }

  func set(_ key: String, _ value: YamlValue, on id: StepID, _ kind: RemedyKind) -> Change {
    Change(kind, subject(of: id), [.set(graph.part(id), key, value)])
  }

  func set(_ key: String, _ value: YamlValue, on reading: Consumption, _ kind: RemedyKind) -> Change {
    Change(
      kind, reading.channel.name, [.set(.reader(node: reading.node.name, channel: reading.channel.name), key, value)])
  }

  func subject(of id: StepID) -> String {
    guard graph[id].verb.callee != nil else { return graph[id].label }
    return "\(graph[graph.node(of: id)].name) -> \(graph[id].label)"
  }
}

extension YamlValue {
  static func duration(_ length: SimDuration) -> YamlValue { .word(length.finite?.written ?? "forever") }
  static func count(_ count: Int) -> YamlValue { .word(String(count)) }
}

extension SimDuration {
  /// The duration plus at least a quarter, rounded up to a round value.
  var withMargin: SimDuration {
    let wanted = microseconds / 800_000 + 1
    let round: [Int64] = [1, 2, 5, 10, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 43_200]
    return .seconds(round.first { $0 >= wanted } ?? (wanted / 86_400 + 1) * 86_400)
  }
}
