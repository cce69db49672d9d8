import CouplingAnalysis
import DesignRules
import Documents
import Observing
import Primitives
import ProgressGraph
import Properties
import Results

/// The code, the place and the words of each deviation.
struct DeviationWords {
  private let design: ObservedDesign
  private let names: SpanNames
  /// The unknown services that a finding on an edge names already.
  private(set) var connectedServices: Set<UInt32> = []

  init(_ analysis: SpanAnalysis) {
    (design, names) = (analysis.design, analysis.tally.names)
    for case .unknownEdge(let from, let to) in analysis.tally.deviations {
      for case .service(let name) in [from, to] { connectedServices.insert(name) }
    }
  }

  private var graph: Graph { design.graph }

  /// What happened, for something that the design lacks.
  func clause(_ deviation: Deviation) -> String {
    if case .unknownAccess(let node, let table, let isWrite) = deviation {
      return "`\(graph[node].name)` \(isWrite ? "writes" : "reads") \(table == 0 ? "a database" : "`\(names[table])`")"
    }
    guard case .unknownEdge(let from, let to) = deviation else { return "a service does work" }
    if from.isChannel { return "`\(name(of: to))` reads `\(name(of: from))`" }
    return "`\(name(of: from))` \(to.isChannel ? "sends to" : "calls") `\(name(of: to))`"
  }

  /// Nil for what is no finding.
  func finding(on deviation: Deviation, extent: (seen: Int, allowed: Int)) -> Finding? {
    let (seen, allowed) = extent
    let (length, limit) = (Self.time(seen), SimDuration.microseconds(Int64(allowed)).words)
    switch deviation {
    case .unknownService(let service): return unknown(service: names[service])
    case .unknownEdge(let from, let to): return unknown(edge: deviation, from, to)
    case .unknownAccess(let node, let table, let isWrite):
      return Finding(
        graph[node].name, clause(deviation) + ", which the design lacks", at: .node(node), names: [names[table]],
        code: "HW601", grade: isWrite ? .error : .warning, fix: "add the step, or name or ignore its span under `spans`"
      )
    case .tooOften(let step):
      return on(
        step, "HW601", "ran `\(label(step))` \(seen) times in one attempt, and the design allows \(allowed)", "each")
    case .wrongOrder(let step, let other):
      var finding = on(step, "HW603", "ran `\(label(step))` before `\(label(other))`", nil)
      finding.related = [.init(.step(other), "the design has this first")]
      finding.names.append(label(other))
      return finding
    case .earlyAck(let node): return on(node, "HW603", "acknowledged a message before its work ended", "ack")
    case .earlySend(let step):
      return on(step, "HW603", "sent to `\(label(step))` before its transaction committed", nil)
    case .tooManyAttempts(let step):
      let verb = graph[step].verb.callee == nil ? "at" : "to call"
      return on(
        step, "HW604", "made \(seen) attempts \(verb) `\(label(step))`, and the design allows \(allowed)", "retry")
    case .tooManyDeliveries(let node, let channel):
      let message = "delivered a message \(seen) times to `\(graph[node].name)`, and the design allows \(allowed)"
      return on(channel, at: node, "HW604", message, "max_deliveries")
    case .lateTimeout(let step):
      return on(step, "HW604", "waited \(length) for `\(label(step))`, beyond its timeout of \(limit)", "timeout")
    case .earlyTimeout(let step):
      var finding = on(
        step, "HW604", "gave up on `\(label(step))` after \(length), before its timeout of \(limit)", "timeout")
      (finding.grade, finding.names) = (.warning, finding.names + ["early"])
      return finding
    case .changedKey(let step): return on(step, "HW604", "retried `\(label(step))` with another key", "key")
    case .pastDeadline(let step, let owner):
      return on(owner, "HW604", "was at `\(label(step))` after \(length), beyond its deadline of \(limit)", "within")
    case .twoAnswers(let step, let other):
      return on(step, "HW601", "ran both `\(label(other))` and `\(label(step))`, which follow different answers", nil)
    case .forbidden(let name, let step): return forbidden(graph[name], at: step)
    case .heldTooLong(let node, let channel):
      let message = "lets a consumer hold a message for \(limit), and `\(graph[node].name)` took \(length)"
      return on(channel, at: node, "HW605", message, graph[channel].maxHold == nil ? "lease" : "max_hold")
    case .ranTooLong(let node):
      return on(node, "HW605", "ran for \(length), and the design allows \(limit)", "max_runtime")
    case .tooConcurrent(let node):
      return on(node, "HW605", "ran \(seen) attempts at once, and the design allows \(allowed)", "concurrency")
    case .anomaly(let code, let subject, let handler, let step): return anomaly(code, subject, handler, step, extent)
    case .askedAgain, .retriedAfterFailure, .inBatch, .outsideDelivery, .hiddenWork, .unknownStatement, .unnamedSend,
      .overdue, .secondStart, .withoutKey, .openWithSeveralKeys:
      return nil
    }
  }

  private static func time(_ microseconds: Int) -> String {
    let unit = microseconds < 10_000_000 ? 1_000 : 1_000_000
    return SimDuration.microseconds(Int64(microseconds / unit * unit)).words
  }

  private func label(_ step: StepID) -> String { graph[step].label }

  /// The key is among the names, so that a baseline tells two findings on one step apart.
  private func finding(_ subject: String, _ code: String, _ text: String, _ place: DesignRules.Place, _ key: String?)
    -> Finding
  {
    Finding(
      subject, "`\(subject)` \(text)", at: place, names: [key].compactMap(\.self), code: code,
      grade: code == "HW605" ? .warning : .error,
      fix: "fix the system, or change \(key.map { "`\($0)`" } ?? "the steps") in the design and check it again")
  }

