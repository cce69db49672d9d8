public import MachineContract
public import Primitives

/// A machine with what surrounds it: its disk, its timers, and what it wants to send.
public struct Slot<M: Machine>: Equatable, Sendable {
  public enum Status: UInt8, Sendable {
    case up, crashed
  }

  /// A message that waits for the writes made before it.
  struct HeldMessage: Equatable, Sendable {
    let message: M.Message
    let receiver: MachineID
    let purpose: TimerPurpose
    /// Leaves when this many writes of the incarnation are durable.
    let writesNeeded: UInt32
  }

  struct PendingWrite: Equatable, Sendable {
    let write: M.Write
    let purpose: TimerPurpose
  }

  struct RipeTimer: Equatable, Sendable, Indexed {
    enum Column: Int, CaseIterable { case timer }

    let timer: M.Timer

    func key(_ column: Column) -> UInt64? { timer.fingerprint }
  }

  public internal(set) var machine: M
  /// What is durable.
  public internal(set) var store: M.Store
  public internal(set) var status = Status.up { didSet { isRunning = status == .up && !isPaused } }
  public internal(set) var isPaused = false { didSet { isRunning = status == .up && !isPaused } }
  /// Able to take an input now. Stored, because the compiler copies the whole slot for a computed property.
  public private(set) var isRunning = true
  public internal(set) var isRefusing = false
  public internal(set) var incarnation: UInt32 = 0
  var timerTable = TimerTable<M>()
  /// Durable timers that fired and were not disarmed: armed again they fire at once.
  var ripe = IndexedList<RipeTimer>()
  /// In the order in which they were opened.
  var openChoices = IndexedList<OpenChoice<M>>()
  /// Oldest first; they become durable in this order.
  var pending = Deque<PendingWrite>()
  /// In the order in which they were sent.
  var held = Deque<HeldMessage>()
  var writesCompleted: UInt32 = 0
  var nextGeneration: UInt32 = 0

  init(machine: M, store: M.Store) {
    self.machine = machine
    self.store = store
  }

  /// In the order in which they were armed.
  public var timers: [ArmedTimer<M>] { timerTable.all }
  /// Nil once it has fired or was disarmed. O(n).
  public func timer(generation: UInt32) -> M.Timer? {
    var found: M.Timer?
    timerTable.visit { if $0.generation == generation { found = $0.timer } }
    return found
  }
  /// In the order in which they were opened.
  public var choices: [OpenChoice<M>] { Array(openChoices) }
  /// Nil once it was made or taken back.
  public func choice(generation: UInt32) -> OpenChoice<M>? {
    openChoices.firstIndex(.generation, UInt64(generation)).map { openChoices[$0] }
  }

  /// No key path: in generic code one is made anew at every call.
  public var pendingWrites: [M.Write] { pending.map { $0.write } }
  public var hasPendingWrites: Bool { !pending.isEmpty }
  public var newestPendingWrite: M.Write? { pending.last?.write }
  public var isHoldingMessages: Bool { !held.isEmpty }
  /// Whether something like this was sent to a machine and waits for a write made before it.
  public func isHolding(for receiver: MachineID, _ isMeant: (M.Message) -> Bool) -> Bool {
    held.contains { $0.receiver == receiver && isMeant($0.message) }
  }

  // Mutating, because the cluster then works on the slot where it lies: read from outside, it would be copied whole.

  /// Removes the open choice; nil where there is none under this token, or none with this option.
  mutating func takeChoice(_ token: M.Timer, offering option: Int? = nil) -> OpenChoice<M>? {
    guard let position = openChoices.firstIndex(.token, token.fingerprint, where: { $0.token == token }),
      option.map(openChoices[position].options.contains) ?? true
    else { return nil }
    return openChoices.remove(at: position)
  }

  /// Precondition: the timer is not armed.
  @inline(__always)
  mutating func arm(_ request: TimerRequest<M>, hash: UInt32, isDurable: Bool, at machine: MachineID) -> TimerID {
    let armed = ArmedTimer<M>(
      timer: request.timer, purpose: request.purpose, isDurable: isDurable, generation: nextGeneration,
      range: request.range)
    nextGeneration &+= 1
    return TimerID(slot: timerTable.insert(armed, hash: hash), generation: armed.generation, machine: machine)
  }

  /// Forgets that a durable timer has fired; false where it had not.
  @discardableResult
  mutating func removeRipe(_ timer: M.Timer) -> Bool {
    guard let position = ripe.firstIndex(.timer, timer.fingerprint, where: { $0.timer == timer }) else { return false }
    ripe.remove(at: position)
    return true
  }
}

extension Slot: Fingerprintable {
  /// Left out: incarnation, timer generations and counts of writes, which tell the past and not the future.
  @inline(__always)
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(status.rawValue) | (isPaused ? 2 : 0) | (isRefusing ? 4 : 0))
    fingerprinter.feed(store)
    if status == .up || machine.hasServer {
      fingerprinter.feed(machine)
    }
    fingerprinter.feed(pending.count)
    for write in pending { fingerprinter.feed(write.write) }
    fingerprinter.feed(held.count)
    for message in held {
      fingerprinter.feed(message.message)
      fingerprinter.feed(message.receiver)
      fingerprinter.feed(UInt64(message.writesNeeded &- writesCompleted))
    }
    // A sum, because the order in which timers were armed and choices opened decides nothing.
    var armed: UInt64 = 0
    timerTable.visit { armed &+= fingerprinter.fingerprint(ofPart: $0.timer) }
    for choice in openChoices {
      var one = Fingerprinter(seed: 1, renaming: fingerprinter.renaming)
      one.feed(choice.token)
      for weight in choice.weights { one.feed(UInt64(weight)) }
      armed &+= one.value
    }
    fingerprinter.feed(armed)
    var fired: UInt64 = 0
    for ripe in ripe { fired &+= fingerprinter.fingerprint(ofPart: ripe.timer) }
    fingerprinter.feed(fired)
  }
}
