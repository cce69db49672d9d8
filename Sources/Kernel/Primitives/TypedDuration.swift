/// A duration as people type it: `10ms`, `10 ms`, `60sec`, `1 minute`, `1m30s`, `0,01s`.
public struct TypedDuration: Equatable, Sendable {
  public struct Unit: Sendable {
    /// The unit's lowercase names; the first is its symbol.
    public let names: [String]
    let microseconds: Int64

    public var symbol: String { names[0] }
  }

  /// The time units in which a duration is printed in normal form, longest first.
  private static let canonicalUnits = [
    Unit(names: ["d", "day", "days"], microseconds: 86_400_000_000),
    Unit(names: ["h", "hr", "hrs", "hour", "hours"], microseconds: 3_600_000_000),
    Unit(names: ["m", "min", "mins", "minute", "minutes"], microseconds: 60_000_000),
    Unit(names: ["s", "sec", "secs", "second", "seconds"], microseconds: 1_000_000),
    Unit(names: ["ms", "msec", "msecs", "millis", "millisecond", "milliseconds"], microseconds: 1_000),
  ]
  public static let units =
    canonicalUnits + [
      Unit(names: ["w", "week", "weeks"], microseconds: 604_800_000_000),
      Unit(names: ["us", "\u{B5}s", "\u{3BC}s", "microsecond", "microseconds"], microseconds: 1),
    ]
  private static let calendarUnits = ["mo", "month", "months", "y", "yr", "year", "years"]
  /// The longest accepted duration, a hundred years: longer than any simulated run, and far from integer overflow.
  public static let longest = SimDuration.hours(100 * 365 * 24)

  public let length: SimDuration
  /// The duration as one number and one of `ms`, `s`, `m`, `h` and `d`. Keeps the typed number and unit if possible.
  public let canonical: String

  public init(_ text: some StringProtocol) throws(Spelling.Problem) {
    let typed = Spelling.trimmed(text)
    let terms = try Self.terms(of: typed.trimmingPrefix("-"))
    guard typed.first != "-" else { throw .outOfRange("a duration cannot be negative") }
    let sum = terms.reduce(0) { $0 + (Double($1.number) ?? .infinity) * Double($1.unit.microseconds) }
    guard sum <= Double(Self.longest.microseconds) else { throw .outOfRange("a duration has at most 36500d") }
    length = .microseconds(Int64(sum.rounded()))
    let keepsUnit = terms.count == 1 && Self.canonicalUnits.contains { $0.symbol == terms[0].unit.symbol }
    canonical = keepsUnit ? terms[0].number + terms[0].unit.symbol : Self.spelling(of: length.microseconds)
  }

  /// The unit with this name; nil if the word is not a time unit.
  public static func unit(named name: some StringProtocol) throws(Spelling.Problem) -> Unit? {
    if name == "M" { throw .malformed("`M` is ambiguous: write `m` for minutes, and months in days, such as `30d`") }
    let word = name.lowercased()
    if calendarUnits.contains(word) { throw .malformed("months and years differ in length: write days, such as `30d`") }
    return units.first { $0.names.contains(word) }
  }

  /// Splits a duration into one or more terms, each with a shorter unit than the one before.
  private static func terms(of text: Substring) throws(Spelling.Problem) -> [(number: String, unit: Unit)] {
    var terms: [(number: String, unit: Unit)] = []
    var rest = text
    repeat {
      let number = rest.prefix(while: Spelling.isPartOfNumber)
      let name = rest[number.endIndex...].prefix(while: \.isLetter)
      rest = rest[name.endIndex...]
      // Reject a number that starts with a separator, or `1m, 30s` would be read as a minute and 0.3 seconds.
      guard number.contains(where: Spelling.isDigit), number.first != ",", terms.isEmpty || number.first != "." else {
        throw .otherType
      }
      guard let unit = try unit(named: name) else {
        // Text such as `2 approvals` or `3d-secure` is a name, so do not report it as a duration with a wrong unit.
        guard terms.isEmpty, rest.isEmpty, number.first?.isNumber == true, !number.contains(where: \.isWhitespace)
        else { throw .otherType }
        _ = try Spelling.decimal(number)
        throw name.isEmpty ? .missingUnit : .malformed("the units are `ms`, `s`, `m`, `h` and `d`")
      }
      guard unit.microseconds < terms.last?.unit.microseconds ?? .max else { throw .otherType }
      terms.append((try Spelling.decimal(number), unit))
    } while !rest.isEmpty
    return terms
  }

  /// Formats a duration as one number in the largest unit that divides it.
  public static func spelling(of microseconds: Int64) -> String {
    guard let unit = canonicalUnits.first(where: { microseconds.isMultiple(of: $0.microseconds) }) else {
      return "\(microseconds / 1_000).\(String(1_000 + microseconds % 1_000).dropFirst())ms"
    }
    return "\(microseconds / unit.microseconds)\(unit.symbol)"
  }
}
