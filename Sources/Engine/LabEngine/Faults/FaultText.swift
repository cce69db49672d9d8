import Documents
public import Primitives
public import ProgressGraph
package import Results

/// Faults as they stand in a file, in flow style: `{crash: pay, after: work, restart: 2s}`.
public struct FaultText: Sendable {
  package let graph: Graph

  public init(graph: Graph) { self.graph = graph }

  /// A search names every fault that it offers, so this builds no `YamlValue`. No key needs quotes.
  package func text(of fault: Fault) -> String {
    var text = "{"
    for (position, entry) in entries(of: fault).enumerated() {
      if position > 0 { text += ", " }
      text += entry.key
      text += ": "
      text += Self.text(ofValues: entry.values)
    }
    text += "}"
    return text
  }

  private static func text(ofValues values: [String]) -> String {
    values.count == 1 ? quoted(values[0]) : "[\(values.map(quoted).joined(separator: ", "))]"
  }

  /// A name as it has to stand in a fault, with quotes if it needs them.
  public static func quoted(_ name: String) -> String { FlowText.scalar(name) }

  private func entries(of fault: Fault) -> [NamedFault.Entry] {
    func entry(_ key: String, _ value: String?) -> NamedFault.Entry? { value.map { .init(key, [$0]) } }
    let point = point(of: fault)
    let jitter = entry("jitter", fault.shortensBackoffs ? "unlucky" : nil)
    let rest: [NamedFault.Entry?] =
      switch fault.kind {
      case .crash(_, let restart, let disk):
        [
          point, jitter, entry("restart", restart?.exact ?? "never"),
          entry("disk", disk == .keep ? nil : disk.rawValue),
        ]
      case .pause(_, let length), .down(_, let length), .partition(_, _, _, let length):
        [point, jitter, entry("for", length.exact)]
      case .slow(_, let amount, let length), .skew(_, let amount, let length):
        [point, entry("by", amount.exact), entry("for", length.exact)]
      case .message(.delay(let delay), _): [entry("by", delay.exact)]
      case .message, .poison, .lostResult: []
      case .deploy(_, let grace, let changes):
        [point, entry("grace", grace.exact), entry("changes", changes.map(stepName))]
      case .hold(_, _, _, let length?): [fault.point == .at(.start) ? nil : point, entry("for", length.exact)]
      case .hold(let target, let until, let times, nil):
        [
          fault.point == .at(.start) ? nil : point, entry("until", name(until, from: target)),
          entry("times", times == 1 ? nil : "\(times)"),
        ]
      case .redrive: [fault.isRedriveAtRest ? nil : point]
      }
    var targets = targets(of: fault.kind)
    if let instance = fault.instance { targets[0] += "/\(instance)" }
    var entries: [NamedFault.Entry] = []
    entries.reserveCapacity(rest.count + 2)
    entries.append(NamedFault.Entry(fault.kind.keyword.rawValue, targets))
    for case let entry? in rest { entries.append(entry) }
    if fault.nth != 1 { entries.append(NamedFault.Entry("nth", ["\(fault.nth)"])) }
    return entries
  }

  /// The value of the fault's keyword.
  package func target(of kind: FaultKind) -> String { Self.text(ofValues: targets(of: kind)) }

  /// One, or the two sides of a partition.
  private func targets(of kind: FaultKind) -> [String] {
    switch kind {
    case .crash(let target, _, _), .pause(let target, _), .hold(let target, _, _, _): [name(target)]
    case .down(let node, _), .slow(let node, _, _), .skew(let node, _, _), .deploy(let node, _, _): [graph[node].name]
    case .poison(let step), .lostResult(let step): [path(of: step)]
    case .partition(let left, let right, let isOneWay, _):
      isOneWay ? [name(.link(from: left, to: right))] : [end(left), end(right)]
    case .message(_, let link): [name(link)]
    case .redrive(let channel): [graph[channel].name]
    }
  }

  /// A fault that a search has made may have no text yet.
  package func named(_ fault: Fault) -> NamedFault {
    NamedFault(
      text: fault.text.isEmpty ? text(of: fault) : fault.text, entries: entries(of: fault),
      site: fault.kind.isHold ? nil : site(of: fault),
      cause: Cause(fault.kind))
  }

  package func site(of fault: Fault) -> NamedFault.Site {
    let entry = point(of: fault)
    var point = fault.kind.keyword.target == .messages ? "message \(fault.nth)" : "\(entry.key): \(entry.values[0])"
    if case .partition(_, _, oneWay: true, _) = fault.kind { point += ", one way" }
    return NamedFault.Site(keyword: fault.kind.keyword, names: names(in: fault), point: point)
  }

  package func names(in fault: Fault) -> [String] {
    var places: [String] =
      switch fault.kind {
      case .crash(let target, _, _), .pause(let target, _): [name(target)]
      case .down(let node, _), .slow(let node, _, _), .skew(let node, _, _): [graph[node].name]
      case .deploy(let node, _, let changes): [graph[node].name] + (changes.map { [stepName($0)] } ?? [])
      case .hold(let target, let until, _, _): [name(target), name(until, from: target)]
      case .poison(let step), .lostResult(let step): [path(of: step)]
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
    let isOwn = target == .node(graph[graph[until].handler].node)
    return isOwn && graph[until].label != "work" ? stepName(until) : path(of: until)
  }

  private func name(_ link: FaultLink) -> String {
    switch link {
    case .link(let from, let to): "\(end(from)) -> \(end(to))"
    case .channel(let channel): graph[channel].name
    }
  }

  private func point(of fault: Fault) -> NamedFault.Entry {
    switch fault.point {
    case .at(let instant): .init("at", [text(of: instant)])
    case .before(let site): .init("before", [name(site, in: fault.kind)])
    case .during(let site): .init("during", [name(site, in: fault.kind)])
    case .after(let site): .init("after", [name(site, in: fault.kind)])
    }
  }

  private func text(of instant: SimInstant) -> String {
    let (milliseconds, rest) = instant.microseconds.quotientAndRemainder(dividingBy: 1_000)
    guard rest == 0 else { return "\(milliseconds).\(String(1_000 + rest).dropFirst())ms" }
    return instant == .start ? "0s" : (instant - .start).written
  }

  /// With its node in front, where the reader would take the bare name for something else.
  private func name(_ site: FaultPoint.Site, in kind: FaultKind) -> String {
    func isTarget(_ node: NodeID) -> Bool { kind.targets.map(\.place) == [.node(node)] }
    switch site {
    case .work: return name(site)
    case .checkpoint(let job): return isTarget(job) ? name(site) : "\(graph[job].name)/checkpoint"
    case .step(let step):
      let label = graph[step].label
      let isClear = isTarget(graph[graph[step].handler].node) || graph.steps.count { $0.label == label } == 1
      return isClear && label != "work" ? name(site) : path(of: step)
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

extension YamlValue {
  init(_ entries: [NamedFault.Entry]) {
    self = .map(
      entries.map { entry in
        let words = entry.values.map(YamlValue.word)
        return Entry(key: entry.key, value: words.count == 1 ? words[0] : .list(words))
      })
  }
}

/// What somebody wrote, with machines called as they are today: 0.1.0 called a broker `orders/front`.
public func withCurrentNames(_ written: String) -> String { written.replacing(/\/front\b/, with: "/broker") }
