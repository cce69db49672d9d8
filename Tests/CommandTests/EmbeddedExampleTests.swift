import Foundation
import LabTesting
import Testing

/// Method: the program is copied into an empty folder, away from the source tree, and used from there.
@Suite struct EmbeddedExampleTests {
  @Test func theListNamesEveryExample() throws {
    let entries = try Self.examples(below: Program.root).map { path in
      """
      #if __has_embed("../../\(path)")
      {"\(path)", (const unsigned char[]){
      #embed "../../\(path)" suffix(,)
      0}},
      #endif

      """
    }
    let list =
      "// Written by EmbeddedExampleTests under HEADWAY_ACCEPT=1. The guards let that test build after a file is "
      + "deleted.\n" + entries.joined()
    let file = Program.root + "/Sources/CMain/examples.h"
    if TextFile.acceptsChanges, TextFile.read(file) != list { #expect(TextFile.write(list, to: file)) }
    let isCurrent = TextFile.read(file) == list
    #expect(isCurrent, "Graphs or Tutorials gained or lost a file: run this test with HEADWAY_ACCEPT=1")
  }

  @Test func initWritesThemAsTheyAreAndReplacesNothing() throws {
    let copy = try CopiedProgram()
    try copy.folder.write("mine/Graphs/naive-checkout.yaml", "# Mine.\n")
    let result = try copy.run("init --examples mine")
    #expect(result.status == 0 && result.messages.contains("kept"), "\(result.messages)")
    let paths = try Self.examples(below: Program.root)
    #expect(try Self.examples(below: copy.path("mine")) == paths)
    let differing = try paths.filter { try copy.folder.text("mine/" + $0) != TextFile.read("\(Program.root)/\($0)") }
    #expect(differing == ["Graphs/naive-checkout.yaml"])
  }

  @Test func itKeepsTheProgressOfItsLessons() throws {
    let copy = try CopiedProgram()
    let home = ["HOME": copy.path("home")]
    #expect(try copy.run("learn --check 2", home).status == 0)
    #expect(try copy.run("learn 1 --plain", home, typed: "solution\non\nquit\n").status == 0)
    try FileManager.default.removeItem(atPath: copy.path("home/.local/share"))
    #expect(try copy.run("learn 1 --plain", home).output.contains("Step 2 of"))
  }

  @Test func theGalleryOpensAnExampleAndResumesItsSession() throws {
    let copy = try CopiedProgram()
    for expected in ["step 0/", "back at step 2"] {
      let terminal = try PseudoTerminal(
        [], program: copy.program, in: copy.folder.url, environment: ["HOME": copy.path("home")])
      try terminal.wait(for: "See the graph")
      terminal.type("/durable-orchestrator\r")
      try terminal.wait(for: expected)
      terminal.type("..qqq")
      #expect(try terminal.waitForExit() == 0)
    }
  }

  @Test func editsStayAndMissingFilesReturn() throws {
    let copy = try CopiedProgram()
    let data = ["XDG_DATA_HOME": copy.path("data")]
    let course = try copy.run("learn", data).output
    let unpacked = try copy.unpacked(in: "data/headway")
    try copy.folder.write(unpacked + "/Graphs/naive-checkout.yaml", "# Mine.\n")
    try copy.folder.write(unpacked + "/Tutorials/02-break-it/lesson.yaml", "")
    try FileManager.default.removeItem(atPath: copy.path(unpacked + "/Tutorials/12-decide"))
    #expect(try copy.run("learn", data).output == course && course.contains("break-it"))
    #expect(try copy.folder.text(unpacked + "/Graphs/naive-checkout.yaml") == "# Mine.\n")
  }

  @Test func programsThatStartTogetherAllHaveTheWholeCourse() throws {
    let copy = try CopiedProgram()
    let processes = try (0..<4).map { number in
      try Program.start(
        ["learn"], program: copy.program, environment: ["XDG_DATA_HOME": copy.path("data")],
        output: copy.folder.handle("list\(number)"), messages: FileHandle.nullDevice)
    }
    for process in processes { process.waitUntilExit() }
    let course = try Program.run(["learn"]).output
    for number in processes.indices { #expect(try copy.folder.text("list\(number)") == course) }
    let unpacked = copy.path(try copy.unpacked(in: "data/headway"))
    #expect(try Self.examples(below: unpacked) == Self.examples(below: Program.root))
  }

  /// Method: the home is a file, below which not even root can write.
  @Test(arguments: [true, false]) func withoutAWritableHomeItUsesATemporaryFolder(hasHome: Bool) throws {
    let copy = try CopiedProgram()
    let home = hasHome ? ["HOME": try copy.folder.write("home", "")] : [:]
    #expect(try copy.run("learn", home).output.contains("break-it"))
    _ = try copy.unpacked(in: "headway-\(geteuid())")
  }

  @Test func aTemporaryFolderThatOthersCanWriteIsRefused() throws {
    let copy = try CopiedProgram()
    let open = copy.path("headway-\(geteuid())")
    #expect(mkdir(open, 0o700) == 0 && chmod(open, 0o777) == 0)
    let result = try copy.run("learn")
    #expect(result.status == 2 && result.messages.contains("set XDG_DATA_HOME"), "\(result.messages)")
    #expect(try FileManager.default.contentsOfDirectory(atPath: open).isEmpty)
  }

  @Test(arguments: [true, false]) func aLibraryThatIsNamedOrInstalledComesFirst(isNamed: Bool) throws {
    let copy = try CopiedProgram()
    let base = isNamed ? "other" : "share/headway"
    try copy.folder.write(base + "/Graphs/README.md", "")
    try copy.folder.write(base + "/Tutorials/README.md", "")
    try FileManager.default.copyItem(
      atPath: Program.root + "/Tutorials/02-break-it", toPath: copy.path(base + "/Tutorials/02-break-it"))
    let list = try copy.run("learn", isNamed ? ["HEADWAY_LIBRARY": copy.path("other/Graphs")] : [:]).output
    #expect(list.contains("break-it") && !list.contains("see-the-graph"), "\(list)")
  }

  /// Designs, their code, lessons and descriptions, in path order. What a run or an editor leaves there is not one.
  private static func examples(below root: String) throws -> [String] {
    let all = try ["Graphs", "Tutorials"].flatMap { folder in
      try FileManager.default.subpathsOfDirectory(atPath: "\(root)/\(folder)").map { "\(folder)/\($0)" }
    }
    let endings = [".yaml", ".md", ".jsonl", ".toml", ".lock", ".py", ".mjs"]
    return all.filter { endings.contains(where: $0.hasSuffix) && !$0.contains("/.") }.sorted()
  }
}

/// The program alone in a folder, which is also its `TMPDIR`.
private struct CopiedProgram {
  let folder: Folder
  var program: URL { folder.url.appendingPathComponent("headway") }

  init() throws {
    folder = try Folder()
    // Not in this process: a child that another test starts would inherit the open file, and keep it from running.
    let copying = try Process.run(URL(fileURLWithPath: "/bin/cp"), arguments: [Program.executable.path, program.path])
    copying.waitUntilExit()
  }

  func path(_ inner: String) -> String { "\(folder.url.path)/\(inner)" }

  func run(_ command: String, _ environment: [String: String] = [:], typed: String = "") throws -> Program {
    let process = try Program.start(
      command.split(separator: " ").map(String.init), program: program, in: folder.url,
      environment: environment.merging(["TMPDIR": folder.url.path]) { $1 },
      input: FileHandle(forReadingAtPath: folder.write("stdin", typed)), output: folder.handle("stdout"),
      messages: folder.handle("stderr"))
    process.waitUntilExit()
    return Program(
      output: try folder.text("stdout"), messages: try folder.text("stderr"), status: Program.status(of: process))
  }

  /// The one folder that the examples were unpacked into.
  func unpacked(in base: String) throws -> String {
    let names = try FileManager.default.contentsOfDirectory(atPath: path(base + "/examples"))
    try #require(names.count == 1)
    return "\(base)/examples/\(names[0])"
  }
}
