/// OTLP in protobuf. The field numbers are those of `opentelemetry/proto/trace/v1/trace.proto`.
///
/// The three outer messages are streamed. A resource, a scope or a span is brought into the window as a whole.
final class ProtobufSpans {
  private enum Level { case traces, resource, scope }
  private typealias Tag = ProtobufField.Tag

  private let input: SpanInput
  private let output: SpanOutput
  private let span: RecordedSpan
  private var scope = SpanText.empty

  init(_ output: SpanOutput) {
    self.output = output
    (input, span) = (output.input, output.span)
  }

  /// - Parameter hasLengths: each message follows its length in four bytes, as the Collector's file exporter writes.
  func readMessages(hasLengths: Bool) {
    guard hasLengths else { return stream(.traces, upTo: .max) }
    while input.ensure(1) {
      input.skipHoleBeforeRecord()
      guard input.ensure(1) else { return }
      guard input.ensure(4) else { return input.failAsCut() }
      let length = Int(input.available.prefix(4).bigEndian)
      input.index += 4
      stream(.traces, upTo: input.offset + length)
      if input.isSound { input.wholeRecords += 1 }
      (input.line, input.lineStart) = (input.line + 1, input.offset)
    }
  }

  private func stream(_ level: Level, upTo end: Int) {
    var (hasHeading, hasSpans) = (false, false)
    while input.isSound, input.offset < end, end != .max || input.ensure(1) {
      let isWhole = input.ensure(20)
      var rest = input.available
      guard let field = ProtobufField(header: &rest) else { return isWhole ? failAsMalformed() : input.failAsCut() }
      input.index = input.count - rest.count
      guard field.length <= end - input.offset else { return failAsMalformed() }
      let next = input.offset + field.length
      if level == .traces, field.tag == .bytes(1) {
        span.resource.removeAll()
        stream(.resource, upTo: next)
        // Bare messages in a row are one message, so there each resource counts as a record.
        if end == .max, input.isSound { input.wholeRecords += 1 }
      } else if field.tag == .bytes(1), !hasHeading {
        if hasSpans { input.failForDistance() }
        heading(level, load(field.length))
        hasHeading = true
      } else if level != .traces, field.tag == .bytes(2) || field.tag == .bytes(1000) {
        if !hasHeading, !hasSpans { hasHeading = findHeading(level, after: field.length, upTo: end) }
        hasSpans = true
        if level == .resource {
          scope = .empty
          stream(.scope, upTo: next)
        } else {
          readSpan(load(field.length))
        }
      }
      while input.offset < next {
        guard input.ensure(1) else { return input.failAsCut() }
        input.index += min(next - input.offset, input.count - input.index)
      }
    }
  }

  private func failAsMalformed() { input.fail("this is not valid OTLP protobuf") }

  private func load(_ length: Int) -> SpanText {
    if length > SpanReader.bufferLimit { input.fail("this span or its resource is larger than 32 MiB") }
    if !input.ensure(length) { input.failAsCut() }
    return input.available.prefix(length)
  }

  /// Looks for a resource or scope behind its spans: protobuf allows fields in any order.
  private func findHeading(_ level: Level, after length: Int, upTo end: Int) -> Bool {
    guard end - input.offset <= SpanReader.bufferLimit else { return false }
    var rest = load(end - input.offset).suffix(from: length)
    while let field = next(&rest) {
      if field.tag == .bytes(1) { heading(level, field.content) }
    }
    return true
  }

  private func heading(_ level: Level, _ message: SpanText) {
    guard level == .scope else { return attributes(1, of: message, into: span.resource) }
    output.context.removeAll()
    scope = output.context.keep(first(.bytes(1), of: message).content)
  }

  private func readSpan(_ message: SpanText) {
    guard isSpan(message) else { return }
    span.begin(line: input.line, scope: scope)
    var rest = message
    while let field = next(&rest) {
      let content = field.content
      switch field.tag {
      case Tag.bytes(1): span.trace = TraceID(binary: content)
      case Tag.bytes(2): span.id = content.bigEndian
      case Tag.bytes(3): span.note(traceState: content)
      case Tag.bytes(4): span.parent = content.bigEndian
      case Tag.bytes(5): span.name = content.prefix(SpanReader.textLimit)
      case Tag.varint(6): span.kind = SpanKind(number: field.value)
      case Tag.fixed(7): span.start = content.bigEndian.byteSwapped
      case Tag.fixed(8): span.end = content.bigEndian.byteSwapped
      case Tag.bytes(9): attribute(content, into: span.attributes)
      case Tag.bytes(11):
        output.event.removeAll()
        attributes(3, of: content, into: output.event)
        span.note(exception: output.event[.exceptionType])
      case Tag.bytes(13):
        let trace = TraceID(binary: first(.bytes(1), of: content).content)
        span.add(SpanLink(trace: trace, id: first(.bytes(2), of: content).content.bigEndian))
      case Tag.varint(14): span.drop(links: field.value)
      case Tag.bytes(15):
        span.note(reason: first(.bytes(2), of: content).content)
        span.isError = first(.varint(3), of: content).value == 2
      default: break
      }
    }
    output.emit(at: input.place)
  }

