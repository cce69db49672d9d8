import Foundation
import Testing

/// Method: the challenge `charge-once` of the course, and a team's copy of its folder with another design.
@Suite struct LessonProgressTests {
  private static let team = "team/charge-once"
  private static let copy = "headway/lessons/charge-once/charge-once.yaml"
  private let home: Folder

  init() throws {
    home = try Folder()
    for name in ["lesson.yaml", "charge-once.yaml", "solved.yaml"] {
      let text = try String(contentsOfFile: "\(Program.root)/Tutorials/charge-once/\(name)", encoding: .utf8)
      try home.write("\(Self.team)/\(name)", text.replacing("retry: 2", with: "retry: 1"))
    }
  }

  @discardableResult private func learn(_ arguments: String..., typing input: String = "") throws -> String {
    try Program.run(["learn"] + arguments, in: home.url, environment: ["XDG_STATE_HOME": home.url.path], input: input)
      .output
  }

  /// - Returns: the path of the learner's design.
  @discardableResult private func solve(_ lesson: String) throws -> String {
    let path = String(try #require(try learn(lesson).firstMatch(of: /headway\/lessons\/\S+yaml/)).0)
    try home.write(path, home.text(path).replacing("effect: charge", with: "effect: charge, key: order_id"))
    #expect(try learn(lesson, typing: "edit\n").contains("Solved with 1 edit"))
    return path
  }

  @Test func `lessons of one name keep their own scores and designs`() throws {
    try solve("charge-once")
    #expect(try learn(Self.team, typing: "edit\n").contains("Not yet"))
    #expect(try solve(Self.team) != Self.copy)
    try FileManager.default.moveItem(atPath: home.url.path + "/team", toPath: home.url.path + "/moved")
    #expect(try learn("moved/charge-once", typing: "edit\n").contains("Solved"))
    try learn("moved/charge-once", "--reset")
    #expect(try learn("moved/charge-once", typing: "edit\n").contains("Not yet"))
    #expect(try learn("--list").contains("yours 1") && learn("charge-once", typing: "edit\n").contains("Solved"))
  }

  /// Method: the team's progress is rewritten as release 0.5.0 kept it, under the bare name and without a source.
  @Test(arguments: [true, false]) func `older progress goes to the lesson that it fits`(isCourseFirst: Bool) throws {
    let path = try solve(Self.team)
    try home.write(Self.copy, home.text(path))
    try FileManager.default.removeItem(at: home.url.appendingPathComponent(path).deletingLastPathComponent())
    let progress = try home.text("headway/learn.json")
    try home.write("headway/learn.json", progress.replacing(/@\w+",\s*"source": "[^"]*"/, with: "\""))
    if isCourseFirst { #expect(try learn("charge-once", typing: "edit\n").contains("Not yet")) }
    #expect(try learn(Self.team, typing: "edit\n").contains("Solved"))
  }

  @Test func `no backup is lost`() throws {
    try learn("charge-once")
    for mark in ["# first\n", "# second\n"] {
      try home.write(Self.copy, home.text(Self.copy) + mark)
      try learn("charge-once", "--fresh", typing: "solution\n")
      try learn("charge-once", "--fresh")
    }
    #expect(try home.text(Self.copy + ".before").hasSuffix("# second\n"))
    #expect(try home.text(Self.copy + ".before-2").hasSuffix("# first\n"))
  }

  @Test func `a printed solution earns no score, even in a lab that is open`() throws {
    let lab = try PseudoTerminal(
      ["learn", "charge-once"], in: home.url, columns: 160, rows: 48, environment: ["XDG_STATE_HOME": home.url.path])
    try lab.wait(for: "Not yet")
    let solution = try learn("charge-once", "--solution")
    try home.write(Self.copy, String(solution[try #require(solution.firstRange(of: "name:")).lowerBound...]))
    try lab.wait(for: "You have seen the")
    #expect(try !learn("--list").contains("yours"))
  }

  @Test func `a design may end in yml, and the list has the positions of lessons`() throws {
    let lesson = "\(Self.team)/lesson.yaml"
    try home.write("\(Self.team)/other.yml", home.text("\(Self.team)/charge-once.yaml"))
    try home.write(lesson, home.text(lesson).replacing("charge-once.yaml", with: "other.yml"))
    #expect(try learn(Self.team).contains("other.yml"))
    #expect(try learn("--list").contains("\n2.4       topics-order-poison"))
  }
}
