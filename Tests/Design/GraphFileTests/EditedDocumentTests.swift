import Documents
import Foundation
import Primitives
import ProgressGraph
import Testing

@testable import GraphFile

/// Method: an edit that is read after its original is compared with the same text read from scratch.
@Suite struct EditedDocumentTests {
  private func read(_ text: YamlText, editOf known: Decoded) -> Decoded {
    let (edited, plain) = (GraphReader.decode(text, editOf: known), GraphReader.decode(text.bytes, file: "g.yaml"))
    #expect(edited.graph == plain.graph && edited.diagnostics == plain.diagnostics, "\(plain.source.text)")
    #expect(spellings(in: edited.sources.root) == spellings(in: plain.sources.root))
    return edited
  }

  private func spellings(in item: Item) -> [String] {
    ["\(item.line):\(item.column) \(item.plainText ?? "") \(item.typed ?? "")"] + item.children.flatMap(spellings)
  }

  private func paths(in item: Item) -> [[String]] {
    item.children.enumerated().flatMap { position, child in
      let name = item.pairs?[position].name ?? String(position)
      return [[name]] + paths(in: child).map { [name] + $0 }
    }
  }

  @Test func `random edits are read like new files`() throws {
    var chance = SeededGenerator(seed: 1)
    func pick<Element>(_ all: [Element]) -> Element { all[Int(chance.next(below: UInt64(all.count)))] }
    let keys = ["latency", "timeout", "retry", "kind", "lease", "concurrency", "from", "odd"]
    let values = ["2 Seconds", "3", "QUEUE", "{}", "~", "0"]
    var outcomes: [Bool] = []
    for file in FixtureFolder.files(in: "valid", ".yaml") {
      var text = try YamlText(Array(try FixtureFolder.text(file).utf8))
      var known = GraphReader.decode(text.bytes, file: "g.yaml")
      for _ in 0..<12 {
        var (next, path) = (text, pick(paths(in: text.root)))
        if pick([true, false]) { path[path.count - 1] = pick(keys) }
        if pick([true, false]) { try? next.set(path, to: .verbatim(pick(values))) } else { try? next.remove(path) }
        guard next.key != text.key else { continue }
        let edited = read(next, editOf: known)
        outcomes.append(edited.graph != nil)
        if edited.graph != nil { (text, known) = (next, edited) }
      }
    }
    #expect(outcomes.count { $0 } >= 10 && outcomes.count { !$0 } >= 10)
  }

  @Test func `a new name changes how an untouched node is read`() throws {
    let design = "nodes:\n  flow: {work: durable, do: [{wait: 2days}]}\n  web: {kind: client, do: [{call: flow}]}"
    var text = try YamlText(Array(design.utf8))
    let timer = GraphReader.decode(design, file: "g.yaml")
    try text.set(["nodes", "web", "do"], to: .verbatim("[{call: flow}, {signal: 2days}]"))
    let signal = read(text, editOf: timer)
    #expect(try #require(signal.graph).steps[0].verb != #require(timer.graph).steps[0].verb)
    #expect(read(try YamlText(Array(design.utf8)), editOf: signal).graph == timer.graph)
  }
}