  /// Metrics and logs have the same outer messages. Where a span has its ids, a metric has words and a log a time.
  private func isSpan(_ message: SpanText) -> Bool {
    if !first(.fixed(7), of: message).content.isEmpty { return true }
    let trace = first(.bytes(1), of: message).content
    return trace.count == 16 && trace.bytes.contains { $0 < 32 || $0 > 126 }
  }

  private func attributes(_ number: UInt64, of message: SpanText, into store: Attributes) {
    var rest = message
    while let field = next(&rest) {
      if field.tag == .bytes(number) { attribute(field.content, into: store) }
    }
  }

  private func attribute(_ pair: SpanText, into store: Attributes) {
    let key = first(.bytes(1), of: pair).content.hash
    var rest = first(.bytes(2), of: pair).content
    while let field = next(&rest) {
      switch field.tag {
      case Tag.bytes(1): store.add(key, store.keep(field.content))
      case Tag.varint(2): store.add(key, SpanText(literal: field.value == 0 ? "false" : "true"))
      case Tag.varint(3): store.add(key, store.keep(decimal: Int64(bitPattern: field.value)))
      case Tag.fixed(4):
        var text = Double(bitPattern: field.content.bigEndian.byteSwapped).description
        text.withUTF8 { store.add(key, store.keep(SpanText($0))) }
      case Tag.bytes(5) where Attributes.isList(key): store.add(key, joined(field.content, in: store))
      // Any other list gives its first element, as in JSON.
      case Tag.bytes(5): rest = first(.bytes(1), of: field.content).content
      default: break
      }
    }
  }

  private func joined(_ list: SpanText, in store: Attributes) -> SpanText {
    var (rest, joined) = (list, SpanText.empty)
    while let element = next(&rest) {
      let text = first(.bytes(1), of: element.content).content
      if joined.isEmpty { joined = store.keep(text) } else { store.append(text, to: &joined) }
    }
    return joined
  }

  /// An absent field is empty and 0.
  @inline(never)
  private func first(_ tag: Tag, of message: SpanText) -> ProtobufField {
    var rest = message
    while let field = next(&rest) {
      if field.tag == tag { return field }
    }
    return ProtobufField(tag: tag)
  }

  @inline(never)
  private func next(_ rest: inout SpanText) -> ProtobufField? {
    guard !rest.isEmpty else { return nil }
    guard var field = ProtobufField(header: &rest), field.length <= rest.count else {
      failAsMalformed()
      return nil
    }
    (field.content, rest) = (rest.prefix(field.length), rest.suffix(from: field.length))
    return field
  }
}

/// One field in protobuf's wire format.
private struct ProtobufField {
  /// The number of a field, and its wire type in the low three bits.
  struct Tag: Equatable {
    var bits: UInt64

    static func varint(_ number: UInt64) -> Tag { Tag(bits: number << 3) }
    static func fixed(_ number: UInt64) -> Tag { Tag(bits: number << 3 | 1) }
    static func bytes(_ number: UInt64) -> Tag { Tag(bits: number << 3 | 2) }
  }

  var tag: Tag
  var value: UInt64 = 0
  /// How many bytes of content follow the header.
  var length = 0
  var content = SpanText.empty

  init(tag: Tag) { self.tag = tag }

  /// Takes the tag, and the varint or length after it.
  init?(header rest: inout SpanText) {
    guard let bits = Self.varint(&rest), bits >= 8 else { return nil }
    tag = Tag(bits: bits)
    switch bits & 7 {
    case 0, 2:
      guard let number = Self.varint(&rest) else { return nil }
      if bits & 7 == 0 { value = number } else { length = Int(min(number, 1 << 60)) }
    case 1: length = 8
    case 5: length = 4
    default: return nil
    }
  }

  private static func varint(_ rest: inout SpanText) -> UInt64? {
    var value: UInt64 = 0
    for index in 0..<min(10, rest.count) {
      value |= UInt64(rest.bytes[index] & 0x7F) &<< UInt64(7 * index)
      guard rest.bytes[index] < 0x80 else { continue }
      rest = rest.suffix(from: index + 1)
      return value
    }
    return nil
  }
}
