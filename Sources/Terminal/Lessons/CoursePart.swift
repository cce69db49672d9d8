import Documents
import GraphFile

/// Lessons and challenges on one subject, in the order in which they build on each other.
public struct CoursePart: Equatable, Sendable {
  public static let fileName = "course.yaml"

  public let title: String
  /// The names of their folders.
  public let folders: [String]
  /// From 1.
  private var number = 0

  /// Where the lesson in this folder stands in the course, such as `1.6`.
  public func position(of folder: String) -> String {
    "\(number).\((folders.firstIndex(of: folder) ?? 0) + 1)"
  }

  /// Folders that the outline does not name form a last part.
  ///
  /// - Parameter outline: a map from each part's title to the ids of its lessons; may be empty.
  public static func parts(of folders: [String], outline: [UInt8]) -> [CoursePart] {
    let named = (YamlDocument.readForeign(outline, file: fileName).document?.entries() ?? []).map { part in
      CoursePart(
        title: part.name,
        folders: part.value.children.flatMap { id in folders.filter { Lesson.name(ofFolder: $0).id == id.text } })
    }
    let others = folders.filter { folder in !named.contains { $0.folders.contains(folder) } }
    let all = named + [CoursePart(title: named.isEmpty ? "Lessons" : "Other lessons", folders: others)]
    return zip(1..., all.filter { !$0.folders.isEmpty }).map {
      CoursePart(title: $1.title, folders: $1.folders, number: $0)
    }
  }
}
