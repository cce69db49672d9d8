import LogContract
public import LogPictures
public import LogViews
public import ObjectLog
public import Primitives

/// The test bench for the log on object storage. Every client is a producer, and producers take turns to append.
///
/// Time is not modelled: an object may be closed or deleted at any moment, and an operator requests each compaction,
/// trim and collector pass.
public struct ObjectBench: BenchedLog {
  public typealias M = ObjectMachine

  public static let title = "After WarpStream: any broker writes objects, a metadata service orders pointers"

  public let group: ObjectGroup
  public var configuration: ObjectConfiguration { group.rules }

  /// - Parameter spares: ignored, because brokers join and leave without a protocol step.
  public init(_ configuration: ObjectConfiguration, clients: Int, spares: Int = 0) {
    group = ObjectGroup(configuration, producers: max(1, clients), runsItself: false)
  }

  private init(_ group: ObjectGroup) { self.group = group }

  public static func inTime(_ configuration: ObjectConfiguration, clients: Int) -> Self {
    Self(ObjectGroup(configuration, producers: max(1, clients), runsItself: true))
  }

  public func machines() -> [(machine: M, store: M.Store)] { M.settled(group) }

  public func laws() -> ObjectLaws { ObjectLaws(group) }

  /// No symmetry: object keys contain their broker's number.
  public var interchangeable: Int { 1 }

  /// Only the object store is a peer. A broker takes part only in the appends that it receives.
  public func isPeer(_ machine: MachineID) -> Bool { machine == group.objectStore }

  /// The store has no zone: it is a regional service that every zone reaches locally.
  public func zone(of machine: MachineID) -> Int? { machine == group.objectStore ? nil : 0 }

  public func orderer(in cluster: ClusterView<M>) -> MachineID? { group.service }

  public var batchingWait: SimDuration { configuration.flushEntries == 1 ? .zero : configuration.flushInterval }

  public var numbersAppends: Bool { configuration.idempotence }

  public func isAnswer(_ message: M.Message) -> Bool {
    switch message {
    case .stored, .object, .listed, .committed, .condemned, .found, .verdict, .released: true
    case .client, .put, .get, .delete, .list, .commit, .find, .condemn, .swap, .trim: false
    }
  }

  public func appendTargets(in cluster: ClusterView<M>) -> [MachineID] {
    group.brokers.filter { cluster[$0].isRunning }
  }

  public func requests(in cluster: ClusterView<M>) -> [BenchRequest<M>] {
    let view = ObjectView(group, cluster)
    let log = view.catalog.log
    var operations: [M.Operation] = []
    if configuration.collector, !view.objects.keys.isEmpty { operations.append(.collect) }
    if configuration.compaction, !log.pointers.isEmpty { operations.append(.compact) }
    if configuration.trim, !log.pointers.isEmpty { operations.append(.trim(below: log.first + 1)) }
    return appendTargets(in: cluster).flatMap { broker in
      operations.map { BenchRequest($0, at: broker, costs: .reconfigurations) }
    }
  }

  /// `retry` and `collect` never fire here: they are armed only in a group with `runsItself`.
  public func allowance(for timer: M.Timer, of machine: MachineID, in cluster: ClusterView<M>) -> TimerAllowance {
    switch timer {
    case .flush, .delete: .anyTime(costs: nil)
    case .retry, .collect: .never
    }
  }

  public func feedRead(of slot: SlotView<M>, into view: inout Fingerprinter) { laws().feedRead(of: slot, into: &view) }

  public var tolerance: FaultTolerance { FaultTolerance(unsyncedCrashes: nil, wipes: nil) }

  public func name(of machine: MachineID) -> String { group.name(of: machine) }

  public func picture(of cluster: ClusterView<M>, _ laws: ObjectLaws) -> LogPicture {
    ObjectPicture(group, of: cluster) { "\($0)" }.picture()
  }
}
