import ClusterModel
package import GraphNodes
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

  package enum Resource: Fingerprintable, Equatable, Sendable {
    /// A declared row has no node.
    case row(NodeID?, name: NameID, value: UInt64)
    /// The admission of work to a broker or node, treated as a contested resource. Holds its first machine's id.
    case door(MachineID)

    package func feed(into fingerprinter: inout Fingerprinter) {
      switch self {
      case .row(let node, let name, let value):
        fingerprinter.feed((node?.index ?? -1) << 32 | name.index)
        fingerprinter.feed(value)
      case .door(let machine): fingerprinter.feed(machine.index)
      }
    }
  }

  package struct Access: Sendable {
    package let step: StepID
    let outcome: RowEvent.Outcome
    /// The class of the `RowState` that a declared row had, or whether a scan selected any; else 0.
    let state: Int32

    package init(_ event: RowEvent, in deployment: Deployment, byClass: Bool) {
      let value = RowState(raw: event.state)
      let seen = deployment[event.step].row?.declared.map {
        byClass
          ? deployment.sharedRows.counters.representative(of: value, ofRow: $0)
          : deployment.graph.rows[$0].bounded(value)
      }
      step = event.step
      outcome = event.outcome
      state = event.outcome == .scanned ? min(1, event.state) : seen?.raw ?? 0
    }

    var isWrite: Bool { outcome == .wrote || outcome == .staged }

    /// Equal for accesses with the same step, outcome and state.
    package var kind: UInt64 {
      UInt64(UInt32(bitPattern: state)) << 32 | UInt64(step.index << 8 | Int(outcome.rawValue))
    }
  }

  package struct Event: Sendable {
    package let resource: Resource
    /// The read or write of a database row that this event is; nil if the event is an arrival at a node or broker.
    package let access: Access?
    let time: SimInstant
    package let root: UInt64
    /// The id of the piece of work that caused this event, as in `WorkUnit.path`; 0 for a top-level trigger.
    package let path: UInt64
    /// An id of the logical thread that caused this event. Events with the same id cannot be reordered.
    let actor: UInt64
    package let gate: Gate?
    /// The number of `hold` faults (injected delays) that had begun by this event.
    package let holds: Int
    /// False for a retry or poll after the first few. The race search skips those, as they show nothing new.
    let isNews: Bool
    /// True for a write that fails if a row has changed which its attempt read.
    var isConditional = false
    /// The position of the last read of a row that the same attempt made before this event.
    var previousRead: Int?

    /// True if the event changes its resource: a row write, a row lock, or an arrival (which affects later admission).
    var changes: Bool { access.map { $0.isWrite || $0.outcome == .locked } ?? true }
  }

  static let rounds = 3

  private let deployment: Deployment
  package private(set) var events: [Event] = []
  /// By trigger id, the position of the event with which a top-level trigger entered the system.
  private var triggers = LookupTable<UInt64, Int>()
  /// Indexed by machine.
  private var arrivals: [Int]
  /// Indexed by `position(of:)`.
  private var points: [Int]
  private var repeats = LookupTable<UInt64, Int>()
  /// Nil if every value of every counter gets its races.
  private var counting: Boxed<CountingTimer>?
  /// For each armed timer, the last injection point passed by the work that is waiting for that timer.
  private var gates = LookupTable<UInt64, Gate>()
  /// By attempt, the position of its last read of a row.
  private var lastReads = LookupTable<UInt64, Int>()
  private var holds = 0
  /// The time of the action that is being read.
  private var now = SimInstant.start
  /// The steps of stream jobs that have staged a write.
  private var stagingSteps: [StepID] = []
  package private(set) var lateRequests = LateRequests()
  package private(set) var rowTimeline = RowTimeline()

  init(_ deployment: Deployment, thinsCounters: Bool) {
    if thinsCounters, deployment.graph.rows.contains(where: { $0.range != nil }) {
      counting = Boxed(wrappedValue: CountingTimer())
    }
    self.deployment = deployment
    arrivals = Array(repeating: 0, count: deployment.firstReplica)
    points = Array(repeating: 0, count: 2 * deployment.graph.steps.count)
  }

  /// True if some firings of a `CountingTimer` have no conflicts.
  package var skipsCounterValues: Bool { counting?.wrappedValue.hasSkipped == true }

  /// The event with which a top-level trigger entered the system.
  package func entry(of root: UInt64) -> Event? { triggers[root].map { events[$0] } }

  /// Where the record arrived whose work made this access in a stream job; nil for any other event.
  package func arrivals(ofRecordAt position: Int) -> (atJob: Event, atBroker: Event?)? {
    let event = events[position]
    guard let step = event.access?.step else { return nil }
    let node = deployment.graph[deployment.graph[step].handler].node
    guard deployment[node].kind == .stream else { return nil }
    let arrivals = events[..<position].filter { $0.access == nil && $0.root == event.root && $0.path == event.path }
    let atBroker = arrivals.first { arrival in arrival.gate.map { deployment.node(at: $0.machine) == nil } ?? false }
    return arrivals.last { $0.resource == .door(deployment.machine(of: node)) }.map { ($0, atBroker) }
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
  /// - Parameter doors: indexed by machine, true upstream of a database row. Only arrivals at these can conflict.
  package func conflicts(at doors: [Bool]) -> [(earlier: Int, later: Int)] {
    let relevant = events.indices.filter { matters($0, at: doors) }
    var pairs: [(earlier: Int, later: Int)] = []
    // By logical thread, the last event that needs no further partner in it.
    var paired = LookupTable<UInt64, Int>()
    for (count, later) in relevant.enumerated() {
      for index in (0..<count).reversed() {
        let earlier = relevant[index]
        guard events[earlier].actor != events[later].actor, disturbs(earlier, later) || disturbs(later, earlier),
          paired.updateValue(later, forKey: events[earlier].actor) != later
        else { continue }
        pairs.append((earlier, later))
      }
    }
    return pairs
  }

  /// True if one event changes the resource of the other, or a row on which the other's condition depends.
  private func disturbs(_ one: Int, _ other: Int) -> Bool {
    guard events[one].changes else { return false }
    var next: Int? = other
    while let position = next {
      if events[position].resource == events[one].resource { return true }
      next = events[other].isConditional ? events[position].previousRead : nil
    }
    return false
  }

  /// A hash that is equal for runs that differ only in the order of non-conflicting events.
  package func signature(at doors: [Bool]) -> UInt64 {
    var histories = LookupTable<Resource, UInt64>()
    var sum: UInt64 = 0
    for position in events.indices where matters(position, at: doors) {
      let event = events[position]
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

  /// A hash of what the attempts saw and did, and of the order of the writes, whichever trigger or firing it was.
  package var behaviour: UInt64 {
    var (attempts, positions) = ([UInt64](), LookupTable<UInt64, Int>())
    var writes = Fingerprinter()
    for event in events where event.isNews {
      guard let access = event.access else { continue }
      let position = positions.value(for: event.actor, default: attempts.count)
      if position == attempts.count { attempts.append(0) }
      attempts[position] = (attempts[position] ^ access.kind).fingerprint
      if access.isWrite { writes.feed(access.kind) }
    }
    return attempts.withoutRepeats.reduce(writes.value, &+)
  }

  /// Whether the order of an event matters. That of arrivals at a node that can process all of them at once does not.
  private func matters(_ position: Int, at doors: [Bool]) -> Bool {
    guard events[position].isNews, case .door(let door) = events[position].resource else {
      return events[position].isNews
    }
    guard doors[door.index], let node = deployment.node(at: door) else { return doors[door.index] }
    return deployment.graph[node].isSerial || arrivals[door.index] > deployment.places(of: node) ?? .max
  }

  // MARK: Reading

  /// Records the row accesses and arrivals of one untraced action.
  ///
  /// - Parameter holds: how many holds have begun by the end of the action.
  mutating func read(
    _ record: ActionRecord<LabMachine>, at time: SimInstant, holds: Int, isRunning: (MachineID) -> Bool
  ) {
    now = time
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
        gate = read(record.outbox.work[position].observation, at: machine, behind: gate)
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
    case .timer(let timer): return gates.isEmpty ? nil : gates.removeValue(forKey: Self.key(timer, machine))
    case .work(let root, let path): arrive((root, path), at: machine)
    case .trigger(let root):
      arrive((root, 0), at: machine)
      if triggers[root] == nil { triggers[root] = events.count - 1 }
    }
    return nil
  }

  /// Returns the last injection point after the observation.
  private mutating func read(_ observation: WorkObservation, at machine: MachineID, behind gate: Gate?) -> Gate? {
    if case .began(let unit, let step) = observation {
      let gate = pass(.before(.step(step)), at: machine)
      lateRequests.note(step, of: unit, behind: gate, in: deployment)
      return gate
    }
    if case .rowUpdated(let update) = observation { rowTimeline.note(update, at: events.count, time: now) }
    if case .ended(_, let step) = observation { return pass(.after(.step(step)), at: machine) }
    if case .row(let access) = observation, access.outcome != .stale { note(access, behind: gate) }
    return gate
  }

  private mutating func arrive(_ work: (root: UInt64, path: UInt64), at machine: MachineID) {
    let door = deployment.firstInstance(of: machine)
    arrivals[door.index] += 1
    let gate = Gate(machine: door, point: .at(.start), nth: arrivals[door.index], position: events.count)
    let actor = work.root.fingerprint ^ work.path
    let isNews = count(actor &+ door.fingerprint, of: door.fingerprint, timer: timer(of: work.root))
    events.append(
      Event(
        resource: .door(door), access: nil, time: now, root: work.root, path: work.path, actor: actor, gate: gate,
        holds: holds, isNews: isNews))
  }

  private mutating func pass(_ point: FaultPoint, at machine: MachineID) -> Gate {
    if let position = Self.position(of: point) { points[position] += 1 }
    return Gate(
      machine: deployment.firstInstance(of: machine), point: point, nth: passes(of: point), position: events.count)
  }

  private mutating func note(_ observed: RowEvent, behind gate: Gate?) {
    guard let row = deployment[observed.step].row else { return }
    let (unit, attempt) = (observed.unit, UInt64(observed.attempt))
    let access = Access(observed, in: deployment, byClass: counting != nil)
    let timer = deployment.graph[unit.handler].isVisit ? unit.node : timer(of: unit.root)
    counting?.wrappedValue.follow(observed, kind: access.kind, of: timer, in: deployment)
    // A scan reads the rows of all values.
    let isScanned = row.declared.map(deployment.sharedRows.isScanned) ?? false
    let value = isScanned ? 0 : deployment.value(of: row.field, for: unit.lineage).packed
    if observed.outcome == .staged, !stagingSteps.contains(observed.step) { stagingSteps.append(observed.step) }
    // These only report on another access. They are recorded all the same, because a hold counts them.
    let isReport = observed.outcome == .expired || observed.outcome == .wrote && stagingSteps.contains(observed.step)
    let isNews = !isReport && count(unit.root.fingerprint ^ unit.path &+ access.kind, of: access.kind, timer: timer)
    let previousRead = row.isRead ? lastReads.updateValue(events.count, forKey: attempt) : lastReads[attempt]
    events.append(
      Event(
        resource: .row(row.declared == nil ? unit.node : nil, name: row.name, value: value), access: access,
        time: now, root: unit.root, path: unit.path, actor: attempt, gate: gate, holds: holds, isNews: isNews,
        isConditional: row.isConditional, previousRead: previousRead))
  }

  private func timer(of root: UInt64) -> NodeID? {
    if case .tick(let handler, _) = RootNumber(root) { deployment.graph[handler].node } else { nil }
  }

  /// Returns whether the event `isNews`.
  private mutating func count(_ round: UInt64, of kind: UInt64, timer: NodeID?) -> Bool {
    let isSkipped = counting?.wrappedValue.skips(kind, of: timer) == true
    return repeats.increment(round) <= Self.rounds && !isSkipped
  }
}
