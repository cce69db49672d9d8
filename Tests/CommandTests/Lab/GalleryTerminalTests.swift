import Foundation
import Testing

/// Method: the real program without arguments, on a terminal, in a folder with a design and a file that is none.
@Suite struct GalleryTerminalTests {
  private func folder() throws -> Folder {
    let folder = try Folder()
    let nodes = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{write: order}]}}\n"
    try folder.write("mine.yaml", "summary: My own\n" + nodes)
    try folder.write("broken.yaml", "nodes: [\n")
    try folder.write("library/chains/theirs.yaml", nodes)
    return folder
  }

  @Test func ownDesignsStandAboveTheLessonsAndHaveTheCursor() throws {
    let folder = try Folder()
    try folder.write("mine.yaml", "nodes: {web: {kind: client, do: [{call: shop}]}}\n")
    let terminal = try PseudoTerminal([], in: folder.url)
    try terminal.wait(for: "See the graph")
    let lines = terminal.screen.lines
    let own = try #require(lines.firstIndex { $0.contains("Below this folder") })
    #expect(lines[own...].contains { $0.contains("See the graph") })
    terminal.type("\r")
    try terminal.wait(for: "V coupling")
    #expect(terminal.screen.lines.first?.contains("mine") == true)
  }

  /// Method: opens a design of the library by a search, leaves the lab with `q`, and is in the gallery again.
  @Test func theLabReturnsToTheGallery() throws {
    let folder = try folder()
    let terminal = try PseudoTerminal(
      [], in: folder.url, environment: ["HEADWAY_LIBRARY": folder.url.appendingPathComponent("library").path])
    try terminal.wait(for: "Below this folder")
    try terminal.wait(for: "✗ broken")
    try terminal.press("j", until: "My own")
    terminal.type("/theirs\r")
    try terminal.wait(for: "V coupling")
    terminal.type("q")
    try terminal.wait(for: "1 of 23 match")
    terminal.type("qq")
    #expect(try terminal.waitForExit() == 0)
    #expect(terminal.hasModesOfBefore)
  }

  @Test func `a folder opens on the list of its designs`() throws {
    let folder = try folder()
    let terminal = try PseudoTerminal(["lab", "library/"], in: folder.url)
    try terminal.wait(for: "theirs")
    #expect(!terminal.screen.lines.contains { $0.contains("mine") || $0.contains("Build your own") })
    try terminal.press("\r", until: "V coupling")
    #expect(terminal.screen.lines.first?.contains("theirs") == true)
  }

  @Test func `a folder without designs is refused`() throws {
    let folder = try Folder()
    try folder.write("notes/plan.txt", "")
    let terminal = try PseudoTerminal(["lab", "notes"], in: folder.url)
    #expect(try terminal.waitForExit() == 2)
    #expect(terminal.screen.text.contains("there is no graph file in or below 'notes'"))
  }

  @Test func `the front door opens two designs under an outage, on each visit`() throws {
    let folder = try Folder()
    let terminal = try PseudoTerminal([], in: folder.url)
    try terminal.wait(for: "> See a card charged twice")
    try terminal.press("j", until: "> See calls and queues in one outage")
    for _ in 0..<2 {
      try terminal.press("\r", until: "choreographed-outbox")
      try terminal.wait(for: "stock is down for 30s")
      try terminal.wait(for: "15 done, 15 refused")
      // Another run, which the session keeps.
      terminal.type("\u{1B}")
      try terminal.settleWholly()
      terminal.type("S0")
      try terminal.settleWholly()
      #expect(!terminal.screen.text.contains("stock is down"))
      try terminal.press("q", until: "Build your own")
    }
  }

  @Test func theDemoIsFixedByEnterAndBrokenAgainNextTime() throws {
    let folder = try Folder()
    let terminal = try PseudoTerminal([], in: folder.url, environment: ["TMPDIR": folder.url.path])
    try terminal.wait(for: "> See a card charged twice")
    for _ in 0..<2 {
      try terminal.press("\r", until: "charge happens twice if shop calls pay again")
      for _ in 0..<2 {
        terminal.type("\r")
        try terminal.settleWholly()
      }
      try terminal.wait(for: "PASS")
      try terminal.press("q", until: "Build your own")
      #expect(try FileManager.default.contentsOfDirectory(atPath: folder.url.path) == [])
    }
  }
}
