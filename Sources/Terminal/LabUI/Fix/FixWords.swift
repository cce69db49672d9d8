import Primitives
import Remedies
import Reporting
import Results
import Text

/// How a story names its fix.
extension Advice {
  /// Stricter than `isComplete`: a remaining consequence also makes the fix partial, since the user will still see it.
  var fixName: String { shortfalls.isEmpty ? "Fix" : "Partial fix" }

  /// The longest first.
  func descriptions(of edit: DesignEdit) -> [String] {
    let name = fixName + (edit.patch.firstLineWords.map { ", \($0)" } ?? "")
    let withEdits = [changes()] + notes.priceSentences + [notes.mark.capitalizedFirst]
    // With little room, a price matters more than the edit, which the next screen shows.
    let priced = notes.priceSentences.isEmpty ? [] : [[names] + notes.sentences, [names] + notes.priceSentences]
    let forms = ([[help], withEdits] + priced).map { $0.asProse.withFullStop }
    return (forms + ["\(names) (\(edit.brief))", names]).map { "\(name): \($0)".filter { $0 != "`" } }
  }

  /// Advice tries few edits, so it cannot say that there is none.
  var withoutEdit: String {
    if obstacle == .budget { return "A quick search has found no fix, but a longer one may." }
    let reason = obstacle.map { ": \($0.words)" } ?? ""
    return "The quick search has no fix\(reason).".filter { $0 != "`" }
  }
}

extension DesignEdit {
  /// `in pay: + key: order_id`.
  var brief: String {
    (places.isEmpty ? "" : "in \(places.joined(separator: ", ")): ") + summary.joined(separator: ", ")
  }
}
