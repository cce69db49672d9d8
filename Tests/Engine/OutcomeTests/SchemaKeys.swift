import Documents
import Primitives

@testable import GraphFile

/// Lists keys of graph files, each with the kind of map that it is in: `a node: retry`.
///
/// A key that queues and topics, all steps or several faults share counts once.
struct SchemaKeys {
  private(set) var found: Set<String> = []

  static var all: Set<String> {
    var keys = SchemaKeys()
    keys.add(.table(Tables.graph), in: nil)
    keys.add(.variants(StepTables.steps), in: nil)
    return keys.found
  }

  /// Adds the keys that a file uses.
  mutating func add(_ text: String) {
    var findings = Findings(checking: Array(text.utf8), file: "design.yaml")
    if let root = YamlDocument.read(&findings) { add(.table(Tables.graph), in: root) }
  }

  /// Without an item, adds every key that the shape allows, except those of steps.
  private mutating func add(_ shape: Shape, in item: Item?) {
    switch shape {
    case .scalar: break
    case .step: if item != nil { add(.variants(StepTables.steps), in: item) }
    case .steps: add(.list(.step), in: item)
    case .mixed(_, let list, let map): for form in [list, map].compactMap(\.self) { add(form, in: item) }
    case .list(let element, _, _):
      if item == nil { add(element, in: nil) }
      for child in item?.elements ?? [] { add(element, in: child) }
    case .names(_, let value, _):
      if item == nil { add(value, in: nil) }
      for pair in item?.pairs ?? [] { add(value, in: pair.value) }
    case .table(let table): add(table, in: item) { _ in table.noun }
    case .variants(let variants):
      for (name, table) in variants.tables where item.map({ Self.variant(of: $0, variants) == name }) ?? true {
        let isShared = ["a channel", "a fault"].contains(variants.noun) && name != "table"
        add(table, in: item) { isShared || ["when", "recorded"].contains($0) ? variants.noun : table.noun }
      }
    }
  }

  private mutating func add(_ table: GraphFile.Table, in item: Item?, noun: (String) -> String) {
    for key in table.keys where (item == nil || item?[key.name] != nil) && !Self.inert.contains(key.name) {
      found.insert("\(noun(key.name)): \(key.name)")
      add(key.shape, in: item?[key.name])
    }
  }

  /// Keys that affect no run, nor does anything under them. `managed` and `max_outage` only limit a search.
  /// The keys on results have random designs of their own, in `FaultDemandTests`.
  private static let inert: Set = [
    "headway", "name", "summary", "team", "availability", "redrive", "schema", "compat", "budgets", "spans", "allow",
    "outcome", "managed", "max_outage", "result", "effects", "rides_out", "under",
  ]

  private static func variant(of item: Item, _ variants: Variants) -> String? {
    switch variants.discriminator {
    case .presence: variants.tables.map(\.name).first { item[$0] != nil }
    case .value(let key): item[key]?.text ?? variants.impliedVariant(of: item)
    }
  }

  // MARK: Logs

  /// A valid log with random settings. They come from the schema, because the protocols have over a hundred.
  static func randomLog(using generator: inout SeededGenerator) -> String {
    let table = pick(LogTables.protocols.tables, using: &generator).table
    while true {
      let log = randomValue(.table(table), using: &generator)
      let text = "nodes: {web: {kind: client, do: [{send: jobs}]}}\nchannels: {jobs: {kind: queue, log: \(log)}}"
      if GraphReader.decode(text, file: "log.yaml").graph != nil { return log }
    }
  }

  private static func randomValue(_ shape: Shape, using generator: inout SeededGenerator) -> String {
    if case .table(let table) = shape {
      let keys = table.keys.filter { $0.isRequired || generator.next(below: 3) < ($0.name == "weaken" ? 2 : 1) }
      return "{\(keys.map { "\($0.name): \(randomValue($0.shape, using: &generator))" }.joined(separator: ", "))}"
    }
    guard case .scalar(let forms) = shape else { preconditionFailure("a setting of a log is a scalar or a map") }
    return switch pick(forms, using: &generator) {
    case .word(let words): pick(words, using: &generator)
    case .count(let range): String(pick(Array(range.prefix(4)), using: &generator))
    case .duration: pick(["200ms", "2s"], using: &generator)
    default: pick(["true", "false"], using: &generator)
    }
  }

  private static func pick<Element>(_ all: [Element], using generator: inout SeededGenerator) -> Element {
    all[Int(generator.next(below: UInt64(all.count)))]
  }
}
