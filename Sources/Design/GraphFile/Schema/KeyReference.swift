import ProgressGraph

/// The keys of graph files as one page of Markdown, written from the tables that the reader checks files against.
extension GraphReader {
  /// Leaves out logs, budgets and the faults of scenarios, which a design derived from code does not need.
  package static func keyReference() -> String {
    let steps = StepTables.steps.tables.map(\.table)
    let topLevel = [
      "name", "summary", "include", "shared", "nodes", "channels", "rows", "workflow", "expect", "max_outage", "allow",
    ]
    let sections = [
      section("Top level", topLevel.compactMap(Tables.graph.key)),
      section("A node", Tables.node.keys),
      section("A reader: `trigger: {CHANNEL: {…}}`", DeliveryTables.reader.keys),
      section("Queues and topics", Tables.queue.keys.filter { $0.name != "kind" && Tables.topic.key($0.name) != nil }),
      section("Only queues", Tables.queue.keys.filter { $0.name == "kind" || Tables.topic.key($0.name) == nil }),
      section("Only topics", Tables.topic.keys.filter { $0.name == "kind" || Tables.queue.key($0.name) == nil }),
      section("A row: `rows: {NAME: {…}}`", RowTables.declaration.keys),
      section("Every step", steps[0].keys.filter { key in steps.allSatisfy { $0.key(key.name) != nil } }),
      verbs(steps),
      section("`workflow`", Tables.workflow.keys),
      section("`expect`", Tables.expect.keys),
      systems("Products: `product` of a channel", RealSystem.products),
      systems("Engines: `engine` of a node", RealSystem.engines),
    ]
    return sections.joined(separator: "\n\n") + "\n"
  }

  private static func section(_ title: String, _ keys: [Table.Key]) -> String {
    (["## \(title)", ""] + keys.map(\.referenceLine)).joined(separator: "\n")
  }

  private static func verbs(_ steps: [Table]) -> String {
    let lines = steps.flatMap { step in
      let own = step.keys.filter { key in !steps.allSatisfy { $0.key(key.name) != nil } }
      return own.prefix(1).map(\.referenceLine) + own.dropFirst().map { "  " + $0.referenceLine }
    }
    return (["## Steps: one verb and its modifiers", ""] + lines).joined(separator: "\n")
  }

  private static func systems(_ title: String, _ systems: [RealSystem]) -> String {
    let lines = systems.map { system in
      let required = system.required.map { " You must set `\($0.rawValue)`." }
      let reader = system.reader.text.isEmpty ? "" : " Readers: `\(system.reader.text)`."
      return "- `\(system.name)`: \(system.title). `\(system.defaults.text)`.\(reader)\(required.joined())"
    }
    return (["## \(title)", ""] + lines).joined(separator: "\n")
  }
}

extension Table.Key {
  fileprivate var referenceLine: String {
    "- `\(name)` (\(shape.notation)): \(summary)" + (defaultValue.map { " Default: \($0)." } ?? "")
  }
}

extension Shape {
  var notation: String {
    switch self {
    case .scalar(let forms): forms.map(\.notation).joined(separator: " | ")
    case .list(let element, _, _): "[\(element.notation), …]"
    case .names(_, let value, _): "{name: \(value.notation)}"
    // A longer table has a section of its own.
    case .table(let table): table.keys.count > 4 ? table.noun : "{\(table.keys.map(\.name).joined(separator: ", "))}"
    case .variants(let variants): variants.noun
    case .mixed(let scalar, let list, let map):
      [scalar.map(Shape.scalar), list, map].compactMap { $0?.notation }.joined(separator: " | ")
    case .step: "step"
    case .steps: "steps"
    }
  }
}

extension Shape.Scalar {
  fileprivate var notation: String {
    switch self {
    case .name: "name"
    case .text, .reason: "text"
    case .flag: "true | false"
    case .count(let range): range.upperBound == .max ? "number" : "\(range.lowerBound)–\(range.upperBound)"
    case .number: "number"
    case .duration: "duration"
    case .latency: "duration | `10ms..50ms` | `~10ms`"
    case .percentage: "percentage"
    // Products and engines have their own sections.
    case .word(let words): words.count > 8 ? "name" : words.map { "`\($0)`" }.joined(separator: " | ")
    case .date: "date"
    case .rate: "`50/s`"
    case .load: "`50/s for 10s`"
    case .anomaly: "anomaly code"
    case .rule: "rule code"
    case .timer: "`every 1h` | `cron 1h`"
    case .link: "`A -> B`"
    }
  }
}
