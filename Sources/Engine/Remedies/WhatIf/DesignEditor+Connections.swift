import CouplingAnalysis
import DesignRules
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Text

/// Connects nodes by a call, a queue or a topic, and changes one of these into another.
extension DesignEditor {
  var connections: EditDialog {
    let changes = steps.filter { graph[$0].verb.remoteCallee != nil }.flatMap(conversions(of:))
    let outputs = channel.map { [$0] } ?? eachOnce(steps.compactMap { graph[$0].verb.output })
    let additions = node.map { node in
      let call = Choice("by a call to ...", detail: "the caller waits for the reply") {
        inHandler(of: node, next: callees)
      }
      return [call]
        + [ChannelKind.queue, .topic].map { kind in
          Choice("by a \(kind.rawValue) to ...", detail: kind.summary) {
            inHandler(of: node) { consumers(from: $0, kind) }
          }
        }
    }
    let title = node.map { "Connect \(graph[$0].name)" } ?? "Change the connection"
    return .menu(title, (additions ?? []) + changes + outputs.flatMap(conversions(of:)))
  }

  /// The shortcut from a call to a queue.
  var queues: EditDialog {
    let calls = calls.map { id in Choice(name(of: id)) { rerouting(id, through: .queue) } }
    return calls.count == 1 ? calls[0].next() : .menu("A queue for which call?", calls)
  }

  // MARK: New connections

  private func callees(from handler: HandlerID) -> EditDialog {
    let from = name(of: handler)
    let new = [NodeKind.service, .external, .function].map { kind in
      Choice("a new \(kind.rawValue)", detail: kind.summary) {
        askNode(kind) { name, declaration in
          edit("\(from) calls \(name)", declaration + appending("call", name, to: handler), naming: name)
        }
      }
    }
    let targets = graph.handlerIDs.filter { id in
      let callee = graph[id]
      return callee.node != graph[handler].node && graph[callee.node].kind != .client && !callee.isNested
        && (callee.name == nil || callee.triggers.contains(.rpc))
    }
    let known = targets.map { id in
      Choice(name(of: id)) {
        edit("\(from) calls \(name(of: id))", acceptingCalls(id) + appending("call", name(of: id), to: handler))
      }
    }
    return .menu("\(from) calls", new + known)
  }

  func acceptingCalls(_ handler: HandlerID) -> [Operation] {
    let node = Change.Part.node(graph[graph[handler].node].name)
    let hasOthers = graph[handler].name == nil && draft.writes("trigger", of: node)
    return hasOthers && !graph[handler].triggers.contains(.rpc) ? [.append(node, "trigger", "rpc")] : []
  }

  private func consumers(from handler: HandlerID, _ kind: ChannelKind) -> EditDialog {
    let new = [NodeKind.service, .function].map { nodeKind in
      Choice("a new \(nodeKind.rawValue)", detail: nodeKind.summary) {
        askName("name of the \(nodeKind.rawValue)", like: nodeKind.rawValue) { name in
          channel(from: handler, kind, to: name, isNew: true) { [declaring(name, nodeKind, trigger: $0)] }
        }
      }
    }
    let targets = graph.nodeIDs.filter { $0 != graph[handler].node && ![.client, .external].contains(graph[$0].kind) }
    let known = targets.map { id in
      Choice(graph[id].name) { channel(from: handler, kind, to: graph[id].name) { subscribing(id, to: $0) } }
    }
    return .menu("Who reads the \(kind.rawValue)?", new + known)
  }

  /// Asks for the channel, which may exist already.
  private func channel(
    from handler: HandlerID, _ kind: ChannelKind, to consumer: String, isNew: Bool = false,
    subscribing: @escaping @Sendable (String) -> [Operation]
  ) -> EditDialog {
    let from = graph[graph[handler].node].name
    func isRead(_ id: ChannelID) -> Bool { index.consumingNodes(of: id).contains { graph[$0].name == consumer } }
    let topic = index.outputs(of: handler).first { kind == .topic && graph[$0].kind == .topic && !isRead($0) }
    let proposal =
      topic.map { graph[$0].name } ?? freeName(like: kind == .queue ? "\(consumer)-requests" : "\(from)-events")
    let question = EditDialog.Question("name of the \(kind.rawValue)", proposal: proposal, sample: proposal) { name in
      let known = index.channel(named: name)
      guard known.map({ graph[$0].kind == kind }) ?? (!isTaken(name) && name != consumer) else {
        return .refused("the design already has `\(clipped(name))`, and it is not a \(kind.rawValue)")
      }
      var operations: [Operation] = known == nil ? [.set(["channels", name], to: ["kind": .word(kind.rawValue)])] : []
      if !index.outputs(of: handler).contains(where: { $0 == known }) {
        operations += appending(kind.verb, name, to: handler)
      }
      let consumers = known.map(index.consumingNodes) ?? []
      if !consumers.contains(where: { graph[$0].name == consumer }) { operations += subscribing(name) }
      let result = edit("\(from) -> \(name) -> \(consumer)", operations, naming: isNew ? consumer : nil)
      // As a trigger, `rpc` or `every 1h` means something else.
      guard case .done(let next) = result, !next.draft.graph.node(consumer, reads: name) else { return result }
      return .refused("`\(clipped(name))` cannot be the name of a \(kind.rawValue)")
    }
    return .question(question)
  }

