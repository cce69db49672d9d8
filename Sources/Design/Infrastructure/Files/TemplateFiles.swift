import Documents
import GraphFile

/// The state of reading one design's files: their texts, the diagnostics, and the remaining work budget.
///
/// All phases of one import share one instance. The line numbers of parsed values refer to `bundle`.
final class TemplateFiles {
  static let mostFiles = 5_000
  private static let mostBytes = 16 * TextGuard.maximumBytes
  /// Takes the place of a file that exists but cannot be read, so that the bundle still reports it.
  static let unreadable = Array("# Headway could not read this file.\n".utf8)
  /// The maximum nesting depth of values, including references.
  static let deepest = 120

  let read: (String) -> [UInt8]?
  let list: (String) -> [String]
  private(set) var bundle = FileBundle()
  private var parts: [(name: String, firstLine: Int)] = []
  private var opened: [String: (source: SourceText, offset: Int)] = [:]
  private var documents: [String: Item] = [:]
  private var lineCount = 0
  private var byteCount = 0
  private var mistakes: [(diagnostic: Diagnostic, item: Item?)] = []
  private var remarks: [(remark: Diagnostic, item: Item)] = []
  /// The template parameters that have no value although a number in the design depends on them.
  var openParameters: Set<String> = []
  /// The names of the nodes and channels that another deployment of the same files would have.
  var switchedOff: Set<String> = []
  /// The format of each file that declares resources, in the order of reading.
  private(set) var formats: [(file: String, format: ImportSummary.Format)] = []
  /// As `SourceText.storedSpans`.
  var storedSpans: [Place: SourceSpan] = [:]
  /// What is read in place of a file, by its name: its text without the values of sensitive variables.
  var substitutes: [String: [UInt8]] = [:]
  /// True if `count` and `for_each` of Terraform make one instance, under the name of its block.
  var hasSingleInstances = false
  private var said: Set<String> = []
  /// The parsing work still allowed. It grows with the input size, so only expanding loops or references exhausts it.
  private var work = 100_000

  init(read: @escaping (String) -> [UInt8]?, list: @escaping (String) -> [String]) {
    (self.read, self.list) = (read, list)
  }

  var hasError: Bool { !mistakes.isEmpty }
  var hasUnreadParts: Bool { remarks.contains { $0.remark.topic == .unread } }

  // MARK: Files

  /// Returns a file's text, and adds the file to the bundle on first use. `offset` counts the bundle's lines before it.
  func text(_ name: String) -> (source: SourceText, offset: Int)? {
    if let known = opened[name] { return known }
    guard !isFull, let bytes = substitutes[name] ?? read(name) else { return nil }
    let (source, found) = TextGuard.clean(bytes, file: name, isForeign: true)
    let offset = lineCount + 1
    // If the file ends in a carriage return, that and the line feed that the bundle appends count as one line break.
    lineCount = offset + source.lineCount - (source.bytes.last == 0x0D ? 1 : 0)
    byteCount += bytes.count
    work += bytes.count / 2
    bundle.files.append((name, bytes))
    parts.append((name, offset + 1))
    opened[name] = (source, offset)
    add(found, below: offset)
    let start = Item(content: .faulty, place: Place(line: UInt32(offset + 1), column: 1))
    if bytes == Self.unreadable {
      unread("`\(name)` is not read", at: start, hint: "it has to be a readable file inside the repository")
    }
    if isFull {
      unread(
        "no file after `\(name)` is read: the design has more than \(Self.mostFiles) files or \(Self.mostBytes >> 20) MiB",
        at: start, hint: "check its modules or stacks one by one")
    }
    return (source, offset)
  }

  private var isFull: Bool { parts.count > Self.mostFiles || byteCount > Self.mostBytes }

  func document(_ name: String, isOverlay: Bool = false) -> Item? {
    if let known = documents[name] { return known }
    guard let (source, offset) = text(name), !hasError else { return nil }
    func parse(_ source: SourceText) -> (root: Item?, findings: Findings) {
      var findings = Findings(source: source)
      let root = YamlDocument.read(
        &findings, isForeign: !isOverlay, shortForms: isOverlay ? nil : { Intrinsics.function(tagged: $0) })
      return (root, findings)
    }
    let (root, findings) = parse(source)
    let errors = findings.list.filter { $0.severity == .error }
    if let root, errors.isEmpty {
      add(PastedText.strayIndents(in: root, of: source), below: offset)
    } else {
      add(
        PastedText.explain(errors, of: source) { parse(SourceText(file: name, bytes: $0)).findings.list }, below: offset
      )
    }
    for doubled in findings.list where doubled.severity == .warning {
      let place = Place(line: UInt32(doubled.span.line + offset), column: UInt32(doubled.span.column))
      note(doubled.message, at: Item(content: .faulty, place: place))
    }
    guard !hasError else { return nil }
    documents[name] = root?.moved { Place(line: $0.line + UInt32(offset), column: $0.column) }
    return documents[name]
  }

