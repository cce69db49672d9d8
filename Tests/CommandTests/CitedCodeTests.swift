import Foundation
import LabTesting
import Testing

/// Method: the real program on a project whose code, citations or locks are edited after `lint --confirm`.
@Suite struct CitedCodeTests {
  private let project: CitedProject
  private let code = "app/ship.py"
  private let shared = "designs/common/shipping.yaml"
  private let lock = "designs/common/shipping.lock"

  init() throws { project = try CitedProject() }

  @Test(arguments: [
    ("parcel.upper()", "parcel", ["0"]), ("def label", "# Moved.\n\ndef label", ["0"]),
    (", reference=parcel", "", ["1", "HW802 app/ship.py:6"]),
    ("carrier.book", "carrier.ask", ["1", "HW801 app/ship.py:6"]),
    ("def ship", "def send", ["1", "HW801 designs/common/shipping.yaml:8"]),
  ])
  func `a change is reported once for all designs`(old: String, new: String, findings: [String]) throws {
    try project.edit(code, old, new)
    #expect(try project.findings("lint designs") == findings)
    #expect(try project.findings("check designs") == findings)
  }

  @Test func `a check says from a run what depends on the change, and quotes no code`() throws {
    try project.edit(code, ", reference=parcel", ", secret77")
    for format in ["text", "json", "sarif", "github", "gitlab", "markdown", "concise"] {
      let check = try project.run("check designs/order.yaml -v --format \(format)")
      #expect(check.status == 1 && check.output.contains("once booking") && check.output.contains(code), "\(format)")
      #expect(!check.output.contains("secret77"))
    }
    #expect(try project.run("check designs/order.yaml").output.contains("performs booking again"))
  }

  @Test func `a finding about the design is at the statement, or at the place that it inherits`() throws {
    try project.edit(shared, "shipped, key: parcel_id", "shipped")
    try project.edit("designs/order.yaml", "[booking]", "[booking, shipped]")
    #expect(try project.findings("lint designs/order.yaml") == ["1", "HW202 app/ship.py:6"])
    try project.write(shared, CitedProject.shared.replacing("booking, key: parcel_id", with: "booking"))
    #expect(try project.findings("lint designs/order.yaml") == ["1", "HW202 app/ship.py:7"])
  }

  @Test func `only a confirmation or the project's rules end the alarm`() throws {
    try project.edit(code, ", reference=parcel", "")
    _ = try project.run("check designs --write-baseline known.json")
    #expect(try project.run("check designs --baseline known.json").status == 1)
    #expect(try project.run("check designs --rule HW802=warning").status == 0)
    #expect(try project.run("lint designs --confirm").messages.contains("confirmed app/ship.py:5-9 (ship)"))
    #expect(try project.findings("check designs") == ["0"])
  }

  @Test func `confirming a shared file leaves the places of its designs alone`() throws {
    try project.edit("designs/order.yaml", "kind: client,", "kind: client, source: app/ship.py#label,")
    _ = try project.run("lint designs --confirm")
    try project.edit(code, "parcel", "box")
    #expect(try project.findings("lint \(shared) --confirm") == ["1", "HW802 app/ship.py:1"])
  }

