package import DesignDiff
package import LabEngine
import Primitives
import ProgressGraph
import Properties
public import Results

/// What became of one failure between two versions of a design (docs/commands.md#diff).
public struct FailureChange: Equatable, Sendable {
  /// In the order of a report.
  public enum Kind: String, CaseIterable, Sendable {
    case gone, better, different, worse, notChecked
  }

  public enum Detail: Equatable, Sendable {
    /// A way of the old version is gone.
    case improvement(Improvement)
    /// The new version has a further way.
    case worsening(Worsening)
    /// Only one version has the failure, and no single fault or race leads to it.
    case rare
    /// The check of the other version stopped before it could have found this.
    case unfinished(FailureWay?, isInOld: Bool)
    /// It may only be gone because the new version demands less.
    case unjudged
  }

  public let kind: Kind
  /// In the names of the new version.
  public let failure: FailureID
  public let detail: Detail
  /// Of the new version, with the run of the further way; nil unless it is `different` or `worse`.
  public var violation: ViolationReport?
  /// True if the old version does not have the failure at all.
  public var isNew = false
}

/// Compares the ways of each failure in two checks, in both directions. Both need `CheckOptions.notesWays`.
///
/// It compares in the names of the old version, as a baseline does.
package final class FailureComparison {
  package typealias Version = (design: LoadedGraph, check: GraphReport)

  private let old: Version
  private let new: Version
  private let renames: Renames
  private let options: RunOptions
  private let demandsLess: Bool
  private let earlier: SearchReport
  /// In the old names.
  private let later: SearchReport

  /// Nil unless both versions were searched.
  ///
  /// - Parameter demandsLess: whether an edit has weakened the check.
  package init?(from old: Version, to new: Version, _ renames: Renames, _ options: RunOptions, demandsLess: Bool) {
    guard let earlier = old.check.search, var later = new.check.search, !old.check.searchesForEvidence else {
      return nil
    }
    later.violations = later.violations.map(renames.oldSpelling)
    (self.old, self.new, self.renames, self.options, self.demandsLess) = (old, new, renames, options, demandsLess)
    (self.earlier, self.later) = (earlier, later)
  }

  /// A failure can be both better and worse, and then has two entries: good news must not hide a regression.
  ///
  /// - Parameter pace: asked during replays. A replay that it stops excuses nothing.
  package func changes(pace: () -> Pace) -> [FailureChange] {
    let failures = new.check.searchesForEvidence ? [] : earlier.failures
    let all =
      failures.compactMap { improvement(of: $0.map { earlier.violations[$0] }, pace: pace) }
      + later.failures.compactMap { worsening(of: $0, pace: pace) }
    return FailureChange.Kind.allCases.flatMap { kind in all.filter { $0.kind == kind } }
  }

  // MARK: Gone or better

  /// - Parameter variants: the violations of one failure of the old version.
  private func improvement(of variants: [ViolationReport], pace: () -> Pace) -> FailureChange? {
    let first = variants[0]
    let failure = first.failure.respelled(renames.newSpelling)
    let ways = variants.flatMap(\.ways).mildestFirst
    let remains = later.violations.contains(where: first.isSameFailure)
    // Where one part stands for others, their ways are not known.
    guard !later.violations.contains(where: { $0.code == first.code && $0.alike.contains(first.subject) }) else {
      return nil
    }
    let unfinished = FailureChange(
      kind: .notChecked, failure: failure,
      detail: .unfinished(ways.first?.way.respelled(renames.newSpelling), isInOld: true))
    let known = KnownWays(of: first, in: later)
    let found = known?.improvement(since: ways)
    if remains, found == nil { return nil }
    if !remains {
      guard let known, ways.isEmpty ? later.isComplete && !later.isBounded : ways.allSatisfy(known.hasTried) else {
        return unfinished
      }
      // That other random runs do not find it proves nothing.
      if let witness = RandomWitness(first)?.respelled(renames.newSpelling) {
        guard let fails = witness.shows(failure, in: new.design, options, pace: pace) else { return unfinished }
        if fails { return nil }
      }
    }
    let runs = ways.isEmpty ? [RunSpecification(first)] : known?.lacking(among: ways).map(\.run) ?? []
    if demandsLess, isOnlyUnjudged(variants, in: runs, pace: pace) {
      return FailureChange(kind: .notChecked, failure: failure, detail: .unjudged)
    }
    let detail = found.map { FailureChange.Detail.improvement(renames.newSpelling($0)) } ?? .rare
    return FailureChange(kind: remains ? .better : .gone, failure: failure, detail: detail)
  }

  /// True if the new version lacks an expectation that the failure broke, or one of its runs still shows it there.
  private func isOnlyUnjudged(_ variants: [ViolationReport], in runs: [RunSpecification], pace: () -> Pace) -> Bool {
    let demands = new.check.expectations.map { renames.oldSpelling($0.name) }
    guard variants.flatMap(\.expectations).allSatisfy(demands.contains) else { return true }
    return runs.contains { run in
      let witness = RandomWitness(run).respelled(renames.newSpelling)
      guard let replay = witness.replay(in: new.design, options, pace: pace) else { return true }
      let (judgement, graph) = (replay.judgement, replay.graph)
      let seen =
        judgement.anomalies.map { FailureID($0, in: graph) }
        + judgement.failures.map { FailureID(.failure($0), in: graph) }
      return seen.contains { $0.respelled(renames.oldSpelling) == variants[0].failure }
    }
  }

  // MARK: Different or worse

  /// - Parameter positions: of the violations of one failure of the new version.
  private func worsening(of positions: [Int], pace: () -> Pace) -> FailureChange? {
    let first = later.violations[positions[0]]
    let written = new.check.search?.violations ?? []
    let isNew = !earlier.violations.contains(where: first.isSameFailure)
    func change(_ kind: FailureChange.Kind, _ detail: FailureChange.Detail, _ shown: ViolationReport?) -> FailureChange
    {
      FailureChange(kind: kind, failure: written[positions[0]].failure, detail: detail, violation: shown, isNew: isNew)
    }
    let known = KnownWays(of: first, in: earlier)
    var different: FailureChange?
    // An undeclared way goes first, since it weighs more.
    for position in positions.filter({ !written[$0].isDeclared }) + positions.filter({ written[$0].isDeclared }) {
      for (worse, witness) in known?.worsenings(of: later.violations[position]) ?? [] {
        var shown = written[position]
        shown.show(witness)
        let detail = FailureChange.Detail.worsening(renames.newSpelling(worse))
        guard wasNoBetter(witness, of: written[position], pace: pace) else { return change(.worse, detail, shown) }
        different = different ?? change(.different, detail, shown)
      }
    }
    let ways = positions.flatMap { later.violations[$0].ways }.mildestFirst
    if let open = ways.first(where: { known?.hasTried($0) != true && known?.isNew($0) != false }) {
      let detail = FailureChange.Detail.unfinished(open.way.respelled(renames.newSpelling), isInOld: false)
      return different ?? change(.notChecked, detail, nil)
    }
    guard isNew, ways.isEmpty else { return different }
    if let witness = RandomWitness(written[positions[0]])?.respelled(renames.oldSpelling) {
      if witness.shows(first.failure, in: old.design, options, pace: pace) == true { return nil }
    } else if old.check.isOpen {
      return change(.notChecked, .unfinished(nil, isInOld: false), nil)
    }
    return change(.worse, .rare, written[positions[0]])
  }

  /// Repeats on the old version the ways that its check stopped before, and that `changes` calls `notChecked`.
  ///
  /// - Returns: each violation with a run that did better before, or that the old version cannot have.
  func worseningsOfUntriedWays(pace: () -> Pace) -> [ViolationReport] {
    let written = new.check.search?.violations ?? []
    return later.failures.joined().compactMap { position -> ViolationReport? in
      let violation = later.violations[position]
      let known = KnownWays(of: violation, in: earlier)
      let isNew = !earlier.violations.contains(where: violation.isSameFailure)
      for (way, own) in zip(violation.ways, written[position].ways)
      where known?.hasTried(way) != true && known?.isNew(way) != false {
        let witness = RandomWitness(own.run).respelled(renames.oldSpelling)
        if witness.shows(violation.failure, in: old.design, options, pace: pace) == true { continue }
        if !isNew, wasNoBetter(own, of: written[position], pace: pace) { continue }
        var shown = written[position]
        shown.show(own)
        return shown
      }
      return nil
    }
  }

  /// True if this run of missing work also leaves work missing in the old version, with no better result.
  private func wasNoBetter(_ found: WayWitness, of violation: ViolationReport, pace: () -> Pace) -> Bool {
    guard violation.isMissingWork, isSameRunInBoth(found) else { return false }
    let run = RandomWitness(found.run)
    guard let after = run.replay(in: new.design, options, pace: pace),
      let before = run.respelled(renames.oldSpelling).replay(in: old.design, options, pace: pace)
    else { return false }
    let broken = before.judgement.violations.map { FailureID($0.cause, in: before.graph) }
    let losses = after.judgement.losses(in: after.graph, spell: renames.oldSpelling)
    // The results of requests do not tell of a row's state.
    let isInRow = violation.code == .state || violation.account?.reason == .rowStuck
    guard
      broken.contains(violation.failure.respelled(renames.oldSpelling))
        || !isInRow && !losses.isEmpty
          && broken.contains(where: { [.lost, .stuck, .partial, .saga].contains($0.code) })
    else { return false }
    var unmatched = before.judgement.losses(in: before.graph, spell: { $0 })
    return losses.allSatisfy { loss in
      guard let index = unmatched.firstIndex(where: { $0.isNoBetter(than: loss) }) else { return false }
      unmatched.remove(at: index)
      return true
    }
  }

  /// False if a replay on the old version would not stand for this way.
  private func isSameRunInBoth(_ found: WayWitness) -> Bool {
    guard let before = old.design.graph, let after = new.design.graph else { return false }
    // One run does not show that all runs failed.
    let failedAlways = earlier.violations.contains { $0.isMissingWork && $0.ways.contains { $0.way.kind == .always } }
    guard found.way.kind != .always || failedAlways else { return false }
    let starts = (found.run.starts ?? []).map(renames.oldSpelling)
    guard before.starts(named: starts).count == starts.count else { return false }
    // Choices are known by their ordinals.
    let options = [before, after].map { $0.stepIDs.flatMap($0.optionNames(at:)).map(renames.oldSpelling) }
    return found.run.choices.isEmpty || options[0] == options[1]
  }
}

