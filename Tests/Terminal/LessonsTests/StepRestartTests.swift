import LabEngine
import Stepping
import Testing

@testable import Lessons

@Suite struct StepRestartTests {
  /// Method: the learner has changed the design and gone on in it; the step begins again with the design that it had,
  /// at its start, and its dead ends lead back to there.
  @Test func `a step begins again with the design that it had`() throws {
    let lesson = try #require(LessonReaderTests.read(LessonReaderTests.lesson).lesson)
    var (play, practice) = try #require(LessonPlay.begin(lesson, RunOptions()))
    try play.beginStep(in: &practice)
    let design = practice.design
    let changed = Lab.load(Array((design.text + "\n# changed\n").utf8), file: design.file)
    practice = try #require(Practice(changed))
    practice.session.go(to: 5)
    play.start = practice.session.point
    _ = play.hint()
    try play.beginAgain(in: &practice, with: design)
    #expect(practice.design.text == design.text)
    #expect(practice.session.moment.step == 0 && play.start == practice.session.point)
    #expect(play.stage == .open)
  }
}
