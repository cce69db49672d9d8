import ClusterModel
import LogContract
import MachineContract
import Primitives

/// A log in time that is the same everywhere: every message takes one delay, every write one latency, every timer a
/// time drawn from its range with a fixed seed. What is measured on it is a property of the protocol and of no network.
final class BenchClock {
  private enum Content {
    case deliver(EnvelopeID)
    case fire(MachineID, generation: UInt32)
    case completeWrite(MachineID, incarnation: UInt32)
  }

  private struct Due {
    var instant: SimInstant
    var content: Content
  }

  /// One way between any two machines.
  static var delay: SimDuration { .milliseconds(1) }

  let log: any BenchedLog
  private(set) var cluster: Cluster<Replica>
  private(set) var now = SimInstant.start
  private(set) var messages = 0
  private(set) var writes = 0
  /// When each append was acknowledged, by request.
  private(set) var acknowledged: [(request: UInt64, instant: SimInstant)] = []
  /// Every message that has arrived, in order.
  private(set) var delivered: [Envelope<Replica>] = []
  private let writeLatency: SimDuration
  /// A machine whose messages take longer, and how long.
  private let slow: (machine: MachineID, delay: SimDuration)?
  /// Latest first; of one instant, what came later first.
  private var queue: [Due] = []
  private var timers = SeededGenerator(seed: 1).fork(label: "timers")
  private var scratch = Cluster<Replica>.Scratch()

  init(_ log: any BenchedLog, writeLatency: SimDuration = .zero, slow: (machine: MachineID, delay: SimDuration)? = nil)
  {
    self.log = log
    self.writeLatency = writeLatency
    self.slow = slow
    cluster = Cluster(log.replicas())
    cluster.start(into: &scratch)
    takeInEvents()
  }

  /// Goes on until nothing is due before this instant.
  func run(until instant: SimInstant) {
    while let next = queue.last, next.instant <= instant {
      queue.removeLast()
      now = max(now, next.instant)
      if let action = action(for: next.content) { apply(action) }
    }
    now = max(now, instant)
  }

  func append(_ payload: BenchPayload, at machine: MachineID) {
    apply(.invoke(machine, log.append(payload)))
  }

  func apply(_ action: Action<Replica>) {
    guard cluster.apply(action, into: &scratch) else { return }
    takeInEvents()
  }

  private func action(for content: Content) -> Action<Replica>? {
    switch content {
    case .deliver(let id): cluster[id] == nil ? nil : .deliver(id)
    case .fire(let machine, let generation):
      cluster[machine].timer(generation: generation).map { .fire(machine, $0) }
    case .completeWrite(let machine, let incarnation):
      cluster[machine].incarnation == incarnation && cluster[machine].status == .up ? .completeWrite(machine) : nil
    }
  }

  private func takeInEvents() {
    for event in scratch.events {
      switch event {
      case .sent(let id):
        messages += 1
        schedule(.deliver(id), after: delay(of: id))
      case .armed(let machine, let armed):
        schedule(.fire(machine, generation: armed.generation), after: timers.draw(armed.range))
      case .writeStarted(let machine, _):
        writes += 1
        schedule(.completeWrite(machine, incarnation: cluster[machine].incarnation), after: writeLatency)
      case .observed(_, .log(.acknowledged(let request, _, _))): acknowledged.append((request, now))
      case .delivered(let envelope): delivered.append(envelope)
      case .observed, .lost, .refused, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned,
        .writeCompleted, .writeAbandoned, .crashed, .restarted, .paused, .resumed, .refusing, .accepting, .severed,
        .healed:
        break
      }
    }
  }

  private func delay(of id: EnvelopeID) -> SimDuration {
    guard let slow, let envelope = cluster[id], envelope.from == slow.machine || envelope.to == slow.machine else {
      return Self.delay
    }
    return slow.delay
  }

  private func schedule(_ content: Content, after duration: SimDuration) {
    let due = Due(instant: now + duration, content: content)
    let place = queue.lastIndex { $0.instant > due.instant }.map { $0 + 1 } ?? 0
    queue.insert(due, at: place)
  }
}
