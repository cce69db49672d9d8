public import LogContract
public import MachineContract
public import Primitives

/// An external input to a node or broker.
public enum NodeOperation: Equatable, Sendable {
  /// Starts the design's workflow with one trigger of the load. `root` identifies that trigger.
  /// At a broker, it is a record from outside the design.
  case trigger(root: UInt64)
  /// Fires a periodic timer (`every` or `cron`) that triggers one of the node's handlers.
  case tick(TimerFiring)
  /// From now on, the `nth` trigger to reach the step fails there on every attempt.
  case poison(StepID, nth: Int)
  /// The next time that the step acts, it reports a timeout.
  case loseResult(StepID)
  /// Makes a broker store one record twice: the `nth` record that it receives from now on.
  case storeTwice(nth: Int)
  /// Tells a broker that this subscriber starts reading only after the delay, with no stored offset.
  case startLate(NodeID, after: SimDuration)
  /// Delivers a signal from outside the graph, such as a webhook or a button press.
  case signal(Signal)
  /// Tells a durable node whether the instance that owns its running workflows is down. They stall while it is.
  case owner(isAway: Bool)
  /// Tells a durable node that has just restarted that its code now differs at this step.
  case change(StepID)
  /// Tells an instance that the `grace` of a deploy is over. It is killed next.
  case shutDown
  case recover(RecoveryOperation)
  /// What a client or an operator asks of a machine of a log that runs alone.
  case log(Erased)

  /// The id of the top-level trigger that this operation starts; nil if the operation starts no work.
  public var root: UInt64? {
    switch self {
    case .trigger(let root): root
    case .tick(let firing): firing.root
    case .poison, .loseResult, .storeTwice, .startLate, .signal, .owner, .change, .shutDown, .recover, .log: nil
    }
  }
}

extension NodeOperation: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .trigger(let root):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(root)
    case .tick(let tick):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(tick)
    case .poison(let step, let nth):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(step)
      fingerprinter.feed(nth)
    case .loseResult(let step): fingerprinter.feed(8 | UInt64(step.raw) << 8)
    case .change(let step): fingerprinter.feed(7 | UInt64(step.raw) << 8)
    case .startLate(let node, _): fingerprinter.feed(6 | UInt64(node.raw) << 8)
    case .owner(let isAway): fingerprinter.feed(isAway ? 40 : 41 as UInt64)
    case .shutDown: fingerprinter.feed(42 as UInt64)
    case .recover(let operation): fingerprinter.feed(operation)
    case .log(let operation): fingerprinter.feed(operation)
    case .storeTwice(let nth):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(nth)
    case .signal(let signal):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(signal)
    }
  }
}
