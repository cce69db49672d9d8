import Checking
import LabEngine
import Results

/// The folder of a design of several files. Loading the design reads nothing outside its repository.
struct TemplateFolder {
  private let path: String
  private let folder: String
  private let scanned: String?

  /// - Parameter scanned: the folder argument below which the file was found.
  init(of path: String, scanned: String? = nil) {
    (self.path, self.scanned) = (path, scanned)
    folder = GraphPaths.folder(of: path)
  }

  /// The file and all files that it references, as one text for `Lab.load`; nil for a standalone graph file.
  func bundle(_ bytes: [UInt8], withOverlay: Bool = true) -> [UInt8]? {
    if let shared = Project(around: path).bundle(bytes, named: GraphPaths.name(of: path)) { return shared }
    let repository = Repository(around: folder, scanned: scanned)
    return Lab.bundle(
      bytes, named: GraphPaths.name(of: path), withOverlay: withOverlay, read: repository.read, list: repository.list)
  }

  /// The bundle and its design, and the paths of all files and folders that were looked for, whether they exist or not.
  func read(_ bytes: [UInt8]) -> (design: (bundle: [UInt8], loaded: LoadedGraph)?, dependencies: [String]) {
    let repository = Repository(around: folder, scanned: scanned)
    var asked: Set<String> = []
    let design = Lab.bundleAndLoad(bytes, named: GraphPaths.name(of: path), file: GraphPaths.shown(path)) { name in
      asked.insert(name)
      return repository.read(name)
    } list: { name in
      asked.insert(name.isEmpty ? "." : name)
      return repository.list(name)
    }
    return (design, asked.sorted().map { folder + $0 })
  }

  /// Loads the infrastructure file without its overlay; nil for another kind of file. Throws if the file has an error.
  func load() throws(CommandFailure) -> LoadedGraph? {
    guard let bytes = bundle(withOverlay: false) else { return nil }
    let loaded = Lab.load(bytes, file: GraphPaths.shown(path))
    guard let mistake = loaded.diagnostics.first(where: { $0.severity == .error }) else {
      return loaded.isImported ? loaded : nil
    }
    let place = "\(mistake.span.file ?? loaded.file):\(mistake.span.line):\(mistake.span.column)"
    throw .cannot("\(place): \(mistake.message)" + (mistake.hint.map { "; \($0)" } ?? ""))
  }

  /// The paths of the files that the design consists of, other than the one at `path`.
  func parts(withOverlay: Bool) -> [String] {
    bundle(withOverlay: withOverlay).map(Lab.files(inBundle:))?.dropFirst().map { folder + $0 } ?? []
  }

  func bundle(withOverlay: Bool = true) -> [UInt8]? {
    (try? InputFile.read(path, limit: GraphInput.sizeLimit)).flatMap { bundle($0, withOverlay: withOverlay) }
  }
}
