import ClusterModel
import GraphNodes
package import LabEngine
import Primitives
import ProgressGraph
import Simulation

/// A user's intervention in a run, stored so that another Headway version or an edited design can replay it.
public struct SavedIntervention: Equatable, Sendable {
  /// The intervention as `Intervention.code` text. Its message and timer numbers are specific to a Headway version.
  public var code: String
  /// The `ActionName` of the message or timer that `code` numbers. Nil without one, and in `headway.session/1` files.
  public var action: String?
  /// The position in the run at which the user intervened. Nil in files of format `headway.session/1`.
  public var anchor: Anchor?

  public init(code: String, action: String? = nil, anchor: Anchor? = nil) {
    (self.code, self.action, self.anchor) = (code, action, anchor)
  }
}

extension RunRecipe {
  /// A clause for each manual action that was skipped.
  package var obstacles: [String] {
    deeds.compactMap(\.intervention.skippedAction).map { "the manual action `\($0)` is not possible any more" }
  }
}

extension SavedIntervention {
  /// - Parameter track: the run just before the intervention.
  init(_ intervention: Intervention, on track: LabTrack, at anchor: Anchor) {
    let action = track.targets(of: intervention).first { $0.aimed == intervention }?.name
    self.init(code: intervention.code, action: action, anchor: anchor)
  }

  /// Converts this saved intervention for use in a run whose times, message ids and timer ids may differ.
  ///
  /// - Parameters:
  ///   - track: the new run, at the step that corresponds to the saved intervention.
  ///   - now: the time that corresponds to it.
  func intervention(on track: LabTrack, at now: SimInstant) throws(Obstacle) -> Intervention {
    let graph = track.execution.deployment.graph
    let saved = try Intervention(reading: code, in: graph)
    if case .fault(var fault) = saved, case .at(let due) = fault.point, let then = anchor?.instant, then <= due,
      then != now
    {
      fault.point = .at(now + (due - then))
      fault.text = FaultText(graph: graph).text(of: fault)
      return .fault(fault)
    }
    guard let action else { return track.meant(byWordsOf: saved) }
    // Before 0.5.0, the name of a fault had no quotes.
    let wanted = action.filter { $0 != "'" }
    guard let target = track.targets(of: saved).first(where: { $0.name.filter { $0 != "'" } == wanted }) else {
      throw Obstacle(reason: "\(saved.text): this action is no longer possible at that step")
    }
    return target.aimed
  }
}

extension LabTrack {
  /// Each message, action or fault that this kind of intervention could now target; empty if it needs no such id.
  fileprivate func targets(of intervention: Intervention) -> [(name: String, aimed: Intervention)] {
    let cluster = execution.simulator.cluster
    let targets: [(action: Action<LabMachine>, aimed: Intervention)]
    switch intervention {
    case .message(let fault, _, let text):
      targets = cluster.inFlight.map(\.id).sorted { $0.serial < $1.serial }
        .map { (.deliver($0), .message(fault, ActionCode.text(of: $0), text: text)) }
    case .next(_, let text):
      targets = execution.simulator.upcoming.map(\.action)
        .map { ($0, .next(ActionCode.text(of: $0, in: cluster), text: text)) }
    case .input(_, let text):
      let timers = cluster.machineIDs.dropFirst(execution.deployment.firstReplica).flatMap { machine in
        cluster[machine].timers.map { Action<LabMachine>.fire(machine, $0.timer) }
      }
      targets = (inputs.compactMap { ActionCode.action($0.code, in: cluster) } + timers)
        .map { ($0, .input(ActionCode.text(of: $0, in: cluster), text: text)) }
    case .withdraw(_, let text): return pendingFaults.map { ($0.name, .withdraw($0.position, text: text)) }
    case .fault, .heal, .healAll, .quiet, .skipped: return []
    }
    let names = ActionName(deployment: execution.deployment, cluster: cluster).names(of: targets.map(\.action))
    // The name of an answer comes first: unlike its number, it means the same after an edit.
    let decisions = targets.compactMap { target in name(ofDecision: target.action).map { ($0, target.aimed) } }
    return Array(zip(ActionName.numbered(decisions.map(\.0)) + names, decisions.map(\.1) + targets.map(\.aimed)))
  }

  /// Resolves a message intervention from `headway.session/1`, which has only text such as `… from shop to pay`. If its
  /// numbers match no message on that link, the first message on the link is used.
  fileprivate func meant(byWordsOf saved: Intervention) -> Intervention {
    guard case .message(let fault, _, let text) = saved else { return saved }
    let deployment = execution.deployment
    func place(_ machine: MachineID) -> String { deployment.place(of: machine).map(deployment.graph.name(of:)) ?? "" }
    let onThatWay = execution.simulator.cluster.inFlight
      .filter { text.hasSuffix(" from \(place($0.from)) to \(place($0.to))") }
      .map { Intervention.message(fault, ActionCode.text(of: $0.id), text: text) }
    return onThatWay.contains(saved) ? saved : onThatWay.first ?? saved
  }

  /// The faults not yet injected, with their indices. The names omit start times, which can differ in a replay.
  private var pendingFaults: [(name: String, position: Int)] {
    let positions = execution.pendingFaults
    let names = positions.map { position in
      var fault = execution.faults[position]
      if case .at = fault.point { fault.point = .at(.start) }
      return FaultText(graph: execution.deployment.graph).text(of: fault)
    }
    return Array(zip(ActionName.numbered(names), positions))
  }
}

extension LabBranch {
  /// The step of this timeline at which to replay a saved intervention; never before the step at which it forked.
  ///
  /// Other latencies can move a message away from its anchor. The nearest step that has it is then taken, but never
  /// one beyond a named event, where the intervention would mean something else.
  package func step(for saved: SavedIntervention) -> Int {
    guard let anchor = saved.anchor else { return tip }
    let first = origin?.step ?? 0
    let step = max(first, chronology.step(of: anchor))
    guard saved.action != nil else { return step }
    let nearby = chronology.steps(around: step).clamped(to: max(first, step - Self.reach)..<step + Self.reach)
    return nearby.sorted { abs($0 - step) < abs($1 - step) }
      .first { (try? intervention(like: saved, at: $0)) != nil } ?? step
  }

  /// In steps; more than one round of replication takes.
  private static let reach = 32

  /// The intervention that repeats `saved` at this step of this timeline. Throws if it would have no effect.
  package func intervention(like saved: SavedIntervention, at step: Int) throws(Obstacle) -> Intervention {
    var track = track(at: step, from: nil)
    let now = saved.anchor.map { chronology.instant(of: $0, at: step) } ?? track.execution.simulator.now
    let intervention = try saved.intervention(on: track, at: now)
    guard track.apply(intervention) else {
      throw Obstacle(reason: "\(intervention.text) no longer has any effect at that step")
    }
    return intervention
  }
}
