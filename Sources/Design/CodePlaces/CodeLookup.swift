/// What a citation leads to in a file.
public enum CodeLookup: Equatable, Sendable {
  case found(CodePlace)
  /// The symbol remains, but its block does not have the text.
  case textGone(definition: CodePosition)
  case gone
}

/// The code on one line. Lines and columns count from 1, and columns count grapheme clusters.
public struct CodePosition: Equatable, Sendable {
  public let line: Int
  /// The line's first character of code; 1 if it has none.
  public let column: Int
  /// One past the line's last character of code.
  public let endColumn: Int
}

/// A cited place that was found.
public struct CodePlace: Equatable, Sendable {
  /// Where findings go: the text, else the definition, else line 1.
  public let position: CodePosition
  /// Where a change is reported: the definition, else the text, else line 1.
  public let anchor: CodePosition
  /// The watched blocks or statements, in order. The lines that enclose a statement are watched but not listed.
  public let lines: [ClosedRange<Int>]
  /// 16 lower-case hexadecimal digits.
  public let fingerprint: String
}
