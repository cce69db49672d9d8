import ClusterModel
import Exploration
import LogContract
import MachineContract
import Primitives

/// An execution of one log on the bench.
typealias BenchPath<Log: BenchedLog> = Path<BenchRules<Log>>

/// What may come next on the bench: everything that the protocol and the network can do at any time, and within their
/// budgets what clients, operators and faults can.
struct BenchRules<Log: BenchedLog>: Model {
  typealias M = Log.M
  typealias History = BenchChecker<Log.Laws>
  typealias Menu = [Enabled<M, BenchCost>]

  let log: Log
  let limits: Budgets
  let lateAnswers: Int?
  private let chosen: Reductions
  /// Before anything has happened.
  private let laws: Log.Laws

  init(_ log: Log, limits: Budgets, reductions: Reductions, lateAnswers: Int? = nil) {
    (self.log, self.limits, self.lateAnswers, chosen, laws) = (log, limits, lateAnswers, reductions, log.laws())
  }

  func isAnswer(_ message: M.Message) -> Bool { log.isAnswer(message) }

  var reductions: SearchReductions {
    var reductions = SearchReductions()
    // Every part keeps a fingerprint for each renaming, and eight machines have 40,320. Fewer are as sound.
    if chosen.symmetry { reductions.renamings = Renaming.all(ofFirst: min(7, log.interchangeable)) }
    reductions.skipsIdleDeliveries = chosen.idleDeliveries
    // One more copy of a message is what `--duplicates` pays for.
    reductions.skipsRepetitions = true
    return reductions
  }

  /// The log, started, before anybody has asked for anything.
  func origin() -> BenchPath<Log> {
    var cluster = Cluster<M>(log.machines())
    var scratch = Cluster<M>.Scratch()
    cluster.start(into: &scratch)
    var history = History(laws: laws)
    record(scratch.events, paying: nil, cluster, in: &history)
    return Path(self, from: cluster, BenchEnvironment(left: limits), history)
  }

  // MARK: What is enabled

  func enabled(in cluster: Cluster<M>, _ environment: BenchEnvironment) -> Menu {
    let machines = cluster.machineIDs
    let writers = machines.filter { cluster[$0].isRunning && cluster[$0].hasPendingWrites }
    if chosen.promptWrites, environment.left[.unsyncedCrashes] == 0, let writer = writers.first {
      return [.action(.completeWrite(writer))]
    }
    var menu = Menu()
    menu.reserveCapacity(16)
    menu.append(.deliveries)
    for writer in writers { menu.append(.action(.completeWrite(writer))) }
    for machine in machines where cluster[machine].isRunning {
      for armed in cluster[machine].timers {
        switch log.allowance(for: armed.timer, of: machine, in: cluster) {
        case .never: break
        case .anyTime(let budget): add(.fire(machine, armed.timer), budget, environment, &menu)
        case .whenQuiet: if writers.isEmpty { menu.append(.whenQuiet(.fire(machine, armed.timer))) }
        }
      }
    }
    addRequests(cluster, environment, &menu)
    for machine in machines { addFaults(of: machine, cluster, environment, &menu) }
    addNetworkFaults(cluster, environment, &menu)
    return menu
  }

  /// Adds an action that is free, or whose budget is not used up.
  private func add(_ action: Action<M>, _ budget: Budget?, _ environment: BenchEnvironment, _ menu: inout Menu) {
    if let budget, environment.left[budget] == 0 { return }
    menu.append(.action(action, budget.map(BenchCost.one)))
  }

  private func addRequests(_ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu) {
    if environment.left[.appends] > 0 {
      let targets = log.appendTargets(in: cluster)
      for payload in nextPayloads(environment) {
        let operation = M.Operation.append(request: UInt64(payload.number), payload)
        for machine in targets { menu.append(.action(.invoke(machine, operation), .append(payload))) }
      }
    }
    if log.numbersAppends, environment.left[.duplicates] > 0 { addRepeats(cluster, environment, &menu) }
    if environment.left[.reads] > 0 {
      // The requests of reads count on where those of appends can never be.
      let request = UInt64(256 + limits[.reads] - environment.left[.reads])
      for machine in log.readTargets(in: cluster) {
        menu.append(.action(.invoke(machine, .read(request: request, from: 1)), .read(request: request)))
      }
    }
    for request in log.requests(in: cluster) {
      add(.invoke(request.machine, request.operation), request.budget, environment, &menu)
    }
  }

