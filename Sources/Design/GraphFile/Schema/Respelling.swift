import Documents
import Primitives
import ProgressGraph
import Text

/// Normalizes each value of a graph file to its canonical spelling. The schema decides how: `QUEUE` is a channel kind
/// under `kind` and a name under `send`.
///
/// Later phases and reports therefore see only one spelling. Unrecognised values stay unchanged, and schema validation
/// reports them.
struct Respelling {
  /// The names defined in the file, which keep their spelling: `wait: 2 days` is a timer unless that names a signal.
  let names: Set<String>

  init(of document: Item) { names = document.names(alsoUnder: Self.namingKeys, skipping: "scenarios") }

  static func canonical(_ document: Item, as shape: Shape) -> Item { Respelling(of: document).item(document, shape) }

  private static let namingKeys: Set = ["signal", "reply_to", "send", "publish"]

  // MARK: Collections

  func item(_ item: Item, _ shape: Shape?) -> Item {
    switch shape {
    case nil: item
    case .scalar(let forms): scalar(item, forms)
    case .list(let element, _, _): item.elements == nil ? item : item.mapChildren { self.item($0, element) }
    case .names(_, let value, _): item.mapValues { self.item($1, value) }
    case .table(let table): item.mapValues { self.item($1, table.key($0)?.shape) }
    case .variants(let variants): self.item(item, Self.table(of: item, among: variants).map(Shape.table))
    case .mixed(let forms, let list, let map):
      self.item(item, item.pairs != nil ? map : item.elements != nil ? list : forms.map(Shape.scalar))
    case .step: self.item(item, .variants(StepTables.steps))
    case .steps: self.item(item, .list(.step))
    }
  }

  static func table(of item: Item, among variants: Variants) -> Table? {
    switch variants.discriminator {
    case .presence:
      guard let pairs = item.pairs, !pairs.isEmpty else { return nil }
      if let verb = variants.verbs(among: pairs).first { return variants.table(verb.name) }
      // If the step's verb is misspelt, use the nearest known verb, so that the step's other values are still checked.
      var guess = NearestName()
      return guess.nearest(to: pairs[0].name, among: variants.tables.map(\.name)).flatMap(variants.table)
    case .value(let key):
      let word = item[key]?.text ?? variants.impliedVariant(of: item)
      return word.flatMap { Spelling.word($0, among: variants.tables.map(\.name)) }.flatMap(variants.table)
    }
  }

  // MARK: Scalars

  private func scalar(_ item: Item, _ forms: [Shape.Scalar]) -> Item {
    guard let text = item.text else { return item }
    if case .name = forms.last, names.contains(text) {
      return Item(content: item.content, place: item.place, typed: text, origin: item.origin)
    }
    if forms.count == 2, case (.flag, .name) = (forms[0], forms[1]), FieldSpelling.meansNone(text) {
      return Item(content: .scalar("false", isPlain: true), place: item.place, typed: text, origin: item.origin)
    }
    for form in forms {
      guard let canonical = try? form.canonical(text) else { continue }
      return Item(content: .scalar(canonical, isPlain: true), place: item.place, typed: text, origin: item.origin)
    }
    return item
  }
}

extension Shape.Scalar {
  /// The official second name of a word. For lookup only.
  static let shortNames = [Database.postgresql.rawValue: "postgres"]

  /// The canonical spelling of `text` as this scalar type; nil if it does not match, or the type has one spelling.
  func canonical(_ text: String) throws(ScalarProblem) -> String? {
    switch self {
    case .text, .reason, .link: nil
    // Trim non-breaking spaces around a name: YAML strips only ordinary ones.
    case .name: text.first?.isASCII == false || text.last?.isASCII == false ? Spelling.trimmed(text) : nil
    case .date: Spelling.trimmed(text)
    case .flag: Spelling.flag(text).map(String.init)
    case .count: try Spelling.wholeNumber(text)
    case .number: try Spelling.decimal(text)
    case .duration: try ScalarReading.typedDuration(text).get().canonical
    case .latency: try Self.latency(Spelling.trimmed(text))
    case .percentage: try Self.percentage(Spelling.trimmed(text))
    case .word(let words):
      Spelling.word(text, among: words) ?? words.first { Self.shortNames[$0] == Spelling.trimmed(text).lowercased() }
    case .rate: try Self.rate(text[...])
    case .load: try Self.load(text)
    case .anomaly: Spelling.word(text, among: AnomalyCode.allCases.map(\.rawValue))
    case .rule: isRuleCode(text.uppercased()) ? text.uppercased() : nil
    case .timer: try Self.trigger(text)
    }
  }

