import Documents
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Testing

@testable import Remedies

/// Method: walks the editor's menus by their labels, as a user does, and reads the text that results.
@Suite struct DesignEditorTests {
  private static let shop = """
    channels:
      orders: {kind: topic, partitions: 2}  # Events.
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop:
        do:
          - call: pay  # Money first.
          - write: order
          - publish: orders
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    expect:
      all_or_none: [[charge, order]]
      tolerate: [{anomaly: DUP, of: mailer, because: harmless}]
    scenarios:
      dies: {faults: [{crash: shop, after: pay}]}
      lost: {faults: [{drop: pay -> shop}, {poison: mailer/email}]}

    """

  /// - Parameter answers: the start of a menu's label, or the answer to a question.
  private func walk(
    _ text: String, _ subject: DesignEditor.Subject, _ action: DesignEditor.Action, _ answers: String...
  )
    throws -> EditDialog
  {
    var dialog = DesignEditor(try #require(WhatIfDraft(load(text))), at: subject).dialog(action)
    for answer in answers {
      switch dialog {
      case .menu(_, let all):
        dialog = try #require(all.first { $0.label.hasPrefix(answer) }, "\(all.map(\.label))").next()
      case .question(let question): dialog = question.answer(answer)
      case .done, .refused: Issue.record("nothing asks for \(answer): \(dialog.text)")
      }
    }
    return dialog
  }

  @Test func `a rename follows every reference, and no other name`() throws {
    let renamed = try walk(Self.shop, .node("pay"), .rename, "the node", "bank").text
    #expect(renamed == Self.shop.replacing("pay", with: "bank"))
    let topic = try walk(Self.shop, .channel("orders"), .rename, "sales").text
    #expect(topic == Self.shop.replacing("orders", with: "sales"))
    let effect = try walk(Self.shop, .node("shop"), .rename, "the step order", "sale").text
    #expect(effect == Self.shop.replacing(/order\b/, with: "sale"))
  }

  private static let marker = """
    rows:
      seen: {by: order_id, in: mailer, memory: true}
    channels:
      orders: {kind: topic}
    nodes:
      web: {kind: client, do: [{publish: orders}]}
      mailer: {trigger: orders, do: [{read: seen, found: [{stop: known}]}, {effect: email}, {write: seen}]}

    """

  @Test func `a row follows the node that it lives in`() throws {
    let renamed = try walk(Self.marker, .node("mailer"), .rename, "the node", "post").text
    #expect(renamed == Self.marker.replacing("mailer", with: "post"))
    #expect(try walk(Self.marker, .node("mailer"), .delete, "the node").text.hasPrefix("channels:"))
  }

  @Test func `a row can move, and expire`() throws {
    let shared = try walk(Self.marker, .node("mailer"), .options, "where seen", "in the shared").text
    #expect(shared.contains("seen: {by: order_id}"))
    #expect(try walk(shared, .node("mailer"), .options, "where seen", "in the memory").text == Self.marker)
    let expiring = try walk(shared, .node("mailer"), .options, "a key of the row", "expires:", "5m").text
    #expect(expiring.contains("seen: {by: order_id, expires: 5m}"))
  }

  @Test(arguments: [DesignEditor.Subject.node("mailer"), .channel("orders")])
  func `the keys of a reader can be set at both of its ends`(subject: DesignEditor.Subject) throws {
    let text = try walk(Self.marker, subject, .options, "how mailer reads", "on_error:", "skip").text
    #expect(text.contains("trigger: {orders: {on_error: skip}}"))
  }

  @Test func `items and unique fields can be stated`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {serial: order_id, do: [{each: 2, do: [{effect: charge}]}]}

      """
    let items = try walk(text, .node("shop"), .options, "a key of a step", "each", "by:", "part_id").text
    #expect(items.contains("by: part_id"))
    let proposal: String? =
      if case .question(let key) = try walk(items, .node("shop"), .key) { key.proposal } else { nil }
    #expect(proposal == "part_id")
    let unique = try walk(text, .node("shop"), .expect, "unique order_id").text
    #expect(load(unique).graph?.workflow.unique.count == 1)
    #expect(try walk(unique, .node("shop"), .expect, "no longer unique").text == text)
  }

  @Test func `a reading and the owner of a field can be stated`() throws {
    let text = """
      rows: {seen: {by: school}}
      nodes:
        app: {kind: client, do: [{call: planner}]}
        planner:
          serial: class
          do: [{read: seen, found: [{stop: known}]}, {write: seen}, {effect: plan, key: class}, {effect: mail}]
      workflow: {unique: [class]}
      expect:
        once: [plan]

      """
    let counted = try walk(text, .node("planner"), .expect, "count plan for each class").text
    #expect(counted == text.replacing("once: [plan]", with: "once: [{plan: class}]"))
    let owned = try walk(text, .node("planner"), .expect, "class belongs to school").text
    #expect(load(owned).graph?.workflow.belongsTo.count == 1)
    #expect(try walk(owned, .node("planner"), .expect, "no longer class belongs to school").text == text)
  }

  @Test func `a deletion removes what depends on it, and turns no check off`() throws {
    let dialog = try walk(Self.shop, .node("pay"), .delete, "the node")
    #expect(!dialog.text.contains("pay") && !dialog.text.contains("all_or_none") && !dialog.text.contains("scenarios"))
    #expect(dialog.text.contains("# Money first.") && dialog.text.contains("tolerate"))
    #expect(dialog.result?.titles == ["delete pay; removes what depends on it from `all_or_none` and `scenarios`"])
    // Without its subject, a tolerance would accept every duplicate.
    #expect(try !walk(Self.shop, .node("mailer"), .delete, "the node").text.contains("tolerate"))
  }

  @Test func `a connection changes its kind`() throws {
    let queue = try walk(Self.shop, .channel("orders"), .connect, "make the topic orders a queue").text
    #expect(queue.contains("orders: {kind: queue}  # Events.") && queue.contains("- send: orders"))
    let call = try walk(queue, .channel("orders"), .connect, "make the queue orders a call").text
    #expect(call.contains("- call: mailer") && call.contains("mailer: {do:") && !call.contains("orders"))
    let topic = try walk(call, .calls(from: "shop", to: "mailer"), .connect, "make the call shop -> mailer a topic")
      .text
    #expect(topic.contains("- publish: mailer-events") && topic.contains("trigger: mailer-events"))
  }

  @Test func `a new connection keeps the triggers that a node has`() throws {
    let queued = try walk(Self.shop, .node("web"), .connect, "by a queue", "pay", "charges").text
    #expect(queued.contains("pay: {trigger: [rpc, charges], do:") && queued.contains("{send: charges}]"))
    let called = try walk(Self.shop, .node("pay"), .connect, "by a call", "mailer").text
    #expect(called.contains("trigger: [orders, rpc]"))
    let joined = try walk(Self.shop, .node("shop"), .connect, "by a topic", "a new service", "audit", "orders").text
    #expect(joined == Self.shop.replacing("expect:", with: "  audit: {trigger: orders, do: []}\nexpect:"))
  }

  @Test func `a product brings its kind and its required keys`() throws {
    let sqs = try walk(Self.shop, .channel("orders"), .options, "the product", "sqs (queue)").text
    #expect(sqs.contains("{kind: queue, product: sqs}") && sqs.contains("- send: orders"))
    #expect(
      try walk(Self.shop, .channel("orders"), .options, "the product", "kinesis").text.contains("start: earliest"))
    #expect(try walk(Self.shop, .node("shop"), .options, "the engine", "temporal").text.contains("engine: temporal"))
  }

  @Test func `marking an effect keeps the effects that were expected by default`() throws {
    #expect(try walk(Self.shop, .node("shop"), .expect, "once order").text.contains("once: [charge, email, order]"))
  }

  @Test(arguments: [
    ("shop", "an outbox for `shop`", "- tx:"), ("mailer", "dead letters", "dlq: true, redrive:"),
    ("shop", "`work: durable`", "work: durable"), ("shop", "a saga with an `undo` for `shop -> pay`", "undo:"),
  ])
  func `the remedies of reports are on offer`(node: String, label: String, text: String) throws {
    #expect(try walk(Self.shop, .node(node), .protect, label).text.contains(text))
  }

  @Test func `a later edit does not escape an expectation`() throws {
    let marked = try walk(Self.shop, .node("shop"), .expect, "once order").text
    #expect(try walk(marked, .node("pay"), .add, "an effect", "fee").text.contains("order, fee]"))
    // The tolerance of `mailer` would cover it.
    #expect(try walk(Self.shop, .node("pay"), .rename, "the step charge", "mailer").result == nil)
    let counted = marked.replacing("[charge, email, order]", with: "[{charge: id, email: id}]")
    #expect(try walk(counted, .node("mailer"), .expect, "no longer once").text.contains("once: [{charge: id}]"))
  }

  @Test func `a guarded write is on offer`() throws {
    let job = "nodes: {job: {trigger: cron 1s, do: [{read: paid, row: id}, {write: paid, row: id}]}}"
    #expect(try walk(job, .node("job"), .protect, "a conditional write").text.contains("if: unchanged"))
  }

  @Test(arguments: ["no", "123", "1e3", "2027-01-31", "null", "a: b", "#x", "*x", "[x]", "it's", "&a", "é ü", "- x"])
  func `a typed name stays text`(name: String) throws {
    let dialog = try walk(Self.shop, .node("shop"), .connect, "by a call", "a new service", name)
    let graph = try #require(dialog.result?.design.graph, "\(dialog.text)")
    let node = try #require(graph.node(named: name))
    #expect(graph.steps.contains { $0.verb.callee == graph[node].handlers.first })
    #expect(name == "é ü" || !dialog.text.contains("  \(name):") && !dialog.text.contains("call: \(name)\n"))
  }

  @Test(arguments: ["rpc", "every 1h", "pay", "a/b"])
  func `a name with another meaning is refused`(name: String) throws {
    #expect(try walk(Self.shop, .node("web"), .connect, "by a queue", "mailer", name).result == nil)
    #expect(try walk(Self.shop, .channel("orders"), .rename, name).result == nil)
  }

  @Test func `every offered edit leaves a file that loads, with its comments`() {
    Law.check(Sweep.sample(zip(library, UInt64(0)...), small: 1), minimumPercent: 60) { path, seed in
      let text = try libraryText(path).split(separator: "\n").enumerated().map { number, line in
        (line.prefixMatch(of: /\s*(-\s|[\w-]+:(\s|$))/) == nil ? "" : "# note \(number);\n") + line + "\n"
      }.joined()
      var (draft, generator) = (try #require(WhatIfDraft(load(text))), SeededGenerator(seed: seed))
      guard draft.draft.graph.nodes.count < 15 else { return .skipped("15 nodes or more") }
      for _ in 0..<25 {
        let graph = draft.draft.graph
        let subjects = graph.nodes.map { DesignEditor.Subject.node($0.name) } + graph.channels.map { .channel($0.name) }
        let editor = DesignEditor(draft, at: try #require(subjects.randomElement(using: &generator)))
        var dialog = editor.dialog(
          try #require(DesignEditor.Action.allCases.filter(editor.offers).randomElement(using: &generator)))
        while dialog.result == nil {
          switch dialog {
          case .menu(_, let all): dialog = try #require(editor.offered(all).randomElement(using: &generator)).next()
          case .question(let question): dialog = question.sample.map(question.answer) ?? .done(draft)
          case .done, .refused: throw Refused(titles: draft.titles, reason: dialog.text)
          }
        }
        draft = try #require(dialog.result)
        #expect(load(dialog.text).graph == draft.design.graph, "\(draft.titles)")
      }
      let after = String(decoding: draft.bytes, as: UTF8.self)
      #expect(text.matches(of: /# note \d+;/).allSatisfy { after.contains($0.output) }, "\(draft.titles)")
      #expect(draft.edit.before == Array(text.utf8) && draft.titles.count >= 15)
      return .checked
    }
  }

  private struct Refused: Error {
    let titles: [String]
    let reason: String
  }
}

extension EditDialog {
  /// The edited file, or why there is none.
  var text: String {
    if case .refused(let reason) = self { return reason }
    return String(decoding: result?.bytes ?? [], as: UTF8.self)
  }
}
