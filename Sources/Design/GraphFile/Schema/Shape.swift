import Documents
import Text

/// What a value may look like. The reader checks values against shapes and the JSON Schema is written from them, so the
/// two cannot drift apart.
indirect enum Shape: Sendable {
  case scalar([Scalar])
  case list(Shape, minimum: Int, maximum: Int)
  /// Any names as keys, one shape for the values.
  case names(Name, Shape, minimum: Int)
  case table(Table)
  /// One of several tables.
  case variants(Variants)
  /// Whatever the value's own form asks for; nil where that form is not allowed.
  case mixed(scalar: [Scalar]?, list: Shape?, map: Shape?)
  /// A step, or a list of steps: recursion goes through these two cases.
  case step
  case steps

  /// What a name refers to, which decides the characters it may have.
  enum Name: Sendable {
    /// Without `.` and `/`: calls and faults put these between names.
    case node
    case other
    /// Several names with `/` between them, or one: `NODE/STEP`, `CHANNEL/log/2`.
    case path
  }

  enum Scalar: Sendable {
    case name(Name)
    case text
    /// A text that says something.
    case reason
    case flag
    case count(ClosedRange<Int>)
    case number
    case duration
    /// A duration, a range of them, or a mean.
    case latency
    /// A share of one, as `99.9%`.
    case percentage
    case word([String])
    case date
    /// `50/s`
    case rate
    /// `50/s for 10s`, `~10/s..200/s for 5m`
    case load
    /// An anomaly code.
    case anomaly
    /// The code of a rule.
    case rule
    /// `every 1h`, `cron 1h`
    case timer
    /// `A -> B`
    case link
  }
}

/// The keys of one kind of map.
struct Table: Sendable {
  /// The one declaration of a key. Validation, the JSON Schema, the reference and `explain` come from it. With a
  /// `Field`, so do `diff`, the export and, for a plain value, its reading.
  struct Key: Sendable {
    var name: String
    var shape: Shape
    var isRequired: Bool
    /// One sentence. The JSON Schema and the skill have nothing else.
    var summary: String
    /// In Markdown, as is `details`. Links are relative to `docs`.
    var defaultValue: String?
    var details: String?
    /// Several if the key is valid in several maps, or has several forms. The first with a value counts.
    var fields: [Field]
    /// Nil unless the key says what a check demands.
    var rating: Rating?

    init(
      _ name: String, _ shape: Shape, required: Bool = false, _ summary: String, default defaultValue: String? = nil,
      details: String? = nil, rating: Rating? = nil, in fields: Field...
    ) {
      self.name = name
      self.shape = shape
      isRequired = required
      self.summary = summary
      self.defaultValue = defaultValue
      self.details = details
      self.rating = rating
      self.fields = fields
    }
  }

  /// What the table describes, with its article: "a node".
  let noun: String
  let keys: [Key]
  let requiredNames: [String]
  private let positions: [String: Int]

  init(_ noun: String, _ keys: [Key]) {
    self.noun = noun
    self.keys = keys
    requiredNames = keys.filter(\.isRequired).map(\.name)
    positions = Dictionary(uniqueKeysWithValues: keys.enumerated().map { ($0.element.name, $0.offset) })
  }

  func key(_ name: String) -> Key? { positions[name].map { keys[$0] } }
}

/// Several tables of one kind of thing, told apart by the key they have (`call`, `crash`) or by the value of one key
/// (`kind: queue`).
struct Variants: Sendable {
  enum Discriminator: Sendable {
    /// Each variant is named after a key that it must have. See `verbs(among:)`.
    case presence
    case value(of: String)
  }
  let noun: String
  let discriminator: Discriminator
  /// In the order of the documentation.
  let tables: [(name: String, table: Table)]
  /// A key that can stand in for the discriminator, and the variant that each of its values implies.
  let substitute: Substitute?
  private let tablesByName: [String: Table]

  typealias Substitute = (key: String, variant: @Sendable (String) -> String?)

  init(
    noun: String, discriminator: Discriminator, tables: [(name: String, table: Table)], substitute: Substitute? = nil
  ) {
    (self.noun, self.discriminator, self.tables, self.substitute) = (noun, discriminator, tables, substitute)
    tablesByName = Dictionary(tables.map { ($0.name, $0.table) }) { first, _ in first }
  }

  func impliedVariant(of item: Item) -> String? { substitute.flatMap { item[$0.key]?.text.flatMap($0.variant) } }

  func table(_ name: String) -> Table? { tablesByName[name] }

  var keys: [Table.Key] { tables.flatMap(\.table.keys) }

  /// The pairs that name a variant. `do` is also a modifier of `each` and `scan`, so it yields to any other verb, and
  /// to an unknown word that is meant as one of those two.
  func verbs(among pairs: [Pair]) -> [Pair] {
    let named = pairs.filter { table($0.name) != nil }
    guard named.count == 1 else { return named.filter { $0.name != "do" } }
    guard named[0].name == "do" else { return named }
    var guess = NearestName()
    let hasOtherVerb = pairs.contains { pair in
      guard pair.value.text != nil, tables.allSatisfy({ $0.table.key(pair.name) == nil }) else { return false }
      if EverydayWords.isKey(pair.name) { return EverydayWords.isKey(pair.name, for: "each") }
      return guess.nearest(to: pair.name, among: ["each", "scan"]) != nil
    }
    return hasOtherVerb ? [] : named
  }
}

extension Shape {
  static let anyName = Shape.scalar([.name(.other)])
  static let path = Shape.scalar([.name(.path)])
  static let nodeName = Shape.scalar([.name(.node)])
  static let flag = Shape.scalar([.flag])
  static let text = Shape.scalar([.text])
  static let reason = Shape.scalar([.reason])
  static let duration = Shape.scalar([.duration])
  static let latency = Shape.scalar([.latency])
  static let percentage = Shape.scalar([.percentage])
  static func word(_ words: String...) -> Shape { .scalar([.word(words)]) }
  static func word<Word: CaseIterable & RawRepresentable<String>>(of _: Word.Type) -> Shape {
    .scalar([.word(Word.allCases.map(\.rawValue))])
  }
  /// One value, or a list of them.
  static func oneOrMore(_ forms: [Scalar], map: Shape? = nil) -> Shape {
    let element: Shape = map == nil ? .scalar(forms) : .mixed(scalar: forms, list: nil, map: map)
    return .mixed(scalar: forms, list: .list(element, minimum: 1, maximum: .max), map: map)
  }
  static func count(_ range: ClosedRange<Int>) -> Shape { .scalar([.count(range)]) }
  static func list(_ element: Shape) -> Shape { .list(element, minimum: 0, maximum: .max) }
}
