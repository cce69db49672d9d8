public import Results

/// Lets a long search end once the check has failed (docs/pass.md#how-a-check-ends).
public struct EarlyStop: Sendable {
  private let markKnown: @Sendable (inout GraphReport) -> Void

  /// - Parameter markKnown: applies the baseline.
  public init(markKnown: @escaping @Sendable (inout GraphReport) -> Void = { _ in }) { self.markKnown = markKnown }

  /// Only failing runs count: the rest of the search could still refute the finding of a rule.
  func isFailing(_ beforeSearch: GraphReport, with slice: SearchSlice, _ summary: SearchSummary) -> Bool {
    var report = beforeSearch
    summary.write([slice], isWhole: false, into: &report)
    markKnown(&report)
    return report.unmergedProblems.contains { $0.isOpen && $0.diagnostic == nil }
  }
}
