import Glibc
import Infrastructure
import LabEngine
import LanguageServer
import Primitives
import Results
import SystemPackage

/// The editor's open documents, and the designs of its project with their latest findings.
///
/// Owner: the server's loop. Files go by their real, absolute paths. The current folder is the workspace's root.
struct Workspace {
  struct Design {
    let project: ProjectDesign
    /// All that it reads or looks for.
    let files: [String]
    let sources: [CitedSource]
    var marks: [Mark]
  }

  private struct Stamp: Equatable {
    let file: Inode
    let numbers: [Int]
  }

  /// As the editor spells it, and without links; both end in a slash.
  private var root: (named: String, real: String)?
  private var buffers: [String: TextDocument] = [:]
  private(set) var designs: [String: Design] = [:]
  /// What the last check of each design has found, even if it was cancelled. It outlasts edits. For lookup only.
  private(set) var failures: [String: [ViolationReport]] = [:]
  /// The designs that have to be read again, or for the first time.
  private var outdated: Set<String> = []
  /// The designs whose file is gone. It may come back, as with another branch.
  private var absent: Set<String> = []
  /// The files of all designs, as they were on the disk when they were last looked at.
  private var stamps: [String: Stamp?] = [:]

  /// The path that identifies a file, whether or not it exists.
  static func path(of file: String) -> String { GraphPaths.real(file) ?? GraphPaths.place(of: file) }

  /// Makes a folder the root. False if it cannot be entered.
  mutating func enter(_ folder: String) -> Bool {
    guard chdir(folder) == 0, let real = GraphPaths.real(".") else { return false }
    root = (folder.hasSuffix("/") ? folder : folder + "/", real == "/" ? real : real + "/")
    return true
  }

  /// Finds the designs as `check .` does, but no templates and overlays.
  mutating func search() {
    guard root != nil else { return }
    for case .file(let file) in DesignSearch(["."]).designs { outdated.insert(Self.path(of: file)) }
  }

  // MARK: Changes
  // Each returns the designs whose results it has made void.

  /// Opens or changes a document, or with nil closes it.
  mutating func set(_ document: TextDocument?, at path: String) -> [String] {
    var voided = buffers[path] == nil ? noticeChanges(of: [path]) : []
    let readers = readers(of: path)
    let before = readers.isEmpty ? nil : self.document(of: path).bytes
    buffers[path] = document
    if document == nil, stamps[path] != nil { stamps.updateValue(Self.stamp(of: path), forKey: path) }
    if let before, before != self.document(of: path).bytes { voided += readers }
    outdated.formUnion(voided)
    // A design that is being typed may not look like one for a while.
    let kind = kind(of: path)
    let isListed = document != nil || root.map { path.hasPrefix($0.real) } == true
    if kind == .design, isListed {
      if designs[path] == nil { outdated.insert(path) }
    } else if kind != .other || document == nil {
      outdated.remove(path)
      if designs.removeValue(forKey: path) != nil { voided.append(path) }
    }
    return voided
  }

  /// Looks for changes on the disk, such as a lock that was confirmed or another branch.
  mutating func noticeChanges() -> [String] { noticeChanges(of: stamps.keys.sorted()) }

  private mutating func noticeChanges(of paths: [String]) -> [String] {
    var voided: [String] = []
    for path in paths where buffers[path] == nil {
      guard let known = stamps[path], case let stamp = Self.stamp(of: path), stamp != known else { continue }
      stamps.updateValue(stamp, forKey: path)
      voided += readers(of: path) + (absent.remove(path) == nil ? [] : [path])
    }
    outdated.formUnion(voided)
    return voided
  }

  /// Lints the designs whose files have changed. False if there was none.
  mutating func lint() -> Bool {
    let paths = outdated.sorted()
    guard !paths.isEmpty else { return false }
    outdated = []
    let texts = buffers.mapValues(\.bytes)
    for path in paths {
      designs[path] = nil
      guard kind(of: path) != .shared, let project = ProjectDesign(at: GraphPaths.relative(path), buffers: texts) else {
        absent.insert(path)
        continue
      }
      let report = project.lint()
      let files = ([path] + project.files.map(Self.path)).withoutRepeats
      let marks = Mark.all(of: report, isChecked: false, documents: document(of:))
      designs[path] = Design(project: project, files: files, sources: report.sources ?? [], marks: marks)
      for file in files where stamps[file] == nil { stamps.updateValue(Self.stamp(of: file), forKey: file) }
    }
    return true
  }

  mutating func show(check report: GraphReport, of path: String, isRunning: Bool) {
    let marks = Mark.all(of: report, isChecked: true, isRunning: isRunning, documents: document(of:))
    designs[path]?.marks = marks
    failures[path] = report.search?.violations
  }

  // MARK: Queries

  var marks: [Mark] { designs.keys.sorted().flatMap { designs[$0]?.marks ?? [] } }

  /// The designs that read a file, its own first.
  func readers(of path: String) -> [String] {
    let all = designs.keys.sorted().filter { designs[$0]?.files.contains(path) == true }
    return all.filter { $0 == path } + all.filter { $0 != path }
  }

  /// True for a design or a shared file.
  func isDesignText(_ path: String) -> Bool { designs[path] != nil || kind(of: path) == .shared }

  func document(of file: String) -> TextDocument {
    let path = Self.path(of: file)
    return buffers[path]
      ?? TextDocument(uri: uri(of: path), bytes: (try? InputFile.read(path, limit: GraphInput.sizeLimit)) ?? [])
  }

  func address(of file: String) -> ShownMarks.Address {
    let path = Self.path(of: file)
    return (uri(of: path), buffers[path]?.version)
  }

  /// An editor that came through a link would take the real path for another file.
  private func uri(of path: String) -> String {
    if let open = buffers[path] { return open.uri }
    guard let root, path.hasPrefix(root.real) else { return FileURI.uri(of: path) }
    return FileURI.uri(of: root.named + path.dropFirst(root.real.count))
  }

  private func kind(of path: String) -> InputKind {
    let name = GraphPaths.name(of: path)
    return InputKind.mayMatter(name) ? InputKind(named: name) { document(of: path).bytes } : .other
  }

  private static func stamp(of path: String) -> Stamp? {
    (try? Stat(path)).map { Stamp(file: $0.inode, numbers: [Int($0.size), $0.st_ctim.tv_sec, $0.st_ctim.tv_nsec]) }
  }
}
