import Documents
import Primitives
import ProgressGraph
import Text

/// Checks a value against its shape and reports what does not fit: unknown keys, missing keys, wrong types, unreadable
/// values, numbers out of range. What names refer to is checked later, when all names are known.
extension Findings {
  mutating func check(_ item: Item, _ shape: Shape, key: Item? = nil) {
    if item.isFaulty { return }
    switch shape {
    case .scalar(let forms): checkScalar(item, forms, alternatives: nil, key: key)
    case .list(let element, let minimum, let maximum):
      guard let elements = item.elements else { return wrongType(item, "a list", key: key) }
      if case .list = element, !elements.isEmpty, elements.allSatisfy({ $0.text != nil }) {
        let group = EverydayWords.written(item) ?? "[a, b]"
        return error(.wrongType, at: item, "expected a list of lists, found one list", hint: "write `[\(group)]`")
      }
      checkLength(elements.count, minimum, maximum, of: item, key: key)
      for element_ in elements { check(element_, element) }
    case .names(let kind, let value, let minimum): checkNames(item, kind, value, minimum, key: key)
    case .table(let table):
      guard let pairs = item.pairs else { return wrongType(item, "a map", key: key) }
      check(pairs, of: item, table, key: key)
    case .variants(let variants): check(item, variants, key: key)
    case .mixed(let scalar, let list, let map): checkMixed(item, scalar, list, map, key: key)
    case .step: check(item, .variants(StepTables.steps), key: key)
    case .steps:
      guard let elements = item.elements else { return wrongType(item, "a list of steps", key: key) }
      for element in elements { check(element, .variants(StepTables.steps)) }
    }
  }

  private mutating func checkMixed(
    _ item: Item, _ scalar: [Shape.Scalar]?, _ list: Shape?, _ map: Shape?, key: Item?
  ) {
    var alternatives: String {
      [scalar.map(expectation), list.map { _ in "a list" }, map.map { _ in "a map" }].compactMap { $0 }
        .joined(separator: " or ")
    }
    if item.text != nil, let scalar { return checkScalar(item, scalar, alternatives: alternatives, key: key) }
    guard let shape = item.pairs != nil ? map : item.elements != nil ? list : nil else {
      return wrongType(item, alternatives, key: key)
    }
    check(item, shape, key: key)
  }

  private mutating func checkLength(_ count: Int, _ minimum: Int, _ maximum: Int, of item: Item, key: Item?) {
    guard count < minimum || count > maximum else { return }
    let wanted =
      minimum == maximum ? "exactly \(minimum)" : count < minimum ? "at least \(minimum)" : "at most \(maximum)"
    let noun = wanted.hasSuffix(" 1") ? "entry" : "entries"
    error(.outOfRange, at: count == 0 ? key ?? item : item, "this needs \(wanted) \(noun)")
  }

  private mutating func checkNames(_ item: Item, _ kind: Shape.Name, _ value: Shape, _ minimum: Int, key: Item?) {
    if item.isEmpty, minimum == 0 { return }
    if let advice = EverydayWords.advice(onListOfNames: item, of: value) {
      return error(.wrongType, at: item, "expected a map of names, found a list", hint: advice)
    }
    guard let pairs = item.pairs else { return wrongType(item, "a map of names", key: key) }
    checkLength(pairs.count, minimum, .max, of: item, key: key)
    for pair in pairs {
      if let problem = problem(ofName: pair.name, as: kind) { error(.malformedName, at: pair.key, problem) }
      check(pair.value, value, key: pair.key)
    }
  }

  // MARK: Tables

