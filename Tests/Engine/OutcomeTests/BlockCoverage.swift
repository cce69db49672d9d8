import MachineContract
import Primitives
import ProgressGraph

/// Counts in which places designs have blocks, answers and deadlines, or runs have used them.
struct BlockCoverage {
  enum Feature: CaseIterable {
    case namedReply, waitMap, outside, condition, catching, activity, blockDeadline, callDeadline, retryableFail
  }

  /// The list of steps that a step is in.
  enum Container: CaseIterable {
    case transaction, choice, loop, rowBranch, parallel, each, undo, replyArm, signalArm
    case waitFallback, callFallback, blockFallback, condition, catching, activity, deadline
  }

  enum Work: CaseIterable { case plain, transactional, durable, temporal, langGraph }

  private static let policies: [BusyPolicy] = [.join, .refuse, .replace]

  /// By names such as `activity in undo`.
  private(set) var counts: [String: Int] = [:]

  var missingFeatures: [Feature] { Feature.allCases.filter { counts["\($0)"] == nil } }

  var missingPlaces: [String] {
    let works = Work.allCases.map { "\($0)" }
    let places = works + Container.allCases.map { "\($0)" }
    let ofSteps = Feature.allCases.flatMap { feature in places.map { "\(feature) in \($0)" } }
    let ofNodes = Self.policies.flatMap { policy in works.map { "\(policy) in \($0)" } }
    // A second `when` would repeat or contradict the first.
    return (ofSteps + ofNodes).filter { counts[$0] == nil && $0 != "condition in condition" }
  }

  /// Counts what the design has.
  mutating func add(_ graph: Graph) {
    for step in graph.stepIDs { add(Feature.allCases, at: step, in: graph) }
    for node in graph.nodes { addSecondStart(at: node) }
  }

  /// Counts what took effect: a block has caught an error or retried, a deadline has passed, an answer has branched.
  mutating func add(_ trace: RunTrace) {
    let graph = trace.design.graph
    for case .observed(.work(let event), _, _) in trace.entries {
      switch event {
      case .control(_, let step, .branched): add([.namedReply, .waitMap, .outside], at: step, in: graph)
      case .control(_, let step, .caught): add([.catching], at: step, in: graph)
      case .control(_, let step, .deadlinePassed): add([.blockDeadline, .callDeadline], at: step, in: graph)
      case .retrying(_, let step, _): add([.activity], at: step, in: graph)
      case .began(_, let step):
        add([.retryableFail], at: step, in: graph)
        for block in graph.bodies(around: step) { add([.condition], at: block, in: graph) }
      case .secondStart(let unit, _): addSecondStart(at: graph[unit.node])
      default: break
      }
    }
  }

  private mutating func addSecondStart(at node: Node) {
    counts["\(node.busy) in \(Self.work(of: node))", default: 0] += 1
  }

  private mutating func add(_ features: [Feature], at step: StepID, in graph: Graph) {
    for feature in features where Self.has(feature, graph[step]) {
      counts["\(feature)", default: 0] += 1
      counts["\(feature) in \(Self.work(of: graph[graph[graph[step].handler].node]))", default: 0] += 1
      for block in graph.blocks(around: step) {
        for container in Self.containers(block.kind, of: graph[block.owner]) {
          counts["\(feature) in \(container)", default: 0] += 1
        }
      }
    }
  }

  private static func has(_ feature: Feature, _ step: Step) -> Bool {
    let verb = step.verb
    return switch feature {
    case .namedReply: verb.callee != nil && !verb.arms.isEmpty
    case .waitMap: verb.awaitedSignals.count > 1 && !verb.waitsForOutside
    case .outside: verb.waitsForOutside
    case .condition: verb.isBlock && step.when != nil
    case .catching: verb.isBlock && verb.onError != .fail
    case .activity: verb.isActivity
    case .blockDeadline: verb.isBlock && step.within != nil
    case .callDeadline: verb.callee != nil && step.within != nil
    case .retryableFail: if case .fail(_, let isRetryable) = verb { isRetryable } else { false }
    }
  }

  private static func containers(_ kind: Block.Kind, of owner: Step) -> [Container] {
    let verb = owner.verb
    switch kind {
    case .transaction: return [.transaction]
    case .compensation: return [.undo]
    case .strand: return [verb.iterations == nil ? .parallel : .each]
    case .fallback: return [verb.isBlock ? .blockFallback : verb.callee == nil ? .waitFallback : .callFallback]
    case .alternative:
      if !verb.arms.isEmpty { return [verb.callee == nil ? .signalArm : .replyArm] }
      return [owner.row != nil ? .rowBranch : verb.iterations == nil ? .choice : .loop]
    case .body:
      let all: [(Feature, Container)] = [
        (.condition, .condition), (.catching, .catching), (.activity, .activity), (.blockDeadline, .deadline),
      ]
      return all.filter { has($0.0, owner) }.map(\.1)
    }
  }

  private static func work(of node: Node) -> Work {
    guard node.work == .durable else { return node.work == .transactional ? .transactional : .plain }
    return node.attemptKeeper == .server ? .temporal : node.takeover == .forever ? .langGraph : .durable
  }
}
