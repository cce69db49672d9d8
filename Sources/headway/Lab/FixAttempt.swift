import Checking
import LabUI
import Remedies
import Reporting
import Results

/// The lab's search for the edits against one entry.
struct FixAttempt {
  enum Result {
    case found(ProblemFix)
    case missing(MissingFix)
  }

  let result: Result

  /// The check of an application takes minutes. The lab then shows the edit without it, and checks it meanwhile.
  private static let secondsForCheck = 10

  /// The runs of its check. The wider search checks each of its edits, which only a small design allows.
  private static let mostRunsOfSmallDesign = 5_000

  init(on entry: ReportEntry, in checked: GraphReport, of design: LabDesign, _ work: LabJob) {
    let (report, timer) = (checked.withoutDefaultTrials, SearchTimer("looking for a fix", work))
    let isSmall = report.runs <= Self.mostRunsOfSmallDesign
    var fix: ProblemFix?
    var reason: String?
    // Without a blame, as for an overload or an imported design, no replay can choose the edits. In a small draft, one
    // problem often hides the next, and the user sees what an edit adds before accepting it.
    if entry.lead.blame == nil || isSmall {
      fix = FixSearch.fix(
        for: entry.problems[0], in: report, of: design.loaded, design.fixRequest, crew: Workers.all, pace: timer.pace)
    }
    if entry.lead.blame != nil, fix == nil {
      let plan = EntrySearch.plan(
        for: entry, in: checked, of: design.loaded, design.checkOptions(faults: 1), design.fixRequest,
        crew: Workers.all, pace: timer.pace,
        onTrial: { _, _ in if !isSmall { timer.shorten(toSeconds: Self.secondsForCheck) } })
      fix = ProblemFix(plan)
      reason = plan.entry.flatMap { EntryRepairWords($0, of: plan).obstacle }
    }
    let missing: MissingFix =
      timer.hasRunOut
      ? .outOfTime(seconds: timer.secondsGiven, reason: reason, entry: checked.number(of: entry))
      : .noEdit(reason: reason)
    result = fix.map(Result.found) ?? .missing(missing)
  }
}
