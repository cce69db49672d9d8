public import Primitives
public import Results

/// A number with thousands separators: `4,108`.
public func thousands(_ number: Int) -> String {
  number < 1_000 ? "\(number)" : "\(thousands(number / 1_000)),\(String(1_000 + number % 1_000).dropFirst())"
}

/// A share as a percentage, rounded down so that 100% means all. Shows one decimal above 99%.
func percent(_ share: Double) -> String {
  let tenths = Int(share * 1_000 + 1e-6)
  return (991...999).contains(tenths) ? "99.\(tenths % 10)%" : "\(tenths / 10)%"
}

func percent(_ part: Int, of whole: Int) -> String { whole == 0 ? "-" : percent(Double(part) / Double(whole)) }

/// A number with one decimal: `2.4`.
func tenths(_ value: Double) -> String {
  let tenths = Int((value * 10).rounded())
  return "\(thousands(tenths / 10)).\(tenths % 10)"
}

/// A count as a rate per second: `134/s`, `0.5/s`.
func rate(_ count: Int, in time: SimDuration) -> String {
  let rate = Double(count) * 1e6 / Double(max(1, time.microseconds))
  if rate < 0.1, count > 0 { return "\(tenths(rate * 3_600))/h" }
  return (rate < 10 && count > 0 ? tenths(rate) : thousands(Int(rate.rounded()))) + "/s"
}

extension SimDuration {
  /// The duration rounded to two or three digits: `52ms`, `1.1s`, `1m30s`, `2h5m`.
  public var rough: String {
    func rounded(_ unit: Int64) -> Int64 { (self + .microseconds(unit / 2)).microseconds / unit }
    func pair(_ count: Int64, _ large: String, _ small: String) -> String {
      "\(count / 60)\(large)" + (count % 60 == 0 ? "" : "\(count % 60)\(small)")
    }
    func decimal(_ tenths: Int64) -> String { "\(tenths / 10)" + (tenths % 10 == 0 ? "" : ".\(tenths % 10)") }
    return switch microseconds {
    case ...0: "0s"
    case ..<10_000: decimal(rounded(100)) + "ms"
    case ..<999_500: "\(rounded(1_000))ms"
    case ..<10_000_000: decimal(rounded(100_000)) + "s"
    case ..<59_500_000: "\(rounded(1_000_000))s"
    case ..<3_599_500_000: pair(rounded(1_000_000), "m", "s")
    default: pair(rounded(60_000_000), "h", "m")
    }
  }
}

extension SimInstant {
  public var rough: String { (self - .start).rough }
}

extension LoadChart {
  /// One bar character per value. A backlog chart is scaled to its peak, and a chart of fractions to 100%.
  public func bars(_ values: [Double?], isASCII: Bool) -> [Unicode.Scalar] {
    let levels = Array((isASCII ? " ..::==##" : " ▁▂▃▄▅▆▇█").unicodeScalars)
    let top = kind == .waiting ? max(8, values.compactMap(\.self).max() ?? 0) : 1
    return values.map { levels[min(8, Int((($0 ?? 0) / top * 8 + 0.8)))] }
  }

  public func words(for value: Double?) -> String {
    value.map { kind == .waiting ? thousands(Int($0.rounded())) : percent($0) } ?? "-"
  }
}

extension LoadReport {
  /// The default charts: timely responses, the largest backlog, and the busiest node, not counting waits for callees.
  public var mainCharts: [LoadChart] {
    func mean(_ chart: LoadChart) -> Double { chart.value(in: .start ..< .start + span) ?? 0 }
    func ownWork(_ chart: LoadChart) -> Double {
      mean(chart) * (1 - (nodes.first { $0.name == chart.name }.flatMap(heldFor)?.share ?? 0))
    }
    func most(_ kind: LoadChart.Kind, by measure: (LoadChart) -> Double) -> LoadChart? {
      charts.filter { $0.kind == kind }.map { ($0, measure($0)) }.max { $0.1 < $1.1 }?.0
    }
    return charts.prefix(mainAnswers.count) + [most(.waiting, by: mean), most(.busy, by: ownWork)].compactMap(\.self)
  }

  /// The callee that a node waits for longest, and the fraction of the node's busy time spent on that wait.
  func heldFor(_ node: Node) -> (target: String, share: Double)? {
    let callees = calls.filter { $0.from == node.name }.grouped(by: \.to).map { steps in
      (name: steps[0].to, waited: steps.reduce(SimDuration.zero) { $0 + $1.waited })
    }
    guard node.busyTime > .zero, let callee = callees.max(by: { $0.waited < $1.waited }) else { return nil }
    return (callee.name, min(1, Double(callee.waited.microseconds) / Double(node.busyTime.microseconds)))
  }

  /// A one-line summary for a comparison: `99% in time, p99 196ms, recovers in 8s`.
  var brief: String? {
    guard let answers = answers.first, answers.isExpected || triggers >= 100 else { return nil }
    var parts = ["\(percent(answers.whole.outcomes.inTime, of: answers.whole.outcomes.started)) in time"]
    if let latency = answers.whole.latency { parts.append("p99 \(latency.p99.rough)") }
    if afterwards != .start { parts.append(recovery.map { "recovers in \($0.rough)" } ?? "never recovers") }
    return parts.joined(separator: ", ")
  }

  /// The time from the end of the last fault until responses met the first `answers` expectation again.
  var recovery: SimDuration? { afterwards.flatMap { start in answers.first?.servedFrom.map { $0 - start } } }
}

extension LoadReport.Answers {
  var served: String { "answered" + (within.map { " within \($0.rough)" } ?? "") }

  /// The share of requests that must be answered in time, as the design states it: `99.99%`.
  var wanted: String { "\((share * 1e8).rounded() / 1e6)%".replacing(".0%", with: "%") }
}
