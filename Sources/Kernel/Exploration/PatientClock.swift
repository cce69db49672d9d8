public import ClusterModel
public import MachineContract
public import Primitives

/// Time for explorations: as long as anything is on its way or being written, no time passes; then it passes to the
/// next timer that is due.
///
/// What every interleaving of messages and writes can lead to is explored, and timers fire in the order of their
/// lengths. That a timer fires while a message is under way, or before a shorter one, is a fault of its own, with a
/// budget. An under-approximation: a report names it. Timers of background activity never fire.
///
/// An untimed clock is for races. Delays, restarts and arrivals come in any order among the messages, and any other
/// timer waits until only arrivals are left.
public struct PatientClock<M: Machine>: Equatable, Sendable {
  /// What it does to the clock that something is due.
  public struct Turn: Fingerprintable, Equatable, Sendable {
    /// Microseconds. None for a timer that overtakes another: it is taken to have been short.
    fileprivate let elapsed: Int64
    /// The position of an arrival, which no event takes off the clock.
    fileprivate let arrival: Int?

    public func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(Int(elapsed))
      fingerprinter.feed(arrival ?? -1)
    }
  }

  /// What may happen beside deliveries.
  public struct Agenda {
    /// Without haste; a turn where the action is the clock's.
    public var patient: [(action: Action<M>, turn: Turn?)] = []
    /// Timers that would have to wait, were nothing in a hurry.
    public var hasty: [(action: Action<M>, turn: Turn)] = []
    /// Nothing may happen without haste, not even a delivery.
    public var isAtRest = false
  }

  fileprivate enum Kind: Equatable, Sendable {
    case timer(M.Timer)
    /// A timer that nobody waits for. It goes off in its turn, never before, and only while something else is to come.
    case expiry(M.Timer)
    case restart
    /// Something that comes from outside, once.
    case arrival(number: Int)
  }

  fileprivate struct Entry: Sendable {
    let machine: MachineID
    let kind: Kind
    /// Microseconds from now; 0 for what takes no time and comes among the messages.
    var remaining: Int64
  }

  /// In the order in which they were armed.
  private var entries: [Entry] = []
  /// How long a machine that crashed stays down.
  private let restart: SimDuration
  private let isUntimed: Bool
  /// By the number of an arrival. Kept apart, so that entries are plain values.
  private let operations: [M.Operation]

  /// - Parameter arrivals: what comes from outside, and when.
  public init(
    restart: SimDuration = .seconds(1), arrivals: [(SimDuration, MachineID, M.Operation)] = [], isUntimed: Bool = false
  ) {
    (self.restart, self.isUntimed) = (restart, isUntimed)
    operations = arrivals.map { $0.2 }
    entries = arrivals.enumerated().map { number, arrival in
      Entry(machine: arrival.1, kind: .arrival(number: number), remaining: isUntimed ? 0 : arrival.0.microseconds)
    }
  }

  /// Written out, because the `==` of an array of entries is not specialized for the machine.
  public static func == (left: Self, right: Self) -> Bool {
    (left.restart, left.isUntimed, left.entries.count) == (right.restart, right.isUntimed, right.entries.count)
      && left.entries.indices.allSatisfy { left.entries[$0].isSame(as: right.entries[$0]) }
      && left.operations == right.operations
  }

  public func agenda(_ cluster: Cluster<M>) -> Agenda {
    var agenda = Agenda()
    let running = cluster.machineIDs.filter { cluster[$0].isRunning }
    for machine in running where cluster[machine].hasPendingWrites {
      agenda.patient.append((.completeWrite(machine), nil))
    }
    for machine in running {
      for choice in cluster[machine].choices {
        agenda.patient += choice.options.map { (.choose(machine, choice.token, option: $0), nil) }
      }
    }
    var isBusy = !agenda.patient.isEmpty || cluster.inFlight.contains { !cluster[$0.to].isPaused }
    var able = entries.enumerated().filter { $0.element.canHappen(in: cluster, operations) }
    for (position, entry) in isUntimed ? able : [] where entry.isUntimed(in: cluster) {
      agenda.patient.append((entry.action(operations), Turn(elapsed: 0, arrival: entry.isArrival ? position : nil)))
      if !entry.isArrival { isBusy = true }
      able.removeAll { $0.offset == position }
    }
    let next = able.map { $0.element.remaining }.min()
    let now = isBusy || able.allSatisfy { $0.element.isExpiry } ? 0 : next
    for (position, entry) in able {
      let turn = Turn(elapsed: entry.remaining == next ? entry.remaining : 0, arrival: entry.isArrival ? position : nil)
      if entry.remaining == now {
        agenda.patient.append((entry.action(operations), turn))
      } else if entry.isTimer {
        agenda.hasty.append((entry.action(operations), turn))
      }
    }
    agenda.isAtRest = !isBusy && agenda.patient.isEmpty
    return agenda
  }

  /// Feeds all that `agenda` reads of a slot.
  public static func feedRead(of slot: Slot<M>, isUntimed: Bool = false, into view: inout Fingerprinter) {
    for armed in isUntimed ? slot.timers : [] where slot.machine.role(of: armed.timer) == .delay {
      view.feed(armed.timer)
    }
    for flag in [slot.status == .up, slot.isPaused, slot.hasPendingWrites] { view.feed(flag) }
    for choice in slot.choices {
      view.feed(choice.token)
      view.feed(choice.options.map(UInt64.init))
    }
  }

  public mutating func take(_ turn: Turn) {
    for position in entries.indices { entries[position].pass(turn.elapsed) }
    if let arrival = turn.arrival { entries.remove(at: arrival) }
  }

  /// Whether `note` makes anything of an event.
  public static func reads(_ event: Event<M>) -> Bool {
    switch event {
    case .armed(_, let armed), .disarmed(_, let armed), .fired(_, let armed): armed.purpose != .background
    case .crashed, .restarted: true
    case .sent, .delivered, .lost, .refused, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
      .writeAbandoned, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
      false
    }
  }

  /// Takes in what an action did.
  public mutating func note(_ events: [Event<M>]) {
    for event in events {
      switch event {
      case .armed(let machine, let armed):
        guard let kind = kind(of: armed) else { break }
        entries.append(Entry(machine: machine, kind: kind, remaining: armed.range.typical.microseconds))
      case .disarmed(let machine, let armed), .fired(let machine, let armed):
        if let kind = kind(of: armed) { remove(kind, of: machine) }
      case .crashed(let machine, _, _):
        entries.append(Entry(machine: machine, kind: .restart, remaining: restart.microseconds))
      case .restarted(let machine): remove(.restart, of: machine)
      case .sent, .delivered, .lost, .refused, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted,
        .writeCompleted, .writeAbandoned, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
        break
      }
    }
  }

  private func kind(of armed: ArmedTimer<M>) -> Kind? {
    switch armed.purpose {
    case .work: .timer(armed.timer)
    case .expiry: .expiry(armed.timer)
    case .background: nil
    }
  }

  private mutating func remove(_ kind: Kind, of machine: MachineID) {
    guard let position = entries.firstIndex(where: { $0.machine == machine && $0.kind == kind }) else { return }
    entries.remove(at: position)
  }
}

