import MachineContract
import Primitives
import ProgressGraph

/// The paths that the work of stream jobs had taken before its attempts since the last checkpoint.
///
/// `WorkRecord` merges all attempts. A replay can meet other states than the attempt that was rewound, and the
/// branches of that one must neither owe nor excuse anything (Tests/Engine/OutcomeTests/README.md#rows-in-a-node).
struct UncommittedPaths: Sendable {
  struct Path: Sendable {
    let begun: IdentifierSet<StepID>
    let recognised: [StepID]
    let outdated: [StepID]
    let forks: [Fork]

    init(of work: WorkRecord) {
      begun = work.begun
      recognised = work.rare.recognised
      outdated = work.rare.outdated
      forks = work.rare.forks
    }

    /// - Parameter lasting: the steps that have acted outside the job, and those around them.
    func restore(_ work: inout WorkRecord, keeping lasting: [StepID]) {
      work.begun = IdentifierSet(begun.elements + lasting)
      work.rare.recognised = recognised
      work.rare.outdated = outdated
      work.rare.forks = forks
    }
  }

  private struct Entry: Sendable {
    let node: NodeID
    let path: Path
    var isRewound = false
  }

  static let empty = Boxed(wrappedValue: UncommittedPaths())

  /// By position in `WorkLedger.works`.
  private var entries = LookupTable<UInt64, Entry>()

  /// - Returns: the path to go back to, if the earlier attempts were rewound.
  mutating func beginAttempt(of work: Int, in node: NodeID, after path: Path) -> Path? {
    entries.update(UInt64(work), default: Entry(node: node, path: path)) { entry in
      exchange(&entry.isRewound, with: false) ? entry.path : nil
    }
  }

  mutating func commit(_ work: Int) { _ = entries.removeValue(forKey: UInt64(work)) }

  mutating func rewind(_ node: NodeID) {
    for work in entries.keys where entries[work]?.node == node { entries[work]?.isRewound = true }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    guard !entries.isEmpty else { return }
    for work in entries.keys.sorted() {
      guard let entry = entries[work] else { continue }
      fingerprinter.feed(work)
      fingerprinter.feed(entry.isRewound)
      entry.path.begun.feed(into: &fingerprinter)
      fingerprinter.feed(entry.path.recognised)
      fingerprinter.feed(entry.path.outdated)
      for fork in entry.path.forks { fingerprinter.feed(fork) }
    }
  }
}
