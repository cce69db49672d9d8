import Foundation
import LabTesting
import Testing

/// Method: a design is saved from outside while the real lab is open. Each version renames a node, to be seen.
@Suite struct SessionPruningTests {
  private let folder: Folder

  init() throws { folder = try Folder() }

  private func save(_ version: Int, in place: String = "a") throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 1}, {call: v\(version)x}]}
        pay: {do: [{effect: charge}]}
        v\(version)x: {do: [{compute: sum}]}
      expect: {once: [charge]}
      scenarios: {slow: {faults: [{pause: pay, at: 0s, for: 5ms}]}}

      """
    try folder.write("\(place)/shop.yaml", text)
  }

  private func open(_ options: [String] = [], in place: String = "a") throws -> PseudoTerminal {
    let lab = try PseudoTerminal(
      ["lab", "\(place)/shop.yaml"] + options, in: folder.url, columns: 160, rows: 48,
      environment: ["XDG_STATE_HOME": folder.url.path])
    try lab.wait(for: "v0x")
    try lab.settleWholly()
    return lab
  }

  @Test(
    arguments: Sweep.table([
      ([], "1g", 4), (["--scenario", "slow"], "1g", 4), ([], "1gb", 7), (["--step", "0", "--focus", "pay"], "fc", 7),
      (["--fault", "{crash: pay, after: work}"], "1g", 7),
      (["--scenario", "slow", "--fault", "{crash: pay, after: work}"], "1g", 7),
    ]))
  func `only sessions without work are removed`(options: [String], keys: String, left: Int) throws {
    try save(0)
    let lab = try open(options)
    lab.type(keys)
    try lab.settleWholly()
    for version in 1...6 {
      try save(version)
      try lab.wait(for: "v\(version)x")
    }
    let files = try FileManager.default.contentsOfDirectory(atPath: folder.url.path + "/headway/sessions")
    #expect(files.count { $0.hasSuffix(".json") } == left)
  }

  @Test func `an equal file has its own session, and a moved one keeps it`() throws {
    try save(0)
    try save(0, in: "b")
    let first = try open()
    first.type("1gbq")
    #expect(try first.waitForExit() == 0)
    let second = try open(in: "b")
    second.expect("1. pay performs charge", not: "back at step")
    second.type("q")
    #expect(try second.waitForExit() == 0)
    try FileManager.default.moveItem(atPath: folder.url.path + "/a", toPath: folder.url.path + "/c")
    try open(in: "c").expect("back at step 0")
  }

  @Test func `the lab follows its file into a new folder`() throws {
    try save(0)
    let lab = try open()
    try FileManager.default.removeItem(atPath: folder.url.path + "/a")
    try lab.wait(for: "no such file")
    for version in 1...2 {
      try lab.settleWholly()
      try save(version)
      try lab.wait(for: "v\(version)x")
    }
  }
}
