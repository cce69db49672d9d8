import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
package import Primitives
import ProgressGraph

/// Counts of what nodes and channels have done so far: what their boxes and the inspector show.
///
/// Blind to faults except that a crash forgets the work in progress, as the machine itself does.
package struct WorkTally: Sendable {
  package struct NodeCount: Equatable, Sendable {
    /// Attempts begun and not yet over.
    package var running = 0
    package var attempts = 0
    package var finished = 0
    package var failed = 0
    /// Calls whose answer is awaited.
    package var openCalls = 0
    package var callsFailed = 0
    /// In the order of their first application.
    package var effects: [EffectCount] = []
  }
  package struct EffectCount: Equatable, Sendable {
    package var name: NameID
    package var count: Int
  }
  package struct ChannelCount: Equatable, Sendable {
    package var stored = 0
    package var delivered = 0
    package var acknowledged = 0
    package var expired = 0
    package var parked = 0
    package var dropped = 0
    package var skipped = 0
    package var deleted = 0
  }

  /// Indexed by `NodeID`.
  package private(set) var nodes: [NodeCount]
  /// Indexed by `ChannelID`, the durable-execution engine included.
  package private(set) var channels: [ChannelCount]

  private let deployment: Deployment
  /// By machine: the attempts and calls that end with it.
  package private(set) var inHand: [(running: Int, openCalls: Int)]

  init(_ deployment: Deployment) {
    self.deployment = deployment
    inHand = Array(repeating: (0, 0), count: deployment.firstReplica)
    nodes = deployment.graph.nodes.map { _ in NodeCount() }
    channels = deployment.graph.channels.map { _ in ChannelCount() }
  }

  mutating func record(_ events: [Event<LabMachine>]) {
    for event in events {
      switch event {
      case .observed(let machine, .work(let observation)):
        let before = deployment.node(at: machine).map { (node: $0.index, count: nodes[$0.index]) }
        record(observation)
        guard let (node, count) = before else { continue }
        inHand[machine.index].running += nodes[node].running - count.running
        inHand[machine.index].openCalls += nodes[node].openCalls - count.openCalls
      case .crashed(let machine, _, _):
        guard let node = deployment.node(at: machine) else { continue }
        nodes[node.index].running -= inHand[machine.index].running
        nodes[node.index].openCalls -= inHand[machine.index].openCalls
        inHand[machine.index] = (0, 0)
      case .observed(_, .log), .observed(_, .load), .sent, .delivered, .lost, .refused, .armed, .disarmed, .fired,
        .choiceOpened,
        .chosen, .choiceAbandoned, .writeStarted, .writeCompleted, .writeAbandoned, .restarted, .paused, .resumed,
        .refusing, .accepting, .severed, .healed:
        break
      }
    }
  }

  private mutating func record(_ observation: WorkObservation) {
    switch observation {
    case .arrived(let unit, _):
      nodes[unit.node.index].running += 1
      nodes[unit.node.index].attempts += 1
    case .finished(let unit):
      end(unit)
      nodes[unit.node.index].finished += 1
    case .failed(let unit, _, _), .aborted(let unit):
      end(unit)
      nodes[unit.node.index].failed += 1
    case .effect(let effect):
      // A record's effect is its sender's, as the trace tells it.
      let node = effect.unit.node.index
      if let known = nodes[node].effects.firstIndex(where: { $0.name == effect.name }) {
        nodes[node].effects[known].count += 1
      } else {
        nodes[node].effects.append(EffectCount(name: effect.name, count: 1))
      }
    case .called(let unit, _, _, _): nodes[unit.node.index].openCalls += 1
    case .answered(let unit, _, _): closeCall(of: unit)
    case .callFailed(let unit, _, _, _):
      closeCall(of: unit)
      nodes[unit.node.index].callsFailed += 1
    case .stored(let trigger): channels[trigger.channel.index].stored += 1
    case .delivered(let trigger, _): channels[trigger.channel.index].delivered += 1
    case .leaseExpired(let trigger): channels[trigger.channel.index].expired += 1
    case .acknowledged(let trigger): channels[trigger.channel.index].acknowledged += 1
    case .parked(let trigger): channels[trigger.channel.index].parked += 1
    case .recovery(.redriven(let trigger)): channels[trigger.channel.index].parked -= 1
    case .expired(let trigger): channels[trigger.channel.index].deleted += 1
    case .dropped(let trigger), .passedOver(let trigger): channels[trigger.channel.index].dropped += 1
    case .client(.skipped(let trigger)), .client(.skippedUnprocessed(let trigger)):
      channels[trigger.channel.index].skipped += 1
    case .rewound(let node): nodes[node.index].running = 0
    case .accepted, .attached, .began, .performed, .ended, .replayed, .chose, .checkpointed, .strandFailed, .retrying,
      .compensating, .deduplicated, .outdated, .read, .replied, .replyIgnored, .started, .due, .missed, .suspended,
      .checkpointStored, .outputAborted, .storedAgain, .waiting,
      .timedOut, .signalled, .signalTaken, .row, .rowUpdated, .lock, .recovery, .control, .secondStart, .client:
      break
    }
  }

  private mutating func end(_ unit: WorkUnit) {
    nodes[unit.node.index].running = max(0, nodes[unit.node.index].running - 1)
  }

  private mutating func closeCall(of unit: WorkUnit) {
    nodes[unit.node.index].openCalls = max(0, nodes[unit.node.index].openCalls - 1)
  }
}
