import LabTesting
import Testing

/// A command that gets slower by more simulation fails here, without a clock.
///
/// Method: each file in `Tests/Fixtures/work` has a command, and the actions that each of its phases simulates.
/// `HEADWAY_ACCEPT=1` rewrites them.
struct WorkCountTests {
  private static let folder = Repository.path("Tests/Fixtures/work")

  /// A phase may change by a fifth. A count that has fallen fails too, or the margin would grow unnoticed.
  private static func isNear(_ count: Int, _ recorded: Int) -> Bool { abs(count - recorded) <= 1_000 + recorded / 5 }

  private static func counts(in lines: [Substring]) -> [(phase: Substring, actions: Int)] {
    lines.compactMap { $0.wholeMatch(of: /actions of (.*): (\d+)/) }.map { ($0.1, Int($0.2) ?? -1) }
  }

  @Test(arguments: TextFile.names(in: folder, ending: ".txt"))
  func `each phase simulates about as much as is recorded`(name: String) throws {
    let path = "\(Self.folder)/\(name)"
    let lines = try #require(TextFile.read(path)).split(separator: "\n")
    let arguments = lines[0].split(separator: " ").dropFirst().map {
      $0.contains("/") ? Repository.path(String($0)) : String($0)
    }
    let run = try Program.run(arguments + ["--jobs", "1"], environment: ["HEADWAY_COUNT_ACTIONS": "1"])
    let counts = Self.counts(in: run.messages.split(separator: "\n"))
    try #require(counts.contains { $0.actions > 0 }, "\(run.messages)")
    guard !TextFile.acceptsChanges else {
      let text = ([String(lines[0])] + counts.map { "actions of \($0.phase): \($0.actions)" }).joined(separator: "\n")
      return #expect(TextFile.write(text + "\n", to: path))
    }
    let recorded = Self.counts(in: lines)
    try #require(counts.map(\.phase) == recorded.map(\.phase))
    for (now, then) in zip(counts, recorded) {
      #expect(Self.isNear(now.actions, then.actions), "\(now.phase): \(now.actions) actions, not \(then.actions)")
    }
  }
}
