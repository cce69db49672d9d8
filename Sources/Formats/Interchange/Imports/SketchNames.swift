/// The names under which the parts of a sketch stand in a graph file, and what became of those that could not stay.
struct SketchNames {
  /// By position, as people read them.
  let nodes: [String]
  let channels: [String]
  private(set) var notes: [ImportNote] = []
  /// What more than one node keeps something in.
  private var shared: Set<String> = []

  init(_ sketch: Sketch) {
    nodes = Self.unique(sketch.nodes.map(\.name), forbidden: "/.", fallback: "node")
    channels = Self.unique(sketch.channels.map(\.name), forbidden: "/", fallback: "channel")
    for (node, name) in zip(sketch.nodes, nodes) { note(node.name, name, node.line, node.file) }
    for (channel, name) in zip(sketch.channels, channels) { note(channel.name, name, channel.line, channel.file) }
    var keepers: [String: Int] = [:]
    for action in sketch.actions {
      guard case .write(let name) = action.deed else { continue }
      if keepers[name, default: action.node] != action.node { shared.insert(name) }
      keepers[name] = action.node
    }
  }

  private mutating func note(_ old: String, _ new: String, _ line: Int, _ file: Int) {
    guard old != new else { return }
    notes.append(ImportNote(line: line, file: file, "`\(Self.oneLine(old))` is called `\(new)` in the graph file"))
  }

  // MARK: As a graph file writes them

  func node(_ position: Int, handler: String? = nil) -> String {
    Self.scalar(nodes[position] + (handler.map { ".\($0)" } ?? ""))
  }

  func channel(_ position: Int) -> String { Self.scalar(channels[position]) }

  /// The entries of `spans.names` for the parts that spans know by other names.
  func selectors(in sketch: Sketch) -> [(name: String, selector: String)] {
    var entries: [(name: String, selectors: [String])] = []
    func add(_ name: String, _ attribute: String, _ recorded: [String]) {
      // `observe` itself disregards case and punctuation.
      let letters = { (text: String) in text.lowercased().filter { $0.isLetter || $0.isNumber } }
      let values = recorded.filter { letters($0) != letters(name) }.map { Self.scalar(Self.oneLine($0)) }
      guard !values.isEmpty else { return }
      let selector = "{\(attribute): \(values.count == 1 ? values[0] : "[\(values.joined(separator: ", "))]")}"
      // A node may have the name of its queue.
      guard let same = entries.firstIndex(where: { $0.name == name }) else { return entries.append((name, [selector])) }
      entries[same].selectors.append(selector)
    }
    for (node, name) in zip(sketch.nodes, nodes) {
      if let attribute = node.spanAttribute { add(name, attribute, [node.name]) }
    }
    for (channel, name) in zip(sketch.channels, channels) {
      add(name, "messaging.destination.name", [channel.name] + Self.patterns(for: channel.aliases.sorted()))
    }
    return entries.map { name, all in (Self.scalar(name), all.count == 1 ? all[0] : "[\(all.joined(separator: ", "))]")
    }
  }

  /// Many names are those of temporary queues. A name with `*` is a subscription, and would select other channels too.
  private static func patterns(for aliases: [String]) -> [String] {
    let names = aliases.filter { !$0.contains("*") }
    guard names.count > 8, let first = names.first, let last = names.last else { return names }
    let common = String(zip(first, last).prefix { $0 == $1 }.map(\.0))
    return common.count >= 4 ? [common + "*"] : names
  }

  static func branches(of decision: Sketch.Decision) -> [String] {
    unique(decision.answers, forbidden: "/", fallback: "branch").map(scalar)
  }

  /// What a node keeps where the source says nothing.
  func state(of node: Int) -> String { Self.scalar(joined(nodes[node], "state")) }

  /// What a node keeps in a database. One name is one effect: two nodes that write to one database do two things.
  func kept(_ name: String, by node: Int) -> String {
    let plain = Self.name(name, forbidden: "/")
    let own = plain.isEmpty ? "database" : plain
    return Self.scalar(shared.contains(name) ? joined(nodes[node], own) : own)
  }

  private func joined(_ node: String, _ word: String) -> String {
    node + (node.contains(" ") || word.contains(" ") ? " " : "_") + word
  }

  // MARK: Words

  static func oneLine(_ text: String) -> String {
    String(String.UnicodeScalarView(text.unicodeScalars.prefix(200).map { isVisible($0) ? $0 : " " }))
  }

  private static func isVisible(_ scalar: Unicode.Scalar) -> Bool {
    !invisible.contains(scalar.properties.generalCategory)
  }

  private static let invisible: [Unicode.GeneralCategory] = [
    .control, .format, .privateUse, .surrogate, .unassigned, .lineSeparator, .paragraphSeparator,
  ]

  /// A name that graph files take: one short line without what has a meaning in references.
  static func name(_ text: String, forbidden: String) -> String {
    var name = String.UnicodeScalarView()
    for scalar in text.unicodeScalars.prefix(120) {
      let isFree = isVisible(scalar) && !forbidden.unicodeScalars.contains(scalar)
      name.append(isFree ? scalar : "-")
    }
    while name.first == " " || name.first == "-" { name.removeFirst() }
    while name.last == " " || name.last == "-" || String(name).utf8.count > 180 { name.removeLast() }
    return String(name).replacing("->", with: "-")
  }

  /// One name for each. Who can keep its own does, whoever else comes near it.
  private static func unique(_ names: [String], forbidden: String, fallback: String) -> [String] {
    // `rpc` and timers are triggers of their own, and `work` stands for the whole handler.
    var taken: Set<String> = ["rpc", "work", "start", "request"]
    var result = names.map { name($0, forbidden: forbidden) }
    let isKept = zip(names, result).map { old, new in old == new && !isReserved(new) && taken.insert(new).inserted }
    for position in result.indices where !isKept[position] {
      let base = isReserved(result[position]) ? fallback : result[position]
      var candidate = base
      var number = 2
      while !taken.insert(candidate).inserted {
        candidate = "\(base)-\(number)"
        number += 1
      }
      result[position] = candidate
    }
    return result
  }

  private static func isReserved(_ name: String) -> Bool {
    name.isEmpty || name.hasPrefix("every ") || name.hasPrefix("cron ")
  }

  /// As YAML reads it back: plain where it is a word, else in quotes.
  static func scalar(_ text: String) -> String {
    let isWord = text.utf8.allSatisfy { byte in
      switch Unicode.Scalar(byte) {
      case "a"..."z", "A"..."Z", "0"..."9", "_", "-", ".": true
      default: false
      }
    }
    let begins = text.unicodeScalars.first.map { ("a"..."z").contains($0) || ("A"..."Z").contains($0) } ?? false
    if isWord, begins, !["true", "false", "yes", "no", "null", "on", "off"].contains(text.lowercased()) { return text }
    let quoted = text.map { $0 == "\"" || $0 == "\\" ? "\\\($0)" : String($0) }.joined()
    return "\"\(quoted)\""
  }
}
