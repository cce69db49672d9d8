import LabEngine
import Primitives
import ProgressGraph
import Screen
import Stepping

/// A fault under construction: the user picks its kind, its target and its time, in that order.
public struct FaultDraft: Sendable {
  fileprivate var way: PickedWay?
  fileprivate var kind: FaultKind?
  /// Set by the last choice.
  fileprivate var fault: Fault?

  /// The partly specified fault with the user's last choice undone.
  fileprivate var previous: FaultDraft { kind == nil ? FaultDraft() : FaultDraft(way: way) }
}

/// One line of the picker's first menu.
private struct PickedWay: Sendable {
  let way: FaultWay
  let keyword: FaultKeyword
  /// The fault at each of its targets.
  let faults: @Sendable (PickedTargets) -> [FaultKind]

  init(_ way: FaultWay, _ keyword: FaultKeyword, faults: @escaping @Sendable (PickedTargets) -> [FaultKind]) {
    self.way = way
    self.keyword = keyword
    self.faults = faults
  }

  static let all: [PickedWay] = [
    Self(.crash, .crash) { $0.machines.map { .crash($0, restart: .seconds(1), disk: .keep) } },
    Self(.drop, .drop) { targets in
      targets.links.map { .message(.drop, $0) }
        + targets.graph.stepIDs.filter(targets.graph.canLoseResult).map { .lostResult($0) }
    },
    Self(.duplicate, .duplicate) { $0.links.map { .message(.duplicate, $0) } },
    Self(.delay, .delay) { $0.links.map { .message(.delay(by: .seconds(5)), $0) } },
    Self(.reorder, .reorder) { $0.links.map { .message(.reorder, $0) } },
    Self(.partition, .partition) { $0.pairs.map { .partition($0.from, $0.to, oneWay: false, for: .seconds(10)) } },
    Self(.refuse, .down) { $0.graph.nodeIDs.map { .down($0, for: .seconds(10)) } },
    Self(.slow, .slow) { $0.graph.nodeIDs.map { .slow($0, by: .milliseconds(500), for: .seconds(10)) } },
    Self(.pause, .pause) { $0.machines.map { .pause($0, for: .seconds(5)) } },
    Self(.poison, .poison) { $0.graph.stepIDs.map { .poison($0) } },
    Self(.stayDown, .crash) { $0.machines.map { .crash($0, restart: nil, disk: .keep) } },
    Self(.wipe, .crash) { $0.machines.map { .crash($0, restart: .seconds(1), disk: .wipe) } },
    Self(.clock, .skew) { $0.graph.nodeIDs.map { .skew($0, by: .seconds(30), for: .seconds(10)) } },
    Self(.deploy, .deploy) { $0.releases.map { .deploy($0.node, grace: .seconds(30), changes: $0.changes) } },
  ]
}

/// The parts of a design that the picker offers.
private struct PickedTargets {
  let graph: Graph
  let pairs: [(from: FaultTarget, to: FaultTarget, isAnswered: Bool)]

  init(_ state: AppState) {
    let builder = FaultMenuBuilder(state: state)
    graph = state.graph
    pairs = state.edges.filter { $0.from != $0.to }.map { (builder.end($0.from), builder.end($0.to), $0.isAnswered) }
  }

  var machines: [FaultTarget] {
    func numbers(_ log: LogSpecification?) -> Range<Int> { 1..<1 + (log?.layout.machineCount ?? 0) }
    var machines = graph.nodeIDs.map(FaultTarget.node) + graph.channelIDs.map(FaultTarget.channel)
    for id in graph.channelIDs { machines += numbers(graph[id].log).map { .logReplica(id, $0) } }
    for id in graph.nodeIDs { machines += numbers(graph[id].journal).map { .journalReplica(id, $0) } }
    return machines
  }

  var links: [FaultLink] {
    pairs.flatMap { from, to, isAnswered -> [FaultLink] in
      [.link(from: from, to: to)] + (isAnswered ? [.link(from: to, to: from)] : [])
    }
  }

  /// Every node, and then every step that the new code of a durable node can change.
  var releases: [(node: NodeID, changes: StepID?)] {
    let changed: [(node: NodeID, changes: StepID?)] = graph.stepIDs.map { (graph[graph[$0].handler].node, $0) }
    return graph.nodeIDs.map { ($0, nil) } + changed.filter { graph[$0.node].work == .durable }
  }
}

