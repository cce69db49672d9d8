import Documents
import Primitives
package import ProgressGraph

/// Reports the delays that the real broker cannot give.
extension GraphAssembly {
  /// Only a warning, because earlier releases accepted such a file. Equal delays stand for that of the queue.
  mutating func warnAboutMessageDelays(_ design: GraphIndex) {
    func delay(of step: StepID) -> SimDuration {
      if case .send(let send) = graph[step].verb { send.delay } else { .zero }
    }
    for id in graph.channelIDs where graph[id].hasOneDelay {
      let sends = design.publishers(to: id)
      guard let delayed = sends.first(where: { delay(of: $0) > .zero }),
        let other = sends.first(where: { delay(of: $0) != delay(of: delayed) }),
        let pair = sources.steps[delayed.index].pair("delay")
      else { continue }
      let sender = shortened(graph[graph[graph[other].handler].node].name)
      findings.warning(
        .conflictingKeys, at: pair.key,
        "a FIFO queue of SQS has one delay for all messages, but `\(sender)` also sends without this one",
        hint: "give each send to `\(shortened(graph[id].name))` its `DelaySeconds` as `delay`, or use a second queue")
    }
  }
}

extension Channel {
  /// True if the real broker delays all messages alike, and rejects a send with a delay of its own.
  package var hasOneDelay: Bool { isFifo && productFacts.isSQSQueue }
}
