import ClusterModel
import LogBench
import LogContract
import LogTesting
import MachineContract
import MultiPaxosLog
import Primitives
import Quorums

typealias MultiPaxos = MultiPaxosMachine
typealias Knobs = [(String, String)]

/// A timeline on the bench as a test drives it, with its laws judged after every action. Safekeepers are called A, B, C
/// and computes P1, P2, P3.
struct MultiPaxosStage {
  let bench: MultiPaxosBench
  private(set) var cluster: Cluster<MultiPaxos>
  private(set) var laws: MultiPaxosLaws
  private(set) var violations: [LawViolation] = []
  private(set) var observations: [LogObservation] = []
  private var common = CommonLaws()
  private var scratch = Cluster<MultiPaxos>.Scratch()

  /// - Parameters:
  ///   - knobs: settings and weakenings.
  ///   - isEmpty: whether nobody is elected yet; else P1 is, in term 1.
  init(_ knobs: Knobs = [], computes: Int = 4, spares: Int = 0, isEmpty: Bool = false) {
    let bench = MultiPaxosBench(Self.configuration(knobs), clients: computes - 1, spares: spares)
    self.init(bench: bench, isEmpty ? MultiPaxos.emptyGroup(bench.group) : bench.machines())
  }

  init(bench: MultiPaxosBench) { self.init(bench: bench, bench.machines()) }

  private init(bench: MultiPaxosBench, _ machines: [(machine: MultiPaxos, store: MultiPaxos.Store)]) {
    self.bench = bench
    cluster = Cluster(machines)
    laws = bench.laws()
    cluster.start(into: &scratch)
    judge()
  }

  static func configuration(_ knobs: Knobs) -> MultiPaxosConfiguration {
    var configuration = MultiPaxosConfiguration()
    for (name, value) in knobs {
      let all = MultiPaxosConfiguration.settings + MultiPaxosConfiguration.knobs
      guard let knob = all.first(where: { $0.name == name }), knob.set(value, in: &configuration) else {
        preconditionFailure("no knob \(name) takes \(value)")
      }
    }
    return configuration
  }

  @discardableResult
  mutating func apply(_ action: Action<MultiPaxos>) -> Bool {
    if case .invoke(_, .append(let request, let payload)) = action {
      common.appendAsked(Int(request), entry: payload.fingerprint)
    }
    if case .invoke(_, .read(let request, _)) = action { common.readAsked(request) }
    let happened = cluster.apply(action, into: &scratch)
    judge()
    return happened
  }

  private mutating func judge() {
    for event in scratch.events {
      guard case .observed(let machine, .log(let observation)) = event else { continue }
      observations.append(observation)
      if let violation = common.observe(observation, at: machine) { violations.append(violation) }
    }
    violations += laws.judge(scratch.events.erased(), cluster.view)
    violations += common.judge(laws, cluster.view)
  }

  // MARK: What is asked

  /// Laws that were broken so far, each once.
  var broken: Set<String> { Set(violations.map(\.id)) }

  /// The first law of the protocol's own list that was broken.
  var firstOfItsOwn: String? { violations.first { $0.id.hasPrefix("N-") }?.id }

  var acknowledged: [UInt64] {
    observations.compactMap { if case .acknowledged(let request, _, _) = $0 { request } else { nil } }
  }

  var group: MultiPaxosGroup { bench.group }

  func machine(_ name: String) -> MachineID {
    switch name {
    case "controller": group.storageController
    case "pageserver": group.pageserver(0)
    case _ where name.hasPrefix("P"): group.compute((Int(name.dropFirst()) ?? 1) - 1)
    case _: group.safekeeper(Int(name.utf8.first ?? 65) - 65)
    }
  }

  func safekeeper(_ name: String) -> MultiPaxosSafekeeper {
    guard case .safekeeper(let safekeeper) = cluster[machine(name)].machine else { preconditionFailure("no \(name)") }
    return safekeeper
  }

  func compute(_ name: String) -> MultiPaxosCompute {
    guard case .compute(let compute) = cluster[machine(name)].machine else { preconditionFailure("no \(name)") }
    return compute
  }

