import ProgressGraph

/// Replaces the numbers of a log's machines by their names in the log pane: `orders/log/5` becomes `orders/log/w1`.
struct MachineNames: Sendable {
  /// The design's replicated logs, keyed by address, such as `orders/log`. For lookup only.
  private var logs: [Substring: LogSpecification] = [:]

  init(_ graph: Graph) {
    for channel in graph.channels { logs["\(channel.name)/log"] = channel.log }
    for node in graph.nodes { logs["\(node.name)/journal"] = node.journal }
  }

  /// Replaces the number in every machine address of the text with the machine's name.
  func callAsFunction(_ text: String) -> String {
    guard text.utf8.count(where: { $0 == UInt8(ascii: "/") }) > 1 else { return text }
    var parts = text.split(separator: "/", omittingEmptySubsequences: false)
    for position in parts.indices.dropFirst(2) {
      let (before, digits) = (parts[position - 2], parts[position].prefix(while: \.isNumber))
      guard let number = Int(digits), number > 0 else { continue }
      let owners = before.indices.lazy.compactMap { [kind = parts[position - 1]] in logs[before[$0...] + "/" + kind] }
      guard let name = owners.first?.layout.addresses.dropFirst(number - 1).first else { continue }
      parts[position] = name[...] + parts[position].dropFirst(digits.count)
    }
    return parts.joined(separator: "/")
  }
}
