public import ClusterModel
public import GraphNodes
import IdealLog
public import LogContract
import LogDescriptors
import MachineContract
public import Primitives
public import ProgressGraph

extension Cluster where M == LabMachine {
  /// The machines of a deployment, settled: every log has somebody who orders, and nothing to repair.
  public init(_ deployment: Deployment) {
    var machines: [(machine: LabMachine, store: LabStore)] = deployment.graph.nodeIDs.map {
      (LabMachine(NodeMachine($0, in: deployment)), .node(NodeStore()))
    }
    for channel in deployment.graph.channelIDs
    where deployment.graph[channel].kind != .table && deployment.brokers[channel.index] != nil {
      machines.append((LabMachine(BrokerMachine(channel, in: deployment)), .broker))
    }
    for node in deployment.graph.nodeIDs {
      for instance in 1..<deployment.machines(of: node).count {
        machines.append((LabMachine(NodeMachine(node, instance: instance, in: deployment)), .node(NodeStore())))
      }
    }
    for placement in deployment.placements { machines += LabMachine.group(of: placement) }
    if deployment.database != nil { machines.append((LabMachine(DatabaseMachine(in: deployment)), .node(NodeStore()))) }
    let sharers = deployment.database.map { deployment.sharedRows.users + [$0] } ?? []
    self.init(machines, services: deployment.graph.nodeIDs.map(deployment.machines), sharers: sharers)
  }
}

extension LabMachine {
  fileprivate static func group(of placement: Deployment.LogPlacement) -> [(machine: LabMachine, store: LabStore)] {
    let log = placement.specification
    if let alone = log.alone { return alone.start.replicas().map { (.replica($0.machine), .replica($0.store)) } }
    guard let descriptor = log.protocol.descriptor else {
      return [(LabMachine(IdealMachine(latency: log.duration("latency") ?? .milliseconds(2))), .ideal(IdealStore()))]
    }
    let group = descriptor.init(placement).replicas()
    precondition(group.count == placement.replicas.count, "a log is laid out on the machines that its protocol has")
    return group.map { (.replica($0.machine), .replica($0.store)) }
  }

  /// How long the machines of a log may take to get it going again after a crash, when everybody is back or, where that
  /// is enough, without whoever is not.
  public static func settlingTime(of log: LogSpecification) -> SimDuration {
    (log.protocol.descriptor?.settlingTime ?? .zero) + (log.underlying.map(settlingTime) ?? .zero)
  }

  /// Tells the writes that may wait for the next sync of a log.
  public static func deferredWrites(of log: LogSpecification) -> @Sendable (LabWrite) -> Bool {
    let descriptor = log.protocol.descriptor
    return { if case .replica(let write) = $0 { descriptor?.isDeferred(erased: write) ?? false } else { false } }
  }
}

extension LogSpecification {
  /// The knobs that a file has set to something else than their sound value, as `persist_vote=false`.
  public var weakenedKnobs: [String] {
    alone?.weakened ?? (weakened.isEmpty ? [] : `protocol`.descriptor?.knobs(weakenedBy: self) ?? [])
  }
}

extension LogDescriptor {
  init(_ placement: Deployment.LogPlacement) {
    self.init(Configuration(placement.specification), first: placement.replicas[0])
  }

  fileprivate static func knobs(weakenedBy specification: LogSpecification) -> [String] {
    let configuration = Configuration(specification)
    return Configuration.knobs.compactMap { knob in
      let value = knob.value(in: configuration)
      let isAsked = specification.weakened.contains { $0.key == knob.name }
      return isAsked && value != knob.values.first ? "\(knob.name)=\(value)" : nil
    }
  }
}

extension LogConfiguration {
  /// As a file asks for it; what it does not say is the protocol's default, or gives way to a smaller group.
  public init(_ specification: LogSpecification) {
    self.init()
    for (key, value) in specification.sizes { set(key, to: String(value)) }
    if specification.syncInterval != nil || specification.word("sync") != nil {
      set("fsync", to: String(specification.syncInterval == nil))
    }
    for entry in specification.settings + specification.weakened where !LogSpecification.diskKeys.contains(entry.key) {
      if case .duration(let length) = entry.value {
        set(entry.key, to: TypedDuration.spelling(of: length.microseconds))
      } else {
        set(entry.key, to: entry.value.text)
      }
    }
    precondition(impossibility == nil, "a file was read that asks for a log without \(impossibility ?? "")")
  }

  private mutating func set(_ name: String, to value: String) {
    guard let knob = (Self.settings + Self.knobs).first(where: { $0.name == name }), knob.set(value, in: &self) else {
      preconditionFailure("a file was read that asks for `\(name): \(value)`, which no such log takes")
    }
  }
}
