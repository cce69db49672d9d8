import LabUI
import LogBench
import Primitives
import Reporting
import SystemPackage

/// The designs that come with the program (`docs/install.md#examples-and-lessons`).
enum GraphLibrary {
  /// Where `HEADWAY_LIBRARY` says; else near the program: in `share/headway` of the prefix that it is installed under,
  /// or in the source tree that it was built in. A program that was copied away from both unpacks its own.
  ///
  /// - Throws: where there is no folder to unpack into.
  static func folder() throws(CommandFailure) -> String {
    if let found = Console.environment("HEADWAY_LIBRARY") ?? nearProgram() { return found }
    return try EmbeddedExamples.unpack() + "/Graphs"
  }

  private static func nearProgram() -> String? {
    guard let program = ProgramFile.path else { return nil }
    var above = FilePath(program)
    while above.removeLastComponent() {
      let (installed, source) = (above.appending("share/headway/Graphs").string, above.appending("Graphs").string)
      if GraphPaths.isFolder(installed) { return installed }
      if GraphPaths.isFolder(source), GraphPaths.exists("\(above)/Package.swift") { return source }
    }
    return nil
  }
}

/// Everything that the gallery lists, found and not yet read.
struct GalleryShelves {
  private(set) var entries = [DemoDesign.entry]
  private(set) var folders: [GalleryFolder] = []
  /// What the list leaves out, in words; empty where it is whole.
  private(set) var remark = ""
  private(set) var pair: DemoPair?
  /// True if the user has named the folder, and so wants its list at once.
  private(set) var isOfNamedFolder = false

  /// Names looked at below the current folder: somebody's home has millions, and a person waits.
  static let nameLimit = 20_000

  /// With the library and the lessons that come with the program. Without them it still lists the folder.
  ///
  /// - Parameter folder: nil for the current one.
  static func current(folder: String?) -> GalleryShelves {
    do {
      return GalleryShelves(library: try GraphLibrary.folder(), lessons: try LessonFolder.parts(), folder: folder)
    } catch {
      var shelves = GalleryShelves(library: nil, folder: folder)
      shelves.remark = error.message ?? shelves.remark
      return shelves
    }
  }

  /// - Parameter lessons: the parts of the course.
  init(library: String?, lessons: [LessonFolder.Part] = [], folder: String? = nil) {
    for (title, places) in lessons {
      for place in places {
        entries.append(GalleryEntry(.lessons, path: place.path, folder: title, name: GraphPaths.name(of: place.path)))
        entries[entries.count - 1].position = place.position
      }
    }
    for kind in BenchKind.allCases {
      entries.append(GalleryEntry(.logs, path: LogOpening.path(of: kind), folder: "", name: kind.rawValue))
      entries[entries.count - 1].content = .log(kind.title)
    }
    for story in LogOpening.stories {
      entries.append(GalleryEntry(.stories, path: story.name, folder: "", name: story.name))
      entries[entries.count - 1].content = .log(story.caption.joined(separator: ". "))
    }
    let libraryRoot = library.flatMap { GraphPaths.real($0) }
    isOfNamedFolder = folder != nil
    if let folder {
      addDesigns(below: FilePath(folder).string, besides: nil)
    } else if libraryRoot == nil || libraryRoot != GraphPaths.real("Graphs") {
      // Beside the library of a source tree lie only designs for tests and benchmarks.
      addDesigns(below: ".", besides: libraryRoot)
    }
    pair = libraryRoot.flatMap(DemoPair.init)
    if let pair { entries.append(pair.entry) }
    if let libraryRoot { add(.library, below: libraryRoot, paths: GraphPaths.designs(below: libraryRoot)) }
    // What lies in no folder of its shelf has no heading either, so that it comes first.
    entries = GalleryEntry.Shelf.allCases.flatMap { shelf in
      let all = entries.filter { $0.shelf == shelf }
      return all.filter(\.folder.isEmpty) + all.filter { !$0.folder.isEmpty }
    }
  }

  private mutating func addDesigns(below root: String, besides library: String?) {
    var names = 0
    let paths = GraphPaths.designs(below: root) { folder throws(InputFile.Failure) in
      guard names < Self.nameLimit else { return [] }
      let entries = try GraphPaths.entries(of: folder)
      names += entries.count
      return entries.filter { $0 != "node_modules" }
    }
    if names >= Self.nameLimit { remark = "this folder is large: some of its files are not listed" }
    let own = paths.filter { path in
      guard let library, let real = GraphPaths.real(path) else { return true }
      return !real.hasPrefix(library + "/")
    }
    let designs = own.filter(Self.looksLikeDesign)
    add(.folder, below: root, paths: designs)
    add(.other, below: root, paths: own.filter { !designs.contains($0) })
  }

  /// Folders and designs follow the order of the lists in the READMEs.
  private mutating func add(_ shelf: GalleryEntry.Shelf, below root: String, paths: [String]) {
    func folder(of path: String) -> String {
      let inner = path.dropFirst(root.count + 1)
      return inner.lastIndex(of: "/").map { String(inner[..<$0]) } ?? ""
    }
    let index = FolderPage(in: root)
    let questions = index.links
    for designs in index.ordered(paths.grouped(by: folder), by: { folder(of: $0[0]) }) {
      let name = folder(of: designs[0])
      let page = FolderPage(in: "\(root)/\(name)")
      let question =
        shelf == .library ? questions.first { name == $0.name || name.hasPrefix($0.name + "/") }?.text : nil
      var described = GalleryFolder(shelf, name: name, summary: question ?? page.summary)
      described.table = page.table
      if !name.isEmpty, !described.summary.isEmpty { folders.append(described) }
      entries += page.ordered(designs, by: GraphPaths.name(of:)).map {
        GalleryEntry(shelf, path: $0, folder: name, name: GraphPaths.stem(of: $0))
      }
    }
  }

  /// Every design has nodes; a folder full of other people's YAML must not bury the designs under errors.
  private static func looksLikeDesign(_ path: String) -> Bool {
    guard let bytes = try? InputFile.read(path, limit: 1 << 16) else { return true }
    return bytes.split { $0 == 0x0A || $0 == 0x0D }.contains { $0.starts(with: "nodes".utf8) }
  }
}

extension FolderPage {
  /// An empty page if the folder has no README.
  init(in folder: String) {
    self.init(String(decoding: (try? InputFile.read("\(folder)/README.md", limit: 1 << 16)) ?? [], as: UTF8.self))
  }
}
