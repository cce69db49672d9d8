public import Primitives
public import ProgressGraph
package import Results

/// Faults as they stand in a file, in flow style: `{crash: pay, after: work, restart: 2s}`.
public struct FaultText: Sendable {
  package let graph: Graph

  public init(graph: Graph) { self.graph = graph }

  package func text(of fault: Fault) -> String {
    let point = point(of: fault)
    var parts: [String] =
      switch fault.kind {
      case .crash(let target, let restart, let disk):
        [name(target), point, "restart: \(restart?.written ?? "never")"]
          + (disk == .keep ? [] : ["disk: \(disk.rawValue)"])
      case .pause(let target, let length): [name(target), point, "for: \(length.written)"]
      case .down(let node, let length): [graph[node].name, point, "for: \(length.written)"]
      case .slow(let node, let amount, let length), .skew(let node, let amount, let length):
        [graph[node].name, point, "by: \(amount.written)", "for: \(length.written)"]
      case .poison(let step): [path(of: step)]
      case .partition(let left, let right, let isOneWay, let length):
        [isOneWay ? "\(end(left)) -> \(end(right))" : "[\(end(left)), \(end(right))]", point, "for: \(length.written)"]
      case .message(.delay(let delay), let link): [name(link), "by: \(delay.written)"]
      case .message(_, let link): [name(link)]
      case .deploy(let node, let grace, let changes):
        [graph[node].name, point, "grace: \(grace.written)"] + (changes.map { ["changes: \(stepName($0))"] } ?? [])
      case .hold(let target, let until, let times):
        [name(target)] + (fault.point == .at(.start) ? [] : [point]) + ["until: \(name(until, from: target))"]
          + (times == 1 ? [] : ["times: \(times)"])
      case .redrive(let channel): [graph[channel].name] + (fault.isRedriveAtRest ? [] : [point])
      }
    if let instance = fault.instance { parts[0] += "/\(instance)" }
    if fault.nth != 1 { parts.append("nth: \(fault.nth)") }
    return "{\(fault.kind.keyword): \(parts.joined(separator: ", "))}"
  }

  package func named(_ fault: Fault) -> NamedFault {
    NamedFault(text: fault.text, site: fault.kind.isHold ? nil : site(of: fault), cause: Cause(fault.kind))
  }

  package func site(of fault: Fault) -> NamedFault.Site {
    let point =
      switch fault.kind {
      case .message: "message \(fault.nth)"
      case .partition(_, _, let isOneWay, _): point(of: fault) + (isOneWay ? ", one way" : "")
      case .crash, .pause, .down, .slow, .skew, .poison, .deploy, .hold, .redrive: point(of: fault)
      }
    return NamedFault.Site(keyword: fault.kind.keyword, names: names(in: fault), point: point)
  }

  package func names(in fault: Fault) -> [String] {
    var places: [String] =
      switch fault.kind {
      case .crash(let target, _, _), .pause(let target, _): [name(target)]
      case .down(let node, _), .slow(let node, _, _), .skew(let node, _, _): [graph[node].name]
      case .deploy(let node, _, let changes): [graph[node].name] + (changes.map { [stepName($0)] } ?? [])
      case .hold(let target, let until, _): [name(target), name(until, from: target)]
      case .poison(let step): [path(of: step)]
      case .partition(let left, let right, _, _), .message(_, .link(let left, let right)):
        [end(left), name(left), end(right), name(right)]
      case .message(_, .channel(let channel)), .redrive(let channel): [graph[channel].name]
      }
    if let instance = fault.instance { places.append("\(places[0])/\(instance)") }
    switch fault.point {
    case .at: return places
    case .before(let site), .during(let site), .after(let site): return places + [name(site)]
    }
  }

  /// What a hold waits for. A step of another node has that node's name in front.
  private func name(_ until: StepID?, from target: FaultTarget) -> String {
    guard let until else { return "work" }
    return target == .node(graph[graph[until].handler].node) ? stepName(until) : path(of: until)
  }

  private func name(_ link: FaultLink) -> String {
    switch link {
    case .link(let from, let to): "\(end(from)) -> \(end(to))"
    case .channel(let channel): graph[channel].name
    }
  }

  private func point(of fault: Fault) -> String {
    switch fault.point {
    case .at(let instant): instant == .start ? "at: 0s" : "at: \((instant - .start).written)"
    case .before(let site): "before: \(name(site))"
    case .during(let site): "during: \(name(site))"
    case .after(let site): "after: \(name(site))"
    }
  }

  public func name(_ target: FaultTarget) -> String {
    switch target {
    case .node(let node): graph[node].name
    case .logReplica(let channel, let number): "\(graph[channel].name)/log/\(number)"
    case .journalReplica(let node, let number): "\(graph[node].name)/journal/\(number)"
    case .channel(let channel): "\(graph[channel].name)/broker"
    }
  }

  /// An end of a link. A channel goes by its own name, unless a node has that too.
  public func end(_ target: FaultTarget) -> String {
    guard case .channel(let id) = target, graph[id].kind == .table || graph.node(named: graph[id].name) == nil
    else { return name(target) }
    return graph[id].name
  }

  private func name(_ site: FaultPoint.Site) -> String {
    switch site {
    case .work: "work"
    case .checkpoint: "checkpoint"
    case .step(let step): stepName(step)
    }
  }

  /// `node/step`.
  public func path(of step: StepID) -> String { "\(graph[graph[graph[step].handler].node].name)/\(stepName(step))" }

  /// `step`, or `handler/step` where another handler of the node has a step of that name.
  public func stepName(_ id: StepID) -> String {
    let step = graph[id]
    let node = graph[graph[step.handler].node]
    // Most nodes have one handler, and a large graph has tens of thousands of steps to ask about.
    let isAmbiguous =
      node.handlers.count > 1
      && graph.steps.contains { other in
        other.label == step.label && other.handler != step.handler && node.handlers.contains(other.handler)
      }
    guard isAmbiguous, let handler = graph[step.handler].name else { return step.label }
    return "\(handler)/\(step.label)"
  }
}

/// What somebody wrote, with machines called as they are today: 0.1.0 called a broker `orders/front`.
public func withCurrentNames(_ written: String) -> String { written.replacing(/\/front\b/, with: "/broker") }
