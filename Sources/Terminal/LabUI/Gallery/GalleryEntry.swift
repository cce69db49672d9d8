public import Lessons
public import ProgressGraph
package import Reporting

/// One thing that the gallery can open.
public struct GalleryEntry: Sendable {
  /// The source of an entry, in the order of the list. The raw value is its heading.
  public enum Shelf: String, CaseIterable, Sendable {
    case folder = "Below this folder"
    /// A design that is copied anew each time it is opened.
    case demo = "Demo"
    /// Two examples that open side by side.
    case pair = "Two designs"
    case lessons = "Lessons"
    case library = "Examples"
    case logs = "Replicated logs"
    case stories = "Stories in which a log fails"
    /// YAML below the current folder that does not look like a design.
    case other = "Other YAML files"
  }

  public indirect enum Content: Sendable {
    /// Its turn has not come yet: the screen opens before everything is read.
    case unread
    case design(Graph)
    /// A protocol that runs alone or a story, with one line about it.
    case log(String)
    /// With how far somebody is, `done` or `2/4`, and the design that it begins with.
    case lesson(Lesson, standing: Standing, Graph?)
    /// The first error, with its place: `3:5: …`.
    case broken(String)
  }

  public let shelf: Shelf
  /// What opens it; the list never shows it.
  public let path: String
  /// The folder within its shelf, empty for the shelf's own.
  public let folder: String
  /// The file's name without its ending.
  private let fileName: String
  public var content = Content.unread
  /// Of a lesson in the course, such as `1.6`; empty for everything else.
  public var position = ""

  public init(_ shelf: Shelf, path: String, folder: String, name: String) {
    self.shelf = shelf
    self.path = path
    self.folder = folder
    fileName = name
  }

  /// As the list has it.
  public var name: String {
    guard case .lesson(let lesson, _, _) = content else { return fileName }
    return lesson.title
  }

  /// Without the topic that follows the colon in the title of a lesson.
  var shortName: String {
    guard case .lesson(let lesson, _, _) = content, lesson.challenge == nil else { return name }
    return String(name.prefix { $0 != ":" })
  }

  var isBroken: Bool { if case .broken = content { true } else { false } }

  /// How far somebody is in a lesson; empty for everything else.
  var standing: Standing? { if case .lesson(_, let standing, _) = content { standing } else { nil } }

  var title: String { folder.isEmpty || shelf == .lessons ? name : "\(folder)/\(name)" }

  var summary: String {
    switch content {
    case .unread: ""
    case .design(let graph): graph.summary
    case .log(let title): title
    case .lesson(let lesson, _, _): lesson.summary
    case .broken(let message): message
    }
  }

  var graph: Graph? {
    switch content {
    case .design(let graph): graph
    case .lesson(_, _, let graph): graph
    case .unread, .log, .broken: nil
    }
  }

  /// What it is an example of: a lesson says it, a design shows it.
  var concepts: [String] {
    if case .lesson(let lesson, _, _) = content { return lesson.about }
    return graph.map(Concept.names) ?? []
  }

  private var conceptWords: String {
    if case .lesson = content { return concepts.joined(separator: " ").lowercased() }
    return Concept.words(of: graph)
  }

  /// How well it answers a search, 0 the best; nil if a word of it is neither in the name, nor in what the design is an
  /// example of, nor in the summary.
  func rank(for words: [String]) -> Int? {
    let places = [title.lowercased(), conceptWords, summary.lowercased()]
    var worst = 0
    for word in words {
      guard let rank = places.firstIndex(where: { $0.contains(word) }) else { return nil }
      worst = max(worst, rank)
    }
    return worst
  }
}

/// A folder of designs with a word about what they have in common.
public struct GalleryFolder: Equatable, Sendable {
  public var shelf: GalleryEntry.Shelf
  public var name: String
  public var summary: String

  /// The comparison of its designs, as its README has it.
  package var table: FactTable?
  public init(_ shelf: GalleryEntry.Shelf, name: String, summary: String) {
    self.shelf = shelf
    self.name = name
    self.summary = summary
  }
}
