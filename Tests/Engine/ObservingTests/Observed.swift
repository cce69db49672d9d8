import Checking
import DesignRules
import LabEngine
import Observing
import Primitives
import Results
import SpanChecking
import Testing

@testable import Spans

/// A spill store without a file. It runs each job as late as it may, so that a sort which does not wait for it fails.
final class MemoryStore: SpillStore {
  private(set) var bytes: [UInt8] = []

  func reserve(_ count: Int) -> Int {
    bytes += repeatElement(0, count: count)
    return bytes.count - count
  }

  func write(_ block: UnsafeRawBufferPointer, at offset: Int) {
    bytes.replaceSubrange(offset..<offset + block.count, with: block)
  }

  func start(_ job: @escaping () -> Void) -> () -> Void { job }

  func read(into block: UnsafeMutableRawBufferPointer, at offset: Int) -> Bool {
    bytes.withUnsafeBytes { block.copyMemory(from: .init(rebasing: $0[offset..<offset + block.count])) }
    return true
  }
}

/// What happens to spans on their way to a file: they are dropped, repeated and shuffled, and clocks are shifted.
struct Damage {
  let seed: UInt64
  var droppedPercent: UInt64 = 0
  var shiftsClocks = true

  /// The file is read three times, and each span is added in up to two of these rounds.
  fileprivate func apply(to span: RecordedSpan, inRound round: UInt64) -> Bool {
    let draw = (span.id ^ span.trace.low ^ seed.fingerprint).fingerprint
    if shiftsClocks {
      let shift = (seed ^ (span[.instance]?.hash ?? 0)).fingerprint % 5_000_000_000
      (span.start, span.end) = (span.start + shift, span.end + shift)
    }
    return draw % 100 >= droppedPercent && ((draw >> 16) % 3 == round || (draw >> 32) % 12 == round)
  }
}

func observe(
  _ loaded: LoadedGraph, _ bytes: [UInt8], isComplete: Bool = false, damage: Damage? = nil
) throws -> ObservedSystem {
  var options = SpanAnalysis.Options(store: MemoryStore())
  options.isComplete = isComplete
  if damage != nil { options.bufferBytes = max(1_000, bytes.count / 50) }
  let analysis = try #require(Lab.analysis(of: loaded, options), "\(loaded.diagnostics.map(\.message))")
  for round in 0..<(damage == nil ? 1 : 3) as Range<UInt64> {
    _ = try SpanReader.read(bytes) { span in
      if damage?.apply(to: span, inRound: round) ?? true { analysis.add(span, file: 0) }
    }
  }
  return Lab.observe(analysis, of: loaded, files: ["spans"], RuleOptions())
}

extension ObservedSystem {
  /// Such as `DUP charge`, sorted. A warning ends with `?`, and notes are left out.
  var findings: [String] {
    report.findings.filter { $0.severity != .note && !$0.isSuppressed }
      .map { "\($0.code) \($0.subject)\($0.severity == .warning ? "?" : "")" }.sorted()
  }

  var errors: Set<String> { Set(findings.filter { !$0.hasSuffix("?") }) }
  var verdict: Verdict { report.verdict(failOn: .error) }
  var gaps: String { report.spans?.notJudged.map { "\($0.subject): \($0.reason)" }.joined(separator: "\n") ?? "" }
}

/// Turns an outline into OTLP. Each line is `SERVICE KIND NAME START-END`, in milliseconds, below the line that is
/// indented less. Then follow `KEY=VALUE`, `!` for an error, `^N` for a link to line N, and `?` for a lost span.
func spans(_ outline: String) -> [UInt8] {
  let abbreviations = [
    "to": "messaging.destination.name", "id": "messaging.message.id", "sql": "db.query.text",
    "offset": "messaging.kafka.offset", "status": "http.response.status_code", "op": "messaging.operation.name",
  ]
  func attribute(_ key: Substring, _ value: Substring) -> String {
    let text = value.replacing("+", with: " ")
    return #"{"key":"\#(abbreviations[String(key)] ?? String(key))","value":{"stringValue":"\#(text)"}}"#
  }
  var (above, traces, text): ([(indent: Int, line: Int)], [Int], String) = ([], [0], "")
  func ids(_ line: Int) -> String { #""traceId":"\#(traces[line])","spanId":"\#(line)""# }
  for line in outline.split(separator: "\n") {
    let (words, indent, number) = (line.split(separator: " "), line.prefix { $0 == " " }.count, traces.count)
    above.removeAll { $0.indent >= indent }
    traces.append(above.first?.line ?? number)
    defer { above.append((indent, number)) }
    guard !words.contains("?") else { continue }
    let times = words[3].split(separator: "-").compactMap { Int($0) }.map { ($0 + 1_000) * 1_000_000 }
    let pairs = words.dropFirst(4).map { $0.split(separator: "=", maxSplits: 1) }.filter { $0.count == 2 }
    let links = words.filter { $0.hasPrefix("^") }.compactMap { Int($0.dropFirst()) }.map { "{\(ids($0))}" }
    let resource = [
      attribute("service.name", words[0].prefix { $0 != "#" }), attribute("service.instance.id", words[0]),
    ]
    text += """
      {"resourceSpans":[{"resource":{"attributes":[\(resource.joined(separator: ","))]},"scopeSpans":[{\
      "scope":{"name":"\(pairs.first { $0[0] == "scope" }?[1] ?? "")"},"spans":[{\(ids(number)),\
      "parentSpanId":"\(above.last.map { String($0.line) } ?? "")","name":"\(words[2].replacing("+", with: " "))",\
      "kind":"SPAN_KIND_\(words[1].uppercased())","startTimeUnixNano":\(times[0]),"endTimeUnixNano":\(times[1]),\
      "status":{"code":\(words.contains("!") ? 2 : 0)},"links":[\(links.joined(separator: ","))],\
      "attributes":[\(pairs.map { attribute($0[0], $0[1]) }.joined(separator: ","))]}]}]}]}\n
      """
  }
  return Array(text.utf8)
}

/// Also checks the main rule on every outline: without `--complete`, removing spans adds no error.
func observe(
  _ design: String, _ outline: String, isComplete: Bool = false, sourceLocation: SourceLocation = #_sourceLocation
) throws -> ObservedSystem {
  let (loaded, bytes) = (Lab.load(Array(design.utf8), file: "design.yaml"), spans(outline))
  let errors = try observe(loaded, bytes).errors
  let damaged = try (0..<30).flatMap { try observe(loaded, bytes, damage: Damage(seed: $0, droppedPercent: 20)).errors }
  #expect(Set(damaged).subtracting(errors) == [], sourceLocation: sourceLocation)
  return try observe(loaded, bytes, isComplete: isComplete)
}