  var pageserver: MultiPaxosPageserver {
    guard case .pageserver(let server) = cluster[machine("pageserver")].machine else { preconditionFailure("learner") }
    return server
  }

  var controller: MultiPaxosStorageController {
    guard case .storageController(let controller) = cluster[machine("controller")].machine else {
      preconditionFailure("no controller")
    }
    return controller
  }

  /// A safekeeper's records as words: `1a 2b`, the term before the payload.
  func log(_ name: String) -> String { Self.words(safekeeper(name).wal) }

  static func words(_ wal: MultiPaxosWal) -> String {
    wal.records(from: wal.start, to: wal.end).map { "\($0.term)\($0.payload)" }.joined(separator: " ")
  }

  // MARK: Steps of a script

  mutating func append(_ number: UInt8, at compute: String = "P1") {
    apply(.invoke(machine(compute), .append(request: UInt64(number), BenchPayload(number))))
  }

  mutating func read(_ request: UInt64, at compute: String) {
    apply(.invoke(machine(compute), .read(request: 256 + request, from: 1)))
  }

  mutating func start(_ compute: String) {
    let register = cluster[machine("controller")].store.membership ?? group.firstMembership
    apply(.invoke(machine(compute), .start(register)))
  }

  mutating func fire(_ name: String, _ timer: MultiPaxosTimer) { apply(.fire(machine(name), timer)) }
  mutating func crash(_ name: String, _ fate: CrashFate = .losePending) { apply(.crash(machine(name), fate)) }
  mutating func restart(_ name: String) { apply(.restart(machine(name))) }

  mutating func sync(_ name: String) {
    for _ in cluster[machine(name)].pendingWrites { apply(.completeWrite(machine(name))) }
  }

  /// Oldest first.
  var flight: [Envelope<MultiPaxos>] { cluster.inFlight.sorted { $0.id.serial < $1.id.serial } }

  /// Delivers and syncs, oldest first, until nothing moves among these machines, or among all; no timer fires. Those in
  /// `withoutSync` write nothing to their disks.
  mutating func settle(_ names: String..., withoutSync: [String] = []) {
    settle(names, withoutSync: withoutSync)
  }

  /// - Parameter isDone: asked before each step; ends it.
  mutating func settle(_ names: [String], withoutSync: [String] = [], until isDone: (Self) -> Bool = { _ in false }) {
    let part = names.isEmpty ? cluster.machineIDs : names.map { machine($0) }
    let writing = part.filter { !withoutSync.map { machine($0) }.contains($0) }
    while !isDone(self) {
      if let writer = writing.first(where: { cluster[$0].isRunning && !cluster[$0].pendingWrites.isEmpty }) {
        apply(.completeWrite(writer))
      } else if let next = flight.first(where: {
        part.contains($0.from) && part.contains($0.to) && cluster[$0.to].isRunning
      }) {
        apply(.deliver(next.id))
      } else {
        return
      }
    }
  }

  /// Delivers what is in flight from one machine to another now, without what follows from it.
  mutating func deliver(_ from: String, _ to: String, _ isWanted: (MultiPaxos.Message) -> Bool = { _ in true }) {
    for envelope in flight
    where envelope.from == machine(from) && envelope.to == machine(to) && isWanted(envelope.message) {
      apply(.deliver(envelope.id))
    }
  }

  /// Loses everything on its way to or from these machines.
  mutating func lose(_ names: String...) {
    for envelope in flight
    where names.contains(where: { machine($0) == envelope.from || machine($0) == envelope.to }) {
      apply(.drop(envelope.id))
    }
  }

  /// Loses everything on its way between two machines.
  mutating func lose(between one: String, and other: String) {
    let ends = [machine(one), machine(other)]
    for envelope in flight where ends.contains(envelope.from) && ends.contains(envelope.to) {
      apply(.drop(envelope.id))
    }
  }

  /// Heartbeats until the computes have told everybody everything: the second finds out who is silent.
  mutating func beat(_ compute: String, _ names: String...) {
    for _ in 0..<3 {
      fire(compute, .heartbeat)
      settle([compute] + names)
    }
  }
}
