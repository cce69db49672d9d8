import Foundation
import Testing

/// Method: `export` and `import` as the real program; what the languages contain is tested where they are written.
@Suite struct InterchangeCommandTests {
  @Test func aDesignGoesOutAndComesBack() throws {
    let folder = try Folder()
    try folder.write("naive.yaml", Designs.naive)
    let out = try Program.run(["export", "naive.yaml", "--to", "mermaid", "--output", "naive.mmd"], in: folder.url)
    #expect(out.status == 0)
    #expect(out.output.isEmpty)
    let back = try Program.run(["import", "naive.mmd", "--from", "mermaid", "--output", "back.yaml"], in: folder.url)
    #expect(back.status == 0)
    #expect(back.messages.isEmpty)
    #expect(try Program.run(["run", "back.yaml", "--quiet"], in: folder.url).output.contains("mailer"))
  }

  /// Method: a drawing of which one line cannot be taken over; the warning names it, and `--strict` makes it count.
  @Test func whatIsLeftOutIsToldByLine() throws {
    let folder = try Folder()
    try folder.write("loop.mmd", "flowchart LR\n  a --> b\n  b --> b\n")
    let warned = try Program.run(["import", "loop.mmd", "--from", "mermaid"], in: folder.url)
    #expect(warned.status == 0)
    #expect(warned.messages.hasPrefix("loop.mmd:3:1: warning: "))
    let strict = try Program.run(["import", "loop.mmd", "--from", "mermaid", "--strict"], in: folder.url)
    #expect(strict.status == 1)
    #expect(strict.output == warned.output)
  }

  @Test func aDashReadsWhatIsPipedIn() throws {
    let run = try Program.run(["import", "-", "--from", "dot"], input: "digraph { a -> b; b -> b }")
    #expect(run.status == 0)
    #expect(run.output.contains("- call: b"))
    #expect(run.messages.hasPrefix("stdin:1:1: warning: "))
  }

  @Test func onlyVariablesBelowTheFolderAreReadAndTheyAreSpared() throws {
    let folder = try Folder()
    try folder.write("app/compose.yaml", "services: {a: {env_file: ../far.env, environment: [B_HOST]}, b: {}}")
    try folder.write("app/.env", "B_HOST=b")
    try folder.write("far.env", "C_HOST=c")
    let run = try Program.run(["import", "app/compose.yaml"], in: folder.url)
    #expect(run.output.contains("- call: b  # guessed"))
    #expect(run.messages.contains("`../far.env` is not read"))
    #expect(try Program.run(["import", "app/compose.yaml", "--output", "app/.env"], in: folder.url).status == 64)
  }

  /// A name could clear the screen or hide what is wrong.
  @Test func namesCannotSteerTheTerminal() throws {
    let text = "flowchart LR\n  a[\"\u{1B}[31mred\u{202E}\"] --> a\n"
    let run = try Program.run(["import", "-", "--from", "mermaid"], input: text)
    #expect(run.messages.contains("`\\u{1B}[31mred\\u{202E}`"), "\(run.messages)")
    #expect(!run.messages.unicodeScalars.contains { $0 != "\n" && $0.value < 32 || $0.value == 0x202E })
  }

  @Test func whatIsBrokenEndsWith2AndItsPlace() throws {
    let folder = try Folder()
    try folder.write("broken.dot", "digraph {\n  a -> \n}\n")
    let run = try Program.run(["import", "broken.dot", "--from", "dot"], in: folder.url)
    #expect(run.status == 2)
    #expect(run.output.isEmpty)
    #expect(run.messages.hasPrefix("broken.dot:3:1: error: "))
    #expect(try Program.run(["import", "missing.dot", "--from", "dot"], in: folder.url).status == 2)
    #expect(try Program.run(["import", "broken.dot", "--from", "visio"], in: folder.url).status == 64)
    #expect(try Program.run(["export", "broken.dot", "--to", "dot"], in: folder.url).status == 2)
  }
}
