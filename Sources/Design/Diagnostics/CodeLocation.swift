/// A line of a project's code. It never has the line's text, since reports must not quote code.
///
/// A class, so that the many spans without one stay small.
public final class CodeLocation: Hashable, Codable, Sendable {
  /// From the current folder.
  public let file: String
  public let line: Int
  public let column: Int
  public let endColumn: Int
  public let symbol: String?

  public init(file: String, line: Int, column: Int, endColumn: Int, symbol: String?) {
    (self.file, self.line, self.column, self.endColumn, self.symbol) = (file, line, column, endColumn, symbol)
  }

  public var span: SourceSpan {
    var span = SourceSpan(line: line, column: column, endLine: line, endColumn: endColumn)
    span.file = file
    return span
  }

  public static func == (left: CodeLocation, right: CodeLocation) -> Bool {
    left.span == right.span && left.symbol == right.symbol
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(span) }
}
