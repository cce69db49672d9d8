import Foundation
import Glibc

/// A program on a terminal of 160x48 of its own, timed from outside.
final class LabOnTerminal {
  private let master: Int32
  private let process = Process()
  private let started: ContinuousClock.Instant

  /// - Parameters:
  ///   - program: nil for headway itself.
  ///   - state: the folder in which it keeps its sessions.
  init(_ arguments: [String], on program: String? = nil, state: String) throws {
    var ends: (master: Int32, slave: Int32) = (-1, -1)
    var size = winsize(ws_row: 48, ws_col: 160, ws_xpixel: 0, ws_ypixel: 0)
    guard openpty(&ends.master, &ends.slave, nil, nil, &size) == 0 else {
      throw Program.Failure(description: "no pseudo-terminal")
    }
    master = ends.master
    let terminal = FileHandle(fileDescriptor: ends.slave, closeOnDealloc: true)
    process.executableURL = URL(fileURLWithPath: program ?? Folders.headway)
    process.arguments = program == nil ? arguments + ["--no-anim", "--fresh"] : arguments
    process.environment = [
      "TERM": "xterm-256color", "LC_ALL": "C.UTF-8", "XDG_STATE_HOME": state, "PATH": "/usr/bin:/bin",
    ]
    process.standardInput = terminal
    process.standardOutput = terminal
    process.standardError = terminal
    started = ContinuousClock.now
    try process.run()
  }

  /// Seconds from the start of the program until a text was there, with the frame that it belongs to.
  @discardableResult
  func wait(for text: String) throws -> Double {
    guard let last = read(until: text, within: 60_000) else {
      end()
      throw Program.Failure(description: "the lab never shows `\(text)`")
    }
    return Self.seconds(last - started)
  }

  /// The same for a program that may be too slow: nil once it has been silent for so many seconds.
  func seconds(until text: String, within limit: Int) -> Double? {
    read(until: text, within: Int32(limit * 1_000)).map { Self.seconds($0 - started) }
  }

  /// Seconds from a key to the last byte of the frame that it brings.
  func frame(after key: [UInt8], within milliseconds: Int32 = 5_000) throws -> Double {
    let start = ContinuousClock.now
    write(master, key, key.count)
    guard let last = read(until: nil, within: milliseconds) else {
      throw Program.Failure(description: "the lab drew no frame")
    }
    return Self.seconds(last - start)
  }

  /// Ends it without waiting for what it is busy with.
  func kill() {
    if process.isRunning { Glibc.kill(process.processIdentifier, SIGKILL) }
    process.waitUntilExit()
    close(master)
  }

  func end() {
    process.terminate()
    process.waitUntilExit()
    close(master)
  }

  private static func seconds(_ duration: Duration) -> Double {
    Double(duration.components.seconds) + Double(duration.components.attoseconds) * 1e-18
  }

  /// Reads what comes until it is quiet for a while; a frame is one burst.
  ///
  /// - Returns: when the last byte came; nil where nothing came, or not the text.
  private func read(until text: String?, within milliseconds: Int32) -> ContinuousClock.Instant? {
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    var output: [UInt8] = []
    var last: ContinuousClock.Instant?
    var request = pollfd(fd: master, events: Int16(POLLIN), revents: 0)
    var hasText: Bool { text.map { String(decoding: output, as: UTF8.self).contains($0) } ?? !output.isEmpty }
    while poll(&request, 1, hasText ? 60 : milliseconds) > 0, request.revents & Int16(POLLIN) != 0 {
      let count = Glibc.read(master, &buffer, buffer.count)
      guard count > 0 else { break }
      last = ContinuousClock.now
      output += buffer[..<count]
    }
    return hasText ? last : nil
  }
}

/// Prints the median of what was measured beside what it may be at most. Returns whether the goal was missed.
func isMissed(_ limit: Double, by times: [Comparison.Measurement], _ title: String) -> Bool {
  let time = median(times).value
  let verdict = time <= limit ? "met" : "MISSED"
  print("  \(title): \(shortened(time * 1_000)) ms; goal ≤ \(shortened(limit * 1_000)) ms \(verdict)")
  return time > limit
}
