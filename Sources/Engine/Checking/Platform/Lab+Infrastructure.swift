import GraphFile
import Infrastructure
public import LabEngine
public import Results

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

  public static func isTemplate(_ bytes: [UInt8]) -> Bool { Infrastructure.isTemplate(bytes) }

  /// The paths in a bundle, the named file first.
  public static func files(inBundle bytes: [UInt8]) -> [String] { Infrastructure.files(inBundle: bytes) }
}

extension LoadedGraph {
  /// What was read out of infrastructure files, as a graph file.
  public var graphFileText: String? { decoded.platform.map { _ in decoded.sources.graphFileText } }
  /// The notes on what of these files is missing in the design.
  public var omissions: [DiagnosticReport] {
    var lines = QuotedLines(source: decoded.source)
    return (decoded.platform?.remarks ?? []).filter(\.isOmission).map { DiagnosticReport(note: $0, quoting: &lines) }
  }
  /// An overlay that changes nothing yet, and asks what the files do not tell.
  public var firstOverlay: String? { decoded.platform.map { _ in decoded.sources.firstOverlay } }
}

extension DiagnosticReport {
  init(note message: String, hint: String?, at span: Results.SourceSpan) {
    self.init(code: Lab.platformNoteCode, severity: .note, message: message, hint: hint, span: span)
  }

  init(note remark: PlatformRemark, quoting lines: inout QuotedLines) {
    self.init(note: remark.message, hint: remark.hint, at: lines.span(remark.span))
    isGuess = remark.isGuess ? true : nil
  }
}
