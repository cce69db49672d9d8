import Checking
import LabEngine
import Results

/// The folder of an infrastructure file or its overlay file. Loading the design reads nothing outside its repository.
struct TemplateFolder {
  private let path: String
  private let folder: String

  init(of path: String) {
    self.path = path
    folder = GraphPaths.folder(of: path)
  }

  /// The file and all files that it references, as one text for `Lab.load`; nil for a standalone graph file.
  func bundle(_ bytes: [UInt8], withOverlay: Bool = true) -> [UInt8]? {
    let repository = Repository(around: folder)
    return Lab.bundle(bytes, named: GraphPaths.name(of: path), withOverlay: withOverlay) { name in
      repository.path(of: name).flatMap { try? InputFile.read($0, limit: GraphInput.sizeLimit) }
    } list: { name in
      repository.path(of: name).flatMap { try? GraphPaths.entries(of: $0) } ?? []
    }
  }

  /// Loads the infrastructure file without its overlay; nil for another kind of file. Throws if the file has an error.
  func load() throws(CommandFailure) -> LoadedGraph? {
    guard let bytes = bundle(withOverlay: false) else { return nil }
    let loaded = Lab.load(bytes, file: GraphPaths.shown(path))
    guard let mistake = loaded.diagnostics.first(where: { $0.severity == .error }) else { return loaded }
    let place = "\(mistake.span.file ?? loaded.file):\(mistake.span.line):\(mistake.span.column)"
    throw .cannot("\(place): \(mistake.message)" + (mistake.hint.map { "; \($0)" } ?? ""))
  }

  /// The paths of the files that the design consists of, other than the one at `path`.
  func parts(withOverlay: Bool) -> [String] {
    bundle(withOverlay: withOverlay).map(Lab.files(inBundle:))?.dropFirst().map { folder + $0 } ?? []
  }

  /// True for an infrastructure template that a scan for designs includes although it is not named `*.yaml`.
  static func isTemplate(inFolder path: String) -> Bool {
    if path.hasSuffix(".yml") {
      return (try? InputFile.read(path, limit: GraphInput.sizeLimit)).map(Lab.isTemplate) ?? false
    }
    return path.hasSuffix(".template.json") && GraphPaths.absolute(path).contains("/cdk.out/")
  }

  /// True for a folder of function code, which the AWS CDK writes beside its templates.
  static func isAsset(_ path: String) -> Bool {
    GraphPaths.name(of: path).hasPrefix("asset.") && GraphPaths.absolute(path).contains("/cdk.out/")
  }

  /// Removes the files that another found file loads as its parts, such as nested stacks or an overlay's templates.
  static func withoutParts(_ found: [GraphPaths.Resolved]) -> [GraphPaths.Resolved] {
    var parts: Set<String> = []
    // If files reference each other, the first is kept, and loading it reports the cycle.
    for file in found where !parts.contains(file.path) {
      parts.formUnion(Self(of: file.path).parts(withOverlay: false))
    }
    return found.filter { !parts.contains($0.path) }
  }

  private func bundle(withOverlay: Bool) -> [UInt8]? {
    (try? InputFile.read(path, limit: GraphInput.sizeLimit)).flatMap { bundle($0, withOverlay: withOverlay) }
  }
}
