import GraphFile

/// Designs that are read out of infrastructure files (docs/infrastructure.md).
extension Lab {
  /// The code of every note on such a file.
  public static let platformNoteCode = "HW907"
  /// The overlay that counts without being named.
  public static let overlayName = Infrastructure.overlayName

  /// An infrastructure file or overlay with all that it names, as one text for `load`; nil for any other file.
  ///
  /// - Parameters:
  ///   - read: a file by its path below the folder of the first.
  ///   - list: the sorted names in such a folder.
  public static func bundle(
    _ bytes: [UInt8], named name: String, withOverlay: Bool = true, read: @escaping (String) -> [UInt8]?,
    list: @escaping (String) -> [String]
  ) -> [UInt8]? {
    Infrastructure.bundle(bytes, named: name, withOverlay: withOverlay, read: read, list: list)
  }

  /// The paths in a bundle, the named file first.
  public static func files(inBundle bytes: [UInt8]) -> [String] { Infrastructure.files(inBundle: bytes) }
}

extension LoadedGraph {
  /// What was read out of infrastructure files, as a graph file.
  public var graphFileText: String? { decoded.platform.map { _ in decoded.sources.graphFileText } }
  /// An overlay that changes nothing yet, and asks what the files do not tell.
  public var firstOverlay: String? { decoded.platform.map { _ in decoded.sources.firstOverlay } }
}
