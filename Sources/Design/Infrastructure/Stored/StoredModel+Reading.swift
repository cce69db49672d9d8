import Documents
import GraphFile

extension StoredModel {
  /// Bounds the memory that a damaged file can ask for.
  private static let mostLines = 8_000_000

  /// Decodes a bundle that begins with a model. A second file is an edited overlay, which replaces the stored one.
  static func decode(_ bundle: FileBundle, file: String) -> Decoded {
    let model = try? JSONDecoding.read(Self.self, from: JSONReader.read(bundle.files[0].bytes))
    if var decoded = model?.decode(edited: bundle.files.dropFirst().first, file: file) {
      decoded.platform?.storedBundle = bundle.bytes
      return decoded
    }
    let source = SourceText(file: file, bytes: [])
    let error = Diagnostic(
      code: .unreadableFile, message: "the stored design is damaged, or a later version of headway wrote it")
    return Decoded(diagnostics: [error], sources: SourceMap(source: source), source: source)
  }

  private func decode(edited: (name: String, bytes: [UInt8])?, file: String) -> Decoded? {
    guard var texts = blankTexts else { return nil }
    if let edited { texts[edited.name] = edited.bytes }
    let opened = TemplateFiles(read: { [texts] in texts[$0] }, list: { _ in [] })
    guard let places = places(in: opened, edited: edited?.name),
      let design = ItemTokens.item(in: design, places: places), design.pairs != nil,
      let stored = ItemTokens.item(in: self.overlay ?? "~", places: places),
      (remarks ?? []).allSatisfy({ places.indices.contains($0.span) })
    else { return nil }
    let overlay = edited.map { Overlay(named: $0.name, opened) } ?? Overlay(root: stored)
    let summary = ImportSummary(formats: formats, files: files.map(\.name), resourceCount: resources)
    var decoded = Infrastructure.assemble(
      overlay.laid(over: (design, [:]), opened), overlay, opened, summary, file: file)
    decoded.platform?.safeguards = safeguards ?? []
    decoded.platform?.remarks = (remarks ?? []).map {
      $0.diagnostic(at: opened.storedSpans[places[$0.span]] ?? .fileStart)
    }
    return decoded
  }

  /// Empty lines in place of each file, so that a location still has its file and line; nil if the spans are invalid.
  private var blankTexts: [String: [UInt8]]? {
    var texts: [String: [UInt8]] = [:]
    var total = 0
    for file in files {
      guard file.spans.count.isMultiple(of: 3), file.spans.allSatisfy((0...TextGuard.maximumBytes).contains),
        FileBundle.path(file.name) == file.name
      else { return nil }
      let lines = file.spans.dropLast(2).last ?? 0
      total += lines
      guard total <= Self.mostLines else { return nil }
      texts[file.name] = Array(repeating: UInt8(ascii: "\n"), count: lines)
    }
    return texts
  }

  /// Opens the files, and returns a place for each span. Its column only tells it from the others of its line.
  private func places(in opened: TemplateFiles, edited: String?) -> [Place]? {
    var places: [Place] = []
    for file in files {
      guard let offset = opened.text(file.name)?.offset else { return nil }
      for start in stride(from: 0, to: file.spans.count, by: 3) {
        let line = offset + file.spans[start]
        let column = max(1, file.spans[start + 1])
        let place = Place(line: UInt32(line), column: UInt32(places.count + 1))
        places.append(place)
        guard file.name != edited else { continue }
        opened.storedSpans[place] = SourceSpan(
          line: line, column: column, endLine: line, endColumn: column + file.spans[start + 2])
      }
    }
    return places
  }
}
