public import DesignDiff
import DesignRules
import GraphFile
import Infrastructure
public import LabEngine
public import Results

/// What changed between two versions of a design, each change with its place in the file that has it.
public struct DiffReport: Equatable, Sendable {
  public struct Change: Equatable, Sendable {
    public var change: DesignChange
    public var file: String
    public var span: SourceSpan

    package init(change: DesignChange, file: String, span: SourceSpan) {
      self.change = change
      self.file = file
      self.span = span
    }
  }
  public var old: String
  public var new: String
  /// Breaking ones first.
  public var changes: [Change]
  /// These are no changes.
  public var renames = Renames.none
  /// What became of the failures, in the order of their kinds. Those with a run are among `changes` too.
  public var failures: [FailureChange] = []
  /// False if the check of a version did not finish, so that a failure may have become worse unnoticed.
  public var isComplete = true

  public init(old: String, new: String, changes: [Change]) {
    self.old = old
    self.new = new
    self.changes = changes
  }
}

extension Lab {
  /// Compares two versions; nil where one of them cannot be read.
  public static func diff(from old: LoadedGraph, to new: LoadedGraph) -> DiffReport? {
    guard let before = old.decoded.graph, let after = new.decoded.graph else { return nil }
    let renames = Renames(from: DesignParts(before), to: DesignParts(after))
    let changes = DesignDiff(from: before, to: after, renames: renames).changes.map { change in
      let file = change.isInOld ? old : new
      let span = file.decoded.sources.span(of: change.place)
      return DiffReport.Change(
        change: change, file: file.decoded.source.origin(ofLine: span.line).file,
        span: SourceSpan(span, in: file.decoded.source))
    }
    var report = DiffReport(old: old.file, new: new.file, changes: changes)
    report.renames = renames
    return report
  }
}
