/// A problem at a span of a file: an error of the reader, a design rule's finding, or a note.
public struct Diagnostic: Equatable, Codable, Sendable {
  /// `HW` and three digits, or the code of the anomaly that an infrastructure file shows without a run.
  public var code: String
  public var severity: Severity
  /// The node, channel or effect that a finding is about; empty for other diagnostics.
  public var subject: String
  /// Other names that a finding is about. A waiver can name these too.
  public var names: [String]
  public var message: String
  /// The nearest valid name, or what to write instead.
  public var hint: String?
  public var span: SourceSpan
  /// Other places that belong to the same mistake, in the order in which they are to be read.
  public var related: [Related]
  /// The reason given by the `allow` or `tolerate` entry that accepts a finding; nil if none does.
  public var because: String?
  /// True if the baseline lists it. An error of the reader is never known, because its file cannot be checked.
  public var isKnown = false
  /// The first release that reports it, if its code is older.
  public var since: String?
  /// The position of the search's shortest violation that shows a finding; nil if no run did.
  public var shownBy: Int?
  /// True if it rests on a guessed part of an imported design.
  public var isGuess = false
  /// True for a finding on infrastructure files that holds only if a handler's code behaves as its message assumes.
  public var dependsOnCode: Bool?
  /// True for a note on a part of the infrastructure files that the design omits.
  public var isOmission = false
  /// Of a warning or caution on infrastructure files: true if teams rarely act on its kind, so that a default report
  /// only counts it. An importer sets false for a setting that cannot work.
  public var isMinor: Bool?
  /// What a note on infrastructure files is about; nil for other diagnostics.
  public var topic: Topic?

  public enum Topic: String, Codable, Sendable, CaseIterable {
    /// A part of the system that was not read, such as a remote module. It rules out a plain PASS.
    case unread
    /// A value of the overlay that differs from the deployed one. It rules out a plain PASS.
    case undeployed
    /// A setting that may be a mistake, depending on requirements that the files do not state.
    case caution
    /// A value or a step that was guessed.
    case guess
    /// A resource or a feature that was read, but that the design does not model.
    case unmodeled
  }

  public struct Related: Equatable, Codable, Sendable {
    public var span: SourceSpan
    public var message: String

    public init(span: SourceSpan, message: String) {
      self.span = span
      self.message = message
    }
  }

  public init(
    code: String, severity: Severity, subject: String = "", names: [String] = [], message: String, hint: String? = nil,
    span: SourceSpan = .fileStart, related: [Related] = []
  ) {
    self.code = code
    self.severity = severity
    self.subject = subject
    self.names = names
    self.message = message
    self.hint = hint
    self.span = span
    self.related = related
  }

  public var isSuppressed: Bool { because != nil }
}

public enum Severity: String, Comparable, Codable, Sendable, CaseIterable {
  case note, warning, error

  /// The severities that can fail a command; a note never does.
  public static let allCases: [Severity] = [.warning, .error]

  public static func < (left: Severity, right: Severity) -> Bool { left != right && (left == .note || right == .error) }
}

/// A range of a text. Lines and columns count from 1, columns count grapheme clusters, and the end is exclusive.
///
/// A reader counts lines in the whole text that it read, which may bundle several files. Before a span enters a report,
/// `QuotedLines` counts them within their own file, and sets `text` and `file`.
public struct SourceSpan: Hashable, Comparable, Codable, Sendable {
  public var line: Int
  public var column: Int
  public var endLine: Int
  public var endColumn: Int
  /// The whole line `line` without its line break, so that a report need not read the file again.
  public var text: String
  /// Nil for the design's own file; else a shared file, a template, a baseline, or an option such as `--fault`.
  public var file: String?
  /// The code that the design cites for what stands here; nil if there is none, or if it was not read.
  public var code: CodeLocation?

  public init(line: Int, column: Int, endLine: Int, endColumn: Int, text: String = "") {
    self.line = line
    self.column = column
    self.endLine = endLine
    self.endColumn = endColumn
    self.text = text
  }

  /// The start of a file, where a diagnostic about the whole file points.
  public static let fileStart = SourceSpan(line: 1, column: 1, endLine: 1, endColumn: 1)

  public static func < (left: SourceSpan, right: SourceSpan) -> Bool {
    (left.line, left.column, left.endLine, left.endColumn) < (right.line, right.column, right.endLine, right.endColumn)
  }
}
