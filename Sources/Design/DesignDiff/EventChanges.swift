import DesignRules
import Primitives
import ProgressGraph

/// Events by name: a reader that has `when: Bought` never acts again once everybody says `Sold`.
extension DesignDiff {
  /// A node that waits for an event of its channels.
  struct Ear: Sendable {
    var node: String
    var event: String
    var channel: ChannelID
    var step: StepID
    var isDeaf: Bool
  }

  func eventChanges() -> [DesignChange] {
    let before = Self.ears(of: oldIndex)
    return listeners.filter(\.isDeaf).compactMap { ear in
      let same = before.first { $0.node == ear.node && $0.event == ear.event }
      if let same, same.isDeaf { return nil }
      let channel = new[ear.channel].name
      let silence = "no node \(verb(for: ear.channel)) it to `\(channel)`"
      let change = "never acts on `\(ear.event)`"
      guard oldIndex.node(named: ear.node) != nil else {
        return DesignChange(
          ear.node, .risky(change, because: silence), at: .step(ear.step, key: "when"))
      }
      // Whoever said it says something else now: that line is to be looked at.
      if let step = renamed(ear.event, on: ear.channel) {
        let event = new[step].verb.event.map { "`\(new[$0])`" } ?? "no event"
        let sender = new[new[new[step].handler].node].name
        return DesignChange(
          ear.node, .breaking(change, because: "`\(sender)` \(verb(for: ear.channel)) \(event) to `\(channel)` now"),
          at: .step(step, key: "event"))
      }
      return DesignChange(
        ear.node, .breaking(change, because: silence), at: .step(ear.step, key: "when"))
    }
  }

  /// What a step that is done for one event says when that event is another one; nil where the new one is never heard.
  func eventRemark(on one: StepID, _ other: StepID) -> Remark? {
    let (sent, sends) = (old[one].verb, new[other].verb)
    if sent.output != nil, sends.output != nil, let remark = nameRemark(sent, sends) {
      return remark
    }
    let (before, after) = (oldIndex[one].event.map { old[$0] }, newIndex[other].event.map { new[$0] })
    guard before != after else { return nil }
    guard let after else { return .risky("acts on every event", because: "before, only `\(before ?? "")` started it") }
    let node = new[new[new[other].handler].node].name
    if listeners.contains(where: { $0.node == node && $0.event == after && $0.isDeaf }) { return nil }
    guard let before else { return .risky("acts only on `\(after)`", because: "it ignores all other events") }
    return .risky("acts on `\(after)` instead of `\(before)`", because: "records that are waiting have the old name")
  }

  private func nameRemark(_ before: Verb, _ after: Verb) -> Remark? {
    let names = (before.event.map { old[$0] }, after.event.map { new[$0] })
    guard let channel = after.output, names.0 != names.1,
      !listeners.contains(where: { $0.event == names.0 || $0.event == names.1 })
    else {
      return nil
    }
    return .safe(
      "\(verb(for: channel)) `\(names.1 ?? "no event")` instead of `\(names.0 ?? "no event")`",
      because: "no consumer in this design filters by that name")
  }

  private func verb(for channel: ChannelID) -> String { new[channel].kind == .queue ? "sends" : "publishes" }

  // MARK: Who says and who hears

  private struct Saying: Hashable {
    var channel: ChannelID
    var event: NameID?
  }

  private struct Listening: Hashable {
    var node: NodeID
    var event: NameID
  }

  /// Each node and event once.
  static func ears(of index: GraphIndex) -> [Ear] {
    let graph = index.graph
    let said = Set(
      graph.steps.compactMap { step in step.verb.output.map { Saying(channel: $0, event: step.verb.event) } })
    let feeds = index.forwarding().reversed
    var seen: Set<Listening> = []
    return graph.stepIDs.compactMap { step in
      guard let event = graph[step].when else { return nil }
      let handler = graph[graph[step].handler]
      let channels = handler.channels
      guard let first = channels.first, seen.insert(Listening(node: handler.node, event: event)).inserted else {
        return nil
      }
      // Dead letters, tables and subscribing queues have the records of another channel.
      let origins = feeds.reached(from: channels.map(\.index)).map { ChannelID($0) }
      return Ear(
        node: graph[handler.node].name, event: graph[event], channel: first, step: step,
        isDeaf: !origins.contains { said.contains(Saying(channel: $0, event: event)) })
    }
  }

  /// The step by which a node that published the event says something new to the channel.
  private func renamed(_ event: String, on channel: ChannelID) -> StepID? {
    let name = new[channel].name
    /// Who says what to the channel, by names.
    func sayings(in graph: Graph) -> [(step: StepID, node: String, event: String?)] {
      graph.stepIDs.compactMap { step in
        guard let channel = graph[step].verb.output, graph[channel].name == name else { return nil }
        return (step, graph[graph[graph[step].handler].node].name, graph[step].verb.event.map { graph[$0] })
      }
    }
    let before = sayings(in: old)
    let nodes = before.filter { $0.event == event }.map(\.node)
    return sayings(in: new).first { saying in
      nodes.contains(saying.node) && !before.contains { $0.node == saying.node && $0.event == saying.event }
    }?.step
  }
}
