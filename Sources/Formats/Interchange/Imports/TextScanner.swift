/// Walks over a text and counts its lines.
struct TextScanner {
  private let scalars: [Unicode.Scalar]
  private var position = 0
  /// Of the next character, from 1.
  private(set) var line = 1

  init(_ text: String, line: Int = 1) {
    scalars = Array(text.unicodeScalars)
    self.line = line
  }

  var peek: Unicode.Scalar? { position < scalars.count ? scalars[position] : nil }

  mutating func advance() {
    if peek == "\n" { line += 1 }
    position += 1
  }

  /// Goes past this text where it comes next.
  mutating func take(_ text: String) -> Bool {
    var end = position
    for scalar in text.unicodeScalars {
      guard end < scalars.count, scalars[end] == scalar else { return false }
      end += 1
    }
    while position < end { advance() }
    return true
  }

  mutating func skipBlanks() {
    while let next = peek, next == " " || next == "\t" { advance() }
  }

  mutating func skipLine() {
    while let next = peek, next != "\n" { advance() }
  }

  mutating func word(_ belongs: (Unicode.Scalar) -> Bool) -> String {
    var word = String.UnicodeScalarView()
    while let next = peek, belongs(next) {
      word.append(next)
      advance()
    }
    return String(word)
  }

  /// Up to this text, which is passed; nil, with nothing passed, where it does not come.
  mutating func text(upTo end: String) -> String? {
    let start = self
    var text = String.UnicodeScalarView()
    while let next = peek {
      if take(end) { return String(text) }
      text.append(next)
      advance()
    }
    self = start
    return nil
  }

  /// A text in quotes; a backslash takes the meaning from what follows.
  mutating func quoted() throws(ImportRefusal) -> String {
    let start = line
    advance()
    var text = String.UnicodeScalarView()
    while let next = peek {
      advance()
      if next == "\"" { return String(text) }
      guard next == "\\", let following = peek else {
        text.append(next)
        continue
      }
      advance()
      switch following {
      case "\"", "\\": text.append(following)
      case "n", "l", "r": text.append(" ")
      case "\n": break
      default: text.append(contentsOf: ["\\", following])
      }
    }
    throw ImportRefusal(line: start, "the quoted text has no end")
  }
}

extension Unicode.Scalar {
  var isDigit: Bool { ("0"..."9").contains(self) }
}
