public import MachineContract
public import Primitives

extension Cluster {
  /// Some machines of one kind as a cluster of their own, to be looked at: what they are, what their disks hold, and
  /// whether they run. Messages, timers and links stay behind, so it is not to be gone on from.
  ///
  /// Each machine keeps its number. Numbers before the first, where others stand, show that first one again.
  ///
  /// - Parameters:
  ///   - machines: in order and without a gap; at least one.
  ///   - kind: a machine and its disk as what they are.
  public func part<Part: Machine>(
    _ machines: [MachineID], as kind: (M, M.Store) -> (machine: Part, store: Part.Store)
  ) -> Cluster<Part> {
    let slots = machines.map { machine in
      let (whole, part) = (self[machine], kind(self[machine].machine, self[machine].store))
      var slot = Slot<Part>(machine: part.machine, store: part.store)
      slot.status = whole.status == .up ? .up : .crashed
      slot.isPaused = whole.isPaused
      slot.isRefusing = whole.isRefusing
      return slot
    }
    precondition(machines.last?.index == machines[0].index + machines.count - 1, "a part has no gap")
    var part = Cluster<Part>(slots: slots)
    part.slots.repeatFirst(times: machines[0].index)
    return part
  }
}
