import Documents
import Primitives

/// The diagnostics that the editor shows, so that only a list that has changed is sent again.
///
/// Owner: the server's loop.
package struct ShownMarks {
  /// The parameters of the last notification, by URI. A cleared file has none.
  private var shown: [String: YamlValue] = [:]

  /// The editor's name for a file, and its version if it is open.
  package typealias Address = (uri: String, version: Int?)

  package init() {}

  /// The notifications after which the editor shows these marks of all designs, and no others.
  package mutating func update(to marks: [Mark], address: (_ file: String) -> Address) -> [Message] {
    var addresses: [String: Address] = [:]
    for file in marks.map(\.file).withoutRepeats { addresses[file] = address(file) }
    var wanted: [String: YamlValue] = [:]
    // Links give one file several names.
    for ofFile in marks.grouped(by: { addresses[$0.file]?.uri }) {
      guard let (uri, version) = addresses[ofFile[0].file] else { continue }
      let list = ofFile.grouped(by: \.location.range.start.line).flatMap(Self.withoutRepeats).map(\.json)
      wanted[uri] = .object([
        ("uri", .word(uri)), ("version", version.map { .literal($0) }), ("diagnostics", .list(list)),
      ])
    }
    let cleared = shown.keys.sorted().filter { wanted[$0] == nil }.map {
      ["uri": .word($0), "diagnostics": []] as YamlValue
    }
    let changed = wanted.keys.sorted().compactMap { wanted[$0] == shown[$0] ? nil : wanted[$0] }
    shown = wanted
    return (cleared + changed).map { Message("textDocument/publishDiagnostics", $0) }
  }

  private static func withoutRepeats(_ ofLine: [Mark]) -> [Mark] {
    let ranked = ofLine.sorted { ($0.isChecked ? $0.findings.count : 0) > ($1.isChecked ? $1.findings.count : 0) }
    return ranked.reduce(into: []) { kept, mark in
      if !kept.contains(where: mark.isCovered) { kept.append(mark) }
    }
  }
}
