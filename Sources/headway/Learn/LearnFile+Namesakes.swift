import Documents
import Lessons
import Primitives

/// Keeps the progress of lessons with one name apart. The lesson of the course, or else the first one that is opened,
/// has the name as its id. The others have `NAME@HASH`.
extension LearnFile {
  /// The lesson with the id under which its progress and its design are kept.
  func place(_ lesson: Lesson) -> Lesson {
    let namesakes = records(named: lesson.id)
    let holder = namesakes.first { $0.id == lesson.id }
    guard lesson.source != Lesson.course else {
      if let holder, holder.source != Lesson.course, holder.source != nil || !lesson.continues(holder) {
        setAside(holder)
      }
      return lesson
    }
    var placed = lesson
    let isReserved = LessonFolder.isNameInCourse(lesson.id)
    let unique = Self.id(lesson.id, qualifiedBy: lesson.source)
    if let own = namesakes.first(where: { $0.source == lesson.source }) {
      placed.id = own.id
    } else if let left = namesakes.first(where: { $0.hasNoKnownFolder && lesson.continues($0) }) {
      placed.id = left.id == lesson.id && isReserved ? unique : left.id
      if placed.id != left.id { try? copy(left, to: placed.id) }
    } else if isReserved || holder != nil {
      placed.id = unique
    }
    return placed
  }

  /// The id of the progress of a lesson that may be unreadable; nil if it has none of its own.
  func id(ofLesson name: String, from source: String) -> String? {
    let namesakes = records(named: name)
    let mayOwnName = source == Lesson.course || !LessonFolder.isNameInCourse(name)
    return
      (namesakes.first { $0.source == source } ?? namesakes.first { mayOwnName && $0.id == name && $0.source == nil })?
      .id
  }

  private func records(named name: String) -> [LessonRecord] {
    records().filter { $0.id == name || $0.id.hasPrefix(name + "@") }
  }

  private static func id(_ name: String, qualifiedBy text: String) -> String {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(name: text)
    return "\(name)@\(hexadecimal(fingerprinter.value).prefix(8))"
  }

  /// Frees a name for the course. A record without a source also stays, since it may be of the course's earlier text.
  private func setAside(_ record: LessonRecord) {
    let id = Self.id(record.id, qualifiedBy: record.source ?? String(record.contentHash))
    // Where this cannot be written, the lesson cannot either, and says so.
    guard (try? copy(record, to: id)) != nil, record.source != nil else { return }
    _ = try? update(record.id) { _ in nil }
  }

  private func copy(_ record: LessonRecord, to id: String) throws {
    guard self.record(of: id) == nil else { return }
    let old = "\(folder)/lessons/\(record.id)"
    let new = "\(folder)/lessons/\(id)"
    for name in (try? GraphPaths.entries(of: old)) ?? [] {
      guard let bytes = try? InputFile.read("\(old)/\(name)", limit: GraphInput.sizeLimit) else { continue }
      try OutputFile.makeFolder(new)
      _ = try OutputFile("\(new)/\(name)").create(bytes)
    }
    var copy = record
    copy.id = id
    try update(id) { _ in copy }
  }
}

extension LessonRecord {
  /// True for a record of an earlier release, and for one whose lesson has moved.
  fileprivate var hasNoKnownFolder: Bool { source.map { $0 != Lesson.course && !GraphPaths.exists($0) } ?? true }
}
