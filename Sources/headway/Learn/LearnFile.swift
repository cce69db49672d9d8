import Documents
import Glibc
import LabEngine
import Lessons
import Reporting
import Tracing

/// How far somebody has come in all lessons: `learn.json` in headway's state folder.
///
/// Several programs may teach at once: each change reads the file anew under a lock, and touches one lesson alone. A
/// file that cannot be read is put aside, and never written over.
struct LearnFile {
  private static let schema = "headway.learn/1"
  private static let sizeLimit = 1 << 20

  let folder: String
  var path: String { "\(folder)/learn.json" }

  /// Nil where no home is known: then nothing can be kept.
  init?(_ directories: BaseDirectories = .current) {
    guard let state = directories.state else { return nil }
    folder = state
  }

  /// None where the file cannot be read; `setAsideIfDamaged` says why.
  func records() -> [LessonRecord] { (try? read()) ?? [] }

  func record(of id: String) -> LessonRecord? { records().first { $0.id == id } }

  /// Moves a file that cannot be read out of the way.
  ///
  /// - Returns: what to tell the learner; nil where all is well.
  func setAsideIfDamaged() -> String? {
    guard (try? read()) == nil else { return nil }
    do throws(CommandFailure) { return try locked(readOrSetAside).notice } catch { return error.message }
  }

  /// Keeps what became of one lesson.
  ///
  /// - Parameter change: gives the new record from the one that was kept; nil forgets the lesson.
  /// - Returns: what to tell the learner, where a damaged file was put aside for it.
  @discardableResult
  func update(_ id: String, _ change: (LessonRecord?) -> LessonRecord?) throws(CommandFailure) -> String? {
    do throws(OutputFile.Failure) { try OutputFile.makeFolder(folder) } catch { throw .cannot(error.message) }
    return try locked { () throws(CommandFailure) in
      var (records, notice) = try readOrSetAside()
      let position = records.firstIndex { $0.id == id }
      let older = position.map { records[$0] }
      let newer = change(older)
      guard newer != older else { return notice }
      if let position { records.remove(at: position) }
      if let newer { records.insert(newer, at: position ?? records.count) }
      try write(records)
      return notice
    }
  }

  /// Lets one lesson begin anew, or all. What is done stays done.
  func reset(_ id: String?) throws(CommandFailure) {
    try locked { () throws(CommandFailure) in
      let older = records()
      var newer = older.filter { $0.isDone || $0.id != id ?? $0.id }
      for index in newer.indices where id == nil || newer[index].id == id {
        (newer[index].contentHash, newer[index].position, newer[index].stage, newer[index].hints) = (0, 0, .open, 0)
      }
      if newer != older { try write(newer) }
    }
  }

  // MARK: The file

  private func locked<Value>(_ body: () throws(CommandFailure) -> Value) throws(CommandFailure) -> Value {
    let lock = open(path + ".lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    // Where there are no locks, the last one to write wins.
    if lock >= 0 { flock(lock, LOCK_EX) }
    defer { if lock >= 0 { close(lock) } }
    return try body()
  }

  private func readOrSetAside() throws(CommandFailure) -> (records: [LessonRecord], notice: String?) {
    do {
      return (try read(), nil)
    } catch {
      let cause = error.message ?? path
      let found = (try? InputFile.read(path, limit: Self.sizeLimit)).flatMap(JSONFields.schema)
      if let found, found.hasPrefix("headway.learn/"), found != Self.schema {
        throw .cannot("progress is not saved: '\(path)' is from a later version")
      }
      let names = (1...).lazy.map { "\(path).damaged\($0 == 1 ? "" : "-\($0)")" }
      guard let aside = names.first(where: { !GraphPaths.exists($0) }), rename(path, aside) == 0 else {
        throw .cannot("progress is not saved until you remove learn.json (\(InputFile.reason(errno))): \(cause)")
      }
      return ([], "your progress could not be read and was renamed to \(GraphPaths.name(of: aside)): \(cause)")
    }
  }

  /// - Throws: why what is there cannot be read. Nothing at all is no mistake.
  private func read() throws(CommandFailure) -> [LessonRecord] {
    guard GraphPaths.exists(path) else { return [] }
    do {
      return try Self.records(in: InputFile.read(path, limit: Self.sizeLimit))
    } catch let failure as InputFile.Failure {
      throw .cannot("cannot read '\(path)': \(failure.message)")
    } catch let mistake as JSONError {
      throw .cannot("\(path):\(mistake.line):\(mistake.column): \(mistake.message)")
    } catch {
      throw .cannot("cannot read '\(path)'")
    }
  }

  private func write(_ records: [LessonRecord]) throws(CommandFailure) {
    // Removing a file works on a full disk too.
    if records.isEmpty, unlink(path) == 0 { return }
    do throws(OutputFile.Failure) {
      try OutputFile(path).write(Self.bytes(of: records), isSynced: false)
    } catch {
      throw .cannot(error.message)
    }
  }

  // MARK: JSON

  private static func bytes(of records: [LessonRecord]) -> [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("schema", schema)
      writer.field("engine", version)
      writer.list("lessons", records) { writer, record in
        writer.field("id", record.id)
        if let source = record.source { writer.field("source", source) }
        writer.field(hash: "content", record.contentHash)
        if let design = record.designHash { writer.field(hash: "design", design) }
        if let goal = record.goalHash { writer.field(hash: "goal", goal) }
        writer.field("done", record.isDone)
        if let score = record.bestScore { writer.field("score", score) }
        if record.hasSeenSolution { writer.field("sawSolution", true) }
        writer.field("position", record.position)
        writer.field("steps", record.steps)
        writer.field("stage", record.stage.rawValue)
        writer.field("hints", record.hints)
        writer.field("branch", record.start.branch)
        writer.field("step", record.start.step)
      }
    }
    return writer.finish()
  }

  /// Fields that a later version has added are passed over.
  private static func records(in bytes: [UInt8]) throws(JSONError) -> [LessonRecord] {
    var fields = try JSONFields(bytes, schema: schema)
    var records: [LessonRecord] = []
    for lesson in try fields.list("lessons") {
      var fields = try JSONFields(lesson)
      let most = 1_000_000
      records.append(
        LessonRecord(
          id: try fields.string("id"), contentHash: try fields.hash("content"),
          position: try fields.integer("position", in: 0...most), steps: try fields.integer("steps", in: 0...most),
          stage: try fields.word("stage", of: LessonPlay.Stage.self), hints: try fields.integer("hints", in: 0...most),
          start: LabPoint(
            branch: try fields.integer("branch", in: 0...most), step: try fields.integer("step", in: 0...most)),
          isDone: try fields.flag("done")))
      records[records.count - 1].source = try? fields.string("source")
      records[records.count - 1].designHash = try? fields.hash("design")
      records[records.count - 1].goalHash = try? fields.hash("goal")
      records[records.count - 1].bestScore = try? fields.integer("score", in: 0...most)
      records[records.count - 1].hasSeenSolution = (try? fields.flag("sawSolution")) == true
    }
    return records
  }
}
