public import MachineContract
public import Primitives

/// The whole state of a system: machines, disks, timers, links, and messages in flight, as one value.
///
/// `apply` is the only mutation. A copy is a snapshot; two copies that are given the same actions stay equal. The
/// cluster knows no time and draws nothing: drivers decide which enabled action comes next.
public struct Cluster<M: Machine>: Equatable, Sendable {
  /// Indexed by `MachineID`.
  public internal(set) var slots: SlotTable<M>
  /// A slab: an envelope keeps its position while in flight, and the position is then used again.
  private var envelopes: [Envelope<M>?] = []
  /// Indexed like `envelopes`: what is asked before every delivery, and would cost a copy of the message.
  private var addresses: [Address] = []
  /// The last one is used first.
  public private(set) var freePositions: [UInt32] = []
  private var nextSerial: UInt32 = 0
  /// Directed links that lose everything, sorted.
  public private(set) var severedLinks: [Link] = []
  /// By machine: the instances of its service, which share one store. Empty where no service has several.
  private(set) var services: [[MachineID]] = []
  /// Indexed like `services`: the work that is on its way to an instance. Follows from the envelopes.
  private(set) var coming: [Int] = []

  private struct Address: Equatable, Sendable {
    var serial: UInt32 = 0
    /// Nil at a free position.
    var receiver: MachineID?
  }

  public struct Link: Hashable, Comparable, Sendable {
    public let from: MachineID
    public let to: MachineID
    public static func < (left: Link, right: Link) -> Bool { (left.from, left.to) < (right.from, right.to) }
  }

  /// - Parameters:
  ///   - machines: each with what is on its disk at the start. No machine has had its `.start` yet: `start` does.
  ///   - services: machines that are instances of one service.
  public init(_ machines: [(machine: M, store: M.Store)], services: [[MachineID]] = []) {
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
    (cluster.slots, cluster.severedLinks, cluster.services) = (slots, severedLinks, services)
    cluster.envelopes = inFlight.enumerated().map { $1.numbered(UInt32($0)) }
    cluster.addresses = inFlight.enumerated().map { Address(serial: UInt32($0), receiver: $1.to) }
    cluster.nextSerial = UInt32(inFlight.count)
    cluster.coming = Array(repeating: 0, count: services.count)
    for envelope in inFlight where !services.isEmpty { cluster.countComing(envelope.message, to: envelope.to, 1) }
    return cluster
  }

  /// Lent, not copied: a slot is large, and the simulator looks at one before every action.
  public subscript(_ machine: MachineID) -> Slot<M> { _read { yield slots[machine.index] } }

  public var machineIDs: [MachineID] { slots.indices.map { MachineID($0) } }

  /// Nil once it was delivered, dropped or lost.
  public subscript(_ id: EnvelopeID) -> Envelope<M>? {
    let position = Int(id.slot)
    return receiver(of: id) == nil ? nil : envelopes[position]
  }

  /// Nil once it was delivered, dropped or lost.
  public func receiver(of id: EnvelopeID) -> MachineID? {
    let position = Int(id.slot)
    return position < addresses.count && addresses[position].serial == id.serial ? addresses[position].receiver : nil
  }

  /// Everything in flight, by position in the slab.
  public var inFlight: [Envelope<M>] { envelopes.compactMap { $0 } }

  /// The same without a copy of each message.
  public var inFlightIDs: [EnvelopeID] {
    var ids: [EnvelopeID] = []
    ids.reserveCapacity(addresses.count)
    for (position, address) in addresses.enumerated() where address.receiver != nil {
      ids.append(EnvelopeID(slot: UInt32(position), serial: address.serial))
    }
    return ids
  }

  /// Changes nothing. Asked from outside, the machine would be copied for the question.
  public mutating func pacing(of timer: M.Timer, at machine: MachineID) -> Pacing {
    slots[machine.index].pacing(of: timer)
  }

