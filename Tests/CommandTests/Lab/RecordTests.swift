import Foundation
import LabTesting
import Testing

/// Method: recordings are played on the tests' own terminal, and every frame is looked at. Their time is virtual.
@Suite struct RecordTests {
  private static let checkout =
    Repository.root
    + "/Graphs/naive-checkout.yaml"

  private struct Frame {
    let seconds: Double
    let bytes: Int
    let lines: [String]

    var graph: [String] { Array(lines.dropFirst().prefix { !$0.hasPrefix(" Time") }) }
  }

  private func frames(_ arguments: [String]) throws -> [Frame] {
    let lines = try Program.run(["record"] + arguments).output.split(separator: "\n")
    let values = try lines.map { try JSONSerialization.jsonObject(with: Data($0.utf8)) }
    let header = try #require(values.first as? [String: Any])
    #expect(header["version"] as? Int == 2)
    var screen = ScreenInterpreter(
      columns: try #require(header["width"] as? Int), rows: try #require(header["height"] as? Int))
    return try values.dropFirst().dropLast().map { value in
      let event = try #require(value as? [Any])
      let output = try #require(event[2] as? String)
      screen.feed(output.utf8)
      return Frame(seconds: try #require(event[0] as? Double), bytes: output.utf8.count, lines: screen.lines)
    }
  }

  @Test(arguments: Sweep.table(["80x24", "60x16"], small: 1), ["calm", "payment-dies-after-charging"])
  func theGraphNeverStandsStill(size: String, scenario: String) throws {
    let run = [Self.checkout, "--size", size, "--scenario", scenario]
    let frames = try frames(run)
    let end = try #require(frames.last)
    let changes = [0] + zip(frames, frames.dropFirst()).filter { $0.graph != $1.graph }.map(\.1.seconds) + [end.seconds]
    #expect(zip(changes, changes.dropFirst()).allSatisfy { $1 - $0 <= 0.5 })
    #expect(Double(frames.reduce(0) { $0 + $1.bytes }) / end.seconds < 10_000)
    let still = try Program.run(["record"] + run + ["--still", "text", "--step", scenario == "calm" ? "48" : "66"])
    #expect(still.output == end.lines.joined(separator: "\n") + "\n")
  }

  @Test func aMessageGoesFromBorderToBorderOrIsSeenToBeDropped() throws {
    let frames = try frames([Self.checkout, "--fault", "{drop: pay -> shop}"])
    func times(_ text: String) -> [Double] { frames.filter { $0.graph.contains { $0.contains(text) } }.map(\.seconds) }
    #expect(try #require(times("├●").first) < #require(times("●│· → stock").first))
    #expect(try #require(times("─✗─").last) - #require(times("─✗─").first) >= 1)
  }

  @Test(
    arguments: Sweep.table([
      ("payment-is-down", "reserved ×3"), ("shop-dies-between-order-and-event", "half done"),
      ("shop-dies-for-good-after-charging", "orphaned"),
    ]))
  func anAnomalyStaysOnTheGraph(scenario: String, words: String) throws {
    let end = try #require(try frames([Self.checkout, "--scenario", scenario, "--speed", "500"]).last)
    #expect(end.graph.contains { $0.contains(words) }, "\(end.lines.joined(separator: "\n"))")
  }

  @Test(
    arguments: Sweep.table([
      ("raft", "S1", "vote granted"), ("multipaxos", "compute-1", "promise"), ("kafka", "broker-1", "fetch, has up to"),
      ("bookkeeper", "w1", "fence"), ("virtual_log", "S1", "seal"),
    ]))
  func replicasTalkWhenTheirLeaderDies(log: String, leader: String, words: String) throws {
    let folder = try Folder()
    let design = """
      name: one
      nodes: {web: {kind: client, do: [{send: jobs}]}, worker: {trigger: jobs, do: [{effect: email}]}}
      channels: {jobs: {kind: queue, log: {protocol: \(log)}}}
      """
    let crash = ["--fault", "{crash: jobs/log/\(leader), at: 0s}", "--speed", "100", "--size", "140x40"]
    let lines = try frames([try folder.write("one.yaml", design), "--replicas", "jobs"] + crash).flatMap(\.lines)
    #expect(lines.contains { $0.hasPrefix("│ s") && $0.contains(words) })
    #expect(lines.contains { $0.contains("┌✗\(leader.replacing("-", with: " "))") })
  }

  @Test func aViewIsRecordedByItsName() throws {
    let options = ["--fault", "{crash: pay, after: work}", "--view", "requests", "--still", "text"]
    #expect(try Program.run(["record", Self.checkout] + options).output.contains("charge twice at pay"))
  }

  /// `Scripts/check-formats browser` plays the page.
  @Test func aPageIsSmallAndHasTheSameBytesEveryTime() throws {
    let folder = try Folder()
    let pages = try ["a.html", "b.HTM"].map { name in
      #expect(try Program.run(["record", Self.checkout, "-o", folder.url.appending(path: name).path]).status == 0)
      return try folder.text(name)
    }
    #expect(pages[0] == pages[1] && pages[0].hasPrefix("<!DOCTYPE html>"))
    #expect(pages[0].utf8.count < 60_000)
  }

  @Test func aRunTooLongForAPageIsRefused() throws {
    let folder = try Folder()
    let design = try folder.write(
      "busy.yaml", "nodes: {web: {kind: client, do: [{call: shop}]}}\nscenarios: {busy: {load: 50/s for 60s}}\n")
    let page = folder.url.appending(path: "run.html").path
    let result = try Program.run(["record", design, "--scenario", "busy", "-o", page])
    #expect(result.status != 0 && result.messages.contains("a page holds 10000"), "\(result.messages)")
    #expect(!FileManager.default.fileExists(atPath: page))
  }

  @Test(arguments: [
    ("--size 9x9", "40x10"), ("--speed 3", "not a valid speed"), ("--step 99", "48"), ("--replicas pay", "orders"),
    ("--beside none.yaml", "none.yaml"),
  ])
  func aMistakeIsNamed(options: String, words: String) throws {
    let result = try Program.run(["record", Self.checkout] + options.split(separator: " ").map(String.init))
    #expect(result.status != 0 && result.messages.contains(words))
  }
}
