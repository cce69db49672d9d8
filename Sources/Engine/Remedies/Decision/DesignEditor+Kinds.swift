import CouplingRuns
import Documents
import Primitives
import ProgressGraph

/// The drafts of a decision card: one connection as another kind, and the variants that its rows are measured on.
extension DesignEditor {
  init(_ base: WhatIfDraft, at connection: Connection) {
    self.init(base, at: .node(base.draft.graph[connection.from].name))
  }

  /// Why no other kind would do the same work; nil if one may.
  func obstacle(toChanging connection: Connection) -> String? {
    let (sender, receiver) = ("`\(graph[connection.from].name)`", "`\(graph[connection.to].name)`")
    guard let channel = connection.channel else {
      if graph[connection.to].kind == .external { return "\(receiver) is external, and reads none of your channels" }
      return isQuery(connection) ? "\(receiver) only answers, and a message would bring \(sender) no answer" : nil
    }
    let name = "`\(graph[channel].name)`"
    let readers = index.consumers(of: channel)
    if !readers.contains(connection.receiver) { return "\(receiver) reads \(name) through a queue of its own" }
    if graph[channel].parksFor != nil { return "\(name) is a dead-letter queue" }
    if connection.kind == .queue, readers.count > 1 { return "several consumers share the work of \(name)" }
    if graph[connection.to].kind == .stream { return "\(receiver) is a stream job, which reads only topics" }
    let isFiltering = index.steps(of: connection.receiver).contains { graph[$0].when != nil }
    return isFiltering ? "\(receiver) picks its steps by the type of event, which only a topic carries" : nil
  }

  private func isQuery(_ connection: Connection) -> Bool {
    connection.calledHandlers(index).map(index.steps).allSatisfy { steps in
      // Nothing is known about a handler without steps.
      !steps.isEmpty
        && steps.map { graph[$0].verb }.allSatisfy { verb in
          if case .signal = verb { false } else { verb.ownEffect == nil && verb.output == nil }
        }
    }
  }

  func changing(_ connection: Connection, to kind: Connection.Kind) -> EditDialog {
    guard kind != connection.kind else { return .done(base) }
    let channelKind: ChannelKind = kind == .queue ? .queue : .topic
    guard let channel = connection.channel else { return rerouting(connection.step, through: channelKind) }
    if index.consumers(of: channel).count > 1 || graph.channels.contains(where: { $0.source == channel }) {
      return detaching(connection, from: channel, as: kind)
    }
    return kind == .call ? calling(channel) : removing(kind.rawValue, converting(channel, to: channelKind))
  }

  /// The other readers keep their topic, and each publisher reaches this one by a further step.
  private func detaching(_ connection: Connection, from topic: ChannelID, as kind: Connection.Kind) -> EditDialog {
    let (node, handler) = (graph[connection.to].name, graph[connection.receiver])
    let name = freeName(like: "\(node)-requests")
    var operations = unsubscribing(connection.to, from: graph[topic].name)
    if let old = handler.name {
      operations.append(.rename(.path(["nodes", node, "handlers"]), old, to: name))
    } else if kind == .queue {
      operations.append(.append(.node(node), "trigger", .string(name)))
    } else if handler.triggers.count > 1 {
      operations += acceptingCalls(connection.receiver)
    }
    if kind == .queue {
      let owner = Proposer(draft, index, about: []).team(of: connection.to)
      operations.append(.set(["channels", name], to: ["kind": "queue", "dlq": "true", "redrive": owner]))
    }
    let step: YamlValue.Entry =
      kind == .queue
      ? .init(key: "send", value: .string(name))
      : .init(key: "call", value: .string(handler.name == nil ? node : "\(node).\(name)"))
    // Last first, because each insertion moves the later steps.
    let insertions = index.publishers(to: topic).reversed().map { publisher -> Operation in
      let condition = graph[publisher].when.map { [YamlValue.Entry(key: "when", value: .string(graph[$0]))] } ?? []
      return .insert(.map([step] + condition), behind: .path(graph.path(of: publisher)))
    }
    return removing(kind.rawValue, insertions + operations)
  }

  // MARK: Variants

  /// The design in which the receiver refuses every request before its first step.
  func refusing(at connection: Connection) -> Draft? {
    let path =
      ["nodes", graph[connection.to].name] + (graph[connection.receiver].name.map { ["handlers", $0] } ?? ["do"])
    let steps = draft.text[path]?.elements?.map { YamlValue($0) } ?? []
    return draft.performing([.set(path, to: .list([["fail": "refused"]] + steps))])
  }

  /// The design in which another node reads the same channel or, after a call, is called too.
  func addingReader(_ name: String, to connection: Connection) -> Draft? {
    let steps = YamlValue.list([["compute": "read"]])
    if let channel = connection.channel {
      return draft.performing([.set(["nodes", name], to: ["trigger": .string(graph[channel].name), "do": steps])])
    }
    return draft.performing([
      .insert(["call": .string(name)], behind: .path(graph.path(of: connection.step))),
      .set(["nodes", name], to: ["do": steps]),
    ])
  }
}
