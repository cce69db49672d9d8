/// What can be executed, and is hardly meant.
extension DiagnosticGuide {
  static let untriggeredNode = DiagnosticGuide(
    title: "node that nothing triggers",
    what: "No call, message or timer reaches the node, or this one of its handlers, so no check exercises it.",
    fix: "call it, give it a `trigger`, or remove it",
    failing: """
      nodes:
        web: {kind: client, do: [{write: order}]}
        mailer: {do: [{effect: email}]}
      expect: {once: [order]}
      """)

  static let nothingExpected = DiagnosticGuide(
    title: "design that expects nothing",
    what: "The file has no expectations or scenarios, and no default applies, so a passing check proves little.",
    fix: "say under `expect` what must hold, such as `once: [charge]`",
    failing: """
      nodes:
        web: {kind: client, do: [{write: order}]}
      """)

  static let unansweredWait = DiagnosticGuide(
    title: "wait that nothing completes",
    what: "The step waits for a `signal`, reply or handler of this name, and the design has none.",
    fix: "send the `signal`, or give the wait a `timeout`",
    failing: """
      nodes:
        web: {kind: client, do: [{wait: approval}]}
      expect: {}
      """)

  static let idleRow = DiagnosticGuide(
    title: "row that cannot show a race",
    what: """
      A row belongs to the database of one node, and a read counts only within its own attempt. This row is never \
      written there, or nothing that follows depends on the read.
      """,
    fix: "read and write the row in handlers of one node, with the same name and the same `row`",
    failing: """
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{read: paid, row: order_id, found: [{stop: done before}]}, {write: paid}]}
      expect: {}
      """)

  static let unheardSignal = DiagnosticGuide(
    title: "signal that no step waits for",
    what: "No node has a `wait` of this name: the signal is lost each time.",
    fix: "correct the name, or add the `wait`",
    failing: """
      nodes:
        web: {kind: client, do: [{call: desk}, {signal: aproval}]}
        desk: {work: durable, do: [{reply: accepted}, {wait: approval}]}
      expect: {}
      """)
}