  private mutating func check(_ pairs: [Pair], of item: Item, _ table: Table, key: Item?, elsewhere: Variants? = nil) {
    // A database that is written as a node is one mistake, however many keys it has. Those of a queue move with it.
    if let kind = item["kind"], table.noun == Tables.node.noun, kind.text.map(EverydayWords.isNoNode) == true {
      if kind.text.map(EverydayWords.isChannel) == true { checkAsChannel(item) }
      return check(kind, .word(of: NodeKind.self))
    }
    for pair in pairs {
      let stepAdvice = elsewhere?.noun == StepTables.steps.noun ? StepAdvice.forValue(of: pair, in: table) : nil
      if let advice = stepAdvice ?? EverydayWords.advice(onValueOf: pair, in: table) {
        error(.wrongType, at: pair.value, "`\(pair.name)` does not take this form", hint: advice)
      } else if let home = table.otherHome(of: pair) {
        let message = "`\(pair.name): \(pair.value.text ?? "")` does not go with \(table.noun)"
        error(.misplacedKey, at: pair.key, message, hint: "move it: it belongs \(home)")
      } else if let known = table.key(pair.name) {
        check(pair.value, known.shape, key: pair.key)
      } else if list.count < Self.most, let word = correction(of: pair, among: table.keys)?.word, item.pair(word) != nil
      {
        error(
          .unknownKey, at: pair.key, "\(table.noun) has no key `\(shortened(pair.name))`",
          hint: EverydayWords.hint(for: pair.name, beside: word))
      } else {
        unknownKey(pair, in: table, elsewhere: elsewhere)
        guard table.noun == Tables.graph.noun, EverydayWords.listsChannels(pair.name) else { continue }
        for channel in pair.value.children { checkAsChannel(channel) }
      }
    }
    for required in table.requiredNames where !pairs.contains(where: { $0.name == required }) {
      let isUnknownHere = pairs.contains { table.key($0.name) == nil }
      // A misspelt key is one mistake, not two.
      if isUnknownHere, elsewhere == nil { continue }
      error(.missingKey, at: key ?? item, "\(table.noun) needs `\(required)`")
    }
  }

  /// Checks the keys of a channel that stands in the wrong place, whose hint also says what its kind is.
  private mutating func checkAsChannel(_ item: Item) {
    let pairs = Respelling.canonical(item, as: Tables.channel).pairs ?? []
    if let type = item.pair("type"), item["kind"] != nil {
      error(.unknownKey, at: type.key, "a channel has no key `type`", hint: "leave it out: `kind` says what it is")
    }
    checkLoosely(pairs.filter { !["kind", "type", "name"].contains($0.name) }, Tables.channels)
  }

  private mutating func unknownKey(_ pair: Pair, in table: Table, elsewhere: Variants?) {
    let owners = elsewhere?.tables.filter { $0.table.key(pair.name) != nil } ?? []
    guard hint(forText: pair.key) == nil, !owners.isEmpty else {
      return unknownKey(pair, of: table.noun, among: table.keys)
    }
    let names = owners.prefix(4).map { "`\($0.name)`" }.joined(separator: ", ")
    let message = "`\(shortened(pair.name))` does not go with \(table.noun)"
    let advice = elsewhere?.noun == StepTables.steps.noun ? StepAdvice.forMisplaced(pair, in: table) : nil
    error(.misplacedKey, at: pair.key, message, hint: advice ?? "it goes with \(names)")
  }

  /// - Parameter claim: takes the valid key that would replace this one. If it returns false, nothing is reported.
  private mutating func unknownKey(
    _ pair: Pair, of noun: String, among keys: @autoclosure () -> [Table.Key], claim: (String) -> Bool = { _ in true }
  ) {
    let message = "\(noun) has no key `\(shortened(pair.name))`"
    if let hint = hint(forText: pair.key) { return error(.unknownKey, at: pair.key, message, hint: hint) }
    guard list.count < Self.most, !isTrial else { return error(.unknownKey, at: pair.key, message) }
    let candidates = keys()
    guard let correction = correction(of: pair, among: candidates) else {
      let hint = help(forUnknown: pair, of: noun, among: candidates)
      return error(.unknownKey, at: pair.key, message, hint: hint)
    }
    guard let word = correction.word else {
      return error(.unknownKey, at: pair.key, message, hint: help(for: pair, besides: correction.hint))
    }
    if claim(word) { error(.unknownKey, at: pair.key, message, correction) }
  }

  private func correction(of pair: Pair, among keys: [Table.Key]) -> EverydayWords.Correction? {
    EverydayWords.correction(of: pair, among: keys) { fits(pair.value, $0) }
  }

  private mutating func check(_ item: Item, _ variants: Variants, key: Item?) {
    guard let pairs = item.pairs else { return wrongType(item, "\(variants.noun), which is a map", key: key) }
    switch variants.discriminator {
    case .presence: checkPresence(pairs, of: item, variants, key: key)
    case .value(let word):
      guard let choice = item.pair(word) else {
        missingDiscriminator(word, pairs, of: item, variants, key: key)
        return
      }
      guard let name = choice.value.text, let table = variants.table(name) else {
        let words = variants.tables.map(\.name)
        checkScalar(choice.value, [.word(words)], alternatives: nil, key: choice.key)
        // So that one round of corrections is enough.
        return checkLoosely(pairs.filter { $0.name != word }, variants)
      }
      check(pairs, of: item, table, key: key, elsewhere: variants)
    }
  }

