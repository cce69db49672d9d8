/// Reads OTLP (JSON or protobuf), Tempo, Jaeger and Zipkin spans in one pass, in memory that the file does not set.
package enum SpanReader {
  /// How many bytes of spans may come before the resource, scope or processes that they belong to.
  static var bufferLimit: Int { 32 << 20 }
  /// Longer texts, such as prompts, are cut to this many bytes.
  static var textLimit: Int { 1 << 16 }
  /// Further links of one span count as dropped.
  static var linkLimit: Int { 1 << 18 }

  /// Calls `each` for every span in the order of the file, and returns the warnings.
  ///
  /// A record is one JSON document or one protobuf message. If the last is cut after a whole one, that is a warning.
  /// - Parameter fill: writes the next bytes and returns their count, or 0 at the end.
  /// - Parameter allowsOwnParent: reads a span that is its own parent as a root, and does not refuse the file.
  package static func read(
    from fill: @escaping (UnsafeMutableRawBufferPointer) -> Int, allowsOwnParent: Bool = false,
    each: @escaping (RecordedSpan) -> Void
  ) throws(SpanProblem) -> [SpanProblem] {
    let input = SpanInput(fill: fill)
    let output = SpanOutput(input: input, allowsOwnParent: allowsOwnParent, each: each)
    input.skipHoleBeforeRecord()
    _ = input.ensure(SpanEncoding.headLength)
    switch SpanEncoding(head: input.available) {
    case .text: JSONSpans(output).readDocuments()
    case .protobuf(let hasLengths): ProtobufSpans(output).readMessages(hasLengths: hasLengths)
    case .refused(let reason): input.fail(reason)
    }
    let holes = input.hole.map { [$0] } ?? []
    guard let problem = input.problem else { return holes }
    guard input.wholeRecords > 0, let warning = problem.asWarning else { throw problem }
    return holes + [warning]
  }

  package static func read(
    _ bytes: [UInt8], each: @escaping (RecordedSpan) -> Void
  ) throws(SpanProblem) -> [SpanProblem] {
    try read(from: source(of: bytes), each: each)
  }

  /// A `fill` function that gives these bytes.
  package static func source(of bytes: [UInt8]) -> (UnsafeMutableRawBufferPointer) -> Int {
    var offset = 0
    return { space in
      let count = min(space.count, bytes.count - offset)
      bytes.withUnsafeBytes { space.copyMemory(from: UnsafeRawBufferPointer(rebasing: $0[offset..<offset + count])) }
      offset += count
      return count
    }
  }
}

/// Why a file cannot be read, or a warning. The message never quotes the file.
package struct SpanProblem: Error, Equatable, Sendable {
  /// In protobuf, the number of the message.
  package var line: Int
  /// In bytes, from 1.
  package var column: Int
  package var message: String
  /// True if the input ends too early.
  var isCut = false

  package init(line: Int, column: Int, message: String) {
    self.line = line
    self.column = column
    self.message = message
  }

  /// What a cut is, once a whole record has shown that the input is spans. Nil for any other problem.
  package var asWarning: Self? {
    let message = "the last record is cut off; the spans before the cut were read"
    return isCut ? Self(line: line, column: column, message: message) : nil
  }
}

/// How a file is encoded, as far as its first bytes tell.
package enum SpanEncoding: Equatable {
  case text
  case protobuf(hasLengths: Bool)
  case refused(String)

  static var headLength: Int { 512 }

  package init(head: SpanText) {
    let head = head.prefix(Self.headLength)
    let (first, second) = (head.prefix(4).bigEndian, head.suffix(from: 4).prefix(4).bigEndian)
    let (zstd, hasLength): (UInt64, Bool) = (0x28B5_2FFD, head.count >= 4 && first >> 24 < 9)
    if first >> 16 == 0x1F8B {
      self = .refused("this file is compressed with gzip; pipe it through `gzip -dc` and read `-`")
    } else if first == zstd {
      self = .refused("this file is compressed with zstd; pipe it through `zstd -dc` and read `-`")
    } else if first == 0x504B_0304 {
      self = .refused("this file is a zip archive; pipe it through `unzip -p` and read `-`")
    } else if hasLength, second == zstd {
      self = .refused("each record of this file is compressed with zstd; export it without `compression`")
    } else if hasLength, first == 0 || head.suffix(from: 4).hasPrefix("\n") {
      self = .protobuf(hasLengths: true)
    } else if first >> 16 == 0xFFFE || first >> 16 == 0xFEFF || Self.isWide(first) && Self.isWide(second) {
      self = .refused("this file is in UTF-16; convert it with `iconv -f UTF-16 -t UTF-8`")
    } else {
      // The first tag of protobuf is also a line feed.
      self = head.isBinary && head.hasPrefix("\n") ? .protobuf(hasLengths: false) : .text
    }
  }

  /// True for two ASCII characters in UTF-16.
  private static func isWide(_ four: UInt64) -> Bool {
    four > 0xFFFF && (four & 0xFF80_FF80 == 0 || four & 0x80FF_80FF == 0) && four & 0xFFFF != 0
  }
}

extension SpanText {
  /// JSON has no other control characters than white space.
  var isBinary: Bool { bytes.contains { $0 < 32 && !(9...13).contains($0) } }
}

/// The span that is being filled, and the checks that every format makes before it is handed out.
struct SpanOutput {
  let input: SpanInput
  let allowsOwnParent: Bool
  let each: (RecordedSpan) -> Void
  let span = RecordedSpan()
  /// Holds what several spans share besides the resource: the name of a scope, or Jaeger's processes.
  let context = Attributes()
  let event = Attributes()

  @inline(never)
  func emit(at place: SpanInput.Place) {
    if span.attributes.isOverfull || span.resource.isOverfull || context.isOverfull {
      input.fail("this span or its resource has more than 16 MiB of attributes", at: place)
    }
    if span.id != 0, span.id == span.parent {
      if !allowsOwnParent { input.fail("span " + spanText(of: span.id) + " is its own parent", at: place) }
      span.parent = 0
    }
    guard input.isSound else { return }
    span.finish()
    each(span)
  }
}
