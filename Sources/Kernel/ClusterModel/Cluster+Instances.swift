import MachineContract
public import Primitives

/// The load balancer in front of a service's instances. It learns without delay which of them are available.
extension Cluster {
  /// All instances of the machine's service, the machine included; empty for a standalone machine.
  public func instances(of machine: MachineID) -> [MachineID] { services.isEmpty ? [] : services[machine.index] }

  /// The service instance that the load balancer picks for external work addressed to `machine`.
  public func instanceForWork(at machine: MachineID) -> MachineID {
    guard !services.isEmpty else { return machine }
    let available = instances(of: machine).filter { isAvailable($0, to: machine) }
    return balance(nil, among: available) ?? machine
  }

  func route(_ message: M.Message, from sender: MachineID, to machine: MachineID) -> MachineID {
    let (all, routing) = (instances(of: machine), M.routing(of: message))
    guard all.first == machine, routing != .direct else { return machine }
    if let owner = all.first(where: { self[$0].status == .up && self[$0].machine.claim(on: message) == .owner }) {
      return owner
    }
    if routing == .toOwner { return machine }
    if routing == .pinned, let crashed = all.first(where: { self[$0].status == .crashed }) { return crashed }
    return balance(message, among: all.filter { isAvailable($0, to: sender) }) ?? machine
  }

  func isAvailable(_ machine: MachineID, to sender: MachineID) -> Bool {
    self[machine].isRunning && !self[machine].isRefusing && !isSevered(from: sender, to: machine)
  }

  /// Picks a message's receiver: a preferred instance, else the first with spare capacity, else the least loaded. Work
  /// in flight counts as load.
  private func balance(_ message: M.Message?, among available: [MachineID]) -> MachineID? {
    guard available.count > 1 else { return available.first }
    let ranks = available.map { machine -> (Int, Int) in
      switch self[machine].machine.claim(on: message) {
      case .owner: (0, 0)
      case .preferred(let rank): (1, rank)
      case .load(let load, let capacity): (2, max(-1, load + coming[machine.index] - capacity))
      }
    }
    return zip(available, ranks).min { $0.1 < $1.1 }?.0
  }
}
