import Reporting
import Screen
import Text

/// The verdict in the title. It is that of `headway check` on the file, or none.
extension AppState {
  /// The result of the check of the file, without pending edits; nil if there is none, or the file has changed since.
  var fileTally: ProblemTally? { isFileChanged ? nil : whatIf.hasEdits ? whatIf.stages[0].problems : problems.tally }

  /// The longest form first. What an edit would make of the design follows in lower case, so that it is never taken for
  /// the verdict of the file.
  var verdictLines: [StyledLine] {
    guard !isFileChanged else { return [StyledLine("file changed", Style(.warning))] }
    guard let own = fileTally else {
      let isChecking = problems.status != .notStarted && problems.status != .stopped
      return isChecking || lesson == nil ? [StyledLine(isChecking ? "checking" : "not checked", Style(.muted))] : []
    }
    let word =
      own.verdict.rawValue + (own.faults > 1 ? " with \(own.faults) faults" : "") + (isAltered ? " as altered" : "")
    let count = own.errorCount == 0 ? "" : ": " + counted(own.errorCount, "problem")
    // With pending edits, the map shows another design than the file.
    let forms = [word + count, word].map {
      whatIf.hasEdits ? StyledLine("on disk \($0)", Style(.muted)) : StyledLine($0, own.style)
    }
    if let realDefault = shownFix?.realDefault {
      var long = forms[0]
      long.append(", shown with \(realDefault)", Style(.warning, bold: true))
      return [long] + ["with \(realDefault)", "with a default"].map { StyledLine($0, Style(.warning, bold: true)) }
    }
    guard shownFix != nil || whatIf.hasEdits else { return forms }
    let edited = shownFix == nil ? problems.tally : fixTally
    let change = shownFix == nil ? "your edits" : "this fix"
    var long = forms[0]
    let isBetter = edited?.errorCount ?? .max < own.errorCount || edited?.verdict == .pass
    long.append(
      ", " + (edited.map { "\($0.countWords(isAlone: count.isEmpty)) with \(change)" } ?? "checking \(change)"),
      Style(edited == nil ? .muted : isBetter ? .good : .warning, bold: edited != nil))
    return width < 80 ? [long] + forms : [long]
  }
}

extension ProblemTally {
  fileprivate var style: Style {
    Style(verdict == .pass ? .good : verdict == .fail || errorCount > 0 ? .bad : .warning, bold: true)
  }

  /// - Parameter isAlone: true if no other count of problems stands before it.
  fileprivate func countWords(isAlone: Bool) -> String {
    guard errorCount > 0 else {
      return verdict == .pass ? (isAlone ? "0 problems" : "0") : verdict.rawValue.lowercased()
    }
    return (isComplete ? "" : "at least ") + (isAlone ? counted(errorCount, "problem") : String(errorCount))
  }
}
