package import ClusterModel
package import GraphNodes

/// `start` and `apply` for the targets above, which would otherwise run the generic kernel or compile their own copy.
extension Cluster<LabMachine> {
  @inline(never)
  package mutating func startMachines(into scratch: inout Scratch) { start(into: &scratch) }

  @inline(never)
  package mutating func execute(_ action: Action<LabMachine>, into scratch: inout Scratch) -> Bool {
    apply(action, into: &scratch)
  }
}
