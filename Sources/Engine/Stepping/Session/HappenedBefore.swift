import ClusterModel
import GraphNodes
import MachineContract
import Primitives
import Simulation

/// Which steps of a run had a part in which: Lamport's happened-before, and silence.
///
/// A step follows
/// 1. the one before it at the same machine,
/// 2. the one that sent the message which it takes or loses,
/// 3. where a severed link loses the message, the one that severed it, and
/// 4. where a timer fires that guards an answer, whatever the machine waited for in vain: the last step of each partner
///    that owes it a message, the loss of one between them, and what that partner waits for in turn.
///
/// Without the fourth rule a crash that leaves everybody waiting would be nobody's cause.
struct HappenedBefore: Sendable {
  /// By step, from 1: the steps that it follows directly.
  private var followed: [[Int]] = [[]]
  /// By machine: its last step, and what befell it since without being an action.
  private var last: [[Int]]
  private var senders: [EnvelopeID: Int] = [:]
  /// By machine: whom it sent work to since it last heard from them.
  private var debtors: [[MachineID]]
  private var cuts: [Way: Int] = [:]
  private var losses: [Way: Int] = [:]

  private struct Way: Hashable {
    let from: MachineID
    let to: MachineID
  }

  init(machineCount: Int) {
    last = Array(repeating: [], count: machineCount)
    debtors = Array(repeating: [], count: machineCount)
  }

  // MARK: Recording

  /// - Parameter simulator: just after the action.
  mutating func record(_ action: Action<LabMachine>, _ simulator: Simulator<LabMachine>) {
    let step = followed.count
    var before: [Int] = []
    for interference in simulator.interferences {
      switch interference.kind {
      case .slowed(let machine, _), .clockJumped(let machine, _): last[machine.index].append(step)
      case .delayed, .held, .heldWork, .releasedWork: break
      }
    }
    if let actor = actor(of: action, simulator.events, &before) {
      before += last[actor.index]
      last[actor.index] = [step]
    }
    for event in simulator.events {
      switch event {
      case .sent(let id): sent(id, in: simulator.cluster, by: step)
      case .severed(let from, let to): cuts[Way(from: from, to: to)] = step
      case .lost(let envelope, _): losses[Way(from: envelope.from, to: envelope.to)] = step
      case .delivered, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted,
        .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .healed,
        .observed:
        break
      }
    }
    followed.append(before.filter { $0 != step })
  }

  /// Adds what an action follows beside the machine's own past.
  ///
  /// - Returns: the machine at which it happens; nil for the network.
  private mutating func actor(
    of action: Action<LabMachine>, _ events: [Event<LabMachine>], _ before: inout [Int]
  ) -> MachineID? {
    switch action {
    case .deliver, .drop: return receiver(events.first, &before)
    case .duplicate(let id):
      before += [senders[id]].compactMap { $0 }
      return nil
    case .fire(let machine, _):
      if case .fired(_, let armed)? = events.first, armed.timer.guardsAnAnswer { before += silence(around: machine) }
      return machine
    case .choose(let machine, _, _), .completeWrite(let machine), .crash(let machine, _), .restart(let machine),
      .pause(let machine), .resume(let machine), .refuse(let machine), .accept(let machine), .invoke(let machine, _):
      return machine
    case .sever, .heal: return nil
    }
  }

  /// Who takes a message; nil where it is lost.
  private mutating func receiver(_ event: Event<LabMachine>?, _ before: inout [Int]) -> MachineID? {
    switch event {
    case .delivered(let envelope), .refused(let envelope):
      before += [senders.removeValue(forKey: envelope.id)].compactMap { $0 }
      debtors[envelope.to.index].removeAll { $0 == envelope.from }
      return envelope.to
    case .lost(let envelope, let reason):
      before += [senders.removeValue(forKey: envelope.id)].compactMap { $0 }
      switch reason {
      case .dropped: break
      case .linkSevered: before += [cuts[Way(from: envelope.from, to: envelope.to)]].compactMap { $0 }
      case .receiverCrashed: before += last[envelope.to.index]
      }
      return nil
    case .sent, .armed, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeStarted, .writeCompleted,
      .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed, .healed, .observed,
      nil:
      preconditionFailure("a delivery begins with what became of the message")
    }
  }

  private mutating func sent(_ id: EnvelopeID, in cluster: Cluster<LabMachine>, by step: Int) {
    senders[id] = step
    guard let envelope = cluster[id], envelope.purpose == .work,
      !debtors[envelope.from.index].contains(envelope.to)
    else { return }
    debtors[envelope.from.index].append(envelope.to)
  }

  // MARK: Asking

  /// The last steps of everybody whose message a machine waits for, directly or through others, and of what was lost on
  /// the way to and from them.
  func silence(around machine: MachineID) -> [Int] {
    var steps: [Int] = []
    var asked = [machine]
    var position = 0
    while position < asked.count {
      for debtor in debtors[asked[position].index] {
        steps += last[debtor.index]
        let ways = [(asked[position], debtor), (debtor, asked[position])]
        steps += ways.compactMap { losses[Way(from: $0.0, to: $0.1)] }
        steps += ways.compactMap { cuts[Way(from: $0.0, to: $0.1)] }
        if !asked.contains(debtor) { asked.append(debtor) }
      }
      position += 1
    }
    return steps
  }

  /// The last steps of a machine.
  func lastSteps(of machine: MachineID) -> [Int] { last[machine.index] }

  /// How many steps were recorded.
  var stepCount: Int { followed.count - 1 }

  /// These steps, and all that had a part in one of them.
  func ancestors(of steps: [Int]) -> Set<Int> {
    var ancestors: Set<Int> = []
    var waiting = steps.filter(followed.indices.contains)
    while let step = waiting.popLast() {
      if ancestors.insert(step).inserted { waiting += followed[step] }
    }
    return ancestors
  }

  /// This step, and all in which it had a part.
  func descendants(of step: Int) -> Set<Int> {
    var descendants: Set = [step]
    for later in followed.indices.dropFirst(step + 1) where followed[later].contains(where: descendants.contains) {
      descendants.insert(later)
    }
    return descendants
  }
}

extension LabTimer {
  /// True for a timer that goes off only where something that was waited for did not come in time.
  fileprivate var guardsAnAnswer: Bool {
    switch self {
    case .node(.timeout), .node(.resend), .node(.relay), .node(.runtime), .node(.subscription), .node(.alarm),
      .broker(.lease), .broker(.parking), .broker(.forwarding), .node(.log), .broker(.log), .node(.deadline),
      .node(.lockLease):
      true
    case .node(.unit), .node(.tick), .node(.checkpoint), .node(.restartJob), .node(.memory), .broker(.visible),
      .node(.commit), .node(.commitOutput), .node(.outputCommitted), .node(.transactionTimeout), .node(.catchUp),
      .node(.maxWait), .node(.refill), .node(.breaker), .node(.attempt), .broker(.refill), .broker(.age),
      .broker(.window), .broker(.dedup), .broker(.firstStart), .broker(.retention), .replica, .ideal,
      .node(.reviewLocks), .node(.rowAge):
      false
    }
  }
}
