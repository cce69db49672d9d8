/// The differences between recorded spans and a design, which `observe` reports.
extension CodeGuide {
  /// In the order of their codes.
  public static let ofSpans = [
    CodeGuide(
      "HW601", "a call, message or write that the design lacks",
      what: """
        The spans show a service, a call, a message or a write that the design does not have, or a step more often in \
        one attempt than its `each` or `loop` allows. No check of the design has covered that work. A read, and a \
        service without an edge to the design, are warnings.
        """,
      fix: "add it to the design; if it has another name there, or does not matter, say so under `spans`"),
    CodeGuide(
      "HW602", "a part of the design never occurs",
      what: """
        No span shows a node, an edge or a step of the main path. That is a note, since spans may be missing. With \
        `--complete` it is an error for a step whose handler ran to its end.
        """,
      fix: "remove it from the design, or name its span under `spans`"),
    CodeGuide(
      "HW603", "steps in another order",
      what: """
        Within one attempt, a step was done before one that the design has first. Or a message was acknowledged before \
        its work ended, despite `ack: after`. Or a send of a `tx` left before the commit. The order decides what a \
        crash leaves behind.
        """,
      fix: "fix the code, or give the design the real order and check it again"),
    CodeGuide(
      "HW604", "an undeclared retry or timeout",
      what: """
        A step had more attempts than its `retry` allows, or a message more deliveries than `max_deliveries`. Or a \
        call was awaited beyond its `timeout`, or a key changed between attempts. An earlier timeout is a warning. \
        Client libraries and proxies often retry without being asked to.
        """,
      fix: "fix the setting, or give the design the real one and check it again"),
    CodeGuide(
      "HW605", "work beyond a limit of the design",
      what: """
        An attempt outlasted `max_hold` or `max_runtime`, or an instance ran more attempts at once than `concurrency` \
        allows. Either the real limit is higher, or such work is repeated.
        """,
      fix: "correct the limit in the design; `observe --apply` raises `concurrency`"),
    CodeGuide(
      "HW606", "a selector that does not work",
      what: """
        A selector or a field under `spans` matches no span, or one span fits the selectors of two names. What it \
        should have named is not judged, or only guessed.
        """,
      fix: "compare the selector with the attributes of a real span"),
  ]

  private init(_ code: String, _ title: String, what: String, fix: String) {
    let commands = [
      "headway init --examples .",
      "headway observe Graphs/drifted-shop/as-designed.yaml Graphs/drifted-shop/spans.jsonl",
    ]
    self.init(code: code, kind: .spans, title: title, what: what, fix: fix, example: .commands(commands))
  }
}
