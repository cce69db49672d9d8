import DesignRules
import ProgressGraph

/// What an anomaly code means, why it matters, and a design that shows it.
struct AnomalyGuide {
  var code: String
  var title: String
  var what: String
  var why: String
  var example: Article.Example
  /// What the code means on the last line of a report, if it is a verdict too.
  var asVerdict: String?

  var article: Article {
    let rules = RuleBook.guides.filter { $0.anomalies.contains { $0.rawValue == code } }
    var sections = [Article.Section(heading: "What it is", text: what), .init(heading: "Why it matters", text: why)]
    if let asVerdict { sections.insert(.init(heading: "As a verdict", text: asVerdict), at: 0) }
    if let anomaly = AnomalyCode(rawValue: code) {
      sections.append(.init(heading: "What helps", text: "Usually: \(AnomalyWording(code: anomaly).remedy)."))
    }
    if let anomaly = AnomalyCode(rawValue: code), let paragraphs = Self.onAWS[anomaly] {
      sections.append(
        .init(heading: "On AWS", text: (paragraphs + [Self.acceptance(of: anomaly)]).joined(separator: "\n")))
    }
    if !rules.isEmpty {
      sections.append(
        .init(heading: "Rules that warn about it", text: rules.map { "\($0.code) \($0.title)" }.joined(separator: "\n"))
      )
    }
    return Article(code: code, title: title, kind: .anomaly, sections: sections, example: example)
  }

  /// An anomaly code with the first sentence of its guide, as a legend for reports.
  static func definition(of code: String) -> String {
    guard let guide = all.first(where: { $0.code == code }) else { return code }
    return "\(code): \(guide.what.prefix(while: { $0 != "." }))."
  }

  /// A retry storm that continues after a short pause has ended.
  static let overloadExample = Article.Example.design(
    text: """
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 1s, retry: 3}]}
        shop: {latency: 100ms, do: [{read: stock}]}
      expect:
        answers: [{of: web, within: 1s}]

      """, then: ["run", "--load", "6/s for 1m", "--fault", "{pause: shop, at: 10s, for: 5s}", "--summary"])

  static let all: [AnomalyGuide] = [
    AnomalyGuide(
      code: "DIVERGE", title: "two branches that exclude each other",
      what: "A work unit made one decision twice, got different results, and acted on both.",
      why: "The customer gets both a refund and a replacement. Keys do not help, because the effects differ.",
      example: Article.example(of: "HW507", "{crash: offers, during: discount}", choices: "1=1")),
    AnomalyGuide(
      code: "DUP", title: "duplicate effect",
      what: "An effect happened more than once for one trigger, or for one value of a field. It is the same effect if "
        + "two handlers do it under different keys, or one with a key and one without. `once` counts it by a field "
        + "where two requests can race past the same check.",
      why: "A caller cannot tell a lost reply from a lost request, so it retries. One order is charged twice.",
      example: Article.example(of: "HW202", "{drop: pay -> web}")),
    AnomalyGuide(
      code: "LOST", title: "lost work",
      what: "The work was accepted, none of its effects happened, and nothing will retry it.",
      why: "There is no backlog and no error to alert on, so the customer notices first.",
      example: Article.example(of: "HW102", "{crash: store, before: work}")),
    AnomalyGuide(
      code: "OOO", title: "out of order",
      what: "The effect of an older trigger overwrote that of a newer one with the same key.",
      why: "The last write wins, so a delayed update replaces newer data with older data.",
      example: Article.example(of: "HW501", "{crash: profile, before: work}")),
    AnomalyGuide(
      code: "ORPHAN", title: "orphaned caller",
      what: "A caller saw an error or a timeout, although the effects happened.",
      why: "The caller assumes that nothing happened. The customer orders again and gets two parcels.",
      example: Article.example(of: "HW307", "{drop: shop -> web}")),
    AnomalyGuide(
      code: "OVERLOAD", title: "overload",
      what: "No fault is active, yet callers still fail or records still wait for longer than `answers` or "
        + "`drains` allows. It is metastable if the same load was sustained before the fault.",
      why: "Retries can keep a system down long after their cause is gone. `headway load` finds at what load.",
      example: overloadExample),
    AnomalyGuide(
      code: "PARKED", title: "parked work",
      what: "A message used up its deliveries and was moved to a dead-letter queue.",
      why: "The work is not lost, but it waits until someone fixes the cause and redrives the message.",
      example: Article.example(of: "HW104", "{poison: mailer/email}")),
    AnomalyGuide(
      code: "PARTIAL", title: "partial effect",
      what: "A work unit did some of its effects, and nothing will do the rest. That includes a retry that finds the "
        + "row of an earlier attempt, and stops before the steps that this attempt left undone.",
      why: "The data stays inconsistent, such as a payment without its order, until someone repairs it by hand.",
      example: Article.example(of: "HW207", "{crash: accounts, after: account}")),
    AnomalyGuide(
      code: "SAGA", title: "inconsistent saga",
      what: "A workflow across several nodes ended half done, and its finished steps were not compensated.",
      why: "Each service's own data looks correct, so none of them notices that they disagree.",
      example: Article.example(of: "HW403", "{poison: trip/car.book}")),
    AnomalyGuide(
      code: "STALE", title: "stale read",
      what: "A decision was made on outdated data: a table was older than its `max_age`, or an attempt wrote a row "
        + "that another one had written since it was read.",
      why: "The system acts on facts that have changed, such as reordering stock that has already arrived. Of two "
        + "updates to one row, the first is lost.",
      example: Article.example(of: "HW508")),
    AnomalyGuide(
      code: "STATE", title: "broken invariant",
      what:
        "The rows and effects of one entity contradict an `implies`, or a commit left a counter outside its `range`.",
      why: "Each write was right when it was decided. Together they ship a cancelled order, or sell stock twice.",
      example: .design(
        text: """
          rows:
            stock: {by: item_id, range: [0, 1], initial: 1}
          nodes:
            web: {kind: client, do: [{call: shop, retry: 1}]}
            shop: {do: [{write: stock, add: -1}]}
          """, then: ["run", "--fault", "{drop: shop -> web}"])),
    AnomalyGuide(
      code: "STUCK", title: "stuck work",
      what: "Work never finishes. Either its trigger is still stored, or it waits forever in a node's memory: for a "
        + "reply, a signal, or a slot that other waiting work holds. The report shows the chain of waits. A lock "
        + "with `lease: forever` whose holder died is stuck too, and so is a durable run whose steps a deploy changed, "
        + "a row that stays in a state which `ends` does not list, and work that is parked again after a redrive.",
      why: "Someone has to step in. In a topic, it also blocks every later record of its partition.",
      example: Article.example(of: "HW103", "{poison: shipping/parcel}")),
    AnomalyGuide(
      code: "FAIL", title: "clean failure",
      what: "The caller got an error and no effect remains. This is not an anomaly, and is counted separately.",
      why: "The caller can safely try again. If the workflow is `must_complete`, it still counts as LOST.",
      example: Article.example(of: "HW307", "{down: shop, at: 0s, for: 10m}"),
      asVerdict: "The verdict when a problem was found that is not known: a broken expectation or invariant, a rule's "
        + "error, an outcome other than the declared one, or an exceeded budget. The exit code is 1. "
        + "Within a run, the word marks a clean failure, which the rest of this entry is about."),
  ]
}
