import MachineContract
package import Primitives
import ProgressGraph

/// A message in the buffer of a client library.
struct BufferedSend: Equatable, Fingerprintable, Sendable {
  let message: ChannelMessage
  /// How often it was sent without being confirmed.
  var repeats = 0
  /// The message that it waits for, since a producer keeps the order within a partition.
  var predecessor: UInt64?

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(message)
    fingerprinter.feed(repeats)
    fingerprinter.feed(predecessor ?? 0)
  }
}

/// The buffer of a producer that nobody waits for. It repeats a message until its timeout, and dies with the process.
extension NodeMachine {
  /// How long a message waits before it is first sent: Kafka's default `linger.ms`.
  package static let linger = SimDuration.milliseconds(5)

  var bufferedSends: [BufferedSend] { sendBuffer.keys.sorted().compactMap { sendBuffer[$0] } }

  func buffer(_ message: ChannelMessage, for timeout: SimDuration, into out: inout LabOutbox) {
    // Another attempt at the same work has put it there.
    guard sendBuffer[message.id] == nil else { return }
    let predecessor = lastBuffered(before: message)
    sendBuffer[message.id] = BufferedSend(message: message, predecessor: predecessor)
    if predecessor == nil { out.arm(.flush(message: message.id), after: .exactly(Self.linger)) }
    if let timeout = timeout.finite { out.arm(.sendTimeout(message: message.id), after: .exactly(timeout)) }
  }

  func flush(_ id: UInt64, into out: inout LabOutbox) {
    guard let buffered = sendBuffer[id] else { return }
    send(buffered.message, into: &out)
    // The pauses do not grow, or the last one would outlast the timeout.
    out.arm(.flush(message: id), after: .exactly(resendInterval(after: 0)))
    sendBuffer[id]?.repeats = min(buffered.repeats + 1, Self.mostRepeats)
  }

  /// The message is confirmed, or its time is over.
  func removeFromBuffer(_ id: UInt64, into out: inout LabOutbox) {
    guard let removed = sendBuffer.removeValue(forKey: id) else { return }
    out.disarm(.flush(message: id))
    out.disarm(.sendTimeout(message: id))
    guard keepsSendOrder, let next = bufferedSends.first(where: { $0.predecessor == id })?.message.id else { return }
    sendBuffer[next]?.predecessor = removed.predecessor
    if removed.predecessor == nil { out.arm(.flush(message: next), after: .exactly(Self.linger)) }
  }

  /// One message at a time would limit the measured throughput, where a real producer sends batches.
  private var keepsSendOrder: Bool { !deployment.isMeasured }

  /// The last message in the buffer that the channel has to get before this one.
  private func lastBuffered(before message: ChannelMessage) -> UInt64? {
    let order = graph[message.channel].order
    guard keepsSendOrder, order == .partition || order == .key && message.key != nil else { return nil }
    let earlier = bufferedSends.filter {
      $0.message.channel == message.channel && (order == .partition || $0.message.key == message.key)
    }
    let followed = Set(earlier.compactMap(\.predecessor))
    return earlier.first { !followed.contains($0.message.id) }?.message.id
  }
}
