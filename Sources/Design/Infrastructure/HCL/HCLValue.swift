import Documents
import GraphFile

/// The value of a Terraform expression, as far as the source tells it.
struct HCLValue {
  enum Content {
    case null
    case bool(Bool)
    case number(Double)
    case string(String)
    /// A string with parts that only the deployment knows, written as `${name}` or as a `Resource.reference`.
    case partial(String)
    case list([HCLValue])
    /// Sorted, without duplicates.
    case set([HCLValue])
    case object(HCLFields)
    case lazy(HCLObject)
    /// The result of `jsonencode`. It stays a tree, so that its parts keep their source locations.
    indirect case encoded(HCLValue)
    /// One of two values, depending on a test that the source does not decide.
    indirect case choice(HCLTest, HCLValue, HCLValue)
    /// Two unknown values with the same name, such as `var.stage`, are equal.
    case unknown(String?)
    /// An error in Terraform, which `try` and `can` catch.
    case failure
  }

  private static let largestSize = 200_000

  let content: Content
  var place: Place
  /// True if `place` is a module call or a file of variables. Such a value keeps its place when it is referred to.
  var isPinned = false
  /// The variables of the root module that this value, but not necessarily its elements, was computed from.
  var inputs: Set<String> = []
  /// For a string that contains the name of a resource: the same string with a reference in place of the name.
  var wired: String?
  /// The number of values in this tree, with long strings counting more. Shared subtrees count each time.
  private(set) var size = 1
  private var height = 0

  /// A value that is too large or too deep becomes unknown, which bounds every walk over values.
  init(_ content: Content, at place: Place) {
    var parts: [HCLValue] = []
    switch content {
    case .list(let elements), .set(let elements): parts = elements
    case .object(let fields): parts = fields.values
    case .encoded(let inner): parts = [inner]
    case .choice(_, let first, let second): parts = [first, second]
    case .string(let text), .partial(let text): size += text.utf8.count / 16
    case .null, .bool, .number, .lazy, .unknown, .failure: break
    }
    for part in parts { (size, height) = (size + part.size, max(height, part.height + 1)) }
    let fits = size <= Self.largestSize && height <= TemplateFiles.deepest
    if !fits { (size, height) = (1, 0) }
    (self.content, self.place) = (fits ? content : .unknown(nil), place)
  }

  /// Converts parsed JSON or YAML.
  init(_ item: Item) {
    let content: Content =
      switch item.content {
      case .empty: .null
      case .faulty: .unknown(nil)
      case .scalar(let text, true) where text == "true" || text == "false": .bool(text == "true")
      case .scalar(let text, let isPlain): (isPlain ? Self.number(text) : nil).map(Content.number) ?? .string(text)
      case .list(let elements): .list(elements.map(HCLValue.init))
      case .map(let pairs): .object(HCLFields(pairs.map { ($0.name, HCLValue($0.value)) }))
      }
    self.init(content, at: item.place)
  }

  /// Another value with the same location and inputs.
  func with(_ content: Content) -> HCLValue { HCLValue(content, at: place).depending(on: self) }

  func depending(on other: HCLValue) -> HCLValue {
    guard !other.inputs.isEmpty else { return self }
    var copy = self
    copy.inputs.formUnion(other.inputs)
    return copy
  }

  // MARK: Conversions, as Terraform makes them

  var text: String? {
    if case .string(let text) = content { return text }
    if case .bool(let flag) = content { return String(flag) }
    guard case .number(let number) = content, number.isFinite else { return nil }
    return whole.map(String.init) ?? PlainNumber.text(of: String(number))
  }

  var number: Double? {
    if case .number(let number) = content { return number.isFinite ? number : nil }
    if case .string(let text) = content { return Self.number(text) }
    return nil
  }

  private static func number(_ text: String) -> Double? {
    text.utf8.allSatisfy { $0 <= 0x39 || $0 | 0x20 == 0x65 } ? Double(text).flatMap { $0.isFinite ? $0 : nil } : nil
  }

  var whole: Int? { number.flatMap { abs($0) < 1e15 ? Int(exactly: $0) : nil } }
  var flag: Bool? { text.flatMap(Bool.init) }

