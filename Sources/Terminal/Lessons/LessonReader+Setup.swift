import Documents
import GraphFile
import LogBench
import Primitives

/// The maps within a step: its challenge, its log and its search.
extension LessonReader {
  mutating func challenge(_ item: Item, of step: Item) -> Challenge? {
    expect(["counts", "par", "budget", "fixed", "fields", "answers_within", "without"], in: item, of: "a challenge")
    guard let unit = item["counts"]?.text.flatMap(Challenge.Unit.init(spelled:)),
      let par = number("par", of: item, 1...100)
    else {
      report("a challenge needs `counts`, which is `edits` or `faults`, and a `par`", at: item)
      return nil
    }
    var challenge = Challenge(unit: unit, par: par, budget: number("budget", of: item, par...1_000) ?? 2 * par + 1)
    challenge.fixed = texts("fixed", of: item)
    challenge.fields = texts("fields", of: item)
    challenge.forbidden = texts("without", of: item).map(Challenge.folded)
    if let limit = item["answers_within"] {
      challenge.answersWithin = limit.text.flatMap { SimDuration(written: $0) }
      if challenge.answersWithin == nil { report("`answers_within` must be a duration, such as `100ms`", at: limit) }
    }
    if unit == .faults, step["goal"] == nil { report("a challenge that counts faults needs a `goal`", at: item) }
    for key in ["ask", "edit", "bench", "dead_end"] + (unit == .edits ? ["goal", "log"] : []) {
      if let other = step.pair(key) {
        report("a challenge that counts \(unit.rawValue) has no `\(key)`", at: other.key)
      }
    }
    return challenge
  }

  mutating func log(_ item: Item) -> BenchRecipe? {
    expect(["protocol", "set", "weaken"], in: item, of: "a log")
    guard let kind = kind("protocol", of: item) else { return nil }
    let recipe = BenchRecipe(timed: kind, settings: choices("set", of: item), weakened: choices("weaken", of: item))
    if recipe.loaded == nil {
      report("these settings are invalid; `headway log \(kind.rawValue) --knobs` lists the valid ones", at: item)
    }
    return recipe
  }

  mutating func kind(_ key: String, of item: Item) -> BenchKind? {
    let kind = item[key]?.text.flatMap { BenchKind(spelled: $0) }
    if kind == nil {
      report("`\(key)` must be one of \(BenchKind.allCases.map(\.rawValue).joined(separator: ", "))", at: item)
    }
    return kind
  }

  /// `{protocol: raft, weaken: {persist_vote: off}, elections: 2}`: every interleaving within these bounds.
  mutating func search(_ item: Item) -> BenchOrder? {
    let bounds = Budget.allCases.map(\.name)
    expect(["protocol", "set", "weaken", "clients", "states"] + bounds, in: item, of: "a search")
    guard let kind = kind("protocol", of: item) else { return nil }
    var order = BenchOrder(kind)
    order.mode = .exhaustive
    order.settings = choices("set", of: item)
    order.weakened = choices("weaken", of: item)
    for budget in Budget.allCases {
      order.limits[budget] = number(budget.name, of: item, 0...min(budget.most, Budgets.most)) ?? order.limits[budget]
    }
    order.clients = number("clients", of: item, 1...BenchOrder.mostClients) ?? order.clients
    order.stateBound = number("states", of: item, 1...100_000_000) ?? order.stateBound
    return order
  }

  private func choices(_ key: String, of item: Item) -> [BenchOrder.Choice] {
    (item[key]?.entries() ?? []).map { BenchOrder.Choice($0.name, $0.value.text ?? "") }
  }

  private mutating func number(_ key: String, of item: Item, _ range: ClosedRange<Int>) -> Int? {
    guard let value = item[key] else { return nil }
    guard let number = value.text.flatMap({ Int($0) }), range.contains(number) else {
      report("`\(key)` must be a number from \(range.lowerBound) to \(range.upperBound)", at: value)
      return nil
    }
    return number
  }
}

extension CaseIterable where Self: RawRepresentable<String> {
  /// Reads a word as designs do: in any case, and with `-` for `_`.
  init?(spelled text: String) {
    guard let word = Spelling.word(text, among: Self.allCases.map(\.rawValue)) else { return nil }
    self.init(rawValue: word)
  }
}