extension AppState {
  /// Shows the menu for the next missing part of the fault, or schedules the fault if `draft` is complete.
  mutating func pick(_ draft: FaultDraft) -> [Command] {
    let written = text(of: draft)
    guard draft.fault == nil else {
      sentPrompts.append(Prompt(.planFault, text: written))
      notice = "planned \(written) in a new run; \(keys.keyName(of: .tip)) shows how it ends"
      return (isAtEnd ? [.go(to: 0)] : []) + [.plan(written)]
    }
    let (question, answers) = answers(to: draft)
    let items = answers.enumerated().map { rank, answer in
      let key = draft.way == nil ? answer.draft.way.flatMap { pickerKey(of: $0.way) } : Self.digit(rank)
      let detail = text(of: answer.draft)
      var item = Menu.Item(key: key, label: answer.label, detail: detail, effect: .pick(answer.draft))
      if draft.way != nil { item.verbs = [Menu.Verb(key: .left, name: "back", effect: .pick(draft.previous))] }
      if answer.draft.fault != nil {
        item.verbs.append(Menu.Verb(key: .tab, name: "edit", effect: .prompt(Prompt(.planFault, text: detail))))
      }
      return item
    }
    var menu = Menu(title: "\(question)  \(written)", items: items)
    // With more than a screenful of items, filtering by name is quicker than scrolling.
    if items.count > 20 {
      menu.filter = ""
      for position in items.indices { menu.items[position].keyName = "" }
    }
    open(.menu(menu))
    return []
  }

  private func pickerKey(of way: FaultWay) -> Key? {
    guard way == .deploy, keys.faultKeys[way] == nil else { return keys.faultKeys[way] }
    return (0..<9).compactMap(Self.digit).first { !keys.faultKeys.values.contains($0) }
  }

  /// True if the last step of the run is shown. A fault picked there could hit nothing, so it applies from the start.
  private var isAtEnd: Bool { moment.step == history.tip }

  /// The fault as a file writes it, with `...` for the parts not picked yet.
  private func text(of draft: FaultDraft) -> String {
    if let fault = draft.fault { return machineNames(FaultText(graph: graph).text(of: fault)) }
    guard let keyword = draft.way?.keyword.rawValue else { return "{...}" }
    return draft.kind.map { "{\(keyword): \(target(of: $0)), ...}" } ?? "{\(keyword): ...}"
  }

  private func target(of kind: FaultKind) -> String {
    let texts = FaultText(graph: graph)
    let target = machineNames(texts.target(of: kind))
    guard case .deploy(_, _, let step?) = kind else { return target }
    return "\(target), changes: \(FaultText.quoted(texts.stepName(step)))"
  }

  private func answers(to draft: FaultDraft) -> (String, [(label: String, draft: FaultDraft)]) {
    guard let way = draft.way else { return ("What?", PickedWay.all.map { ($0.way.words, FaultDraft(way: $0)) }) }
    guard let kind = draft.kind else {
      let targets = way.faults(PickedTargets(self)).withoutRepeats.map { kind in
        // A step says when, too.
        let fault = way.keyword.target == .step ? Fault(kind: kind, point: .at(.start), text: "") : nil
        return (target(of: kind), FaultDraft(way: way, kind: kind, fault: fault))
      }
      return ("Where?", targets)
    }
    return ("When?", occasions(of: kind).map { ($0, FaultDraft(way: way, kind: kind, fault: $1)) })
  }

  private func occasions(of kind: FaultKind) -> [(label: String, fault: Fault)] {
    guard kind.keyword.points != .counted else {
      return zip(["next", "second", "third"], 1...).map {
        ("the \($0) message", Fault(kind: kind, point: .at(.start), nth: $1, text: ""))
      }
    }
    var points: [(String, FaultPoint)] = []
    if kind.keyword.points == .required, case .node(let node) = kind.targets.first {
      points = [("after its work", .after(.work(node))), ("before its work", .before(.work(node)))]
      for step in graph.stepIDs where graph[graph[step].handler].node == node {
        points.append(("after \(FaultText(graph: graph).stepName(step))", .after(.step(step))))
      }
    }
    let nextMillisecond = isAtEnd ? 0 : (moment.time.microseconds + 999) / 1_000
    for offset: Int64 in [0, 10, 100, 1_000] {
      let time = SimDuration.milliseconds(nextMillisecond + offset)
      points.append(("at \(time.written)", .at(.start + time)))
    }
    return points.map { ($0, Fault(kind: kind, point: $1, text: "")) }
  }
}

extension Edge {
  /// True if replies travel back along the edge.
  var isAnswered: Bool { kind == .rpc && !isOneWay }
}
