import DesignRules
import Documents
import GraphFile
import Infrastructure
public import LabEngine
import Primitives
public import Results
import Text

/// A change of a design's file that is not written yet: the text before and after, and the design that results.
public struct DesignEdit: Equatable, Sendable {
  /// The edited file, relative to the design's folder; nil for the design's own file.
  public let fileName: String?
  /// The file's bytes without a byte order mark, or their bundle with shared files; nil if the edit creates the file.
  public let before: [UInt8]?
  public let after: [UInt8]
  public let patch: FilePatch
  /// Invariant: it has a graph.
  public let design: LoadedGraph
  /// What changes, in a few words each, such as `+ key: order_id`. Empty if only the new text is known.
  public let summary: [String]
  /// The nodes and channels whose settings change.
  public let places: [String]

  init(_ draft: Draft) {
    (fileName, before, after) = (draft.file.name, draft.file.exists ? draft.file.bytes : nil, draft.bytes)
    (patch, design, summary) = (draft.patch, draft.loaded, draft.changes.flatMap(\.summary).withoutRepeats)
    places = draft.changes.flatMap(\.places).withoutRepeats
  }

  public init(_ fix: Fix) {
    (fileName, before, after) = (fix.fileName, fix.before, fix.after)
    (patch, design, summary) = (fix.patch, fix.design, fix.changes.flatMap(\.summary).withoutRepeats)
    places = fix.changes.flatMap(\.places).withoutRepeats
  }

  public static func == (left: DesignEdit, right: DesignEdit) -> Bool {
    (left.fileName, left.before, left.after) == (right.fileName, right.before, right.after)
  }
}

extension Change {
  var summary: [String] {
    let settings = operations.compactMap { operation in
      switch operation {
      case .set(_, let key, let value): "+ \(key): \(clipped(value.text(isJSON: false), to: 40))"
      case .remove(_, let key): "- \(key)"
      case .append, .rename, .annotate, .replace, .group, .move, .handOff, .insert, .nameHandler: String?.none
      }
    }
    guard settings.count < operations.count else { return settings }
    if kind == .transaction { return ["a transaction in \(clipped(subject)), with an outbox for any message"] }
    return ["\(kind.title.filter { $0 != "`" }) for \(clipped(subject))"]
  }
}
