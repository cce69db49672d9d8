import Foundation
import LabTesting
import Testing

/// Method: the real program checks a design that loses a message unless its sender asks for confirmations.
@Suite struct ClientDefaultTests {
  private static let design = """
    channels: {mails: {product: rabbitmq, log: {protocol: ideal}, counts: all, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{send: mails}]}
      mailer: {trigger: mails, do: [{effect: receipt, key: order_id}]}
    expect: {once: [receipt]}

    """
  private static let settled = design.replacing("send: mails", with: "send: mails, await: true")
  private static let assumption = "`shop` waits for the broker to confirm a send"

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("a.yaml", Self.design)
  }

  /// Runs a command line in which single quotes enclose whole arguments.
  @discardableResult
  private func run(_ line: String, exits status: Int32 = 0) throws -> String {
    let arguments = line.matches(of: /'([^']*)'|\S+/).map { String($0.1 ?? $0.0) }
    let result = try Program.run(arguments, in: folder.url)
    #expect(result.status == status, "\(line): \(result.output)")
    return result.output
  }

  @Test(arguments: ["text", "json", "sarif", "junit", "github", "markdown", "concise"])
  func `every format has the warning, its run, the real setting and the key`(format: String) throws {
    let text = try run("check a.yaml --format \(format)").replacing(/\s+/, with: " ")
    for part in ["HW115", "shop.await=default", "confirm_delivery()", "await: true"] {
      #expect(text.contains(part), "\(text)")
    }
  }

  @Test func `the printed command repeats the failure`() throws {
    let text = try run("check a.yaml --format concise --seed 7")
    let command = try #require(text.firstMatch(of: /again: headway (.*--seed 7) \[HW115\]/)).1
    #expect(try run(String(command), exits: 1).contains("LOST"))
    try run("run a.yaml --with mailer.await=default", exits: 64)
  }

  @Test func `it fails a check only on request, and no fix is promised`() throws {
    #expect(try run("check a.yaml -q").contains("shop.await (HW115)"))
    #expect(try !run("check a.yaml --fail-on warning", exits: 1).contains("headway fix"))
    try run("check a.yaml --rule HW115=error", exits: 1)
  }

  @Test func `the JSON field keeps the assumption`() throws {
    let json = try run("check a.yaml --format json")
    #expect(try #require(json.firstMatch(of: /"assumptions":\s*\[\s*"([^"]*)"/)).1 == Self.assumption)
  }

  @Test(arguments: ["lint a.yaml", "check a.yaml --faults 0 --exit-zero", "check a.yaml --rule HW115=off"])
  func `a default that was not tried stays an assumption`(line: String) throws {
    let text = try run(line)
    #expect(text.contains(Self.assumption) && !text.contains("warning[HW115]"), "\(text)")
  }

  @Test func `a failing design is not tried, unless a baseline will accept it`() throws {
    try folder.write("a.yaml", Self.design.replacing(", key: order_id", with: ""))
    let text = try run("check a.yaml", exits: 1)
    #expect(text.contains(Self.assumption) && !text.contains("HW115"))
    try run("check a.yaml --write-baseline known.json")
    try run("check a.yaml --baseline known.json --fail-on warning")
  }

  @Test func `a baseline accepts it, and is stale only after trials`() throws {
    try run("check a.yaml --write-baseline known.json")
    for command in ["check", "lint"] { try run("\(command) a.yaml --baseline known.json --fail-on warning") }
    try folder.write("a.yaml", Self.settled)
    #expect(try run("check a.yaml --baseline known.json").contains("HW906"))
  }

  @Test func `a waiver accepts it, and is unused only after trials`() throws {
    let waiver = "allow: [{rule: HW115, on: shop, because: under review}]"
    try folder.write("a.yaml", Self.design + waiver)
    for command in ["check", "lint"] { try run("\(command) a.yaml --fail-on warning") }
    try folder.write("a.yaml", Self.settled + waiver)
    #expect(try run("check a.yaml").contains("HW904"))
  }

  @Test func `a budget that ends the trials matters only if they could fail the check`() throws {
    let json = try run("check a.yaml --format json")
    let states = try #require(json.firstMatch(of: /"states":\s*(\d+)/).flatMap { Int($0.1) })
    #expect(try run("check a.yaml --budget \(states + 2) --format concise").contains("was not finished"))
    try run("check a.yaml --budget \(states + 2) --fail-on warning", exits: 3)
  }

  @Test func `merged shards have the same warning`() throws {
    for part in 1...2 { try run("check a.yaml --shard \(part)/2 --output \(part).json") }
    #expect(try run("merge 1.json 2.json --format concise") == run("check a.yaml --format concise"))
  }
}
