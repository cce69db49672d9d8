import ClusterModel
import MachineContract
public import Primitives

/// A random schedule: at every state one of its choices, by the weight of its kind.
public struct RandomWalk {
  private var generator: SeededGenerator
  /// Of the present state, kept so that a step allocates nothing: the kind of each choice, and the weight of each kind.
  private var kinds: [Kind] = []
  private var weights = Kind.allCases.map { $0.weight }

  public init(using generator: SeededGenerator) { self.generator = generator }

  /// - Parameter length: at which it stops: a system that repeats what it says for ever never comes to rest.
  public mutating func extend(_ path: inout Path<some Model>, upTo length: Int) {
    while path.taken.count < length, !path.choices.isEmpty {
      kinds.removeAll(keepingCapacity: true)
      for choice in path.choices { kinds.append(Kind(choice.action)) }
      path.take(draw())
    }
  }

  /// Kinds first, so that a state with fifty messages to lose is not all about losing messages.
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

    /// Messages and writes get through far more often than anything else happens.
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
