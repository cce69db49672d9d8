/// Text on its way to the clipboard of the terminal's own machine, also through ssh: the terminal takes it (OSC 52).
public enum Clipboard {
  /// What lies between the program and the terminal, and must be asked to let the text through.
  public enum Between: Sendable {
    case nothing, tmux, screen
  }

  /// Terminals cut longer texts off, or ignore them.
  public static let limit = 74_994

  /// The bytes to write; nil for a text that is too long.
  public static func sequence(for text: String, through between: Between) -> [UInt8]? {
    let encoded = base64(Array(text.utf8))
    guard encoded.count <= limit else { return nil }
    let plain = Array("\u{1B}]52;c;".utf8) + encoded + [7]
    switch between {
    case .nothing: return plain
    // One for a tmux that sets the clipboard itself, one for a tmux that passes on what is wrapped, with each escape
    // doubled. Whichever it does not know it ignores.
    case .tmux: return plain + Array("\u{1B}Ptmux;\u{1B}".utf8) + plain + Array("\u{1B}\\".utf8)
    case .screen: return Array("\u{1B}P".utf8) + plain + Array("\u{1B}\\".utf8)
    }
  }

  static func base64(_ bytes: [UInt8]) -> [UInt8] {
    let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
    var result: [UInt8] = []
    for start in stride(from: 0, to: bytes.count, by: 3) {
      let group = bytes[start..<min(start + 3, bytes.count)]
      let bits = group.reduce(0) { $0 << 8 | Int($1) } << (8 * (3 - group.count))
      for digit in 0..<4 {
        result.append(digit <= group.count ? alphabet[bits >> (18 - 6 * digit) & 63] : UInt8(ascii: "="))
      }
    }
    return result
  }
}
