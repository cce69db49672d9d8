/// A count with its noun: `1 run`, `212 runs`.
public func counted(_ count: Int, _ noun: String, _ plural: String? = nil) -> String {
  count == 1 ? "1 \(noun)" : "\(count) \(plural ?? noun + "s")"
}

/// A list in prose: `a, b and c`. A list longer than `limit` ends with a count of the rest: `a, b and 7 more`.
public func enumerated(_ words: [String], _ conjunction: String = "and", limit: Int = .max) -> String {
  let shown = words.count > limit ? words.prefix(limit - 1) + ["\(words.count - limit + 1) more"] : words
  guard let last = shown.last, shown.count > 1 else { return shown.first ?? "" }
  return shown.dropLast().joined(separator: ", ") + " \(conjunction) \(last)"
}

/// A number with leading zeros.
public func padded(_ number: some BinaryInteger, to digits: Int) -> String {
  let text = String(number)
  return String(repeating: "0", count: max(0, digits - text.utf8.count)) + text
}

extension String {
  public var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
