import Documents
import Lessons
import Reporting
import Text

/// The lessons with how far somebody is, in the order of the course.
enum CourseText {
  /// Only the next lesson has its summary: with all of them the list would not fit a screen.
  static func bytes(_ lessons: [Lesson], _ records: [LessonRecord], width: Int) -> [UInt8] {
    let next = lessons.first { Standing(in: $0, records) != .done }
    let numbers = lessons.map { $0.number.map(String.init) ?? "-" }
    let margin = max(2, numbers.map(\.count).max() ?? 0)
    let indent = margin + 8
    func paragraph(_ text: String, after head: String) -> [String] {
      wrapped(text, to: max(10, width - indent)).enumerated().map { ($0 == 0 ? head : "").padded(to: indent) + $1 }
    }
    var lines = zip(lessons, numbers).flatMap { lesson, number in
      let standing = Standing(in: lesson, records)
      let head = String(repeating: " ", count: margin - number.count) + "\(number)  "
      return paragraph(lesson.title, after: head + (standing == .new ? "" : standing.text))
        + (lesson.id == next?.id ? paragraph(lesson.summary, after: "") : [])
    }
    lines.append("")
    lines.append(next.map { "headway learn \($0.argument)" } ?? "You have done them all.")
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  static func json(_ lessons: [Lesson], _ records: [LessonRecord]) -> [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("schema", "headway.lessons/1")
      writer.list("lessons", lessons) { writer, lesson in
        let record = records.first { $0.id == lesson.id }
        writer.field("id", lesson.id)
        writer.field("title", lesson.title)
        writer.field("done", record?.isDone ?? false)
        writer.field("number", lesson.number)
        writer.field("summary", lesson.summary)
        writer.field("minutes", lesson.minutes)
        writer.field("steps", lesson.steps.count)
        writer.field("step", record.flatMap { LessonPlay(lesson, $0) }.map { $0.position + 1 } ?? 0)
      }
    }
    return writer.finish()
  }
}

extension Lesson {
  /// How `headway learn` names it.
  var argument: String { number.map(String.init) ?? id }
}

extension String {
  /// With blanks behind it, one at least.
  func padded(to width: Int) -> String { self + String(repeating: " ", count: max(1, width - count)) }
}
