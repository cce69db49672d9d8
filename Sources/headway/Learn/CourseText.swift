import Documents
import Lessons
import Reporting
import Text

/// The lessons with how far somebody is, in the order of the course.
enum CourseText {
  typealias Part = (title: String, lessons: [(position: String, lesson: Lesson)])

  /// Only the next lesson has its summary.
  static func bytes(_ parts: [Part], _ records: [LessonRecord], width: Int) -> [UInt8] {
    let all = parts.flatMap(\.lessons).map(\.lesson)
    let nameWidth = (all.map(\.id.count).max() ?? 0) + 2
    var lines: [String] = []
    for (title, lessons) in parts {
      lines.append("\(title), \(lessons.reduce(0) { $0 + $1.lesson.minutes }) min")
      for (position, lesson) in lessons {
        let standing = Standing(in: lesson, records)
        let name = position.padded(to: 5) + standing.text.padded(to: 5) + lesson.id
        let head = name.padded(to: 10 + nameWidth) + (lesson.minutes < 10 ? " " : "") + "\(lesson.minutes) min  "
        let alone = head.count - 2 <= width ? String(head.dropLast(2)) : name
        let indent = head.count + 30 <= width ? head.count : 11
        let rest = wrapped(topic(of: lesson, records), to: max(10, width - indent))
        lines.append(indent == head.count ? head + (rest.first ?? "") : alone)
        lines += rest.dropFirst(indent == head.count ? 1 : 0).map { "".padded(to: indent) + $0 }
      }
      lines.append("")
    }
    let next = all.first { Standing(in: $0, records) != .done }
    lines +=
      next.map { wrapped("Next: \($0.summary)", to: width) + ["headway learn \($0.id)"] } ?? ["You have done them all."]
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  /// The name already says what stands before the colon of a title.
  private static func topic(of lesson: Lesson, _ records: [LessonRecord]) -> String {
    guard let challenge = lesson.challenge else {
      return String(lesson.title.split(separator: ": ", maxSplits: 1).last ?? "")
    }
    let score = records.first { $0.id == lesson.id }.flatMap(lesson.bestScore)
    return "challenge: par \(challenge.words(for: challenge.par))" + (score.map { ", yours \($0)" } ?? "")
  }

  static func json(_ parts: [Part], _ records: [LessonRecord]) -> [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("schema", "headway.lessons/1")
      writer.list("lessons", parts.flatMap { part in part.lessons.map { (part.title, $0) } }) { writer, entry in
        let (part, (position, lesson)) = entry
        let record = records.first { $0.id == lesson.id }
        writer.field("id", lesson.id)
        writer.field("title", lesson.title)
        writer.field("done", record?.isDone ?? false)
        writer.field("number", lesson.number)
        writer.field("position", position)
        writer.field("summary", lesson.summary)
        writer.field("minutes", lesson.minutes)
        writer.field("steps", lesson.steps.count)
        writer.field("step", record.flatMap { LessonPlay(lesson, $0) }.map { $0.position + 1 } ?? 0)
        writer.field("part", part)
        guard let challenge = lesson.challenge else { return }
        writer.field("counts", challenge.unit.rawValue)
        writer.field("par", challenge.par)
        writer.field("budget", challenge.budget)
        writer.field("score", record.flatMap(lesson.bestScore))
      }
    }
    return writer.finish()
  }
}

extension String {
  /// With blanks behind it, one at least.
  func padded(to width: Int) -> String { self + String(repeating: " ", count: max(1, width - count)) }
}
