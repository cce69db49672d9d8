import DesignRules
import Primitives
import ProgressGraph
package import Results

/// One defect in a report: the problems with the same blame. A problem without a blame is an entry of its own.
package struct ReportEntry: Sendable {
  package struct Member: Sendable {
    package let problem: Problem
    /// In the list that the entries were made of. A finding whose run has another blame is in two entries.
    package let position: Int
    /// True for that run.
    package let isPartedRun: Bool
  }

  /// The kind of its blame; nil if it has none.
  package let kind: Blame.Kind?
  /// By position.
  package let members: [Member]
  /// The problems with a run, mildest first, and then the findings without one.
  package let problems: [Problem]
  /// The first of them, with the entry's code, severity and place.
  package let lead: Problem

  /// The order in which damages head an entry.
  private static let codes: [AnomalyCode] = [
    .state, .dup, .diverge, .saga, .partial, .lost, .stuck, .stale, .ooo, .orphan, .parked, .overload,
  ]

  fileprivate init(_ members: [Member], kind: Blame.Kind?) {
    self.kind = kind
    self.members = members
    let all = members.map(\.problem)
    let ranks = all.map(Self.rank)
    problems = all.indices.sorted { ranks[$0] < ranks[$1] }.map { all[$0] }
    var lead = problems[0]
    lead.code = problems.first { $0.diagnostic != nil }?.code ?? lead.code
    lead.severity = problems.map(\.severity).max() ?? lead.severity
    lead.span = lead.blame?.span ?? lead.span
    self.lead = lead
  }

  /// That of its mildest run, or else the one that its rule predicts; nil if there is neither.
  package var cause: Cause? {
    if let cause = lead.blame?.cause ?? lead.cause { return cause }
    return kind == .rule ? RuleBook.guide(to: lead.code)?.predictedCause : nil
  }

  /// `fix` reads no code, and has to count the same entries.
  package var hasNumber: Bool { lead.isOpen && lead.severity != .note && !lead.isDrift }

  /// Both must be entries of one report.
  package func isSame(as other: ReportEntry) -> Bool {
    members.elementsEqual(other.members) { ($0.position, $0.isPartedRun) == ($1.position, $1.isPartedRun) }
  }

  /// The further places with the same mistake, each with the problem that is there.
  package var otherPlaces: [(span: SourceSpan, problem: Problem)] {
    let runs = problems.compactMap { problem in problem.blame?.span.map { (span: $0, problem: problem) } }
    // A finding marks the step before a gap. Elsewhere it can mark another word of a setting that a run has shown.
    let findings = problems.compactMap { problem -> (span: SourceSpan, problem: Problem)? in
      guard kind != .gap, let span = problem.diagnostic?.span, span.line != problem.blame?.span?.line else {
        return nil
      }
      let isShown = problem.code == lead.code && runs.contains { $0.span.line == span.line }
      return isShown ? nil : (span, problem)
    }
    let distinct = (runs + findings).grouped { "\($0.span.file ?? ""):\($0.span.line):\($0.span.column)" }.map { $0[0] }
    return distinct.filter { $0.span != lead.span }.sorted { $0.span < $1.span }
  }

  private static func rank(of problem: Problem) -> (Int, Int, Int, Int) {
    guard let blame = problem.blame, let violation = problem.violation else {
      return (.max, problem.severity == .error ? 0 : 1, 0, 0)
    }
    let isRefused = violation.ending?.isAccepted == false
    return (blame.cause.rank, isRefused ? 1 : 0, blame.isStated ? 0 : 1, codes.firstIndex(of: violation.code) ?? 0)
  }
}

extension [Problem] {
  /// One entry for each defect. The entries of a design without blames keep the order of its problems.
  package var entries: [ReportEntry] {
    guard contains(where: { $0.blame != nil || $0.predictedBlame != nil }) else {
      return indices.map { ReportEntry([.init(problem: self[$0], position: $0, isPartedRun: false)], kind: nil) }
    }
    return [Int](indices).grouped { self[$0].design }.flatMap { positions in
      let shown = Set(positions.filter { self[$0].isOpen }.compactMap { self[$0].blame?.id })
      let parts = positions.flatMap { self[$0].parts(at: $0, besideRuns: shown) }
      let groups = parts.grouped { $0.blame ?? Blame.ID(.other, at: "#\($0.member.position)") }
      return groups.map { ReportEntry($0.map(\.member), kind: $0[0].blame?.kind) }.ranked
    }
  }
}

extension GraphReport {
  /// The entries that ask for a change. Reports and `fix --entry` number them from 1.
  package var numberedEntries: [ReportEntry] { problems.entries.filter(\.hasNumber) }

  /// Nil for an entry that asks for no change.
  package func number(of entry: ReportEntry) -> Int? { numberedEntries.firstIndex(where: entry.isSame).map { $0 + 1 } }
}

extension [ReportEntry] {
  /// As `[Problem].ranked`. Within a cause, runs come before findings, and then those that break most expectations.
  package var ranked: [ReportEntry] {
    let ranks = map { entry -> (Int, Int, Int, Int) in
      let lead = entry.lead
      if lead.severity == .note { return (3, 0, 0, 0) }
      if lead.comesFirst { return (0, 0, 0, 0) }
      let standing = lead.cause == nil ? 2 : lead.violation?.ending?.isAccepted == false ? 1 : 0
      let broken = entry.kind == nil ? 0 : Set(entry.problems.flatMap(\.expectations)).count
      return (lead.severity == .error ? 1 : 2, entry.cause?.rank ?? .max, standing, -broken)
    }
    return indices.sorted { ranks[$0] < ranks[$1] }.map { self[$0] }
  }
}

extension Problem {
  /// Its finding and its run, each with its blame; in one piece if those are equal.
  fileprivate func parts(at position: Int, besideRuns shown: Set<Blame.ID>)
    -> [(blame: Blame.ID?, member: ReportEntry.Member)]
  {
    func member(_ problem: Problem, isPartedRun: Bool = false) -> ReportEntry.Member {
      ReportEntry.Member(problem: problem, position: position, isPartedRun: isPartedRun)
    }
    // An accepted problem must not hide an open one.
    guard isOpen, harmfulDefault == nil else { return [(nil, member(self))] }
    guard let predicted = predictedBlame else { return [(blame?.id, member(self))] }
    let ofWitness = witness?.violation.blame?.id
    guard violation == nil || ofWitness != nil else { return [(nil, member(self))] }
    let isDescribed = witness.flatMap { RuleBook.guide(to: code)?.describes($0.violation) } == true
    let fitting = ofWitness.flatMap { shown.contains($0) && isDescribed ? $0 : nil }
    let own = shown.contains(predicted) ? predicted : fitting ?? Blame.ID(.rule, at: code)
    if own == blame?.id { return [(own, member(self))] }
    let (finding, run) = parted
    return [(own, member(finding))] + (run.map { [($0.blame?.id, member($0, isPartedRun: true))] } ?? [])
  }
}
