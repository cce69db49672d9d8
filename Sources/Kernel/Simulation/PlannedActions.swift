public import ClusterModel
public import MachineContract
public import Primitives

/// What comes from outside at times that are known from the start: an even load, and the firings of timers.
///
/// Actions are made on demand, because a large load would otherwise hold one for each trigger.
public struct PlannedActions<M: Machine>: Sendable {
  public let instants: [SimInstant]
  /// Takes a position in `instants`.
  public let action: @Sendable (Int) -> Action<M>

  /// The triggers of a load, numbered from 1, and then other actions.
  public init(triggersAt times: [SimInstant], _ trigger: @escaping @Sendable (Int) -> Action<M>, then others: Self) {
    instants = times + others.instants
    action = { [count = times.count, other = others.action] in $0 < count ? trigger($0 + 1) : other($0 - count) }
  }

  public init(_ actions: [(SimInstant, Action<M>)]) {
    instants = actions.map { $0.0 }
    action = { actions[$0].1 }
  }
}
