import LabEngine
import Stepping
import Testing
import Tracing

@testable import Lessons

/// A lesson of two steps, played in several ways.
@Suite struct LessonPlayTests {
  private func begin() throws -> (play: LessonPlay, practice: Practice) {
    let lesson = try #require(LessonReaderTests.read(LessonReaderTests.lesson).lesson)
    var (play, practice) = try #require(LessonPlay.begin(lesson, RunOptions()))
    try play.beginStep(in: &practice)
    return (play, practice)
  }

  private func does(_ text: String, _ play: inout LessonPlay, _ practice: inout Practice) throws -> LessonPlay.Turn? {
    try play.carryOut(try Move(text), in: &practice)
    return play.look(at: &practice)
  }

  @Test(arguments: [
    ("gets the answer from shop and has the answer of", "web gets the answer from shop and has the answer of shop"),
    ("receives the reply", "web gets the reply from shop and receives the reply of shop"),
    ("jobs/front gets the message", "jobs/broker gets the message from shop"),
  ])
  func `an action is chosen by its words of today or of the first release`(written: String, chosen: String) throws {
    let text = "nodes:\n  web: {kind: client, do: [{call: shop}]}\n  shop: {do: [{send: jobs}]}\n"
    var play = try begin().play
    var practice = try #require(Practice(Lab.load(Array(text.utf8), file: "a.yaml")))
    while !practice.session.isOver, (try? play.carryOut(Move("choose \(written)"), in: &practice)) == nil {
      practice.session.go(to: practice.session.moment.step + 1)
    }
    #expect(practice.session.history.branches.last?.summary == chosen)
  }

  @Test func `every way to the goal counts, and nothing counts twice`() throws {
    var (play, practice) = try begin()
    #expect(play.look(at: &practice) == nil)
    #expect(try does("step", &play, &practice) == nil)
    let goesOnTooEarly = play.goOn()
    #expect(!goesOnTooEarly)
    #expect(try does("go end", &play, &practice) == .reached)
    #expect(try does("go start", &play, &practice) == nil)
    let goesOn = play.goOn()
    #expect(goesOn && play.position == 1)
  }

  @Test func `a dead end leads back and keeps the try`() throws {
    var (play, practice) = try begin()
    try play.solve(in: &practice)
    _ = play.goOn()
    try play.beginStep(in: &practice)
    let start = practice.session.point
    #expect(try does("fault {crash: mailer, restart: 1s}", &play, &practice) == nil)
    #expect(try does("go end", &play, &practice) == .deadEnd("Nothing died."))
    #expect(practice.session.point == start)
    #expect(practice.session.history.branches.count == 2)
  }

  @Test func `a question comes after the goal, and is answered in words or figures`() throws {
    var (play, practice) = try begin()
    try play.solve(in: &practice)
    _ = play.goOn()
    try play.beginStep(in: &practice)
    let isTooEarly = play.answer("2", in: practice) != .right
    #expect(isTooEarly, "nothing is asked yet")
    _ = try does("fault {crash: pay, restart: 1s}", &play, &practice)
    #expect(try does("go end", &play, &practice) == .reached)
    #expect(play.stage == .asked)
    let answers = ["1", " 2 "].map { play.answer($0, in: practice) }
    #expect(answers == [.wrong(nil), .right])
    #expect(play.isDone)
  }

  /// Its branches have the numbers of the old session's, and are others: whoever shows them has to know.
  @Test func `the same design anew is another session`() throws {
    var (play, practice) = try begin()
    _ = try does("fault {crash: mailer}", &play, &practice)
    let text = practice.design.text
    try play.carryOut(try Move("design shop.yaml"), in: &practice)
    #expect(practice.design.text == text && practice.replacements == 1)
    #expect(practice.session.history.branches.count == 1)
  }

  @Test func `a record goes on where it was`() throws {
    var (play, practice) = try begin()
    _ = play.hint()
    _ = try does("go end", &play, &practice)
    let record = play.record(after: nil)
    let again = try #require(LessonPlay(play.lesson, record))
    #expect((again.position, again.stage, again.hints) == (0, .done, 1))
  }

  @Test func `words and their order do not decide an answer`() throws {
    let question = LessonStep.Question(text: "", answer: .words(["web by rpc", "nobody"]))
    let practice = try #require(Practice(Sample.shop))
    for right in ["rpc, web", "Web (RPC)", "the web and rpc", "Nobody!"] {
      #expect(question.accepts(right, in: practice), "\(right)")
    }
    for wrong in ["", "web", "rpc web shop"] { #expect(!question.accepts(wrong, in: practice), "\(wrong)") }
  }
}
