import GraphFile
import ProgressGraph
import Testing

/// Method: one design with a declared row, and one mistake in it.
@Suite struct DeclaredRowReadingTests {
  private static let status = "{by: id, states: [open, done]}"
  private static let finish = "{write: job, to: done}"
  private static let tooMany =
    "{by: id, states: [\((0...DeclaredRow.mostStates).map { "s\($0)" }.joined(separator: ", "))]}"

  private func decode(_ row: String, _ steps: String, _ expect: String = "") -> Decoded {
    let text = """
      rows: {job: \(row)}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [\(steps)]}
      expect: {\(expect)}
      """
    return GraphReader.decode(text, file: "shop.yaml")
  }

  @Test(arguments: [
    (status, "{write: job, to: dome}", "", "dome", "did you mean `done`?"),
    (status, "{write: job, from: [opne], to: done}", "", "opne", "did you mean `open`?"),
    (status, "{read: job, is: {don: []}}, \(finish)", "", "don", "did you mean `done`?"),
    (status, finish, "ends: {job: [gone]}", "gone", "has no state `gone`"),
    (status, finish, "ends: {jbo: [done]}", "jbo", "`job`"),
    (status, "\(finish), {scan: job, in: [missing], do: []}", "", "[missing]", "cannot select"),
    (status, "{tx: [\(finish), {scan: job, do: []}]}", "", "scan", "cannot be in a `tx`"),
    ("{by: id, range: [0, 101]}", "{write: job, add: 1}", "", "[0, 101]", "at most 101 values"),
    ("{by: id, range: [2, -2]}", "{write: job, add: 1}", "", "[2, -2]", "the least value comes first"),
    ("{by: id, range: [0, 2]}", "{write: job, from: [3], add: -1}", "", "3", "a counter from 0 to 2"),
    ("{by: id, range: [1, 2]}", "{write: job, add: 1}", "", "job", "needs `initial`"),
    ("{by: id, states: [missing, done]}", finish, "", "missing", "is built in"),
  ])
  func `a mistake has its cause and its place`(
    _ row: String, _ steps: String, _ expect: String, _ place: String, _ cause: String
  ) {
    let decoded = decode(row, steps, expect)
    #expect(decoded.graph == nil && decoded.diagnostics.map { decoded.source.text(in: $0.span) } == [place])
    #expect(decoded.diagnostics.allSatisfy { ($0.message + ($0.hint ?? "")).contains(cause) })
  }

  @Test func `a negative number in quotes is that number`() throws {
    let plain = try #require(decode("{by: id, range: [-1, 1]}", "{write: job, add: -1}").graph)
    #expect(decode("{by: id, range: ['-1', 1]}", "{write: job, add: '-1'}").graph == plain)
  }

  @Test func `the number of states has a limit`() {
    let decoded = decode(Self.tooMany, "{write: job, to: s1}")
    #expect(decoded.graph == nil && decoded.diagnostics.contains { $0.message.contains("\(DeclaredRow.mostStates)") })
  }

  @Test func `a transition is no effect, so it cannot be expected once`() {
    #expect(decode(Self.status, Self.finish).graph != nil)
    #expect(decode(Self.status, Self.finish, "once: [job]").graph == nil)
  }
}
