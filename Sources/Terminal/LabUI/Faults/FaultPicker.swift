import LabEngine
import Primitives
import ProgressGraph
import Screen
import Stepping

/// A fault under construction: the user picks its kind, its target and its time, in that order.
public struct FaultDraft: Sendable {
  fileprivate var kind: PickedKind?
  fileprivate var target: String?
  /// The node that the fault targets, if any. The picker offers that node's steps as points at which to inject it.
  fileprivate var node: NodeID?
  fileprivate var point: String?

  /// The fault in graph file syntax, with `...` for the parts not picked yet.
  fileprivate var text: String {
    guard let kind else { return "{...}" }
    let parts = ["\(kind.keyword): \(target ?? "...")", point ?? (target == nil ? "" : "..."), kind.rest]
    return "{\(parts.filter { !$0.isEmpty }.joined(separator: ", "))}"
  }

  /// The partly specified fault with the user's last choice undone.
  fileprivate var previous: FaultDraft { target == nil ? FaultDraft() : FaultDraft(kind: kind) }
}

private struct PickedKind: Sendable {
  enum Target {
    case machine, node, pair, link, step
    /// The fault is a deploy. Its target is a node and, if that is durable, the step that the new code changes.
    case release
  }

  let way: FaultWay
  let keyword: String
  let target: Target
  let rest: String

  init(_ way: FaultWay, _ keyword: String, _ target: Target, _ rest: String = "") {
    (self.way, self.keyword, self.target, self.rest) = (way, keyword, target, rest)
  }

  static let all = [
    Self(.crash, "crash", .machine), Self(.drop, "drop", .link), Self(.duplicate, "duplicate", .link),
    Self(.delay, "delay", .link, "by: 5s"), Self(.reorder, "reorder", .link),
    Self(.partition, "partition", .pair, "for: 10s"), Self(.refuse, "down", .node, "for: 10s"),
    Self(.slow, "slow", .node, "by: 500ms, for: 10s"), Self(.pause, "pause", .machine, "for: 5s"),
    Self(.poison, "poison", .step), Self(.stayDown, "crash", .machine, "restart: never"),
    Self(.wipe, "crash", .machine, "disk: wipe"), Self(.clock, "skew", .node, "by: 30s, for: 10s"),
    Self(.deploy, "deploy", .release, "grace: 30s"),
  ]
}

extension AppState {
  /// Shows the menu for the next missing part of the fault, or schedules the fault if `draft` is complete.
  mutating func pick(_ draft: FaultDraft) -> [Command] {
    guard draft.point == nil else {
      sentPrompts.append(Prompt(.planFault, text: draft.text))
      notice = "planned \(draft.text) in a new run; \(keys.keyName(of: .tip)) shows how it ends"
      return (isAtEnd ? [.go(to: 0)] : []) + [.plan(draft.text)]
    }
    let (question, answers) = answers(to: draft)
    let items = answers.enumerated().map { rank, answer in
      let key = draft.kind == nil ? answer.draft.kind.flatMap { pickerKey(of: $0.way) } : Self.digit(rank)
      var item = Menu.Item(key: key, label: answer.label, detail: answer.draft.text, effect: .pick(answer.draft))
      if draft.kind != nil { item.verbs = [Menu.Verb(key: .left, name: "back", effect: .pick(draft.previous))] }
      if answer.draft.point != nil {
        item.verbs.append(
          Menu.Verb(key: .tab, name: "edit", effect: .prompt(Prompt(.planFault, text: answer.draft.text))))
      }
      return item
    }
    var menu = Menu(title: "\(question)  \(draft.text)", items: items)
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

  private func answers(to draft: FaultDraft) -> (String, [(label: String, draft: FaultDraft)]) {
    guard let kind = draft.kind else { return ("What?", PickedKind.all.map { ($0.way.words, FaultDraft(kind: $0)) }) }
    guard let target = draft.target else {
      let point = kind.target == .step ? "" : nil
      return (
        "Where?",
        targets(kind.target).map { target in
          let node = graph.nodeIDs.first { (target + ",").hasPrefix(FaultText.quoted(graph[$0].name) + ",") }
          return (target, FaultDraft(kind: kind, target: target, node: node, point: point))
        }
      )
    }
    return ("When?", points(of: draft).map { ($0, FaultDraft(kind: kind, target: target, point: $1)) })
  }

  private func targets(_ kind: PickedKind.Target) -> [String] {
    let texts = FaultMenuBuilder(state: self)
    let links = edges.filter { $0.from != $0.to }.map {
      (from: texts.written($0.from), to: texts.written($0.to), edge: $0)
    }
    let quoted = FaultText.quoted
    let all: [String] =
      switch kind {
      case .node: graph.nodes.map(\.name).map(quoted)
      case .release: graph.nodes.map(\.name).map(quoted) + changedSteps
      case .machine: (graph.nodes.map(\.name) + graph.channels.map { "\($0.name)/broker" } + replicas).map(quoted)
      case .pair: links.map { "[\(quoted($0.from)), \(quoted($0.to))]" }
      case .link:
        links.flatMap { ["\($0.from) -> \($0.to)"] + ($0.edge.isAnswered ? ["\($0.to) -> \($0.from)"] : []) }.map(
          quoted)
      case .step: graph.stepIDs.map(texts.texts.path).map(quoted)
      }
    return all.withoutRepeats
  }

  private var changedSteps: [String] {
    graph.stepIDs.compactMap { step in
      let node = graph[graph[graph[step].handler].node]
      let names = [node.name, FaultText(graph: graph).stepName(step)].map(FaultText.quoted)
      return node.work == .durable ? "\(names[0]), changes: \(names[1])" : nil
    }
  }

  private var replicas: [String] {
    let logs =
      graph.channels.map { ("\($0.name)/log", $0.log) } + graph.nodes.map { ("\($0.name)/journal", $0.journal) }
    return logs.flatMap { name, log in (log?.layout.addresses ?? []).map { "\(name)/\($0)" } }
  }

  private func points(of draft: FaultDraft) -> [(label: String, text: String)] {
    if draft.kind?.target == .link {
      return zip(["next", "second", "third"], 1...).map { ("the \($0) message", "nth: \($1)") }
    }
    let now = isAtEnd ? .zero : moment.time - .start
    let times = [SimDuration.zero, .milliseconds(10), .milliseconds(100), .seconds(1)].map { (now + $0).written }
    var points = times.map { ("at \($0)", "at: \($0)") }
    guard let node = draft.node, ["crash", "pause", "deploy"].contains(draft.kind?.keyword) else { return points }
    let steps = graph.stepIDs.filter { graph[graph[$0].handler].node == node }.map(FaultText(graph: graph).stepName)
    points.insert(contentsOf: steps.map { ("after \($0)", "after: \(FaultText.quoted($0))") }, at: 0)
    return ["after", "during", "before"].map { ("\($0) its work", "\($0): work") } + points
  }
}

extension Edge {
  /// True if replies travel back along the edge.
  var isAnswered: Bool { kind == .rpc && !isOneWay }
}
