import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Text

/// The edits that a user can make at one node, channel or call. Each ends in `Change`s, as a remedy does.
public struct DesignEditor: Sendable, ChangeSource {
  public enum Action: CaseIterable, Sendable {
    case add, connect, rename, delete, options, expect, protect, queue, key, retry, timeout
  }

  /// By name, because an edit changes the identifiers of a graph.
  public enum Subject: Equatable, Sendable {
    case node(String)
    case channel(String)
    case calls(from: String, to: String)
  }

  let base: WhatIfDraft
  let subject: Subject
  let index: GraphIndex

  /// Trying a choice in advance loads the design, so this bounds choices times steps. Beyond it, keys would wait.
  private static let mostProbing = 4_000

  public init(_ base: WhatIfDraft, at subject: Subject) {
    (self.base, self.subject, index) = (base, subject, GraphIndex(base.draft.graph))
  }

  var draft: Draft { base.draft }

  public func dialog(_ action: Action) -> EditDialog {
    switch action {
    case .add: additions
    case .connect: connections
    case .rename: renamings
    case .delete: deletions
    case .options: options
    case .expect: expectations
    case .protect: protections
    case .queue: queues
    case .key, .retry, .timeout: stepSettings(action)
    }
  }

  /// True unless the action is known to lead to no edit. It runs at each move of the selection, so it tries less.
  public func offers(_ action: Action) -> Bool {
    graph.steps.count * 50 > Self.mostProbing || dialog(action).isPossible
  }

  /// The choices that lead to an edit.
  public func offered(_ choices: [EditDialog.Choice]) -> [EditDialog.Choice] {
    choices.count * graph.steps.count > Self.mostProbing ? choices : choices.filter { $0.next().isPossible }
  }

  // MARK: The subject

  var node: NodeID? { if case .node(let name) = subject { index.node(named: name) } else { nil } }
  var channel: ChannelID? { if case .channel(let name) = subject { index.channel(named: name) } else { nil } }

  /// The steps of a node, the messages to a channel, or the calls of an edge.
  var steps: [StepID] {
    switch subject {
    case .node(let name): graph.stepIDs.filter { owner(of: $0) == name }
    case .channel: channel.map(index.publishers) ?? []
    case .calls(let from, let to): graph.stepIDs.filter { owner(of: $0) == from && callee(of: $0) == to }
    }
  }

  func owner(of id: StepID) -> String { graph[graph.node(of: id)].name }

  func callee(of id: StepID) -> String? { graph[id].verb.remoteCallee.map { graph[graph[$0].node].name } }

  func name(of id: HandlerID) -> String { graph.title(of: id) }

  /// `shop -> pay`, or `charge in pay`.
  func name(of id: StepID) -> String {
    let (handler, step) = (name(of: graph[id].handler), graph[id])
    return step.verb.remoteCallee != nil || step.verb.output != nil
      ? "\(handler) -> \(step.label)" : "\(step.label) in \(handler)"
  }

  // MARK: Parts of a dialog

  typealias Choice = EditDialog.Choice
  typealias Operation = Change.Operation

  func edit(_ title: String, _ operations: [Operation], as kind: RemedyKind = .structure, naming name: String? = nil)
    -> EditDialog
  {
    base.making([Change(kind, title, operations)], title, naming: name)
  }

  /// Asks for the name of a new node or channel.
  func askName(_ label: String, like stem: String, next: @escaping @Sendable (String) -> EditDialog) -> EditDialog {
    let proposal = freeName(like: stem)
    return .question(
      .init(label, proposal: proposal, sample: proposal) { name in
        isTaken(name) ? .refused("the design already has `\(clipped(name))`") : next(name)
      })
  }

