public import ClusterModel
import MachineContract
import Primitives

/// An execution of a model: its current state and the choices that led to it. A value, so a copy is a branch.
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
  /// The enabled actions, in the model's order.
  public private(set) var choices: [Choice] = []
  /// For each action so far, its index among the choices of its state.
  public private(set) var taken: [Int] = []
  private var scratch = Cluster<M>.Scratch()

  /// - Parameter cluster: a cluster whose machines have already been started.
  public init(_ model: Rules, from cluster: Cluster<M>, _ environment: Rules.Environment, _ history: Rules.History) {
    (self.model, self.cluster, self.environment, self.history) = (model, cluster, environment, history)
    listChoices()
  }

  /// The events of the last action.
  public var events: [Event<M>] { scratch.events }

  /// - Returns: false, with nothing changed, if there is no such choice.
  @discardableResult
  public mutating func take(_ number: Int) -> Bool {
    guard choices.indices.contains(number), cluster.apply(choices[number].action, into: &scratch) else { return false }
    model.advance(&environment, paying: choices[number].cost, scratch.events)
    model.record(scratch.events, paying: choices[number].cost, cluster, in: &history)
    taken.append(number)
    listChoices()
    return true
  }

  /// - Returns: false, with nothing changed, if the action is not among the choices.
  @discardableResult
  public mutating func take(_ action: Action<M>) -> Bool {
    choices.firstIndex { $0.action == action }.map { take($0) } ?? false
  }

  /// Replays choices that were recorded on a path from this state.
  ///
  /// - Parameter step: called for each choice, with the cluster before it and the path after it.
  public mutating func replay(_ numbers: [Int], step: (Choice, Cluster<M>, Path) -> Void = { _, _, _ in }) {
    for number in numbers {
      let (before, offered) = (cluster, choices)
      guard take(number) else { preconditionFailure("a path is replayed over the states that it was found in") }
      step(offered[number], before, self)
    }
  }

  private mutating func listChoices() {
    // Both lists are emptied one element at a time, which avoids a run-time lookup of the element type.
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
        if isQuiet == nil { isQuiet = noDeliveryChangesAnything }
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

  private var noDeliveryChangesAnything: Bool {
    var scratch = Cluster<M>.Scratch()
    return cluster.inFlightIDs.allSatisfy { id in
      guard let receiver = cluster.receiver(of: id), isDeliverable(id) else { return true }
      var after = cluster
      after.apply(.deliver(id), into: &scratch)
      return scratch.events.allSatisfy { $0.fitsIdleDelivery }
        && after.fingerprint(of: receiver) == cluster.fingerprint(of: receiver)
    }
  }
}
