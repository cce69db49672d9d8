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

  private static let wordsForNone =
    Spelling.falseWords + [
      "none", "null", "nil", "nothing", "nobody", "no one", "n/a", "undefined", "no key", "no_key", "-", "no_one",
      "never", "unset", "not set", "not_set", "(none)", "<none>",
    ]

  /// True for a name that may be a field of the request, but as a key often means a new value or none.
  static func isDoubtfulKey(_ text: String) -> Bool {
    let name = folded(text)
    return FieldSpelling(text) == .field
      && (doubtfulKeys.contains(name) || doubtfulEndings.contains(where: name.hasSuffix))
  }

  private static let doubtfulKeys =
    Spelling.trueWords + [
      "missing", "new", "fresh", "generated", "auto", "randomid", "guid", "ulid", "nanoid", "timestamp",
      "rand", "randomkey", "freshuuid", "time", "currenttime", "perattempt", "disabled", "empty", "unknown", "tbd",
      "todo",
    ]
  /// These are doubtful in a path or a longer name too. A platform makes the last three for each delivery.
  private static let doubtfulEndings = [
    ".attempt", "idattempt", "idtimestamp", "attemptnumber", "retrycount", "awsrequestid", "receipthandle",
    "deliverytag",
  ]

  // MARK: Terms

  /// A name in an expression, with the names before its dots. All are in lower case, without `_` and `-`.
  private struct Term {
    let path: [String]
    /// What follows it in the expression.
    let rest: Substring

    var isGenerator: Bool {
      guard let name = path.last else { return false }
      let receivers = path.dropLast()
      if name == "attempt" { return receivers.isEmpty || receivers.contains(where: Self.attemptCounters.contains) }
      if receivers.contains(where: Self.engines.contains) { return false }
      if path.contains(where: Self.generators.contains) || usesLibrary { return true }
      let isRandom = name.hasPrefix("rand") || receivers.last == "random"
      if rest.hasPrefix("("), isRandom || ["now", "nanoid"].contains(name) { return true }
      // `order.uuid()` is an accessor, and `UUID(text)` only converts its argument.
      guard receivers.isEmpty else { return false }
      if rest.hasPrefix("(") { return rest.hasPrefix("()") && Self.values.contains(name) }
      return ["uuid", "now", "random"].contains(name)
    }

    private var usesLibrary: Bool {
      zip(path, path.dropFirst()).contains { library, member in
        let converts = member == "uuid" && rest.hasPrefix("(") && !rest.hasPrefix("()")
        let makesValue = Self.libraryFunctions.contains(member) || Self.values.contains(member) && !converts
        return Self.libraries.contains(library) && makesValue
      }
    }

    /// The generators of a workflow engine, such as `workflow.uuid4()`, return the same value in a replay.
    private static let engines = words("workflow ctx context")
    private static let attemptCounters = words("activity info ctx context job task")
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
    private static let libraries = words(
      "uuid shortuuid guid ulid ksuid xid securerandom faker str math time date datetime instant zone")
    private static let libraryFunctions = words(
      "new newv4 newv7 nowv7 newstring newrandom make generate hex current monotonic")

    private static func words(_ text: String) -> Set<String> { Set(text.split(separator: " ").map(String.init)) }
  }

  private static func folded(_ name: some StringProtocol) -> String { name.lowercased().filter { !"_- ".contains($0) } }

  private static func isInName(_ character: Character) -> Bool {
    character.isLetter || character.isNumber || character == "_" || character == "."
  }

  private static func terms(of text: String) -> [Term] {
    // `a::b` and `a[:b]` are paths too.
    let text = text.replacing("::", with: ".").replacing("[:", with: ".").replacing("info().", with: "info.")
    // `order-uuid` is one name, but `order_id-attempt` and `order-uuid()` join two.
    let isOneName = text.allSatisfy { isInName($0) && $0 != "_" || $0 == "-" || $0 == " " }
    return text.split { !isInName($0) && !isOneName }.compactMap { name in
      let rest = text[name.endIndex...]
      // A quoted name selects a field, as in `event["uuid"]`.
      if rest.hasPrefix("\"") || rest.hasPrefix("'") { return nil }
      // After `items[0]`, the path `.uuid` begins with an empty name.
      let path = folded(name).split(separator: ".", omittingEmptySubsequences: false).map(String.init)
      return Term(path: path, rest: rest)
    }
  }
}