  /// Gives every machine its first input, in order.
  public mutating func start(into scratch: inout Scratch) {
    scratch.forgetEvents()
    for machine in machineIDs { step(machine, .start(incarnation: 0), .work, &scratch) }
  }

  /// Does one action and leaves what happened in `scratch.events`.
  ///
  /// - Returns: false, with nothing changed, for an action that is not enabled: shrinking and editing of runs make
  ///   such.
  @discardableResult
  public mutating func apply(_ action: Action<M>, into scratch: inout Scratch) -> Bool {
    scratch.forgetEvents()
    switch action {
    case .deliver(let id): return deliver(id, &scratch)
    case .drop(let id): return drop(id, &scratch)
    case .duplicate(let id): return duplicate(id, &scratch)
    case .fire(let machine, let timer): return fire(timer, of: machine, &scratch)
    case .choose(let machine, let token, let option): return choose(option, token, of: machine, &scratch)
    case .completeWrite(let machine): return completeWrite(machine, &scratch)
    case .crash(let machine, let fate): return crash(machine, fate, &scratch)
    case .restart(let machine): return restart(machine, &scratch)
    case .pause(let machine): return setPaused(true, machine, &scratch)
    case .resume(let machine): return resume(machine, &scratch)
    case .refuse(let machine): return setRefusing(true, machine, &scratch)
    case .accept(let machine): return accept(machine, &scratch)
    case .sever(let from, let to): return sever(Link(from: from, to: to), &scratch)
    case .heal(let from, let to): return heal(Link(from: from, to: to), &scratch)
    case .invoke(let machine, let operation): return invoke(operation, at: machine, &scratch)
    }
  }

  /// What the system itself could do next: deliveries, timers, choices, writes, restarts. Faults are for the driver to
  /// choose.
  public func enabledActions() -> [Action<M>] {
    var actions: [Action<M>] = []
    for case let envelope? in envelopes where !slots[envelope.to.index].isPaused {
      actions.append(.deliver(envelope.id))
    }
    for machine in machineIDs {
      let slot = self[machine]
      if slot.status == .crashed { actions.append(.restart(machine)) }
      guard slot.isRunning else { continue }
      for timer in slot.timers { actions.append(.fire(machine, timer.timer)) }
      for choice in slot.choices {
        for option in choice.options { actions.append(.choose(machine, choice.token, option: option)) }
      }
      if !slot.pending.isEmpty { actions.append(.completeWrite(machine)) }
    }
    return actions
  }
}

// MARK: - Messages

extension Cluster {
  private mutating func deliver(_ id: EnvelopeID, _ scratch: inout Scratch) -> Bool {
    guard let receiver = receiver(of: id), !self[receiver].isPaused, let envelope = take(id) else { return false }
    if isSevered(from: envelope.from, to: envelope.to) {
      scratch.tell(.lost(envelope, .linkSevered))
      bounce(envelope.message, from: envelope.from, to: envelope.to, &scratch)
    } else if self[envelope.to].status == .crashed {
      scratch.tell(.lost(envelope, .receiverCrashed))
      bounce(envelope.message, from: envelope.from, to: envelope.to, &scratch)
    } else if self[envelope.to].isRefusing, let refusal = M.refusal(of: envelope.message) {
      scratch.tell(.refused(envelope))
      post(refusal, from: envelope.to, to: envelope.from, envelope.purpose, &scratch)
    } else {
      scratch.tell(.delivered(envelope), or: .delivered(envelope.purpose))
      step(envelope.to, .message(envelope.message, from: envelope.from), envelope.purpose, endsAction: true, &scratch)
    }
    return true
  }

  private mutating func bounce(_ message: M.Message, from: MachineID, to: MachineID, _ scratch: inout Scratch) {
    guard self[from].isRunning, let notice = M.bounce(message, hasCrashed: self[to].status == .crashed) else { return }
    step(from, .message(notice, from: to), .work, &scratch)
  }

