public import ClusterModel
public import LogContract
import LogPictures
import LogViews
public import Primitives

/// The operations of a log under test that a search calls at every step, with the protocol's types erased.
///
/// The `BenchedLog` extension below implements every function. As protocol requirements they are specialized for each
/// log protocol, while the rest of the test harness and the kernel are compiled once.
public protocol AnyBenchedLog: Sendable {
  func appendTargets(among replicas: Cluster<Replica>) -> [MachineID]
  func readTargets(among replicas: Cluster<Replica>) -> [MachineID]
  func requests(among replicas: Cluster<Replica>, within budgets: Budgets) -> [BenchRequest<Replica>]
  func allowance(for timer: Replica.Timer, of machine: MachineID, among replicas: Cluster<Replica>) -> TimerAllowance
  func isAnswer(erased message: Replica.Message) -> Bool
  func feedEnabling(_ slot: Slot<Replica>, into view: inout Fingerprinter)

  func erasedLaws() -> Erased
  /// Checks the log protocol's own invariants, and then the invariants that apply to every log (C1, C3 and C4).
  func check(
    _ events: [Event<Replica>], _ replicas: Cluster<Replica>, _ laws: inout Erased, _ common: inout CommonLaws
  ) -> [LawViolation]
  func laws(_ laws: Erased, read event: Event<Replica>) -> Bool
  func feedRecorded(_ slot: Slot<Replica>, by laws: Erased, into view: inout Fingerprinter)
  func readAsked(_ request: UInt64, in laws: inout Erased)
}

extension BenchedLog {
  public func appendTargets(among replicas: Cluster<Replica>) -> [MachineID] {
    appendTargets(in: ClusterView(replicas))
  }

  public func readTargets(among replicas: Cluster<Replica>) -> [MachineID] { readTargets(in: ClusterView(replicas)) }

  public func requests(among replicas: Cluster<Replica>, within budgets: Budgets) -> [BenchRequest<Replica>] {
    requests(in: ClusterView(replicas)).compactMap { request in
      guard budgets.allows(request.budget) else { return nil }
      return BenchRequest(Erased(request.operation), at: request.machine, costs: request.budget)
    }
  }

  public func allowance(
    for timer: Replica.Timer, of machine: MachineID, among replicas: Cluster<Replica>
  ) -> TimerAllowance {
    allowance(for: timer[as: M.Timer.self], of: machine, in: ClusterView(replicas))
  }

  public func isAnswer(erased message: Replica.Message) -> Bool { isAnswer(message[as: M.Message.self]) }

  public func feedEnabling(_ slot: Slot<Replica>, into view: inout Fingerprinter) {
    feedRead(of: SlotView(slot), into: &view)
  }

  public func erasedLaws() -> Erased { Erased(laws()) }

  public func check(
    _ events: [Event<Replica>], _ replicas: Cluster<Replica>, _ laws: inout Erased, _ common: inout CommonLaws
  ) -> [LawViolation] {
    let cluster = ClusterView<M>(replicas)
    let own = laws[as: Laws.self].judge(events, cluster)
    let shared = common.judge(laws[as: Laws.self], cluster)
    return shared.isEmpty ? own : own + shared
  }

  public func laws(_ laws: Erased, read event: Event<Replica>) -> Bool { laws[as: Laws.self].reads(event) }

  public func feedRecorded(_ slot: Slot<Replica>, by laws: Erased, into view: inout Fingerprinter) {
    laws[as: Laws.self].feedRead(of: SlotView(slot), into: &view)
  }

  public func readAsked(_ request: UInt64, in laws: inout Erased) { laws[as: Laws.self].readAsked(request) }
}

// These rarely called functions are not protocol requirements, so they are compiled once instead of once per log.
extension BenchedLog {
  func append(_ payload: BenchPayload) -> Erased {
    Erased(M.Operation.append(request: UInt64(payload.number), payload))
  }

  func read(request: UInt64) -> Erased { Erased(M.Operation.read(request: request, from: 1)) }
  func orderer(among replicas: Cluster<Replica>) -> MachineID? { orderer(in: ClusterView(replicas)) }
  func hasGivenUpUnsyncedWrites(_ laws: Erased) -> Bool { laws[as: Laws.self].hasGivenUpUnsyncedWrites }

  func stands(_ entry: UInt64, at index: UInt64, _ replicas: Cluster<Replica>, _ laws: Erased) -> Bool {
    laws[as: Laws.self].stands(entry, at: index, in: ClusterView(replicas))
  }

  func words(forMessage message: Replica.Message) -> String { words(for: message[as: M.Message.self]) }
  func words(forTimer timer: Replica.Timer) -> String { words(for: timer[as: M.Timer.self]) }
  func words(forWrite write: Erased) -> String { words(for: write[as: M.Write.self]) }
  func label(forOperation operation: Erased) -> String { label(for: operation[as: M.Operation.self]) }
  func words(forOperation operation: Erased) -> String { words(for: operation[as: M.Operation.self]) }

  func picture(among replicas: Cluster<Replica>, _ laws: Erased) -> LogPicture {
    picture(of: ClusterView(replicas), laws[as: Laws.self])
  }
}
