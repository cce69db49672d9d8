import Foundation
import Testing

/// Method: the real program finds a race that needs a hold and one shared field. What it prints and saves is then used
/// as a user would use it.
@Suite struct RaceCommandTests {
  /// Two triggers of one order take turns. Two orders of one product do not, but only a hold makes them meet.
  private static let design = """
    nodes:
      user: {kind: client, do: [{call: shop, timeout: 30s}]}
      shop:
        concurrency: 2
        serial: order_id
        do: [{read: stock, row: sku}, {write: stock, row: sku}]
    expect: {never: [STALE]}
    """
  private static let hold = "{hold: shop, before: stock-2, until: stock-2}"
  private static let race = ["shop.yaml", "--logs", "ideal", "--fault", hold, "--same", "sku"]

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("shop.yaml", Self.design)
  }

  private func run(_ arguments: [String]) throws -> Program { try Program.run(arguments, in: folder.url) }

  @Test func `check prints the race, and a command that repeats it`() throws {
    let check = try run(["check", "shop.yaml", "--logs", "ideal", "-v"])
    let words = check.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(check.status == 1 && words.contains("(the requests share only `sku`)"))
    #expect(words.contains("a race, which needs no fault") && words.contains("The race on `stock` for sku-1:"))
    #expect(check.output.contains("\nraces        all "))
    let line = try #require(check.output.split(separator: "\n").first { $0.contains("--same sku") })
    let command = try #require(line.split(separator: "headway ").last)
    let arguments = command.split(separator: "'").enumerated().flatMap { position, part in
      position.isMultiple(of: 2) ? part.split(separator: " ").map(String.init) : [String(part)]
    }
    let again = try run(arguments)
    #expect(again.status == 1 && again.output.contains("! writes stock: stale"))
    #expect(try run(arguments.filter { !["--same", "sku"].contains($0) }).output.contains("STALE") == false)
  }

  @Test func `shards merge to the whole check, and its saved race replays`() throws {
    let check = ["check", "shop.yaml", "--logs", "ideal"]
    let whole = try run(check + ["--format", "json", "--save", "runs"])
    let report = try #require(try JSONSerialization.jsonObject(with: Data(whole.output.utf8)) as? [String: Any])
    let search = try #require((report["graphs"] as? [[String: Any]])?.first?["search"] as? [String: Any])
    #expect((search["races"] as? [String: Any])?["orders"] as? Int ?? 0 > 1)
    let violation = try #require((search["violations"] as? [[String: Any]])?.first { $0["code"] as? String == "STALE" })
    #expect(violation["same"] as? [String] == ["sku"])
    let replay = try run(["replay", try #require(violation["run"] as? String)])
    #expect(replay.output.contains("The same run") && replay.output.contains("STALE"))
    try FileManager.default.removeItem(atPath: folder.url.path + "/runs")
    for part in 1...2 { _ = try run(check + ["--shard", "\(part)/2", "--output", "\(part).json"]) }
    #expect(try run(["merge", "1.json", "2.json", "--format", "json", "--save", "runs"]).output == whole.output)
  }

  @Test(arguments: [[], ["--shrink"]]) func `a race is saved with its shared field`(options: [String]) throws {
    #expect(try run(["run"] + Self.race + options + ["--save", "race.json"]).status == 1)
    let replay = try run(["replay", "race.json"]).output
    #expect(replay.contains("scenario race") && replay.contains("The same run") && replay.contains("STALE"))
    #expect(!replay.contains("Caused by one fault"))
  }

  @Test(arguments: [[], ["--shrink"]]) func `a deploy is saved and replayed`(options: [String]) throws {
    let design = Program.root + "/Tests/Fixtures/rows/66-deploy-removes-a-recorded-step.yaml"
    _ = try run(["run", design, "--scenario", "release", "--logs", "ideal", "--save", "deploy.json"] + options)
    let replay = try run(["replay", "deploy.json"]).output
    #expect(replay.contains("The same run") && replay.contains("Caused by one fault"), "\(replay)")
  }

  @Test(arguments: [
    ["show", "--pane", "events"], ["export", "--to", "text"], ["record", "--still", "text", "--step", "14"],
  ]) func `other commands take the field too`(command: [String]) throws {
    let shared = try run(command + ["shop.yaml", "--same", "sku"])
    #expect(try shared.status == 0 && shared.output != run(command + ["shop.yaml", "--same", "order_id"]).output)
  }

  @Test func `an unknown field is a usage error`() throws {
    let near = try run(["run", "shop.yaml", "--same", "order-id"])
    #expect(near.status == 64 && near.messages.contains("there is no field `order-id`; did you mean `order_id`?"))
    #expect(try run(["show", "shop.yaml", "--same", "colour"]).messages.contains("the design has order_id, sku"))
  }

  @Test func `the lab keeps a race and a deploy in its session`() throws {
    func open(_ arguments: [String]) throws -> PseudoTerminal {
      try PseudoTerminal(
        PseudoTerminal.labAtStart(arguments), in: folder.url,
        environment: ["XDG_STATE_HOME": folder.url.path + "/state"])
    }
    let first = try open(Self.race + ["--fault", "{deploy: shop, at: 5s}"])
    try first.wait(for: "step 0/")
    first.type("G")
    try first.wait(for: "broken at step")
    first.type("q")
    #expect(try first.waitForExit() == 0)
    let second = try open(["--resume"])
    try second.wait(for: "as you left it")
    second.type("e")
    try second.wait(for: "The race on `stock` for sku-1")
  }
}
