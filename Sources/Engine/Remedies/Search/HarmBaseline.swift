import Primitives
import ProgressGraph
import Results

/// What each single fault does to the unedited design, to tell which harm an edit adds.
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
    case exact(NamedFault.Site?, Cause?)
    case site(NamedFault.Site?)
    case target(keyword: String?, String?)
    case kind(String?)
  }

  private let search: () -> [RunHarms]?
  /// Lazy, because most edits do no harm at all. For lookup only.
  private lazy var known: [Key: Set<Harm>] = (search() ?? []).reduce(into: [:]) { known, run in
    for key in Self.keys(of: run.run) { known[key, default: []].formUnion(run.harms) }
  }

  /// - Parameter search: of the unedited design; nil if it was cut, and every harm then counts as new.
  init(search: @escaping () -> [RunHarms]?) { self.search = search }

  /// The harms that the same fault does not do to the unedited design, each once.
  func additions(in runs: [RunHarms], where counts: (Harm) -> Bool) -> [Addition] {
    var found: [Addition] = []
    for run in runs {
      for harm in run.harms where counts(harm) && !found.contains(where: { $0.harm.failure == harm.failure }) {
        // An edit adds steps and queues, whose faults are compared with the most similar ones.
        let before = Self.keys(of: run.run).compactMap { known[$0] }.first ?? []
        if !before.contains(where: harm.isNoWorse) { found.append(Addition(harm: harm, run: run.run)) }
      }
    }
    return found
  }

  private static func keys(of run: RunSpecification) -> [Key] {
    let fault = run.faults.withoutHolds.first
    return [
      .exact(fault?.site, fault?.cause), .site(fault?.site), .target(keyword: fault?.keyword, fault?.names.first),
      .kind(fault?.keyword),
    ]
  }
}

extension Harm {
  /// An edit can move the place at which work ends, so only the subjects of repeats are compared.
  fileprivate func isNoWorse(than old: Harm) -> Bool {
    failure.code == .dup ? failure == old.failure : old.failure.code == .lost || old.failure.code == failure.code
  }
}
