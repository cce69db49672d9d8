import ClusterModel
import LabTesting
import LogBench
public import LogContract
import MachineContract
import Primitives
import Quorums
import RaftLog

/// What these tests put into logs.
typealias Letters = Payload

extension Letters: ExpressibleByStringLiteral {
  private struct Text: LogPayload {
    let text: String
    func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(name: text) }
  }

  public init(stringLiteral text: String) { self.init(Text(text: text)) }
  init(_ text: String) { self.init(stringLiteral: text) }
  var text: String { self[as: Text.self].text }
}

typealias Raft = RaftMachine

/// A machine that speaks Raft's types: the sound one, or one that a test broke.
protocol RaftServer: Machine
where Store == RaftStore, Message == RaftMessage, Timer == RaftTimer, Operation == RaftOperation {
  /// All that the invariants look at.
  var server: Raft { get }
}

extension RaftMachine: RaftServer {
  var server: Raft { self }
}

/// A group of servers in a cluster of their own, with its laws judged after every action.
struct Group<Server: RaftServer> {
  private(set) var cluster: Cluster<Server>
  private(set) var judge: RaftJudge<Server>
  /// Observations so far, by kind, for *sometimes* checks.
  private(set) var committed: UInt64 = 0
  private(set) var acknowledged = 0
  private(set) var readsAnswered = 0
  private(set) var elections = 0
  private var scratch = Cluster<Server>.Scratch()

  init(_ machines: [(machine: Server, store: Server.Store)]) {
    cluster = Cluster(machines)
    judge = RaftJudge(machines[0].machine.server.configuration)
    cluster.start(into: &scratch)
    takeInEvents()
  }

  @discardableResult
  mutating func apply(_ action: Action<Server>) -> Bool {
    if case .invoke(let machine, let operation) = action, cluster[machine].isRunning { judge.asked(operation) }
    let happened = cluster.apply(action, into: &scratch)
    takeInEvents()
    return happened
  }

  private mutating func takeInEvents() {
    for case .observed(_, .log(let observation)) in scratch.events { count(observation) }
    judge.judge(scratch.events, cluster)
  }

  private mutating func count(_ observation: LogObservation) {
    switch observation {
    case .committed(let index, _, _): committed = max(committed, index)
    case .acknowledged: acknowledged += 1
    case .readAnswered: readsAnswered += 1
    case .becameLeader: elections += 1
    case .voted, .adoptedEpoch, .appended, .truncated, .sealed, .rejected, .read: break
    }
  }

  subscript(_ server: Int) -> Server { cluster[MachineID(server)].machine }

  var broken: [String] { judge.violations.map(\.id) }
}

typealias RaftGroup = Group<Raft>

extension Group where Server == Raft {
  /// - Parameters:
  ///   - spares: servers behind the members, which no membership holds yet.
  ///   - leader: elected before the start; nil for servers with empty disks.
  ///   - knobs: settings too.
  init(servers: Int = 3, spares: Int = 0, leader: Int? = 0, knobs: [(String, String)] = []) {
    self.init(Self.machines(servers: servers, spares: spares, leader: leader, knobs: knobs))
  }

  static func machines(
    servers: Int = 3, spares: Int = 0, leader: Int? = 0, knobs: [(String, String)] = []
  ) -> [(machine: Raft, store: RaftStore)] {
    var rules = RaftConfiguration(servers: (0..<servers).map { MachineID($0) })
    for (name, value) in knobs {
      let knob = (RaftConfiguration.knobs + RaftConfiguration.settings).first { $0.name == name }
      precondition(knob?.set(value, in: &rules) == true, "a knob of the test is unknown: \(name)=\(value)")
    }
    let configuration = rules.placed(at: MachineID(0), spares: spares)
    return configuration.servers.map { id in
      let elected = id.index < servers ? leader : nil
      let machine =
        elected.map { Raft(id: id, configuration: configuration, electedLeader: MachineID($0)) }
        ?? Raft(id: id, configuration: configuration)
      return (machine, machine.settledStore)
    }
  }
}

// MARK: - Steps that a script takes

extension Group {
  /// Delivers and syncs, oldest first, until nothing moves. No timer fires. Only these servers take part, if told.
  mutating func settle(among servers: [Int]? = nil) {
    while true {
      let inFlight = cluster.inFlight.sorted { $0.id.serial < $1.id.serial }
      if let envelope = inFlight.first(where: { takesPart($0.from, servers) && takesPart($0.to, servers) }) {
        apply(.deliver(envelope.id))
        continue
      }
      let writers = cluster.machineIDs.filter {
        takesPart($0, servers) && cluster[$0].isRunning && !cluster[$0].pendingWrites.isEmpty
      }
      if writers.isEmpty { return }
      for writer in writers { apply(.completeWrite(writer)) }
    }
  }

  private func takesPart(_ machine: MachineID, _ servers: [Int]?) -> Bool { servers?.contains(machine.index) ?? true }

  mutating func fire(_ server: Int, _ timer: RaftTimer) { apply(.fire(MachineID(server), timer)) }

  mutating func propose(_ server: Int, _ payload: Letters, request: UInt64 = 1) {
    apply(.invoke(MachineID(server), .append(request: request, payload)))
  }

  mutating func read(_ server: Int, request: UInt64) {
    apply(.invoke(MachineID(server), .read(request: request, from: 1)))
  }

  mutating func reconfigure(_ server: Int, to members: [Int]) {
    apply(.invoke(MachineID(server), .reconfigure(members.reduce(ServerSet()) { $0.adding($1) })))
  }

  /// The oldest message on the link arrives, if there is one.
  mutating func deliver(from: Int, to: Int) {
    let flight = cluster.inFlight.filter { $0.from.index == from && $0.to.index == to }
    guard let oldest = flight.min(by: { $0.id.serial < $1.id.serial }) else { return }
    apply(.deliver(oldest.id))
  }

  mutating func crash(_ server: Int, _ fate: CrashFate = .losePending) { apply(.crash(MachineID(server), fate)) }

  mutating func restart(_ server: Int) { apply(.restart(MachineID(server))) }

  mutating func sync(_ server: Int) {
    for _ in cluster[MachineID(server)].pendingWrites { apply(.completeWrite(MachineID(server))) }
  }

  /// Drops everything in flight to or from a server.
  mutating func loseMessages(of server: Int) {
    let machine = MachineID(server)
    for envelope in cluster.inFlight where envelope.from == machine || envelope.to == machine {
      apply(.drop(envelope.id))
    }
  }
}
