import Primitives
import Text

/// Every key of a graph file by the map that it belongs to, for docs/keys.md and `headway explain`.
package enum KeyIndex {
  private struct Entry {
    let key: Table.Key
    /// The verbs or kinds that take the key; empty if all do.
    let variants: [String]
  }

  private struct Section {
    let noun: String
    let entries: [Entry]
    /// The manual has these on the page of the logs.
    let isOfLog: Bool
  }

  /// In the order in which a walk from the top of a file meets them, but those of logs last.
  private static let sections: [Section] = {
    var found: [Section] = []
    var seen: Set<[String]> = []
    func add(_ noun: String, _ entries: [Entry], isOfLog: Bool) {
      guard seen.insert([noun] + entries.map(\.key.name)).inserted else { return }
      found.append(Section(noun: noun, entries: entries, isOfLog: isOfLog))
      for entry in entries { visit(entry.key.shape, isOfLog: isOfLog) }
    }
    func visit(_ shape: Shape?, isOfLog: Bool) {
      switch shape {
      case nil, .scalar: break
      case .list(let inner, _, _), .names(_, let inner, _): visit(inner, isOfLog: isOfLog)
      case .mixed(_, let list, let map): for inner in [list, map] { visit(inner, isOfLog: isOfLog) }
      case .step, .steps: visit(.variants(StepTables.steps), isOfLog: isOfLog)
      case .table(let table): add(table.noun, table.keys.map { Entry(key: $0, variants: []) }, isOfLog: isOfLog)
      case .variants(let variants):
        add(variants.noun, entries(of: variants), isOfLog: isOfLog || variants.noun == LogTables.protocols.noun)
      }
    }
    visit(.table(Tables.graph), isOfLog: false)
    return found.filter { !$0.isOfLog } + found.filter(\.isOfLog)
  }()

  /// A key that several variants declare alike is one entry. Those that all have come last.
  private static func entries(of variants: Variants) -> [Entry] {
    let all = variants.tables.flatMap { variant in variant.table.keys.map { (variant: variant.name, key: $0) } }
    let groups = all.grouped { [$0.key.name, $0.key.summary, $0.key.shape.notation] }
    let count = variants.tables.count
    return (groups.filter { $0.count < count } + groups.filter { $0.count == count }).map { same in
      var key = same[0].key
      let isVerb = same.map(\.variant) == [key.name]
      // A verb is required only in the sense that a step needs one of them.
      if isVerb { key.isRequired = false }
      return Entry(key: key, variants: isVerb || same.count == count ? [] : same.map(\.variant))
    }
  }

  // MARK: The lab's editor

  package struct Description: Sendable {
    package let name: String
    package let summary: String
    package let notation: String
  }

  package static var keysOfNode: [Description] { descriptions(in: Tables.node, except: ["do", "handlers"]) }

  package static var keysOfReader: [Description] { descriptions(in: DeliveryTables.reader, except: []) }

  /// Without `in` and `memory`, which the editor sets together.
  package static var keysOfRow: [Description] { descriptions(in: RowTables.declaration, except: ["in", "memory"]) }

  package static func keys(ofChannel kind: String) -> [Description] {
    descriptions(in: Tables.channels.tables.first { $0.name == kind }?.table, except: ["kind"])
  }

  package static func keys(ofStep verb: String) -> [Description] {
    descriptions(in: StepTables.steps.tables.first { $0.name == verb }?.table, except: [verb])
  }

  private static func descriptions(in table: Table?, except omitted: [String]) -> [Description] {
    (table?.keys ?? []).filter { !omitted.contains($0.name) }.map {
      Description(name: $0.name, summary: withoutLinks($0.summary), notation: $0.shape.notation.filter { $0 != "`" })
    }
  }

  // MARK: Explain

  package static var names: [String] { sections.flatMap { $0.entries.map(\.key.name) }.withoutRepeats }

  /// The summary of a key's first use, and a paragraph for each use. Nil if no map has this key.
  package static func uses(of name: String) -> (summary: String, paragraphs: [String])? {
    let uses = sections.flatMap { section in section.entries.filter { $0.key.name == name }.map { (section.noun, $0) } }
    guard let first = uses.first else { return nil }
    let paragraphs = uses.map { noun, entry in
      let key = entry.key
      let place = noun + (entry.variants.isEmpty ? "" : " (\(entry.variants.joined(separator: ", ")))")
      let usual = key.isRequired ? "Required." : key.defaultValue.map { "Default: \($0)." }
      let sentences = [
        "In \(place):", key.summary, key.details.map(withoutLinks), "Value: \(key.shape.notation).", usual,
      ]
      return sentences.compactMap(\.self).joined(separator: " ")
    }
    return (first.1.key.summary, paragraphs.withoutRepeats)
  }

  static func withoutLinks(_ markdown: String) -> String {
    markdown.replacing(/\[([^\[\]]+)\]\(([^)]+)\)/) { "\($0.1) (docs/\($0.2))" }
  }

  // MARK: The manual

  /// The text of docs/keys.md.
  package static var page: String {
    let head = """
      # Keys

      Every key of [a graph file](graph-file.md), by the map that it belongs to. `headway explain takeover` prints \
      one. A `product` or an `engine` [changes the defaults](real-systems.md). The retry keys of a node are the \
      defaults of its calls and effects. The keys of a log are in [Replicated logs](logs.md#settings).
      """
    return ([head] + sections.filter { !$0.isOfLog }.map(table)).joined(separator: "\n\n") + "\n"
  }

  private static func table(_ section: Section) -> String {
    let hasVariants = section.entries.contains { !$0.variants.isEmpty }
    func row(_ key: String, of variants: String, _ cells: String...) -> String {
      "| " + ([key] + (hasVariants ? [variants] : []) + cells).joined(separator: " | ") + " |"
    }
    let rows = section.entries.map { entry in
      let key = entry.key
      return row(
        "`\(key.name)`", of: entry.variants.isEmpty ? "–" : entry.variants.map { "`\($0)`" }.joined(separator: ", "),
        key.shape.notation.replacing(" | ", with: ", "), key.isRequired ? "required" : key.defaultValue ?? "–",
        [key.summary, key.details].compactMap(\.self).joined(separator: " "))
    }
    let title = section.noun.capitalizedFirst
    let rule = "|" + String(repeating: "---|", count: hasVariants ? 5 : 4)
    return (["## \(title)", "", row("key", of: "only with", "value", "default", "meaning"), rule] + rows)
      .joined(separator: "\n")
  }
}
