import LabEngine
import LabUI
import Lessons
import Reporting

/// A lesson and its session, on which something is done beside the screen.
struct LessonCopy: Sendable {
  private(set) var play: LessonPlay
  private(set) var practice: Practice
  /// What there is to tell of it.
  private(set) var news: AppEvent
  /// The one that the step began with, where it is to begin again.
  let design: LoadedGraph?
  /// For reports that are read on this screen.
  let style: TextStyle

  mutating func carryOut(_ wish: LessonWish, _ work: LabJob) throws(LessonMistake) {
    let (crew, pace) = (Workers.all, { @Sendable in work.pace() })
    switch wish {
    case .goOn:
      guard play.goOn() else { return }
      try play.beginStep(in: &practice, crew: crew, pace: pace)
      news = .lesson(play, .step)
    case .again:
      try play.beginAgain(in: &practice, with: design, crew: crew, pace: pace)
      news = .lesson(play, .step)
    case .solution:
      try play.solve(in: &practice, crew: crew, pace: pace)
      let answer = play.step.question.map { question in
        question.choices.first { $0.objection == nil }?.text ?? question.told(in: practice)
      }
      news = .lesson(play, play.stage == .done ? .solved(answer: answer) : .trouble(Self.misfit))
    case .apply:
      try play.carryOut(.apply, in: &practice)
      news = .lesson(play, .edited)
    case .search:
      try play.carryOut(.bench, in: &practice, crew: crew, pace: pace)
      _ = play.look(at: &practice)
      play.showCounterexample(in: &practice)
      news = .lesson(play, .reached)
      // A search that passes has no run to show.
      guard practice.bench != nil else { return }
      let text = practice.bench.map { BenchText.bytes(of: BenchOutcome($0), style: style) } ?? []
      news = .searched(
        String(decoding: text, as: UTF8.self).split(separator: "\n", omittingEmptySubsequences: false)
          .map(String.init))
    case .hint, .answer, .choose, .nextLesson: preconditionFailure("this is done at once")
    }
  }

  private static let misfit = "The solution does not fit your design. Restart this step, then play it."
}