  /// A misspelt discriminator is one mistake, not two.
  private mutating func missingDiscriminator(
    _ word: String, _ pairs: [Pair], of item: Item, _ variants: Variants, key: Item?
  ) {
    if let table = variants.impliedVariant(of: item).flatMap(variants.table) {
      check(pairs, of: item, table, key: key, elsewhere: variants)
    } else if let substitute = variants.substitute.flatMap({ item.pair($0.key) }) {
      checkLoosely([substitute], variants)
    } else if let stranger = pairs.first(where: { pair in !variants.tables.contains { $0.table.key(pair.name) != nil } }
    ) {
      let discriminator = Table.Key(word, .scalar([.word(variants.tables.map(\.name))]), "")
      unknownKey(stranger, of: variants.noun, among: [discriminator] + variants.keys)
    } else {
      error(.missingKey, at: key ?? item, "\(variants.noun) needs `\(word)`")
    }
  }

  private mutating func checkPresence(_ pairs: [Pair], of item: Item, _ variants: Variants, key: Item?) {
    let chosen = variants.verbs(among: pairs)
    guard let first = chosen.first else { return missingVerb(pairs, of: item, variants, key: key) }
    if chosen.count > 1 {
      error(
        .severalVerbs, at: chosen[1].key,
        "\(variants.noun) can have only one verb, but this has `\(first.name)` and `\(chosen[1].name)`",
        hint: "split it in two, or nest one in the other", see: (first.key, "the first one"))
      return checkLoosely(pairs, variants)
    }
    if let table = variants.table(first.name) { check(pairs, of: item, table, key: key, elsewhere: variants) }
  }

  /// The keys of a map that could be two things: each by the first of them that has it.
  private mutating func checkLoosely(_ pairs: [Pair], _ variants: Variants) {
    let tables = pairs.compactMap { variants.table($0.name) } + variants.tables.map(\.table)
    for pair in pairs {
      if let known = tables.lazy.compactMap({ $0.key(pair.name) }).first {
        check(pair.value, known.shape, key: pair.key)
      } else {
        unknownKey(pair, in: variants)
      }
    }
  }

  private mutating func missingVerb(_ pairs: [Pair], of item: Item, _ variants: Variants, key: Item?) {
    let words = variants.tables.map(\.name)
    let known = Set(variants.keys.map(\.name))
    let strangers = pairs.indices.filter { !known.contains(pairs[$0].name) }
    if let (position, verb) = misspelt(pairs, strangers, words), let table = variants.table(verb) {
      unknownKey(pairs[position], in: variants)
      // As if it were spelt right: the other keys are as right or wrong as they would be then.
      var meant = pairs
      meant[position].key.content = .scalar(verb, isPlain: true)
      return check(meant, of: item, table, key: key, elsewhere: variants)
    }
    var corrected: Set<String> = []
    let doubtful = strangers.filter { EverydayWords.isWriteOrDatabase(pairs[$0].name) }
    for position in strangers.filter({ !doubtful.contains($0) }) + doubtful {
      if doubtful.contains(position), !corrected.isDisjoint(with: words) { continue }
      // A second word for the same key is reported when the step is read again with the first one corrected.
      unknownKey(pairs[position], in: variants) { corrected.insert($0).inserted }
    }
    // An unknown key may be meant as the verb, unless the first key has advice of its own.
    let hint = pairs.first.flatMap { known.contains($0.name) ? correction(of: $0, among: variants.keys)?.hint : nil }
    guard strangers.isEmpty || hint != nil else { return }
    let verbs = words.map { "`\($0)`" }.joined(separator: ", ")
    error(.missingVerb, at: pairs.first?.key ?? key ?? item, "\(variants.noun) needs one of \(verbs)", hint: hint)
  }

  /// The first unknown key that is nearly one of the verbs, and that verb.
  private mutating func misspelt(_ pairs: [Pair], _ strangers: [Int], _ verbs: [String]) -> (Int, String)? {
    for position in strangers where !EverydayWords.isKey(pairs[position].name) {
      if let verb = names.nearest(to: pairs[position].name, among: verbs) { return (position, verb) }
    }
    return nil
  }

