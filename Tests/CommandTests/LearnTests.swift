import Foundation
import Testing

/// `headway learn` as a process of its own: the course, a lesson as lines of text, and what is kept of it.
@Suite struct LearnTests {
  private let home: Folder
  private let learn: Course

  init() throws {
    home = try Folder()
    learn = try Course(in: home)
  }

  @Test func `a lesson is done in words, left in the middle and gone on with`() throws {
    let crash = ["go start", "until times(charge) = 1", "fault {crash: pay, restart: 1s}", "back 2"]
    let first = try learn("1", "--plain", typing: ["hint", "nonsense", "go end", "on"] + crash)
    #expect(first.status == 0, "\(first.messages)")
    #expect(first.output.contains("`next`"), "a key is told as the word that does the same")
    #expect(first.output.contains("there is no move `nonsense`"))
    #expect(first.output.contains("Done. There it is."))
    let place = try #require(first.output.split(separator: "\n").last)
    #expect(place.hasPrefix("step ") && place.hasSuffix("on crash-pay"))

    #expect(try learn().output.contains("2/2"))
    let second = try learn("twice", "--plain", typing: ["step", "back", "go end", "answer 3", "answer 2"])
    #expect(second.output.contains("Step 2 of 2"))
    #expect(second.output.contains("\(place)\n"), "the same branch and step")
    #expect(second.output.contains("No. Look again"))
    #expect(second.output.contains("A retry without a key is a second order."))
    #expect(try learn("--list", "--format", "json").output.contains("\"done\": true"))
  }

  @Test func `every view can be read`() throws {
    let views = ["compare", "why", "check", "time", "coupling"]
    let output = try learn("1", "--plain", typing: ["step 3"] + views.map { "show \($0)" }).output
    for text in ["web", "nothing is broken at this step", "no check has finished yet", "needs up"] {
      #expect(output.contains(text), "\(text) is not in\n\(output)")
    }
  }

  @Test func `hints, solutions and a new beginning need no screen`() throws {
    #expect(try learn("1", "--hint").output == "`>` and `c`\n")
    #expect(try learn("1", "--hint").output == "b\n")
    #expect(try learn("1", "--solution").output.contains("until times(charge) = 1"))
    #expect(try learn("1", "--reset").status == 0)
    #expect(try learn("1", "--hint").output == "`>` and `c`\n")
  }

  @Test func `a question is answered by its number, and a near miss is explained`() throws {
    let choices = "choices: [{wrong: 1 time, because: The reply was lost.}, {right: 2 times}]\n    value:"
    try home.write("Tutorials/01-twice/lesson.yaml", Course.lesson.replacing("value:", with: choices))
    let miss = ["fault {crash: web}", "go end", "again", "fault {crash: pay, restart: 1s}", "go end"]
    let output = try learn("1", "--plain", typing: ["solution", "on"] + miss + ["3", "1", "2"]).output
    for text in ["Not yet: this run shows no `DUP`", "  2  2 times", "1 to 2", "No. The reply was lost.", "Right."] {
      #expect(output.contains(text), "\(text) is not in\n\(output)")
    }
  }

  @Test(arguments: [40, 80]) func `the course fits the terminal`(columns: Int) throws {
    let terminal = try PseudoTerminal(["learn"], in: home.url, columns: columns, rows: 24)
    #expect(try terminal.waitForExit() == 0 && terminal.text.contains("headway learn see-the-graph"))
    #expect(terminal.text.contains("challenge: par 3 faults"))
    #expect(terminal.text.split(whereSeparator: \.isNewline).allSatisfy { $0.count <= columns })
  }

  @Test func `a solution can be watched`() throws {
    let output = try learn("1", "--plain", typing: ["solution", "on", "solution"]).output
    #expect(output.contains("fault {crash: pay, restart: 1s}"))
    #expect(output.contains("answer 2"))
    #expect(try learn().output.contains("done"))
  }

  @Test(arguments: ["--plain", "--reset", "--hint", "--list"])
  func `a damaged record of progress is put aside, and said`(_ option: String) throws {
    for (damaged, aside) in [("{\"lessons\": [", "learn.json.damaged"), ("", "learn.json.damaged-2")] {
      try home.write("state/headway/learn.json", damaged)
      let program = try learn("1", option, typing: ["quit"])
      #expect(program.status == 0 && (program.output + program.messages).contains(aside), "\(program.messages)")
      #expect(try home.text("state/headway/\(aside)") == damaged)
    }
  }

