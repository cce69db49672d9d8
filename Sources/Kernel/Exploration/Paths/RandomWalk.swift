import ClusterModel
import MachineContract
public import Primitives

/// Generates a random execution: picks one possible action in each state, weighted by the kind of action.
public struct RandomWalk {
  private var generator: SeededGenerator
  /// Buffers, reused so that a step allocates nothing: the kind of each possible action, and the weight of each kind.
  private var kinds: [Kind] = []
  private var weights = Kind.allCases.map { $0.weight }

  public init(using generator: SeededGenerator) { self.generator = generator }

  /// Adds random actions until the path has `length` steps. Without a limit, a system that retries would never stop.
  public mutating func extend(_ path: inout Path<some Model>, upTo length: Int) {
    while path.taken.count < length, !path.choices.isEmpty {
      kinds.removeAll(keepingCapacity: true)
      for choice in path.choices { kinds.append(Kind(choice.action)) }
      path.take(draw())
    }
  }

  /// Picks a random kind of action, then an action of that kind, so that fifty possible drops crowd out nothing.
  private mutating func draw() -> Int {
    for kind in weights.indices { weights[kind] = 0 }
    for kind in kinds { weights[kind.rawValue] = kind.weight }
    let kind = generator.draw(weights: weights)
    var skipped = generator.next(below: UInt64(kinds.count { $0.rawValue == kind }))
    for position in kinds.indices where kinds[position].rawValue == kind {
      if skipped == 0 { return position }
      skipped -= 1
    }
    preconditionFailure("a draw lies below the count of its kind")
  }

  private enum Kind: Int, CaseIterable {
    case deliver, write, timer, request, recovery, fault

    init(_ action: Action<some Machine>) {
      switch action {
      case .deliver: self = .deliver
      case .completeWrite, .choose: self = .write
      case .fire: self = .timer
      case .invoke: self = .request
      case .restart, .resume, .heal, .accept: self = .recovery
      case .crash, .pause, .sever, .drop, .duplicate, .refuse: self = .fault
      }
    }

    /// The relative probability of this kind of action. Deliveries and write completions are by far the likeliest.
    var weight: UInt32 {
      switch self {
      case .deliver: 24
      case .write: 16
      case .timer, .request: 4
      case .recovery, .fault: 2
      }
    }
  }
}
