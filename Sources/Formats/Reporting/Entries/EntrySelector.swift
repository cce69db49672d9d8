import Checking
import Primitives
public import Results
import Text

/// How a user names one entry of a check: by its number, or by a place as the report prints it.
public enum EntrySelector: Equatable, Sendable {
  case number(Int)
  /// An empty `file` stands for any.
  case place(file: String, line: Int, column: Int?)

  /// A selector that names no entry, or several. Its message lists those to choose from.
  public struct Mismatch: Error, Equatable {
    public let message: String
  }

  /// Reads `3`, `shop.yaml:46`, `shop.yaml:46:22` or `:46`.
  public init?(_ text: String) {
    func number(_ part: Substring?) -> Int? {
      part.flatMap { $0.utf8.allSatisfy { (48...57).contains($0) } ? Int($0) : nil }.flatMap { $0 > 0 ? $0 : nil }
    }
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard let last = number(parts.last) else { return nil }
    if parts.count == 1 {
      self = .number(last)
    } else if parts.count > 2, let line = number(parts.dropLast().last) {
      self = .place(file: parts.dropLast(2).joined(separator: ":"), line: line, column: last)
    } else {
      self = .place(file: parts.dropLast().joined(separator: ":"), line: last, column: nil)
    }
  }

  public var text: String {
    switch self {
    case .number(let number): "\(number)"
    case .place(let file, let line, let column): "\(file):\(line)" + (column.map { ":\($0)" } ?? "")
    }
  }

  /// The number of its entry in a report that has its blames.
  public func number(in report: GraphReport) throws(Mismatch) -> Int {
    let all = Array(zip(1..., report.numberedEntries))
    // The place that heads an entry must name it, even if another entry has it among its further places.
    var found = all.filter { self == .number($0.0) || fits($0.1.lead.span, in: report) }
    if found.isEmpty { found = all.filter { $0.1.otherPlaces.contains { fits($0.span, in: report) } } }
    if found.count == 1 { return found[0].0 }
    guard !all.isEmpty else { throw Mismatch(message: "the check of \(report.file) has no entries") }
    let name = if case .number = self { "entry \(text)" } else { "entry at \(clipped(text, to: 200))" }
    let head = found.isEmpty ? "there is no \(name); choose one of these" : "there is more than one \(name); choose one"
    let lines = (found.isEmpty ? all : found).map { number, entry in
      let lead = entry.lead
      return printable("  \(number)  \(lead.place)  \(lead.severity.rawValue)[\(lead.code)]: \(lead.title)", .unicode)
    }
    throw Mismatch(message: ([head + " by its number:"] + lines).joined(separator: "\n"))
  }

  private func fits(_ span: SourceSpan?, in report: GraphReport) -> Bool {
    guard case .place(let file, let line, let column) = self, let span else { return false }
    // The same file has another path from another folder.
    let names = [file, span.file ?? report.file].map { $0.split(separator: "/").filter { $0 != "." && $0 != ".." } }
    return zip(names[0].reversed(), names[1].reversed()).allSatisfy(==) && span.line == line
      && column ?? span.column == span.column
  }
}
