import ClusterModel
import Exploration
import LogContract
import MachineContract
import Primitives

/// An execution of one log on the bench.
typealias BenchPath = Path<BenchRules>

/// What may come next on the bench: everything that the protocol and the network can do at any time, and within their
/// budgets what clients, operators and faults can.
final class BenchRules: Model {
  typealias M = Replica
  typealias History = BenchChecker
  typealias Menu = [Enabled<M, BenchCost>]

  let log: any BenchedLog
  let limits: Budgets
  let lateAnswers: Int?
  let endsWhenBroken: Bool
  private let chosen: Reductions
  /// Before anything has happened.
  private let laws: Erased
  /// The operations of all appends and reads that the limits allow, in order.
  private let appends: [Erased]
  private let reads: [Erased]

  init(
    _ log: any BenchedLog, limits: Budgets, reductions: Reductions, lateAnswers: Int? = nil, endsWhenBroken: Bool = true
  ) {
    self.endsWhenBroken = endsWhenBroken
    (self.log, self.limits, self.lateAnswers, chosen, laws) = (log, limits, lateAnswers, reductions, log.erasedLaws())
    appends = (0..<limits[.appends]).map { log.append(BenchPayload(UInt8($0 + 1))) }
    reads = (0..<limits[.reads]).map { log.read(request: Self.request(ofRead: $0)) }
  }

  /// The requests of reads count on where those of appends can never be.
  static func request(ofRead number: Int) -> UInt64 { UInt64(256 + number) }

  func isAnswer(_ message: M.Message) -> Bool { log.isAnswer(erased: message) }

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
  func origin() -> BenchPath {
    var cluster = Cluster<M>(log.replicas())
    var scratch = Cluster<M>.Scratch()
    cluster.start(into: &scratch)
    var history = History(laws: laws)
    record(scratch.events, paying: nil, cluster, in: &history)
    return Path(self, from: cluster, BenchEnvironment(left: limits), history)
  }

  // MARK: What is enabled

  func enabled(in cluster: Cluster<M>, _ environment: BenchEnvironment) -> Menu {
    let machines = cluster.machineIDs
    let running = machines.filter { cluster[$0].status == .up && !cluster[$0].isPaused }
    let writers = running.filter { cluster[$0].hasPendingWrites }
    if chosen.promptWrites, environment.left[.unsyncedCrashes] == 0, let writer = writers.first {
      return [.action(.completeWrite(writer))]
    }
    var menu = Menu()
    menu.reserveCapacity(16)
    menu.append(.deliveries)
    for writer in writers { menu.append(.action(.completeWrite(writer))) }
    for machine in running {
      for armed in cluster[machine].timers {
        switch log.allowance(for: armed.timer, of: machine, among: cluster) {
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
    if environment.left.allows(budget) { menu.append(.action(action, budget.map(BenchCost.one))) }
  }

  private func addRequests(_ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu) {
    if environment.left[.appends] > 0 { addAppends(cluster, environment, &menu) }
    if environment.left[.duplicates] > 0, log.numbersAppends { addRepeats(cluster, environment, &menu) }
    if environment.left[.reads] > 0 {
      let number = limits[.reads] - environment.left[.reads]
      for machine in log.readTargets(among: cluster) {
        menu.append(.action(.invoke(machine, reads[number]), .read(request: Self.request(ofRead: number))))
      }
    }
    for request in log.requests(among: cluster, within: environment.left) {
      menu.append(.action(.invoke(request.machine, request.operation), request.budget.map(BenchCost.one)))
    }
  }

  /// The first payload that was not appended, or with the reduction off each of them.
  private func addAppends(_ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu) {
    let targets = log.appendTargets(among: cluster)
    for position in appends.indices where environment.appended & 1 << UInt64(position) == 0 {
      for machine in targets {
        menu.append(.action(.invoke(machine, appends[position]), .append(number: UInt8(position + 1))))
      }
      if chosen.payloads || log.numbersAppends { return }
    }
  }

  /// A client that has had no answer asks again, wherever it can.
  private func addRepeats(_ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu) {
    for position in appends.indices where environment.appended & 1 << UInt64(position) != 0 {
      for machine in log.appendTargets(among: cluster) {
        add(.invoke(machine, appends[position]), .duplicates, environment, &menu)
      }
    }
  }

  private func addFaults(
    of machine: MachineID, _ cluster: Cluster<M>, _ environment: BenchEnvironment, _ menu: inout Menu
  ) {
    guard cluster[machine].status == .up else { return menu.append(.action(.restart(machine))) }
    add(.crash(machine, .keepPending), .crashes, environment, &menu)
    // With nothing to lose it is a crash like any other.
    if environment.left[.unsyncedCrashes] > 0, environment.left[.crashes] == 0 || cluster[machine].hasPendingWrites {
      menu.append(.action(.crash(machine, .losePending), .one(.unsyncedCrashes)))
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
    if case .append(let number) = cost { environment.appended |= 1 << UInt64(number - 1) }
  }

  func record(_ events: [Event<M>], paying cost: BenchCost?, _ cluster: Cluster<M>, in history: inout History) {
    if case .append(let number) = cost {
      history.common.appendAsked(Int(number), entry: BenchPayload(number).fingerprint)
    }
    if case .read(let request) = cost {
      history.common.readAsked(request)
      log.readAsked(request, in: &history.laws)
    }
    var broken: [LawViolation] = []
    for case .observed(let machine, .log(let observation)) in events {
      if let violation = history.common.observe(observation, at: machine) { broken.append(violation) }
    }
    broken += log.check(events, cluster, &history.laws, &history.common)
    history.broken = broken
  }

  func marks(of history: History) -> StateMarks {
    let acknowledged: StateMarks = history.common.hasAcknowledged ? .counted : []
    return history.broken.isEmpty || !endsWhenBroken ? acknowledged : acknowledged.union([.notable, .final])
  }

  // MARK: What is read

  func feedEnabling(_ slot: Slot<M>, into view: inout Fingerprinter) {
    for flag in [slot.status == .up, slot.isPaused, slot.hasPendingWrites] { view.feed(flag) }
    view.feed(slot.timers.map { $0.timer })
    log.feedEnabling(slot, into: &view)
  }

  func classes(of envelope: Envelope<M>) -> UInt64 { log.classes(of: envelope) }

  func environmentReads(_ event: Event<M>) -> Bool { false }

  func historyReads(_ event: Event<M>) -> Bool {
    if case .observed = event { true } else { log.laws(laws, read: event) }
  }

  func feedRecorded(_ slot: Slot<M>, into view: inout Fingerprinter) {
    log.feedRecorded(slot, by: laws, into: &view)
  }

  /// Whether what a path has broken counts against the configuration as it is meant to be.
  func tolerates(_ path: BenchPath) -> Bool {
    let used = limits.used(leaving: path.environment.left)
    return tolerates(unsyncedCrashes: used[.unsyncedCrashes], wipes: used[.wipes], path.history)
  }

  func tolerates(unsyncedCrashes: Int, wipes: Int, _ history: History) -> Bool {
    if unsyncedCrashes > 0, log.hasGivenUpUnsyncedWrites(history.laws) { return false }
    return unsyncedCrashes <= log.tolerance.unsyncedCrashes ?? .max && wipes <= log.tolerance.wipes ?? .max
  }
}
