import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

/// Thins out the faults of work that a run without faults does again and again: a retry, a redelivery, a firing.
///
/// A long series of the same fault in the same work keeps its first two members, its last one, and those just before
/// and after anything that happens for the first time.
enum EqualAttempts {
  /// A series of up to this length is cheap enough to be tried in full.
  private static let longestKept = 8

  /// - Parameter firstAccesses: as `ExecutionPath.firstAccesses`.
  static func representatives(of sites: [FaultSite], firstAccesses: [Int]) -> [FaultSite] {
    let series = sites.indices.filter { !sites[$0].isFromStart }.grouped { Key(sites[$0]) }
    let novelties = (series.map { sites[$0[0]].action } + firstAccesses).withoutRepeats
    var omitted: Set<Int> = []
    for members in series where members.count > longestKept {
      for position in 2..<members.count - 1 {
        let (previous, next) = (sites[members[position - 1]].action, sites[members[position + 1]].action)
        if !novelties.contains(where: { previous < $0 && $0 < next }) { omitted.insert(members[position]) }
      }
    }
    return sites.indices.filter { !omitted.contains($0) }.map { sites[$0] }
  }

  private struct Key: Hashable {
    private let kind: FaultKind
    /// Nil for an instant.
    private let point: FaultPoint?
    private let instance: Int?
    private let message: MessageKind?
    private let step: StepID?
    private var trigger: RootNumber?
    private var path: UInt64?

    init(_ site: FaultSite) {
      let fault = site.offer.fault
      kind = fault.kind
      point = if case .at = fault.point { nil } else { fault.point }
      instance = fault.instance
      message = site.message
      step = site.occasion?.step
      guard let work = site.occasion?.work else { return }
      if case .tick(let handler, _) = RootNumber(work.root) {
        trigger = .tick(handler, 1)
      } else {
        trigger = RootNumber(work.root)
        path = work.path
      }
    }
  }
}