  @Test func `progress of a later version is left alone`() throws {
    let later = "{\"schema\": \"headway.learn/2\"}"
    try home.write("state/headway/learn.json", later)
    let program = try learn("1", "--plain", typing: ["go end"])
    #expect(program.status == 0 && program.output.contains("from a later version"))
    #expect(try home.text("state/headway/learn.json") == later)
  }

  @Test func `progress outlives new words and new fields, and a reset needs no readable lesson`() throws {
    _ = try learn("1", "--plain", typing: ["go end", "on"])
    let (progress, lesson) = ("state/headway/learn.json", "Tutorials/01-twice/lesson.yaml")
    #expect(try home.text(progress).contains("\"engine\""))
    try home.write(progress, home.text(progress).replacing("{", with: "{\"later\": 1,"))
    try home.write(lesson, Course.lesson.replacing("dies", with: "crashes"))
    #expect(try learn("1", "--plain").output.contains("Step 2 of 2"))
    try home.write(lesson, "[")
    #expect(try learn("1", "--reset").status == 0)
    try home.write(lesson, Course.lesson)
    #expect(try learn("1", "--plain").output.contains("Step 1 of 2"))
  }

  @Test func `a lesson that cannot be kept is taught all the same`() throws {
    try home.write("state", "a file, and no folder")
    let program = try learn("1", "--plain", typing: ["go end"])
    #expect(program.status == 0, "\(program.messages)")
    #expect(program.output.contains("Note: this lesson is not being saved"))
    #expect(program.output.contains("Done. There it is."))
  }

  @Test func `what a learner made of the design stays beside the new one`() throws {
    _ = try learn("1", "--plain", typing: ["quit"])
    let copy = "state/headway/lessons/twice/shop.yaml"
    try home.write(copy, try home.text(copy) + "# mine\n")
    _ = try learn("1", "--plain", "--fresh", typing: ["quit"])
    #expect(try !home.text(copy).contains("# mine"))
    #expect(try home.text(copy + ".before").contains("# mine"))
  }

  @Test func `a draft is a lesson that works`() throws {
    #expect(try learn("--new", "Keys, please!").status == 0)
    #expect(try learn("--check", "keys-please").status == 0)
    #expect(try learn("--new", "Keys, please!").status == 2, "nothing is written over")
  }

  @Test(arguments: [
    (["nothing"], "there is no lesson `nothing`"), (["--hint"], "`--hint` needs a lesson"),
    (["1", "--hint", "--reset"], "cannot be combined"), (["twic"], "did you mean `twice`?"),
  ])
  func `wrong words get an answer`(_ arguments: [String], _ message: String) throws {
    let program = try Program.run(
      ["learn"] + arguments, in: home.url,
      environment: ["HEADWAY_LIBRARY": home.url.appendingPathComponent("Graphs").path])
    #expect(program.status == 64)
    #expect(program.messages.contains(message), "\(program.messages)")
  }
}

/// A library with one lesson of two steps beside it.
struct Course {
  private let home: Folder

  init(in home: Folder) throws {
    self.home = home
    try home.write("Graphs/none.yaml", "nodes: {a: {}}\n")
    try home.write("Tutorials/01-twice/shop.yaml", Self.design)
    try home.write("Tutorials/01-twice/lesson.yaml", Self.lesson)
  }

  private static let design = """
    name: shop
    nodes:
      web: {kind: client, do: [{call: pay, retry: 1}]}
      pay: {do: [{effect: charge}]}
    """

  static let lesson = """
    title: Twice
    summary: A charge too many.
    design: shop.yaml
    steps:
      - say: Look for the charge.
        task: Go to the charge.
        goal: times(charge) = 1
        hints: ["<nextNotable> and <crash>", b, c]
        solution: [until: times(charge) = 1]
        done: There it is.
      - say: What if `pay` dies now?
        task: Crash `pay`, and go to the end.
        goal: seen(DUP, charge) >= 1 and ended
        ask: How often was the card charged?
        value: times(charge)
        hints: [a, b, c]
        solution: [fault: {crash: pay, restart: 1s}, go: end]
        done: Twice.
    aha: A retry without a key is a second order.
    """

  func callAsFunction(_ arguments: String..., typing lines: [String] = []) throws -> Program {
    try Program.run(
      ["learn"] + arguments, in: home.url,
      environment: [
        "HEADWAY_LIBRARY": home.url.appendingPathComponent("Graphs").path,
        "XDG_STATE_HOME": home.url.appendingPathComponent("state").path,
      ], input: lines.map { $0 + "\n" }.joined())
  }
}
