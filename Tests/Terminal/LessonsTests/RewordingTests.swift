import LabEngine
import Testing
import Tracing

@testable import Lessons

/// Method: somebody has done the second step of a lesson, and comes back to another edition of it.
@Suite struct RewordingTests {
  private func lesson(_ words: String, goals: [Int] = [1, 2], design: String = Sample.text) throws -> Lesson {
    let steps = goals.map { "\n- {say: \(words), task: \(words), done: \(words), goal: times(charge) = \($0)}" }
    let text = "title: t\nsummary: s\naha: a\ndesign: shop.yaml\nsteps:" + steps.joined()
    let file = Lesson.File(name: "shop.yaml", bytes: Array(design.utf8))
    return try #require(Lesson.read(Array(text.utf8), folder: "twice", designs: [file]).lesson)
  }

  private func place(in edition: Lesson, change: (inout LessonRecord) -> Void = { _ in }) throws -> String? {
    let play = LessonPlay(try lesson("old"), position: 1, stage: .done, start: LabPoint(branch: 0, step: 0))
    var record = play.record(after: nil)
    change(&record)
    return LessonPlay(edition, record).map { "\($0.position) \($0.stage)" }
  }

  @Test func `new words and new steps keep the place`() throws {
    #expect(try place(in: lesson("new", design: "# A remark.\nsummary: New.\n" + Sample.text)) == "1 done")
    #expect(try place(in: lesson("new", goals: [0, 1, 2])) == "2 done")
    #expect(try place(in: lesson("new")) { ($0.designHash, $0.goalHash) = (nil, nil) } == "1 done")
  }

  @Test func `another goal is not reached yet`() throws {
    #expect(try place(in: lesson("old", goals: [1, 3])) == "1 open")
  }

  @Test func `another design, other steps and a reset begin anew`() throws {
    #expect(try place(in: lesson("old", design: Sample.text.replacing("mailer", with: "post"))) == nil)
    #expect(try place(in: lesson("old", goals: [3, 4, 5])) == nil)
    #expect(try place(in: lesson("old")) { $0.contentHash = 0 } == nil)
  }
}
