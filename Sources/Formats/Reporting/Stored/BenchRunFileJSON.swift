public import Documents
public import LogBench

/// A violation on the bench as a file, `headway.logrun/1`, and back.
public enum BenchRunFileJSON {
  static let schema = "headway.logrun/\(BenchRunFile.formatVersion)"

  /// Choices of one run, at most: a schedule has some hundreds.
  private static let mostChoices = 100_000

  // MARK: Writing

  public static func bytes(of run: BenchRunFile) -> [UInt8] {
    let order = run.order
    return JSONWriter.document(schema: schema) { writer in
      writer.field("protocol", order.kind.rawValue)
      writer.words("set", order.settings.map(\.words))
      writer.words("weaken", order.weakened.map(\.words))
      writer.bounds(order.limits)
      if let late = order.lateAnswers { writer.field("lateAnswers", late) }
      writer.field("clients", order.clients)
      writer.field("mode", order.mode.name)
      if case .seeds(let count) = order.mode { writer.field("seeds", count) }
      writer.words("without", order.reductions.turnedOff)
      writer.field("seed", order.seed)
      writer.field("invariant", run.law)
      writer.words("choices", run.choices.map(String.init))
      writer.column("steps", run.words)
    }
  }

  // MARK: Reading

  /// Whether somebody saved a run of one log here, well or badly.
  public static func recognises(_ bytes: [UInt8]) -> Bool {
    bytes.count <= RunFileJSON.sizeLimit && JSONFields.schema(of: bytes)?.hasPrefix("headway.logrun/") == true
  }

  /// Refuses what this version did not write. What names nothing that the protocol has is found when it is replayed.
  public static func read(_ bytes: [UInt8]) throws(JSONError) -> BenchRunFile {
    var fields = try JSONFields(bytes, schema: schema)
    _ = try fields.string("engine")
    var order = BenchOrder(try fields.word("protocol", of: BenchKind.self))
    order.settings = try settings("set", &fields)
    order.weakened = try settings("weaken", &fields)
    order.limits = try fields.value("bounds").object(bounds)
    if fields.optional("lateAnswers") != nil {
      order.lateAnswers = try fields.integer("lateAnswers", in: 0...Budgets.most)
    }
    order.clients = try fields.integer("clients", in: 1...BenchOrder.mostClients)
    order.mode = try mode(&fields)
    order.reductions = try reductions(&fields)
    order.seed = try fields.integer("seed", in: 0...UInt64.max)
    let law = try fields.string("invariant")
    let choices = try choices(&fields)
    let steps = try fields.value("steps")
    let words = try fields.strings("steps")
    guard words.count == choices.count, !words.isEmpty else {
      throw steps.error("expected \(choices.count) steps, one for each choice")
    }
    try fields.finish()
    return BenchRunFile(order: order, choices: choices, words: words, law: law)
  }

  private static func settings(_ key: String, _ fields: inout JSONFields) throws(JSONError) -> [BenchOrder.Choice] {
    let list = try fields.value(key)
    return try fields.strings(key).map { text throws(JSONError) in
      guard let choice = BenchOrder.Choice(text) else { throw list.error("'\(text)' is not of the form 'name=value'") }
      return choice
    }
  }

  private static func bounds(_ fields: inout JSONFields) throws(JSONError) -> Budgets {
    var limits = Budgets()
    for budget in Budget.allCases { limits[budget] = try fields.integer(budget.name, in: 0...budget.most) }
    return limits
  }

  private static func mode(_ fields: inout JSONFields) throws(JSONError) -> BenchOrder.Mode {
    let mode = try fields.value("mode")
    switch try mode.string() {
    case BenchOrder.Mode.run.name: return .run
    case BenchOrder.Mode.exhaustive.name: return .exhaustive
    case BenchOrder.Mode.seeds(0).name: return .seeds(try fields.integer("seeds", in: 1...Int.max))
    default: throw mode.expected("one of 'run', 'seeds', 'exhaustive'")
    }
  }

  private static func reductions(_ fields: inout JSONFields) throws(JSONError) -> Reductions {
    let list = try fields.value("without")
    var reductions = Reductions()
    for name in try fields.strings("without") where !reductions.turnOff(name) {
      throw list.error("there is no reduction '\(name)'")
    }
    return reductions
  }

  private static func choices(_ fields: inout JSONFields) throws(JSONError) -> [Int] {
    let list = try fields.value("choices")
    var choices: [Int] = []
    for text in try fields.strings("choices") {
      guard let choice = Int(text), choice >= 0, choices.count < mostChoices else {
        throw list.error("'\(text)' is not a valid choice number")
      }
      choices.append(choice)
    }
    return choices
  }
}

extension BenchOrder.Choice {
  /// `name=value`; nil for anything else.
  public init?(_ text: String) {
    guard let sign = text.firstIndex(of: "="), sign != text.startIndex, text.index(after: sign) != text.endIndex else {
      return nil
    }
    self.init(String(text[..<sign]), String(text[text.index(after: sign)...]))
  }
}
