import Text

/// Tells a design, however misspelt or malformed, from the YAML of tools that share some of its top-level keys.
///
/// A design that is taken for another tool's file passes unseen. The opposite mistake ends a check with an error.
struct DesignLikeness {
  /// The top-level keys of a graph file that few other tools use.
  private static let ownKeys = [
    "nodes", "channels", "scenarios", "expect", "budgets", "horizon", "max_outage", "headway",
  ]
  private static let commonKeys = ["name", "summary", "from", "parameters", "logs", "workflow", "network", "allow"]
  private static let foreignKeys = ["apiVersion", "openapi", "swagger", "asyncapi"]
  /// Words that are one typo away from a key, but are usually meant.
  private static let homonyms = ["node", "notes", "codes", "modes", "form", "channel", "scenario", "budget", "export"]
  /// What stands inside the nodes of nearly every design.
  private static let nodeWords =
    [" do:", "{do:", "trigger:", "handlers:"] + ["client", "service", "store", "function"].map { "kind: " + $0 }

  private let text: RawText
  /// The keys of a graph file that the text has, correctly spelt.
  private let known: Set<String>
  private let unknownCount: Int
  private let isForeign: Bool

  init(keys: [String], _ text: RawText) {
    let all = Self.ownKeys + Self.commonKeys
    var names = NearestName()
    let isLikely =
      keys.contains(where: Self.homonyms.contains)
      && (keys.contains(where: Self.ownKeys.contains) || Self.nodeWords.contains(where: text.contains))
    let meant = keys.prefix(200).filter { isLikely || !Self.homonyms.contains($0) }
      .compactMap { all.contains($0) ? $0 : names.nearest(to: $0, among: all, mostEdits: 2) }
    (self.text, known, unknownCount) = (text, Set(meant), keys.count - meant.count)
    isForeign = keys.contains(where: Self.foreignKeys.contains)
  }

  var isOverlay: Bool {
    known.contains("from") && known.count >= unknownCount && !isForeign
      && [".yaml", ".yml", ".json", ".template", ".tf", "cdk.out"].contains(where: text.contains)
  }

  var isDesign: Bool {
    guard !known.isEmpty else { return false }
    if known.contains("nodes"), Self.nodeWords.contains(where: text.contains) { return true }
    guard !isForeign else { return false }
    let ownCount = Self.ownKeys.count(where: known.contains)
    if unknownCount == 0, known.contains("nodes") || known.contains("headway") { return true }
    if unknownCount == 0, known.contains("name"), ownCount > 0 || known.contains("allow") { return true }
    if ownCount > 1, known.count > unknownCount { return true }
    // The nodes stand under another key, such as `services`.
    if known.count >= unknownCount, known != ["parameters"], Self.nodeWords.count(where: text.contains) > 1 {
      return true
    }
    return text.contains("=headway.schema.json")
  }
}