  /// Parses the file that `path` names. The path is relative to the file in which `path` is written.
  func document(at path: Item) -> Item? {
    path.text.flatMap { FileBundle.path($0, from: name(of: path)) }.flatMap { document($0) }
  }

  func declare(_ name: String, as format: ImportSummary.Format) { formats.append((name, format)) }

  func name(of item: Item) -> String { part(with: item)?.name ?? "" }
  func line(of item: Item) -> Int { Int(item.place.line) - (part(with: item)?.firstLine ?? 1) + 1 }

  private func part(with item: Item) -> (name: String, firstLine: Int)? {
    FileBundle.part(withLine: Int(item.place.line), of: parts)
  }

  /// Parses a JSON string into an object; returns other values unchanged. A literal block keeps its line numbers.
  func object(_ item: Item?) -> Item? {
    guard let item, let text = item.text, spend(text.utf8.count / 16, at: item) else { return item }
    guard let root = Self.parse(Array(text.utf8)), root.pairs != nil else { return item.unknown }
    let (source, line) = (opened[name(of: item)]?.source, line(of: item))
    guard let source, source.rest(from: Place(line: UInt32(line), column: item.place.column)).prefix(12).contains("|")
    else { return root.placed(at: item) }
    let indent = UInt32(source.line(line + 1).prefix { $0 == " " }.count)
    let room = UInt32(max(0, source.lineCount - line))
    return root.moved { Place(line: item.place.line + min($0.line, room), column: $0.column + indent) }
  }

  static func parse(_ bytes: [UInt8]) -> Item? {
    let (source, mistakes) = TextGuard.clean(bytes, file: "", isForeign: true)
    var findings = Findings(source: source)
    return mistakes.isEmpty ? YamlDocument.read(&findings, isForeign: true) : nil
  }

  // MARK: Diagnostics

  /// Deducts `amount` from the limit on parsing work. Returns false once the import must stop.
  func spend(_ amount: Int = 1, depth: Int = 0, at item: Item) -> Bool {
    guard !hasError else { return false }
    work -= amount
    if depth > Self.deepest { error(.tooDeep, at: item, "references form a cycle here, or are nested too deeply") }
    if work < 0 { error(.tooMany, at: item, "the loops and references of this file expand to too many values") }
    return !hasError
  }

  func error(_ code: DiagnosticCode, at item: Item, _ message: String, hint: String? = nil) {
    mistakes.append((Diagnostic(code: code, message: message, hint: hint), item))
  }

  /// Adds a note that `item` was guessed, if it is marked as a guess, or else that it was left out of the import.
  func note(_ message: String, at item: Item, hint: String? = nil) {
    var note = Diagnostic(note: message, topic: item.origin == .guess ? .guess : .unmodeled, hint: hint)
    (note.isGuess, note.isOmission) = (item.origin == .guess, item.origin != .guess)
    remark(note, at: item)
  }

  /// Adds a note that a part of the system was not read. `hint` says how to supply it.
  func unread(_ message: String, at item: Item, hint: String) {
    var note = Diagnostic(note: message, topic: .unread, hint: hint)
    note.isOmission = true
    remark(note, at: item)
  }

  /// Adds a note about a setting that may be wrong, depending on requirements that the imported files do not state.
  func caution(_ message: String, at item: Item, hint: String? = nil) {
    remark(Diagnostic(note: message, topic: .caution, hint: hint), at: item)
  }

  func remark(_ remark: Diagnostic, at item: Item) {
    if said.insert(remark.message).inserted { remarks.append((remark, item)) }
  }

  private func add(_ found: [Diagnostic], below offset: Int) {
    for var diagnostic in found {
      diagnostic.span.move(by: offset)
      for index in diagnostic.related.indices { diagnostic.related[index].span.move(by: offset) }
      mistakes.append((diagnostic, nil))
    }
  }

  /// All errors, warnings and notes of the import, with locations in the text that bundles all imported files.
  func finish(file: String) -> (findings: Findings, remarks: [Diagnostic]) {
    let clean = FileBundle(files: parts.map { ($0.name, opened[$0.name]?.source.bytes ?? []) })
    var source = SourceText(file: file, bytes: clean.bytes)
    source.parts = parts
    source.storedSpans = storedSpans
    var findings = Findings(source: source)
    for (var diagnostic, item) in mistakes {
      if let item { diagnostic.span = source.span(of: item) }
      findings.add(diagnostic)
    }
    for index in remarks.indices { remarks[index].remark.span = source.span(of: remarks[index].item) }
    return (findings, remarks.map(\.remark).sorted { $0.span < $1.span })
  }
}

extension SourceSpan {
  fileprivate mutating func move(by lines: Int) { (line, endLine) = (line + lines, endLine + lines) }
}
