import ClusterModel
import GraphNodes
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
  /// Indexed by machine.
  private var arrivals: [Int]
  /// Indexed by `position(of:)`.
  private var points: [Int]
  private var repeats = LookupTable<UInt64, Int>()
  /// For each armed timer, the last injection point passed by the work that is waiting for that timer.
  private var gates = LookupTable<UInt64, Gate>()
  private var readRows: [UInt32: [Resource]] = [:]
  private var holds = 0

  init(_ deployment: Deployment) {
    self.deployment = deployment
    arrivals = Array(repeating: 0, count: deployment.firstReplica)
    points = Array(repeating: 0, count: 2 * deployment.graph.steps.count)
  }

  /// How often work has passed a point before or after a step.
  func passes(of point: FaultPoint) -> Int { Self.position(of: point).map { points[$0] } ?? 0 }

  private static func position(of point: FaultPoint) -> Int? {
    if case .before(.step(let step)) = point { return 2 * step.index }
    return if case .after(.step(let step)) = point { 2 * step.index + 1 } else { nil }
  }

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
      return deployment.graph[node].serial != nil || arrivals[door.index] > deployment.places(of: node) ?? .max
    }
  }

  // MARK: Reading

  /// Records the row accesses and arrivals of one untraced action.
  ///
  /// - Parameter holds: how many holds have begun by the end of the action.
  mutating func read(_ record: ActionRecord<LabMachine>, holds: Int, isRunning: (MachineID) -> Bool) {
    defer { self.holds = holds }
    for event in record.events {
      if case .refused(let envelope) = event, let work = envelope.message.work { arrive(work, at: envelope.to) }
      // A `hold` fault picks its target by counting arrivals, including messages lost to a partition, so count those.
      if case .lost(let envelope, .linkSevered) = event, isRunning(envelope.to), envelope.message.work != nil {
        arrivals[deployment.firstInstance(of: envelope.to).index] += 1
      }
    }
    var gate = record.cause.flatMap { read($0.kind, at: $0.machine) }
    for position in record.cues.indices {
      if case .work(let position, let machine) = record.cues[position] {
        gate = read(record.outbox.work[position], at: machine, behind: gate)
      } else if case .armed(let request, let id) = record.cues[position], id.machine.index < deployment.firstReplica {
        gates[Self.key(record.outbox.timers[request].timer, id.machine)] = gate
      }
    }
    if let (request, machine) = record.boundary { gates[Self.key(record.outbox.timers[request].timer, machine)] = gate }
  }

  private static func key(_ timer: LabTimer, _ machine: MachineID) -> UInt64 {
    timer.fingerprint &+ machine.fingerprint
  }

  /// Returns the last injection point of the work that a timer resumes.
  private mutating func read(_ cause: ActionRecord<LabMachine>.Cause, at machine: MachineID) -> Gate? {
    switch cause {
    case .timer(let timer): return gates.removeValue(forKey: Self.key(timer, machine))
    case .work(let root, let path): arrive((root, path), at: machine)
    case .trigger(let root):
      arrive((root, 0), at: machine)
      triggers[root] = triggers[root] ?? events.last
    }
    return nil
  }

  /// Returns the last injection point after the observation.
  private mutating func read(_ observation: WorkObservation, at machine: MachineID, behind gate: Gate?) -> Gate? {
    if case .began(_, let step) = observation { return pass(.before(.step(step)), at: machine) }
    if case .ended(_, let step) = observation { return pass(.after(.step(step)), at: machine) }
    if case .row(let access) = observation, access.outcome != .stale { note(access, behind: gate) }
    return gate
  }

  private mutating func arrive(_ work: (root: UInt64, path: UInt64), at machine: MachineID) {
    let door = deployment.firstInstance(of: machine)
    arrivals[door.index] += 1
    let gate = Gate(machine: door, point: .at(.start), nth: arrivals[door.index], position: events.count)
    let isNews = count(work.root.fingerprint ^ work.path &+ door.fingerprint)
    events.append(
      Event(
        resource: .door(door), access: nil, root: work.root, path: work.path, gate: gate, holds: holds, isNews: isNews))
  }

  private mutating func pass(_ point: FaultPoint, at machine: MachineID) -> Gate {
    if let position = Self.position(of: point) { points[position] += 1 }
    return Gate(
      machine: deployment.firstInstance(of: machine), point: point, nth: passes(of: point), position: events.count)
  }

  private mutating func note(_ access: RowEvent, behind gate: Gate?) {
    guard let row = deployment[access.step].row else { return }
    let unit = access.unit
    let value = deployment.value(of: row.field, root: unit.root).packed
    let round = unit.root.fingerprint ^ unit.path &+ UInt64(access.step.index << 8 | Int(access.outcome.rawValue))
    var event = Event(
      resource: .row(unit.node, name: row.name, value: value), access: access, root: unit.root, path: unit.path,
      gate: gate,
      holds: holds, isNews: count(round))
    if row.isRead { readRows[access.attempt, default: []].append(event.resource) }
    if row.isConditional { event.reads = readRows[access.attempt] ?? [] }
    events.append(event)
  }

  private mutating func count(_ round: UInt64) -> Bool {
    repeats.update(round, default: 0) {
      $0 += 1
      return $0 <= Self.rounds
    }
  }
}
