package import Primitives
import ProgressGraph

/// Why a scalar is not what its place asks for.
typealias ScalarProblem = Spelling.Problem

/// Reads the small languages of scalars in their canonical spelling (`Respelling`): durations, ranges, percentages,
/// counts, dates.
enum ScalarReading {
  static func duration(_ text: String) -> Result<SimDuration, ScalarProblem> {
    typedDuration(text).flatMap { $0.canonical == text ? .success($0.length) : .failure(.otherType) }
  }

  /// A duration in any spelling.
  static func typedDuration(_ text: String) -> Result<TypedDuration, ScalarProblem> {
    durations.value(for: text) { Result { () throws(ScalarProblem) in try TypedDuration(text) } }
  }

  private static let durations = TextCache<Result<TypedDuration, ScalarProblem>>()

  static func latency(_ text: String) -> Result<DurationRange, ScalarProblem> {
    if text.first == "~" {
      return duration(String(text.dropFirst())).map { .exponential(mean: $0) }
    }
    guard let dots = text.firstRange(of: "..") else { return duration(text).map { .exactly($0) } }
    switch (duration(String(text[..<dots.lowerBound])), duration(String(text[dots.upperBound...]))) {
    case (.success(let low), .success(let high)):
      guard low <= high else { return .failure(.outOfRange("the range ends before it begins")) }
      return .success(.uniform(low: low, high: high))
    case (.failure(let problem), _), (_, .failure(let problem)): return .failure(problem)
    }
  }

  /// A percentage as a share of one.
  static func percentage(_ text: String) -> Result<Double, ScalarProblem> {
    guard text.last == "%" else {
      return .failure(decimal(text[...]) == nil ? .otherType : .malformed("a percentage ends with `%`"))
    }
    guard let number = decimal(text.dropLast()), let share = Double(text.dropLast() + "e-2") else {
      return .failure(.malformed("this is not a number"))
    }
    // Read as a share at once: dividing 99.9 by 100 gives a neighbour of 0.999.
    guard number <= 100 else { return .failure(.outOfRange("a percentage is at most 100%")) }
    return .success(share)
  }

  static func count(_ text: String, in range: ClosedRange<Int>) -> Result<Int, ScalarProblem> {
    let isNegative = text.first == "-"
    let digits = isNegative ? text.dropFirst() : text[...]
    guard !digits.isEmpty, digits.utf8.allSatisfy({ (0x30...0x39).contains($0) }) else { return .failure(.otherType) }
    guard let number = Int(text), range.contains(number) else {
      let bounds =
        range.upperBound == .max
        ? "at least \(range.lowerBound)" : "between \(range.lowerBound) and \(range.upperBound)"
      return .failure(.outOfRange("the number must be \(bounds)"))
    }
    return .success(number)
  }

  static func number(_ text: String) -> Result<Double, ScalarProblem> {
    guard let number = decimal(text[...]) else { return .failure(.otherType) }
    return .success(number)
  }

