import Checking
import DesignRules
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

@testable import Remedies

@Suite struct PatternTests {
  private static let shop = "nodes:\n  web: {kind: client, do: [{call: shop}]}\n  shop: {do: []}\n"

  private func load(_ text: String) -> LoadedGraph { Lab.load(Array(text.utf8), file: "shop.yaml") }

  @Test(
    arguments: Sweep.table(
      ["a status column with its sweep", "an outbox", "a saga", "a webhook", "a schedule"], small: 1) + [
        "an approval", "an agent with tools",
      ],
    ["x", "no", "a, b"])
  func `a pattern passes its check`(label: String, name: String) throws {
    let editor = DesignEditor(try #require(WhatIfDraft(load(Self.shop))), at: .node("shop"))
    var dialog = try #require(editor.patterns.first { $0.label == label }).next()
    if case .question(let question) = dialog { dialog = question.answer(name) }
    if case .question(let question) = dialog { dialog = question.answer(question.proposal) }
    let design = try #require(dialog.result, "\(dialog)").design
    #expect(Lab.check(design, CheckOptions(rules: RuleOptions())).verdict(failOn: .error) == .pass, "\(design.text)")
  }

  @Test(
    arguments: [
      ("an approval before a step", "from: outside"), ("an activity around steps", "retry: 3"),
      ("a try around steps", "on_error: ignore"), ("a deadline around steps", "within: 30s"),
    ], [" [{effect: charge}, {effect: mail}]", "\n      - effect: charge\n      - effect: mail"])
  func `a pattern wraps the chosen step, and no other`(pattern: (String, String), steps: String) throws {
    let text = Self.shop.replacing(" {do: []}", with: "\n    do:\(steps)")
    let editor = DesignEditor(try #require(WhatIfDraft(load(text))), at: .node("shop"))
    var dialog = try #require(editor.patterns.first { $0.label == pattern.0 }).next()
    while case .menu(_, let choices) = dialog { dialog = choices[0].next() }
    if case .question(let question) = dialog { dialog = question.answer(question.proposal) }
    let design = try #require(dialog.result, "\(dialog)").design
    #expect(design.text.contains(pattern.1))
    #expect(design.graph?.steps.filter { $0.effect != nil }.map { $0.parent != nil } == [true, false])
  }

  @Test(arguments: [
    ("web:", "app:", true), ("nodes:", "# Ours.\nnodes:", true), ("do: []", "do: [{read: a}]", false),
    // Each text is valid, but together they have a key twice.
    ("nodes:", "name: theirs\nnodes:", false),
  ])
  func `pending edits are merged into a changed file`(old: String, new: String, merges: Bool) throws {
    let edited = Self.shop.replacing("do: []", with: "do: [{write: order}]") + "name: mine\n"
    let draft = try #require(WhatIfDraft(load(Self.shop))?.adopting(text: Array(edited.utf8), "edit"))
    let merged = draft.rebased(onto: load(Self.shop.replacing(old, with: new)))
    #expect(merged == (merges ? Array(edited.replacing(old, with: new).utf8) : nil))
  }
}
