import DesignRules
import GraphFile
import Infrastructure
public import LabEngine
public import Results

/// Designs imported from infrastructure files (docs/repositories.md).
extension Lab {
  /// The default name of the overlay: a YAML file that adds facts to a design imported from infrastructure files.
  public static let overlayName = Infrastructure.overlayName

  /// Packs an infrastructure file or its overlay, with the files it references, into one text; nil for other files.
  ///
  /// - Parameters:
  ///   - read: reads a file by its path from the first file's folder, which may begin with `..`.
  ///   - list: returns the sorted names in such a folder.
  public static func bundle(
    _ bytes: [UInt8], named name: String, withOverlay: Bool = true, read: @escaping (String) -> [UInt8]?,
    list: @escaping (String) -> [String]
  ) -> [UInt8]? {
    Infrastructure.bundle(bytes, named: name, withOverlay: withOverlay, read: read, list: list)
  }

  /// As `bundle` followed by `load`, in about half the time.
  public static func bundleAndLoad(
    _ bytes: [UInt8], named name: String, file: String, read: @escaping (String) -> [UInt8]?,
    list: @escaping (String) -> [String]
  ) -> (bundle: [UInt8], loaded: LoadedGraph)? {
    Infrastructure.bundleAndDecode(bytes, named: name, file: file, read: read, list: list).map { bundle, decoded in
      let decoded = decoded.rejectingUnknownWaivers()
      var lines = QuotedLines(source: decoded.source)
      let diagnostics = decoded.diagnostics.map { lines.quote($0) }
      return (bundle, LoadedGraph(file: file, graph: decoded.graph, diagnostics: diagnostics, decoded: decoded))
    }
  }

  /// The file paths in a bundle (an infrastructure file packed with the files it references), the main file first.
  public static func files(inBundle bytes: [UInt8]) -> [String] { Infrastructure.files(inBundle: bytes) }

  /// Their contents, in the same order; empty for a text that is no bundle.
  public static func contents(inBundle bytes: [UInt8]) -> [[UInt8]] {
    Infrastructure.unbundle(bytes)?.map(\.bytes) ?? []
  }
}

extension LoadedGraph {
  /// The text of a graph file for a design imported from infrastructure files; nil for any other design.
  public var graphFileText: String? { decoded.platform.map { _ in decoded.sources.graphFileText } }
  /// Notes that name the parts of the imported infrastructure files that were left out of the design.
  public var omissions: [Diagnostic] {
    var lines = QuotedLines(source: decoded.source)
    return (decoded.platform?.remarks ?? []).filter(\.isOmission).map { lines.quote($0) }
  }
  /// The text of a starter overlay (`headway.yaml`). It only asks for the facts that the imported files lack.
  public var firstOverlay: String? { decoded.platform.map { _ in FirstOverlay(decoded.sources).text } }
}
