import ClusterModel
import Exploration
import LogContract
import MachineContract
import Primitives

/// What is remembered of a path on the bench beside the machines.
struct BenchMemory<Log: BenchedLog>: Fingerprintable, Sendable {
  var left: Budgets
  var laws: Log.Laws
  var common = CommonLaws()
  /// Which payloads were appended, a bit for each: bit 0 is payload 1.
  var appended: UInt64 = 0
  /// What the last action broke; a path ends there. Part of the state: of two orders of the same actions, which lead to
  /// the same machines, one can break a law and the other none.
  var broken: [LawViolation] = []

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(left)
    fingerprinter.feed(laws)
    fingerprinter.feed(common)
    fingerprinter.feed(appended)
    for law in broken { fingerprinter.feed(name: law.id) }
  }
}

/// What happened before a search, and what it led to.
struct BenchPrologue<Log: BenchedLog>: Sendable {
  /// By number among the choices of each state, with nothing left out of them.
  var choices: [Int]
  var cluster: Cluster<Log.M>
  var memory: BenchMemory<Log>
}

/// What may come next on the bench: everything that the protocol and the network can do at any time, and within their
/// budgets what clients, operators and faults can.
struct BenchRules<Log: BenchedLog>: ExplorationRules {
  typealias M = Log.M
  typealias Memory = BenchMemory<Log>

  let log: Log
  let limits: Budgets
  let reductions: Reductions
  let renamings: [Renaming]
  /// What has happened before anything may come next; nil where nothing has.
  var prologue: BenchPrologue<Log>?

  init(_ log: Log, limits: Budgets, reductions: Reductions) {
    self.log = log
    self.limits = limits
    self.reductions = reductions
    renamings = reductions.symmetry ? Renaming.all(ofFirst: log.interchangeable) : [.identity]
  }

  /// The same without leaving anything out, so that every path is one of its own.
  var unreduced: Self { Self(log, limits: limits, reductions: .none) }

  /// The cluster and the memory from which everything begins: behind the prologue.
  func start() -> (cluster: Cluster<M>, memory: Memory) {
    prologue.map { ($0.cluster, $0.memory) } ?? origin()
  }

  /// The cluster, started, and the memory before anybody has asked for anything.
  func origin() -> (cluster: Cluster<M>, memory: Memory) {
    var cluster = Cluster<M>(log.machines())
    var scratch = Cluster<M>.Scratch()
    cluster.start(into: &scratch)
    var memory = Memory(left: limits, laws: log.laws())
    judge(scratch.events, cluster, &memory)
    return (cluster, memory)
  }

  // MARK: Choices

  func choices(_ cluster: Cluster<M>, _ memory: Memory) -> [Action<M>] {
    guard memory.broken.isEmpty else { return [] }
    if reductions.promptWrites, memory.left[.unsyncedCrashes] == 0,
      let writer = cluster.machineIDs.first(where: { cluster[$0].isRunning && cluster[$0].hasPendingWrites })
    {
      return [.completeWrite(writer)]
    }
    var actions: [Action<M>] = []
    for envelope in cluster.inFlight where !cluster[envelope.to].isPaused { actions.append(.deliver(envelope.id)) }
    for machine in cluster.machineIDs where cluster[machine].isRunning && cluster[machine].hasPendingWrites {
      actions.append(.completeWrite(machine))
    }
    addTimers(cluster, memory, &actions)
    addRequests(cluster, memory, &actions)
    addFaults(cluster, memory, &actions)
    return actions
  }

  private func addTimers(_ cluster: Cluster<M>, _ memory: Memory, _ actions: inout [Action<M>]) {
    var isQuiet: Bool?
    for machine in cluster.machineIDs where cluster[machine].isRunning {
      for armed in cluster[machine].timers {
        switch log.allowance(for: armed.timer, of: machine, in: cluster) {
        case .never: break
        case .anyTime(let budget):
          if memory.left.allows(budget) { actions.append(.fire(machine, armed.timer)) }
        case .whenQuiet:
          if isQuiet == nil { isQuiet = self.isQuiet(cluster) }
          if isQuiet == true { actions.append(.fire(machine, armed.timer)) }
        }
      }
    }
  }

  /// Nothing is being written, and what is on its way would change nothing.
  private func isQuiet(_ cluster: Cluster<M>) -> Bool {
    guard !cluster.machineIDs.contains(where: { cluster[$0].isRunning && cluster[$0].hasPendingWrites }) else {
      return false
    }
    var scratch = Cluster<M>.Scratch()
    for envelope in cluster.inFlight where !cluster[envelope.to].isPaused {
      var after = cluster
      after.apply(.deliver(envelope.id), into: &scratch)
      if !isIdle(envelope.to, scratch.events, before: cluster, after: after) { return false }
    }
    return true
  }

