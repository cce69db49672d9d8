import Foundation

/// A scratch copy of the project's `Scripts` and `.ci` with stand-ins for everything that builds.
///
/// Owner: one test. The folder goes when the bench goes.
final class ScriptBench {
  struct Result {
    let status: Int32
    let output: String
    let messages: String
  }

  /// The root of the copy.
  let root: URL
  private let tools: URL

  init() throws {
    let files = FileManager.default
    root = files.temporaryDirectory.appendingPathComponent("headway-scripts-\(UUID().uuidString)")
      .resolvingSymlinksInPath()
    tools = root.appendingPathComponent("tools")
    try files.createDirectory(at: tools, withIntermediateDirectories: true)
    for folder in ["Scripts", ".ci"] {
      try files.copyItem(
        at: ProjectFiles.root.appendingPathComponent(folder), to: root.appendingPathComponent(folder))
    }
    try write("Package.swift", "// a package")
    try write("Sources/headway/main.swift", "print(1)")
    for folder in ["Graphs", "Tutorials"] { try write("\(folder)/a.yaml", "name: a\n") }
    try installStandIns()
  }

  deinit { try? FileManager.default.removeItem(at: root) }

  /// Everything a machine that is set up has: Swift, git, and a compiler that finds ncurses.
  private func installStandIns() throws {
    try tool(
      "swift",
      """
      case $1 in
        --version) echo "Swift version ${FAKE_SWIFT:-6.3.1} (a release)" ;;
        build)
          echo "$* parallel=${HEADWAY_PARALLEL-} ${ADDITIONAL_SWIFT_DRIVER_FLAGS-}" >>"$FAKE_LOG"
          [ "${FAKE_BUILD:-}" != fails ] || { echo "main.swift:1: error: broken"; exit 1; }
          [ ! -e while-building ] || bash while-building
          mkdir -p .build/release
          echo 'exit 7' >.build/release/headway
          echo 'case $* in *--list-tests) swift list ;; *) swift test "$@" ;; esac' \\
            >.build/release/headwayPackageTests.xctest
          chmod +x .build/release/headway*
          ;;
        list) echo "${FAKE_LIST-}" ;;
        test)
          [ ! -e while-testing ] || bash while-testing "$@"
          echo "${FAKE_TESTS-✔ Test run with 3 tests passed.}"
          exit "${FAKE_TEST_STATUS:-0}"
          ;;
      esac
      """)
    try tool("git", #"if [ "$1" = status ]; then cat "$FAKE_ROOT/changes" 2>/dev/null; fi; exit 0"#)
    try tool("clang", "echo /usr/lib/libncursesw.so")
  }

  /// Puts a program on the PATH of the scripts.
  func tool(_ name: String, _ body: String) throws {
    let path = tools.appendingPathComponent(name)
    try Data("#!/bin/bash\n\(body)\n".utf8).write(to: path)
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: path.path)
  }

  func write(_ path: String, _ text: String) throws {
    let file = root.appendingPathComponent(path)
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
  }

  func read(_ path: String) -> String {
    (try? String(contentsOf: root.appendingPathComponent(path), encoding: .utf8)) ?? ""
  }

  /// What the stand-ins were asked to do, one line each.
  var log: [String] { read("log").split(separator: "\n").map(String.init) }

  func run(_ script: String, _ arguments: [String] = [], with settings: [String: String] = [:]) throws -> Result {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/bin/bash")
    process.arguments = [root.appendingPathComponent(script).path] + arguments
    process.currentDirectoryURL = root
    process.environment = settings.merging([
      "PATH": tools.path + ":/usr/bin:/bin", "HOME": root.path, "FAKE_ROOT": root.path,
      "FAKE_LOG": root.appendingPathComponent("log").path,
    ]) { mine, _ in mine }
    // Files, not pipes: a full pipe would stop the script.
    try write("stdout", "")
    try write("stderr", "")
    process.standardInput = FileHandle.nullDevice
    process.standardOutput = try FileHandle(forWritingTo: root.appendingPathComponent("stdout"))
    process.standardError = try FileHandle(forWritingTo: root.appendingPathComponent("stderr"))
    try process.run()
    process.waitUntilExit()
    return Result(status: process.terminationStatus, output: read("stdout"), messages: read("stderr"))
  }
}
