// Spans and diagnostics are part of this module's interface, so a file that imports it needs their members too.
@_exported public import Diagnostics
import Documents
import Text

extension Diagnostic {
  public init(
    code: DiagnosticCode, severity: Severity = .error, message: String, hint: String? = nil,
    span: SourceSpan = .fileStart, related: [Related] = []
  ) {
    self.init(code: code.rawValue, severity: severity, message: message, hint: hint, span: span, related: related)
  }
}

/// The findings of one file, collected while it is read.
///
/// Owner: the reader. Findings are sorted only at the end, so the order of reading is free.
package struct Findings {
  /// How many findings of one severity are listed: a hostile file has hundreds of thousands. What is found beyond them
  /// is counted, and the list says so. Warnings have a list of their own: they neither crowd out an error nor are one.
  static let most = 10_000

  private struct Tally {
    var listed = 0
    var further = 0
  }

  package let source: SourceText
  package private(set) var list: [Diagnostic] = []
  private var errors = Tally()
  private var warnings = Tally()
  var names = NearestName()
  /// True if only `hasError` is wanted. Help would try nested values again, which takes exponential time.
  var isTrial = false
  /// The everyday words that a valid word can replace, by their places, each with its error.
  var corrections: [Place: (word: String, error: Diagnostic)] = [:]

  package init(source: SourceText) { self.source = source }

  /// Starts with the errors that `TextGuard` finds in these bytes.
  init(checking bytes: [UInt8], file: String, isForeign: Bool = false) {
    let (source, mistakes) = TextGuard.clean(bytes, file: file, isForeign: isForeign)
    self.source = source
    for mistake in mistakes { add(mistake) }
  }

  package var hasError: Bool { errors.listed > 0 }

  package mutating func add(_ diagnostic: Diagnostic) {
    if takes(diagnostic.severity) { list.append(diagnostic) }
  }

  /// False when a further finding is only counted; locating it would be work for nothing.
  private mutating func takes(_ severity: Severity) -> Bool {
    switch severity {
    case .error: Self.count(&errors)
    case .warning, .note: Self.count(&warnings)
    }
  }

  private static func count(_ tally: inout Tally) -> Bool {
    guard tally.listed < most else {
      tally.further += 1
      return false
    }
    tally.listed += 1
    return true
  }

  /// - Parameter see: another value that belongs to the same error, with its label.
  mutating func error(
    _ code: DiagnosticCode, at item: Item, _ message: String, hint: String? = nil, see: (Item, String)? = nil
  ) {
    guard takes(.error) else { return }
    let related = see.map { [Diagnostic.Related(span: source.span(of: $0), message: $1)] } ?? []
    list.append(Diagnostic(code: code, message: message, hint: hint, span: source.span(of: item), related: related))
  }

  mutating func error(_ code: DiagnosticCode, at item: Item, _ message: String, _ correction: EverydayWords.Correction)
  {
    let count = list.count
    error(code, at: item, message, hint: correction.hint)
    if let word = correction.word, list.count > count { corrections[item.place] = (word, list[count]) }
  }

  mutating func warning(_ code: DiagnosticCode, at item: Item, _ message: String, hint: String? = nil) {
    guard takes(.warning) else { return }
    list.append(Diagnostic(code: code, severity: .warning, message: message, hint: hint, span: source.span(of: item)))
  }

  /// An error about a word that could have been one of `candidates`.
  mutating func unknown(
    _ code: DiagnosticCode, at item: Item, _ message: String, word: String,
    candidates: @autoclosure () -> [String], otherwise: @autoclosure () -> String? = nil
  ) {
    let isListed = errors.listed < Self.most
    let nearest = isListed && !names.isExhausted ? names.nearest(to: word, among: candidates()) : nil
    error(code, at: item, message, hint: nearest.map { "did you mean `\($0)`?" } ?? (isListed ? otherwise() : nil))
  }

  /// An error about a name that no `noun` has.
  mutating func unknown(
    _ code: DiagnosticCode, at item: Item, _ noun: String, named name: String, among names: @autoclosure () -> [String]
  ) {
    unknown(code, at: item, "no \(noun) is named `\(shortened(name))`", word: name, candidates: names())
  }

  /// By position, then by code; at one position errors come first. Equal findings are reported once.
  package func sorted() -> [Diagnostic] {
    var result: [Diagnostic] = []
    let ordered = list.enumerated().sorted { left, right in
      if left.element.span != right.element.span { return left.element.span < right.element.span }
      if left.element.code != right.element.code { return left.element.code < right.element.code }
      return left.offset < right.offset
    }
    for (_, diagnostic) in ordered where diagnostic != result.last { result.append(diagnostic) }
    let end = result.last?.span ?? .fileStart
    for (tally, severity) in [(errors, Severity.error), (warnings, .warning)] where tally.further > 0 {
      let message = "\(tally.further) further \(severity.rawValue)s are not listed"
      result.append(Diagnostic(code: .furtherMistakes, severity: severity, message: message, span: end))
    }
    return result
  }
}
