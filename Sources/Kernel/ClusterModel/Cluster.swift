public import MachineContract
public import Primitives

/// The whole state of a system: machines, disks, timers, links, and messages in flight, as one value.
///
/// `apply` is the only mutation. A copy is a snapshot; two copies that are given the same actions stay equal. The
/// cluster knows no time and draws nothing: drivers decide which enabled action comes next.
public struct Cluster<M: Machine>: Equatable, Sendable {
  /// Indexed by `MachineID`.
  public internal(set) var slots: SlotTable<M>
  var envelopes = EnvelopeTable<M>()
  /// Directed links that lose everything, sorted.
  public internal(set) var severedLinks: [Link] = []
  /// By machine: the instances of its service, which share one store. Empty where no service has several.
  private(set) var services: [[MachineID]] = []
  /// Indexed like `services`: the work that is on its way to an instance. Follows from the envelopes.
  var coming: [Int] = []
  /// The machines that share a database.
  private(set) var sharers: [MachineID] = []

  public struct Link: Hashable, Comparable, Sendable {
    public let from: MachineID
    public let to: MachineID
    public static func < (left: Link, right: Link) -> Bool { (left.from, left.to) < (right.from, right.to) }
  }

  /// - Parameters:
  ///   - machines: each with what is on its disk at the start. No machine has had its `.start` yet: `start` does.
  ///   - services: machines that are instances of one service.
  ///   - sharers: machines whose stores all get the writes for which `Machine.isShared` holds.
  public init(_ machines: [(machine: M, store: M.Store)], services: [[MachineID]] = [], sharers: [MachineID] = []) {
    self.sharers = sharers
    slots = SlotTable(machines.map { Slot(machine: $0.machine, store: $0.store) })
    for instances in services where instances.count > 1 {
      if self.services.isEmpty { self.services = Array(repeating: [], count: machines.count) }
      for machine in instances { self.services[machine.index] = instances }
    }
    coming = Array(repeating: 0, count: self.services.count)
  }

  init(slots: [Slot<M>]) { self.slots = SlotTable(slots) }

  /// The same system in another state. The messages get new ids, in order.
  public func replacing(_ slots: SlotTable<M>, severedLinks: [Link], inFlight: [Envelope<M>]) -> Cluster {
    var cluster = Cluster(slots: [])
    (cluster.slots, cluster.severedLinks, cluster.services, cluster.sharers) = (slots, severedLinks, services, sharers)
    for envelope in inFlight {
      _ = cluster.envelopes.insert(from: envelope.from, to: envelope.to, envelope.purpose, envelope.message)
    }
    cluster.coming = Array(repeating: 0, count: services.count)
    for envelope in inFlight where !services.isEmpty { cluster.countComing(envelope.message, to: envelope.to, 1) }
    return cluster
  }

  /// Lent, not copied: a slot is large, and the simulator looks at one before every action.
  public subscript(_ machine: MachineID) -> Slot<M> { @inline(__always) _read { yield slots[machine.index] } }

  public var machineIDs: [MachineID] { slots.indices.map { MachineID($0) } }

  /// Nil once it was delivered, dropped or lost.
  public subscript(_ id: EnvelopeID) -> Envelope<M>? { @inline(__always) get { envelopes[id] } }

  /// Nil once it was delivered, dropped or lost.
  @inline(__always)
  public func receiver(of id: EnvelopeID) -> MachineID? { envelopes.header(of: id)?.to }

  /// Everything in flight, by position in the slab.
  public var inFlight: [Envelope<M>] { inFlightIDs.compactMap { envelopes[$0] } }

  /// The same without a copy of each message.
  public var inFlightIDs: [EnvelopeID] { envelopes.ids }

  /// The free positions of the slab. The last one is used first.
  public var freePositions: [UInt32] { envelopes.free }

  @inline(__always)
  public func isArmed(_ id: TimerID) -> Bool { self[id.machine].timerTable.contains(id) }

  /// Nil once it has fired or was disarmed.
  public subscript(_ id: TimerID) -> ArmedTimer<M>? { isArmed(id) ? self[id.machine].timerTable[id.slot] : nil }

  /// Whether an action delivers a request, record or trigger, as opposed to a reply or an acknowledgement.
  @inline(__always)
  public func bringsWork(_ action: Action<M>) -> Bool {
    if case .invoke(_, let operation) = action { return M.root(of: operation) != nil }
    return if case .deliver(let id) = action { envelopes.work(in: id) != nil } else { false }
  }

  /// Gives every machine its first input, in order.
  public mutating func start(into scratch: inout Scratch) {
    scratch.begin()
    let record = scratch.record
    for machine in machineIDs { step(machine, .start(incarnation: 0), .work, record) }
  }

