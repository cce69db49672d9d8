import Documents
import GraphFile

/// One metric that an alarm reads. Another vendor's monitor counts as one metric, of which only its words are known.
struct AlarmMetric {
  /// How the metric reaches the value that the alarm compares with its threshold.
  enum Use: Equatable {
    case direct
    /// Through metric math that rises with it.
    case summed
    /// Through other sums and products, such as `m1 + 1` or `m1 * 0`. They never fall as it rises, but may hide it.
    case monotonic
    /// Through a comparison whose result goes from 0 to `ceiling` when it rises.
    case stepped(ceiling: Double)
    /// Through other metric math, with its highest result if that is known.
    case computed(ceiling: Double?)
    case unused
  }

  let alarm: Resource
  /// The map with `Namespace`, `MetricName` and `Dimensions`.
  let values: Item
  /// The map with the statistic and `Unit`.
  let sampling: Item
  let use: Use
  /// True for the metric of a Metrics Insights query.
  var isSelected = false

  static func all(of alarm: Resource) -> [AlarmMetric] {
    // An alarm has a metric or queries, never both, so a `dynamic` block beside a known metric is empty.
    let hasQueries = alarm.isCloudWatchAlarm && alarm.values["MetricName"]?.certainText == nil
    let queries = hasQueries ? alarm.values.all("Metrics") + alarm.values.all("MetricQuery") : []
    let math = MetricMath(queries)
    let metrics = queries.compactMap { query -> AlarmMetric? in
      let stated: Item? = query.all("MetricStat", "Metric").first ?? query.all("Metric").first
      let values = stated ?? selected(by: query)
      return values.map {
        AlarmMetric(
          alarm: alarm, values: $0, sampling: query["MetricStat"] ?? $0, use: math.use(of: query),
          isSelected: stated == nil)
      }
    }
    guard metrics.isEmpty else { return metrics }
    let use: Use = queries.isEmpty || alarm.values["MetricName"] != nil ? .direct : .computed(ceiling: nil)
    return [AlarmMetric(alarm: alarm, values: alarm.values, sampling: alarm.values, use: use)]
  }

  /// The metric of a Metrics Insights query. Its conditions are not evaluated, so it may cover any resource.
  private static func selected(by query: Item) -> Item? {
    guard let expression = query["Expression"], let text = expression.text else { return nil }
    let words = text.pieces(" \t\n(),\"").filter { $0.uppercased() != "SCHEMA" }
    guard words.count > 4, words[0].uppercased() == "SELECT" else { return nil }
    let named = text.pieces("'").filter { !Resource.references(in: $0).isEmpty }.map { expression.words(["Value": $0]) }
    return expression.map([
      "Stat": expression.unknown, "MetricName": expression.word(words[2]), "Namespace": expression.word(words[4]),
      "Dimensions": named.isEmpty ? expression.unknown : expression.list(named),
    ])
  }

  var namespace: String? { values["Namespace"]?.certainText }
  var name: String? { values["MetricName"]?.certainText }

  /// The names and values of the dimensions. A name is nil if it is not known.
  var dimensions: [(name: String?, value: Item)] {
    values.everything(named: "Dimensions").flatMap { all -> [(name: String?, value: Item)] in
      if let elements = all.elements { return elements.map { ($0["Name"]?.certainText, $0["Value"] ?? $0) } }
      guard let pairs = all.pairs else { return [(nil, all)] }
      if pairs.isEmpty, all.origin == .guess { return [(nil, all.unknown)] }
      return pairs.map { pair in
        let isNamed = ![TerraformPlan.omittedEntries, HCLFields.anyKey].contains(pair.name) && !pair.value.isEmpty
        return (isNamed ? pair.key.certainText : nil, pair.value.isEmpty ? all.unknown : pair.value)
      }
    }
  }

  /// True if the alarm's metric math may or may not rise with this metric.
  var isUnverified: Bool { if case .computed = use { true } else { use == .monotonic } }

  /// True if it is one of these metrics, or a monitor that mentions one.
  func isOne(of names: [String]) -> Bool {
    if alarm.isCloudWatchAlarm { return names.contains(values["MetricName"]?.text ?? "") }
    return values.without("AlarmName", "AlarmDescription", "Tags").texts.contains { text in
      names.contains { text.contains($0) }
    }
  }
}