  private func subscribing(_ id: NodeID, to channel: String) -> [Operation] {
    let (name, handlers) = (graph[id].name, graph[id].handlers.filter { !graph[$0].isNested })
    guard let handler = handlers.first, graph[handler].name == nil else {
      return [.set(["nodes", name, "handlers", channel], to: .list([]))]
    }
    if draft.writes("trigger", of: .node(name)) { return [.append(.node(name), "trigger", .string(channel))] }
    let isCalled = !index.callers(of: handler).isEmpty
    return [.set(.node(name), "trigger", isCalled ? .list(["rpc", .string(channel)]) : .string(channel))]
  }

  // MARK: Another kind of connection

  private func conversions(of call: StepID) -> [Choice] {
    [ChannelKind.queue, .topic].map { kind in
      Choice("make the call \(name(of: call)) a \(kind.rawValue)", detail: kind.summary) {
        rerouting(call, through: kind)
      }
    }
  }

  func rerouting(_ id: StepID, through kind: ChannelKind) -> EditDialog {
    let proposer = Proposer(draft, index, about: [])
    guard let call = proposer.coupling.wiring.calls.first(where: { $0.step == id }) else {
      return .refused("\(name(of: id)) is not a call")
    }
    let callee = graph[call.to]
    guard callee.kind != .external else { return .refused("\(callee.name) is external and reads no \(kind.rawValue)") }
    guard graph[id].verb.arms.isEmpty else {
      return .refused("\(owner(of: id)) branches on the answer with `is`, and a \(kind.rawValue) brings no answer")
    }
    guard let change = proposer.rerouting(call, through: kind) else {
      return .refused("this handler of \(callee.name) has other callers or triggers, or its channel name is taken")
    }
    let loss = proposer.needsResult(of: call) ? " (\(owner(of: id)) no longer gets the result)" : ""
    return removing("a \(kind.rawValue) for \(name(of: id))\(loss)", change.operations)
  }

  private func conversions(of id: ChannelID) -> [Choice] {
    let (name, kind) = (graph[id].name, graph[id].kind)
    guard kind != .table, graph[id].parksFor == nil else { return [] }
    let other: ChannelKind = kind == .queue ? .topic : .queue
    return [
      Choice("make the \(kind.rawValue) \(name) a \(other.rawValue)", detail: other.summary) {
        let product = graph[id].product.map { ", without \($0)" } ?? ""
        return removing("\(name) becomes a \(other.rawValue)\(product)", converting(id, to: other))
      },
      Choice("make the \(kind.rawValue) \(name) a call", detail: "the sender waits for each consumer") { calling(id) },
    ]
  }

  /// Also removes the product, which implies the kind.
  func converting(_ id: ChannelID, to kind: ChannelKind) -> [Operation] {
    let name = graph[id].name
    let verbs = index.publishers(to: id).filter { _ in graph[id].kind != kind }.map {
      Operation.replace(.path(graph.path(of: $0)), verb: graph[id].kind.verb, by: kind.verb, object: name)
    }
    return verbs + [.set(.channel(name), "kind", .word(kind.rawValue)), .remove(.channel(name), "product")]
  }

  func calling(_ id: ChannelID) -> EditDialog {
    let (name, consumers) = (graph[id].name, index.consumers(of: id))
    guard let first = consumers.first, !index.publishers(to: id).isEmpty else {
      return .refused("\(name) needs a sender and a consumer")
    }
    // Further calls go to the end of the handler, where they would lose the condition of the message.
    guard
      consumers.count == 1 || index.publishers(to: id).allSatisfy({ graph[$0].parent == nil && graph[$0].when == nil })
    else {
      return .refused("\(name) has several consumers, and a message to it is nested or conditional")
    }
    let calls = index.publishers(to: id).flatMap { step -> [Operation] in
      [.replace(.path(graph.path(of: step)), verb: graph[id].kind.verb, by: "call", object: self.name(of: first))]
        + consumers.dropFirst().flatMap { appending("call", self.name(of: $0), to: graph[step].handler) }
    }
    // A handler that is named after the channel becomes a method when the channel is gone.
    let triggers = consumers.flatMap { consumer in
      unsubscribing(graph[consumer].node, from: name)
        + (graph[consumer].triggers.count > 1 ? acceptingCalls(consumer) : [])
    }
    return removing("\(name) becomes a call", calls + triggers + [.remove(draft.text.entry(["channels", name]))])
  }

  func unsubscribing(_ node: NodeID, from channel: String) -> [Operation] {
    let trigger = ["nodes", graph[node].name, "trigger"]
    return draft.text.spots.filter { $0.text == channel && $0.path.starts(with: trigger) }.prefix(1).map {
      .remove(draft.text.entry($0.path, within: 2))
    }
  }
}

extension ChannelKind {
  fileprivate var verb: String { self == .queue ? "send" : "publish" }

  fileprivate var summary: String {
    self == .queue ? "a command that is stored until one consumer has done it" : "an event that every subscriber gets"
  }
}

extension Graph {
  fileprivate func node(_ node: String, reads channel: String) -> Bool {
    handlers.contains { self[$0.node].name == node && $0.channels.contains { self[$0].name == channel } }
  }
}
