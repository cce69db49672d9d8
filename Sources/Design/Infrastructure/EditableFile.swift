import GraphFile

/// The one file of a design that Headway may change: the graph file, or the overlay of infrastructure files.
package struct EditableFile: Equatable, Sendable {
  /// Seen from the folder of the design; nil for the file that was named.
  package let name: String?
  /// Of an overlay that is not there yet: how it begins.
  package let bytes: [UInt8]
  package let exists: Bool
}

extension Decoded {
  package var editable: EditableFile {
    guard let bundle = FileBundle(source.bytes) else {
      return EditableFile(name: nil, bytes: source.bytes, exists: true)
    }
    let first = bundle.files[0]
    if InfrastructureFormat(first.bytes) == .overlay {
      return EditableFile(name: nil, bytes: first.bytes, exists: true)
    }
    let overlay = bundle.files.first { $0.name == Infrastructure.overlayName }
    return EditableFile(
      name: Infrastructure.overlayName, bytes: overlay?.bytes ?? Array("from: \(FlowText.scalar(first.name))\n".utf8),
      exists: overlay != nil)
  }

  /// What `Infrastructure.decode` would be given if that file had these bytes.
  package func text(replacing file: EditableFile, by bytes: [UInt8]) -> [UInt8] {
    guard var bundle = FileBundle(source.bytes) else { return bytes }
    let name = file.name ?? bundle.files[0].name
    if let position = bundle.files.firstIndex(where: { $0.name == name }) {
      bundle.files[position].bytes = bytes
    } else {
      bundle.files.append((name, bytes))
    }
    return bundle.bytes
  }

  package var isFromTerraform: Bool {
    FileBundle(source.bytes)?.files.contains {
      [.terraform, .terraformSource].contains(InfrastructureFormat($0.bytes))
    }
      ?? false
  }
}

extension SourceMap {
  /// What the design has under these keys, in flow style; nil where it has nothing.
  package func flowText(at path: [String]) -> String? {
    path.reduce(Optional(root)) { $0?[$1] }.map(FlowText.text)
  }
}