  /// Does one action and leaves what happened in `scratch.events`.
  ///
  /// - Returns: false, with nothing changed, for an action that is not enabled: shrinking and editing of runs make
  ///   such.
  @discardableResult
  public mutating func apply(_ action: Action<M>, into scratch: inout Scratch) -> Bool {
    scratch.begin()
    let record = scratch.record
    switch action {
    case .deliver(let id): return deliver(id, record)
    case .drop(let id): return drop(id, record)
    case .duplicate(let id): return duplicate(id, record)
    case .fire(let machine, let timer): return fire(timer, of: machine, record)
    case .choose(let machine, let token, let option): return choose(option, token, of: machine, record)
    case .completeWrite(let machine): return completeWrite(machine, record)
    case .crash(let machine, let fate): return crash(machine, fate, record)
    case .restart(let machine): return restart(machine, record)
    case .pause(let machine): return setPaused(true, machine, record)
    case .resume(let machine): return resume(machine, record)
    case .refuse(let machine): return setRefusing(true, machine, record)
    case .accept(let machine): return accept(machine, record)
    case .sever(let from, let to): return sever(Link(from: from, to: to), record)
    case .heal(let from, let to): return heal(Link(from: from, to: to), record)
    case .invoke(let machine, let operation): return invoke(operation, at: machine, record)
    }
  }

  /// What the system itself could do next: deliveries, timers, choices, writes, restarts. Faults are for the driver to
  /// choose.
  public func enabledActions() -> [Action<M>] {
    var actions: [Action<M>] = []
    envelopes.visit { id in
      if let receiver = receiver(of: id), !waitsForResume(.deliver(id), of: receiver) { actions.append(.deliver(id)) }
    }
    for machine in machineIDs {
      let slot = self[machine]
      if slot.status == .crashed { actions.append(.restart(machine)) }
      for armed in slot.timers where canTake(.timer(armed.timer), at: machine) {
        actions.append(.fire(machine, armed.timer))
      }
      guard slot.isRunning else { continue }
      for choice in slot.choices {
        for option in choice.options { actions.append(.choose(machine, choice.token, option: option)) }
      }
      if !slot.pending.isEmpty { actions.append(.completeWrite(machine)) }
    }
    return actions
  }
}

// MARK: - Machines

extension Cluster {
  private mutating func choose(
    _ option: Int, _ token: M.Timer, of machine: MachineID, _ record: ActionRecord<M>
  ) -> Bool {
    guard slots[machine.index].isRunning, let choice = slots[machine.index].takeChoice(token, offering: option)
    else { return false }
    record.note(.chosen(machine, choice, option: option))
    record.end(choice.purpose)
    step(machine, .chosen(token, option: option), choice.purpose, record)
    return true
  }

  private mutating func invoke(_ operation: M.Operation, at machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard canTake(.invoke(operation), at: machine) else {
      return self[machine].status == .crashed && miss(operation, at: machine, record)
    }
    if record.options.keepsCause, let root = M.root(of: operation) { record.cause = (machine, .trigger(root: root)) }
    if self[machine].isRefusing, miss(operation, at: machine, record) { return true }
    step(machine, .invoke(operation), .work, endsAction: true, record)
    return true
  }

  private mutating func miss(_ operation: M.Operation, at machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard let missed = M.miss(operation) else { return false }
    if let write = missed.write {
      commit(write, at: machine, record)
      slots[machine.index].machine.learn(write)
    }
    step(machine, .work, record) { $1.observe(missed.observation) }
    return true
  }

  private mutating func accept(_ machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard setRefusing(false, machine, record) else { return false }
    if self[machine].status == .up, let timer = self[machine].machine.catchUp(afterCrash: false) {
      step(machine, .work, record) { $1.arm(timer, after: .immediately) }
    }
    return true
  }

  private mutating func resume(_ machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard setPaused(false, machine, record) else { return false }
    if self[machine].status == .up, let timer = self[machine].machine.catchUpAfterPause() {
      step(machine, .work, record) { $1.arm(timer, after: .immediately) }
    }
    return true
  }

  private mutating func setPaused(_ isPaused: Bool, _ machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard slots[machine.index].isPaused != isPaused else { return false }
    slots[machine.index].isPaused = isPaused
    record.note(isPaused ? .paused(machine) : .resumed(machine))
    record.cues.append(isPaused ? .disturbed(machine) : .recovered(machine))
    tellServer(of: machine, record)
    return true
  }

  private mutating func setRefusing(_ isRefusing: Bool, _ machine: MachineID, _ record: ActionRecord<M>) -> Bool {
    guard slots[machine.index].isRefusing != isRefusing else { return false }
    slots[machine.index].isRefusing = isRefusing
    record.note(isRefusing ? .refusing(machine) : .accepting(machine))
    tellServer(of: machine, record)
    return true
  }

