import LogContract
public import LogPictures
public import LogViews
public import ObjectLog
public import Primitives

/// The test harness for the log on object storage. Every client is a producer, and producers take turns to append.
///
/// The test does not model time: a broker may upload its batch or delete an unused object at any moment, and a
/// simulated operator requests each compaction, trim and garbage collection.
public struct ObjectBench: BenchedLog {
  public typealias M = ObjectMachine

  public static let title = "After WarpStream: any broker writes objects, a metadata service orders pointers"

  public let group: ObjectGroup
  public var configuration: ObjectConfiguration { group.rules }

  /// Sets up the log under test. `spares` (spare servers) is ignored: brokers join and leave without a protocol step.
  public init(_ configuration: ObjectConfiguration, clients: Int, spares: Int = 0) {
    group = ObjectGroup(configuration, producers: max(1, clients), runsItself: false)
  }

  private init(_ group: ObjectGroup) { self.group = group }

  public static func inTime(_ configuration: ObjectConfiguration, clients: Int) -> Self {
    Self(ObjectGroup(configuration, producers: max(1, clients), runsItself: true))
  }

  public func machines() -> [(machine: M, store: M.Store)] { M.settled(group) }

  public func laws() -> ObjectLaws { ObjectLaws(group) }

  /// The number of machines that a search may treat as symmetric: just 1, as object keys contain their broker's number.
  public var interchangeable: Int { 1 }

  /// Whether a machine takes part in every append: only the object store does. A broker sees just the appends it gets.
  public func isPeer(_ machine: MachineID) -> Bool { machine == group.objectStore }

  /// A machine's availability zone; nil for the object store, a regional service that every zone reaches locally.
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

  /// When a search may fire a timer. `retry` and `collect` never fire: they are armed only in runs with simulated time.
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