  /// A connection needs both ways.
  private mutating func deliverInstant(from sender: MachineID, _ scratch: inout Scratch) {
    scratch.hasSentInstant = true
    let messages = scratch.instant
    scratch.instant.removeAll()
    for (message, addressee) in messages {
      let receiver = route(message, from: sender, to: addressee)
      if self[receiver].isRefusing, M.refusal(of: message) != nil { continue }
      if self[receiver].isRunning, !isSevered(from: sender, to: receiver), !isSevered(from: receiver, to: sender) {
        step(receiver, .message(message, from: sender), .work, &scratch)
      } else {
        bounce(message, from: sender, to: receiver, &scratch)
      }
    }
  }

  private mutating func drop(_ id: EnvelopeID, _ scratch: inout Scratch) -> Bool {
    guard receiver(of: id) != nil, let envelope = take(id) else { return false }
    scratch.tell(.lost(envelope, .dropped))
    return true
  }

  private mutating func duplicate(_ id: EnvelopeID, _ scratch: inout Scratch) -> Bool {
    guard let envelope = self[id] else { return false }
    post(envelope.message, from: envelope.from, to: envelope.to, envelope.purpose, &scratch)
    return true
  }

  private mutating func take(_ id: EnvelopeID) -> Envelope<M>? {
    if !services.isEmpty, let envelope = self[id] { countComing(envelope.message, to: envelope.to, -1) }
    freePositions.append(id.slot)
    addresses[Int(id.slot)] = Address()
    return envelopes[Int(id.slot)].take()
  }

  private mutating func countComing(_ message: M.Message, to machine: MachineID, _ change: Int) {
    guard !services[machine.index].isEmpty, [.balanced, .pinned].contains(M.routing(of: message)) else { return }
    coming[machine.index] += change
  }

  private mutating func post(
    _ message: consuming M.Message, from: MachineID, to: MachineID, _ purpose: TimerPurpose, _ scratch: inout Scratch
  ) {
    let to = services.isEmpty ? to : route(message, from: from, to: to)
    if !services.isEmpty { countComing(message, to: to, 1) }
    let position = freePositions.popLast() ?? UInt32(envelopes.count)
    let id = EnvelopeID(slot: position, serial: nextSerial)
    nextSerial &+= 1
    let purpose = if purpose == .background, M.isWork(message) { TimerPurpose.work } else { purpose }
    if Int(position) == envelopes.count {
      envelopes.append(nil)
      addresses.append(Address())
    }
    envelopes[Int(position)] = Envelope<M>(id: id, from: from, to: to, message: message, purpose: purpose)
    addresses[Int(position)] = Address(serial: id.serial, receiver: to)
    scratch.tell(.sent(id), or: .sent(id, purpose))
  }

  public func isSevered(from: MachineID, to: MachineID) -> Bool {
    !severedLinks.isEmpty && severedLinks.contains(Link(from: from, to: to))
  }

  private mutating func sever(_ link: Link, _ scratch: inout Scratch) -> Bool {
    guard !severedLinks.contains(link) else { return false }
    severedLinks.insert(link, at: severedLinks.firstIndex { link < $0 } ?? severedLinks.count)
    scratch.tell(.severed(from: link.from, to: link.to))
    return true
  }

  private mutating func heal(_ link: Link, _ scratch: inout Scratch) -> Bool {
    guard let position = severedLinks.firstIndex(of: link) else { return false }
    severedLinks.remove(at: position)
    scratch.tell(.healed(from: link.from, to: link.to))
    return true
  }
}

// MARK: - Machines

extension Cluster {
  private mutating func fire(_ timer: M.Timer, of machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard let armed = slots[machine.index].takeDue(timer) else { return false }
    if armed.isDurable { slots[machine.index].ripe.append(Slot.RipeTimer(timer: timer)) }
    scratch.tell(.fired(machine, armed), or: .timerEnded(armed.purpose))
    step(machine, .timer(timer), armed.purpose, endsAction: true, &scratch)
    return true
  }

