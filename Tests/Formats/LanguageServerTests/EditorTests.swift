import Checking
import DesignRules
import Documents
import GraphFile
import LabEngine
import Remedies
import Results
import Testing

@testable import LanguageServer

/// Diagnostics, hover, definitions and actions, from the reports of one small design.
@Suite struct EditorTests {
  private static let shop = """
    channels:
      orders: {product: sqs, dlq: true, redrive: support}
    nodes:
      web: {kind: client, do: [{send: orders}, {call: stock.take, retry: 1}]}
      stock: {handlers: {take: [{compute: count}]}}
      pay: {trigger: orders, do: [{effect: charge}]}
    expect: {once: [charge]}
    """

  private static let options = CheckOptions(rules: RuleOptions())

  private func document(_ text: String) -> TextDocument {
    TextDocument(uri: "file:///shop.yaml", version: 3, bytes: Array(text.utf8))
  }

  private func load(_ text: String) -> LoadedGraph { Lab.load(Array(text.utf8), file: "shop.yaml") }

  private func linted(_ text: String) -> [Mark] {
    Mark.all(of: Lab.lint(load(text), RuleOptions()), isChecked: false) { _ in document(text) }
  }

  private func checked(_ text: String) -> [Mark] {
    let loaded = load(text)
    var report = Lab.check(loaded, Self.options)
    report.addBlames(of: loaded, RunOptions()) { .goOn }
    let budget = Lab.advise(onCheck: &report, of: loaded, RunOptions()) { .goOn }
    report.lookForFix(of: loaded, Self.options, failOn: .error, within: budget) { .goOn }
    return Mark.all(of: report, isChecked: true) { _ in document(text) }
  }

