import Documents
import GraphFile
import Text

/// Tells a design, however misspelt or malformed, from the YAML of tools that share some of its top-level keys.
///
/// A design that is taken for another tool's file passes unseen. The opposite mistake ends a check with an error.
struct DesignLikeness {
  /// The top-level keys of a graph file that few other tools use.
  private static let ownKeys = [
    "nodes", "channels", "scenarios", "expect", "budgets", "horizon", "max_outage", "headway",
  ]
  private static let commonKeys = [
    "name", "summary", "from", "parameters", "logs", "workflow", "network", "allow", "spans", "include",
  ]
  private static let foreignKeys = ["apiVersion", "openapi", "swagger", "asyncapi"]
  /// Words that are one typo away from a key, but are usually meant.
  private static let homonyms = ["node", "notes", "codes", "modes", "form", "channel", "scenario", "budget", "export"]
  /// What stands inside the nodes of nearly every design.
  private static let nodeWords =
    [" do:", "{do:", "trigger:", "handlers:"] + ["client", "service", "store", "function"].map { "kind: " + $0 }

  private static let schemaMark = "=headway.schema.json"
  private static let sourceEndings = [".yaml", ".yml", ".json", ".template", ".tf", "cdk.out"]

  private let text: RawText
  private let bytes: [UInt8]
  /// The keys of a graph file that the text has, correctly spelt.
  private let known: Set<String>
  private let unknownCount: Int
  private let isForeign: Bool

  init(keys: [String], _ text: RawText, bytes: [UInt8]) {
    let all = Self.ownKeys + Self.commonKeys
    var names = NearestName()
    let isLikely =
      keys.contains(where: Self.homonyms.contains)
      && (keys.contains(where: Self.ownKeys.contains) || Self.nodeWords.contains(where: text.contains))
    let meant = keys.prefix(200).filter { isLikely || !Self.homonyms.contains($0) }
      .compactMap { all.contains($0) ? $0 : names.nearest(to: $0, among: all, mostEdits: 2) }
    (self.text, self.bytes, known, unknownCount) = (text, bytes, Set(meant), keys.count - meant.count)
    isForeign = keys.contains(where: Self.foreignKeys.contains)
  }

  var isOverlay: Bool {
    guard known.contains("from"), known.count >= unknownCount, !isForeign,
      Self.sourceEndings.contains(where: text.contains)
    else { return false }
    guard !Self.ownKeys.contains(where: known.contains), let from = TemplateFiles.parse(bytes)?["from"] else {
      return true
    }
    // In other tools it is a sender or a base image.
    return from.texts.contains { Self.sourceEndings.contains(where: $0.contains) }
  }

  var isDesign: Bool { hasDesignKeys && !hasForeignLists }

  /// True if the file has only lists where a design has maps, as the hosts of a cluster or the channels of conda are.
  /// A design whose nodes are a list by mistake still has their words.
  private var hasForeignLists: Bool {
    let wordCount = Self.nodeWords.count(where: text.contains)
    guard wordCount < (unknownCount == 0 ? 1 : 2), !known.contains("headway"), !text.contains(Self.schemaMark),
      let root = TemplateFiles.parse(bytes)
    else { return false }
    func isList(_ item: Item) -> Bool { item.pairs == nil && !item.children.isEmpty }
    let sections = root.entries().filter { Self.ownKeys.contains($0.name) }.map(\.value)
    guard sections.isEmpty else { return sections.allSatisfy(isList) }
    return known == ["name", "allow"] && !text.contains("rule")
  }

  private var hasDesignKeys: Bool {
    guard !known.isEmpty else { return false }
    if known.contains("nodes"), Self.nodeWords.contains(where: text.contains) { return true }
    guard !isForeign else { return false }
    let ownCount = Self.ownKeys.count(where: known.contains)
    // All its nodes may be shared.
    if unknownCount == 0, known.contains("include"), ownCount > 0 { return true }
    if unknownCount == 0, known.contains("nodes") || known.contains("headway") { return true }
    if unknownCount == 0, known.contains("name"), ownCount > 0 || known.contains("allow") { return true }
    if ownCount > 1, known.count > unknownCount { return true }
    // The nodes stand under another key, such as `services`.
    if known.count >= unknownCount, known != ["parameters"], Self.nodeWords.count(where: text.contains) > 1 {
      return true
    }
    return text.contains(Self.schemaMark)
  }
}
