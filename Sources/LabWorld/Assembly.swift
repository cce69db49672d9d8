import BookKeeperLog
public import ClusterModel
public import GraphNodes
import IdealLog
import KafkaLog
public import LogContract
import MachineContract
import MultiPaxosLog
public import Primitives
public import ProgressGraph
import RaftLog
import VirtualLog

extension Cluster where M == LabMachine {
  /// The machines of a deployment, settled: every log has somebody who orders, and nothing to repair.
  public init(_ deployment: Deployment) {
    var machines: [(machine: LabMachine, store: LabStore)] = deployment.graph.nodeIDs.map {
      (.node(NodeMachine($0, in: deployment)), .node(NodeStore()))
    }
    for channel in deployment.graph.channelIDs where deployment.graph[channel].kind != .table {
      machines.append((.broker(BrokerMachine(channel, in: deployment)), .broker))
    }
    for node in deployment.graph.nodeIDs {
      for instance in 1..<deployment.machines(of: node).count {
        machines.append((.node(NodeMachine(node, instance: instance, in: deployment)), .node(NodeStore())))
      }
    }
    for placement in deployment.placements { machines += LabMachine.group(of: placement) }
    self.init(machines, services: deployment.graph.nodeIDs.map(deployment.machines))
  }
}

extension LabMachine {
  fileprivate static func group(of placement: Deployment.LogPlacement) -> [(machine: LabMachine, store: LabStore)] {
    let (log, first) = (placement.specification, placement.replicas[0])
    let group =
      switch log.protocol {
      case .ideal: ideal(latency: log.duration("latency") ?? .milliseconds(2))
      case .raft: raft(startingAt: first, RaftConfiguration(log))
      case .multipaxos: multipaxos(startingAt: first, MultiPaxosConfiguration(log))
      case .kafka: kafka(startingAt: first, KafkaConfiguration(log))
      case .bookkeeper: bookkeeper(startingAt: first, BookKeeperConfiguration(log))
      case .virtualLog: virtualLog(startingAt: first, VirtualLogConfiguration(log))
      }
    precondition(group.count == placement.replicas.count, "a log is laid out on the machines that its protocol has")
    return group
  }

  /// How long the machines of a log may take to get it going again after a crash, when everybody is back or, where that
  /// is enough, without whoever is not.
  public static func settlingTime(of log: LogSpecification) -> SimDuration {
    switch log.protocol {
    case .ideal: .zero
    // An election time-out, at most 300 ms.
    case .raft: .milliseconds(500)
    // Three stages of a compute's start, each of which may have to be asked for again after a second.
    case .multipaxos: .seconds(4)
    // A broker's session, 9 s, and the heartbeat with which it is noticed.
    case .kafka: .seconds(15)
    // A session, 400 ms, and the repeats of a takeover or two audits of auto-recovery.
    case .bookkeeper: .seconds(2)
    // A loglet that does not answer is replaced after half a second; what it is a part of has to be back for that.
    case .virtualLog: .seconds(2) + (log.underlying.map { settlingTime(of: $0) } ?? .zero)
    }
  }

  private static func ideal(latency: SimDuration) -> [(machine: LabMachine, store: LabStore)] {
    [(.ideal(IdealMachine(latency: latency)), .ideal(IdealStore()))]
  }
}

extension LogSpecification {
  /// The knobs that a file has set to something else than their sound value, as `persist_vote=false`.
  public var weakenedKnobs: [String] {
    switch `protocol` {
    case .ideal: []
    case .raft: RaftConfiguration(self).weakened(by: self)
    case .multipaxos: MultiPaxosConfiguration(self).weakened(by: self)
    case .kafka: KafkaConfiguration(self).weakened(by: self)
    case .bookkeeper: BookKeeperConfiguration(self).weakened(by: self)
    case .virtualLog: VirtualLogConfiguration(self).weakened(by: self)
    }
  }
}

extension LogConfiguration {
  fileprivate func weakened(by specification: LogSpecification) -> [String] {
    Self.knobs.compactMap { knob in
      let value = knob.value(in: self)
      let isAsked = specification.weakened.contains { $0.key == knob.name }
      return isAsked && value != knob.values.first ? "\(knob.name)=\(value)" : nil
    }
  }

  /// As a file asks for it; what it does not say is the protocol's default, or gives way to a smaller group.
  public init(_ specification: LogSpecification) {
    self.init()
    for (key, value) in specification.sizes { set(key, to: String(value)) }
    for entry in specification.settings + specification.weakened { set(entry.key, to: entry.value.text) }
    precondition(impossibility == nil, "a file was read that asks for a log without \(impossibility ?? "")")
  }

  private mutating func set(_ name: String, to value: String) {
    guard let knob = (Self.settings + Self.knobs).first(where: { $0.name == name }), knob.set(value, in: &self) else {
      preconditionFailure("a file was read that asks for `\(name): \(value)`, which no such log takes")
    }
  }
}
