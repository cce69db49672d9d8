import BookKeeperLog
import ClusterModel
import LogBench
import LogContract
import MachineContract
import Primitives

/// A topic that runs itself with one client, in virtual time: a message or a write takes a millisecond, timers what
/// they say.
struct TopicClock {
  let group: BookKeeperGroup
  private(set) var cluster: Cluster<TopicMachine>
  /// In microseconds.
  private(set) var now: Int64 = 0
  /// True: half a second after the last fault only work goes on, as in a run that skips quiet stretches.
  var skipsBackground = false
  private var lastFault: Int64 = 0
  private var due: [Due] = []
  private var order = 0
  private var scratch = Cluster<TopicMachine>.Scratch()
  private var generator = SeededGenerator(seed: 1)

  private struct Due {
    enum Content {
      case deliver(EnvelopeID)
      case fire(MachineID, ArmedTimer<TopicMachine>)
      case write(MachineID, incarnation: UInt32)
    }
    let instant: Int64
    /// Of two at one instant the one planned first is first.
    let order: Int
    let content: Content
  }

  init(_ knobs: [(String, String)] = [], brokers: Int = 2) {
    group = BookKeeperGroup(BookKeeperStage.configuration(knobs), brokers: brokers, runsItself: true)
    let client = TopicClient(log: LogClient(replicas: group.fronts, incarnation: 0, groupsAppends: false))
    let log = BookKeeper.settled(group).map { (machine: TopicMachine.log($0.machine), store: $0.store) }
    cluster = Cluster(log + [(machine: .client(client), store: .nothing)])
    cluster.start(into: &scratch)
    plan()
  }

  var clientID: MachineID { MachineID(group.machineCount) }

  var client: TopicClient {
    guard case .client(let client) = cluster[clientID].machine else { preconditionFailure("the last is the client") }
    return client
  }

  func broker(_ number: Int) -> Broker {
    guard case .log(.broker(let broker)) = cluster[group.broker(number - 1)].machine else {
      preconditionFailure("no broker")
    }
    return broker
  }

  var metadata: MetadataContents {
    guard case .metadata(let contents) = cluster[group.metadataStore].store else { preconditionFailure("no store") }
    return contents
  }

  mutating func apply(_ action: Action<TopicMachine>) {
    cluster.apply(action, into: &scratch)
    plan()
  }

  mutating func append(_ numbers: ClosedRange<UInt8>) {
    for number in numbers { apply(.invoke(clientID, .append(BenchPayload(number)))) }
  }

  mutating func readAll() { apply(.invoke(clientID, .readAll)) }

  /// Whether the client waits for nothing.
  var isIdle: Bool { client.log.isIdle }

  /// Runs until the client waits for nothing, or this many seconds are over.
  mutating func settle(within seconds: Int64) {
    let limit = now + seconds * 1_000_000
    while !isIdle, advance(until: limit) {}
  }

  mutating func run(milliseconds: Int64) {
    let limit = now + milliseconds * 1_000
    while advance(until: limit) {}
    now = limit
  }

  private mutating func advance(until limit: Int64) -> Bool {
    guard let place = due.indices.min(by: { (due[$0].instant, due[$0].order) < (due[$1].instant, due[$1].order) }),
      due[place].instant <= limit
    else { return false }
    let next = due.remove(at: place)
    now = next.instant
    switch next.content {
    case .deliver(let id): if !isPaused(id) { apply(.deliver(id)) }
    case .fire(let machine, let armed):
      let isArmed = cluster[machine].timers.contains { $0 == armed }
      if isArmed, cluster[machine].isPaused { plan(in: 1_000, next.content) }
      if isArmed, skipsBackground, armed.purpose == .background, now > lastFault + 500_000 {
        plan(in: 10_000, next.content)
      } else if isArmed {
        apply(.fire(machine, armed.timer))
      }
    case .write(let machine, let incarnation):
      if cluster[machine].incarnation == incarnation { apply(.completeWrite(machine)) }
    }
    return true
  }

  /// What is for a machine that is paused waits.
  private mutating func isPaused(_ id: EnvelopeID) -> Bool {
    guard let envelope = cluster[id], cluster[envelope.to].isPaused else { return false }
    plan(in: 1_000, .deliver(id))
    return true
  }

  private mutating func plan() {
    for event in scratch.takeEvents() {
      switch event {
      case .sent(let id): plan(in: 1_000, .deliver(id))
      case .armed(let machine, let armed): plan(in: draw(armed.range), .fire(machine, armed))
      case .writeStarted(let machine, _):
        plan(in: 1_000, .write(machine, incarnation: cluster[machine].incarnation))
      case .crashed, .restarted, .paused, .resumed: lastFault = now
      case .delivered, .lost, .refused, .disarmed, .fired, .choiceOpened, .chosen, .choiceAbandoned, .writeCompleted,
        .writeAbandoned, .refusing, .accepting, .severed, .healed, .observed:
        break
      }
    }
  }

  private mutating func plan(in microseconds: Int64, _ content: Due.Content) {
    order += 1
    due.append(Due(instant: now + microseconds, order: order, content: content))
  }

  private mutating func draw(_ range: DurationRange) -> Int64 {
    switch range {
    case .exactly(let length): length.microseconds
    case .uniform(let low, let high):
      low.microseconds + Int64(generator.next(below: UInt64(high.microseconds - low.microseconds + 1)))
    case .exponential(let mean): mean.microseconds
    }
  }
}
