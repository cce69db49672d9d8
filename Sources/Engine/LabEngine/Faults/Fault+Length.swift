package import Primitives
public import ProgressGraph
package import Properties

extension Fault {
  /// The fault's duration; nil if it is instantaneous or never ends.
  package var length: SimDuration? {
    get {
      switch kind {
      case .pause(_, let length), .down(_, let length), .slow(_, _, let length), .partition(_, _, _, let length),
        .message(.delay(let length), _):
        length
      case .crash(_, let restart, _): restart
      case .poison, .skew, .message(.drop, _), .message(.duplicate, _), .message(.reorder, _), .deploy, .hold, .redrive:
        nil
      }
    }
    set {
      guard let newValue else { return }
      switch kind {
      case .pause(let target, _): kind = .pause(target, for: newValue)
      case .down(let node, _): kind = .down(node, for: newValue)
      case .slow(let node, let delay, _): kind = .slow(node, by: delay, for: newValue)
      case .partition(let left, let right, let isOneWay, _):
        kind = .partition(left, right, oneWay: isOneWay, for: newValue)
      case .message(.delay, let link): kind = .message(.delay(by: newValue), link)
      case .crash(let target, _, let disk): kind = .crash(target, restart: newValue, disk: disk)
      case .poison, .skew, .message(.drop, _), .message(.duplicate, _), .message(.reorder, _), .deploy, .hold, .redrive:
        break
      }
    }
  }
}

extension RunFacts {
  /// - Parameter missing: the ids of the messages and invocations that no log holds any more.
  package init(of faults: [Fault], in graph: Graph, missing: Set<UInt64>) {
    let outage = faults.map { $0.outage(in: graph) }.max() ?? .zero
    self.init(
      neverHeals: faults.contains(where: \.kind.isPoison) || outage == .forever, outage: outage, missing: missing)
    isFaultless = faults.allSatisfy { $0.kind.isHold || $0.kind.isRedrive }
    let limits = graph.expectations.ridesOut
    ridesOut = limits.indices.filter { limits[$0].applies(to: faults.map(\.kind)) }
    conditions = graph.toleratedConditions(of: faults)
  }
}

extension Fault {
  /// How long this fault can delay work. Zero if other instances take over, which they do not from a slow instance.
  fileprivate func outage(in graph: Graph) -> SimDuration {
    switch kind {
    case .slow(_, let amount, let length), .skew(_, let amount, let length): amount + length
    case .crash(.node(let node), let restart, _) where instance != nil && graph[node].instances > 1:
      graph[node].machineCount == 1 ? min(restart ?? .forever, graph[node].takeover) : .zero
    case .pause(.node(let node), let length), .down(let node, let length):
      instance != nil && graph[node].instances > 1 ? .zero : length
    case .crash(_, let restart, _): restart ?? .forever
    case .deploy(let node, let grace, _): graph[node].machineCount > 1 ? .zero : grace + .seconds(1)
    case .pause, .partition, .message, .poison, .hold, .redrive: length ?? .zero
    }
  }
}

extension Graph {
  /// The conditions of a run with these faults that some tolerance names. Runs that differ in them are judged apart,
  /// so a search must not take one for the other.
  package func toleratedConditions(of faults: [Fault]) -> [FaultCondition] {
    guard expectations.toleratesByFault else { return [] }
    return FaultCondition.all(of: faults.map(\.kind)).filter { condition in
      expectations.tolerate.contains { $0.under.contains(condition) }
    }
  }
}

extension FaultKind {
  /// The key that a file writes it with.
  public var keyword: String { isHold ? "hold" : condition?.rawValue ?? "redrive" }
}
