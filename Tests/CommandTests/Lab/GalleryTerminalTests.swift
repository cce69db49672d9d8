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