extension SearchReport {
  /// The positions of the violations of each failure.
  fileprivate var failures: [[Int]] {
    let all = violations.indices.filter { violations[$0].isEvidence != true }
    return all.grouped { index in all.first { violations[index].isSameFailure(as: violations[$0]) } }
  }
}

/// What one request has left undone.
private struct Loss {
  let result: RequestResult
  let wasToldOK: Bool
  let missing: [String]
  let remaining: [String]

  func isNoBetter(than later: Loss) -> Bool {
    // Half-done work is no milder than lost work.
    let isAsBad = result.caseIndex >= later.result.caseIndex && (later.result != .partial || result == .partial)
    return isAsBad && (wasToldOK || !later.wasToldOK) && later.missing.allSatisfy(missing.contains)
      && later.remaining.allSatisfy(remaining.contains)
  }
}

extension Judgement {
  /// One for each request that was neither done nor declined.
  ///
  /// A request also counts as done if its path leaves out an effect that must happen. Those are the losses of a run
  /// that has no others.
  fileprivate func losses(in graph: Graph, spell: (String) -> String) -> [Loss] {
    func names(_ ids: [NameID]) -> [String] { ids.map { spell(graph[$0]) } }
    let unfinished = requests.filter { $0.outcome.result != .done && !$0.outcome.isDeclined }.flatMap { group in
      let outcome = group.outcome
      let loss = Loss(
        result: outcome.result, wasToldOK: outcome.told == .ok, missing: names(outcome.missing),
        remaining: names(outcome.remaining))
      return Array(repeating: loss, count: group.count)
    }
    guard unfinished.isEmpty else { return unfinished }
    return violations.filter { $0.cause.failure?.abandonedBy != nil }.grouped(by: \.cause.failure?.root).map { broken in
      let missing = broken.compactMap { violation -> NameID? in
        if case .once(let name) = violation.expectation { return name }
        return if case .eventually(let name) = violation.expectation { name } else { nil }
      }
      return Loss(result: .lost, wasToldOK: true, missing: names(missing), remaining: [])
    }
  }
}
