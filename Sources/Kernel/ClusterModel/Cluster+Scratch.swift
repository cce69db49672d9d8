public import MachineContract
public import Primitives

extension Cluster {
  /// Where the caller of `Cluster.apply` finds what happened. A value: a copy keeps the record of its last action.
  public struct Scratch: Sendable {
    public struct Options: Sendable {
      /// False leaves the frequent kinds out of `events`: messages sent and delivered, timers, writes, observations.
      public var isTraced = true
      public var keepsCause = false
      /// Whether observations of work are among the cues. In a traced run they always are.
      public var ordersObservations = true
      /// Whether an action that ends with a zero-length timer leaves it as `boundary`.
      public var defersBoundary = false
      public var detail = ObservationDetail.all

      public init() {}
    }

    public var options = Options()
    public private(set) var record = ActionRecord<M>()

    public init() {}

    /// The events of the last action, in order.
    public var events: [Event<M>] { record.events }

    /// The machine whose step boundary is not armed yet. The caller must call `crossBoundary` or `armBoundary` next.
    public var boundary: MachineID? { record.boundaryMachine }

    /// Hands the events of the last action to the caller, and forgets that action.
    public mutating func takeEvents() -> [Event<M>] {
      defer { begin() }
      return events
    }

    @inline(__always)
    mutating func begin() {
      if !isKnownUniquelyReferenced(&record) { replaceRecord() }
      record.reset(for: options)
    }

    @inline(never)
    private mutating func replaceRecord() { record = ActionRecord() }
  }
}