  /// `YYYY-MM-DD`, with a month and a day that exist.
  static func date(_ text: String) -> Result<String, ScalarProblem> {
    let parts = text.split(separator: "-", omittingEmptySubsequences: false)
    guard parts.count == 3, parts[0].count == 4, parts[1].count == 2, parts[2].count == 2,
      parts.allSatisfy({ $0.utf8.allSatisfy { (0x30...0x39).contains($0) } }),
      let year = Int(parts[0]), let month = Int(parts[1]), let day = Int(parts[2])
    else { return .failure(.malformed("a date is written 2027-01-31")) }
    let isLeap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
    let lengths = [31, isLeap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
    guard (1...12).contains(month), day >= 1, day <= lengths[month - 1] else {
      return .failure(.outOfRange("this day does not exist"))
    }
    return .success(text)
  }

  /// `50/s`.
  static func rate(_ text: String, from least: Int) -> Result<Rate, ScalarProblem> {
    let halves = text.split(separator: "/")
    guard halves.count == 2 else { return .failure(.otherType) }
    guard let periods = ["s": 3_600, "m": 60, "h": 1][halves[1]] else {
      return .failure(.malformed("a rate is per `s`, `m` or `h`"))
    }
    return count(String(halves[0]), in: least...1_000_000).map { Rate(perHour: $0 * periods) }
  }

  /// `50/s for 10s`, `~10/s..200/s for 5m`.
  static func load(_ text: String) -> Result<Load.Part, ScalarProblem> {
    let words = text.trimmingPrefix("~").split(separator: " ")
    guard words.count == 3, words[1] == "for", case let ends = words[0].split(separator: ".."),
      (1...2).contains(ends.count)
    else { return .failure(.otherType) }
    return Result { () throws(ScalarProblem) in
      try Load.Part(
        rate(String(ends[0]), from: 0).get(), to: rate(String(ends[ends.count - 1]), from: 0).get(),
        for: duration(String(words[2])).get(), isPoisson: text.first == "~")
    }
  }

  /// `every 1h` and `cron 1h`.
  static func timer(_ text: String) -> Result<(isDurable: Bool, interval: SimDuration), ScalarProblem>? {
    let words = text.split(separator: " ", omittingEmptySubsequences: true)
    guard let first = words.first, first == "every" || first == "cron", words.count <= 2 else { return nil }
    guard words.count == 2 else { return .failure(.malformed("a timer needs an interval: `\(first) 1h`")) }
    return duration(String(words[1])).flatMap { interval in
      guard interval > .zero else { return .failure(.outOfRange("a timer's interval must be longer than zero")) }
      return .success((first == "every", interval))
    }
  }

  /// `A -> B`
  static func link(_ text: String) -> (from: String, to: String)? {
    guard let arrow = text.firstRange(of: "->") else { return nil }
    return (Spelling.trimmed(text[..<arrow.lowerBound]), Spelling.trimmed(text[arrow.upperBound...]))
  }

  /// A plain decimal number without sign or exponent.
  private static func decimal(_ digits: Substring) -> Double? {
    let parts = digits.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count <= 2, parts.allSatisfy({ !$0.isEmpty && $0.utf8.allSatisfy { (0x30...0x39).contains($0) } })
    else { return nil }
    return Double(String(digits))
  }
}

/// Why a text cannot be a name; nil for one that can.
///
/// Calls are written `node.handler`, faults `NODE/STEP` and `A -> B`, so a name that holds these could not be referred
/// to.
func problem(ofName text: String, as kind: Shape.Name) -> String? {
  if text.utf8.count > 200 { return "a name has at most 200 bytes" }
  if text.isEmpty { return "a name cannot be empty" }
  var previous: UInt8 = 0
  for byte in text.utf8 {
    if byte == UInt8(ascii: "/"), kind != .path { return "a name cannot contain `/`" }
    if byte == UInt8(ascii: "."), case .node = kind { return "the name of a node cannot contain `.`" }
    if byte == UInt8(ascii: ">"), previous == UInt8(ascii: "-") { return "a name cannot contain `->`" }
    if byte < 0x20 || byte == 0x7F { return "a name is one line without control characters" }
    previous = byte
  }
  if text.utf8.first == 0x20 || text.utf8.last == 0x20 { return "a name cannot begin or end with a space" }
  if text.hasPrefix("::") || hasRunnerCommand(text) { return runnerCommandProblem }
  let isAscii = text.utf8.allSatisfy { $0 < 0x80 }
  if !isAscii, text.unicodeScalars.contains(where: isInvisible) { return "a name cannot contain invisible characters" }
  return nil
}

/// True if a CI runner would take a line of output with this text for a command, wherever the line is wrapped.
func hasRunnerCommand(_ text: String) -> Bool {
  guard text.utf8.contains(where: { $0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "#") }) else { return false }
  return text.contains(/(^|\s)::[A-Za-z].*::|##(vso)?\[/)
}

let runnerCommandProblem = "a CI runner would take this for a command, so it cannot begin with `::` or contain `##[`"

extension SimDuration {
  /// As a graph file writes it; nil for any other text.
  package init?(written text: String) {
    guard let duration = try? ScalarReading.duration(text.filter { !$0.isWhitespace }).get() else { return nil }
    self = duration
  }
}
