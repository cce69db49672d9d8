public import Remedies
import Screen

/// A line of text that is being typed, with the cursor somewhere in it. Keys edit it as they do in shells.
public struct Prompt: Equatable, Sendable {
  public enum Purpose: Equatable, Sendable {
    case find, goToStep, planFault, watch, answer, designPath, newDesign
    case branchName(Int)
    case editValue(EditDialog.Question)
  }
  struct Mistake: Equatable, Sendable {
    let message: String
    let length: Int
  }

  public var purpose: Purpose
  /// In front of the cursor, and from it on.
  private(set) var before: String
  private(set) var after = ""
  /// True for a proposal that no key has touched: what is typed first takes its place.
  private(set) var isProposal: Bool

  /// Why the line was not taken. The mistake begins at the cursor.
  private(set) var mistake: Mistake?
  /// How far Up has gone back, and what was being typed before.
  private var recalled = 0
  private var draft = ""

  public var text: String { before + after }

  /// - Parameter text: to begin with.
  public init(_ purpose: Purpose, text: String = "") {
    self.purpose = purpose
    before = text
    isProposal = !text.isEmpty
  }

  /// Keys that mean nothing in a line change nothing.
  mutating func edit(_ key: Key) {
    switch key {
    case .character(let scalar): return insert(String(scalar))
    case .left: if let last = before.popLast() { after = String(last) + after }
    case .right: if !after.isEmpty { before.append(after.removeFirst()) }
    case .home, .control("a"): (before, after) = ("", text)
    case .end, .control("e"): (before, after) = (text, "")
    case .backspace: _ = before.popLast()
    case .delete: if !after.isEmpty { after.removeFirst() }
    case .control("u"): before = ""
    case .control("k"): after = ""
    case .control("w"):
      while before.last == " " { before.removeLast() }
      while let last = before.last, last != " " { before.removeLast() }
    case .control, .up, .down, .pageUp, .pageDown, .enter, .escape, .tab, .backTab, .function: return
    }
    touch()
  }

  mutating func mark(_ message: String, at place: Range<Int>?) {
    let (whole, start) = (text, max(0, place?.lowerBound ?? text.count))
    (before, after) = (String(whole.prefix(start)), String(whole.dropFirst(start)))
    (recalled, isProposal, mistake) = (0, false, Mistake(message: message, length: place?.count ?? 0))
  }

  /// - Parameter lines: those sent before, the latest last.
  mutating func recall(by distance: Int, among lines: [String]) {
    guard (0...lines.count).contains(recalled + distance) else { return }
    if recalled == 0 { draft = text }
    recalled += distance
    (before, after) = (recalled == 0 ? draft : lines[lines.count - recalled], "")
    (isProposal, mistake) = (false, nil)
  }

  mutating func insert(_ typed: String) {
    if isProposal { (before, after) = ("", "") }
    before.unicodeScalars.append(contentsOf: typed.unicodeScalars)
    touch()
  }

  /// The message stays while the mistake is mended; its mark would be in the wrong place.
  private mutating func touch() {
    (isProposal, mistake) = (false, mistake.map { Mistake(message: $0.message, length: 0) })
  }
}
