import Documents
public import GraphFile

/// Writes an imported design as a graph file, or writes an overlay file that asks for what the import could not know.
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

  /// A starter overlay file: questions about facts that the infrastructure files lack, with commented-out answers.
  public var firstOverlay: String {
    var lines = [
      "# Facts that the files lack. To answer a question, correct the line below it and remove its `# `.",
      "from: \(flow(root.word(source.parts.first?.name ?? "")))",
    ]
    if !openParameters.isEmpty {
      let values = YamlValue.map(openParameters.map { YamlValue.Entry(key: $0, value: "VALUE") }).text(isJSON: false)
      lines += ["", "# Which values does the deployment pass in?", "# parameters: \(values)"]
    }
    let guessed = root.entries("nodes").filter { $0.value["do"].flatMap(guess(in:)) != nil }
      .filter { !$0.value.isStateMachine && $0.value["kind"]?.text != "client" }
    if !guessed.isEmpty { lines += ["", "nodes:"] }
    for node in guessed {
      lines += [
        "  # What does \(node.name) do (\(words(for: node.key)))? Keep `key` only if it deduplicates retries.",
        "  # \(flow(node.key)): {do: \(keyedSteps(of: node.name))}",
      ]
    }
    let parked = Set(root.everything(named: "dlq").compactMap(\.text))
    let unowned = root.entries("channels").filter { parked.contains($0.name) && $0.value["redrive"] == nil }
    if !unowned.isEmpty { lines += ["", "channels:", "  # Who owns the dead letters?"] }
    lines += unowned.map { "  # \(flow($0.key)): {redrive: the team on call}" }
    let effects = (root.everything(named: "effect") + root.everything(named: "write")).compactMap(\.text)
    // Suggest `once` only for effects that a single step performs; any other happens twice even without a fault.
    let uses = Dictionary(grouping: effects) { $0 }
    let names = flow(root.list(effects.filter { uses[$0]?.count == 1 }.sorted().map(root.word)))
    lines += ["", "# Every run that violates an expectation below is reported.", "expect:"]
    lines += ["  # Which effects must happen exactly once?", "  # once: \(names)"]
    let groups: [Item] = mainPaths.map { root.list($0.map(root.word)) }
    if !groups.isEmpty {
      lines += ["  # Which must all happen, or none of them?", "  # all_or_none: \(flow(root.list(groups)))"]
      lines += ["  # Which effect compensates which?", "  # compensated_by: {EFFECT: ITS_OPPOSITE}"]
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// The effects on each state machine's success path, excluding branches, compensations and lookups.
  private var mainPaths: [[String]] {
    let lookups = TaskReading.lookups + ["check", "validate"]
    let machines = root.entries("nodes").filter { $0.value["engine"]?.text == "step_functions" }
    let paths = machines.map { machine -> [String] in
      let steps = machine.value.all("do").flatMap { step -> [Item] in
        guard let callee = step["call"]?.text else { return [step] }
        return root.all("nodes", callee, "do")
      }
      let names: [String] = steps.compactMap { ($0["effect"] ?? $0["write"])?.text }
      var seen: Set<String> = []
      return names.filter { !$0.nameWords.contains(where: lookups.contains) && seen.insert($0).inserted }
    }
    return paths.filter { $0.count > 1 }
  }

  /// A node's steps as one line of YAML, with an idempotency key added to each effect.
  public func keyedSteps(of node: String) -> String {
    let steps = root.all("nodes", node, "do").map {
      $0["effect"] == nil ? $0 : $0.merged(over: $0.words(["key": "id"]))
    }
    return flow(root.list(steps))
  }

  private func flow(_ item: Item) -> String { FlowText.text(of: item) }

  private func guess(in item: Item) -> Item? {
    item.origin == .guess ? item : item.children.compactMap(guess(in:)).first
  }

  private func comment(on item: Item) -> String { guess(in: item).map { "  # guess, from \(words(for: $0))" } ?? "" }

  private func words(for item: Item) -> String {
    let line = Int(item.place.line)
    return "\(source.part(withLine: line)?.name ?? ""):\(source.origin(ofLine: line).line)"
  }
}
