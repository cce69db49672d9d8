import LogContract
import MachineContract
import Primitives
import Quorums

/// Tracks the machines whose replies an app server awaits. There are no heartbeats, so an idle log sends nothing.
struct FailureDetector: Equatable, Sendable, Fingerprintable {
  /// The machines whose `silence` timer is armed, by index in the group.
  var watched = ServerSet()
  /// True if a server has rejected the app server's epoch as ended, and the next configuration is not known yet.
  var isRefused = false
  /// How often the `retry` timer has fired since the last progress; nil while it is not armed.
  var retries: Int?

  /// The retry interval: 1 s for the first half minute, then doubling up to a minute, to keep long outages cheap.
  var interval: SimDuration { .seconds(1 << Int64(max(0, (retries ?? 0) - Self.quickRetries))) }

  static let quickRetries = 30
  static let mostRetries = quickRetries + 6

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: isRefused ? 1 : 0, retries ?? -1, then: watched)
  }
}

extension AppServer {
  private var isBusy: Bool { !appends.isEmpty || !reads.isEmpty || !proposals.isEmpty || reconfiguration != nil }

  /// The machines, by index, whose silence triggers a reconfiguration. Quorum writes await no particular server.
  private var debtors: ServerSet {
    var places: [Int] = []
    if let reconfiguration {
      if rules.isChain { places = awaited(by: reconfiguration) }
    } else if detector.isRefused {
      if isBusy { places = [group.place(of: group.layoutStore)] }
    } else {
      if appends.contains(where: { $0.position == nil }) || reads.contains(where: { $0.tail == nil }) {
        places = [group.place(of: group.sequencer(of: layout.epoch))]
      }
      if rules.isChain {
        let isReading = reads.contains { $0.isFetching && $0.answered.isEmpty }
        places += (proposals.flatMap { self.awaited(by: $0) } + (isReading ? readSources : [])).map(\.server)
      }
    }
    return places.reduce(ServerSet()) { $0.adding($1) }
  }

  /// After a step, arms a timeout for each machine whose reply is awaited, and disarms the other timeouts.
  mutating func watchPeers(heard: MachineID?, into out: inout Out) {
    let awaited = debtors
    for place in detector.watched where !awaited.contains(place) { out.disarm(.silence(group.machine(place))) }
    for place in awaited {
      let machine = group.machine(place)
      // A layout store reply is no progress: after an abandoned reconfiguration it repeats the old layout forever.
      guard !detector.watched.contains(place) || machine == heard && machine != group.layoutStore else { continue }
      out.arm(.silence(machine), after: .exactly(rules.suspectTimeout))
    }
    detector.watched = awaited
    guard isBusy != (detector.retries != nil) else { return }
    detector.retries = isBusy ? 0 : nil
    if isBusy { out.arm(.retry, after: .exactly(detector.interval)) } else { out.disarm(.retry) }
  }

  /// Resets the failure detector for a new epoch, since a machine's silence in the old epoch no longer matters.
  mutating func startWatchingAnew(into out: inout Out) {
    for place in detector.watched { out.disarm(.silence(group.machine(place))) }
    if detector.retries != nil { out.disarm(.retry) }
    detector = FailureDetector()
  }

  mutating func onSilence(of machine: MachineID, into out: inout Out) {
    let place = group.place(of: machine)
    detector.watched.remove(place)
    if group.servers.contains(place) { suspect(place, into: &out) } else { reconfigure(into: &out) }
  }

  mutating func onRetry(into out: inout Out) {
    detector.retries = min((detector.retries ?? 0) + 1, FailureDetector.mostRetries)
    out.arm(.retry, after: .exactly(detector.interval))
    // Fetch the current configuration: another app server may already have replaced the machine that is not replying.
    out.send(.getLayout(nil), to: group.layoutStore)
    guard reconfiguration == nil else { return sendReconfiguration(into: &out) }
    for append in appends where append.position == nil { askForPosition(append.request, into: &out) }
    for proposal in proposals { send(proposal, into: &out) }
    for read in reads {
      if read.isFetching { ask(readSources, .read(from: read.next), into: &out) } else { askForTail(read, into: &out) }
    }
  }
}
