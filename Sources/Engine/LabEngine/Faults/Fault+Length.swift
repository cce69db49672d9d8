package import Primitives
import ProgressGraph

extension Fault {
  /// How long it lasts; nil for what is over at once, or never ends.
  package var length: SimDuration? {
    get {
      switch kind {
      case .pause(_, let length), .down(_, let length), .slow(_, _, let length), .partition(_, _, _, let length),
        .message(.delay(let length), _):
        length
      case .crash(_, let restart, _): restart
      case .poison, .skew, .message(.drop, _), .message(.duplicate, _), .message(.reorder, _): nil
      }
    }
    set {
      guard let newValue else { return }
      switch kind {
      case .pause(let target, _): kind = .pause(target, for: newValue)
      case .down(let node, _): kind = .down(node, for: newValue)
      case .slow(let node, let delay, _): kind = .slow(node, by: delay, for: newValue)
      case .partition(let left, let right, let isOneWay, _):
        kind = .partition(left, right, oneWay: isOneWay, for: newValue)
      case .message(.delay, let link): kind = .message(.delay(by: newValue), link)
      case .crash(let target, _, let disk): kind = .crash(target, restart: newValue, disk: disk)
      case .poison, .skew, .message(.drop, _), .message(.duplicate, _), .message(.reorder, _): break
      }
    }
  }
}
