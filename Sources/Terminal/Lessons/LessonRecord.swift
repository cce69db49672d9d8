import LabEngine
public import Tracing

/// How far somebody has come in a lesson, as it is kept while nobody looks.
public struct LessonRecord: Equatable, Sendable {
  public var id: String
  /// As `Lesson.source`; nil up to version 0.5.0.
  public var source: String?
  /// Of the text that it is about: 0 once the lesson is reset.
  public var contentHash: UInt64
  /// Of the lesson's design and of what the step asks, by which the place is found in another text. Version 0.1.0 kept
  /// neither.
  public var designHash: UInt64?
  public var goalHash: UInt64?
  public var position: Int
  /// Of the lesson, for lists.
  public var steps: Int
  public var stage: LessonPlay.Stage
  public var hints: Int
  public var start: LabPoint
  /// Stays true, whatever becomes of the lesson and however often it is begun anew.
  public var isDone: Bool

  /// Of a challenge. It stays too, unless the challenge changes.
  public var bestScore: Int?
  public var hasSeenSolution = false
  public init(
    id: String, contentHash: UInt64, position: Int, steps: Int, stage: LessonPlay.Stage, hints: Int, start: LabPoint,
    isDone: Bool
  ) {
    (self.id, self.contentHash, self.position, self.steps) = (id, contentHash, position, steps)
    (self.stage, self.hints, self.start, self.isDone) = (stage, hints, start, isDone)
  }
}

extension LessonPlay {
  /// - Parameter older: what was kept of this lesson until now.
  public func record(after older: LessonRecord?) -> LessonRecord {
    var record = LessonRecord(
      id: lesson.id, contentHash: lesson.contentHash, position: position, steps: lesson.steps.count, stage: stage,
      hints: hints, start: start, isDone: isDone || older?.isDone ?? false)
    (record.designHash, record.goalHash) = (lesson.designHash, step.goalHash)
    record.bestScore = [bestScore, older.flatMap(lesson.bestScore)].compactMap(\.self).min()
    record.source = lesson.source
    record.hasSeenSolution = hasSeenSolution
    return record
  }

  /// Goes on where somebody was, also in a lesson that was reworded or has further steps; nil where that place is gone.
  public init?(_ lesson: Lesson, _ record: LessonRecord) {
    guard let position = lesson.position(of: record), lesson.steps.indices.contains(position) else { return nil }
    let step = lesson.steps[position]
    // What was reached or answered counts only while the step asks the same.
    var stage = record.goalHash ?? step.goalHash == step.goalHash ? record.stage : .open
    if stage == .open, step.goal == nil, step.challenge == nil { stage = .asked }
    // The question is about a counterexample, which is not stored.
    if stage == .asked, step.search != nil, step.goal != nil { stage = .open }
    if stage == .asked, step.question == nil { stage = .done }
    self.init(lesson, position: position, stage: stage, hints: min(record.hints, step.hints.count), start: record.start)
    bestScore = lesson.bestScore(in: record)
    hasSeenSolution = record.hasSeenSolution
  }
}

extension Lesson {
  /// Nil for a score of another version of the challenge.
  public func bestScore(in record: LessonRecord) -> Int? {
    record.designHash == designHash && record.goalHash == steps[0].goalHash ? record.bestScore : nil
  }

  /// True if this lesson can take a record over without losing its place or its score.
  public func continues(_ record: LessonRecord) -> Bool {
    let isReset = record.contentHash == 0 && record.designHash ?? designHash == designHash
    return (isReset || position(of: record) != nil) && bestScore(in: record) == record.bestScore
  }

  fileprivate func position(of record: LessonRecord) -> Int? {
    if record.contentHash == contentHash { return record.position }
    // The learner works on a copy of the design, of which the goals of another design say nothing.
    guard record.contentHash != 0, record.designHash.map({ $0 == designHash }) ?? !isAboutOwn else { return nil }
    let same = steps.indices.filter { steps[$0].goalHash == record.goalHash }
    // Added steps move the others back, so the later of two equally near steps is meant.
    let candidates = steps.count > record.steps ? Array(same.reversed()) : same
    let nearest = candidates.min { abs($0 - record.position) < abs($1 - record.position) }
    return nearest ?? (record.steps == steps.count ? record.position : nil)
  }
}
