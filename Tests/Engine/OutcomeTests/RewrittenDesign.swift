import Documents
import LabEngine
import Primitives
import ProgressGraph

/// The rewrites of Tests/Engine/OutcomeTests/README.md#laws-of-spelling as edits of any design. Each returns false if
/// it does not apply.
struct RewrittenDesign {
  private(set) var text: YamlText
  let graph: Graph

  /// Leaves out the scenarios, which count on the names and times of steps.
  init(_ source: String, of graph: Graph) throws {
    text = try YamlText(Array(source.utf8))
    self.graph = graph
    if !graph.scenarios.isEmpty { try text.remove(["scenarios"]) }
  }

  var source: String { String(decoding: text.bytes, as: UTF8.self) }
  var loaded: LoadedGraph { Lab.load(text.bytes, file: "design.yaml") }

  // MARK: Names and order

  /// Gives each name a prefix that reverses their order. A name that is also a word of the format stays.
  mutating func rename() throws -> Bool {
    let own = graph.names.indices.filter { !graph.isFresh(NameID($0)) }.map { graph[NameID($0)] }
    let names = Set(own + graph.nodes.map(\.name) + graph.channels.map(\.name)).sorted()
    let remarks = loaded.diagnostics.count
    for (position, name) in names.enumerated() where name.wholeMatch(of: #/[a-z]\w+/#) != nil && name != "ok" {
      let renamed = source.replacing(#/[\w-]+/#) { $0.output == name ? "n\(999 - position)_\(name)" : "\($0.output)" }
      let loaded = Lab.load(Array(renamed.utf8), file: "design.yaml")
      if loaded.graph != nil, loaded.diagnostics.count == remarks { text = try YamlText(Array(renamed.utf8)) }
    }
    return true
  }

  /// The name of an expectation as it was before `rename`.
  static func withoutPrefixes(_ name: String) -> String { name.replacing(#/n\d{3}_/#, with: "") }

  mutating func reverse() throws -> Bool {
    func reversed(_ value: YamlValue) -> YamlValue {
      if case .map(let entries) = value { return .map(entries.reversed()) }
      return if case .list(let elements) = value { .list(elements.reversed()) } else { value }
    }
    guard case .map(let sections) = YamlValue(text.root) else { return false }
    let rewritten = sections.map { section -> YamlValue.Entry in
      guard section.key == "expect", case .map(let lists) = section.value else {
        let isUnordered = ["rows", "channels", "nodes"].contains(section.key)
        return .init(key: section.key, value: isUnordered ? reversed(section.value) : section.value)
      }
      return .init(key: section.key, value: .map(lists.map { .init(key: $0.key, value: reversed($0.value)) }))
    }
    text = try YamlText(Array(YamlValue.map(rewritten).text(isJSON: false).utf8))
    return true
  }

  /// Those of each `choose` and each `is`.
  mutating func reverseBranches() throws -> Bool {
    func reversed(_ value: YamlValue, under key: String) -> YamlValue {
      if case .list(let elements) = value { return .list(elements.map { reversed($0, under: "") }) }
      guard case .map(let entries) = value else { return value }
      let inner = entries.map { YamlValue.Entry(key: $0.key, value: reversed($0.value, under: $0.key)) }
      return .map(["choose", "is"].contains(key) ? inner.reversed() : inner)
    }
    let (before, after) = (YamlValue(text.root), reversed(YamlValue(text.root), under: ""))
    text = try YamlText(Array(after.text(isJSON: false).utf8))
    return source != before.text(isJSON: false)
  }

  // MARK: Defaults

  /// Takes the inbox from each `tx` that leaves `dedup` open.
  mutating func removeInboxes() throws -> Bool {
    let open = steps(with: "tx").filter { text[$0]?["dedup"] == nil }
    for path in open { try text.set(path + ["dedup"], to: .verbatim("false")) }
    return !open.isEmpty
  }

  // MARK: Steps that decide nothing

  mutating func addLookup() throws -> Bool {
    try addRows("{by: probe_id, states: [active, blocked], initial: active}") { row, steps in
      steps + [.verbatim("{read: \(row), is: {blocked: [{stop: blocked}]}}")]
    }
  }

  mutating func addInsert() throws -> Bool {
    try text.append("probe_id", to: ["workflow", "unique"])
    return try addRows("{by: probe_id}") { row, steps in
      [.verbatim("{write: \(row), from: [missing], to: found, else: []}")] + steps
    }
  }

  mutating func addLock() throws -> Bool {
    // Each `stop` would need a release of its own.
    guard !graph.steps.contains(where: \.verb.isStop) else { return false }
    return try addRows("{by: probe_id, expires: 20s}") { row, steps in
      let take = "{write: \(row), from: [missing], to: found, else: [{fail: busy, retry: true}]}"
      return [.verbatim(take)] + steps + [.verbatim("{write: \(row), to: missing}")]
    }
  }

  /// Gives each handler of a service a row of its own, and the steps that use it.
  private mutating func addRows(_ keys: String, used: (String, [YamlValue]) -> [YamlValue]) throws -> Bool {
    let paths = graph.nodes.filter { $0.kind != .stream && $0.kind != .client }.flatMap { node in
      node.handlers.map { ["nodes", node.name] + (graph[$0].name.map { ["handlers", $0] } ?? ["do"]) }
    }
    let lists = paths.withoutRepeats.filter { text[$0]?.elements?.isEmpty == false }
    for (number, path) in lists.enumerated() {
      try declare("probe\(number)", as: keys)
      try text.set(path, to: .list(used("probe\(number)", text[path]?.elements?.map(YamlValue.init) ?? [])))
    }
    return !lists.isEmpty
  }

  private mutating func declare(_ row: String, as keys: String) throws {
    try text.set(["rows", row], to: .verbatim(keys))
  }

  // MARK: Rows

  /// Moves the first write of a declared row that can stand alone, and its test, into a node of its own.
  ///
  /// - Parameter byError: whether the callee tells a refusal by a `fail`, and not by a `reply`.
  mutating func moveWriteBehindCall(byError: Bool) throws -> Bool {
    let writes = steps(with: "write").filter(canMove)
    guard let path = writes.first(where: { text[$0]?["else"] != nil }) ?? (byError ? nil : writes.first),
      let step = text[path], case .map(var keys) = YamlValue(step)
    else { return false }
    var call: [YamlValue.Entry] = [.init(key: "call", value: "probe")]
    if let otherwise = step["else"].map(YamlValue.init) {
      keys.removeAll { $0.key == "else" }
      keys.append(.init(key: "else", value: .verbatim(byError ? "[{fail: Known}]" : "[{reply: Known}]")))
      call.append(.init(key: byError ? "on_error" : "is", value: ["Known": otherwise]))
    }
    try text.set(path, to: .map(call))
    try text.set(["nodes", "probe"], to: ["concurrency": .literal(8), "do": [.map(keys)]])
    return true
  }

  private func canMove(_ path: [String]) -> Bool {
    guard let step = text[path], case .map(let keys) = YamlValue(step), !path.contains("tx"),
      let row = graph.rows.first(where: { graph[$0.name] == step["write"]?.text }), row.owner == nil,
      let node = graph.nodes.first(where: { $0.name == path[1] }), node.kind != .stream, node.work != .transactional
    else { return false }
    return step["to"] != nil && (step["from"] == nil) == (step["else"] == nil)
      && keys.allSatisfy { ["write", "to", "from", "older", "else"].contains($0.key) }
  }

  /// Declares the rows that one node tests and writes.
  mutating func declareGuardingRows() throws -> Bool {
    let accesses = ["read", "write"].flatMap { verb in
      steps(with: verb).compactMap { path in
        text[path + ["row"]]?.text.map { (path: path, row: text[path + [verb]]?.text ?? "", field: $0) }
      }
    }
    let rows = accesses.grouped(by: \.row).filter { same in
      same.contains { text[$0.path]?["found"] != nil } && same.allSatisfy { $0.path[1] == same[0].path[1] }
    }
    for same in rows {
      for access in same { try text.remove(access.path + ["row"]) }
      try declare(same[0].row, as: "{by: \(same[0].field)}")
    }
    return !rows.isEmpty
  }

  private func steps(with verb: String) -> [[String]] {
    text.spots.filter { $0.isKey && $0.path.first == "nodes" && $0.path.last == verb }.map { $0.path.dropLast() }
  }

  // MARK: Expectations

  mutating func stateFields() throws -> Bool {
    let expected = graph.expectations
    return try list(
      once: expected.once.map { name in
        expected.countingField(of: name).map { "{\(graph[name]): \(graph[$0])}" } ?? graph[name]
      })
  }

  /// Without entries, it leaves `once` to its default.
  mutating func list(once entries: [String]) throws -> Bool {
    if entries.isEmpty {
      try text.remove(["expect", "once"])
    } else {
      try text.set(["expect", "once"], to: .list(entries.map(YamlValue.verbatim)))
    }
    return true
  }
}
