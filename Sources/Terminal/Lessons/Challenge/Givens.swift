import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph

/// A design as it is written, and as it runs.
struct WrittenDesign {
  let loaded: LoadedGraph
  let document: Item
  let graph: Graph

  init?(_ loaded: LoadedGraph) {
    guard let graph = loaded.graph,
      let document = YamlDocument.readForeign(Array(loaded.text.utf8), file: loaded.file).document
    else { return nil }
    self.loaded = loaded
    self.document = document
    self.graph = graph
  }
}

/// The learner's design under the conditions of the challenge: its goal, load, faults, clients and capacity.
///
/// A change to one of them is no offence. It is taken back, and runs then show whether the design needed it.
struct Givens {
  private let challenge: Challenge
  private let old: WrittenDesign
  private let new: WrittenDesign
  private var document: Item
  /// A clause for each change that was taken back.
  private(set) var restored: [String] = []

  /// All other keys state the goal, or the conditions under which it is checked.
  static let editable = ["headway", "name", "summary", "nodes", "channels", "logs", "rows"]

  init(of challenge: Challenge, old: WrittenDesign, new: WrittenDesign) {
    self.challenge = challenge
    self.old = old
    self.new = new
    document = new.document
    restoreGoalAndFixedParts()
    for node in new.graph.nodes where !Self.fixed(by: challenge, in: old.graph).contains(node.name) {
      restoreFacts(of: node)
    }
    // The ideal log never fails, and the hit rate of a cache is a claim about the load.
    for word in challenge.forbidden + ["ideal", "cache"] { removeSettings(with: word) }
  }

  /// Nil if the design is not valid under these conditions.
  var design: WrittenDesign? {
    WrittenDesign(Lab.load(Array(FlowText.text(of: document).utf8), file: new.loaded.file))
  }

  /// The nodes and channels that belong to somebody else.
  static func fixed(by challenge: Challenge, in graph: Graph) -> [String] {
    challenge.fixed + graph.nodes.filter { $0.kind == .client || $0.kind == .external }.map(\.name)
  }

  private mutating func set(_ path: [String], to value: Item?, because reason: String) {
    guard EditDistance.distance(value, document[path[...]]) > 0 else { return }
    document[path[...]] = value
    restored.append(reason)
  }

  private mutating func restore(_ path: String..., because reason: String) {
    set(path, to: old.document[path[...]], because: reason)
  }

  private mutating func restoreGoalAndFixedParts() {
    for key in (old.document.entries() + document.entries()).map(\.name) where !Self.editable.contains(key) {
      restore(key, because: "`\(key)` is part of the goal")
    }
    for name in Self.fixed(by: challenge, in: old.graph) {
      for section in ["nodes", "channels"] { restore(section, name, because: "`\(name)` is not yours to change") }
    }
    for name in old.document.entries("logs").map(\.name) {
      restore("logs", name, because: "`\(name)` is not yours to change")
    }
    for name in old.document.entries("rows").map(\.name) {
      for key in ["by", "range", "initial"] {
        restore("rows", name, key, because: "you cannot change `\(key)` of `\(name)`")
      }
    }
  }

  /// An `engine` may set these too, so the decoded nodes are compared.
  private mutating func restoreFacts(of node: Node) {
    guard let before = old.graph.node(named: node.name).map({ old.graph[$0] }) else {
      let reason = "the new node `\(node.name)` must be one that you run, and that can crash"
      if node.isManaged { set(["nodes", node.name, "managed"], to: .word("false"), because: reason) }
      if node.kind == .client || node.kind == .external {
        set(["nodes", node.name, "kind"], to: .word("service"), because: reason)
      }
      return
    }
    // A lower limit is a design decision. But with one request at a time, no race for a row is left to solve.
    let least = old.graph.steps.contains { $0.row != nil } ? min(2, before.concurrency) : 1
    func isAllowed(_ limit: Int) -> Bool { !before.statesConcurrency || (least...before.concurrency).contains(limit) }
    let keepsLimit = isAllowed(node.concurrency) && (node.statesConcurrency || !before.statesConcurrency)
    let written = old.document["nodes"]?[node.name]
    let facts: [(key: String, isKept: Bool, value: Item?)] = [
      ("kind", node.kind == before.kind, .word(before.kind.rawValue)),
      ("latency", node.latency == before.latency, written?["latency"]),
      ("fails", node.failureShare == before.failureShare, written?["fails"]),
      ("managed", node.isManaged == before.isManaged, .word("\(before.isManaged)")),
      ("instances", node.instances == before.instances, .word("\(before.instances)")),
      ("concurrency", keepsLimit, .word("\(before.concurrency)")),
    ]
    for fact in facts where !fact.isKept {
      set(["nodes", node.name, fact.key], to: fact.value, because: "`\(fact.key)` of `\(node.name)` is given")
    }
    removeSettings(at: ["nodes", node.name], because: "`concurrency` of `\(node.name)` is given") { ofReader in
      ofReader.name == "concurrency" && ofReader.value.text.flatMap { Int($0) }.map(isAllowed) != true
    }
  }

  /// The keys whose value is a name that the learner may make up.
  private static let namingKeys = "compute reply stop fail team redrive call send publish trigger".split(separator: " ")

  private mutating func removeSettings(with word: String) {
    let isPlace = old.graph.node(named: word) != nil || old.graph.channel(named: word) != nil
    func isForbidden(_ setting: Pair) -> Bool {
      let isOwnName = !isPlace && Self.namingKeys.contains(setting.name[...])
      let values = isOwnName ? [] : (setting.value.elements ?? [setting.value]).compactMap(\.text)
      return ([setting.name] + values).map(Challenge.folded).contains(word)
    }
    let reason = "this challenge is to be solved without `\(word)`"
    for section in ["nodes", "channels", "logs", "rows"] {
      for part in document.entries(section) {
        if part.value.text.map(Challenge.folded) == word { restore(section, part.name, because: reason) }
        removeSettings(at: [section, part.name], because: reason, where: isForbidden)
      }
    }
  }

  /// A part keeps such settings if it has no more of them than at the start.
  private mutating func removeSettings(at path: [String], because reason: String, where matches: (Pair) -> Bool) {
    guard let part = document[path[...]],
      part.settings.count(where: matches) > old.document[path[...]]?.settings.count(where: matches) ?? 0
    else { return }
    set(path, to: part.removing(matches), because: reason)
  }
}

extension Item {
  fileprivate static func word(_ text: String) -> Item { Item(content: .scalar(text, isPlain: true), place: .start) }

  /// The keys and values at any depth.
  fileprivate var settings: [Pair] { (pairs ?? []) + children.flatMap(\.settings) }

  fileprivate func removing(_ matches: (Pair) -> Bool) -> Item {
    if let elements { return Item(content: .list(elements.map { $0.removing(matches) }), place: place) }
    guard let pairs else { return self }
    let kept = pairs.filter { !matches($0) }.map { Pair(key: $0.key, value: $0.value.removing(matches)) }
    return Item(content: .map(kept), place: place)
  }

  fileprivate subscript(path: ArraySlice<String>) -> Item? {
    get { path.reduce(self) { $0?[$1] } }
    set {
      guard let key = path.first else { return }
      var inner = self[key] ?? Item(content: .map([]), place: place)
      inner[path.dropFirst()] = newValue
      var all = pairs ?? []
      let position = all.firstIndex { $0.name == key } ?? all.count
      all.removeAll { $0.name == key }
      if let value = path.count == 1 ? newValue : inner {
        all.insert(Pair(key: .word(key), value: value), at: position)
      }
      content = .map(all)
    }
  }
}
