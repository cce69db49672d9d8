import Documents
import Primitives
import ProgressGraph
import Text

/// Warns about likely typos. Steps implicitly declare the nodes, channels and state that they name, so a typo gives a
/// valid but unintended design.
extension GraphAssembly {
  mutating func warnAboutLookalikes(_ design: GraphIndex) {
    warnAboutImpliedNodes(design)
    warnAboutImpliedChannels(design)
    warnAboutReads()
  }

  private mutating func warnAboutImpliedNodes(_ design: GraphIndex) {
    // Ignore case, typographic quotes and non-ASCII spaces, all of which YAML treats as part of a name.
    func plain(_ name: String) -> String { name.lowercased().filter { $0.isASCII || $0.isLetter || $0.isNumber } }
    let declared = Dictionary(grouping: graph.nodes.filter { !$0.isImplied }.map(\.name), by: plain)
    let callable = graph.nodes.filter { !$0.isImplied && $0.kind != .client }.map(\.name)
    for (index, node) in graph.nodes.enumerated() where node.isImplied {
      var cause = "no node has this name"
      var meant = plain(node.name).isEmpty ? nil : declared[plain(node.name)]?.first
      if let meant {
        let isCase = meant.lowercased() == node.name.lowercased()
        cause = isCase ? "names are case-sensitive" : "typographic quotes and non-breaking spaces are part of a name"
      } else if let near = findings.names.mistyped(as: node.name, among: callable) {
        // Do not suggest the caller's own name: a service `mail` that calls `email` is not trying to call itself.
        let callers = design.nodes(of: node.handlers.flatMap(design.callers))
        if callers.contains(where: { graph[$0].name != near }) { meant = near }
      }
      guard let meant else { continue }
      let otherwise = declared[plain(node.name)] == nil ? " If not, declare it with `kind: external`" : ""
      findings.warning(
        .unknownNode, at: sources.nodes[index].key,
        "\(cause): `\(shortened(node.name))` is taken for an external system",
        hint: "did you mean `\(shortened(meant))`?\(otherwise)")
    }
  }

  /// Warns about undeclared channels whose names resemble known ones, unless a consumer also uses that name.
  private mutating func warnAboutImpliedChannels(_ design: GraphIndex) {
    let sourcesOfTables = Set(graph.channels.compactMap(\.source))
    func isMeant(_ id: ChannelID) -> Bool {
      graph[id].isDeclared || !design.recipients(of: id).isEmpty || sourcesOfTables.contains(id)
    }
    let known = graph.channelIDs.filter(isMeant).map { graph[$0].name }
    for id in graph.channelIDs where !isMeant(id) && !graph[id].name.hasSuffix(".dlq") {
      guard let meant = findings.names.mistyped(as: graph[id].name, among: known) else { continue }
      findings.warning(
        .unknownChannel, at: sources.channels[id.index].key,
        "no channel has this name: `\(shortened(graph[id].name))` is taken for a new one that nothing reads",
        hint: "did you mean `\(shortened(meant))`? If not, declare it under `channels`")
    }
  }

  private mutating func warnAboutReads() {
    let tables = graph.channels.filter { $0.kind == .table }.map(\.name)
    guard !tables.isEmpty else { return }
    let written = Set(graph.steps.compactMap(\.verb.ownEffect))
    for (index, step) in graph.steps.enumerated() {
      guard case .read(let name, nil, _) = step.verb, !written.contains(name), let item = sources.steps[index]["read"],
        let meant = findings.names.mistyped(as: graph[name], among: tables)
      else { continue }
      findings.warning(
        .unknownChannel, at: item, "no table has this name: `\(shortened(graph[name]))` is taken for the node's state",
        hint: "did you mean `\(shortened(meant))`?")
    }
  }
}
