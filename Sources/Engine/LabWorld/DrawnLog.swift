public import ClusterModel
public import GraphNodes
import IdealLog
import LogContract
import LogDescriptors
public import LogPictures
import LogViews
import MachineContract
import Primitives
import ProgressGraph

extension Cluster where M == LabMachine {
  /// A log of the graph as people look at it.
  ///
  /// - Parameters:
  ///   - committed: what its machines have called committed so far.
  ///   - word: what a cell says of a record.
  public func picture(
    of log: Deployment.LogPlacement, committed: CommittedHistory, word: @escaping (Record) -> String
  ) -> LogPicture {
    func snapshot<Log: LogDescriptor>(_: Log.Type) -> LogPicture {
      let replicas: Cluster<Replica> = part(log.replicas) { machine, store in
        guard case .replica(let replica) = machine, case .replica(let store) = store else { mistaken() }
        return (replica, store)
      }
      return Log(log).snapshot(of: ClusterView(replicas), committed: committed) { word($0[as: Record.self]) }
    }
    if let descriptor = log.runs.descriptor { return snapshot(descriptor) }
    let ideal: Cluster<IdealMachine<Record>> = part(log.replicas) { machine, store in
      guard case .ideal(let machine) = machine, case .ideal(let store) = store else { mistaken() }
      return (machine.wrappedValue, store)
    }
    return IdealPicture(log.replicas[0], of: ideal, word: word).picture()
  }
}

/// For a machine of another kind than its log asks for.
private func mistaken() -> Never { preconditionFailure("a log is laid out on machines of its protocol") }
