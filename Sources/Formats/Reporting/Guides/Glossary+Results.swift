/// The words with which reports say what becomes of a request.
extension Glossary {
  static let results = [
    Glossary(
      "result",
      """
      What became of a request. It is `done` if every effect on its path happened, however late; `refused` if nothing \
      happened and the caller got an error or no answer; `undone` if its effects were compensated; and `failed` if it \
      was accepted and ended with a recorded error. It is `parked` in a dead-letter queue or a paused run, and \
      `waiting` while it is still retried: both need a person. It is `partial` if only some effects remain, and \
      `lost` if it was accepted and nothing will do it. Its caller was told `ok`, `error` or `nothing`. A request is \
      accepted once its caller was told ok, or its record was stored.
      """, outage(for: "1m")),
    Glossary(
      "rides out",
      """
      The longest outage of a node or channel after which a request is still done. `check` and `coupling` measure it \
      to within 5%. `any outage` means one that outlasts every timeout, retry and retention. A part is not measured \
      if no successful request uses it, or the design is too large. `rides_out` under `expect` makes it a requirement.
      """, outage(for: "500ms")),
    Glossary(
      "long outage",
      """
      A crash, pause, outage, partition or delay of more than five seconds. Up to that it is a short fault, as is a \
      lost or repeated message. A tolerance names it as `under: [long_outage]`.
      """, outage(for: "1m")),
    Glossary(
      "tolerance",
      """
      An entry under `tolerate` that accepts an anomaly, with a reason. With `under`, it counts only in runs with one \
      of those faults, so the same anomaly under another fault still fails the check.
      """,
      .design(
        text: """
          nodes:
            web: {kind: client, do: [{call: pay}]}
            pay: {do: [{effect: charge}]}
          expect:
            tolerate: [{anomaly: DUP, of: charge, under: [duplicate], because: no proxy repeats a request}]
          """, then: ["run", "--fault", "{duplicate: web -> pay}"])),
    Glossary(
      "excuse",
      """
      The reason why a missing effect breaks no expectation. For example, the caller got an error, or the work is \
      parked and a redrive finishes it. `check -v` lists each one with its run.
      """, outage(for: "1m")),
  ]

  private static func outage(for length: String) -> Article.Example {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, key: id, retry: 3}]}
        shop: {work: durable, do: [{reply: accepted}, {call: pay, key: id, retry: 3}]}
        pay: {do: [{effect: charge, key: id}]}
      expect: {once: [charge]}
      """
    return .design(text: design, then: ["run", "--fault", "{down: pay, at: 0s, for: \(length)}"])
  }
}
