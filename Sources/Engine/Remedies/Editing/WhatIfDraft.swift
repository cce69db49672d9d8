import CouplingAnalysis
import DesignRules
import Documents
public import LabEngine
import Primitives
import ProgressGraph
import Results
import Text

/// A design with the edits that a user chose by hand. They are the ones that `headway fix` proposes.
public struct WhatIfDraft: Sendable {
  public enum Kind: CaseIterable, Sendable {
    case queue, key, retry, timeout
  }

  /// What to edit, by name, because an edit changes the identifiers of a graph.
  public enum Subject: Sendable {
    case node(String)
    case channel(String)
    case calls(from: String, to: String)
  }

  /// One step at which an edit can be made.
  public struct Target: Equatable, Sendable {
    public let kind: Kind
    /// `shop -> pay`, or `charge in pay`.
    public let name: String
    /// The value that the step has now, written or by default; nil for a queue, and for a step without a key.
    public let value: String?
    /// The value to offer for typing over.
    public let proposal: String
    fileprivate let part: Change.Part
  }

  /// Why an edit cannot be made.
  public struct Refusal: Error, Sendable {
    public let message: String
  }

  private var draft: Draft
  /// One line for each edit, in order.
  public private(set) var titles: [String] = []

  /// Nil if the design has errors, or its text cannot be edited.
  public init?(_ loaded: LoadedGraph) {
    guard let draft = Draft(loaded) else { return nil }
    self.draft = draft
  }

  public var design: LoadedGraph { draft.loaded }
  /// All edits together.
  public var edit: DesignEdit { DesignEdit(draft) }
  private var graph: Graph { draft.graph }

  // MARK: Targets

  public func targets(of kind: Kind, at subject: Subject) -> [Target] {
    let steps = steps(at: subject, takingKey: kind == .key)
    let field = kind == .key && !steps.isEmpty ? Proposer(draft, about: []).identity : ""
    return steps.map { id in
      let value = value(of: kind, at: id)
      return Target(kind: kind, name: name(of: id), value: value, proposal: value ?? field, part: graph.part(id))
    }
  }

  /// The subject's own steps if it has any that fit, else the calls to it.
  private func steps(at subject: Subject, takingKey: Bool) -> [StepID] {
    let fitting = graph.stepIDs.filter { id in
      let verb = graph[id].verb
      return graph[graph.node(of: id)].kind != .external
        && (verb.callee != nil || takingKey && (verb.ownEffect != nil || verb.output != nil))
    }
    switch subject {
    case .node(let name):
      let own = fitting.filter { owner(of: $0) == name }
      return own.isEmpty ? fitting.filter { callee(of: $0) == name } : own
    case .channel(let name): return fitting.filter { graph[$0].verb.output.map { graph[$0].name } == name }
    case .calls(let from, let to):
      let calls = fitting.filter { owner(of: $0) == from && callee(of: $0) == to }
      // A key on the call alone is of no use to a receiver that does not deduplicate, so offer its effects too.
      let handlers = calls.compactMap { graph[$0].verb.callee }
      return calls + fitting.filter { graph[$0].verb.ownEffect != nil && handlers.contains(graph[$0].handler) }
    }
  }

  private func owner(of id: StepID) -> String { graph[graph.node(of: id)].name }

  private func callee(of id: StepID) -> String? { graph[id].verb.callee.map { graph[graph[$0].node].name } }

  private func name(of id: StepID) -> String {
    let handler = owner(of: id) + (graph[graph[id].handler].name.map { ".\($0)" } ?? "")
    return graph[id].verb.ownEffect == nil ? "\(handler) -> \(graph[id].label)" : "\(graph[id].label) in \(handler)"
  }

  private func value(of kind: Kind, at id: StepID) -> String? {
    switch kind {
    case .queue: return nil
    case .key: return graph[id].verb.key.map { graph[$0] }
    case .retry: return if case .times(let count) = graph.retry(of: id) { String(count) } else { "forever" }
    case .timeout:
      guard case .call(let call) = graph[id].verb else { return nil }
      return call.timeout.finite?.written ?? "none"
    }
  }

