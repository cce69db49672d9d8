/// Cuts a stream of bytes into the bodies of messages, by their `Content-Length` headers.
///
/// Owner: the connection of that stream. The frames do not depend on how the stream is split into reads. After a broken
/// header, the next line that ends in a valid one begins a frame again, so a mistake costs only its own message.
struct FrameReader {
  enum Frame: Equatable {
    case body([UInt8])
    /// With the reason.
    case broken(String)
  }

  /// In bytes. An editor sends whole buffers, also of files that no design cites.
  static let largestBody = 64 << 20
  /// Of a header line, only so many bytes at its end count. The body of a broken frame may precede them.
  private static let longestLine = 256
  private static let lengthName = Array("content-length:".utf8)

  /// The end of the current header line, or the body so far.
  private var pending: [UInt8] = []
  /// What the lines of the current header say; nil before the first.
  private var header: Result<Int, Mistake>?
  /// How many bytes the body still lacks; nil within a header.
  private var missing: Int?

  private struct Mistake: Error {
    let reason: String
  }

  /// The frames that these bytes complete.
  mutating func read(_ bytes: [UInt8]) -> [Frame] {
    var (frames, rest): ([Frame], ArraySlice<UInt8>) = ([], bytes[...])
    while !rest.isEmpty {
      if let frame = missing == nil ? readHeaderLine(from: &rest) : readBody(from: &rest) { frames.append(frame) }
    }
    return frames
  }

  private mutating func readBody(from rest: inout ArraySlice<UInt8>) -> Frame? {
    let part = rest.prefix(missing ?? 0)
    pending += part
    rest = rest[part.endIndex...]
    missing = missing.flatMap { $0 > part.count ? $0 - part.count : nil }
    return missing == nil ? .body(exchange(&pending, with: [])) : nil
  }

  private mutating func readHeaderLine(from rest: inout ArraySlice<UInt8>) -> Frame? {
    let end = rest.firstIndex(of: UInt8(ascii: "\n"))
    pending = (pending + rest[..<(end ?? rest.endIndex)].suffix(Self.longestLine)).suffix(Self.longestLine)
    rest = rest[(end.map { $0 + 1 } ?? rest.endIndex)...]
    guard end != nil else { return nil }
    let line = exchange(&pending, with: [])
    guard line.isEmpty || line == [UInt8(ascii: "\r")] else {
      header = Self.length(in: line) ?? header ?? .failure(Mistake(reason: "a header has no Content-Length"))
      return nil
    }
    switch header.take() {
    case nil: return nil
    case .failure(let mistake): return .broken(mistake.reason)
    case .success(let length):
      if length > 0 { missing = length }
      return length > 0 ? nil : .body([])
    }
  }

  /// Nil for another header.
  private static func length(in line: [UInt8]) -> Result<Int, Mistake>? {
    let lowered = line.map { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) ? $0 | 0x20 : $0 }
    guard let name = lowered.ranges(of: lengthName).last else { return nil }
    let words = String(decoding: line[name.upperBound...], as: UTF8.self).split(whereSeparator: \.isWhitespace)
    guard words.count == 1, words[0].allSatisfy({ $0.isASCII && $0.isNumber }) else {
      return .failure(Mistake(reason: "Content-Length is not a number"))
    }
    guard let length = Int(words[0]), length <= largestBody else {
      return .failure(Mistake(reason: "a message is larger than \(largestBody >> 20) MiB"))
    }
    return .success(length)
  }
}
