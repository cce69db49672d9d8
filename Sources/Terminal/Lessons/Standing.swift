/// A learner's progress in a lesson.
public enum Standing: Equatable, Sendable {
  case new, done
  case step(Int, of: Int)

  public init(in lesson: Lesson, _ records: [LessonRecord]) {
    let record = records.first { $0.id == lesson.id }
    let play = record.flatMap { LessonPlay(lesson, $0) }
    self = record?.isDone == true ? .done : play.map { .step($0.position + 1, of: lesson.steps.count) } ?? .new
  }

  /// Empty for a lesson that is not begun.
  public var text: String {
    switch self {
    case .new: ""
    case .done: "done"
    case .step(_, 1): "open"
    case .step(let number, let count): "\(number)/\(count)"
    }
  }
}