extension PatientClock.Entry {
  fileprivate func action(_ operations: [M.Operation]) -> Action<M> {
    switch kind {
    case .timer(let timer), .expiry(let timer): .fire(machine, timer)
    case .restart: .restart(machine)
    case .arrival(let number): .invoke(machine, operations[number])
    }
  }

  /// What is due at a machine that is down waits until it is up, unless its server takes it.
  fileprivate func canHappen(in cluster: Cluster<M>, _ operations: [M.Operation]) -> Bool {
    switch kind {
    case .timer(let timer), .expiry(let timer): cluster.canTake(.timer(timer), at: machine)
    case .restart: true
    case .arrival(let number): cluster[machine].isRunning || M.miss(operations[number]) != nil
    }
  }

  fileprivate func isUntimed(in cluster: Cluster<M>) -> Bool {
    switch kind {
    case .timer(let timer): cluster[machine].machine.role(of: timer) == .delay
    case .expiry: false
    case .restart, .arrival: true
    }
  }

  fileprivate func isSame(as other: Self) -> Bool {
    machine == other.machine && remaining == other.remaining && kind == other.kind
  }

  fileprivate mutating func pass(_ time: Int64) { remaining -= min(remaining, time) }

  fileprivate var isTimer: Bool {
    if case .timer = kind { true } else { false }
  }

  fileprivate var isArrival: Bool {
    if case .arrival = kind { true } else { false }
  }

  fileprivate var isExpiry: Bool {
    if case .expiry = kind { true } else { false }
  }
}

extension PatientClock: Fingerprintable {
  /// A sum: in which order timers were armed decides nothing.
  public func feed(into fingerprinter: inout Fingerprinter) {
    var sum: UInt64 = 0
    for entry in entries {
      var one = Fingerprinter()
      one.feed(entry.machine)
      switch entry.kind {
      case .timer(let timer), .expiry(let timer): one.feed(timer)
      case .restart: one.feed(0 as UInt64)
      case .arrival(let number): one.feed(operations[number])
      }
      one.feed(UInt64(bitPattern: entry.remaining))
      sum &+= one.value
    }
    fingerprinter.feed(entries.count)
    fingerprinter.feed(sum)
  }
}
