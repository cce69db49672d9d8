import Documents
import Primitives
public import ProgressGraph

/// The `headway explain` articles on broker products, workflow engines and their settings.
extension GraphReader {
  public static let wordGuides: [WordGuide] =
    RealSystem.products.map { $0.guide(as: .product) } + RealSystem.engines.map { $0.guide(as: .engine) }
    + KeyGuides.all
}

extension RealSystem {
  fileprivate func guide(as kind: WordGuide.Kind) -> WordGuide {
    let isProduct = kind == .product
    let sections: [WordGuide.Section] = [
      ("How it behaves", [behaviour]), ("What surprises people", surprises),
      ("What it sets", settingSentences(isProduct: isProduct) + traits.sentences), ("Caveats", caveats),
      ("How it is known", [provenance]), ("Sources", sources),
    ]
    let isOnTopic = ["topic", "stream"].contains(defaults.item["kind"]?.text)
    let design = example.design(
      name: name, on: isOnTopic ? .topic : .queue, product: isProduct ? name : nil, engine: isProduct ? nil : name)
    return WordGuide(
      name, kind: kind, title: title, sections: sections.filter { !$0.paragraphs.isEmpty }, design: design,
      shows: example.shows)
  }

  private var provenance: String {
    guard let verifiedAgainst else { return "Taken from documentation and source code. It was not run." }
    return "Verified against \(verifiedAgainst), on one server. `Scripts/conformance \(name)` repeats the experiments."
  }

  private func settingSentences(isProduct: Bool) -> [String] {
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
      leaseBeyondRuntime.map { "`lease` is the reader's `max_runtime` plus \($0.microseconds / 1_000_000)s." },
      renewsLease ? nil : "`max_hold` equals the `lease`.",
      deliveriesBeforeParking.map { "With a `dlq`, `max_deliveries` is \($0)." },
      parksAtLimit ? "With `max_deliveries`, `dlq` is `true`." : nil,
      parksExpired ? "With a `dlq`, `dlq_expired` is `true`." : nil,
      formerReplicas.map { "With one replica, a fault on any of the first \($0) affects that one." },
      functionQueue.text.isEmpty
        ? nil : "A reader that is a function has `{\(functionQueue.text)}`, whatever the channel says.",
      keepsUnread ? nil : "As a `dlq` without a consumer, it loses what it receives.",
      assumesTimeout ? "The assumed `timeout` grows to twice the time that a step takes without faults." : nil,
      exactlyOnce.text.isEmpty ? nil : "With `guarantee: exactly_once`: `{\(exactlyOnce.text)}`",
      keyedStartMemory.map {
        "A start with a `key` is remembered for \($0.microseconds / SimDuration.hours(1).microseconds)h."
      },
    ]
    return all.compactMap { $0 }
  }
}
