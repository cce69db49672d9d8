import GraphFile
import Infrastructure
public import LabEngine
public import Results

/// Designs imported from infrastructure files (docs/infrastructure.md).
extension Lab {
  /// The name of the overlay file that is applied by default.
  public static let overlayName = Infrastructure.overlayName

  /// Bundles an infrastructure file or overlay with the files it references into one text for `load`; else nil.
  ///
  /// - Parameters:
  ///   - read: reads a file by its path below the first file's folder.
  ///   - list: returns the sorted names in such a folder.
  public static func bundle(
    _ bytes: [UInt8], named name: String, withOverlay: Bool = true, read: @escaping (String) -> [UInt8]?,
    list: @escaping (String) -> [String]
  ) -> [UInt8]? {
    Infrastructure.bundle(bytes, named: name, withOverlay: withOverlay, read: read, list: list)
  }

  public static func isTemplate(_ bytes: [UInt8]) -> Bool { Infrastructure.isTemplate(bytes) }

  /// The paths in a bundle, the entry file first.
  public static func files(inBundle bytes: [UInt8]) -> [String] { Infrastructure.files(inBundle: bytes) }
}

extension LoadedGraph {
  /// The imported design, written as a graph file.
  public var graphFileText: String? { decoded.platform.map { _ in decoded.sources.graphFileText } }
  /// The notes on parts of the infrastructure files that the design omits.
  public var omissions: [Diagnostic] {
    var lines = QuotedLines(source: decoded.source)
    return (decoded.platform?.remarks ?? []).filter(\.isOmission).map { lines.quote($0) }
  }
  /// A starter overlay that changes nothing yet, and asks for the facts that the files lack.
  public var firstOverlay: String? { decoded.platform.map { _ in decoded.sources.firstOverlay } }
}
