import ClusterModel
import KafkaLog
import LabTesting
import LogBench
import LogContract
import LogTesting
import MachineContract
import Primitives
import Quorums

typealias Kafka = KafkaMachine
typealias Broker = KafkaBroker
typealias Knobs = [(String, String)]

/// A partition's machines in a cluster of their own, with its laws judged after every action. Brokers are counted from
/// 1.
struct KafkaScript {
  private(set) var cluster: Cluster<Kafka>
  private(set) var laws: KafkaLaws
  /// Every law that was broken so far, once each.
  private(set) var broken: [String] = []
  /// What the last action broke of the protocol's own laws.
  private(set) var brokenNow: [String] = []
  private(set) var acknowledged: [(request: UInt64, index: UInt64, entry: UInt64)] = []
  private(set) var rejected: [UInt64] = []
  private(set) var reads: [(request: UInt64, tail: UInt64)] = []
  private(set) var elections = 0
  /// What consumers were given, by index.
  private(set) var consumed: [UInt64] = []
  /// By index, what was first said to be there.
  private var agreed: [UInt64: UInt64] = [:]
  /// By request, the highest index acknowledged before the read was asked for.
  private var needed: [UInt64: UInt64] = [:]
  private var scratch = Cluster<Kafka>.Scratch()
  let bench: KafkaBench

  init(_ knobs: Knobs = [], spares: Int = 0) {
    bench = KafkaBench(Self.configuration(knobs), clients: 1, spares: spares)
    cluster = Cluster(bench.machines())
    laws = bench.laws()
    cluster.start(into: &scratch)
    takeInEvents()
  }

  static func configuration(_ knobs: Knobs) -> KafkaConfiguration {
    var configuration = KafkaConfiguration()
    for (name, value) in knobs {
      let known = KafkaConfiguration.settings + KafkaConfiguration.knobs
      guard let knob = known.first(where: { $0.name == name }), knob.set(value, in: &configuration) else {
        preconditionFailure("a knob of the test is unknown: \(name)=\(value)")
      }
    }
    return configuration
  }

  // MARK: Machines

  var brokerCount: Int { cluster.slots.count - 1 }
  var controllerID: MachineID { MachineID(brokerCount) }
  func id(_ broker: Int) -> MachineID { broker == 0 ? controllerID : MachineID(broker - 1) }

  subscript(_ broker: Int) -> Broker {
    guard case .broker(let machine) = cluster[id(broker)].machine else { preconditionFailure("a broker") }
    return machine
  }

  var controller: KafkaController {
    guard case .controller(let machine) = cluster[controllerID].machine else { preconditionFailure("the controller") }
    return machine
  }

  /// As the controller has it.
  var partition: KafkaPartition { controller.image.partition }
  var leader: Int? { partition.leader.map { $0.index + 1 } }
  var isr: [Int] { (1...brokerCount).filter { partition.isr.contains($0 - 1) } }
  var elr: [Int] { (1...brokerCount).filter { partition.elr.contains($0 - 1) } }
  var lastKnownELR: [Int] { (1...brokerCount).filter { partition.lastKnownELR.contains($0 - 1) } }
  func leads(_ broker: Int) -> Bool { self[broker].leadership != nil }

  /// A replica's records, as one word.
  func log(_ broker: Int) -> String {
    let log = self[broker].log
    return log.records(from: 0, limit: .max).map { "\($0.payload)" }.joined()
  }

  // MARK: Actions

  @discardableResult
  mutating func apply(_ action: Action<Kafka>) -> Bool {
    if case .invoke(_, .read(let request, _)) = action { needed[request] = acknowledged.map(\.index).max() ?? 0 }
    let happened = cluster.apply(action, into: &scratch)
    takeInEvents()
    return happened
  }

  private mutating func takeInEvents() {
    for event in scratch.events {
      guard case .observed(_, .log(let observation)) = event else { continue }
      take(observation)
    }
    brokenNow = laws.judge(scratch.events.erased(), cluster.view).map(\.id)
    brokenNow.forEach { note($0) }
    for ack in acknowledged where !laws.stands(ack.entry, at: ack.index, in: cluster.view) { note("C1") }
  }

