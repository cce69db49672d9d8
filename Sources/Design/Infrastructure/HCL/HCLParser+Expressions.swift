import Documents

/// Parses the expressions of HCL.
extension HCLParser {
  /// The binary operators with their precedence. Of two with the same first character, the longer comes first.
  private static let operators: [(symbol: String, level: Int)] = [
    ("||", 1), ("&&", 2), ("==", 3), ("!=", 3), ("<=", 4), (">=", 4), ("<", 4), (">", 4), ("+", 5), ("-", 5), ("*", 6),
    ("/", 6), ("%", 6),
  ]

  mutating func expression() throws(Mistake) -> HCLExpression {
    let condition = try operation(above: 0)
    guard take("?") else { return condition }
    return try nested(endsAtLineBreak: endsAtLineBreak) { parser throws(Mistake) in
      let first = try parser.expression()
      try parser.expect(":")
      return HCLExpression(form: .conditional(condition, first, try parser.expression()), place: condition.place)
    }
  }

  private mutating func operation(above level: Int) throws(Mistake) -> HCLExpression {
    let first = try operand()
    var rest: [(symbol: String, operand: HCLExpression)] = []
    while next != "\n", let found = Self.operators.first(where: { sees($0.symbol) }), found.level > level {
      index += found.symbol.utf8.count
      rest.append((found.symbol, try operation(above: found.level)))
    }
    return rest.isEmpty ? first : HCLExpression(form: .operation(first, rest), place: first.place)
  }

  /// Parses a term with its prefix operator and its accesses, and the blanks after it.
  private mutating func operand() throws(Mistake) -> HCLExpression {
    skipBlanks()
    let place = here
    func literal(_ content: HCLValue.Content) -> HCLExpression { HCLExpression(form: .literal(content), place: place) }
    if next == "!" || next == "-" {
      let isNot = next == "!"
      index += 1
      let inner = try nested(endsAtLineBreak: endsAtLineBreak) { parser throws(Mistake) in try parser.operand() }
      let form: HCLExpression.Form =
        isNot
        ? .conditional(inner, literal(.bool(false)), literal(.bool(true)))
        : .operation(literal(.number(0)), [("-", inner)])
      return HCLExpression(form: form, place: place)
    }
    let base = HCLExpression(form: try term(at: place), place: place)
    var steps: [HCLExpression.Step] = []
    while let step = try step() { steps.append(step) }
    return steps.isEmpty ? base : HCLExpression(form: .access(base, steps), place: place)
  }

  private mutating func step() throws(Mistake) -> HCLExpression.Step? {
    skipBlanks()
    if take("[") {
      return try nested(endsAtLineBreak: false) { parser throws(Mistake) in
        parser.skipBlanks()
        let step: HCLExpression.Step = parser.take("*") ? .splat(isFull: true) : .index(try parser.expression())
        try parser.expect("]")
        return step
      }
    }
    guard next == ".", !sees("...") else { return nil }
    index += 1
    skipBlanks()
    if take("*") { return .splat(isFull: false) }
    if let name = name() { return .attribute(name) }
    let (start, place) = (index, here)
    while isDigit(next) { index += 1 }
    guard let position = Double(text(from: start)) else {
      throw Mistake(place: place, message: "a name was expected here")
    }
    return .index(HCLExpression(form: .literal(.number(position)), place: place))
  }

  private mutating func term(at place: Place) throws(Mistake) -> HCLExpression.Form {
    if next == "\"" { return try quoted().form }
    if take("<<") { return try heredoc(at: place).form }
    if isDigit(next) { return .literal(.number(number())) }
    if next == "(" || next == "[" || next == "{" {
      let bracket = next
      index += 1
      return try nested(endsAtLineBreak: false) { parser throws(Mistake) in try parser.bracketed(bracket, at: place) }
    }
    guard var word = name() else { throw Mistake(place: place, message: "a value was expected here") }
    while take("::") { word += "::" + (name() ?? "") }
    if word == "null" { return .literal(.null) }
    if word == "true" || word == "false" { return .literal(.bool(word == "true")) }
    skipBlanks()
    guard take("(") else { return .name(word) }
    return try nested(endsAtLineBreak: false) { parser throws(Mistake) in
      var (arguments, expands): ([HCLExpression], Bool) = ([], false)
      while try parser.hasMore(before: ")", since: place) {
        arguments.append(try parser.expression())
        expands = parser.take("...")
      }
      return .call(word, arguments, expandsLast: expands)
    }
  }

  private mutating func number() -> Double {
    let start = index
    while isDigit(next) || next == "." && isDigit(peek(1)) { index += 1 }
    let sign = peek(1) == "+" || peek(1) == "-" ? 1 : 0
    if next == "e" || next == "E", isDigit(peek(1 + sign)) {
      index += 1 + sign
      while isDigit(next) { index += 1 }
    }
    return Double(text(from: start)) ?? .nan
  }

  private mutating func bracketed(_ bracket: Unicode.Scalar, at place: Place) throws(Mistake) -> HCLExpression.Form {
    if bracket == "(" {
      let inner = try expression()
      try expect(")")
      // An empty access tells the computed key of `{(name) = 1}` from the literal one of `{name = 1}`.
      return inner.name == nil ? inner.form : .access(inner, [])
    }
    if take(keyword: "for") { return .loop(try loop(buildsObject: bracket == "{")) }
    if bracket == "[" {
      var elements: [HCLExpression] = []
      while try hasMore(before: "]", since: place) { elements.append(try expression()) }
      return .tuple(elements)
    }
    endsAtLineBreak = true
    var entries: [(key: HCLExpression, value: HCLExpression)] = []
    while try hasMore(before: "}", since: place) {
      var key = try expression()
      if let name = key.name { key.form = .literal(.string(name)) }
      if !take(":") { try expect("=") }
      entries.append((key, try expression()))
    }
    return .object(entries)
  }

  private mutating func loop(buildsObject: Bool) throws(Mistake) -> HCLExpression.Loop {
    let (names, collection) = try loopHead()
    try expect(":")
    var loop = HCLExpression.Loop(names: names, collection: collection, value: try expression())
    if buildsObject {
      try expect("=>")
      loop.key = loop.value
      loop.value = try expression()
      loop.groups = take("...")
    }
    if take(keyword: "if") { loop.condition = try expression() }
    try expect(buildsObject ? "}" : "]")
    return loop
  }

  /// Parses `key, value in collection`.
  mutating func loopHead() throws(Mistake) -> (names: [String], collection: HCLExpression) {
    var names: [String] = []
    repeat {
      skipBlanks()
      guard let name = name() else { throw Mistake(place: here, message: "a name was expected here") }
      names.append(name)
      skipBlanks()
    } while take(",")
    try expect("in")
    return (names, try expression())
  }
}
