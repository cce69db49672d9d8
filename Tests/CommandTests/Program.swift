import Foundation
import LabTesting
import Testing

/// The real program, run as a process of its own: what it wrote and how it ended.
struct Program {
  static let root = Repository.root

  var output: String
  var messages: String
  /// The exit code; 128 + n where signal n ended it.
  var status: Int32

  /// Runs `headway` to its end. Nothing of the caller's environment reaches it but the path.
  ///
  /// - Parameters:
  ///   - environment: beside `LC_ALL=C.UTF-8`, which can be overridden.
  ///   - input: all that it can read from stdin.
  static func run(
    _ arguments: [String], in folder: URL? = nil, environment: [String: String] = [:], input: String = ""
  ) throws -> Program {
    let scratch = try Folder()
    let output = try scratch.handle("stdout")
    let messages = try scratch.handle("stderr")
    let typed = try scratch.write("stdin", input)
    let keys = FileHandle(forReadingAtPath: typed)
    // Foundation keeps some ended processes alive, and their files would use up the descriptors of a long sweep.
    defer { for handle in [keys, output, messages] { try? handle?.close() } }
    let ended = DispatchSemaphore(value: 0)
    let process = try start(
      arguments, in: folder, environment: environment, input: keys,
      output: output, messages: messages, onExit: { _ in ended.signal() })
    // `waitUntilExit` polls, which adds 50 ms to each of thousands of runs.
    ended.wait()
    return Program(
      output: try scratch.text("stdout"), messages: try scratch.text("stderr"), status: status(of: process))
  }

  /// The words of a printed command, as a shell splits them.
  static func words(of command: String) throws -> [String] {
    let pipe = Pipe()
    _ = try start(
      ["-c", "printf '%s\\0' \(command)"], program: URL(fileURLWithPath: "/bin/sh"), output: pipe,
      messages: FileHandle.nullDevice)
    defer { try? pipe.fileHandleForReading.close() }
    let bytes = pipe.fileHandleForReading.readDataToEndOfFile()
    return bytes.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Starts it with these streams and does not wait.
  static func start(
    _ arguments: [String], program: URL = executable, in folder: URL? = nil, environment: [String: String] = [:],
    input: FileHandle? = nil, output: Any, messages: Any, onExit: (@Sendable (Process) -> Void)? = nil
  ) throws -> Process {
    let process = Process()
    process.executableURL = program
    process.arguments = arguments
    process.currentDirectoryURL = folder
    process.environment = ["PATH": ProcessInfo.processInfo.environment["PATH"] ?? "", "LC_ALL": "C.UTF-8"]
      .merging(environment) { $1 }
    process.standardInput = input ?? FileHandle.nullDevice
    process.standardOutput = output
    process.standardError = messages
    process.terminationHandler = onExit
    try process.run()
    return process
  }

  /// Interrupts it on a terminal, once its line of progress shows this text.
  ///
  /// - Returns: the exit code, or minus the signal that killed it.
  static func interrupt(_ arguments: [String], in folder: Folder, at progress: String, with signal: Int32) throws
    -> Int32
  {
    let terminal = try PseudoTerminal(arguments, in: folder.url)
    try terminal.wait(until: "reported \"\(progress)\"") { terminal.text.contains(progress) }
    terminal.send(signal)
    return try terminal.waitForExit()
  }

  static func status(of process: Process) -> Int32 {
    process.terminationReason == .uncaughtSignal ? 128 + process.terminationStatus : process.terminationStatus
  }

  /// Built together with the test runner, and beside it.
  static let executable = URL(fileURLWithPath: CommandLine.arguments[0]).resolvingSymlinksInPath()
    .deletingLastPathComponent().appendingPathComponent("headway")
}

/// A folder for one test, gone with it.
final class Folder {
  let url: URL

  init() throws {
    url = FileManager.default.temporaryDirectory.resolvingSymlinksInPath()
      .appendingPathComponent("headway-test-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
  }

  deinit { try? FileManager.default.removeItem(at: url) }

  /// Writes a file, and the folders above it.
  @discardableResult
  func write(_ path: String, _ text: String) throws -> String {
    let file = url.appendingPathComponent(path)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
    return file.path
  }

  func text(_ path: String) throws -> String {
    String(decoding: try Data(contentsOf: url.appendingPathComponent(path)), as: UTF8.self)
  }

  func names() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: url.path).sorted()
  }

  func handle(_ path: String) throws -> FileHandle {
    try write(path, "")
    return try FileHandle(forWritingTo: url.appendingPathComponent(path))
  }
}
