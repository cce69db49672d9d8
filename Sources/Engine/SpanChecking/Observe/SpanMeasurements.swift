import CouplingAnalysis
import Documents
import LabEngine
import Observing
import Primitives
import ProgressGraph
import Remedies
import Results

/// Turns what was measured into values of the design. Timeouts, retries and keys are decisions, and stay.
struct SpanMeasurements {
  private static let fewestSamples = 30

  private let analysis: SpanAnalysis
  private let isComplete: Bool

  init(_ analysis: SpanAnalysis, isComplete: Bool) { (self.analysis, self.isComplete) = (analysis, isComplete) }

  var all: [MeasuredValue] {
    guard analysis.options.focus == nil else { return [] }
    return graph.nodeIDs.flatMap(values) + graph.stepIDs.compactMap(weights) + [load].compactMap(\.self)
  }

  private var graph: Graph { analysis.design.graph }
  private var tally: Tally { analysis.tally }

  private func value(_ owner: MeasuredValue.Owner, _ name: String, _ key: String, _ value: YamlValue, _ count: Int)
    -> MeasuredValue
  {
    let text = if case .word(let word) = value { word } else { value.text(isJSON: false) }
    return MeasuredValue(owner: owner, value: value, report: .init(subject: name, key: key, value: text, count: count))
  }

  private func values(of id: NodeID) -> [MeasuredValue] {
    let (node, meter) = (graph[id], tally.nodes[id.index])
    guard meter.attemptCount >= Self.fewestSamples, node.kind != .client else { return [] }
    var values = meter.latencies.count >= Self.fewestSamples ? [latency(of: id)] : []
    func add(_ key: String, _ text: String) {
      values.append(value(.node(id), node.name, key, .word(text), meter.attemptCount))
    }
    // A short recording without a failure does not refute a small share.
    if meter.failureCount > 0 || node.failureShare * Double(meter.attemptCount) >= 3 {
      add("fails", Self.rounded(100 * Double(meter.failureCount) / Double(meter.attemptCount)) + "%")
    }
    // Each sandbox of a function is an instance to its SDK, and the platform adds them by itself.
    if meter.instances > node.instances, node.kind != .function {
      add("instances", String(min(1_000, meter.instances)))
    }
    if meter.concurrency > node.concurrency { add("concurrency", String(meter.concurrency)) }
    return values
  }

  /// Keeps the mean, which decides capacity, and takes the distribution whose deviation is closest.
  private func latency(of node: NodeID) -> MeasuredValue {
    let meter = tally.nodes[node.index]
    let (mean, deviation) = meter.latency
    // A uniform range reaches √3 deviations from its mean, and the p99 of an exponential is ln 100 times its mean.
    let reach = 3.0.squareRoot() * deviation
    let (text, modelled) =
      if deviation <= 0.15 * mean {
        (Self.duration(mean), mean)
      } else if deviation <= 0.55 * mean {
        ("\(Self.duration(mean - reach))..\(Self.duration(mean + reach))", mean + 0.98 * reach)
      } else {
        ("~" + Self.duration(mean), 4.6 * mean)
      }
    var measured = value(.node(node), graph[node].name, "latency", .word(text), meter.latencies.count)
    let real = Double(meter.latencies.percentile(99).microseconds)
    if real > 2 * modelled {
      measured.report.caveat = "the real p99 is \(Self.duration(real)), and the model's \(Self.duration(modelled))"
    }
    return measured
  }

  private func weights(of step: StepID) -> MeasuredValue? {
    var counts = tally.steps[step.index].branchCounts
    guard case .choose(let choose) = graph[step].verb, let unknown = counts.popLast() else { return nil }
    if unknown > 0 {
      // An attempt that shows no branch took the one without spans, if there is only one.
      guard counts.count(where: { $0 == 0 }) == 1, let silent = counts.firstIndex(of: 0),
        choose.branches[silent].steps.allSatisfy({ graph[$0].verb.callee == nil && graph[$0].verb.output == nil })
      else { return nil }
      counts[silent] = unknown
    }
    let total = counts.reduce(0, +)
    guard total >= Self.fewestSamples else { return nil }
    // A branch that was not seen stays possible.
    let entries = zip(choose.branches, counts).map { YamlValue.Entry(key: $0.name, value: .literal(max(1, $1))) }
    return value(.step(step), graph.fullName(of: step), "weights", .map(entries), total)
  }

  private var load: MeasuredValue? {
    guard isComplete || tally.isSampled, tally.arrivalCount >= Self.fewestSamples,
      tally.arrivalTime.last > tally.arrivalTime.first
    else { return nil }
    let minutes = tally.arrivals.values.sorted()
    // The first arrival has no interval before it.
    let intervals = Double(tally.arrivalCount - 1) / Double(tally.arrivalCount)
    let mean = minutes.reduce(0, +) * intervals / (Double(tally.arrivalTime.last - tally.arrivalTime.first) / 1e9)
    let rate = max(mean, (minutes.last ?? 0) / 60)
    return value(
      .scenario("observed"), "observed", "load", .word("~\(Self.rate(perSecond: rate)) for 1m"), tally.arrivalCount)
  }

  /// A design takes only whole numbers.
  private static func rate(perSecond: Double) -> String {
    perSecond >= 20 ? "\(Int(min(1e6, perSecond).rounded()))/s" : "\(max(1, Int((60 * perSecond).rounded())))/m"
  }

  private static func duration(_ microseconds: Double) -> String {
    microseconds >= 1e6 ? rounded(microseconds / 1e6) + "s" : rounded(microseconds.rounded() / 1e3) + "ms"
  }

  /// To about three digits.
  private static func rounded(_ number: Double) -> String {
    let text = decimal(number, places: number >= 100 ? 0 : number >= 10 ? 1 : number >= 1 ? 2 : 3)
    return text.contains(".") ? String(text.reversed().drop { $0 == "0" }.drop { $0 == "." }.reversed()) : text
  }
}
