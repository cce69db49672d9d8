import DesignRules
import ProgressGraph

/// What an anomaly code means, why it matters, and a design that shows it.
struct AnomalyGuide {
  var code: String
  var title: String
  var what: String
  var why: String
  var example: Article.Example

  var article: Article {
    let rules = RuleBook.guides.filter { $0.anomalies.contains { $0.rawValue == code } }
    var sections = [Article.Section(heading: "What it is", text: what), .init(heading: "Why it matters", text: why)]
    if let anomaly = AnomalyCode(rawValue: code) {
      sections.append(.init(heading: "What helps", text: "Usually: \(AnomalyWording(code: anomaly).remedy)."))
    }
    if !rules.isEmpty {
      sections.append(
        .init(heading: "Rules that see it coming", text: rules.map { "\($0.code) \($0.title)" }.joined(separator: "\n"))
      )
    }
    return Article(code: code, title: title, kind: .anomaly, sections: sections, example: example)
  }

  static let all: [AnomalyGuide] = [
    AnomalyGuide(
      code: "DIVERGE", title: "two branches that exclude each other",
      what: "One piece of work took a decision twice, and acted on both answers.",
      why:
        "The customer gets the refund and the replacement. Keys do not help: the second plan is no repetition.",
      example: Article.example(of: "HW507", "{crash: offers, during: discount}", choices: "1=1")),
    AnomalyGuide(
      code: "DUP", title: "duplicate effect", what: "An effect happened more than once for one trigger.",
      why:
        "Somebody asked again: a lost answer looks like a lost request. Two charges, one order.",
      example: Article.example(of: "HW202", "{drop: pay -> web}")),
    AnomalyGuide(
      code: "LOST", title: "lost work",
      what:
        "Whoever asked was told that the work is accepted, and it never happened. Nothing stored will bring it back.",
      why: "No queue is longer and no log has an error. It is found by the customer.",
      example: Article.example(of: "HW102", "{crash: store, before: work}")),
    AnomalyGuide(
      code: "OOO", title: "out of order",
      what: "The effect of an older trigger overwrote that of a newer one with the same key.",
      why: "The last change wins, and the last one to arrive is not the last one that was made.",
      example: Article.example(of: "HW501", "{crash: profile, before: work}")),
    AnomalyGuide(
      code: "ORPHAN", title: "orphaned caller",
      what: "A caller saw an error or no answer, although the effects exist.",
      why: "A time-out says nothing about what happened. The customer orders again elsewhere, and gets two parcels.",
      example: Article.example(of: "HW307", "{drop: shop -> web}")),
    AnomalyGuide(
      code: "PARKED", title: "parked work",
      what: "A trigger was given up after its last delivery and lies in a dead-letter queue.",
      why: "It is stuck with evidence: somebody can find it, repair it and put it back. If somebody looks.",
      example: Article.example(of: "HW104", "{poison: mailer/email}")),
    AnomalyGuide(
      code: "PARTIAL", title: "partial effect",
      what: "A piece of work did some of its effects, and nothing is left that would do the others.",
      why: "An account without its welcome is a nuisance; a payment without its order is a call from a lawyer.",
      example: Article.example(of: "HW207", "{crash: accounts, after: account}")),
    AnomalyGuide(
      code: "SAGA", title: "inconsistent saga",
      what: "A group of effects on several nodes ended half done, and nobody took the first half back.",
      why: "Every service is right for itself. Only together are they wrong, and no service looks at all of them.",
      example: Article.example(of: "HW403", "{poison: trip/car.book}")),
    AnomalyGuide(
      code: "STALE", title: "stale read", what: "A decision was made on data older than the design allows.",
      why: "The numbers were right once. What was bought for them is delivered tomorrow.",
      example: Article.example(of: "HW508")),
    AnomalyGuide(
      code: "STUCK", title: "stuck work",
      what: "A trigger is stored and its work unfinished, and nothing will move it again.",
      why: "It waits for a person, and so does everything behind it in its partition.",
      example: Article.example(of: "HW103", "{poison: shipping/parcel}")),
    AnomalyGuide(
      code: "FAIL", title: "clean failure",
      what: "The caller was told that it failed, and nothing happened. This is no anomaly, and it is counted apart.",
      why: "It is the best that a plain call can do. Where the work must complete it counts as LOST all the same.",
      example: Article.example(of: "HW307", "{down: shop, at: 0s, for: 10m}")),
  ]
}
