import Foundation
import LabTesting
import Testing

@testable import headway

/// Method: the real program meets other spellings, files of other versions, and a limit of the system.
@Suite struct ToleranceTests {
  private let folder: Folder

  init() throws { folder = try Folder() }

  private func run(_ line: String, _ environment: [String: String] = [:]) throws -> Program {
    try Program.run(line.components(separatedBy: " "), in: folder.url, environment: environment)
  }

  /// The exit code of a script in which `$0` is the program.
  private static func shell(_ script: String, in folder: Folder? = nil) throws -> Int32 {
    let shell = Process()
    shell.executableURL = URL(fileURLWithPath: "/bin/sh")
    shell.arguments = ["-c", script, Program.executable.path]
    shell.currentDirectoryURL = folder?.url
    try shell.run()
    shell.waitUntilExit()
    return Program.status(of: shell)
  }

  @Test func `options take the spellings of files`() throws {
    let clean = try run("log raft --seeds 2 --budget 1h --set fsync=false --format json --color never")
    let typed = try run("log Raft --seeds 2.0 --budget 59min60sec --set fsync=No --format JSON --color Never")
    #expect(typed.status == 0 && typed.output == clean.output, "\(typed.messages)")
    let ambiguous = try run("log raft --budget 1,000s")
    #expect(ambiguous.status == 64 && ambiguous.messages.contains("`1,000` is ambiguous"))
  }

  @Test func `rules in a form that is not read are no mere warning`() throws {
    try folder.write("headway.toml", "rules = {HW103 = 'error'}")
    let result = try run("config show")
    #expect(result.status == 2 && result.messages.contains("write `[rules]`"))
  }

  @Test func `settings take them too`() throws {
    try folder.write("headway.toml", "theme = \"dark\"\nmouse = false\nspeed = 10\nanimation = false")
    let clean = try run("config show")
    try folder.write("headway.toml", "\u{FEFF}theme =\u{A0}Dark\r\nmouse = Off\r\nspeed = '10'\r\n")
    let typed = try run("config show", ["HEADWAY_ANIMATION": "No"])
    #expect(typed.output == clean.output && typed.messages.isEmpty, "\(typed.messages)")
  }

  @Test(
    arguments: Sweep.table(
      [
        "zoom = 1.5", "since = 2027-01-31 10:00:00", "pane = {left = [1, 2], title = '}'}", "motd = '''\na = 1\n'''",
        "[[plugin]]\nname = 'a'\n[[plugin]]\nname = 'b'", "theme = 'sepia'", "[keys]\nfly = 'F'", "rules.HW899 = 'off'",
      ], small: 2))
  func `a setting of a later version is a warning`(setting: String) throws {
    let rules = "\n[rules]\nHW202 = 'off'"
    try folder.write("naive.yaml", Designs.naive)
    try folder.write("headway.toml", rules)
    let clean = try run("lint naive.yaml --quiet")
    try folder.write("headway.toml", setting + rules)
    let later = try run("lint naive.yaml --quiet")
    #expect((later.status, later.output) == (clean.status, clean.output))
    #expect(later.messages.hasPrefix("warning: ") && later.messages.contains("headway.toml:"), "\(later.messages)")
    #expect(try run("config show").status == 0)
  }

  @Test func `a checkpoint is audited unless this program made it for this search`() throws {
    let search = "log raft --exhaustive --elections 2 --checkpoint s --budget "
    let file = folder.url.appendingPathComponent("s")
    _ = try run(search + "100")
    #expect(try !run(search + "200").messages.contains("checking"))
    #expect(try folder.text("s").hasPrefix("headway.search/1 \(version) "))
    let foreign = try Data("headway.search/1 7.0.0 0".utf8) + Data(contentsOf: file).drop { $0 != 0x0A }
    try foreign.write(to: file)
    let other = try run(search + "300 --weaken election_quorum=1")
    #expect(other.status == 2 && other.messages.contains("It was kept"), "\(other.messages)")
    #expect(try Data(contentsOf: file) == foreign)
    let same = try run(search + "300")
    #expect(same.status == 3 && same.messages.contains("written by headway 7.0.0"), "\(same.messages)")
  }

  /// Three requests in two milliseconds, and then a wait of 26 hours.
  @Test func `memory does not grow with virtual time`() throws {
    let design = Repository.path("Graphs/loan-application/durable-wait.yaml")
    #expect(try Self.shell(#"ulimit -d 400000; exec "$0" run '\#(design)' --load 3 -q >report"#, in: folder) == 0)
  }

  @Test func `a search that runs short of memory is inconclusive, and keeps its checkpoint`() throws {
    let search = "log raft --exhaustive --elections 2 --budget 20000 --checkpoint kept"
    #expect(try Self.shell(#"ulimit -m 4096; exec "$0" \#(search) >report 2>said"#, in: folder) == 3)
    #expect(try folder.names().contains("kept") && folder.text("said").contains("half of the memory (4 MiB in all)"))
  }

  @Test func `a limit on the size of files is named, and leaves no draft`() throws {
    #expect(try Self.shell(#"ulimit -f 1; exec "$0" schema --output s.json 2>said"#, in: folder) == 2)
    #expect(try folder.names() == ["said"] && folder.text("said").contains("`ulimit -f`"))
  }

  @Test(.enabled(if: try shell("unshare -rm mount -t tmpfs none /proc 2>/dev/null") == 0, "needs user namespaces"))
  func `without /proc the program has its arguments`() throws {
    let script = #"unshare -rm sh -c 'mount -t tmpfs none /proc && "$0" explain DUP' "$0" >said"#
    #expect(try Self.shell(script, in: folder) == 0)
    #expect(try folder.text("said").contains("DUP"))
  }

  @Test func `without /proc the program is found as a shell finds it`() throws {
    let (program, link) = (Program.executable.resolvingSymlinksInPath().path, folder.url.path + "/hw")
    try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: program)
    try folder.write("text/hw", "not executable")
    #expect(ProgramFile.find("hw", searching: "\(folder.url.path)/text:\(folder.url.path)") == program)
    #expect(ProgramFile.find(link, searching: "") == program)
  }
}
