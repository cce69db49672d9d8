import CouplingAnalysis
import Primitives
import ProgressGraph

/// The coupling of one node before and after edits.
struct CouplingChange: Sendable {
  let node: String
  /// How many other nodes must be up for it to reply.
  let needed: (was: Int, now: Int)
  let availability: (was: Double, now: Double)

  /// Takes the least available entry point. If the edits leave it alone, takes the affected node that needs the most.
  /// Nil if the designs have no node in common.
  init?(from old: Graph, to new: Graph) {
    let (was, now) = (CouplingReport(old), CouplingReport(new))
    let pairs = old.nodeIDs.compactMap { id in new.node(named: old[id].name).map { (old: id.index, new: $0.index) } }
    let changed = pairs.filter { was.coupling.sizes[$0.old] != now.coupling.sizes[$0.new] }
    let candidates = changed.isEmpty ? pairs : changed
    let weakest = candidates.first { $0.old == was.availability.weakest?.index }
    guard let pair = weakest ?? candidates.max(by: { was.coupling.sizes[$0.old] < was.coupling.sizes[$1.old] }) else {
      return nil
    }
    node = old.nodes[pair.old].name
    needed = (was.coupling.sizes[pair.old], now.coupling.sizes[pair.new])
    availability = (was.availability.shares[pair.old], now.availability.shares[pair.new])
  }
}
