import Checking
import DesignDiff
import DesignRules
import GraphFile
public import LabEngine
import Primitives
import ProgressGraph
public import Results
import Text

/// What a team knew to be wrong with its designs when it wrote this list: that no longer fails a check, everything new
/// does. An entry for something that is not found any more is a finding: it would let the same mistake back in.
///
/// Owner: the command. Entries are recognised by the fingerprints that SARIF has as well.
public struct Baseline: Equatable, Codable, Sendable {
  struct Entry: Equatable, Codable, Sendable {
    var fingerprint: String
    var file: String
    var code: String
    var subject: String
    var message: String
    /// The part of a check that finds it, and with how many faults at a time.
    var part: CheckPart
    var faults: Int
    /// Nil unless it is a violation of the search, and in a list from before 0.6.0.
    var ways: KnownWays?
    /// Nil unless only a random run has shown it.
    var witness: RandomWitness?
    /// True if the check may drop what it stands for, so that it is not stale when nothing matches.
    var mayBeAbsent: Bool?
    /// Of its code in the list; nil for an entry that was never read.
    var span: SourceSpan?
  }

  /// The list's own file, as it is to be printed.
  public var file: String
  private(set) var entries: [Entry]
  /// The designs that the list names and that are not there any more.
  private var missing: [String] = []
  /// Before 0.4.0, one entry stood for all losses without an anomaly, and was named after a node of its witness.
  var hasMergedLosses = false
  /// Releases before 0.5.0 tried less without faults, so an unchanged design can need fewer faults than they say.
  var hasFewestFaults = true
  /// The release that wrote it; nil for a list that was never read.
  var engine: String?
  /// Also those without an entry. Empty in a list from before 0.7.0.
  var designs: [Design] = []
  /// Of the designs with entries. Empty in a list from before 0.7.0.
  var parts: [Parts] = []
  /// Nil in a list from before 0.7.0, and in one of `observe`.
  var writtenWith: Options?
  /// The options of the command that applies it; nil for `observe`.
  public var usedWith: Options?

  init(file: String, entries: [Entry]) {
    self.file = file
    self.entries = entries
  }

  /// Everything that a report holds against its designs and that they do not excuse themselves.
  ///
  /// Not what makes a file unreadable, and no budget: that is a limit of the team's own, which it can move.
  public init(of report: Report, file: String, options: Options? = nil) {
    self.init(file: file, entries: [])
    writtenWith = options
    designs = report.graphs.compactMap { graph in graph.digest.map { Design(file: graph.file, digest: $0) } }
    var fingerprints = ProblemFingerprints()
    func list(_ problem: Problem, _ finder: (part: CheckPart, faults: Int), _ search: SearchReport? = nil) {
      let fingerprint = fingerprints.next(of: problem)
      guard problem.canBeKnown, problem.isOpen else { return }
      let original = problem.violation?.subject ?? problem.subject
      let likeness = original == problem.subject ? "" : "`\(problem.subject)` is built like `\(original)`: "
      let ways = problem.violation.flatMap { found in search.flatMap { KnownWays(of: found, in: $0) } }
      entries.append(
        Entry(
          fingerprint: fingerprint, file: problem.identifyingFile, code: problem.code, subject: problem.subject,
          message: likeness + problem.message, part: finder.part, faults: finder.faults, ways: ways,
          witness: problem.violation.flatMap { RandomWitness($0) }))
    }
    for graph in report.graphs {
      let count = entries.count
      for problem in graph.listableProblems.flatMap(\.forEachSubject) {
        list(problem, graph.finder(of: problem), graph.search)
      }
      if entries.count > count, let facts = graph.parts, !facts.isEmpty {
        parts.append(Parts(file: graph.file, parts: DesignParts(facts: facts)))
      }
    }
    for problem in report.skippedProblems { list(problem, (.load, 0)) }
  }

  /// Whoever can look at files says which designs are there.
  public mutating func note(isThere: (String) -> Bool) {
    missing = entries.map(\.file).withoutRepeats.filter { !isThere($0) }
  }

  /// Forgets the entries whose codes nobody looks for.
  public mutating func leaveOut(_ isLeftOut: (String) -> Bool) { entries.removeAll { isLeftOut($0.code) } }

