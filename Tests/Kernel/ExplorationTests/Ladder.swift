import ClusterModel
import Exploration
import MachineContract
import Primitives

/// A machine that climbs to a height, one timer of no length a step, and tells its neighbour of some of them.
struct Ladder: Machine {
  typealias Message = UInt64
  typealias Timer = UInt64
  typealias Write = UInt64
  typealias Store = UInt64
  typealias Operation = UInt64

  let height: UInt64
  /// Who is told of each step; nobody where nil.
  var neighbour: MachineID?
  private(set) var step: UInt64 = 0
  private(set) var heard: UInt64 = 0

  init(height: UInt64, neighbour: MachineID? = nil) {
    self.height = height
    self.neighbour = neighbour
  }

  mutating func step(_ input: Input<Ladder>, into out: inout Outbox<Ladder>) {
    switch input {
    case .start: if height > 0 { out.arm(1, after: .immediately) }
    case .timer(let number):
      step = number
      if let neighbour { out.send(number, to: neighbour) }
      if number < height { out.arm(number + 1, after: .immediately) }
    case .message(let number, _): heard |= 1 << number
    case .persisted, .chosen, .invoke: break
    }
  }

  static func absorb(_ write: UInt64, into store: inout UInt64) { store = write }
  static func restart(from store: UInt64, previous: Ladder) -> Ladder {
    Ladder(height: previous.height, neighbour: previous.neighbour)
  }
  static func wiped(_ store: UInt64) -> UInt64 { 0 }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(height)
    fingerprinter.feed(step)
    fingerprinter.feed(heard)
  }
}

/// Ladders of which everything that is enabled may come next. Every state is notable.
struct FreeClimbing: Model {
  var declaresReads = true
  let reductions = SearchReductions()

  func start(_ ladders: [Ladder]) -> Path<Self> {
    var cluster = Cluster(ladders.map { (machine: $0, store: 0) })
    var scratch = Cluster<Ladder>.Scratch()
    cluster.start(into: &scratch)
    return Path(self, from: cluster, 0, 0)
  }

  func enabled(in cluster: Cluster<Ladder>, _ environment: UInt64) -> [Enabled<Ladder, UInt64>] {
    [.deliveries] + cluster.machineIDs.flatMap { id in cluster[id].timers.map { .action(.fire(id, $0.timer)) } }
  }

  func advance(_ environment: inout UInt64, paying cost: UInt64?, _ events: [Event<Ladder>]) {}
  func record(_ events: [Event<Ladder>], paying cost: UInt64?, _ cluster: Cluster<Ladder>, in history: inout UInt64) {}
  func marks(of history: UInt64) -> StateMarks { [.notable, .notableAtRest, .counted] }
  func feedEnabling(_ slot: Slot<Ladder>, into view: inout Fingerprinter) { if declaresReads { view.feed(slot) } }
  func classes(of envelope: Envelope<Ladder>) -> UInt64 { 0 }
  func environmentReads(_ event: Event<Ladder>) -> Bool { false }
  func historyReads(_ event: Event<Ladder>) -> Bool { false }
  func feedRecorded(_ slot: Slot<Ladder>, into view: inout Fingerprinter) {}
}
