import Infrastructure
import LabEngine
import Results

/// An infrastructure file or overlay that a scan has found, and has loaded to learn which other files belong to it.
struct FoundDesign: Equatable, Sendable {
  let path: String
  /// The bundle of its files.
  let bytes: [UInt8]
  let loaded: LoadedGraph
  /// The paths of its other files.
  let parts: [String]
  /// The files and folders that were looked for, whether they exist or not.
  let dependencies: [String]
  private let isBundle: Bool

  /// Nil if the file cannot be opened.
  init?(at path: String, scanned: String?) {
    guard let own = try? InputFile.read(path, limit: GraphInput.sizeLimit) else { return nil }
    let (bundle, dependencies) = TemplateFolder(of: path, scanned: scanned).read(own)
    (self.path, self.dependencies) = (path, dependencies)
    (bytes, isBundle) = (bundle ?? own, bundle != nil)
    loaded = Lab.load(bytes, file: GraphPaths.shown(path))
    parts = Infrastructure.files(inBundle: bytes).dropFirst().map { GraphPaths.folder(of: path) + $0 }
  }

  /// Why it cannot be checked; nil if it can.
  var obstacle: SkippedInput? {
    guard loaded.graph == nil else { return nil }
    let hint = "name it to see all errors; if it is generated, check the generated file"
    guard isBundle, let error = loaded.diagnostics.first(where: { $0.severity == .error }) else {
      return SkippedInput(path: path, reason: "it is not a complete template in YAML or JSON", hint: hint)
    }
    let place = error.span.file.map { "\($0):\(error.span.line)" } ?? "line \(error.span.line)"
    return SkippedInput(path: path, reason: "\(error.message) (\(place))", hint: error.hint ?? hint)
  }

  static func == (left: Self, right: Self) -> Bool { (left.path, left.bytes) == (right.path, right.bytes) }
}