  private mutating func choose(
    _ option: Int, _ token: M.Timer, of machine: MachineID, _ scratch: inout Scratch
  ) -> Bool {
    guard slots[machine.index].isRunning, let choice = slots[machine.index].takeChoice(token, offering: option)
    else { return false }
    scratch.tell(.chosen(machine, choice, option: option))
    step(machine, .chosen(token, option: option), choice.purpose, &scratch)
    return true
  }

  private mutating func invoke(_ operation: M.Operation, at machine: MachineID, _ scratch: inout Scratch) -> Bool {
    if self[machine].status == .crashed { return miss(operation, at: machine, &scratch) }
    guard self[machine].isRunning else { return false }
    if self[machine].isRefusing, miss(operation, at: machine, &scratch) { return true }
    step(machine, .invoke(operation), .work, endsAction: true, &scratch)
    return true
  }

  private mutating func miss(_ operation: M.Operation, at machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard let missed = M.miss(operation) else { return false }
    if let write = missed.write {
      commit(write, at: machine)
      slots[machine.index].machine.learn(write)
    }
    scratch.tell(.observed(machine, .work(missed.observation)))
    return true
  }

  private mutating func accept(_ machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard setRefusing(false, machine, &scratch) else { return false }
    if self[machine].status == .up, let timer = self[machine].machine.catchUp(afterCrash: false) {
      interpret(.arm(timer, after: .immediately, purpose: .work), of: machine, .work, &scratch)
    }
    return true
  }

  private mutating func resume(_ machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard setPaused(false, machine, &scratch) else { return false }
    if self[machine].status == .up, let timer = self[machine].machine.catchUpAfterPause() {
      interpret(.arm(timer, after: .immediately, purpose: .work), of: machine, .work, &scratch)
    }
    return true
  }

  private mutating func setPaused(_ isPaused: Bool, _ machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard slots[machine.index].isPaused != isPaused else { return false }
    slots[machine.index].isPaused = isPaused
    scratch.tell(isPaused ? .paused(machine) : .resumed(machine))
    return true
  }

  private mutating func setRefusing(_ isRefusing: Bool, _ machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard slots[machine.index].isRefusing != isRefusing else { return false }
    slots[machine.index].isRefusing = isRefusing
    scratch.tell(isRefusing ? .refusing(machine) : .accepting(machine))
    return true
  }

  /// Lets a machine take one input and interprets what it asks for.
  private mutating func step(
    _ machine: MachineID, _ input: Input<M>, _ purpose: TimerPurpose, endsAction: Bool = false,
    _ scratch: inout Scratch
  ) {
    slots[machine.index].machine.step(input, into: &scratch.outbox)
    while !scratch.outbox.isEmpty {
      let output = scratch.outbox.removeFirst()
      interpret(consume output, of: machine, purpose, endsAction: endsAction && scratch.outbox.isEmpty, &scratch)
    }
    if !scratch.instant.isEmpty { deliverInstant(from: machine, &scratch) }
  }

  private mutating func interpret(
    _ output: consuming Output<M>, of machine: MachineID, _ purpose: TimerPurpose, endsAction: Bool = false,
    _ scratch: inout Scratch
  ) {
    switch consume output {
    case .send(let message, let receiver):
      if M.isInstant(message) { return scratch.instant.append((message, receiver)) }
      sendWhenDurable(message, from: machine, to: receiver, purpose, &scratch)
    case .sendAhead(let message, let receiver):
      post(message, from: machine, to: receiver, purpose, &scratch)
    case .arm(let timer, let range, let timerPurpose):
      disarm(timer, of: machine, &scratch)
      if endsAction, scratch.isHurried, scratch.instant.isEmpty, timerPurpose == .work, case .exactly(.zero) = range {
        scratch.boundary = (machine, timer)
      } else {
        arm(timer, range, timerPurpose, isDurable: false, of: machine, &scratch)
      }
    case .armDurably(let timer, let range, let timerPurpose):
      armDurably(timer, range, timerPurpose, of: machine, &scratch)
    case .disarm(let timer):
      disarm(timer, of: machine, &scratch)
      if !slots[machine.index].openChoices.isEmpty { abandonChoice(timer, of: machine, &scratch) }
    case .choose(let token, let weights):
      open(token, weights, purpose, of: machine, &scratch)
    case .persist(let write):
      slots[machine.index].pending.append(Slot.PendingWrite(write: write, purpose: purpose))
      scratch.tell(.writeStarted(machine, purpose))
    case .commit(let write):
      commit(write, at: machine)
    case .observe(let observation):
      scratch.tell(.observed(machine, observation), or: .observed(machine, observation))
    }
  }