  /// A client that has had no answer asks again, wherever it can.
  private func addRepeats(_ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu) {
    for number in 0..<limits[.appends] where environment.appended & 1 << UInt64(number) != 0 {
      let operation = M.Operation.append(request: UInt64(number + 1), BenchPayload(UInt8(number + 1)))
      for machine in log.appendTargets(in: cluster) {
        add(.invoke(machine, operation), .duplicates, environment, &menu)
      }
    }
  }

  /// Payloads that may be appended next: the first that was not, or with the reduction off any that was not.
  private func nextPayloads(_ environment: BenchEnvironment) -> [BenchPayload] {
    let free = (1...limits[.appends]).filter { environment.appended & 1 << UInt64($0 - 1) == 0 }
    return free.prefix(chosen.payloads || log.numbersAppends ? 1 : free.count).map { BenchPayload(UInt8($0)) }
  }

  private func addFaults(
    of machine: MachineID, _ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu
  ) {
    guard cluster[machine].status == .up else { return menu.append(.action(.restart(machine))) }
    add(.crash(machine, .keepPending), .crashes, environment, &menu)
    // With nothing to lose it is a crash like any other.
    if cluster[machine].hasPendingWrites || environment.left[.crashes] == 0 {
      add(.crash(machine, .losePending), .unsyncedCrashes, environment, &menu)
    }
    add(.crash(machine, .wipeDisk), .wipes, environment, &menu)
    if cluster[machine].isPaused {
      menu.append(.action(.resume(machine)))
    } else {
      add(.pause(machine), .pauses, environment, &menu)
    }
  }

  private func addNetworkFaults(_ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu) {
    let drop = environment.left[.drops] > 0 ? BenchCost.one(.drops) : nil
    let duplicate = environment.left[.duplicates] > 0 ? BenchCost.one(.duplicates) : nil
    if drop != nil || duplicate != nil { menu.append(.messageFaults(drop: drop, duplicate: duplicate)) }
    for link in cluster.severedLinks { menu.append(.action(.heal(from: link.from, to: link.to))) }
    guard environment.left[.partitions] > 0 else { return }
    for from in cluster.machineIDs {
      for to in cluster.machineIDs where from != to && !cluster.isSevered(from: from, to: to) {
        add(.sever(from: from, to: to), .partitions, environment, &menu)
      }
    }
  }

  // MARK: What follows

  func advance(_ environment: inout BenchEnvironment, paying cost: BenchCost?, _ events: [Event<M>]) {
    if let cost { environment.left[cost.budget] -= 1 }
    if case .append(let payload) = cost { environment.appended |= 1 << UInt64(payload.number - 1) }
  }

  func record(_ events: [Event<M>], paying cost: BenchCost?, _ cluster: Cluster<M>, in history: inout History) {
    if case .append(let payload) = cost { history.common.appendAsked(Int(payload.number), entry: payload.fingerprint) }
    if case .read(let request) = cost {
      history.common.readAsked(request)
      history.laws.readAsked(request)
    }
    var broken: [LawViolation] = []
    for case .observed(let machine, .log(let observation)) in events {
      if let violation = history.common.observe(observation, at: machine) { broken.append(violation) }
    }
    broken += history.laws.judge(events, cluster)
    broken += history.common.judge(history.laws, cluster)
    history.broken = broken
  }

  func marks(of history: History) -> StateMarks {
    let acknowledged: StateMarks = history.common.hasAcknowledged ? .counted : []
    return history.broken.isEmpty ? acknowledged : acknowledged.union([.notable, .final])
  }

  // MARK: What is read

  func feedEnabling(_ slot: Slot<M>, into view: inout Fingerprinter) {
    for flag in [slot.status == .up, slot.isPaused, slot.hasPendingWrites] { view.feed(flag) }
    view.feed(slot.timers.map { $0.timer })
    log.feedRead(of: slot, into: &view)
  }

  func classes(of envelope: Envelope<M>) -> UInt64 { log.classes(of: envelope) }

  func environmentReads(_ event: Event<M>) -> Bool { false }

  func historyReads(_ event: Event<M>) -> Bool {
    if case .observed = event { true } else { laws.reads(event) }
  }

  func feedRecorded(_ slot: Slot<M>, into view: inout Fingerprinter) { laws.feedRead(of: slot, into: &view) }

  /// Whether what a path has broken counts against the configuration as it is meant to be.
  func tolerates(_ path: BenchPath<Log>) -> Bool {
    let used = limits.used(leaving: path.environment.left)
    if used[.unsyncedCrashes] > 0, path.history.laws.hasGivenUpUnsyncedWrites { return false }
    let tolerance = log.tolerance
    return used[.unsyncedCrashes] <= tolerance.unsyncedCrashes ?? .max && used[.wipes] <= tolerance.wipes ?? .max
  }
}