  private static func latency(_ text: String) throws(ScalarProblem) -> String {
    if text.first == "~" { return try "~" + TypedDuration(text.dropFirst()).canonical }
    guard let dots = dots(in: text) else {
      return try TypedDuration(text).canonical
    }
    let (low, high) = (text[..<dots.lowerBound], text[dots.upperBound...])
    // In a range such as `10..50ms`, the lower bound takes the unit of the upper bound.
    let unit = low.contains(where: \.isLetter) ? "" : high.drop { !$0.isLetter }.prefix(while: \.isLetter)
    return try TypedDuration("\(low)\(unit)").canonical + ".." + TypedDuration(high).canonical
  }

  private static func percentage(_ text: String) throws(ScalarProblem) -> String? {
    guard text.last == "%" else { return nil }
    // A comma in a percentage is a decimal point: `99,999%` is five nines.
    return try Spelling.decimal(String(text.dropLast().map { $0 == "," ? "." : $0 })) + "%"
  }

  /// The separator between the ends of a range. In `1...5s` the third dot is not a decimal point.
  private static func dots(in text: String) -> Range<String.Index>? {
    ["...", "..", "-", "–"].lazy.compactMap { text.dropFirst().firstRange(of: $0) }.first
  }

  /// Normalizes a rate such as `50/s` or `50 per second`.
  private static func rate(_ text: Substring) throws(ScalarProblem) -> String? {
    let words = text.split(whereSeparator: \.isWhitespace).map { $0.lowercased() == "per" ? "/" : String($0) }
    let rate = words.joined(separator: " ").split(separator: "/")
    guard rate.count == 2, let unit = try TypedDuration.unit(named: Spelling.trimmed(rate[1])) else { return nil }
    return "\(try Spelling.wholeNumber(rate[0]))/\(unit.symbol)"
  }

  /// Normalizes a load such as `50 per second for 1 minute` or `~10..200/s for 5m`.
  private static func load(_ text: String) throws(ScalarProblem) -> String? {
    let halves = text.split(whereSeparator: \.isWhitespace).split { $0.lowercased() == "for" }.map {
      $0.joined(separator: " ")
    }
    guard halves.count == 2 else { return nil }
    let rates = halves[0].filter { $0 != "~" }
    let dots = dots(in: rates)
    guard var spelled = try rate(rates[(dots?.upperBound ?? rates.startIndex)...]) else { return nil }
    if let dots {
      let low = rates[..<dots.lowerBound]
      guard let from = try rate(low.contains(where: \.isLetter) ? low : low + spelled.drop { $0 != "/" }) else {
        return nil
      }
      spelled = "\(from)..\(spelled)"
    }
    return "\(halves[0].first == "~" ? "~" : "")\(spelled) for \(try TypedDuration(halves[1]).canonical)"
  }

  /// Normalizes a built-in trigger: `every`, `cron`, `rpc` or `start`.
  private static func trigger(_ text: String) throws(ScalarProblem) -> String? {
    let words = text.split(maxSplits: 1, whereSeparator: \.isWhitespace)
    guard words.count == 2, let kind = Spelling.word(String(words[0]), among: ["every", "cron"]) else {
      return Spelling.word(text, among: ["rpc", "start"])
    }
    if let unit = try TypedDuration.unit(named: words[1]) { return "\(kind) 1\(unit.symbol)" }
    return "\(kind) \(try TypedDuration(words[1]).canonical)"
  }
}