  @Test func `changed code heads a long report, counts once, and shifts no number of an entry`() throws {
    let nodes = (1...7).map {
      "  n\($0): {kind: client, do: [{call: p\($0), retry: 1}]}\n  p\($0): {do: [{effect: e\($0)}]}"
    }
    try project.edit("designs/order.yaml", "nodes:", "nodes:\n" + nodes.joined(separator: "\n"))
    try project.edit("designs/order.yaml", "[booking", "[booking, e1, e2, e3, e4, e5, e6, e7")
    func entries() throws -> [Substring] {
      try project.run("check designs/order.yaml --format json").output.matches(of: /"headline": .*/).map(\.0)
    }
    let before = try entries()
    try project.edit(code, "db.atomic", "db.later")
    let report = try project.run("check designs/order.yaml").output
    #expect(
      report.hasPrefix("error[HW802]") && report.contains("--confirm") && report.contains("cited code has changed"))
    #expect(try entries() == before && before.count > 5)
    #expect(try project.run("check designs --format gitlab").output.ranges(of: "HW802").count == 1)
  }

  @Test func `a transaction is tried without the locks in it`() throws {
    let design = """
      rows: {seat: {by: id, states: [free, taken], initial: free}}
      nodes:
        web: {kind: client, do: [{call: api, retry: 1}]}
        api:
          source: app/ship.py#label
          do: [{tx: [{read: seat, lock: true, is: {taken: [{stop: done}]}}, {write: log}, {write: seat, to: taken}], dedup: false}]
      expect: {at_most_once: [log]}
      """
    try project.write("designs/seat.yaml", design)
    _ = try project.run("lint designs --confirm")
    try project.edit(code, "upper", "lower")
    #expect(try project.run("check designs/seat.yaml --format concise").output.contains("without the transaction"))
  }

  @Test func `places without a lock only warn`() throws {
    #expect(try CitedProject(isConfirmed: false).findings("check designs") == ["0", "HW803 \(shared):8"])
  }

  @Test func `shards find what one check finds`() throws {
    try project.edit(code, "db.atomic", "db.later")
    try project.edit(shared, "booking, key: parcel_id", "booking")
    for shard in 1...2 { _ = try project.run("check designs --shard \(shard)/2 --output part\(shard).json") }
    let whole = try project.run("check designs --format concise").output
    #expect(try project.run("merge part1.json part2.json --format concise").output == whole && whole.contains("HW802"))
  }

  @Test func `a token has no citation, and needs no project`() throws {
    let token = try project.run("export designs/order.yaml --format token").output
    try project.edit(shared, "carrier.book(", "reference=")
    #expect(try project.run("export designs/order.yaml --format token").output == token)
    #expect(try Program.run(["replay", token.filter { !$0.isNewline }]).status == 0)
    _ = try project.run("run designs/order.yaml --save run.json")
    #expect(try !project.text("run.json").contains("ship.py"))
  }

  @Test(arguments: [
    ("app/ship.py:7", "HW019"), ("app/ship.py#L7", "HW019"), ("app/ship.py#", "HW019"), ("../other.py", "HW043"),
    ("/etc/hostname", "HW043"), (".git/config", "HW043"), ("dangling.py", "HW043"), ("app", "HW001"),
    ("huge.py", "HW005"),
  ])
  func `a citation that cannot be used is an error, and keeps the lock`(source: String, error: String) throws {
    try FileManager.default.createSymbolicLink(atPath: project.url("dangling.py").path, withDestinationPath: "../none")
    if source == "huge.py" { try project.write(source, String(repeating: "x = 1\n", count: 750_000)) }
    let before = try project.text(lock)
    try project.edit(shared, "source: app/ship.py#ship\n", "source: '\(source)'\n")
    #expect(try project.findings("lint designs --confirm") == ["2", "\(error) \(shared):8"])
    #expect(try project.text(lock) == before)
  }

  @Test func `a link to a design has the lock of its target`() throws {
    try project.write(
      "designs/own.yaml", "nodes: {web: {source: app/ship.py#label, do: [{effect: a}]}}\nexpect: {once: []}")
    _ = try project.run("lint designs --confirm")
    try FileManager.default.createSymbolicLink(
      atPath: project.url("link.yaml").path, withDestinationPath: "designs/own.yaml")
    try project.edit(code, "upper", "lower")
    #expect(try project.findings("lint link.yaml").contains("HW802 app/ship.py:1"))
    try project.write("designs/own.yml", "nodes: {web: {do: [{effect: a}]}}")
    _ = try project.run("lint designs/own.yml --confirm")
    #expect(try project.findings("lint designs/own.yaml").contains("HW802 app/ship.py:1"))
  }

  @Test func `steps that an alias puts under two citations are marked in the design`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: a, retry: 1}, {call: b}]}
        a: {source: app/ship.py#label, do: &steps [{effect: mail}]}
        b: {source: app/ship.py#ship, do: *steps}
      """
    try project.write("designs/both.yaml", design)
    #expect(try project.findings("lint designs/both.yaml").contains("HW202 designs/both.yaml:3"))
  }

  @Test func `a binary file is watched whole`() throws {
    try Data([0, 0xFF, 0xFE, 7]).write(to: project.url("model.bin"))
    try project.edit(shared, "source: app/ship.py#ship\n", "source: model.bin\n")
    #expect(try project.findings("lint designs --confirm") == ["0"])
    try Data([0, 0xFF, 0xFD, 7]).write(to: project.url("model.bin"))
    #expect(try project.findings("lint designs") == ["1", "HW802 model.bin:1"])
  }

  @Test(arguments: [("", "HW001"), ("[[package]]\n", "HW001"), ("headway.lock/2\n", "HW037")])
  func `a lock that is not ours is an error, and is not replaced`(text: String, error: String) throws {
    try project.write(lock, text)
    #expect(try project.findings("lint designs --confirm") == ["2", "\(error) \(shared):8"])
    #expect(try project.text(lock) == text)
  }

  @Test func `a lock keeps the places that one design replaces, and goes with the last citation`() throws {
    let before = try project.text(lock)
    try project.edit(
      "designs/order.yaml", "nodes:", "nodes:\n  shipper: {handlers: {parcels: [{effect: booking, key: id}]}}")
    #expect(try project.run("lint designs/order.yaml --confirm").status == 0 && project.text(lock) == before)
    try project.write(shared, "shared: true\nnodes: {shipper: {handlers: {parcels: [{effect: booking, key: id}]}}}")
    _ = try project.run("lint designs --confirm")
    #expect(!FileManager.default.fileExists(atPath: project.url(lock).path))
  }

  @Test(arguments: ["app/ship.py", "designs/common/shipping.lock", "designs/common/shipping.yaml"])
  func `a report replaces no file that was read`(path: String) throws {
    #expect(try project.run("lint designs --output \(path)").status == 64)
  }
}
