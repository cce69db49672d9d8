import LogContract
import MachineContract
import Primitives
import Quorums

/// Whom an app server is waiting for, in a group that runs itself. There are no heartbeats: an idle log is silent.
struct FailureDetector: Equatable, Sendable, Fingerprintable {
  /// By place in the group: the machines whose `silence` timer is armed.
  var watched = ServerSet()
  /// Somebody has sealed the epoch, and the layout that follows is not known yet.
  var isRefused = false
  /// How often the `retry` timer has fired since the last progress; nil while it is not armed.
  var retries: Int?

  /// A second at first; after half a minute it doubles up to a minute, so that a long outage costs few steps.
  var interval: SimDuration { .seconds(1 << Int64(max(0, (retries ?? 0) - Self.quickRetries))) }

  static let quickRetries = 30
  static let mostRetries = quickRetries + 6

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: isRefused ? 1 : 0, retries ?? -1, then: watched)
  }
}

extension AppServer {
  private var isBusy: Bool { !appends.isEmpty || !reads.isEmpty || !proposals.isEmpty || reconfiguration != nil }

  /// By place: the machines whose silence is a reason for a new layout. A majority needs no particular server.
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

  /// Brings the timers into line with who is awaited after a step.
  mutating func watchPeers(heard: MachineID?, into out: inout Out) {
    let awaited = debtors
    for place in detector.watched where !awaited.contains(place) { out.disarm(.silence(group.machine(place))) }
    for place in awaited {
      let machine = group.machine(place)
      // The layout store can answer for ever with the old layout, if whoever sealed it has died.
      guard !detector.watched.contains(place) || machine == heard && machine != group.layoutStore else { continue }
      out.arm(.silence(machine), after: .exactly(rules.suspectTimeout))
    }
    detector.watched = awaited
    guard isBusy != (detector.retries != nil) else { return }
    detector.retries = isBusy ? 0 : nil
    if isBusy { out.arm(.retry, after: .exactly(detector.interval)) } else { out.disarm(.retry) }
  }

  /// Silence in the old epoch says nothing about the new one.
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
    // Somebody else may have replaced the silent machine already.
    out.send(.getLayout(nil), to: group.layoutStore)
    guard reconfiguration == nil else { return sendReconfiguration(into: &out) }
    for append in appends where append.position == nil { askForPosition(append.request, into: &out) }
    for proposal in proposals { send(proposal, into: &out) }
    for read in reads {
      if read.isFetching { ask(readSources, .read(from: read.next), into: &out) } else { askForTail(read, into: &out) }
    }
  }
}
