import ClusterModel
import GraphNodes
import LabWorld
package import MachineContract
package import Primitives
package import ProgressGraph
import Simulation

/// The order in which one run accessed database rows and delivered work to nodes and brokers, for finding races.
package struct AccessOrder: Sendable {
  /// A place where a `hold` fault can delay work: before or after a step (`point`), or on arrival at `machine`.
  package struct Gate: Sendable {
    package let machine: MachineID
    package let point: FaultPoint
    package let nth: Int
    /// How many row accesses and arrivals had been recorded when the work passed this injection point.
    package let position: Int
  }

  package enum Resource: Hashable, Sendable {
    case row(NodeID, name: NameID, value: UInt64)
    /// The admission of work to a broker or node, treated as a contested resource. Holds its first machine's id.
    case door(MachineID)
  }

  package struct Event: Sendable {
    package let resource: Resource
    /// The read or write of a database row that this event is; nil if the event is an arrival at a node or broker.
    package let access: RowEvent?
    package let root: UInt64
    /// The id of the piece of work that caused this event, as in `WorkUnit.path`; 0 for a top-level trigger.
    let path: UInt64
    package let gate: Gate?
    /// The number of `hold` faults (injected delays) that had begun by this event.
    package let holds: Int
    /// False for a retry or poll after the first few. The race search skips those, as they show nothing new.
    let isNews: Bool
    /// For a conditional write: the rows that its attempt read. A write to any of them makes the condition fail.
    var reads: [Resource] = []

    /// An id of the logical thread that caused this event. Events with the same id cannot be reordered.
    var actor: UInt64 { access.map { UInt64($0.attempt) } ?? root.fingerprint ^ path }

    /// True if the event changes its resource: a row write, a row lock, or an arrival (which affects later admission).
    var changes: Bool { access.map { $0.outcome == .wrote || $0.outcome == .locked } ?? true }

    func conflicts(with other: Event) -> Bool {
      changes && (other.resource == resource || other.reads.contains(resource))
        || other.changes && (other.resource == resource || reads.contains(other.resource))
    }
  }

  private static let rounds = 3

  private let deployment: Deployment
  package private(set) var events: [Event] = []
  /// The event with which each top-level trigger entered the system, by trigger id.
  package private(set) var triggers: [UInt64: Event] = [:]
  private var arrivals: [MachineID: Int] = [:]
  private var points: [FaultPoint: Int] = [:]
  private var repeats: [UInt64: Int] = [:]
  /// For each armed timer, the last injection point passed by the work that is waiting for that timer.
  private var gates: [UInt64: Gate] = [:]
  private var readRows: [UInt32: [Resource]] = [:]
  private var holds = 0

  init(_ deployment: Deployment) { self.deployment = deployment }

  /// How often work has passed a point before or after a step.
  func passes(of point: FaultPoint) -> Int { points[point] ?? 0 }

  // MARK: Conflicts

  /// Pairs each event with the last earlier conflicting event of every other logical thread, as indices into `events`.
  ///
  /// - Parameter doors: the nodes and brokers upstream of a database row. Only arrivals at these can conflict.
  package func conflicts(at doors: Set<MachineID>) -> [(earlier: Int, later: Int)] {
    let relevant = positions(at: doors)
    return relevant.indices.flatMap { index in
      let later = events[relevant[index]]
      var seen: Set<UInt64> = [later.actor]
      return relevant[..<index].reversed()
        .filter { events[$0].conflicts(with: later) && seen.insert(events[$0].actor).inserted }
        .map { ($0, relevant[index]) }
    }
  }

  /// A hash that is equal for runs that differ only in the order of non-conflicting events.
  package func signature(at doors: Set<MachineID>) -> UInt64 {
    var histories: [Resource: UInt64] = [:]
    var sum: UInt64 = 0
    for event in positions(at: doors).map({ events[$0] }) {
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(histories[event.resource])
      fingerprinter.feed(event.root)
      fingerprinter.feed(event.path)
      fingerprinter.feed(event.access?.step)
      fingerprinter.feed(event.access.map { UInt64($0.outcome.rawValue) })
      sum &+= fingerprinter.value
      if event.changes { histories[event.resource] = fingerprinter.value }
    }
    return sum
  }

  /// The indices of the events whose order matters. Omits arrivals at a node that can process all of them at once.
  private func positions(at doors: Set<MachineID>) -> [Int] {
    events.indices.filter { position in
      guard events[position].isNews, case .door(let door) = events[position].resource else {
        return events[position].isNews
      }
      guard doors.contains(door), let node = deployment.node(at: door) else { return doors.contains(door) }
      return deployment.graph[node].serial != nil || arrivals[door] ?? 0 > deployment.places(of: node) ?? .max
    }
  }

  // MARK: Reading

  /// Records the row accesses and arrivals of the simulator's last action.
  mutating func read(_ action: Action<LabMachine>, _ simulator: borrowing Simulator<LabMachine>) {
    defer { holds = simulator.begunHolds }
    if case .invoke(let machine, let operation) = action, let root = operation.root,
      simulator.cluster[machine].isRunning
    {
      arrive((root, 0), at: machine)
      triggers[root] = triggers[root] ?? events.last
    }
    var gate: Gate?
    for event in simulator.events {
      switch event {
      case .fired(let machine, let armed) where machine.index < deployment.firstReplica:
        gate = gates.removeValue(forKey: armed.timer.fingerprint &+ machine.fingerprint)
      case .armed(let machine, let armed) where machine.index < deployment.firstReplica:
        gates[armed.timer.fingerprint &+ machine.fingerprint] = gate
      case .delivered(let envelope), .refused(let envelope):
        if let work = envelope.message.work { arrive(work, at: envelope.to) }
      // A `hold` fault picks its target by counting arrivals, including messages lost to a partition, so count those.
      case .lost(let envelope, .linkSevered) where simulator.cluster[envelope.to].isRunning:
        if envelope.message.work != nil { arrivals[deployment.firstInstance(of: envelope.to), default: 0] += 1 }
      case .observed(let machine, .work(.began(_, let step))): gate = pass(.before(.step(step)), at: machine)
      case .observed(let machine, .work(.ended(_, let step))): gate = pass(.after(.step(step)), at: machine)
      case .observed(_, .work(.row(let access))) where access.outcome != .stale: note(access, behind: gate)
      case .observed, .sent, .lost, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted,
        .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed,
        .healed:
        break
      }
    }
  }

  private mutating func arrive(_ work: (root: UInt64, path: UInt64), at machine: MachineID) {
    let door = deployment.firstInstance(of: machine)
    arrivals[door, default: 0] += 1
    let gate = Gate(machine: door, point: .at(.start), nth: arrivals[door] ?? 1, position: events.count)
    let isNews = count(work.root.fingerprint ^ work.path &+ door.fingerprint)
    events.append(
      Event(
        resource: .door(door), access: nil, root: work.root, path: work.path, gate: gate, holds: holds, isNews: isNews))
  }

  private mutating func pass(_ point: FaultPoint, at machine: MachineID) -> Gate {
    points[point, default: 0] += 1
    return Gate(
      machine: deployment.firstInstance(of: machine), point: point, nth: points[point] ?? 1, position: events.count)
  }

  private mutating func note(_ access: RowEvent, behind gate: Gate?) {
    let (step, unit) = (deployment.graph[access.step], access.unit)
    guard let name = step.rowName, let row = step.row else { return }
    let value = deployment.value(of: row.field, root: unit.root).packed
    let round = unit.root.fingerprint ^ unit.path &+ UInt64(access.step.index << 8 | Int(access.outcome.rawValue))
    var event = Event(
      resource: .row(unit.node, name: name, value: value), access: access, root: unit.root, path: unit.path, gate: gate,
      holds: holds, isNews: count(round))
    if step.readsRow { readRows[access.attempt, default: []].append(event.resource) }
    if row.isConditional { event.reads = readRows[access.attempt] ?? [] }
    events.append(event)
  }

  private mutating func count(_ round: UInt64) -> Bool {
    repeats[round, default: 0] += 1
    return repeats[round] ?? 0 <= Self.rounds
  }
}