  /// Keeps the entries of these codes, but does not call them stale.
  public mutating func excuseAbsence(_ isExcused: (String) -> Bool) {
    for index in entries.indices where isExcused(entries[index].code) { entries[index].mayBeAbsent = true }
  }

  /// Repeats the random runs that it has of one design, and notes in the report which of them no longer fail.
  public func repeatRandomRuns(
    of loaded: LoadedGraph, _ options: RunOptions, in graph: inout GraphReport, pace: () -> Pace
  ) {
    let spell = renames(in: graph).newSpelling as (String) -> String
    let passing = entries.filter { entry in
      guard entry.file == graph.file, let code = AnomalyCode(rawValue: entry.code) else { return false }
      let failure = FailureID(code, spell(entry.subject))
      return entry.witness?.respelled(spell).shows(failure, in: loaded, options, pace: pace) == false
    }
    if !passing.isEmpty { graph.passingRandomRuns = passing.map(\.fingerprint) }
  }

  /// Marks what is known of one design, before its failures are traced and get advice.
  public func markKnown(in graph: inout GraphReport) {
    var report = Report(command: .check, seed: 1, logs: .replicated, graphs: [graph])
    apply(to: &report, isAll: false)
    graph = report.graphs[0]
  }

  /// Marks what is known, and complains about what is listed in vain.
  ///
  /// - Parameter isAll: false for a part of a check: what is not in it may be in another one.
  public func apply(to report: inout Report, isAll: Bool = true) {
    var positions: [String: Int] = [:]
    for (position, entry) in entries.enumerated() { positions[entry.fingerprint] = position }
    var isFound = Array(repeating: false, count: entries.count)
    var fingerprints = ProblemFingerprints()
    var moved = ProblemFingerprints()
    var unchanged = ProblemFingerprints()
    func entry(for problem: Problem, among files: [String] = [], _ renames: Renames = .none) -> Entry? {
      let listed = problem.forEachSubject.map { own in
        let former = own.formerIdentities(among: files, hasMergedLosses ? entries : []).compactMap { identity in
          var first = ProblemFingerprints()
          return positions[identity.subject == own.subject ? moved.next(of: identity) : first.next(of: identity)]
        }
        // Such a problem is known by its message, which may have a new name as a plain word.
        let asWritten = own.isAboutFile ? positions[unchanged.next(of: own)] : nil
        return positions[fingerprints.next(of: own, spell: renames.oldSpelling)] ?? asWritten ?? former.first
      }
      guard problem.canBeKnown else { return nil }
      for case let position? in listed { isFound[position] = true }
      return listed.contains(nil) ? nil : listed[0].map { entries[$0] }
    }
    for index in report.graphs.indices {
      let files = report.graphs[index].sourceFiles
      let renames = renames(in: report.graphs[index])
      var notes = notes(on: renames)
      for problem in report.graphs[index].listableProblems {
        let listed = entry(for: problem, among: files, renames)
        notes += mark(problem, by: listed, renames, in: &report.graphs[index]).map(note(onNew:))
        guard isAll, let listed, report.graphs[index].hasLooked(for: listed, renames) else { continue }
        notes += self.notes(onImproved: problem, since: listed, in: report.graphs[index], renames)
      }
      if isAll { report.graphs[index].diagnostics += notes }
    }
    for problem in report.skippedProblems { report.skipped[problem.index].isKnown = entry(for: problem) != nil }
    // Of two equal entries, as a merge of two lists leaves them, the later one was found.
    let missed = entries.indices.filter { !isFound[positions[entries[$0].fingerprint] ?? $0] }
    if isAll { complain(about: missed.map { entries[$0] }, in: &report) }
  }

  /// - Returns: the problem, if it is known only because it is due to another release.
  private func mark(_ problem: Problem, by entry: Entry?, _ renames: Renames, in graph: inout GraphReport) -> [Problem]
  {
    let isUnchanged = problem.canBeKnown && hasOnlyOtherRelease(graph.finder(of: problem).part, of: graph)
    guard problem.violation == nil else {
      return compare(violation: problem.index, with: entry, renames, isUnchanged: isUnchanged, in: &graph)
        ? [problem] : []
    }
    let isNew = entry == nil && problem.canBeKnown && (problem.isOpen || problem.isKnown)
    let isDueToRelease = isNew && (isUnchanged || problem.diagnostic.map(predates) == true)
    graph.mark(problem, isKnown: entry != nil || isDueToRelease)
    return isDueToRelease ? [problem] : []
  }