  private mutating func arm(
    _ timer: M.Timer, _ range: DurationRange, _ purpose: TimerPurpose, isDurable: Bool, of machine: MachineID,
    _ scratch: inout Scratch
  ) {
    let armed = slots[machine.index].arm(timer, range, purpose, isDurable: isDurable)
    scratch.tell(.armed(machine, armed), or: .armed(machine, armed))
  }

  private mutating func armDurably(
    _ timer: M.Timer, _ range: DurationRange, _ purpose: TimerPurpose, of machine: MachineID, _ scratch: inout Scratch
  ) {
    guard !slots[machine.index].timerTable.contains(timer) else { return }
    let isRipe = slots[machine.index].removeRipe(timer)
    arm(timer, isRipe ? .immediately : range, purpose, isDurable: true, of: machine, &scratch)
  }

  private mutating func disarm(_ timer: M.Timer, of machine: MachineID, _ scratch: inout Scratch) {
    guard let armed = slots[machine.index].disarm(timer) else { return }
    scratch.tell(.disarmed(machine, armed), or: .timerEnded(armed.purpose))
  }
}

// MARK: - Step boundaries

extension Cluster {
  /// Does the action that fires `scratch.boundary`, and leaves the cluster as if that timer had been armed.
  public mutating func crossBoundary(into scratch: inout Scratch) {
    scratch.forgetEvents()
    guard let (machine, timer) = scratch.boundary.take() else { return }
    slots[machine.index].nextGeneration &+= 1
    step(machine, .timer(timer), .work, endsAction: true, &scratch)
  }

  /// Arms `scratch.boundary` after all, because something else comes first. That is no action.
  public mutating func armBoundary(into scratch: inout Scratch) {
    scratch.forgetEvents()
    guard let (machine, timer) = scratch.boundary.take() else { return }
    arm(timer, .immediately, .work, isDurable: false, of: machine, &scratch)
  }
}

// MARK: - Choices

extension Cluster {
  private mutating func open(
    _ token: M.Timer, _ weights: [UInt32], _ purpose: TimerPurpose, of machine: MachineID, _ scratch: inout Scratch
  ) {
    precondition(weights.contains { $0 > 0 }, "a choice has an option that can be chosen")
    abandonChoice(token, of: machine, &scratch)
    let choice = OpenChoice<M>(
      token: token, weights: weights, purpose: purpose, generation: slots[machine.index].nextGeneration)
    slots[machine.index].nextGeneration &+= 1
    slots[machine.index].openChoices.append(choice)
    scratch.tell(.choiceOpened(machine, choice))
  }

  private mutating func abandonChoice(_ token: M.Timer, of machine: MachineID, _ scratch: inout Scratch) {
    guard let choice = slots[machine.index].takeChoice(token) else { return }
    scratch.tell(.choiceAbandoned(machine, choice))
  }
}

// MARK: - Disks

extension Cluster {
  /// The one place where a message waits for the disk.
  ///
  /// It waits for every earlier write of its machine, not only for those of its own step: a search found two leaders in
  /// one term when a repeated vote request was answered while the vote itself was still being written.
  private mutating func sendWhenDurable(
    _ message: consuming M.Message, from machine: MachineID, to receiver: MachineID, _ purpose: TimerPurpose,
    _ scratch: inout Scratch
  ) {
    let pending = slots[machine.index].pending.count
    guard pending > 0 else { return post(message, from: machine, to: receiver, purpose, &scratch) }
    let needed = slots[machine.index].writesCompleted &+ UInt32(pending)
    slots[machine.index].held.append(
      Slot.HeldMessage(message: message, receiver: receiver, purpose: purpose, writesNeeded: needed))
  }