  var elements: [HCLValue]? {
    if case .list(let elements) = content { return elements.map { $0.depending(on: self) } }
    if case .set(let elements) = content { return elements.map { $0.depending(on: self) } }
    return nil
  }

  var fields: HCLFields? {
    if case .object(let fields) = content { return fields }
    guard case .lazy(let object) = content else { return nil }
    return HCLFields(object.names.map { ($0, object[$0]) })
  }

  /// The keys and values that a loop visits; nil if this is no collection.
  var entries: [(key: HCLValue, value: HCLValue)]? {
    if case .set = content { return elements?.map { ($0, $0) } }
    return elements?.enumerated().map { (with(.number(Double($0))), $1) }
      ?? fields?.sorted.map { name, value in
        (value.with(name == HCLFields.anyKey ? .unknown(nil) : .string(name)), value.depending(on: self))
      }
  }

  /// The one entry that stands for all entries of an unknown collection.
  var anyEntry: (key: HCLValue, value: HCLValue) {
    let value = partialText == nil ? with(.unknown(identity.map { $0 + "[]" })) : self
    return (value, value)
  }

  // MARK: Queries

  /// True for a map whose keys are not all known.
  var hasAnyKey: Bool { if case .object(let fields) = content { fields[HCLFields.anyKey] != nil } else { false } }
  var isNull: Bool { if case .null = content { true } else { false } }
  var isFailure: Bool { if case .failure = content { true } else { false } }
  var isUnknown: Bool { if case .unknown = content { true } else { false } }
  var partialText: String? { if case .partial(let text) = content { text } else { nil } }
  var isOpen: Bool { isUnknown || partialText != nil || test != nil }

  var isCollection: Bool {
    switch content {
    case .list, .set, .object, .lazy, .encoded: true
    case .null, .bool, .number, .string, .partial, .choice, .unknown, .failure: false
    }
  }

  /// A text that is the same for equal values; nil for a value with an unknown part that has no name.
  var identity: String? {
    func joined(_ parts: [String?]) -> String? {
      parts.contains(nil) ? nil : parts.compactMap { $0 }.joined(separator: ",")
    }
    switch content {
    case .null: return "null"
    case .bool, .number: return text
    case .string(let text): return HCLText.quoted(text)
    case .partial(let text): return text.contains("${unknown}") ? nil : HCLText.quoted(text)
    case .list(let elements), .set(let elements): return joined(elements.map(\.identity)).map { "[\($0)]" }
    case .object(let fields):
      return joined(fields.sorted.map { name, value in value.identity.map { "\(HCLText.quoted(name))=\($0)" } })
        .map { "{\($0)}" }
    case .lazy(let object): return object.reference
    case .encoded(let inner): return inner.identity.map { "jsonencode(\($0))" }
    case .unknown(let name): return name
    case .choice, .failure: return nil
    }
  }

  /// True if no part of this value is left to the deployment.
  var isKnown: Bool {
    switch content {
    case .null, .bool, .number, .string: true
    case .list(let elements), .set(let elements): elements.allSatisfy(\.isKnown)
    case .object(let fields): fields.values.allSatisfy(\.isKnown)
    case .encoded(let inner): inner.isKnown
    case .partial, .lazy, .choice, .unknown, .failure: false
    }
  }

  /// The unknown result of a function or operator, named so that the same call elsewhere gives an equal value.
  static func unknown(_ function: String, of arguments: [HCLValue]) -> Content {
    let names = arguments.compactMap { $0.size < 20 ? $0.identity : nil }
    let name = "\(function)(\(names.joined(separator: ",")))"
    return .unknown(names.count == arguments.count && name.utf8.count < 300 ? name : nil)
  }

  static func set(of elements: [HCLValue]) -> Content {
    var seen: Set<String> = []
    let distinct = elements.filter { $0.identity.map { seen.insert($0).inserted } ?? true }
    return .set(
      distinct.sorted { left, right in
        if case .number(let first) = left.content, case .number(let second) = right.content { return first < second }
        return (left.text ?? "").utf8.lexicographicallyPrecedes((right.text ?? "").utf8)
      })
  }
}
