import Foundation

/// R16 and R17, two delays that a person notices in the lab: how long it takes to open and to check a design,
/// and to understand that Escape was all that was pressed. A key to its frame is P9.
enum Answering {
  private static let rounds = 50

  static func runStart(_: Int) throws -> Bool {
    print("R16 from the command to its result, median of \(rounds)")
    return try inFolder { folder in
      let sixty = try write("sixty.yaml", Stepping.sixtyNodes, in: folder)
      let starts = try (0..<rounds).map { _ in
        let lab = try LabOnTerminal(["lab", sixty], state: folder.path)
        defer { lab.end() }
        return Comparison.Measurement.seconds(try lab.wait(for: "step 0/"))
      }
      let isSlow = isMissed(0.200, by: starts, "the lab on 60 nodes, to its first frame")
      let fifty = Program(path: Folders.headway, arguments: ["check", try write("fifty.yaml", fiftyNodes, in: folder)])
      let checks = try (0..<rounds).map { _ in
        let start = ContinuousClock.now
        _ = try fifty.start()
        let duration = (ContinuousClock.now - start).components
        return Comparison.Measurement.seconds(Double(duration.seconds) + Double(duration.attoseconds) * 1e-18)
      }
      return isMissed(0.300, by: checks, "headway check on 50 nodes, every single fault") || isSlow
    }
  }

  static func runEscape(_: Int) throws -> Bool {
    print("R17 from Escape alone to the frame without the menu, 160x48, median of \(rounds)")
    return try inFolder { folder in
      let graph = try write("fifty.yaml", fiftyNodes, in: folder)
      let lab = try LabOnTerminal(["lab", graph], state: folder.path)
      defer { lab.end() }
      let isSlow = try escape(from: lab, "on the terminal")
      guard let tmux = ["/usr/bin/tmux", "/usr/local/bin/tmux"].first(where: Program.isExecutable) else {
        print("  within tmux: tmux is missing")
        return isSlow
      }
      // A server of its own, which ends with its only window.
      let settings = try write("tmux.conf", "set -s escape-time 0\nset -g status off\n", in: folder)
      let command = "'\(Folders.headway)' lab '\(graph)' --fresh --no-anim"
      let nested = try LabOnTerminal(
        ["-S", folder.path + "/tmux", "-f", settings, "new-session", command], on: tmux, state: folder.path)
      defer {
        _ = try? nested.frame(after: [3])
        nested.end()
      }
      return try escape(from: nested, "within tmux, escape-time 0") || isSlow
    }
  }

  private static func escape(from lab: LabOnTerminal, _ title: String) throws -> Bool {
    try lab.wait(for: "step 0/")
    let times = try (0..<rounds).map { _ in
      _ = try lab.frame(after: Array("?".utf8))
      return Comparison.Measurement.seconds(try lab.frame(after: [27]))
    }
    return isMissed(0.050, by: times, title)
  }

  // MARK: Designs

  private static func inFolder(_ body: (URL) throws -> Bool) throws -> Bool {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("headway-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    return try body(folder)
  }

  private static func write(_ name: String, _ text: String, in folder: URL) throws -> String {
    let file = folder.appendingPathComponent(name)
    try Data(text.utf8).write(to: file)
    return file.path
  }

  /// A tree of services, each writing a row and calling the two below it.
  private static var fiftyNodes: String {
    let services = (1..<50).map { number in
      let calls = [2 * number + 1, 2 * number + 2].filter { $0 < 50 }.map { "{call: s\($0)}" }
      return "  s\(number): {do: [\((["{write: row\(number)}"] + calls).joined(separator: ", "))]}\n"
    }
    return "name: fifty\nnodes:\n  web: {kind: client, do: [{call: s1}, {call: s2}]}\n" + services.joined()
  }
}
