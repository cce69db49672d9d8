import Foundation
import Glibc
import LabTesting
import Testing

/// Whatever is typed, clicked, pasted or resized: the lab stays alive, shows what is true, and leaves the terminal as
/// it was.
///
/// `HEADWAY_STRIKES` asks for a longer storm, with the same seeds.
@Suite(.serialized) struct KeyStormTests {
  /// How many strikes each size has to bear.
  private static let strikes = asked ?? Sweep.count(1_000)
  private static let asked = ProcessInfo.processInfo.environment["HEADWAY_STRIKES"].flatMap { Int($0) }

  /// Method: strikes in bursts; after each burst the program must come to rest. Now and then, and at the end, the
  /// screen has to be the one that is drawn anew, and after the program has ended, the session has to go on where it
  /// was.
  @Test(arguments: Sweep.table([(160, 48), (80, 24), (40, 10), (20, 5), (1, 1)]))
  func aStormDoesNoHarm(columns: Int, rows: Int) throws {
    try storm(
      StormBench(columns: columns, rows: rows), KeyStorm(seed: UInt64(columns), columns: columns, rows: rows),
      Self.strikes)
  }

  @Test(
    arguments: Sweep.table(["raft", "multipaxos", "kafka", "bookkeeper", "virtual_log", "sequenced_log", "object_log"]))
  func aStormDoesNoHarmToALog(_ name: String) throws {
    let bench = try StormBench(columns: 80, rows: 24, log: name)
    try storm(
      bench, KeyStorm(seed: name.utf8.reduce(0) { $0 + UInt64($1) }, columns: 80, rows: 24),
      Self.asked ?? Sweep.count(2_000))
  }

  @Test func `a wide character in a dialog leaves nothing behind`() throws {
    let bench = try StormBench(columns: 80, rows: 24, log: "object_log")
    for (key, shown) in [(":", "Commands: "), ("漢", "Commands: 漢_")] {
      bench.suffer(.bytes(Array(key.utf8)))
      try bench.wait(for: shown)
    }
    try bench.compareWithRedrawn()
  }

  private func storm(_ bench: StormBench, _ storm: KeyStorm, _ strikes: Int) throws {
    var storm = storm
    for count in 1...strikes {
      bench.suffer(storm.next())
      if count % 20 == 0 { try bench.settle() }
      if count % 500 == 0 { try bench.compareWithRedrawn() }
    }
    try bench.settle()
    try bench.compareWithRedrawn()
    try bench.endAndComeBack()
  }
}

/// A lab in a storm, opened again whenever the storm has ended it.
private final class StormBench {
  private let lab: LabFolder
  private let (columns, rows): (Int, Int)
  private var terminal: PseudoTerminal
  /// What was suffered since the program was opened, for whoever has to do it again.
  private var log: [UInt8] = []

  /// - Parameter log: the protocol to open; nil for a design.
  init(columns: Int, rows: Int, log: String? = nil) throws {
    lab = try LabFolder(opening: log.map { "--protocol=\($0)" })
    (self.columns, self.rows) = (columns, rows)
    terminal = try Self.open(lab, columns, rows)
  }

  private static func open(_ lab: LabFolder, _ columns: Int, _ rows: Int) throws -> PseudoTerminal {
    let home = lab.folder.url.path
    // `E` opens the editor, which must not take the rest.
    let terminal = try lab.open(columns: columns, rows: rows, environment: ["EDITOR": "true", "HOME": home])
    try terminal.wait(until: "opened") { terminal.screen.isAlternate }
    return terminal
  }

  func suffer(_ strike: KeyStorm.Strike) {
    switch strike {
    case .bytes(let bytes):
      log += bytes
      terminal.type(bytes)
    case .size(let columns, let rows): terminal.resize(columns: columns, rows: rows)
    }
  }

  func wait(for text: String) throws { try terminal.wait(for: text) }

  /// Waits until everything is read and drawn. A program that was quit must have ended well.
  func settle() throws {
    try terminal.settle()
    guard terminal.hasEnded else { return }
    let status = try terminal.waitForExit()
    #expect([0, 130].contains(status), "after \(String(decoding: log.suffix(400), as: UTF8.self).debugDescription)")
    expectRestored(terminal)
    (terminal, log) = (try Self.open(lab, columns, rows), [])
  }

  /// What the screen came to show by many small changes is what a whole drawing shows.
  func compareWithRedrawn() throws {
    try calm()
    // Any key clears the message in the last row.
    let shown = terminal.screen.lines.dropLast()
    terminal.type([12])
    try terminal.settleWholly()
    #expect(terminal.screen.lines.dropLast() == shown)
    terminal.resize(columns: columns, rows: rows)
    try settle()
  }

  func endAndComeBack() throws {
    try calm()
    if hasEdits {
      // Only the text of pending edits is saved, not the run on them.
      try interruptAndReopen()
      try #require(title.contains("+1 edit"), "\(title)")
      terminal.type("u")
      try calm()
      try #require(!hasEdits, "\(title)")
    }
    let title = title
    try interruptAndReopen()
    try terminal.settleWholly()
    #expect(self.title == title)
    terminal.type("q")
    #expect(try terminal.waitForExit() == 0)
    expectRestored(terminal)
  }

  private func interruptAndReopen() throws {
    terminal.type([3])
    #expect(try terminal.waitForExit() == 130)
    expectRestored(terminal)
    terminal = try Self.open(lab, 80, 24)
    try terminal.wait(for: "step ")
  }

  private var hasEdits: Bool { title.contains(/\+\d+ edit/) }

  /// File, branch, step and verdict. The speed belongs to the settings, and the padding depends on its width.
  private var title: String {
    terminal.screen.lines[0].replacing(/\d+ steps\/s/, with: "").split(separator: " ").joined(separator: " ")
  }

  /// Closes what is open and lets time stand, on a screen that has room to say so.
  private func calm() throws {
    // After a torn mouse report, curses reads until a final byte such as this one.
    terminal.type("~")
    for _ in 0..<6 {
      // Each time: a storm that ended the program shows that late, and it opens again at its own size.
      terminal.resize(columns: 80, rows: 24)
      terminal.type([27])
      try settle()
    }
    terminal.resize(columns: 80, rows: 24)
    try terminal.wait(for: "step ")
    if terminal.screen.lines[0].contains("PLAYING") { terminal.type(" ") }
    try terminal.settleWholly()
  }
}
