import Documents
package import GraphFile

/// What Headway may edit of a design: the graph file with its shared files, or the overlay of an imported design.
package struct EditableFile: Equatable, Sendable {
  /// The path relative to the design's folder; nil for the file that the user named.
  package let name: String?
  /// The file's content, a bundle if it has shared files, or the initial content of an overlay that does not exist yet.
  package let bytes: [UInt8]
  package let exists: Bool
}

extension Decoded {
  package var editable: EditableFile {
    if platform?.storedBundle != nil { return storedOverlay }
    guard platform != nil, let bundle = FileBundle(source.bytes) else {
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

  /// The overlay of a stored model. It counts as a new file, because a patch of it would not fit the user's text.
  private var storedOverlay: EditableFile {
    let name = sources.overlay.isEmpty ? nil : source.part(withLine: sources.overlay.line)?.name
    var text = "from: \(FlowText.scalar(source.parts[0].name))\n"
    for section in sources.overlay.without("from").entries() {
      text += "\(section.name): \(FlowText.text(of: section.value))\n"
    }
    return EditableFile(name: name ?? Infrastructure.overlayName, bytes: Array(text.utf8), exists: false)
  }

  /// The design's source text, as `Infrastructure.decode` takes it, with the content of `file` replaced by `bytes`.
  package func text(replacing file: EditableFile, by bytes: [UInt8]) -> [UInt8] {
    guard var bundle = FileBundle(platform?.storedBundle ?? source.bytes) else { return bytes }
    let name = file.name ?? bundle.files[0].name
    if let position = bundle.files.firstIndex(where: { $0.name == name }) {
      bundle.files[position].bytes = bytes
    } else {
      bundle.files.append((name, bytes))
    }
    return bundle.bytes
  }
}

extension SourceMap {
  package func isInOverlay(_ span: SourceSpan) -> Bool {
    !overlay.isEmpty && source.part(withLine: span.line)?.name == source.part(withLine: overlay.line)?.name
  }

  /// The design's value at this key path as one line of YAML; nil if there is no such value.
  package func flowText(at path: [String]) -> String? {
    path.reduce(Optional(root)) { $0?[$1] }.map(FlowText.text)
  }
}