  /// Whether a delivery left everything but the message as it was.
  private func isIdle(_ machine: MachineID, _ events: [Event<M>], before: Cluster<M>, after: Cluster<M>) -> Bool {
    for event in events {
      switch event {
      case .delivered, .lost, .armed, .disarmed: break
      case .sent, .refused, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
        .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
        return false
      }
    }
    return before.fingerprint(of: machine) == after.fingerprint(of: machine)
  }

  private func addRequests(_ cluster: Cluster<M>, _ memory: Memory, _ actions: inout [Action<M>]) {
    if memory.left[.appends] > 0 {
      let targets = log.appendTargets(in: cluster)
      for payload in nextPayloads(memory) {
        for machine in targets {
          actions.append(.invoke(machine, .append(request: UInt64(payload.number), payload)))
        }
      }
    }
    if memory.left[.reads] > 0 {
      let request = nextRead(memory)
      for machine in log.readTargets(in: cluster) { actions.append(.invoke(machine, .read(request: request, from: 1))) }
    }
    for request in log.requests(in: cluster) where memory.left.allows(request.budget) {
      actions.append(.invoke(request.machine, request.operation))
    }
  }

  /// Payloads that may be appended next: the first that was not, or with the reduction off any that was not.
  private func nextPayloads(_ memory: Memory) -> [BenchPayload] {
    let free = (1...limits[.appends]).filter { memory.appended & 1 << UInt64($0 - 1) == 0 }
    return (reductions.payloads ? Array(free.prefix(1)) : free).map { BenchPayload(UInt8($0)) }
  }

  /// The request of the next read. They count on where those of appends can never be.
  static func read(limits: Budgets, left: Budgets) -> UInt64 { UInt64(256 + limits[.reads] - left[.reads]) }

  private func nextRead(_ memory: Memory) -> UInt64 { Self.read(limits: limits, left: memory.left) }

  private func addFaults(_ cluster: Cluster<M>, _ memory: Memory, _ actions: inout [Action<M>]) {
    let left = memory.left
    for machine in cluster.machineIDs {
      if cluster[machine].status == .crashed { actions.append(.restart(machine)) }
      guard cluster[machine].status == .up else { continue }
      if left[.crashes] > 0 { actions.append(.crash(machine, .keepPending)) }
      // With nothing to lose it is a crash like any other.
      if left[.unsyncedCrashes] > 0, cluster[machine].hasPendingWrites || left[.crashes] == 0 {
        actions.append(.crash(machine, .losePending))
      }
      if left[.wipes] > 0 { actions.append(.crash(machine, .wipeDisk)) }
      if cluster[machine].isPaused {
        actions.append(.resume(machine))
      } else if left[.pauses] > 0 {
        actions.append(.pause(machine))
      }
    }
    if left[.drops] > 0 || left[.duplicates] > 0 {
      for envelope in cluster.inFlight {
        if left[.drops] > 0 { actions.append(.drop(envelope.id)) }
        if left[.duplicates] > 0 { actions.append(.duplicate(envelope.id)) }
      }
    }
    addPartitions(cluster, memory, &actions)
  }

  private func addPartitions(_ cluster: Cluster<M>, _ memory: Memory, _ actions: inout [Action<M>]) {
    for link in cluster.severedLinks { actions.append(.heal(from: link.from, to: link.to)) }
    guard memory.left[.partitions] > 0 else { return }
    for from in cluster.machineIDs {
      for to in cluster.machineIDs where from != to && !cluster.isSevered(from: from, to: to) {
        actions.append(.sever(from: from, to: to))
      }
    }
  }

  // MARK: What follows

  @discardableResult
  func follow(
    _ action: Action<M>, _ events: [Event<M>], before: Cluster<M>, after: Cluster<M>, depth: Int, memory: inout Memory
  ) -> Bool {
    if reductions.idleDeliveries, case .deliver(let id) = action, let envelope = before[id],
      isIdle(envelope.to, events, before: before, after: after)
    {
      return false
    }
    pay(for: action, before, &memory)
    judge(events, after, &memory)
    if case .fire(let machine, _) = action { return !isRepetition(machine, events, before: before, after: after) }
    return true
  }

