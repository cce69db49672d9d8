import Primitives
import ProgressGraph

/// The parts of the article on a product or an engine that follow from its defaults.
package struct SystemDescription: Sendable {
  package let title: String
  package let settings: [String]
  package let clientDefaults: [String]
  package let provenance: String

  package init?(_ name: String) {
    let product = RealSystem.products.first { $0.name == name }
    guard let system = product ?? RealSystem.engines.first(where: { $0.name == name }) else { return nil }
    title = system.title
    settings = system.settingSentences(isProduct: product != nil) + system.traits.sentences
    clientDefaults = system.client.map { "`\($0.written)`: by default, \($0.behaviour). Look at \($0.realSetting)." }
    provenance = system.provenance
  }
}

extension RealSystem {
  fileprivate func settingSentences(isProduct: Bool) -> [String] {
    let places: [(name: String, keys: Defaults)] = [
      (isProduct ? "The channel" : "The node", defaults), ("A reader that is a function", functionReader ?? ""),
      (functionReader == nil ? "Each reader" : "Any other reader", reader),
      (isProduct ? "A node that reads it" : "If a queue or topic triggers the node", consumer),
    ]
    return places.filter { !$0.keys.text.isEmpty }.map { "\($0.name): `{\($0.keys.text)}`" }
      + required.map { "`\($0.rawValue)` has no default and must be set." }
  }
}

extension RealSystem.Traits {
  fileprivate var sentences: [String] {
    let all: [String?] = [
      leaseBeyondRuntime.map {
        "`lease` is the readers' longest `max_runtime` (15m if none has one) plus \($0.microseconds / 1_000_000)s."
      },
      renewsLease ? nil : "`max_hold` equals the `lease`.",
      holdIsRuntime ? "A `max_hold` that you write is the default `max_runtime` of the node." : nil,
      deliveriesBeforeParking.map { "With a `dlq`, `max_deliveries` is \($0)." },
      parksAtLimit ? "With `max_deliveries`, `dlq` is `true`." : nil,
      retriesAfterCrash ? nil : "A lease that expires ends a record's deliveries, whatever `max_deliveries` says.",
      producerTimeout.map {
        "A send with `await: false` is buffered, and repeated \($0.finite.map { "for \($0.written)" } ?? "without a limit")."
      },
      parksExpired ? "With a `dlq` on the channel, `dlq_expired` is `true`." : nil,
      formerReplicas.map { "With one replica, a fault on any of the first \($0) affects that one." },
      functionQueue.text.isEmpty
        ? nil : "A reader that is a function has `{\(functionQueue.text)}`, whatever the channel says.",
      recordsChanges ? "`dedup` is `none` if a sender with `work` can commit one change twice." : nil,
      keepsUnread ? nil : "As a `dlq` without a consumer, it loses what it receives.",
      assumesTimeout ? "The assumed `timeout` grows to twice the time that a step takes without faults." : nil,
      exactlyOnce.text.isEmpty ? nil : "With `guarantee: exactly_once`: `{\(exactlyOnce.text)}`",
      exactlyOnceReadsCommitted ? "With `guarantee: exactly_once`, it reads only committed records." : nil,
      readsByOffset.isEmpty
        ? nil
        : "If only \(readsByOffset.map { "`\($0)`" }.joined(separator: " or ")) triggers the node, a run is named "
          + "after its record's offset, and `dedup_window` is `forever`.",
      keyedStartMemory.map {
        "A start by a call with a `key` is remembered for \($0.microseconds / SimDuration.hours(1).microseconds)h."
      },
    ]
    return all.compactMap { $0 }
  }
}