  /// Lets a machine take one input and interprets what it asks for.
  mutating func step(
    _ machine: MachineID, _ input: Input<M>, _ purpose: TimerPurpose, endsAction: Bool = false,
    _ record: ActionRecord<M>
  ) {
    step(machine, purpose, endsAction: endsAction, record) { $0.machine.step(input, into: &$1) }
  }

  /// Lets `body` write outputs in a machine's name, and interprets them.
  ///
  /// - Parameter endsAction: no other machine steps after this one, unless it sends a zero-latency message.
  @inline(__always)
  mutating func step(
    _ machine: MachineID, _ purpose: TimerPurpose, endsAction: Bool = false, _ record: ActionRecord<M>,
    _ body: (inout Slot<M>, inout Outbox<M>) -> Void
  ) {
    record.outbox.source = machine
    body(&slots[machine.index], &record.outbox)
    interpretOutputs(of: machine, purpose, endsAction: endsAction, record)
  }

  private mutating func interpretOutputs(
    of machine: MachineID, _ purpose: TimerPurpose, endsAction: Bool, _ record: ActionRecord<M>
  ) {
    var position = 0
    while position < record.outbox.entries.count {
      let entry = record.outbox.entries[position]
      position &+= 1
      switch entry.kind {
      case .work, .load, .log: observe(entry, of: machine, record)
      case .send: send(from: machine, to: entry.peer, purpose, record)
      case .sendAhead: postNext(from: machine, to: entry.peer, purpose, record)
      case .arm:
        rearm(entry.position, of: machine, isLast: endsAction && position == record.outbox.entries.count, record)
      case .armDurably: armDurably(entry.position, of: machine, record)
      case .disarm:
        disarm(entry.position, M.hash(of: record.outbox.timers[entry.position].timer), of: machine, record)
        if !self[machine].openChoices.isEmpty {
          abandonChoice(record.outbox.timers[entry.position].timer, of: machine, record)
        }
      case .choose: openChoice(purpose, of: machine, record)
      case .persist: startWrite(purpose, at: machine, record)
      case .commit: commitNext(at: machine, record)
      }
    }
    record.outbox.entries.removeAll()
    if !record.instant.isEmpty { deliverInstant(from: machine, record) }
  }

  @inline(never)
  private mutating func observe(_ entry: OutboxEntry, of machine: MachineID, _ record: ActionRecord<M>) {
    if entry.kind == .work {
      record.cues.append(.work(entry.position, machine))
      record.trace(.observed(machine, .work(record.outbox.work[entry.position].observation)))
    } else if entry.kind == .load {
      record.trace(.observed(machine, .load(record.outbox.load[entry.position].observation)))
    } else {
      if !record.outbox.log[entry.position].isDetail { record.cues.append(.newEpoch(machine)) }
      record.trace(.observed(machine, .log(record.outbox.log[entry.position])))
    }
  }
}

// MARK: - Choices

extension Cluster {
  @inline(never)
  private mutating func openChoice(_ purpose: TimerPurpose, of machine: MachineID, _ record: ActionRecord<M>) {
    let (token, weights) = record.outbox.choices.removeFirst()
    precondition(weights.contains { $0 > 0 }, "a choice has an option that can be chosen")
    abandonChoice(token, of: machine, record)
    let choice = OpenChoice<M>(
      token: token, weights: weights, purpose: purpose, generation: slots[machine.index].nextGeneration)
    slots[machine.index].nextGeneration &+= 1
    slots[machine.index].openChoices.append(choice)
    record.note(.choiceOpened(machine, choice))
    record.cues.append(.choiceOpened(record.choices.count, machine))
    record.choices.append(choice)
  }

  @inline(never)
  private mutating func abandonChoice(_ token: M.Timer, of machine: MachineID, _ record: ActionRecord<M>) {
    guard let choice = slots[machine.index].takeChoice(token) else { return }
    record.note(.choiceAbandoned(machine, choice))
    record.end(choice.purpose)
  }
}

extension Cluster: Fingerprintable {
  /// Envelope ids are left out, and the messages in flight are a sum: which position a message has decides nothing.
  public func feed(into fingerprinter: inout Fingerprinter) {
    let renaming = fingerprinter.renaming
    for name in slots.indices { fingerprinter.feed(slots.fingerprint(at: renaming.machine(named: name), renaming)) }
    fingerprinter.feed(severedLinks.count)
    var severed: UInt64 = 0
    for link in severedLinks {
      var one = Fingerprinter(renaming: renaming)
      one.feed(link.from)
      one.feed(link.to)
      severed &+= one.value
    }
    fingerprinter.feed(severed)
    var flying: UInt64 = 0
    envelopes.visit { if let envelope = envelopes[$0] { flying &+= fingerprinter.fingerprint(ofPart: envelope) } }
    fingerprinter.feed(flying)
  }

  /// Of a machine with its disk, its timers and what it has not sent.
  public func fingerprint(of machine: MachineID) -> UInt64 { slots.fingerprint(at: machine.index, .identity) }
}
