import ClusterModel
import Exploration
import LogContract
import MachineContract
import Primitives

/// What clients saw of one random schedule, in the order in which they saw it, with what the log then turned out to
/// hold: all that a checker of histories needs, and nothing of the protocol.
public struct BenchHistory: Equatable, Sendable {
  public enum Event: Equatable, Sendable {
    case appendAsked(request: UInt64, entry: UInt64)
    case readAsked(request: UInt64)
    case acknowledged(request: UInt64, index: UInt64)
    case rejected(request: UInt64)
    /// A linearizable read was told that everything up to here is readable.
    case readAnswered(request: UInt64, tail: UInt64)
  }

  public var events: [Event]
  /// What was committed, or given to a reader, at each position: in the order of positions, every pair once.
  public var entries: [Entry]

  public struct Entry: Equatable, Sendable {
    public var index: UInt64
    public var entry: UInt64
    public init(index: UInt64, entry: UInt64) { (self.index, self.entry) = (index, entry) }
  }

  public init(events: [Event] = [], entries: [Entry] = []) { (self.events, self.entries) = (events, entries) }

  mutating func note(_ observation: LogObservation) {
    switch observation {
    case .acknowledged(let request, let index, _): events.append(.acknowledged(request: request, index: index))
    case .rejected(let request): events.append(.rejected(request: request))
    case .readAnswered(let request, let tail): events.append(.readAnswered(request: request, tail: tail))
    case .committed(let index, _, let entry), .read(let index, let entry):
      let new = Entry(index: index, entry: entry)
      guard !entries.contains(new) else { return }
      entries.insert(new, at: entries.firstIndex { $0.index > index } ?? entries.count)
    case .becameLeader, .voted, .adoptedEpoch, .appended, .truncated, .sealed: break
    }
  }
}

extension Bench {
  /// The history of the schedule of the order's seed. It ends where a law is broken.
  public func history() -> BenchHistory {
    var path = BenchRules(log, limits: order.limits, reductions: .none).origin()
    var history = BenchHistory()
    path.replay(BenchWalk(from: path, seed: order.seed).choices) { choice, _, after in
      if case .append(let number) = choice.cost {
        history.events.append(.appendAsked(request: UInt64(number), entry: BenchPayload(number).fingerprint))
      }
      if case .read(let request) = choice.cost { history.events.append(.readAsked(request: request)) }
      for case .observed(_, .log(let observation)) in after.events { history.note(observation) }
    }
    return history
  }
}

extension BenchOrder {
  /// The history of the schedule of this order's seed.
  public func history() throws(BenchRefusal) -> BenchHistory { try Bench(self).history() }
}