  private mutating func commit(_ write: M.Write, at machine: MachineID) {
    M.absorb(write, into: &slots[machine.index].store)
    for other in instances(of: machine) where other != machine {
      M.absorb(write, into: &slots[other.index].store)
      slots[other.index].machine.learn(write)
    }
  }

  private mutating func completeWrite(_ machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard slots[machine.index].isRunning, !slots[machine.index].pending.isEmpty else { return false }
    let done = slots[machine.index].pending.removeFirst()
    M.absorb(done.write, into: &slots[machine.index].store)
    slots[machine.index].writesCompleted &+= 1
    scratch.tell(.writeCompleted(machine, done.purpose))
    releaseHeld(by: machine, &scratch)
    step(machine, .persisted(done.write), done.purpose, &scratch)
    return true
  }

  private mutating func releaseHeld(by machine: MachineID, _ scratch: inout Scratch) {
    let completed = slots[machine.index].writesCompleted
    while let first = slots[machine.index].held.first, first.writesNeeded <= completed {
      slots[machine.index].held.removeFirst()
      post(first.message, from: machine, to: first.receiver, first.purpose, &scratch)
    }
  }

  private mutating func crash(_ machine: MachineID, _ fate: CrashFate, _ scratch: inout Scratch) -> Bool {
    guard slots[machine.index].status == .up else { return false }
    let pending = slots[machine.index].pending
    for timer in slots[machine.index].timers where !timer.isDurable {
      scratch.tell(.disarmed(machine, timer))
    }
    for choice in slots[machine.index].openChoices { scratch.tell(.choiceAbandoned(machine, choice)) }
    for write in pending { scratch.tell(.writeAbandoned(machine, write.purpose)) }
    switch fate {
    case .keepPending:
      for write in pending { M.absorb(write.write, into: &slots[machine.index].store) }
    case .losePending:
      break
    case .wipeDisk:
      slots[machine.index].store = M.wiped(slots[machine.index].store)
    }
    slots[machine.index].timerTable.keepDurable()
    slots[machine.index].openChoices = []
    slots[machine.index].pending = Deque()
    slots[machine.index].held.removeAll()
    slots[machine.index].writesCompleted = 0
    slots[machine.index].isPaused = false
    slots[machine.index].status = .crashed
    scratch.tell(.crashed(machine, fate, lostWrites: fate == .keepPending ? 0 : pending.count))
    if let successor = instances(of: machine).first(where: { isAvailable($0, to: machine) }),
      let timer = self[successor].machine.catchUp(afterCrash: true)
    {
      interpret(.arm(timer, after: .exactly(.seconds(1)), purpose: .work), of: successor, .work, &scratch)
    }
    if fate == .keepPending {
      for (message, receiver) in self[machine].machine.closingNotices() { scratch.instant.append((message, receiver)) }
      if !scratch.instant.isEmpty { deliverInstant(from: machine, &scratch) }
    }
    return true
  }

  private mutating func restart(_ machine: MachineID, _ scratch: inout Scratch) -> Bool {
    guard slots[machine.index].status == .crashed else { return false }
    slots[machine.index].machine = M.restart(
      from: slots[machine.index].store, previous: slots[machine.index].machine)
    slots[machine.index].status = .up
    slots[machine.index].incarnation &+= 1
    scratch.tell(.restarted(machine))
    step(machine, .start(incarnation: slots[machine.index].incarnation), .work, &scratch)
    return true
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
    for case let envelope? in envelopes { flying &+= fingerprinter.fingerprint(ofPart: envelope) }
    fingerprinter.feed(flying)
  }

  /// Of a machine with its disk, its timers and what it has not sent.
  public func fingerprint(of machine: MachineID) -> UInt64 { slots.fingerprint(at: machine.index, .identity) }
}
