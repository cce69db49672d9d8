/// Finds the spans in JSON documents, and tells their format by the keys that it meets.
final class JSONSpans {
  /// A list of spans that waits for a later key of its object, such as `resource`.
  struct Postponed {
    var place: SpanInput.Place?
    var ownsPin = false
    /// True if the list was too long to wait, and was read without that key.
    var wasTooLong = false
  }
  /// What the keys of an object have told about it.
  private struct Signs {
    var isKnown = false
    var isJaeger = false
    var hasProcesses = false
    var hasSpans = false
    var spans = Postponed()
    var zipkin = ZipkinFields()
    var refusal: Refusal?
    var foreign = Foreign.unknown
  }
  private typealias Refusal = (format: Foreign, place: SpanInput.Place)
  private enum Foreign: String {
    case unknown = "this is not an OpenTelemetry, Jaeger, Zipkin or Tempo trace in JSON"
    case xRay = "AWS X-Ray segments are not supported; export the traces as OTLP"
    case console = "this is the output of an SDK's console exporter; export the traces as OTLP"
  }

  let input: SpanInput
  let output: SpanOutput
  let span: RecordedSpan
  /// Jaeger's processes by the hash of their id, as ranges of the entries of `output.context`.
  var processes: [UInt64: Range<Int>] = [:]

  init(_ output: SpanOutput) {
    self.output = output
    (input, span) = (output.input, output.span)
  }

  func readDocuments() {
    // Node's console exporter prints JavaScript, whose keys have no quotes.
    let head = input.available.prefix(40)
    if head.contains("\n  resource: {") || head.contains("\n  traceId: '") || head.hasPrefix("Activity.TraceId:") {
      return input.fail(Foreign.console.rawValue)
    }
    while input.peek() != 0 || input.ensure(1) {
      if input.ensure(3), input.available.prefix(3).bigEndian == 0xEF_BBBF {
        (input.index, input.lineStart) = (input.index + 3, input.lineStart + 3)
        continue
      }
      if input.ensure(1), input.buffer[input.index] == 0, input.wholeRecords > 0 || input.hole != nil {
        input.skipHole()
        continue
      }
      guard input.isAtObject || input.isAtArray else { return input.fail(Foreign.unknown.rawValue) }
      if let refusal = value(depth: 0) { input.fail(refusal.format.rawValue, at: refusal.place) }
      if input.isSound { input.wholeRecords += 1 }
    }
  }

  /// Skips the next value and keeps its bytes. Returns false if it has to be read at once.
  @inline(never)
  func postpone(_ list: inout Postponed) -> Bool {
    guard list.place == nil else { return false }
    let (start, ownsPin) = (input.nextPlace(), input.pin == nil)
    if ownsPin { input.pin = start.offset }
    input.skip(limit: start.offset + SpanReader.bufferLimit)
    guard input.offset > start.offset + SpanReader.bufferLimit else {
      (list.place, list.ownsPin) = (start, ownsPin)
      return true
    }
    input.move(to: start)
    if ownsPin { input.pin = nil }
    list.wasTooLong = true
    return false
  }

  @inline(never)
  func resume(_ list: Postponed, read: () -> Void) {
    guard let start = list.place else { return }
    let end = input.place
    input.move(to: start)
    read()
    input.move(to: end)
    if list.ownsPin { input.pin = nil }
  }

  /// Reads a document or a part of a wrapper. The refusal is returned, as a later key may still hold spans.
  private func value(depth: Int) -> Refusal? {
    let place = input.nextPlace()
    guard depth < SpanInput.depthLimit, input.isAtArray || input.isAtObject else {
      input.skip(depth: depth)
      return (.unknown, place)
    }
    guard input.isAtArray, input.enterArray() else { return object(at: place, depth: depth) }
    var refusal: Refusal?
    while input.nextElement() {
      if refusal == nil { refusal = value(depth: depth + 1) } else { input.skip() }
    }
    return refusal
  }

  private func object(at place: SpanInput.Place, depth: Int) -> Refusal? {
    guard input.enterObject() else { return nil }
    var (signs, isEmpty) = (Signs(), true)
    // Any object may turn out to be a span of Zipkin.
    span.begin(line: place.line)
    span.resource.removeAll()
    while let key = input.nextKey() {
      isEmpty = false
      if key == "binaryAnnotations" { input.fail("this is version 1 of Zipkin's JSON; export version 2", at: place) }
      if !zipkinMember(key, &signs.zipkin) { member(key, &signs, depth: depth) }
    }
    resume(signs.spans) { if signs.isJaeger { jaegerSpans(hasProcesses: signs.hasProcesses) } }
    // An export without spans is `{}`. At the start of a file that tells too little.
    if signs.isKnown || signs.isJaeger && signs.hasSpans || isEmpty && input.wholeRecords > 0 { return nil }
    guard signs.zipkin.isSpan else { return signs.refusal ?? (signs.foreign, place) }
    finishZipkin(signs.zipkin, at: place)
    return nil
  }

  private func member(_ key: SpanText, _ signs: inout Signs, depth: Int) {
    switch key {
    case "resourceSpans", "resource_spans", "batches":
      guard input.enterArray() else { return }
      signs.isKnown = true
      while input.nextElement() { resourceSpans() }
    case "spans":
      signs.hasSpans = input.isAtArray
      if signs.hasProcesses || !postpone(&signs.spans) { jaegerSpans(hasProcesses: signs.hasProcesses) }
    case "processes":
      if signs.spans.wasTooLong, input.isAtObject { input.failForDistance() }
      (signs.isJaeger, signs.hasProcesses) = (true, true)
      jaegerProcesses()
    case "result", "trace", "data":
      guard !signs.isKnown, !signs.zipkin.isSpan, !signs.hasSpans else { return input.skip() }
      signs.refusal = value(depth: depth + 1)
      signs.isKnown = signs.refusal == nil
    default:
      switch key {
      case "traceID": signs.isJaeger = true
      // Collectors write metrics and logs into the same file as traces.
      case "resourceMetrics", "resourceLogs", "resource_metrics", "resource_logs": signs.isKnown = true
      case "Segments", "Traces", "TraceSummaries", "subsegments": signs.foreign = .xRay
      case "context", "SpanContext": signs.foreign = .console
      case "trace_id":
        if input.text().hasPrefix("1-") { signs.foreign = .xRay }
        return
      default: break
      }
      input.skip()
    }
  }
}

extension SpanText {
  @inline(__always)
  static func ~= (literal: StaticString, text: SpanText) -> Bool { text == literal }
}
