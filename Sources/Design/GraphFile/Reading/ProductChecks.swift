import Documents
import Primitives
package import ProgressGraph

/// Reports the delays and limits that the real broker cannot give.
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

extension GraphAssembly {
  /// The model obeys a value above the product's maximum, and a PASS could rest on it.
  mutating func warnAboutMaxima(_ design: GraphIndex) {
    for id in graph.channelIDs {
      guard let product = graph[id].product else { continue }
      let maxima = graph[id].productFacts.maxima.item
      let sends = graph[id].delays == .broker ? design.publishers(to: id) : []
      let delays = sends.compactMap { sources.steps[$0.index].pair("delay") }
      for pair in (sources.channels[id.index].value.pairs ?? []) + delays {
        // Without a limit, a file leaves that setting out of its design.
        guard let maximum = maxima[pair.name]?.text, let value = pair.value.text,
          pair.value.duration != nil || pair.value.count != nil,
          !ProductFacts.allows(pair.name, value, product: product, engine: nil)
        else { continue }
        findings.warning(
          .beyondProduct, at: pair.value, "`\(product)` allows a `\(pair.name)` of at most \(maximum)",
          hint: "write the value that you really have; the check uses this one")
      }
    }
  }
}

extension Channel {
  /// True if the real broker delays all messages alike, and rejects a send with a delay of its own.
  package var hasOneDelay: Bool { isFifo && productFacts.isSQSQueue }
}
