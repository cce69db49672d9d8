import Foundation
import Testing

/// `Scripts/headway` and `Scripts/test`, run in a copy in which Swift, git, apt and the compiler are stand-ins.
@Suite struct ScriptTests {
  @Test func `two calls at once build once`() throws {
    let bench = try ScriptBench()
    // The build proceeds only when both calls have found the program out of date.
    try bench.write(
      "twice",
      """
      mkfifo proceed messages; exec 3<>proceed 4<>messages
      for _ in 1 2; do bash Scripts/headway 2>&4 & done
      for _ in 1 2; do until read -r line <&4 && [[ $line = *building* ]]; do :; done; done
      printf '\\n\\n' >&3; wait
      """)
    #expect(try bench.run("twice").output.ranges(of: "in /").count == 2)
    #expect(bench.log.count == 1)
  }

  @Test func `a program that something else has linked is built again`() throws {
    let bench = try ScriptBench()
    _ = try bench.run("Scripts/headway")
    let program = bench.root.appendingPathComponent(".build/release/headway").path
    try FileManager.default.setAttributes([.modificationDate: Date() + 60], ofItemAtPath: program)
    for _ in 1...2 { _ = try bench.run("Scripts/headway") }
    #expect(bench.log.count == 2)
  }

  @Test func `the program gets the arguments and the folder, and stdout is its own`() throws {
    let bench = try ScriptBench()
    try bench.write("else where/file", "")
    let first = try bench.run("Scripts/headway", ["run", "a b", "", "*"], in: "else where")
    #expect(first.status == 7)
    #expect(first.output == "in \(bench.root.path)/else where\n<run><a b><><*>")
    #expect(first.messages.contains("building"))
    #expect(bench.log.count == 1)
  }

  @Test(arguments: [true, false])
  func `the tests are built like the program, and leave it up to date`(hasStaticLibrary: Bool) throws {
    let bench = try ScriptBench()
    if hasStaticLibrary { try bench.write("swift_static/library", "") }
    _ = try bench.run("Scripts/headway", with: ["HEADWAY_STATIC": "1"])
    try bench.write("Sources/headway/main.swift", "print(2)")
    _ = try bench.run("Scripts/test", ["--quiet"], with: ["HEADWAY_BUILD": "full"])
    _ = try bench.run("Scripts/headway")
    let build = "build --package-path \(bench.root.path) --scratch-path \(bench.root.path)/.build -c release"
    let calls = [
      "\(build) --product headway", "\(build) --build-tests --explicit-target-dependency-import-check error",
      "test -c release --skip-build --ignore-lock --disable-xctest --parallel --quiet",
    ]
    #expect(bench.log == calls.map { (hasStaticLibrary ? "static " : "") + $0 })
  }

