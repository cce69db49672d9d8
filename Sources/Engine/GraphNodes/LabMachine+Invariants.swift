import Primitives

extension LabMachine {
  public var brokenInvariant: String? { node?.brokenInvariant ?? broker?.brokenInvariant }
}

extension NodeMachine {
  fileprivate var brokenInvariant: String? {
    guard units.isConsistent else { return "the unit table agrees with its units" }
    guard units.slotCount <= capacity else { return "a node works on no more units than its capacity" }
    guard !units.contains(where: { ($0.phase == .joining) != ($0.fork != nil) }) else {
      return "a unit has a fork exactly while it is joining"
    }
    let isAwaited = { (strand: Unit.Strand) in self.units.handle(of: strand.parent) != nil }
    guard units.all.compactMap({ $0.strand }).allSatisfy({ $0.isDetached || isAwaited($0) }) else {
      return "a strand is detached, or its parent exists"
    }
    return workers.isConsistent ? nil : "no work waits for an idle worker"
  }
}

extension BrokerMachine {
  fileprivate var brokenInvariant: String? {
    guard lanes.allSatisfy({ zip($0.entries, $0.entries.dropFirst()).allSatisfy { $0.offset < $1.offset } }) else {
      return "the records of a lane are in offset order"
    }
    guard lanes.allSatisfy({ $0.entries.allSatisfy { known.contains($0.message.id) } }) else {
      return "each record of a lane is in the log"
    }
    return prefetching == nil ? nil : "`prefetching` lasts for one step"
  }
}