  /// One entry stands for a violation and its variants, and accepts those of them that have not become worse.
  ///
  /// - Returns: true if one of them is known only because it is due to another release.
  private func compare(
    violation position: Int, with entry: Entry?, _ renames: Renames, isUnchanged: Bool, in graph: inout GraphReport
  )
    -> Bool
  {
    guard let search = graph.search else { return false }
    let all = search.violations
    var hasNote = false
    for index in all.indices
    where index == position || all[index].isVariant && all[position].isSameFailure(as: all[index]) {
      var violation = all[index]
      let compared = renames.oldSpelling(violation)
      let tried = violation.isDeclared || isUnchanged ? nil : triedByItsRelease(compared, in: search)
      let worse = entry.flatMap { entry in tried.flatMap { worsening(of: $0, since: entry) } }
      violation.isKnown = entry == nil ? tried == nil && !violation.isDeclared : worse == nil
      violation.worsening = worse.map { renames.newSpelling($0.change) }
      let isListed = entry.map { worsening(of: compared, since: $0) == nil } ?? false
      if violation.isKnown, !violation.isDeclared, !isListed { hasNote = true }
      // The run of a section, or of a part that stands for others, need not show this violation in the whole design.
      if let worse, search.sections == nil, violation.alike.isEmpty { violation.show(worse.witness) }
      graph.search?.violations[index] = violation
    }
    return hasNote
  }

  private func worsening(of violation: ViolationReport, since entry: Entry) -> (change: Worsening, witness: WayWitness)?
  {
    if let known = entry.ways { return known.worsening(of: violation) }
    // An older entry says only that it took a fault.
    guard hasFewestFaults, entry.faults > 0, let mildest = violation.ways.first, !mildest.way.needsFault else {
      return nil
    }
    let was = FailureWay(.anyFault, cause: .shortFault, variant: "", places: [])
    return (Worsening(was: was, now: mildest.way, isMilder: true), mildest)
  }

  /// Whoever checks some of the designs hears nothing of the others, but for those that are gone: no check will ever
  /// come to them.
  private func complain(about entries: [Entry], in report: inout Report) {
    var places: [String: Int] = [:]
    for (place, graph) in report.graphs.enumerated() { places[graph.file] = place }
    let renamed = report.graphs.map(renames(in:))
    for entry in entries {
      if let place = places[entry.file] {
        guard report.graphs[place].hasLooked(for: entry, renamed[place]), entry.mayBeAbsent != true else { continue }
        if hasOnlyOtherRelease(entry.part, of: report.graphs[place]) {
          report.graphs[place].diagnostics.append(note(onGone: entry))
          continue
        }
        report.graphs[place].findings.append(
          finding(on: entry, "this entry of the baseline is fixed, or has changed: \(entry.code), \(entry.message)"))
      } else if missing.contains(entry.file), !report.graphs.isEmpty {
        report.graphs[report.graphs.count - 1].findings.append(
          finding(on: entry, "there is no \(entry.file) any more, and the baseline still excuses its \(entry.code)"))
      }
    }
  }

  private func finding(on entry: Entry, _ message: String) -> Diagnostic {
    var finding = Diagnostic(
      code: Lab.staleBaselineCode, severity: .warning, subject: entry.fingerprint, message: message,
      hint: "delete the entry, or regenerate the baseline with `--write-baseline`; otherwise the problem could return "
        + "unnoticed",
      span: entry.span ?? .fileStart)
    finding.span.file = file
    return finding
  }
}

extension Problem {
  /// As a search of every fault would list it: one more reader with the same flaw must not pass as known.
  fileprivate var forEachSubject: [Problem] {
    ([subject] + (violation?.alike ?? [])).map { identified(by: $0, in: file) }
  }