  /// At the last character of the first occurrence.
  private func cursor(on words: String, in text: String = shop) throws -> Cursor {
    let before = text[..<(try #require(text.firstRange(of: words)).upperBound)].split(separator: "\n")
    let position = Position(line: before.count - 1, character: (before.last?.utf16.count ?? 0) - 1)
    return Cursor(at: position, in: document(text))
  }

  // MARK: Diagnostics

  @Test(arguments: ["\n", "\r\n", "\r"])
  func `a position counts UTF-16 units, after any line break`(lineBreak: String) throws {
    let start = "  \"e\u{301}😀\": {kind: client, "
    let text = ["\u{FEFF}nodes:", start + "instancez: 2, do: [{compute: x}]}"].joined(separator: lineBreak)
    let range = try #require(linted(text).first { $0.code == "HW012" }).location.range
    #expect(range.start == Position(line: 1, character: start.utf16.count))
    #expect(range.end == Position(line: 1, character: start.utf16.count + 9))
  }

  @Test func `each line of the story is a related location`() throws {
    let mark = try #require(checked(Self.shop).first { $0.code == "HW202" })
    #expect(mark.related.count >= 3 && mark.related.contains { $0.words.contains("charge") })
    #expect(mark.related.first?.location.range.start.line == 5)
  }

  @Test func `a list is sent when it changes, without repeats, and cleared once`() {
    var shown = ShownMarks()
    func sent(_ marks: [Mark], version: Int = 3) -> [Item] {
      shown.update(to: marks) { _ in ("file:///shop.yaml", version) }.compactMap { $0.content.item["params"] }
    }
    let (lint, check) = (linted(Self.shop), checked(Self.shop))
    #expect(sent(lint + lint).map { $0.all("diagnostics").count } == [lint.count])
    #expect(sent(lint).isEmpty)
    #expect(sent(lint, version: 4).map { $0["version"]?.text } == ["4"])
    let both = sent(lint + check).flatMap { $0.all("diagnostics") }.filter { $0["code"]?.text == "HW202" }
    #expect(both.map { $0.all("relatedInformation").count >= 3 } == [true])
    #expect(sent([]).map { $0["diagnostics"]?.elements?.count } == [0])
    #expect(sent([]).isEmpty)
  }

  // MARK: Hover and definitions

  @Test(
    arguments: [
      ("{kind", "`kind` in a node"), ("retry", "`retry` in `call`"), ("once", "`once` in "), ("sqs", "# sqs"),
      ("orders", nil), ("stock: {handlers: {take", nil), ("support", nil),
    ] as [(String, String?)])
  func `a key has the entry of its own map, and a name has none`(words: String, start: String?) throws {
    let hover = try cursor(on: words).hover?.item.at("contents", "value")?.text
    #expect(hover.map { String($0.prefix(start?.count ?? .max)) } == start)
  }

  @Test func `a code is explained, also in a broken file`() throws {
    let hover = try cursor(on: "HW1", in: "allow: [{rule: HW103").hover?.item.at("contents", "value")?.text
    #expect(hover?.hasPrefix("# HW103") == true)
  }

  @Test(
    arguments: [
      ("send: orders", 1), ("trigger: orders", 1), ("stock.take", 4), ("once: [charge", 5), ("retry", nil),
      ("support", nil),
    ] as [(String, Int?)])
  func `a name leads to its declaration`(words: String, line: Int?) throws {
    let found = try cursor(on: words).definition(in: load(Self.shop), citing: []) { _ in document(Self.shop) }
    #expect(found?.item.children.map { $0.at("range", "start", "line")?.text } == line.map { ["\($0)"] })
  }

  @Test(arguments: ["", "a: [", "? [a]: *b", "😀", "- - -", "a: &a [*a]"])
  func `no position traps`(text: String) {
    for position in [0, 1, 2, 4, Int(UInt32.max)].flatMap({
      [Position(line: 0, character: $0), .init(line: $0, character: 0)]
    }) {
      let cursor = Cursor(at: position, in: document(text))
      #expect(cursor.hover == nil && cursor.definition(in: load(text), citing: []) { _ in document(text) } == nil)
    }
  }

  // MARK: Actions

  /// The text after each action for the marks of this code, by its kind.
  private func edited(_ text: String, at code: String, kinds: [String]? = nil) throws -> [String: String] {
    let marks = checked(text)
    let range = try #require(marks.first { $0.code == code }).location.range
    let actions = CodeAction.subjects(among: marks, in: range).flatMap {
      CodeAction.all(for: $0, of: load(text), kinds: kinds)
    }
    var results: [String: String] = [:]
    for action in CodeAction.answer(actions, for: Client(), documents: { _ in document(text) }).item.children {
      var units = Array(text.utf16)
      let starts = [0] + units.indices.filter { units[$0] == 10 }.map { $0 + 1 }
      for edit in action.all("edit", "changes", "file:///shop.yaml").reversed() {
        let range = try TextRange(edit.value(at: "range"))
        let ends = [range.start, range.end].map { starts[$0.line] + $0.character }
        units.replaceSubrange(ends[0]..<ends[1], with: (edit["newText"]?.text ?? "").utf16)
      }
      results[action["kind"]?.text ?? ""] = String(decoding: units, as: UTF16.self)
    }
    return results
  }

  @Test func `the remedy passes, and an accepted risk only with a reason`() throws {
    let texts = try edited(Self.shop, at: "HW202")
    func verdict(_ text: String) -> Verdict { Lab.check(load(text), Self.options).verdict(failOn: .error) }
    #expect(verdict(try #require(texts["quickfix"])) == .pass)
    let accepted = try #require(texts["quickfix.accept"])
    #expect(accepted.hasSuffix(#"tolerate: [{anomaly: DUP, of: charge, because: ""}]}"#))
    #expect(load(accepted).diagnostics.map(\.code) == ["HW019"])
    #expect(verdict(accepted.replacing("\"\"", with: "support refunds it")) == .pass)
  }

  @Test func `a finding without a run gets a waiver`() throws {
    let text = Self.shop.replacing(", redrive: support", with: "").replacing(
      "effect: charge", with: "effect: charge, key: id")
    let texts = try edited(text, at: "HW104", kinds: ["quickfix.accept"])
    #expect(Array(texts.keys) == ["quickfix.accept"])
    #expect(texts["quickfix.accept"]?.contains(#"{rule: HW104, on: orders, because: ""}"#) == true)
  }

  @Test func `a lint has no actions`() {
    let marks = linted(Self.shop)
    #expect(!marks.isEmpty && marks.allSatisfy { CodeAction.subjects(among: marks, in: $0.location.range).isEmpty })
  }
}