  /// Asks for a new node's name, and for what an external does: without an effect, nothing forbids calling it twice.
  func askNode(_ kind: NodeKind, next: @escaping @Sendable (String, [Operation]) -> EditDialog) -> EditDialog {
    askName("name of the \(kind.rawValue)", like: kind.rawValue) { name in
      guard kind == .external else { return next(name, [declaring(name, kind)]) }
      @Sendable func doing(_ step: YamlValue) -> [Operation] {
        [.set(["nodes", name], to: ["kind": "external", "do": [step]])]
      }
      let sample = freeName(like: "charge")
      let acts = Choice("an effect that must not repeat", detail: "such as a charge or an email") {
        .question(
          .init("name of the effect", proposal: sample, sample: sample) {
            next(name, doing(["effect": .string($0)]) + expectingOnce($0))
          })
      }
      let answers = Choice("it only answers", detail: "such as a price or a tax rate; a repeat does no harm") {
        next(name, doing(["compute": "answer"]))
      }
      return .menu("What does \(name) do?", [acts, answers])
    }
  }

  func freeName(like stem: String) -> String { index.freeName(like: stem) }

  func isTaken(_ name: String) -> Bool { index.isTaken(name) }

  /// Asks which handler is meant, if the node has several.
  func inHandler(of node: NodeID, next: @escaping @Sendable (HandlerID) -> EditDialog) -> EditDialog {
    let handlers = graph[node].handlers.filter { !graph[$0].isNested }
    guard handlers.count != 1 else { return next(handlers[0]) }
    return .menu("In which handler?", handlers.map { id in Choice(name(of: id)) { next(id) } })
  }

  func appending(_ verb: String, _ object: String, to handler: HandlerID) -> [Operation] {
    appending([verb: .string(object)], to: handler)
  }

  func appending(_ step: YamlValue, to handler: HandlerID) -> [Operation] {
    let node = graph[graph[handler].node]
    guard let name = graph[handler].name else { return [.append(.node(node.name), "do", step)] }
    return (node.isImplied ? [.set(.node(node.name), "kind", "external")] : [])
      + [.append(.path(["nodes", node.name, "handlers"]), name, step)]
  }

  // MARK: Adding

  private var additions: EditDialog {
    let steps = node.map { node in
      [
        ("write", "changes the node's own database"), ("effect", "happens outside, such as a charge or an email"),
        ("read", "reads the node's own data"),
      ]
      .map { verb, detail in
        Choice("\(verb == "effect" ? "an" : "a") \(verb) in \(graph[node].name)", detail: "a step that \(detail)") {
          inHandler(of: node) { addition(of: verb, to: $0) }
        }
      }
    }
    let nodes = [NodeKind.service, .external, .function, .client, .agent].map { kind in
      Choice("a new \(kind.rawValue)", detail: kind.summary) {
        askNode(kind) { name, declaration in edit("add \(name)", declaration, naming: name) }
      }
    }
    return .menu("Add", (steps ?? []) + nodes + patterns)
  }

  private func addition(of verb: String, to handler: HandlerID) -> EditDialog {
    let sample = freeName(like: verb == "effect" ? "email" : "record")
    return .question(
      .init("name of the \(verb)", proposal: sample, sample: sample) { name in
        let once = verb == "effect" ? expectingOnce(name) : []
        let title = "add the \(verb) \(name) to \(self.name(of: handler))\(once.isEmpty ? "" : ", expected once")"
        return edit(title, appending(verb, name, to: handler) + once)
      })
  }

  /// A written `once` replaces the default, so it would leave a new effect unchecked.
  func expectingOnce(_ effect: String) -> [Operation] {
    let isUnchecked = draft.text[["expect", "once"]] != nil && index.name(spelled: effect) == nil
    return isUnchecked ? [.append(.path(["expect"]), "once", .string(effect))] : []
  }

  func declaring(_ name: String, _ kind: NodeKind, trigger: String? = nil) -> Operation {
    let entries: [(String, YamlValue?)] = [
      ("kind", kind == .service ? nil : .word(kind.rawValue)), ("trigger", trigger.map(YamlValue.string)),
      ("do", kind == .external ? nil : .list([])),
    ]
    return .set(
      ["nodes", name], to: .map(entries.compactMap { key, value in value.map { .init(key: key, value: $0) } }))
  }
}

extension NodeKind {
  var summary: String {
    switch self {
    case .service: "a node of yours; a crash loses its memory, but not its database"
    case .external: "a third party, such as a payment provider"
    case .function: "runs requests in parallel, each with a time limit"
    case .client: "starts the requests"
    case .agent: "may choose another plan on each attempt"
    case .stream: "consumes topics, and rewinds to a checkpoint"
    }
  }
}