  /// The identities that a violation may have had with another witness. It is located by its run, in any file of an
  /// imported design. Among `entries` that merge losses, its expectations identify it.
  fileprivate func formerIdentities(among files: [String], _ entries: [Baseline.Entry]) -> [Problem] {
    if code == Lab.neverReachedCode, let name = subject.firstQuoted {
      // Such a warning is identified by its message, which was another before 0.4.0.
      let former = "in no run of this check was it seen that \(name): what is expected of it was never put to the test"
      return [identified(by: former, in: file)]
    }
    guard let violation else { return [] }
    let alike = entries.filter { entry in
      violation.isCleanFailure && violation.expectations.contains { entry.message.contains("`\(clipped($0))`") }
    }
    let subjects = [subject] + alike.map(\.subject)
    let all = ([file] + files).withoutRepeats.flatMap { file in
      subjects.withoutRepeats.map { identified(by: $0, in: file) }
    }
    return Array(all.dropFirst())
  }

  private func identified(by subject: String, in file: String) -> Problem {
    var problem = self
    problem.subject = subject
    problem.span = span ?? .fileStart
    problem.span?.file = file
    return problem
  }

  fileprivate var canBeKnown: Bool {
    switch source {
    case .file, .skippedInput: severity == .warning || isBlindSpot
    case .finding: budget == nil && code != Lab.staleBaselineCode && !isDrift
    case .scenario, .violation, .savedRun: true
    case .budget, .replay: false
    }
  }
}

extension GraphReport {
  fileprivate var listableProblems: [Problem] {
    unmergedProblems.filter { $0.scenario?.passed != true && $0.violation?.isVariant != true }
  }

  /// The printed paths of the files that an imported design was read from; empty for a graph file.
  fileprivate var sourceFiles: [String] {
    let folder = file.lastIndex(of: "/").map { String(file[...$0]) } ?? ""
    return imported.map { ([file] + $0.files.map { folder + $0 }).withoutRepeats } ?? []
  }

  /// The part of a check that a problem comes from, and how many faults it takes.
  fileprivate func finder(of problem: Problem) -> (part: CheckPart, faults: Int) {
    switch problem.source {
    case .file where problem.isBlindSpot: return (.rules, 0)
    case .file, .skippedInput: return (problem.code.hasPrefix("HW9") ? .scenarios : .load, 0)
    case .finding where problem.harmfulDefault != nil: return (.search, 1)
    case .finding where spans != nil: return (.spans, 0)
    case .finding: return (problem.code == Lab.staleRunCode ? .replay : .rules, 0)
    case .scenario: return (.scenarios, 0)
    case .savedRun, .replay: return (.replay, 0)
    case .budget: return (.budgets, 0)
    case .violation(let violation):
      let part: CheckPart = violation.path != nil ? .interleavings : violation.isRandom == true ? .seeds : .search
      return (part, part == .search ? violation.faults.withoutHolds.count : 0)
    }
  }

  /// True where a problem like this one would have been found. A check that stopped early has not looked.
  fileprivate func hasLooked(for entry: Baseline.Entry, _ renames: Renames) -> Bool {
    // Earlier releases reported these, and an upgrade must not make their entries stale.
    let exempt = exemptFindings ?? []
    if exempt.contains(where: { $0.code == entry.code && renames.oldSpelling($0.subject) == entry.subject }) {
      return false
    }
    if entry.code == DiagnosticCode.nothingExpected.rawValue { return false }
    // That includes the findings about a waiver of HW115.
    let needsTrials = entry.code == RuleBook.clientDefaultCode || entry.message.contains(RuleBook.clientDefaultCode)
    if needsTrials, harmfulDefaults == nil || untriedDefaults != nil { return false }
    // That other random runs do not find it proves nothing.
    if entry.part == .seeds { return passingRandomRuns?.contains(entry.fingerprint) == true }
    if entry.part == .spans { return spans?.isComplete == true }
    // Saved runs that were deleted are replayed by nobody.
    let part = entry.part == .replay ? .scenarios : entry.part
    guard checks.contains(part), scenarios.allSatisfy(\.isComplete) else { return false }
    guard let search else { return entry.faults == 0 }
    if search.isBounded, entry.part == .search || entry.code == Lab.neverReachedCode,
      !search.rounds.hasFinished(entry.ways?.lastRound ?? SearchDepth.full.lastRound)
    {
      return false
    }
    return search.isComplete && search.faults >= entry.faults
  }
}
