/// Reads little-endian numbers from the front of some bytes.
struct WordReader {
  private var bytes: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  /// Reads the next `count` integers; nil if too few bytes remain.
  mutating func take<Word: FixedWidthInteger & BitwiseCopyable>(_ count: Int) -> [Word]? {
    let size = MemoryLayout<Word>.size
    guard (0...bytes.count / size).contains(count) else { return nil }
    defer { bytes = bytes.dropFirst(count * size) }
    return bytes.withUnsafeBytes { raw in
      (0..<count).map { Word(littleEndian: raw.loadUnaligned(fromByteOffset: $0 * size, as: Word.self)) }
    }
  }
}

extension [UInt8] {
  /// Appends words in the little-endian form that `WordReader` reads.
  mutating func append(words: [some FixedWidthInteger]) {
    words.map { $0.littleEndian }.withUnsafeBytes { append(contentsOf: $0) }
  }
}