  private mutating func take(_ observation: LogObservation) {
    switch observation {
    case .acknowledged(let request, let index, let entry):
      acknowledged.append((request, index, entry))
      say(entry, at: index)
    case .committed(let index, _, let entry): say(entry, at: index)
    case .read(let index, let entry):
      consumed.append(index)
      say(entry, at: index)
    case .readAnswered(let request, let tail):
      reads.append((request, tail))
      if tail < needed[request] ?? 0 { note("C6") }
    case .rejected(let request): rejected.append(request)
    case .becameLeader: elections += 1
    case .voted, .adoptedEpoch, .appended, .truncated, .sealed: break
    }
  }

  private mutating func say(_ entry: UInt64, at index: UInt64) {
    if agreed[index, default: entry] != entry { note("C2") }
    agreed[index] = agreed[index] ?? entry
  }

  private mutating func note(_ law: String) { if !broken.contains(law) { broken.append(law) } }
}

// MARK: - Steps that a script takes

extension KafkaScript {
  /// Delivers, oldest first, until nothing moves between these brokers; 0 stands for the controller. No timer fires,
  /// and nothing becomes durable.
  mutating func settle(_ machines: Int...) {
    let part = machines.isEmpty ? Array(0...brokerCount) : machines
    let ids = part.map { id($0) }
    while let next = flight.first(where: { ids.contains($0.from) && ids.contains($0.to) && !cluster[$0.to].isPaused }) {
      apply(.deliver(next.id))
    }
  }

  /// Oldest first.
  var flight: [Envelope<Kafka>] { cluster.inFlight.sorted { $0.id.serial < $1.id.serial } }

  /// Delivers the oldest message between two machines, of a kind if one is named.
  mutating func deliver(_ from: Int, _ to: Int, _ kind: String = "") {
    let found = flight.first {
      $0.from == id(from) && $0.to == id(to) && bench.words(for: $0.message).hasPrefix(kind)
    }
    guard let found else { preconditionFailure("no \(kind) is in flight from \(from) to \(to)") }
    apply(.deliver(found.id))
  }

  /// Drops everything in flight between two machines, in both directions.
  mutating func lose(_ left: Int, _ right: Int) {
    for envelope in flight where [envelope.from, envelope.to] == [id(left), id(right)]
      || [envelope.to, envelope.from] == [id(left), id(right)]
    {
      apply(.drop(envelope.id))
    }
  }

  mutating func append(_ number: UInt8, at broker: Int) {
    apply(.invoke(id(broker), .append(request: UInt64(number), BenchPayload(number))))
  }

  mutating func read(_ request: UInt64, at broker: Int) { apply(.invoke(id(broker), .read(request: request, from: 1))) }

  mutating func fence(_ broker: Int) { fire(0, .session(id(broker))) }

  mutating func fire(_ machine: Int, _ timer: KafkaTimer) { apply(.fire(id(machine), timer)) }

  mutating func sync(_ machines: Int...) {
    for machine in machines {
      for _ in cluster[id(machine)].pendingWrites { apply(.completeWrite(id(machine))) }
    }
  }

  mutating func crash(_ machine: Int, _ fate: CrashFate = .losePending) { apply(.crash(id(machine), fate)) }

  mutating func restart(_ machine: Int) { apply(.restart(id(machine))) }

  mutating func cut(_ left: Int, _ right: Int) {
    apply(.sever(from: id(left), to: id(right)))
    apply(.sever(from: id(right), to: id(left)))
  }

  mutating func mend() { for link in cluster.severedLinks { apply(.heal(from: link.from, to: link.to)) } }

  /// Two periods without news: whoever lags is found out.
  mutating func lag(_ leader: Int) {
    fire(leader, .lag)
    fire(leader, .lag)
  }
}
