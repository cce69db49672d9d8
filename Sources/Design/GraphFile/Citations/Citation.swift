package import Documents
import Primitives

/// One value of a `source` key: a place in the project's code.
package struct Citation: Sendable {
  /// From the project's folder.
  package let path: String
  package let symbol: String?
  package let text: String?
  /// Where the design has it.
  package let item: Item

  struct Mistake: Error {
    let message: String
    let hint: String
  }

  init(_ item: Item) throws(Mistake) {
    let written = (item.text ?? "").split(whereSeparator: \.isNewline).joined(separator: " ")
    let halves = written.split(separator: ": ", maxSplits: 1, omittingEmptySubsequences: false)
    let names = halves[0].split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
    self.item = item
    path = Spelling.trimmed(names[0])
    symbol = names.dropFirst().first.map { Spelling.trimmed($0) }
    text = halves.dropFirst().first.map { Spelling.trimmed($0) }
    let forms = "write `PATH#SYMBOL`, or `\"PATH#SYMBOL: TEXT\"` for a statement in it"
    guard ![path, symbol, text].contains(""), !path.contains("://") else {
      throw Mistake(message: "\(item.kindText) is no place in the project's code", hint: forms)
    }
    guard !Self.isLineNumber(path.split(separator: ":").dropFirst().last), !Self.isLineNumber(symbol?[...]) else {
      throw Mistake(message: "a line number does not stay true when the code is edited", hint: forms)
    }
  }

  /// True for `17`, `17-20` and GitHub's `L17`.
  private static func isLineNumber(_ text: Substring?) -> Bool {
    guard let text, text.contains(where: \.isNumber) else { return false }
    return text.allSatisfy { $0.isNumber || $0 == "L" || $0 == "-" }
  }

  /// What a lock has for it. With a symbol, the whole block is watched, whichever text in it is cited.
  package var watchedPlace: String { path + (symbol.map { "#\($0)" } ?? text.map { ": \($0)" } ?? "") }
}
