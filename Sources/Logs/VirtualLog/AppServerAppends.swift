import LogContract
import MachineContract
public import Primitives

/// An append that its client was not told of.
public struct PendingAppend: Equatable, Sendable, Fingerprintable {
  public let entry: VirtualLogEntry
  /// The loglet that was asked, and may have stored it; nil before the first.
  public internal(set) var loglet: LogletID?
  /// Where that loglet begins: once its entries are moved they are in another.
  var start: UInt64 = 0

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(entry)
    fingerprinter.feed(loglet)
    fingerprinter.feed(start)
  }
}

// Appends, and what becomes of those whose loglet ends.
extension AppServer {
  mutating func append(_ payload: Payload, _ number: UInt64, for client: MachineID?, into out: inout Out) {
    let request = AppendID(client: client, number: number)
    guard !appends.contains(where: { $0.entry.request == request }) else { return }
    appends.append(PendingAppend(entry: VirtualLogEntry(request: request, payload: payload), loglet: nil))
    if !isStale { submit(appends.count - 1, into: &out) }
  }

  private mutating func submit(_ index: Int, into out: inout Out) {
    let loglet = chain.last
    appends[index].loglet = loglet.id
    appends[index].start = loglet.start
    if loglet.home == .sharedLog { return append(appends[index].entry, toShared: loglet.id, into: &out) }
    if loglet.sequencer == id {
      logServer?.onAppend(appends[index].entry, to: loglet, for: id, into: &out)
    } else {
      // Ahead of the disk: a request, which this machine keeps in memory only.
      out.sendAhead(.append(loglet, appends[index].entry), to: loglet.sequencer)
    }
  }

  mutating func onAppended(_ request: AppendID, at position: UInt64, of loglet: LogletID, into out: inout Out) {
    guard let index = appends.firstIndex(where: { $0.entry.request == request }),
      let segment = chain.segment(of: loglet)
    else { return }
    acknowledge(index, at: segment.start + position, into: &out)
  }

  private mutating func acknowledge(_ index: Int, at position: UInt64, into out: inout Out) {
    let entry = appends.remove(at: index).entry
    out.observe(
      detail: .acknowledged(request: entry.request.number, index: position + 1, entry: entry.payload.fingerprint))
    if let client = entry.request.client {
      // Ahead of the disk: the entry is durable on a quorum.
      out.sendAhead(.client(.appended(request: entry.request.number, index: position + 1)), to: client)
    }
    noteProgress(into: &out)
  }

  /// The outcome is open until the loglet's end is in the chain.
  mutating func onRefused(_ request: AppendID, by loglet: LogletID, into out: inout Out) {
    guard loglet == chain.last.id, appends.contains(where: { $0.entry.request == request }) else { return }
    becomeStale(into: &out)
  }

  mutating func repeatAppends(into out: inout Out) {
    // What is appended to a shared log is repeated by the client of that log.
    guard !isStale, chain.last.isOnLogServers else { return }
    for index in appends.indices where appends[index].loglet == chain.last.id {
      submit(index, into: &out)
    }
  }

  /// Decides on appends whose loglet has ended: below the end they succeeded, and what is not there never will be.
  mutating func settleAppends(into out: inout Out) {
    var index = 0
    while index < appends.count {
      let append = appends[index]
      guard append.loglet != chain.last.id else {
        index += 1
        continue
      }
      if group.configuration.requestIds, let loglet = append.loglet,
        let segment = chain.segment(of: loglet) ?? chain.segment(holding: append.start), let stop = segment.stop
      {
        guard learner.end >= stop else {
          learner.goal = max(learner.goal, stop)
          index += 1
          continue
        }
        if let position = learner.position(of: append.entry.request, from: segment.start, to: stop) {
          acknowledge(index, at: position, into: &out)
          continue
        }
      }
      if !isStale { submit(index, into: &out) }
      index += 1
    }
  }
}
