import Checking
import Primitives
package import Remedies
import Results
import Text

/// What `headway fix --entry` says around its edit: the entry, what was checked, and what is left to do by hand.
package struct EntryRepairWords {
  private let repair: EntryRepair
  private let plan: FixPlan

  /// Of problems or edits.
  private static let mostListed = 3

  package init(_ repair: EntryRepair, of plan: FixPlan) {
    self.repair = repair
    self.plan = plan
  }

  func writeOpening(to text: inout StyledText) {
    let lead = repair.entry.lead
    var excerpt = Excerpt(
      severity: lead.severity, code: lead.code, message: lead.title, file: lead.file, span: lead.span, notes: [])
    excerpt.remark = ([""] + repair.entry.placeWords).joined(separator: "; ")
    if let number = repair.number { excerpt.remark += " (#\(number))" }
    excerpt.hasMarks = false
    excerpt.write(to: &text)
    let because = obstacle.map { ": \($0)" } ?? ""
    switch (plan.fixes.isEmpty, plan.partial?.isChecked) {
    case (false, _): text.paragraph("This ends the entry, and its check shows no new error:", .good)
    case (true, true?): text.paragraph("This ends only a part of the entry; its check shows no new error:", .warning)
    case (true, false?): text.paragraph("This edit is NOT verified, since its check did not finish:", .warning)
    case (true, nil): text.paragraph("No edit was found\(because).", .warning)
    }
  }

  /// The labelled rows below the edit, or in its place.
  var rows: [(label: String, sentences: [String], ink: Ink)] {
    let left = plan.offers.isEmpty ? [] : Self.titles(of: repair.remaining)
    let reason = left.isEmpty ? [] : obstacle.map { ["no further edit was found: \($0)"] } ?? []
    return [
      ("new warning", warnings, .warning), ("checked", checked, .muted), ("not checked", notChecked, .warning),
      ("still open", left + reason, .warning), ("by hand", byHand, .plain),
    ]
  }

  var warnings: [String] { Self.titles(of: repair.warnings) }

  /// Empty without an edit.
  var checked: [String] {
    guard !plan.offers.isEmpty else { return [] }
    let hasRuns = repair.entry.problems.contains { $0.violation != nil || $0.scenario != nil }
    let trials = "the design rules\(hasRuns ? ", replays of the entry's runs," : "") and the work without faults"
    return [trials]
      + repair.searches.enumerated().map { position, search in
        let faults = position < repair.searches.count - 1 ? "of single faults without races" : search.faultWords
        return "\(counted(search.runs, "run")) \(faults), compared with those of the unedited design"
      }
  }

  var notChecked: [String] {
    let failsOnDefaults = plan.request.failOn <= .warning && !plan.offers.isEmpty
    return runsNotChecked
      + (failsOnDefaults ? ["the defaults of real clients, which `check` tries once it passes"] : [])
  }

  private var runsNotChecked: [String] {
    if plan.partial?.isChecked == false { return ["other faults and races, under which it may add an error"] }
    guard !plan.offers.isEmpty else { return [] }
    guard let search = repair.searches.last else { return ["faults and races, under which it may add an error"] }
    guard search.rounds.left.isEmpty else {
      return [enumerated(search.rounds.left.map(\.words)) + ", which the check did not finish"]
    }
    return search.isComplete ? [] : ["what `headway check` lists as not checked"]
  }

  /// Why no edit ends all of the entry; nil if one does, or the reason is not known.
  package var obstacle: String? {
    switch repair.obstacle {
    case nil, .trials(nil): return nil
    case .trials(.budget?): return "the trials reached their fixed limit"
    case .trials(.harm(let failure)?): return "with those that end it, \(failure.damage) under some fault"
    case .trials(.finding(let code)?): return "those that end it add a finding \(code)"
    case .trials(let other?): return other.words
    case .rejected(let changes, let added):
      let edits = changes.count > Self.mostListed ? "the \(changes.count) most promising edits" : changes.title
      return "\(edits) would bring \(Self.titles(of: added).joined(separator: "; "))"
    }
  }

  /// The usual remedy and its places, unless an edit has ended the entry.
  private var byHand: [String] {
    guard plan.fixes.isEmpty else { return [] }
    let (entry, lead) = (repair.entry, repair.entry.lead)
    let remedy = lead.usualRemedy ?? lead.hint ?? "see `headway explain \(lead.code)`"
    guard plan.partial?.isChecked != true else { return [remedy] }
    let handler = lead.blame?.handler.map { ", in \(quotedName($0))" } ?? ""
    return [remedy, (["at \(lead.place)\(handler)"] + entry.placeWords).joined(separator: "; ")]
  }

  private static func titles(of problems: [Problem]) -> [String] {
    let all = problems.map { "\($0.code): \($0.title)" }.withoutRepeats
    return all.prefix(mostListed) + (all.count > mostListed ? ["and \(all.count - mostListed) more"] : [])
  }
}
