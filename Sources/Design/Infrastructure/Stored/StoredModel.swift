import Documents
import GraphFile

/// An imported design without the text of its files, which may contain secrets. Runs, sessions and shards store this.
///
/// It is the first file of a `FileBundle`, as JSON. This format is released: later versions must still read it.
struct StoredModel: Codable {
  static let fileName = "(model)"

  struct File: Codable {
    let name: String
    /// Sorted triples of line, column and width. Everything else refers to a span by its index over all files.
    var spans: [Int] = []
  }

  struct Remark: Codable {
    let code: String
    let severity: Severity
    let topic: Diagnostic.Topic?
    let subject: String
    let names: [String]
    let isGuess: Bool
    let span: Int
    /// Nil for a note, because notes quote values that are not part of the design.
    let message: String?
    let hint: String?
  }

  /// The file that the user named, then those in which a stored value is located.
  var files: [File]
  let formats: [ImportSummary.Format]
  let resources: Int
  /// The design before the overlay is applied, as `ItemTokens`.
  let design: String
  /// The overlay without `from` and `parameters`, as `ItemTokens`.
  let overlay: String?
  let remarks: [Remark]?
  let safeguards: [Safeguard]?
}

extension StoredModel {
  init(_ reading: PlatformReading, _ sources: SourceMap) {
    let source = sources.source
    let overlay = Self.applied(sources.overlay, in: sources.root, names: reading.deployed.names)
    // Only these change a verdict or a severity.
    let remarks = reading.remarks.filter {
      $0.severity != .note || $0.topic == .unread || $0.topic == .undeployed || !$0.names.isEmpty
    }
    var used = Set(remarks.map(\.span))
    func collect(_ item: Item) {
      used.insert(source.span(of: item))
      for part in item.entries().map(\.key) + item.children { collect(part) }
    }
    collect(reading.deployed.root)
    if let overlay { collect(overlay) }
    var indices: [SourceSpan: Int] = [:]
    files = [File(name: source.parts[0].name)]
    for (index, span) in used.sorted().enumerated() {
      indices[span] = index
      if let name = source.part(withLine: span.line)?.name, name != files.last?.name { files.append(File(name: name)) }
      let line = source.origin(ofLine: span.line).line
      files[files.count - 1].spans += [line, span.column, span.endColumn - span.column]
    }
    func tokens(_ item: Item) -> String { ItemTokens.text(of: item) { indices[source.span(of: $0)] ?? 0 } }
    formats = reading.summary.formats
    resources = reading.summary.resourceCount
    design = tokens(reading.deployed.root)
    self.overlay = overlay.map(tokens)
    self.remarks = remarks.isEmpty ? nil : remarks.map { Remark($0, span: indices[$0.span] ?? 0) }
    safeguards = reading.safeguards.isEmpty ? nil : reading.safeguards
  }

  /// The parts of an overlay that are in the design `root`, with resource addresses replaced by their `names`.
  private static func applied(_ overlay: Item, in root: Item, names: [String: String]) -> Item? {
    guard !overlay.isEmpty else { return nil }
    var sections = overlay.without("from", "parameters").entries()
    for (index, section) in sections.enumerated() where ["nodes", "channels"].contains(section.name) {
      let present = Set(root.entries(section.name).map(\.name))
      let renamed = section.value.entries().map { pair in
        Pair(key: names[pair.name].map(pair.key.word) ?? pair.key, value: pair.value)
      }
      sections[index].value = section.value.map(pairs: renamed.filter { present.contains($0.name) })
    }
    return overlay.map(pairs: sections)
  }
}

extension StoredModel.Remark {
  fileprivate init(_ remark: Diagnostic, span: Int) {
    let finding = remark.severity == .note ? nil : remark
    self.init(
      code: remark.code, severity: remark.severity, topic: remark.topic, subject: remark.subject, names: remark.names,
      isGuess: remark.isGuess, span: span, message: finding?.message, hint: finding?.hint)
  }

  func diagnostic(at span: SourceSpan) -> Diagnostic {
    let summary =
      switch topic {
      case .unread: "a part of the system was not read"
      case .undeployed: "the overlay differs from what is deployed"
      case .guess, .caution, .unmodeled, nil: "guess: the value of a parameter was assumed"
      }
    var remark = Diagnostic(
      code: code, severity: severity, subject: subject, names: names, message: message ?? summary,
      hint: message == nil ? "see `headway check` of the original files" : hint, span: span)
    remark.topic = topic
    remark.isGuess = isGuess
    remark.isOmission = topic == .unread
    return remark
  }
}