  private mutating func unknownKey(_ pair: Pair, in variants: Variants, claim: (String) -> Bool = { _ in true }) {
    var keys: [Table.Key] { variants.tables.compactMap { $0.table.key($0.name) } + variants.keys }
    unknownKey(pair, of: variants.noun, among: keys, claim: claim)
  }

  // MARK: Scalars

  mutating func wrongType(_ item: Item, _ expected: String, key: Item?) {
    if item.isFaulty { return }
    // An empty value has no characters to point at: its key has.
    let target = item.isEmpty ? key ?? item : item
    error(.wrongType, at: target, "expected \(expected), found \(item.kindText)", hint: hint(forText: item))
  }

  /// Why YAML takes for a text what looks like a map or a list.
  private func hint(forText item: Item) -> String? {
    guard let text = item.text else { return nil }
    if item.plainText == nil, text.first == "{" || text.first == "[" || text.contains(": ") {
      let bare = text.first == "{" || text.first == "[" ? text : "{\(text)}"
      return "the quotes make it a string: write `\(shortened(bare))` without them"
    }
    let halves = text.split(separator: ":", maxSplits: 1)
    guard halves.count == 2, halves[0].allSatisfy({ $0.isLetter || $0 == "_" }) else { return nil }
    return "put a space after the colon: `\(shortened(halves.joined(separator: ": ")))`"
  }

  private mutating func checkScalar(
    _ item: Item, _ forms: [Shape.Scalar], alternatives: @autoclosure () -> String?, key: Item?
  ) {
    var expected: String { alternatives() ?? expectation(forms) }
    guard let text = item.text else { return wrongType(item, expected, key: key) }
    var best: ScalarProblem = .otherType
    var form = forms[0]
    for candidate in forms where best == .otherType {
      // Respelling has recognised it, though not as this form: `wait: 2 months` beside a signal of that name.
      if !isName(candidate), item.typed != nil, forms.contains(where: isName),
        misspelling(text, candidate) != .otherType
      {
        continue
      }
      // A text that is nearly one form is that form misspelt, even where another form would take it as a name.
      guard let problem = verdict(item, text, candidate) else { return }
      (best, form) = (problem == .otherType ? misspelling(text, candidate) : problem, candidate)
    }
    switch best {
    case .otherType: otherType(item, text, forms, expected, isBackoff: key?.text == "backoff")
    case .missingUnit:
      error(
        .missingUnit, at: item, "the duration `\(shortened(text))` has no unit",
        hint: "write `\(shortened(text))s` for seconds, or another of ms, s, m, h, d")
    case .malformed(let why):
      let hint = EverydayWords.advice(onSchedule: text)
      error(isName(form) ? .malformedName : .malformedValue, at: item, why, hint: hint)
    case .outOfRange(let why): error(.outOfRange, at: item, why)
    }
  }

  /// Why a text was not respelled, such as a number with two readings.
  private func misspelling(_ text: String, _ form: Shape.Scalar) -> ScalarProblem {
    failure(Result { () throws(ScalarProblem) in try form.canonical(text) }) ?? .otherType
  }

  private func isName(_ form: Shape.Scalar) -> Bool {
    if case .name = form { return true }
    return false
  }

