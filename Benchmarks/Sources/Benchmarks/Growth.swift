import Foundation

/// P13: the program on large designs of every `DesignShape`. The slowest shape counts.
///
/// Each is measured once and stopped soon after its goal: what grows with the square would take hours.
struct Growth {
  private static let services = 4_000
  /// Seconds after which a program is stopped whose goal is one.
  private static let patience = 3

  private let folder = FileManager.default.temporaryDirectory.appending(path: "headway-\(UUID().uuidString)")
  private var isMissed = false

  static func run(rounds: Int) throws -> Bool {
    print("P13 large designs: \(grouped(Double(services))) services")
    var growth = Growth()
    try FileManager.default.createDirectory(at: growth.folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: growth.folder) }
    try growth.measureCommands()
    try growth.measureLab()
    try growth.measureSearch()
    return growth.isMissed
  }

  private mutating func measureCommands() throws {
    tell("run", try usages { ["run", try file($0)] }.map(\.?.seconds), goal: 1)
    tell("diff", try usages { ["diff", try file($0), try file($0, isChanged: true)] }.map(\.?.seconds), goal: 1)
    tell("show", try usages { ["show", try file($0)] }.map(\.?.seconds), goal: 1)
    let pictures = try usages { ["export", try file($0), "--to", "svg"] }
    tell("export --to svg", pictures.map(\.?.seconds), goal: 1)
    tell("memory of the SVG export", pictures.map(\.?.peakMebibytes), goal: 200, unit: "MiB")
  }

  private mutating func measureLab() throws {
    let times = try DesignShape.allCases.map { shape -> (opening: Double, forward: Double?, back: Double?)? in
      // In the midst of the run, where work is in hand and messages are on their way.
      let lab = try LabOnTerminal(["lab", try file(shape), "--step", "5000"], state: folder.path)
      defer { lab.kill() }
      guard let opening = lab.seconds(until: "step 5000/", within: Self.patience) else { return nil }
      func step(_ key: String) -> Double? {
        try? median((0..<5).map { _ in .seconds(try lab.frame(after: Array(key.utf8), within: 500)) }).value
      }
      return (opening, step("."), step(","))
    }
    tell("opening the lab", times.map { $0?.opening }, goal: 1)
    tell("one step", times.map { $0?.forward }, goal: 0.05)
    tell("one step back", times.map { $0?.back }, goal: 0.05)
  }

  private mutating func measureSearch() throws {
    let searches = try usages(within: 12) { ["check", try file($0, services: 150), "--every-fault"] }
    tell("check of 150 services, every single fault", searches.map(\.?.seconds), goal: 10)
  }

  // MARK: Running

  /// By shape.
  private func usages(within limit: Int = patience, _ arguments: (DesignShape) throws -> [String]) throws
    -> [Program.Usage?]
  {
    try DesignShape.allCases.map { try usage(arguments($0), within: limit) }
  }

  /// With seconds on the wall clock; nil where the program had to be stopped.
  private func usage(_ arguments: [String], within limit: Int) throws -> Program.Usage? {
    let (violated, killed): (Int32, Int32) = (1, 128 + SIGKILL)
    let program = Program(
      path: "/usr/bin/timeout",
      arguments: ["--foreground", "--signal=KILL", String(limit), Folders.headway] + arguments)
    var peak = 0.0
    let time = try seconds { peak = try program.start(accepting: [0, violated, killed]).peakMebibytes }
    return time < Double(limit) ? Program.Usage(seconds: time, peakMebibytes: peak) : nil
  }

  private func file(_ shape: DesignShape, services: Int = services, isChanged: Bool = false) throws -> String {
    try write(shape.text(services: services, isChanged: isChanged), as: isChanged ? "changed" : shape.rawValue)
  }

  private func write(_ design: String, as name: String) throws -> String {
    let file = folder.appending(path: "\(name).yaml")
    try Data(design.utf8).write(to: file)
    return file.path
  }

  // MARK: Telling

  /// - Parameter figures: by shape.
  private mutating func tell(_ title: String, _ figures: [Double?], goal: Double, unit: String = "s") {
    let parts = zip(DesignShape.allCases, figures).map { "\($0) \($1.map(shortened) ?? "stopped")" }
    conclude(
      "\(title): \(parts.joined(separator: ", ")); goal ≤ \(shortened(goal)) \(unit)",
      isMet: figures.allSatisfy { $0 ?? .infinity <= goal })
  }

  private mutating func conclude(_ line: String, isMet: Bool) {
    print("  \(line) \(isMet ? "met" : "MISSED")")
    isMissed = isMissed || !isMet
  }
}
