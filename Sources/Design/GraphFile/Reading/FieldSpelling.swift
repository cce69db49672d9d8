import Primitives

/// What the text in the place of a field stands for. People copy it from their code (docs/graph-file.md#keys).
package enum FieldSpelling: Equatable {
  /// A name or a path, such as `order_uuid` or `order.id`.
  case field
  /// A word for "there is none".
  case absent
  /// A value that each attempt makes anew, such as `uuid()` or `order_id+attempt`.
  case generated
  /// Any other expression, such as `hash(body)`.
  case expression

  init(_ text: String) {
    let terms = Self.terms(of: text)
    if Self.meansNone(text) {
      self = .absent
    } else if terms.contains(where: \.isGenerator) {
      self = .generated
    } else {
      self = text.allSatisfy { Self.isInName($0) || $0 == "-" } ? .field : .expression
    }
  }

  package static func meansNone(_ text: String) -> Bool { Spelling.word(text, among: wordsForNone) != nil }

  private static let wordsForNone = Spelling.falseWords + ["none", "null", "nil", "nothing", "nobody", "no one", "n/a"]

  // MARK: Terms

  /// A name in an expression, with the names before its dots. All are in lower case, without `_` and `-`.
  private struct Term {
    let path: [String]
    /// What follows it in the expression.
    let rest: Substring

    var isGenerator: Bool {
      guard let name = path.last else { return false }
      let receiver = path.dropLast().last
      // Temporal's `workflow.uuid4()` and `workflow.now()` return the same value in a replay.
      if receiver == "workflow" { return false }
      if name == "attempt" || Self.generators.contains(name) { return true }
      let isOfLibrary = receiver.map(Self.libraries.contains) ?? false
      if isOfLibrary, Self.libraryFunctions.contains(name) || Self.values.contains(name) { return true }
      // With an argument, `UUID(text)` only converts it.
      if rest.hasPrefix("()"), Self.values.contains(name) { return true }
      if rest.hasPrefix("(") { return name.hasPrefix("rand") || name == "nanoid" }
      return receiver == nil && ["uuid", "now", "random"].contains(name)
    }

    /// These make a new value wherever they stand.
    private static let generators = words(
      """
      uuid1 uuid4 uuid6 uuid7 uuidv1 uuidv4 uuidv6 uuidv7 randomuuid newuuid newguid genrandomuuid generateuuid \
      uuidgeneratev4 uuidgen utcnow currenttimemillis nanotime currenttimestamp tokenhex tokenurlsafe urandom
      """)
    /// These also name fields, so they have to be called, or belong to a library.
    private static let values = words(
      """
      uuid guid ulid ksuid cuid nanoid objectid uniqid newid createid generateid v4 v7 now time timens microtime date \
      timestamp random
      """)
    private static let libraries = words("uuid guid ulid ksuid xid securerandom math time date datetime instant zone")
    private static let libraryFunctions = words("new newv4 newv7 nowv7 newstring newrandom make generate hex current")

    private static func words(_ text: String) -> Set<String> { Set(text.split(separator: " ").map(String.init)) }
  }

  private static func isInName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || character == "_" || character == "."
  }

  private static func terms(of text: String) -> [Term] {
    let text = text.replacing("::", with: ".")
    // `order-uuid` is one name, but `order_id-attempt` and `order-uuid()` join two.
    let isHyphenatedName = text.allSatisfy { isInName($0) && $0 != "_" || $0 == "-" }
    return text.split { !isInName($0) && !isHyphenatedName }.compactMap { name in
      let rest = text[name.endIndex...]
      // A quoted name selects a field, as in `event["uuid"]`.
      if rest.hasPrefix("\"") || rest.hasPrefix("'") { return nil }
      let path = name.lowercased().filter { $0 != "_" && $0 != "-" }.split(separator: ".").map(String.init)
      return Term(path: path, rest: rest)
    }
  }
}
