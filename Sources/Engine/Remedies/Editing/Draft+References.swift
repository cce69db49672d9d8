import Documents
import LabEngine
import Results

/// Follows the loader's errors to the references that an edit has broken.
extension Draft {
  /// The operations that make the design valid again after these, one for each error of loading it.
  ///
  /// - Parameter repair: the operation against an error at this spot of this text; nil if there is none.
  func repairs(after operations: [Change.Operation], by repair: (YamlText.Spot, DesignText) -> Change.Operation?)
    -> [Change.Operation]
  {
    var (next, repairs) = (editing(operations), [Change.Operation]())
    while let draft = next {
      let errors = draft.load().diagnostics.filter { $0.severity == .error }
      let spots = draft.text.spots(
        at: errors.map(\.span).map { span in
          let file = span.file.flatMap(loaded.includes.firstIndex).map { $0 + 1 } ?? 0
          return (file, Place(line: UInt32(span.line), column: UInt32(span.column)))
        })
      guard let operation = spots.compactMap({ repair($0, draft.text) }).first else { break }
      repairs.append(operation)
      next = draft.editing([operation]).flatMap { $0.key == draft.key ? nil : $0 }
    }
    return repairs
  }

  /// The operations that rename what still refers to the old name after these.
  func references(to old: String, renamedTo new: String, after operations: [Change.Operation]) -> [Change.Operation] {
    // The new name may contain the old one, so only what the file said before is renamed.
    let written = Set(text.spots.map(\.text))
    return repairs(after: operations) { spot, _ in written.contains(spot.text) ? spot.renaming(old, to: new) : nil }
  }
}

extension YamlText.Spot {
  func renaming(_ old: String, to new: String) -> Change.Operation? {
    guard let text, let renamed = text.renaming(old, to: new) else { return nil }
    return isKey ? .rename(.path(path.dropLast()), text, to: renamed) : .set(path, to: .string(renamed))
  }
}

extension String {
  /// Replaces a name wherever it is a whole part of a reference such as `pay/charge`, `shop -> pay` or `pay-2`; nil if
  /// it is none.
  fileprivate func renaming(_ old: String, to new: String) -> String? {
    var (result, start) = ("", startIndex)
    for range in ranges(of: old) {
      let (before, after) = (self[..<range.lowerBound], self[range.upperBound...])
      let begins = before.isEmpty || before.last == "/" || before.hasSuffix("->") || before.hasSuffix("-> ")
      let isNumbered = after.first == "-" && Int(after.dropFirst()) != nil
      guard begins, after.isEmpty || isNumbered || ["/", ".", "->", " ->"].contains(where: after.hasPrefix) else {
        continue
      }
      result += self[start..<range.lowerBound] + new
      start = range.upperBound
    }
    return start == startIndex ? nil : result + self[start...]
  }
}
