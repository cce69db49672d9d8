import Primitives
import ProgressGraph
import Results

/// What each single fault and race does to the unedited design, to tell which harm an edit adds.
///
/// It compares fault by fault: that a duplicated request has always paid twice is no excuse for a retry that does.
final class HarmBaseline {
  struct Addition {
    let harm: Harm
    /// The first run of the edited design that has it.
    let run: RunSpecification
  }

  /// Describes a fault more or less exactly.
  private enum Key: Hashable {
    case exact(NamedFault.Site?, Cause?, same: [String]?, starts: [String]?)
    case site(NamedFault.Site?)
    case target(keyword: FaultKeyword?, String?)
    case kind(FaultKeyword?)
  }

  private let reruns: Reruns
  private let pace: () -> Pace
  private let hasDraws: Bool
  /// False where speed matters more than telling two similar faults apart.
  var repeatsRuns = true
  private let search: () -> [RunHarms]?
  /// Lazy, because most edits do no harm at all.
  private lazy var runs = search() ?? []
  /// For lookup only.
  private lazy var known = Self.failures(in: runs)
  private lazy var knownWithoutRaces = Self.failures(in: runs.filter { !$0.run.hasHold })
  private lazy var inRaces = runs.filter(\.run.hasHold).flatMap(\.harms).map(\.failure).withoutRepeats

  /// - Parameters:
  ///   - pace: asked during replays. Discard the answers once it has stopped one.
  ///   - search: of the unedited design; nil if it was cut, and every harm then counts as new.
  init(_ reruns: Reruns, pace: @escaping () -> Pace, search: @escaping () -> [RunHarms]?) {
    let graph = reruns.graph
    self.reruns = reruns
    self.pace = pace
    self.search = search
    hasDraws =
      graph.nodes.contains { $0.failureShare > 0 }
      || graph.steps.contains(where: \.verb.isDecision)
  }

  /// The harms that the same fault does not do to the unedited design, each once.
  func additions(in runs: [RunHarms], where counts: (Harm) -> Bool) -> [Addition] {
    var found: [Addition] = []
    for run in runs {
      for harm in run.harms where counts(harm) && !found.contains(where: { $0.harm.failure == harm.failure }) {
        // A failure that the check still reports has hundreds of runs, whose timing any edit shifts. And after an edit
        // the same draws can lead to other branches, where other work is left undone.
        let isComparable = !harm.breaksExpectation && (harm.hasFixedSubject || !hasDraws)
        let before =
          (isComparable && repeatsRuns ? rerun(run.run) : nil) ?? similar(to: run.run, for: harm)
        if !before.contains(where: harm.isNoWorse) { found.append(Addition(harm: harm, run: run.run)) }
      }
    }
    return found
  }

  private func rerun(_ run: RunSpecification) -> [FailureID]? {
    run.hasHold ? nil : reruns.damage(of: run, pace: pace)?.harms
  }

  /// What the search of the unedited design has seen under the faults most like that of a run.
  ///
  /// A fault at another target excuses only a harm with the same subject.
  private func similar(to run: RunSpecification, for harm: Harm) -> [FailureID] {
    // A rare order is no excuse for the usual one, unless the check reports the failure anyway.
    let known = run.hasHold || harm.breaksExpectation ? known : knownWithoutRaces
    // A search reorders only one of the faults that lead to the same race, and an edit can change which.
    let races = run.hasHold && !run.faults.withoutHolds.isEmpty ? inRaces : []
    guard let key = Self.keys(of: run).first(where: { known[$0] != nil }) else { return races }
    let failures = known[key] ?? []
    guard case .kind = key else { return failures + races }
    return failures.filter { $0.subject == harm.failure.subject } + races
  }

  private static func failures(in runs: [RunHarms]) -> [Key: [FailureID]] {
    runs.reduce(into: [:]) { known, run in
      for key in keys(of: run.run) {
        known[key] = (known[key, default: []] + run.harms.map(\.failure)).withoutRepeats
      }
    }
  }

  private static func keys(of run: RunSpecification) -> [Key] {
    let fault = run.faults.withoutHolds.first
    return [
      .exact(fault?.site, fault?.cause, same: run.same, starts: run.starts), .site(fault?.site),
      .target(keyword: fault?.keyword, fault?.names.first),
      .kind(fault?.keyword),
    ]
  }
}

extension Harm {
  fileprivate func isNoWorse(than old: FailureID) -> Bool {
    hasFixedSubject ? failure == old : old.code == .lost || old.code == failure.code
  }
}

extension RunSpecification {
  fileprivate var hasHold: Bool { faults.contains(where: \.isHold) }
}