  @Test func `the full build has its own folder and stamp`() throws {
    let bench = try ScriptBench()
    for _ in 1...2 { #expect(try bench.run("Scripts/headway", with: ["HEADWAY_BUILD": "full"]).status == 7) }
    #expect(!bench.read(".build-full/release/headway").isEmpty && bench.read(".build/headway.stamp").isEmpty)
    _ = try bench.run("Scripts/headway")
    #expect(bench.log.map { $0.hasPrefix("full ") } == [true, false])
    let unknown = try bench.run("Scripts/headway", with: ["HEADWAY_BUILD": "fast"])
    #expect(unknown.status == 2 && unknown.messages.contains("quick or full"))
  }

  @Test func `progress is a line per target, and one line on a terminal`() throws {
    let bench = try ScriptBench()
    let plain = try bench.run("Scripts/headway").messages
    #expect(plain.contains(" compiled Low\n") && plain.hasSuffix(" compiled High\n") && !plain.contains("\r"))
    try bench.write("terminal", "rm -r .build; TERM=xterm SHELL=$BASH script -qec Scripts/headway /dev/null")
    let drawn = try bench.run("terminal").output
    #expect(drawn.contains(", 1 compiled, last Low\r\u{1B}[Kheadway: "), "\(drawn)")
    #expect(drawn.contains(", 2 compiled, last High\r\u{1B}[Kin /"), "\(drawn)")
  }

  @Test func `a second start builds nothing until a source changes or goes`() throws {
    let bench = try ScriptBench()
    try bench.write("Sources/headway/Other.swift", "")
    _ = try bench.run("Scripts/headway")
    let second = try bench.run("Scripts/headway")
    #expect(second.messages.isEmpty)
    #expect(bench.log.count == 1)
    try bench.write("Sources/headway/main.swift", "print(2)")
    _ = try bench.run("Scripts/headway")
    #expect(bench.log.count == 2)
    try FileManager.default.removeItem(at: bench.root.appendingPathComponent("Sources/headway/Other.swift"))
    _ = try bench.run("Scripts/headway")
    #expect(bench.log.count == 3)
    for (index, file) in ["Package.swift", "Graphs/a.yaml", "Tutorials/a.yaml"].enumerated() {
      try bench.write(file, "changed")
      _ = try bench.run("Scripts/headway")
      #expect(bench.log.count == 4 + index)
    }
  }

  @Test(arguments: [("Scripts/headway", 7), ("Scripts/test", 0)] as [(String, Int32)])
  func `a checkout that was moved builds without its module cache`(_ script: String, _ status: Int32) throws {
    let bench = try ScriptBench()
    try bench.write(".build/x/ModuleCache/Shims.pcm", "")
    let result = try bench.run(script)
    #expect(result.status == status && result.messages.contains("moved or copied"), "\(result.messages)")
  }

  @Test func `in a copy the text of the sources counts, and not their time`() throws {
    let bench = try ScriptBench()
    _ = try bench.run("Scripts/headway")
    let stamp = bench.read(".build/headway.stamp").replacing(bench.root.path, with: "/old place")
    for (source, builds) in [("print(1)", 1), ("print(2)", 2)] {
      try bench.write("Sources/headway/main.swift", source)
      try bench.write(".build/headway.stamp", stamp)
      _ = try bench.run("Scripts/headway")
      #expect(bench.log.count == builds)
    }
  }

  @Test func `a link to the script finds the project`() throws {
    let bench = try ScriptBench()
    try bench.write("bin/keep", "")
    try FileManager.default.createSymbolicLink(
      atPath: bench.root.appendingPathComponent("bin/hw").path, withDestinationPath: "../Scripts/headway")
    let result = try bench.run("bin/hw", ["x"], in: "bin")
    #expect(result.output == "in \(bench.root.path)/bin\n<x>")
  }

  @Test func `a failed build shows its output on stderr, and the next start builds again`() throws {
    let bench = try ScriptBench()
    let result = try bench.run("Scripts/headway", with: ["FAKE_BUILD": "fails"])
    #expect(result.status == 2)
    #expect(result.output.isEmpty)
    #expect(result.messages.contains("main.swift:1: error: broken"))
    #expect(try bench.run("Scripts/headway").status == 7)
  }

  @Test(arguments: ["Scripts/headway", "Scripts/test"])
  func `without Swift the message says what to install`(_ script: String) throws {
    let bench = try ScriptBench()
    try bench.removeTool("swift")
    let result = try bench.run(script)
    #expect(result.status == 2)
    #expect(result.output.isEmpty)
    #expect(result.messages.contains("Install Swift 6.2 or newer"))
  }

  @Test(arguments: [("5.10.1", 2), ("6.1", 2), ("6.1.9", 2), ("6.2", 7), ("6.10", 7), ("7.0", 7)] as [(String, Int32)])
  func `a Swift that is too old is told apart`(_ version: String, _ status: Int32) throws {
    let result = try ScriptBench().run("Scripts/headway", with: ["FAKE_SWIFT": version])
    #expect(result.status == status)
    #expect(result.messages.contains("too old") == (status == 2))
  }

  @Test func `root gets the missing headers through apt`() throws {
    let bench = try ScriptBench()
    try bench.tool("apt-get", #"echo "apt-get $*" >>"$FAKE_LOG"; echo noise; : >"$FAKE_ROOT/ncurses""#)
    let result = try bench.run("Scripts/headway", with: ["FAKE_NO_NCURSES": "1", "FAKE_UID": "0"])
    #expect(result.status == 7)
    #expect(!result.output.contains("noise"))
    #expect(bench.log.contains { $0.hasPrefix("apt-get install") && $0.hasSuffix("libncurses-dev") })
  }

  @Test func `an apt without lists is updated first`() throws {
    let bench = try ScriptBench()
    try bench.tool(
      "apt-get",
      """
      echo "apt-get $1" >>"$FAKE_LOG"
      [ "$1" = update ] && : >"$FAKE_ROOT/lists" && exit 0
      [ -e "$FAKE_ROOT/lists" ] || exit 100
      : >"$FAKE_ROOT/ncurses"
      """)
    let result = try bench.run("Scripts/headway", with: ["FAKE_NO_NCURSES": "1", "FAKE_UID": "0"])
    #expect(result.status == 7)
    #expect(bench.log.prefix(3) == ["apt-get install", "apt-get update", "apt-get install"])
  }

  @Test func `who may not install gets the line to type`() throws {
    let bench = try ScriptBench()
    try bench.tool("apt-get", #"echo "apt-get $*" >>"$FAKE_LOG""#)
    try bench.tool("sudo", "exit 1")
    let result = try bench.run("Scripts/headway", with: ["FAKE_NO_NCURSES": "1"])
    #expect(result.status == 2)
    #expect(result.messages.contains("sudo apt-get update && sudo apt-get install -y libncurses-dev"))
    #expect(bench.log.isEmpty)
  }

  @Test func `the tests' closing line comes last`() throws {
    let bench = try ScriptBench()
    let result = try bench.run("Scripts/test", ["--filter", "A"])
    #expect(result.status == 0)
    #expect(result.output.hasSuffix("\n✔ Test run with 3 tests in 1 suite passed after 0.1 seconds.\n"))
    #expect(bench.log.last?.hasSuffix("--filter A") == true)
  }

  @Test(arguments: [
    ["FAKE_TEST_STATUS": "1"], ["FAKE_TESTS": "", "FAKE_TEST_STATUS": "0"], ["FAKE_BUILD": "fails"],
    ["FAKE_TESTS": "✔ Test run with 0 tests in 0 suites passed after 0.1 seconds."],
  ])
  func `failing, crashing and missing tests fail`(_ settings: [String: String]) throws {
    #expect(try ScriptBench().run("Scripts/test", with: settings).status != 0)
  }
}