  /// Whether a timer did no more than say again what is still on its way. One more copy is what `--duplicates` pays
  /// for; and whoever asks a machine that is down, again and again, would make copies for ever. Random schedules have
  /// an end, and go on with the copy.
  private func isRepetition(
    _ machine: MachineID, _ events: [Event<M>], before: Cluster<M>, after: Cluster<M>
  ) -> Bool {
    let saysNothingNew = events.allSatisfy { event in
      switch event {
      case .fired, .armed, .disarmed: true
      case .sent(let id):
        after[id].map { copy in
          before.inFlight.contains { $0.from == copy.from && $0.to == copy.to && $0.message == copy.message }
        } ?? false
      case .delivered, .lost, .refused, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
        .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed:
        false
      }
    }
    return saysNothingNew && before.fingerprint(of: machine) == after.fingerprint(of: machine)
  }

  func localStep(_ action: Action<M>, in cluster: Cluster<M>) -> LocalStep? {
    guard reductions.commutingDeliveries else { return nil }
    switch action {
    case .deliver(let id):
      guard let envelope = cluster[id] else { return nil }
      var key = Fingerprinter()
      key.feed(envelope.from)
      key.feed(envelope.message)
      return LocalStep(envelope.to, key: key.value)
    case .completeWrite(let machine): return LocalStep(machine, key: 0)
    case .fire, .choose, .drop, .duplicate, .crash, .restart, .pause, .resume, .refuse, .accept, .sever, .heal, .invoke:
      return nil
    }
  }

  /// What nobody hears of: laws judge what is observed in its order.
  func localStep(_ action: Action<M>, _ events: [Event<M>], before: Cluster<M>) -> LocalStep? {
    let isSilent = !events.contains { event in
      switch event {
      case .observed, .lost, .refused: true
      case .sent, .delivered, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted,
        .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed,
        .healed:
        false
      }
    }
    return isSilent ? localStep(action, in: before) : nil
  }

  private func pay(for action: Action<M>, _ before: Cluster<M>, _ memory: inout Memory) {
    switch action {
    case .invoke(let machine, let operation): pay(for: operation, at: machine, before, &memory)
    case .fire(let machine, let timer):
      if case .anyTime(let budget?) = log.allowance(for: timer, of: machine, in: before) { memory.left[budget] -= 1 }
    case .crash(_, .keepPending): memory.left[.crashes] -= 1
    case .crash(_, .losePending): memory.left[.unsyncedCrashes] -= 1
    case .crash(_, .wipeDisk): memory.left[.wipes] -= 1
    case .pause: memory.left[.pauses] -= 1
    case .drop: memory.left[.drops] -= 1
    case .duplicate: memory.left[.duplicates] -= 1
    case .sever: memory.left[.partitions] -= 1
    case .deliver, .choose, .completeWrite, .restart, .resume, .refuse, .accept, .heal: break
    }
  }

  private func pay(
    for operation: M.Operation, at machine: MachineID, _ before: Cluster<M>, _ memory: inout Memory
  ) {
    if memory.left[.appends] > 0 {
      for payload in nextPayloads(memory) where operation == .append(request: UInt64(payload.number), payload) {
        memory.left[.appends] -= 1
        memory.appended |= 1 << UInt64(payload.number - 1)
        memory.common.appendAsked(Int(payload.number), entry: payload.fingerprint)
        return
      }
    }
    if memory.left[.reads] > 0, operation == .read(request: nextRead(memory), from: 1) {
      memory.common.readAsked(nextRead(memory))
      memory.left[.reads] -= 1
      return
    }
    let request = log.requests(in: before).first { $0.machine == machine && $0.operation == operation }
    if let budget = request?.budget { memory.left[budget] -= 1 }
  }

  private func judge(_ events: [Event<M>], _ cluster: Cluster<M>, _ memory: inout Memory) {
    var broken: [LawViolation] = []
    for event in events {
      guard case .observed(let machine, .log(let observation)) = event else { continue }
      if let violation = memory.common.observe(observation, at: machine) { broken.append(violation) }
    }
    broken += memory.laws.judge(events, cluster)
    broken += memory.common.judge(memory.laws, cluster)
    memory.broken = broken
  }

  /// Whether what was broken counts against the configuration as it is meant to be.
  func isWithinTolerance(_ memory: Memory) -> Bool {
    let used = limits.used(leaving: memory.left)
    if used[.unsyncedCrashes] > 0, memory.laws.hasGivenUpUnsyncedWrites { return false }
    let tolerance = log.tolerance
    return used[.unsyncedCrashes] <= tolerance.unsyncedCrashes ?? .max && used[.wipes] <= tolerance.wipes ?? .max
  }
}

extension Budgets {
  fileprivate func allows(_ budget: Budget?) -> Bool { budget.map { self[$0] > 0 } ?? true }
}
