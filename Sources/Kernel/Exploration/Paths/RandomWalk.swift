import ClusterModel
import MachineContract
public import Primitives

/// A random schedule: at every state one of its choices, by the weight of its kind.
public struct RandomWalk {
  private var generator: SeededGenerator

  public init(using generator: SeededGenerator) { self.generator = generator }

  /// - Parameter length: at which it stops: a system that repeats what it says for ever never comes to rest.
  public mutating func extend(_ path: inout Path<some Model>, upTo length: Int) {
    while path.taken.count < length, !path.choices.isEmpty {
      path.take(draw(among: path.choices.map { Kind($0.action) }))
    }
  }

  /// Kinds first, so that a state with fifty messages to lose is not all about losing messages.
  private mutating func draw(among kinds: [Kind]) -> Int {
    let kind = generator.draw(weights: Kind.allCases.map { kinds.contains($0) ? $0.weight : 0 })
    let ofKind = kinds.indices.filter { kinds[$0].rawValue == kind }
    return ofKind[Int(generator.next(below: UInt64(ofKind.count)))]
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
