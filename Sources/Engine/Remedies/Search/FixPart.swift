import Checking
public import LabEngine
public import Primitives
public import Results

/// Edits of a remedy that together end at least one problem, after the parts before them.
public struct FixPart: Sendable {
  public let changes: [Change]
  public let ends: [Problem]
  /// Those that begin with this part.
  public var behaviorChanges: [BehaviorChange] = []
}

/// The edit that ends one chosen problem.
public struct ProblemFix: Sendable {
  /// What the check of the edited design has shown.
  public enum Proof: Sendable {
    case ended
    /// The entry is still there, with fewer problems or another run.
    case endedInPart
    /// Its check did not finish, so only replays speak for the edit.
    case unchecked
  }

  public private(set) var proof = Proof.ended
  /// False if that check has left out rounds, as one that fails for other problems may.
  public private(set) var isCheckComplete = true
  public let title: String
  public let edit: DesignEdit
  public let ends: [Problem]
  /// The problems that it causes or uncovers.
  public let adds: [Problem]
  public let assumptions: [String]
  /// True if one of its edits is a last resort, such as endless retries or the undo of an email.
  public let isLastResort: Bool
  @Boxed private var whole: Fix

  public var fix: Fix { whole }

  private init(_ fix: Fix, ends: [Problem], adds: [Problem]) {
    _whole = Boxed(wrappedValue: fix)
    (title, edit) = (fix.changes.isEmpty ? Fix.declarations : fix.changes.title, DesignEdit(fix))
    (self.ends, self.adds) = (ends, adds)
    assumptions = fix.changes.assumptions
    isLastResort = fix.changes.hasLastResort
  }

  init(_ fix: Fix, since report: GraphReport) {
    self.init(
      fix, ends: report.provenProblems.filter { $0.isMissing(in: fix.report) },
      adds: fix.report.provenProblems.filter { $0.isMissing(in: report) })
  }

  /// The offer of an `EntrySearch`; nil if it has none.
  package init?(_ plan: FixPlan) {
    guard let fix = plan.offers.first, let entry = plan.entry?.entry else { return nil }
    // That search adds no error, and two checks that stop early can list other problems by chance.
    self.init(fix, ends: [entry.lead], adds: [])
    proof = plan.partial.map { $0.isChecked ? .endedInPart : .unchecked } ?? .ended
    isCheckComplete = plan.entry?.searches.last?.rounds.left.isEmpty == true
  }
}

extension Fix {
  static let declarations = "update the scenarios' outcomes and the waivers"
}

extension FixPlan {
  /// Splits each remedy into parts, with a quick check after each of its edits.
  public mutating func split(
    _ loaded: LoadedGraph, crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace = { .goOn }
  ) {
    guard let original = Draft(loaded), let report else { return }
    let goal = CheckGoal(request, witnesses: witnesses, crew: crew) { _ in pace() }
    goal.criteria = AcceptanceCriteria(countsDeclared: true, failOn: request.failOn, of: original, report)
    goal.extent = extent
    goal.keepBehavior(of: original)
    let problems = report.problems.filter { !$0.isWaived && $0.severity >= request.failOn }
    func parts(of fix: Fix) -> [FixPart] {
      let trials = goal.quickly((0...fix.changes.count).map { original.making(Array(fix.changes.prefix($0))) })
      return Self.parts(of: trials, ending: problems) { trial in
        // A quick check reaches no more than a full one, so a disabled step is never named too late.
        let unreached = trial.report.coverage?.unreachedSteps(of: trial.draft.graph) ?? []
        let disabled = fix.behaviorChanges.filter { $0.lostSteps.contains(where: unreached.contains) }
        return trial.draft.changes == fix.changes ? fix.behaviorChanges : goal.behaviorChanges(in: trial) + disabled
      }
    }
    for position in fixes.indices { fixes[position].parts = parts(of: fixes[position]) }
    if let fix = partial?.fix { partial?.fix.parts = parts(of: fix) }
  }

  /// False if some of the parts, without the others, drop or add work.
  public func allows(_ edited: WhatIfDraft, of loaded: LoadedGraph, pace: @escaping () -> Pace) -> Bool {
    guard let graph = loaded.graph else { return false }
    return !BehaviorBaseline(of: graph, request.run, pace: pace).changes(in: edited.draft).contains(where: \.rulesOut)
  }

  /// - Parameter trials: of the original design, and then with one more edit each.
  private static func parts(
    of trials: [CheckTrial], ending problems: [Problem], behavior: (CheckTrial) -> [BehaviorChange]
  ) -> [FixPart] {
    guard var last = trials.first else { return [] }
    var (parts, open) = ([FixPart](), problems)
    for (position, trial) in trials.enumerated().dropFirst() {
      let ends = open.filter { $0.isMissing(in: trial.report) }
      // An edit that causes a problem stays with the edit that removes it again, as `dlq` does with `redrive`.
      guard !ends.isEmpty && trial.isNoWorse(than: last) || position == trials.count - 1 else { continue }
      let differences = behavior(trial)
      guard !differences.contains(where: \.rulesOut) else { continue }
      let stated = parts.flatMap(\.behaviorChanges)
      let changes = Array(trial.draft.changes.dropFirst(last.draft.changes.count))
      parts.append(FixPart(changes: changes, ends: ends, behaviorChanges: differences.filter { !stated.contains($0) }))
      open.removeAll { $0.isMissing(in: trial.report) }
      last = trial
    }
    return parts
  }
}

extension Problem {
  /// True if a check of another version of the design has neither this problem nor one that was merged into it.
  public func isMissing(in report: GraphReport) -> Bool {
    let others = report.unmergedProblems.filter { !$0.isWaived && $0.scenario?.isBetterThanDeclared != true }
    return !([self] + merged).contains { part in
      others.contains { other in
        guard other.subject == part.subject else { return false }
        // A scenario's code changes with its outcome, and one node can have two findings of a rule.
        if part.scenario != nil { return other.scenario != nil }
        return other.code == part.code && other.marks.first == part.marks.first
      }
    }
  }
}

extension ScenarioReport {
  fileprivate var isBetterThanDeclared: Bool {
    violated.isEmpty && unstruck.isEmpty && (mismatches.isEmpty || describesFixedFailure)
      && expected.map { Set(outcome).isSubset(of: $0) } == true
  }
}
