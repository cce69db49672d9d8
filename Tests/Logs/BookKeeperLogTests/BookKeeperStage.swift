import BookKeeperLog
import ClusterModel
import LogBench
import LogContract
import LogTesting
import MachineContract
import Primitives

typealias BookKeeper = BookKeeperMachine

/// A group on the bench as a test drives it, with its laws judged after every action. Bookies and brokers count from 1,
/// like this: `b1`, `w1`.
struct BookKeeperStage {
  let bench: BookKeeperBench
  private(set) var cluster: Cluster<BookKeeper>
  private(set) var laws: BookKeeperLaws
  private(set) var violations: [LawViolation] = []
  private(set) var observations: [LogObservation] = []
  /// Whether something that was committed could not be read at some time (C3).
  private(set) var hadHole = false
  private var scratch = Cluster<BookKeeper>.Scratch()

  /// - Parameter knobs: settings and weakenings.
  init(_ knobs: [(String, String)] = [], brokers: Int = 2) {
    self.init(bench: BookKeeperBench(Self.configuration(knobs), clients: brokers)) { $0 }
  }

  init(
    bench: BookKeeperBench,
    _ change: ([(machine: BookKeeper, store: BookKeeper.Store)]) -> [(machine: BookKeeper, store: BookKeeper.Store)]
  ) {
    self.bench = bench
    cluster = Cluster(change(bench.machines()))
    laws = bench.laws()
    cluster.start(into: &scratch)
    judge()
  }

  static func configuration(_ knobs: [(String, String)]) -> BookKeeperConfiguration {
    var configuration = BookKeeperConfiguration()
    for (name, value) in knobs {
      let all = BookKeeperConfiguration.settings + BookKeeperConfiguration.knobs
      guard let knob = all.first(where: { $0.name == name }), knob.set(value, in: &configuration) else {
        preconditionFailure("no knob \(name) takes \(value)")
      }
    }
    return configuration
  }

  @discardableResult
  mutating func apply(_ action: Action<BookKeeper>) -> Bool {
    let happened = cluster.apply(action, into: &scratch)
    judge()
    return happened
  }

  private mutating func judge() {
    violations += laws.judge(scratch.events.erased(), cluster.view)
    hadHole = hadHole || laws.hole(upTo: laws.committedTail(of: cluster.view), in: cluster.view) != nil
    for case .observed(_, .log(let observation)) in scratch.events { observations.append(observation) }
  }

  // MARK: What is asked

  /// Laws that were broken so far, each once.
  var broken: Set<String> { Set(violations.map(\.id)) }

  var acknowledged: [UInt64] {
    observations.compactMap { if case .acknowledged(let request, _, _) = $0 { request } else { nil } }
  }

  /// Requests whose acknowledged entry is gone (C1).
  var lost: [UInt64] {
    observations.compactMap { observation in
      guard case .acknowledged(let request, let index, let entry) = observation else { return nil }
      return laws.stands(entry, at: index, in: cluster.view) ? nil : request
    }
  }

  func bookie(_ number: Int) -> BookieStore {
    guard case .bookie(let bookie) = cluster[b(number)].machine else { preconditionFailure("no bookie") }
    return bookie.journal
  }

  func broker(_ number: Int) -> Broker {
    guard case .broker(let broker) = cluster[w(number)].machine else { preconditionFailure("no broker") }
    return broker
  }

  var metadata: MetadataContents {
    guard case .metadata(let contents) = cluster[store].store else { preconditionFailure("no metadata store") }
    return contents
  }

  func b(_ number: Int) -> MachineID { bench.group.bookie(number - 1) }
  func w(_ number: Int) -> MachineID { bench.group.broker(number - 1) }
  var store: MachineID { bench.group.metadataStore }
  var replicator: MachineID { MachineID(store.index + 1) }

  // MARK: Steps of a script

  mutating func append(_ number: UInt8, at broker: Int = 1) {
    apply(.invoke(w(broker), .append(request: UInt64(number), BenchPayload(number))))
  }

  mutating func ask(_ operation: BookKeeperOperation, of broker: Int) {
    apply(.invoke(w(broker), operation))
  }

  /// Has auto-recovery take a bookie for lost.
  mutating func restore(_ lost: Int, on spare: Int) {
    apply(.invoke(replicator, .restore(b(lost), on: b(spare))))
  }

  mutating func takeOver(_ broker: Int) { ask(.takeOver, of: broker) }

  mutating func replace(_ failed: Int, by spare: Int, at broker: Int) {
    ask(.replace(b(failed), by: b(spare)), of: broker)
  }

  /// Delivers the messages from one machine to another that are in flight, oldest first, each with the write that its
  /// answer waits for.
  mutating func deliver(
    from: MachineID, to: MachineID, syncing: Bool = true, _ isWanted: (BookKeeper.Message) -> Bool = { _ in true }
  ) {
    for envelope in inFlight where envelope.from == from && envelope.to == to && isWanted(envelope.message) {
      apply(.deliver(envelope.id))
      if syncing { sync(to) }
    }
  }

  /// A broker's question to a machine, and the answer.
  mutating func exchange(_ broker: Int, _ peer: MachineID) {
    deliver(from: w(broker), to: peer)
    deliver(from: peer, to: w(broker))
  }

  mutating func exchange(_ broker: Int, bookies: [Int]) {
    for bookie in bookies { exchange(broker, b(bookie)) }
  }

  mutating func sync(_ machine: MachineID) {
    for _ in cluster[machine].pendingWrites { apply(.completeWrite(machine)) }
  }

  mutating func drop(from: MachineID, to: MachineID) {
    for envelope in inFlight where envelope.from == from && envelope.to == to { apply(.drop(envelope.id)) }
  }

  /// Loses what a broker sent to a bookie to fence it, and nothing else.
  mutating func dropFence(_ broker: Int, bookie: Int) {
    for envelope in inFlight where envelope.from == w(broker) && envelope.to == b(bookie) {
      if case .fence = envelope.message { apply(.drop(envelope.id)) }
    }
  }

  /// Loses what a broker sent to these bookies.
  mutating func lose(_ broker: Int, bookies: [Int]) {
    for bookie in bookies { drop(from: w(broker), to: b(bookie)) }
  }

  /// Delivers and syncs until nothing moves, among these machines alone if told.
  mutating func settle(among machines: [MachineID]? = nil) {
    func takesPart(_ machine: MachineID) -> Bool { machines?.contains(machine) ?? true }
    while true {
      if let envelope = inFlight.first(where: { takesPart($0.from) && takesPart($0.to) }) {
        apply(.deliver(envelope.id))
        continue
      }
      let writers = cluster.machineIDs.filter { takesPart($0) && !cluster[$0].pendingWrites.isEmpty }
      if writers.isEmpty { return }
      for writer in writers { sync(writer) }
    }
  }

  /// Settles one broker with some bookies and the metadata store, as if the others were cut off.
  mutating func settle(_ broker: Int, bookies: [Int]) {
    settle(among: [w(broker), store] + bookies.map { b($0) })
  }

  private var inFlight: [Envelope<BookKeeper>] { cluster.inFlight.sorted { $0.id.serial < $1.id.serial } }
}
