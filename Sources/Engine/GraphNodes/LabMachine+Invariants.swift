import Primitives

extension LabMachine {
  public var brokenInvariant: String? { node?.brokenInvariant ?? broker?.brokenInvariant }
}

extension NodeMachine {
  fileprivate var brokenInvariant: String? {
    guard units.isConsistent else { return "the unit table agrees with its units" }
    guard units.count - strandCount <= capacity else { return "a node works on no more units than its capacity" }
    let isAwaited = { (strand: Unit.Strand) in self.position(of: strand.parent) != nil }
    guard units.compactMap({ $0.strand }).allSatisfy({ $0.isDetached || isAwaited($0) }) else {
      return "a strand is detached, or its parent exists"
    }
    return intake.runnable.isEmpty || intake.working == deployment.places(of: id)
      ? nil : "no work waits for an idle worker"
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
