import Documents
public import GraphFile

/// Writes an imported design as a graph file.
extension SourceMap {
  /// The imported design as a graph file, with a comment at each value that the import guessed.
  public var graphFileText: String {
    var lines: [String] = []
    for section in root.entries() {
      guard ["nodes", "channels"].contains(section.name), !section.value.children.isEmpty else {
        lines.append("\(section.name): \(flow(section.value))")
        continue
      }
      lines.append("\(section.name):")
      for part in section.value.entries() {
        lines.append("  \(flow(part.key)):\(part.value.children.isEmpty ? " " + flow(part.value) : "")")
        for pair in part.value.entries() {
          if pair.name == "do", !pair.value.children.isEmpty {
            lines += ["    do:"] + pair.value.children.map { "      - \(flow($0))\(comment(on: $0))" }
          } else {
            lines.append("    \(pair.name): \(flow(pair.value))\(comment(on: pair.value))")
          }
        }
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// A node's steps as one line of YAML, with an idempotency key added to each effect.
  public func keyedSteps(of node: String) -> String {
    let steps = root.all("nodes", node, "do").map {
      $0["effect"] == nil ? $0 : $0.merged(over: $0.words(["key": "id"]))
    }
    return flow(root.list(steps))
  }

  private func flow(_ item: Item) -> String { FlowText.text(of: item) }

  func guess(in item: Item) -> Item? {
    item.origin == .guess ? item : item.children.compactMap(guess(in:)).first
  }

  private func comment(on item: Item) -> String { guess(in: item).map { "  # guess, from \(words(for: $0))" } ?? "" }

  func words(for item: Item) -> String {
    let line = Int(item.place.line)
    return "\(source.part(withLine: line)?.name ?? ""):\(source.origin(ofLine: line).line)"
  }
}