/// Which queries of an alarm feed its result. Only sums, and one comparison of a sum, are understood.
private struct MetricMath {
  private static let risingWords = ["FILL", "SUM", "MAX", "AVG", "METRICS", "REPEAT", "0"]

  /// Nil if any query may be used.
  private var used: Set<String>? = []
  private var use = AlarmMetric.Use.direct

  init(_ queries: [Item]) {
    let ids = queries.compactMap { $0["Id"]?.certainText }
    let returned = queries.filter { $0["ReturnData"]?.isOn == true }
    let results = returned.isEmpty ? queries.filter { $0["ReturnData"]?.isOff != true } : returned
    var (open, seen) = (results, Set(results.compactMap { $0["Id"]?.text }))
    var usesAll = ids.count < queries.count
    let resultText = results.count == 1 ? results[0]["Expression"]?.certainText : nil
    let step = resultText.flatMap(Self.step)
    func isRising(_ word: String) -> Bool { ids.contains(word) || Self.risingWords.contains(word) }
    var isMonotonic = true
    while let query = open.popLast() {
      guard let expression = query["Expression"] else { continue }
      let words = Self.words(in: expression.text ?? "")
      usesAll = usesAll || expression.certainText == nil || words.contains("METRICS")
      let operand = expression.certainText.map { Self.withoutFactors($0 == resultText ? step?.operand ?? $0 : $0) }
      let rises =
        operand?.contains(where: "-*/<>=!^&|".contains) == false
        && Self.words(in: operand ?? "").allSatisfy(isRising)
      isMonotonic =
        isMonotonic && expression.certainText?.contains(where: "-/<>=!^".contains) == false
        && words.allSatisfy { isRising($0) || Int($0) != nil }
      use = rises && use != .computed(ceiling: nil) ? .summed : .computed(ceiling: nil)
      let fresh = Set(words.filter { seen.insert($0).inserted })
      open += queries.filter { fresh.contains($0["Id"]?.text ?? "") }
    }
    used = usesAll ? nil : seen
    if isMonotonic, use == .computed(ceiling: nil) { use = .monotonic }
    if let step { use = use == .summed ? .stepped(ceiling: step.ceiling) : .computed(ceiling: step.ceiling) }
  }

  func use(of query: Item) -> AlarmMetric.Use { used?.contains(query["Id"]?.text ?? "") == false ? .unused : use }

  /// A factor of 1 or more keeps both the direction of a metric and its zero.
  private static func withoutFactors(_ expression: String) -> String {
    expression.replacing(/\* ?[1-9][0-9.]{0,20}|\b[1-9][0-9.]{0,20} ?\*/, with: " ")
  }

  private static func words(in expression: String) -> [String] {
    expression.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.map(String.init)
  }

  /// Reads an expression with two results, such as `m1 > 0` or `IF(m1 > 0, 5, 0)`.
  ///
  /// - Returns: the higher result; and what is compared, if the result is 0 until that rises.
  private static func step(in expression: String) -> (ceiling: Double, operand: String?)? {
    let text = expression.filter { !$0.isWhitespace }
    // The limit bounds the backtracking.
    guard text.utf8.count <= 2048 else { return nil }
    guard let choice = text.wholeMatch(of: /IF\(((?:[^()]|\([^()]*\))+),([^,()]+),([^,()]+)\)/) else {
      guard let test = text.wholeMatch(of: /([^<>=!]+)([<>=!]=?)([0-9.]+)/), let limit = Double(test.3) else {
        return nil
      }
      return (1, test.2 == ">" || test.2 == ">=" && limit > 0 ? String(test.1) : nil)
    }
    guard let met = Double(choice.2), let unmet = Double(choice.3) else { return nil }
    return (max(met, unmet), met > 0 && unmet == 0 ? step(in: String(choice.1))?.operand : nil)
  }
}

extension Resource {
  var isCloudWatchAlarm: Bool { type == "AWS::CloudWatch::Alarm" }
}

extension Item {
  /// What a text has besides its references to resources; empty if it has no reference.
  var textAroundReferences: String {
    guard let text, case let ids = Resource.references(in: text), !ids.isEmpty else { return "" }
    return ids.reduce(Resource.unmarked(text)) { $0.replacing(Resource.reference(to: $1), with: "") }
  }

  /// The text, unless it is a guess or a part of it is known only at deploy time.
  var certainText: String? {
    text.flatMap { origin == .guess || hasUnknowns || !Resource.references(in: $0).isEmpty ? nil : $0 }
  }
}