  private mutating func otherType(
    _ item: Item, _ text: String, _ forms: [Shape.Scalar], _ expected: String, isBackoff: Bool
  ) {
    var words: [String] = []
    for form in forms {
      switch form {
      case .word(let list): words += list
      case .flag: words += ["true", "false"]
      case .rule where AnomalyCode(rawValue: text.uppercased()) != nil:
        let entry = "expect: {tolerate: [{anomaly: \(text.uppercased()), of: NAME, because: REASON}]}"
        return error(
          .unknownCode, at: item, "`\(text)` is not \(expectation([form]))",
          hint: "it is an anomaly; accept it with `\(entry)`")
      case .rule where text.uppercased().hasPrefix("HW8"):
        return error(
          .unknownCode, at: item, "a waiver cannot accept `\(shortened(text))`, since it would hide every later change",
          hint: "compare the design with the code, and run `headway lint --confirm`")
      case .anomaly, .rule:
        let codes: [String] = if case .anomaly = form { AnomalyCode.allCases.map(\.rawValue) } else { [] }
        let message = "`\(shortened(text))` is not \(expectation([form]))"
        if let correction = EverydayWords.correction(of: text, insteadOf: codes) {
          return error(.unknownCode, at: item, message, correction)
        }
        let all = codes.isEmpty ? nil : "the codes are " + enumerated(codes.map { "`\($0)`" })
        return unknown(.unknownCode, at: item, message, word: text, candidates: codes, otherwise: all)
      case .name, .text, .reason, .count, .number, .duration, .latency, .percentage, .date, .rate, .load, .timer, .link:
        break
      }
    }
    let isWord = text.utf8.first.map { !(0x30...0x39).contains($0) } ?? false
    let message = "expected \(expected), found `\(shortened(text))`"
    if isBackoff, let correction = EverydayWords.correction(of: text, insteadOf: [EverydayWords.duration]) {
      error(.wrongType, at: item, message, correction)
    } else if words.isEmpty || !isWord || hint(forText: item) != nil {
      wrongType(item, expected, key: nil)
    } else if let hint = RealSystem.hint(for: text, insteadOf: words) {
      error(.unknownWord, at: item, message, hint: hint)
    } else if let correction = EverydayWords.correction(of: text, insteadOf: words) {
      error(.unknownWord, at: item, message, correction)
    } else {
      unknown(.unknownWord, at: item, message, word: text, candidates: words)
    }
  }

  /// What is wrong with a text as one form; nil for nothing.
  private func verdict(_ item: Item, _ text: String, _ form: Shape.Scalar) -> ScalarProblem? {
    switch form {
    case .name(let kind): problem(ofName: text, as: kind).map { .malformed($0) }
    case .text where hasRunnerCommand(text): .malformed(runnerCommandProblem)
    case .text:
      text.unicodeScalars.contains(where: isInvisible) ? .malformed("text cannot contain control characters") : nil
    case .reason:
      text.allSatisfy(\.isWhitespace) ? .malformed("this needs a reason in words") : verdict(item, text, .text)
    case .flag: item.plainText.flatMap(Bool.init) == nil ? .otherType : nil
    case .count(let range): failure(ScalarReading.count(text, in: range))
    case .number: failure(ScalarReading.number(text))
    case .duration: failure(ScalarReading.duration(text))
    case .latency: failure(ScalarReading.latency(text))
    case .percentage: failure(ScalarReading.percentage(text))
    case .word(let words): words.contains(text) ? nil : .otherType
    case .date: failure(ScalarReading.date(text))
    case .rate: failure(ScalarReading.rate(text, from: 1))
    case .load: failure(ScalarReading.load(text))
    case .anomaly: AnomalyCode(rawValue: text) == nil ? .otherType : nil
    case .rule: isRuleCode(text) ? nil : .otherType
    case .timer: ScalarReading.timer(text).map { failure($0) } ?? .otherType
    case .link: ScalarReading.link(text) == nil ? .otherType : nil
    }
  }

  private func failure<Value>(_ result: Result<Value, ScalarProblem>) -> ScalarProblem? {
    if case .failure(let problem) = result { return problem }
    return nil
  }
}

/// What a scalar of one of these forms is called in messages.
func expectation(_ forms: [Shape.Scalar]) -> String {
  forms.map { form in
    switch form {
    case .name: "a name"
    case .text, .reason: "a text"
    case .flag: "`true` or `false`"
    case .count: "a whole number"
    case .number: "a number"
    case .duration: "a duration such as `10s`"
    case .latency: "a duration such as `10ms`, a range `10ms..50ms` or a mean `~10ms`"
    case .percentage: "a percentage such as `99.9%`"
    case .word(let words): words.map { "`\($0)`" }.joined(separator: ", ")
    case .date: "a date such as `2027-01-31`"
    case .rate: "a rate such as `100/s`"
    case .load: "a rate such as `50/s for 10s`"
    case .anomaly: "an anomaly code"
    case .rule: "the code of a rule"
    case .timer: "a timer such as `every 1h`"
    case .link: "`A -> B`"
    }
  }.joined(separator: " or ")
}

/// True if the text has the form of a rule's or a budget's code. `DesignRules` checks that the rule exists.
func isRuleCode(_ text: String) -> Bool {
  let digits = text.utf8.dropFirst(2)
  return ("HW100"..."HW799").contains(text) && digits.count == 3 && digits.allSatisfy { (0x30...0x39).contains($0) }
}
