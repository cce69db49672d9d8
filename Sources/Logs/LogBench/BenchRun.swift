public import ClusterModel
import Exploration
public import LogContract
public import LogDescriptors
public import LogPictures
import MachineContract
import Primitives

/// A log on the bench whose actions a simulator schedules. It follows them, and judges the invariants after each.
public struct BenchRun: StandaloneLog {
  /// The first invariant that broke.
  public struct Violation: Equatable, Sendable {
    public let step: Int
    public let law: LawViolation
    public let isWithinTolerance: Bool
    /// The entries that were acknowledged or committed, and are no longer where they were.
    public let lost: [String]
  }

  private let kind: BenchKind
  private let rules: BenchRules
  private var cluster: Cluster<Replica>
  private var history: BenchChecker
  private var steps = 0
  private var (appends, reads) = (0, 0)
  private var isLastAcknowledged = true
  private var (unsyncedCrashes, wipes) = (0, 0)
  private var promised: [(entry: UInt64, index: UInt64)] = []
  /// The actions of a counterexample, as far as they are still possible; nil for a log that runs in time.
  public let script: [Action<Replica>]?
  public private(set) var violation: Violation?

  private var log: any BenchedLog { rules.log }

  public init(_ recipe: BenchRecipe) throws(BenchRefusal) {
    let order = recipe.order
    kind = order.kind
    // `inTime` adds the failure detectors but no spare machine. Raft has its own detector, and needs the spare.
    let needsDetectors = recipe.steps == nil && order.limits[.reconfigurations] == 0
    let log =
      try needsDetectors ? order.kind.log.inTime(for: order, clients: order.clients) : order.kind.log.make(for: order)
    var teller = BenchTeller(log, limits: order.limits, endsWhenBroken: false)
    (rules, cluster, history) = (teller.rules, teller.cluster, teller.path.history)
    script = recipe.steps.map { steps in
      var actions: [Action<Replica>] = []
      for step in steps {
        guard let choice = teller.choice(step.choice, called: step.words) else { break }
        actions.append(teller.choices[choice])
        teller.take(choice)
      }
      return actions
    }
  }

  // MARK: Looking

  public func replicas() -> [(machine: Replica, store: Replica.Store)] { log.replicas() }
  public var brokenInvariant: (step: Int, id: String, name: String)? {
    violation.map { ($0.step, $0.law.id, $0.law.name) }
  }
  public var machines: [String] { cluster.machineIDs.map(log.name) }
  public var picture: LogPicture { log.picture(among: cluster, history.laws) }

  /// The rules that do not have their sound value, as `persist_vote=false`.
  public var weakened: [String] {
    kind.weakened(in: log.values).map { "\($0.name)=\($0.value)" }
  }

  public func words(for operation: Erased) -> String { log.words(forOperation: operation) }

  /// The entry of an append, by the number that its acknowledgement has.
  public static func entry(ofRequest request: UInt64) -> String? {
    (1...UInt64(Budgets.most)).contains(request) ? BenchPayload(UInt8(request)).description : nil
  }

  /// The number of the last entry that was appended.
  public var appendCount: Int { appends }

  /// A log that numbers a producer's entries refuses a gap, so its client repeats an entry until it is acknowledged.
  public var nextEntry: Int { log.numbersAppends && !isLastAcknowledged ? appends : appends + 1 }

  public var requests: [StandaloneRequest] {
    func request(_ kind: StandaloneRequest.Kind, _ operation: Erased, at machine: MachineID) -> StandaloneRequest {
      let words = words(for: operation)
      let label =
        switch kind {
        case .append: "\(nextEntry > appends ? "append" : "retry") [\(BenchPayload(UInt8(nextEntry)))]"
        case .read: "read"
        case .takeover: "take over"
        case .operation: log.label(forOperation: operation)
        }
      return StandaloneRequest(kind: kind, machine: machine, operation: operation, words: words, label: label)
    }
    var budgets = Budgets()
    for budget in Budget.allCases { budgets[budget] = 1 }
    let targets = appends < Budgets.most ? log.appendTargets(among: cluster) : []
    return targets.map { request(.append, nextAppend, at: $0) }
      + log.readTargets(among: cluster).map { request(.read, nextRead, at: $0) }
      + log.requests(among: cluster, within: budgets).map {
        request(kind == .multipaxos && $0.budget == .elections ? .takeover : .operation, $0.operation, at: $0.machine)
      }
  }

  private var nextAppend: Erased { log.append(BenchPayload(UInt8(nextEntry))) }
  private var nextRead: Erased { log.read(request: BenchRules.request(ofRead: reads)) }

  // MARK: Following

  public mutating func follow(_ action: Action<Replica>) {
    var scratch = Cluster<Replica>.Scratch()
    precondition(cluster.apply(action, into: &scratch), "both clusters have done the same actions")
    steps += 1
    rules.record(scratch.events, paying: count(action), cluster, in: &history)
    for case .observed(_, .log(let observation)) in scratch.events {
      if case .acknowledged(let request, let index, let entry) = observation {
        promise(entry, at: index)
        if request == appends { isLastAcknowledged = true }
      }
      if case .committed(let index, _, let entry) = observation { promise(entry, at: index) }
    }
    guard violation == nil, let law = history.broken.first else { return }
    let isWithin = rules.tolerates(unsyncedCrashes: unsyncedCrashes, wipes: wipes, history)
    violation = Violation(step: steps, law: law, isWithinTolerance: isWithin, lost: lostEntries)
  }

  /// Returns what the invariants have to know of the action.
  private mutating func count(_ action: Action<Replica>) -> BenchCost? {
    if case .crash(_, .losePending) = action { unsyncedCrashes += 1 }
    if case .crash(_, .wipeDisk) = action { wipes += 1 }
    guard case .invoke(_, let operation) = action else { return nil }
    if operation == nextRead {
      reads += 1
      return .read(request: BenchRules.request(ofRead: reads - 1))
    }
    // A script may append its entries in any order, and repeat one.
    let numbers = 1...max(min(appends + 1, Budgets.most), rules.limits[.appends])
    guard let number = numbers.first(where: { log.append(BenchPayload(UInt8($0))) == operation }),
      !history.common.wasAsked(number)
    else { return nil }
    (appends, isLastAcknowledged) = (max(appends, number), false)
    return .append(number: UInt8(number))
  }

  private mutating func promise(_ entry: UInt64, at index: UInt64) {
    if !promised.contains(where: { $0 == (entry, index) }) { promised.append((entry, index)) }
  }

  private var lostEntries: [String] {
    let payloads = (0..<appends).map { (number: Int) in BenchPayload(UInt8(number + 1)) }
    return payloads.filter { (payload: BenchPayload) -> Bool in
      promised.contains {
        $0.entry == payload.fingerprint && !log.stands($0.entry, at: $0.index, cluster, history.laws)
      }
    }.map(\.description)
  }
}
