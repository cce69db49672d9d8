public import ClusterModel
public import GraphNodes
public import LogContract
import MachineContract

// The cluster of a log alone has nothing but replicas, so its machines and envelopes are numbered as on the bench.

extension Action<LabMachine> {
  public init(_ action: Action<Replica>) { self = action.map(timer: { .replica($0) }, operation: { .log($0) }) }

  public var onBench: Action<Replica> {
    map {
      if case .replica(let timer) = $0 { timer } else { preconditionFailure("a log alone has only replicas") }
    } operation: {
      if case .log(let operation) = $0 { operation } else { preconditionFailure("a log alone has only replicas") }
    }
  }
}

extension Action {
  fileprivate func map<Other>(timer: (M.Timer) -> Other.Timer, operation: (M.Operation) -> Other.Operation)
    -> Action<Other>
  {
    switch self {
    case .deliver(let id): .deliver(id)
    case .drop(let id): .drop(id)
    case .duplicate(let id): .duplicate(id)
    case .fire(let machine, let own): .fire(machine, timer(own))
    case .choose(let machine, let token, let option): .choose(machine, timer(token), option: option)
    case .completeWrite(let machine): .completeWrite(machine)
    case .crash(let machine, let fate): .crash(machine, fate)
    case .restart(let machine): .restart(machine)
    case .pause(let machine): .pause(machine)
    case .resume(let machine): .resume(machine)
    case .refuse(let machine): .refuse(machine)
    case .accept(let machine): .accept(machine)
    case .sever(let from, let to): .sever(from: from, to: to)
    case .heal(let from, let to): .heal(from: from, to: to)
    case .invoke(let machine, let own): .invoke(machine, operation(own))
    }
  }
}
