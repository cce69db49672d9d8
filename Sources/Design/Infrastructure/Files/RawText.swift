import Primitives

/// What can be told of a YAML or JSON file without parsing it, and so also of one with a syntax error.
struct RawText {
  private let bytes: [UInt8]

  init(_ bytes: [UInt8]) {
    let isUTF16 = bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
    self.bytes = isUTF16 ? bytes.dropFirst(2).filter { $0 != 0 } : bytes.withoutByteOrderMark
  }

  func contains(_ word: String) -> Bool { end(of: Array(word.utf8), from: 0) != nil }

  /// The text between the quotes of each `name = "…"`.
  func quotedValues(of name: String) -> [String] {
    var values: [String] = []
    var index = 0
    while let end = end(of: Array(name.utf8), from: index) {
      let rest = bytes[end...].drop { $0 == 0x20 || $0 == 0x09 || $0 == UInt8(ascii: "=") }
      let value = rest.dropFirst().prefix(rest.first == 0x22 ? 1_000 : 0).prefix { $0 != 0x22 }
      if !value.isEmpty { values.append(String(decoding: value, as: UTF8.self)) }
      index = end
    }
    return values
  }

  /// The keys of the outermost map, in order.
  var topLevelKeys: [String] {
    scanning { text, count in
      var keys: [String] = []
      var (index, margin) = (0, Int.max)
      while index < count {
        let line = index
        while index < count, text[index] == 0x20 || text[index] == 0x09 { index += 1 }
        guard index < count else { break }
        if keys.isEmpty, text[index] == UInt8(ascii: "{"), !Self.isTemplateTag(text + index, count - index) {
          return Self.flowKeys(text + index, count - index)
        }
        if index - line <= margin, let key = Self.word(text + index, count - index) {
          margin = index - line
          keys.append(key)
        }
        while index < count, text[index] != 0x0A, text[index] != 0x0D { index += 1 }
        index += 1
      }
      return keys
    } ?? []
  }

  private func end(of word: [UInt8], from start: Int) -> Int? {
    let (first, length) = (word[0], word.count)
    return word.withUnsafeBufferPointer { word in
      scanning { text, count -> Int? in
        var index = start
        while index + length <= count {
          if text[index] == first {
            var same = 1
            while same < length, text[index + same] == word[same] { same += 1 }
            if same == length { return index + length }
          }
          index += 1
        }
        return nil
      }.flatMap(\.self)
    }
  }

  /// Lock files have megabytes, and a pointer is fast even in an unoptimized build.
  private func scanning<Value>(_ body: (UnsafePointer<UInt8>, Int) -> Value) -> Value? {
    bytes.withUnsafeBufferPointer { buffer in buffer.baseAddress.map { body($0, buffer.count) } }
  }

  /// True for `{{`, `{%` and `{#` of Helm and Jinja.
  private static func isTemplateTag(_ text: UnsafePointer<UInt8>, _ count: Int) -> Bool {
    count > 1 && "{%#".utf8.contains(text[1])
  }

  private static func flowKeys(_ text: UnsafePointer<UInt8>, _ count: Int) -> [String] {
    var keys: [String] = []
    var (index, depth, awaitsKey) = (0, 0, false)
    while index < count {
      let byte = text[index]
      if byte > 0x20, awaitsKey, byte != 0x23 {
        if let key = word(text + index, count - index) { keys.append(key) }
        awaitsKey = false
      }
      if byte == 0x22 {
        index += 1
        while index < count, text[index] != 0x22 { index += text[index] == 0x5C ? 2 : 1 }
      } else if byte == 0x23 {
        while index < count, text[index] != 0x0A { index += 1 }
      } else if byte == 0x7B || byte == 0x5B {
        depth += 1
        awaitsKey = depth == 1
      } else if byte == 0x7D || byte == 0x5D {
        depth -= 1
      } else if byte == 0x2C {
        awaitsKey = depth == 1
      }
      index += 1
    }
    return keys
  }

  /// The name at the start of `text`, without its quotes. The colon may be missing: that is a common mistake.
  private static func word(_ text: UnsafePointer<UInt8>, _ count: Int) -> String? {
    let start = text[0] == 0x22 || text[0] == 0x27 ? 1 : 0
    var end = start
    while end < count {
      let (byte, letter) = (text[end], text[end] | 0x20)
      let isInner = end > start && (byte >= 0x2D && byte <= 0x39)
      guard letter >= 0x61 && letter <= 0x7A || byte == 0x5F || byte == 0x24 || isInner else { break }
      end += 1
    }
    let name = UnsafeBufferPointer(start: text + start, count: end - start)
    return name.isEmpty ? nil : String(decoding: name, as: UTF8.self)
  }
}
