import Glibc
import Lessons
import Text

/// Where lessons lie: each is a folder of its own with a `lesson.yaml`.
enum LessonFolder {
  /// A lesson of the course.
  struct Place {
    /// Such as `1.6`.
    let position: String
    let path: String
  }
  typealias Part = (title: String, places: [Place])

  private static let sizeLimit = 1 << 20
  static let noCourse =
    "no lessons were found beside the library; unset HEADWAY_LIBRARY, or set it to a folder `Graphs` beside `Tutorials`"

  /// The lessons that come with the program, in the order of the course; beside the designs of the library.
  static func course() throws(CommandFailure) -> [String] { try parts().flatMap(\.places).map(\.path) }

  static func parts() throws(CommandFailure) -> [Part] {
    guard let real = GraphPaths.real(try GraphLibrary.folder()) else { return [] }
    let root = real.split(separator: "/").dropLast().map { "/" + $0 }.joined() + "/Tutorials"
    let names = (try? GraphPaths.entries(of: root)) ?? []
    let folders = names.sorted().filter { GraphPaths.exists("\(root)/\($0)/\(Lesson.fileName)") }
    let outline = (try? InputFile.read("\(root)/\(CoursePart.fileName)", limit: sizeLimit)) ?? []
    return CoursePart.parts(of: folders, outline: outline).map { part in
      (part.title, part.folders.map { Place(position: part.position(of: $0), path: "\(root)/\($0)") })
    }
  }

  /// The folder of a lesson, selected by its position, number, name or folder.
  static func find(_ wanted: String) throws(CommandFailure) -> String {
    if GraphPaths.exists("\(wanted)/\(Lesson.fileName)") { return wanted }
    let places = try parts().flatMap(\.places)
    if let place = places.first(where: { $0.position == wanted }) { return place.path }
    let folders = places.map(\.path)
    let names = folders.map { Lesson.name(ofFolder: GraphPaths.name(of: $0)) }
    if let position = names.firstIndex(where: { $0.id == wanted }) { return folders[position] }
    if let number = Int(wanted), let position = names.firstIndex(where: { $0.number == number }) {
      return folders[position]
    }
    if GraphPaths.isFolder(wanted) { throw .cannot("'\(wanted)' has no \(Lesson.fileName)") }
    if folders.isEmpty { throw CommandFailure(message: "there is no lesson `\(wanted)`: \(noCourse)", status: 64) }
    let nearest = nearestWord(to: wanted, among: names.map(\.id)).map { "; did you mean `\($0)`?" }
    throw CommandFailure(
      message: "there is no lesson `\(wanted)`\(nearest ?? "; `headway learn` lists them")", status: 64)
  }

  /// The next lesson of the course; nil after the last one, and for a lesson outside the course.
  static func lesson(after lesson: Lesson) -> Lesson? {
    ((try? course()) ?? []).drop { id(of: $0) != lesson.id }.dropFirst().first.flatMap { try? read($0) }
  }

  /// As `Lesson.source`.
  static func source(of path: String) -> String {
    let real = GraphPaths.real(path) ?? path
    return ((try? course()) ?? []).contains { GraphPaths.real($0) == real } ? Lesson.course : real
  }

  /// Also for the id that a lesson has on the learner's own design.
  static func isNameInCourse(_ name: String) -> Bool {
    ((try? course()) ?? []).contains { name == id(of: $0) || name == id(of: $0) + "-own" }
  }

  /// What a lesson of the course is called and its progress kept under.
  static func id(of path: String) -> String { Lesson.name(ofFolder: GraphPaths.name(of: path)).id }

  /// Reads a lesson with all that lies in its folder.
  ///
  /// - Throws: every mistake, one to a line, each with its place.
  static func read(_ path: String) throws(CommandFailure) -> Lesson {
    let file = "\(path)/\(Lesson.fileName)"
    let (bytes, designs): ([UInt8], [Lesson.File])
    do {
      bytes = try InputFile.read(file, limit: sizeLimit)
      designs = try self.designs(in: path)
    } catch {
      throw .cannot("cannot read '\(file)': \(error.message)")
    }
    let folder = GraphPaths.name(of: GraphPaths.real(path) ?? path)
    let (lesson, mistakes) = Lesson.read(bytes, folder: folder, designs: designs)
    guard let lesson else { throw Self.failure(mistakes, in: file) }
    return lesson
  }

  private static func designs(in path: String) throws(InputFile.Failure) -> [Lesson.File] {
    let names = try GraphPaths.entries(of: path).filter {
      ($0.hasSuffix(".yaml") || $0.hasSuffix(".yml")) && $0 != Lesson.fileName
    }
    return try names.sorted().map { name throws(InputFile.Failure) in
      Lesson.File(name: name, bytes: try InputFile.read("\(path)/\(name)", limit: sizeLimit))
    }
  }

  static func failure(_ mistakes: [LessonMistake], in file: String) -> CommandFailure {
    let lines = mistakes.map { "\(GraphPaths.shown(file)):\($0.line):\($0.column): \($0.message)" }
    return .cannot(lines.joined(separator: "\n"))
  }
}
