import Primitives
import ProgressGraph

/// Accepts the findings whose whole risk the design already lists under `tolerate`.
///
/// Only runs can tell which faults a finding needs, and which effects half-done work lacks. So the check applies the
/// entries with `under`, and those that cover an anomaly of another code.
struct Tolerances {
  private let design: Design
  private let flow: Arcs
  private let sources: Arcs
  private var graph: Graph { design.graph }
  private var index: GraphIndex { design.index }

  /// Nil for a design without tolerances.
  init?(_ design: Design) {
    guard !design.graph.expectations.tolerate.isEmpty else { return nil }
    self.design = design
    flow = design.index.flow()
    sources = flow.reversed
  }

  /// The reason of a tolerance, if every anomaly that the finding predicts is tolerated wherever it can occur.
  func reason(toAccept finding: Finding) -> String? {
    guard let guide = RuleBook.guide(to: finding.code), guide.cause != nil else { return nil }
    let reasons = (finding.anomalies ?? guide.anomalies).map { reason(toAccept: $0, of: finding) }
    return reasons.contains(nil) ? nil : reasons.first ?? nil
  }

  /// The reason of a tolerance that names the step's effect or the work that it belongs to.
  func reason(toAccept code: AnomalyCode, at step: StepID) -> String? {
    entries(for: code).first { entry in
      guard let name = entry.subject.map({ graph[$0] }) else { return false }
      return design.names(of: step).contains(name) || covers(name, graph[step].handler)
    }?.because
  }

  private func entries(for code: AnomalyCode) -> [Expectations.Tolerance] {
    graph.expectations.tolerate.filter { $0.anomaly == code && $0.under.isEmpty }
  }

  private func reason(toAccept code: AnomalyCode, of finding: Finding) -> String? {
    let entries = entries(for: code)
    guard !entries.isEmpty else { return nil }
    let handlers = handlers(of: finding)
    let whole = entries.first { entry in
      guard let name = entry.subject.map({ graph[$0] }) else { return true }
      return name == finding.subject || !handlers.isEmpty && handlers.allSatisfy { covers(name, $0) }
    }
    if let whole { return whole.because }
    // An external repeats an effect for its caller.
    if code == .dup, case .step(let step, _) = finding.place, let callee = graph[step].verb.callee,
      design.node(of: callee).kind == .external, let reason = reason(toAccept: code, at: step)
    {
      return reason
    }
    let reasons = effects(of: finding, from: handlers).map { reason(toAccept: code, at: $0) }
    return reasons.contains(nil) ? nil : reasons.first ?? nil
  }

  /// True if the name is that of the handler or its node, or of a channel from which all of the handler's work comes.
  private func covers(_ name: String, _ handler: HandlerID) -> Bool {
    if design.node(of: handler).name == name || graph.title(of: handler) == name { return true }
    guard let channel = index.channel(named: name) else { return false }
    let downstream = Set(flow.reached(from: [index.vertex(of: channel)]))
    var waiting = [handler.index]
    var seen: Set = [handler.index, index.vertex(of: channel)]
    // Walk back from the handler: every way has to end at the channel.
    while let vertex = waiting.popLast() {
      let startsItself = vertex < graph.handlers.count && graph.handlers[vertex].startsItself
      guard downstream.contains(vertex), !startsItself else { return false }
      waiting += sources[vertex].filter { seen.insert($0).inserted }
    }
    return true
  }

  /// The handlers of the finding's subject whose work is at risk.
  private func handlers(of finding: Finding) -> [HandlerID] {
    guard let node = index.node(named: finding.subject) else {
      return index.channel(named: finding.subject).map(index.recipients(of:)) ?? []
    }
    guard case .step(let step, _) = finding.place else { return graph[node].handlers }
    let own = ([graph[step].handler] + index.receivers(of: step)).first { graph[$0].node == node }
    return own.map { [$0] } ?? graph[node].handlers
  }

  /// The effects that the finding names, or else all that these handlers lead to.
  private func effects(of finding: Finding, from handlers: [HandlerID]) -> [StepID] {
    let all = effects(from: handlers)
    let named = all.filter { design.names(of: $0).contains(where: finding.names.contains) }
    return named.isEmpty ? all : named
  }

  private func effects(from handlers: [HandlerID]) -> [StepID] {
    let reached = Set(flow.reached(from: handlers.map(\.index)))
    return graph.stepIDs.filter { reached.contains(graph[$0].handler.index) && isEffect($0) }
  }

  /// A call or a message stands for the work of its receivers, if the design does not describe that.
  private func isEffect(_ step: StepID) -> Bool {
    design.bearsWork(step) && index.receivers(of: step).allSatisfy { graph[$0].steps.isEmpty }
  }
}