  // MARK: Edits

  /// Returns this draft with one more edit.
  ///
  /// - Parameter typed: the new value as the user typed it; a queue takes none.
  public func making(_ target: Target, _ typed: String = "") throws(Refusal) -> WhatIfDraft {
    guard let id = graph.stepIDs.first(where: { graph.part($0) == target.part }) else {
      throw Refusal(message: "the design no longer has \(target.name)")
    }
    let (changes, title) = try changes(target, at: id, Spelling.trimmed(typed))
    guard changes.allSatisfy({ $0.isFeasible(in: graph) }) else {
      throw Refusal(message: "infrastructure files cannot express this edit; `headway import` makes a graph file")
    }
    var next = self
    next.draft = draft.making(changes)
    guard next.draft.changes.count == draft.changes.count + changes.count else {
      let loaded = draft.loading(changes.flatMap(\.operations))
      let error = loaded?.diagnostics.first { $0.severity == .error }?.message
      throw Refusal(message: error ?? (loaded == nil ? "cannot place this edit in the file" : "this changes nothing"))
    }
    next.titles.append(title)
    return next
  }

  private func changes(_ target: Target, at id: StepID, _ typed: String) throws(Refusal) -> ([Change], String) {
    let proposer = Proposer(draft, about: [])
    let (key, kind, value): (String, RemedyKind, String)
    switch target.kind {
    case .queue: return try queue(insteadOf: id, proposer)
    case .key: (key, kind, value) = ("key", .key, try Self.field(typed))
    case .retry: (key, kind, value) = ("retry", .retry, try Self.count(typed))
    case .timeout: (key, kind, value) = ("timeout", .timeouts, try Self.duration(typed))
    }
    let (change, title) = (proposer.set(key, .word(value), on: id, kind), "\(key): \(value) on \(target.name)")
    let changes = value == target.value ? [] : [change]
    // A provider ignores keys unless the file says that it accepts them.
    if target.kind == .key, case .call(let call) = graph[id].verb, graph[call.target].kind == .external,
      !graph[call.target].acceptsKeys
    {
      let accepting = proposer.set("idempotency", "true", on: call.target, .providerKeys)
      return (changes + [accepting], "\(title), which now accepts keys")
    }
    guard !changes.isEmpty else { throw Refusal(message: "\(target.name) already has \(key): \(value)") }
    return (changes, title)
  }

  private func queue(insteadOf id: StepID, _ proposer: Proposer) throws(Refusal) -> ([Change], String) {
    guard let call = proposer.coupling.wiring.calls.first(where: { $0.step == id }) else {
      throw Refusal(message: "\(name(of: id)) is not a call")
    }
    let callee = graph[call.to]
    guard callee.kind != .external else { throw Refusal(message: "\(callee.name) is external and reads no queue") }
    guard let change = proposer.rerouting(call, through: .queue) else {
      throw Refusal(message: "this handler of \(callee.name) has other callers or triggers, or its queue name is taken")
    }
    let loss = proposer.needsResult(of: call) ? " (\(owner(of: id)) no longer gets the result)" : ""
    return ([change], "a queue for \(name(of: id))\(loss)")
  }

  // MARK: Typed values

  private static func field(_ typed: String) throws(Refusal) -> String {
    guard typed.first?.isLetter == true, typed.allSatisfy({ $0.isLetter || $0.isNumber || "_-".contains($0) }) else {
      throw Refusal(message: "a key is the name of a field, such as order_id")
    }
    return typed
  }

  private static func count(_ typed: String) throws(Refusal) -> String {
    guard let count = UInt(typed).map(String.init) ?? Spelling.word(typed, among: ["forever"]) else {
      throw Refusal(message: "retries are a whole number, such as 0 or 3, or forever")
    }
    return count
  }

  private static func duration(_ typed: String) throws(Refusal) -> String {
    if Spelling.word(typed, among: ["none", "forever"]) != nil { return "none" }
    do { return try TypedDuration(typed).length.written } catch {
      throw Refusal(message: error.cause ?? "a timeout is a time with a unit, such as 500ms or 2s, or none")
    }
  }
}
