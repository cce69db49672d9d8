public import ClusterModel
import MachineContract
import Primitives

/// An execution of a model: its current state and the actions chosen so far. A copy can continue independently.
public struct Path<Rules: Model>: Sendable {
  public typealias M = Rules.M

  public struct Choice: Sendable {
    public let action: Action<M>
    public let cost: Rules.Cost?
  }

  public let model: Rules
  public private(set) var cluster: Cluster<M>
  public private(set) var environment: Rules.Environment
  public private(set) var history: Rules.History
  /// The actions that are possible in the path's current state, in the order in which the model lists them.
  public private(set) var choices: [Choice] = []
  /// For each action taken so far, its index in the list of actions that were possible at that point.
  public private(set) var taken: [Int] = []
  private var scratch = Cluster<M>.Scratch()
  /// For trial deliveries. Kept, because a new one costs as much as a delivery.
  private var probe = Cluster<M>.Scratch()

  /// Starts a path at the given state. The machines of `cluster` must already have been started.
  public init(_ model: Rules, from cluster: Cluster<M>, _ environment: Rules.Environment, _ history: Rules.History) {
    (self.model, self.cluster, self.environment, self.history) = (model, cluster, environment, history)
    listChoices()
  }

  /// The events of the last action.
  public var events: [Event<M>] { scratch.events }

  /// Extends the path by the action `choices[number]`. Returns false, and changes nothing, if there is no such action.
  @discardableResult
  public mutating func take(_ number: Int) -> Bool {
    guard choices.indices.contains(number), cluster.apply(choices[number].action, into: &scratch) else { return false }
    model.advance(&environment, paying: choices[number].cost, scratch.events)
    model.record(scratch.events, paying: choices[number].cost, cluster, in: &history)
    taken.append(number)
    listChoices()
    return true
  }

  /// Extends the path by an action. Returns false, and changes nothing, if the action is not possible now.
  @discardableResult
  public mutating func take(_ action: Action<M>) -> Bool {
    choices.firstIndex { $0.action == action }.map { take($0) } ?? false
  }

  /// Extends the path by recorded actions, each given as an index into `choices`. The recording must start here.
  ///
  /// - Parameter step: called for each action, with the cluster before the action and the path after it.
  public mutating func replay(_ numbers: [Int], step: (Choice, Cluster<M>, Path) -> Void = { _, _, _ in }) {
    for number in numbers {
      let (before, offered) = (cluster, choices)
      guard take(number) else { preconditionFailure("a path is replayed over the states that it was found in") }
      step(offered[number], before, self)
    }
  }

  private mutating func listChoices() {
    // `choices` and `menu` are emptied one element at a time, because a bulk removal looks up the type at run time.
    while !choices.isEmpty { choices.removeLast() }
    guard !model.marks(of: history).contains(.final) else { return }
    var isQuiet: Bool?
    var menu = model.enabled(in: cluster, environment)
    menu.reverse()
    while let enabled = menu.popLast() {
      switch enabled {
      case .deliveries:
        for id in cluster.inFlightIDs where isDeliverable(id) {
          choices.append(Choice(action: .deliver(id), cost: nil))
        }
      case .action(let action, let cost): choices.append(Choice(action: action, cost: cost))
      case .whenQuiet(let action):
        if isQuiet == nil { isQuiet = noDeliveryChangesAnything() }
        if isQuiet == true { choices.append(Choice(action: action, cost: nil)) }
      case .messageFaults(let drop, let duplicate):
        for id in cluster.inFlightIDs {
          if drop != nil { choices.append(Choice(action: .drop(id), cost: drop)) }
          if duplicate != nil { choices.append(Choice(action: .duplicate(id), cost: duplicate)) }
        }
      }
    }
  }

  private func isDeliverable(_ id: EnvelopeID) -> Bool {
    cluster.receiver(of: id).map { !cluster[$0].isPaused } ?? false
  }

  private mutating func noDeliveryChangesAnything() -> Bool {
    cluster.inFlightIDs.allSatisfy { id in
      guard let receiver = cluster.receiver(of: id), isDeliverable(id) else { return true }
      var after = cluster
      after.apply(.deliver(id), into: &probe)
      return probe.events.allSatisfy { $0.fitsIdleDelivery }
        && after.fingerprint(of: receiver) == cluster.fingerprint(of: receiver)
    }
  }
}