  private func on(_ step: StepID, _ code: String, _ text: String, _ key: String?) -> Finding {
    var finding = finding(graph[design[step].node].name, code, text, .step(step, key: key), key)
    finding.names.append(label(step))
    return finding
  }

  private func on(_ node: NodeID, _ code: String, _ text: String, _ key: String) -> Finding {
    finding(graph[node].name, code, text, .node(node, key: key), key)
  }

  private func on(_ channel: ChannelID, at node: NodeID, _ code: String, _ text: String, _ key: String) -> Finding {
    var finding = finding(graph[channel].name, code, text, .channel(channel, key: key), key)
    finding.names.append(graph[node].name)
    return finding
  }

  // MARK: What the design lacks

  private func unknown(service: String) -> Finding {
    Finding(
      service, "the service `\(service)` is no node of the design", at: .text(.fileStart), code: "HW601",
      grade: .warning, fix: "add it, or name or ignore `{service.name: \(FlowText.scalar(service))}` under `spans`")
  }

  private func unknown(edge: Deviation, _ from: Deviation.Party, _ to: Deviation.Party) -> Finding {
    let (own, other) = from.place == nil || from.isChannel && to.place != nil ? (to, from) : (from, to)
    // `*` stands for a name that may not be printed, such as an IP address, and would match every span.
    let selector = other.attribute.map {
      name(of: other) == "*"
        ? ", or name or ignore it by its `\($0)` under `spans`"
        : ", or name or ignore `{\($0): \(FlowText.scalar(name(of: other)))}` under `spans`"
    }
    return Finding(
      name(of: own), clause(edge) + ", which the design lacks", at: own.place ?? .text(.fileStart),
      names: [name(of: other)], code: "HW601", grade: .error, fix: "add it to the design" + (selector ?? ""))
  }

  private func name(of party: Deviation.Party) -> String {
    switch party {
    case .node(let node): graph[node].name
    case .channel(let channel): graph[channel].name
    case .service(let name), .address(let name), .peer(let name), .destination(let name): names[name]
    }
  }

  // MARK: Anomalies

  private func anomaly(
    _ code: AnomalyCode, _ subject: AnomalySubject, _ handler: HandlerID?, _ step: StepID?,
    _ extent: (seen: Int, allowed: Int)
  ) -> Finding {
    let (name, worker) = (subject.name(in: graph), handler.map { graph[graph[$0].node].name })
    let (who, missing) = ("`\(worker ?? name)`", step.map { "`\(label($0))`" })
    let message =
      switch code {
      case .dup: repetition(of: subject, by: who, extent)
      case .orphan: "\(who) failed although an effect below it succeeded,"
      case .parked: "a message of `\(name)` went to the dead letters"
      case .ooo: "\(who) finished a newer message with the same key first,"
      case .stuck: "\(who) never finished a message of `\(name)`"
      case .lost: missing.map { "\(who) accepted work and never did \($0)" } ?? "\(who) skipped a message of `\(name)`"
      case .partial: "\(who) did a part of its work, but not \(missing ?? "the rest"),"
      case .saga: handler == nil ? "only a part of `\(name)` happened" : "\(who) failed and left effects behind"
      case .diverge: handler == nil ? "several of `\(name)` happened" : "\(who) took two branches of one decision"
      case .stale, .state, .overload: preconditionFailure("spans do not show \(code)")
      }
    let place: DesignRules.Place =
      switch subject {
      case .node(let node): .node(node)
      case .channel(let channel): .channel(channel)
      case .group(let position): .path(["expect", "all_or_none", String(position)])
      case .exclusion(let position): .path(["expect", "exclusive", String(position)])
      case .effect, .row, .implication: .path(["expect"])
      }
    return Finding(
      name, message, at: step.map { .step($0) } ?? place, names: [worker, step.map(label)].compactMap(\.self),
      code: code.rawValue, fix: "`headway fix` finds remedies for the design")
  }

  private func forbidden(_ name: String, at step: StepID) -> Finding {
    Finding(
      name, "`\(name)` happened, although `never` forbids it", at: .step(step), names: [graph[design[step].node].name],
      code: AnomalyCode.state.rawValue, grade: .error, fix: "fix the system, or remove the effect from `never`")
  }

  private func repetition(of subject: AnomalySubject, by who: String, _ extent: (seen: Int, allowed: Int)) -> String {
    let times =
      (extent.seen == 2 ? "twice" : "up to \(extent.seen) times")
      + (extent.allowed > 1 ? ", not \(extent.allowed)," : "")
    if case .channel = subject { return "\(who) sent to `\(subject.name(in: graph))` \(times)" }
    if case .node = subject { return "`\(subject.name(in: graph))` did the work of \(who) \(times)" }
    return "`\(subject.name(in: graph))` happened \(times)"
  }
}

extension Deviation.Party {
  fileprivate var isChannel: Bool {
    switch self {
    case .channel, .destination: true
    case .node, .service, .address, .peer: false
    }
  }

  fileprivate var place: DesignRules.Place? {
    switch self {
    case .node(let node): .node(node)
    case .channel(let channel): .channel(channel)
    case .service, .address, .peer, .destination: nil
    }
  }

  /// By which a selector finds it.
  fileprivate var attribute: String? {
    switch self {
    case .node, .channel: nil
    case .service: "service.name"
    case .address: "server.address"
    case .peer: "service.peer.name"
    case .destination: "messaging.destination.name"
    }
  }
}
