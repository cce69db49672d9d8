package import Documents
import Primitives
public import ProgressGraph

/// Reads graph files: text in, a validated graph with the place of everything in it out, or located diagnostics.
public enum GraphReader {
  /// Decodes a file's bytes. Never throws, traps or hangs, whatever the bytes are.
  ///
  /// - Parameter file: how messages name the file; nothing is opened.
  public static func decode(_ bytes: [UInt8], file: String) -> Decoded {
    var decoded = read(bytes, file: file)
    guard decoded.graph == nil else { return decoded }
    decoded.diagnostics = PastedText.explain(decoded.diagnostics, of: decoded.source) {
      read($0, file: file).diagnostics
    }
    return decoded
  }

  private static func read(_ bytes: [UInt8], file: String) -> Decoded {
    var findings = Findings(checking: bytes, file: file)
    if !findings.hasError, let root = YamlDocument.read(&findings) {
      guard let obstacle = obstacle(in: root, of: findings.source) else { return assemble(root, findings) }
      findings.add(obstacle)
    }
    let source = findings.source
    return Decoded(graph: nil, diagnostics: findings.sorted(), sources: SourceMap(source: source), source: source)
  }

  /// Decodes an edit of a valid graph file, with the result of `decode(_:file:)`. It does not parse the text again, and
  /// checks only the changed parts against the schema.
  package static func decode(_ text: YamlText, editOf known: Decoded) -> Decoded {
    precondition(known.graph?.isOnPlatform == false, "only a valid graph file has been checked whole")
    let findings = Findings(checking: text.bytes, file: known.source.file)
    if !findings.hasError, let root = text.root.plainTree, obstacle(in: root, of: findings.source) == nil {
      let edited = EditedDocument(root, editOf: known.sources.root)
      let decoded = assemble(canonical: edited.whole, checking: edited.changes, findings)
      if decoded.graph != nil { return decoded }
    }
    return decode(text.bytes, file: known.source.file)
  }

  /// Why a document is no design without other files; nil if it is one.
  package static func obstacle(in root: Item, of source: SourceText) -> Diagnostic? {
    if let key = (root.pair("from") ?? root.pair("parameters"))?.key {
      return Diagnostic(
        code: .misplacedKey, message: "\(key.kindText) belongs to an overlay, and there is no infrastructure file here",
        hint: "name one in the same folder as this file: `from: template.yaml`", span: source.span(of: key))
    }
    if isShared(root), let key = root.pair("shared")?.key {
      return Diagnostic(
        code: .misplacedKey, message: "a shared file is no design of its own",
        hint: "name a design that includes it; if there is none, write one, or remove `shared`",
        span: source.span(of: key))
    }
    return root.pair("include").map {
      Diagnostic(
        code: .unreadableFile, message: "included files cannot be read here",
        hint: "only a design that is a file of its own can have `include`", span: source.span(of: $0.key))
    }
  }

  package static func isShared(_ root: Item) -> Bool { root["shared"]?.text.flatMap { Spelling.flag($0) } == true }

  package static func assemble(_ root: Item, _ findings: Findings) -> Decoded {
    var (root, findings) = (Respelling.canonical(root, as: .table(Tables.graph)), findings)
    let decoded = assemble(canonical: root, checking: root, findings)
    guard decoded.graph == nil else { return decoded }
    // Read on as if the hints for everyday words had been followed, so that one round of corrections is enough. Each
    // pass reaches what is nested in the words of the pass before.
    var passes = 0
    while passes < mostCorrectionPasses {
      var trial = Findings(source: findings.source)
      trial.check(root, .table(Tables.graph))
      guard !trial.corrections.isEmpty else { break }
      for (_, correction) in trial.corrections.sorted(by: { $0.key < $1.key }) { findings.add(correction.error) }
      root = Respelling.canonical(root.replacingWords(trial.corrections.mapValues(\.word)), as: .table(Tables.graph))
      passes += 1
    }
    return passes == 0 ? decoded : assemble(canonical: root, checking: root, findings)
  }

  private static let mostCorrectionPasses = 6

  private static func assemble(canonical root: Item, checking unchecked: Item, _ findings: Findings) -> Decoded {
    var (root, findings, source) = (root, findings, findings.source)
    findings.check(unchecked, .table(Tables.graph))
    source.citations = Citations(takingFrom: &root, &findings)
    var assembly = GraphAssembly(findings: findings, root: root)
    assembly.readGraph()
    let hasError = assembly.findings.hasError
    return Decoded(
      graph: hasError ? nil : assembly.graph, diagnostics: assembly.findings.sorted(), sources: assembly.sources,
      source: source)
  }

  /// Decodes a text, as `decode(_:file:)` on its UTF-8 bytes.
  public static func decode(_ text: String, file: String) -> Decoded {
    decode(Array(text.utf8), file: file)
  }
}

extension GraphReader {
  /// True for what can stand in a file as a date, such as `2027-01-31`: a day that exists.
  public static func isDate(_ text: String) -> Bool { (try? ScalarReading.date(text).get()) != nil }
}

extension Item {
  /// Replaces the keys and scalars that begin at these places.
  fileprivate func replacingWords(_ words: [Place: String]) -> Item {
    var item = self
    if let pairs {
      // A key that the map has already would be a mistake that the user did not make.
      var names = Set(pairs.map(\.name))
      item.content = .map(
        pairs.map { pair in
          let key = pair.key.replacingWords(words)
          return Pair(
            key: names.insert(key.text ?? "").inserted ? key : pair.key, value: pair.value.replacingWords(words))
        })
    } else if let elements {
      item.content = .list(elements.map { $0.replacingWords(words) })
    } else if text != nil, let word = words[place] {
      item.content = .scalar(word, isPlain: true)
    }
    return item
  }
}

/// What a file says, or why it says nothing.
public struct Decoded: Sendable {
  /// Nil exactly when there is an error among the diagnostics.
  public var graph: Graph?
  /// Errors and warnings, sorted by position.
  public var diagnostics: [Diagnostic]
  public var sources: SourceMap
  public var source: SourceText
  /// Nil for a design that was not read out of infrastructure files.
  public var platform: PlatformReading?

  package init(
    graph: Graph? = nil, diagnostics: [Diagnostic], sources: SourceMap, source: SourceText,
    platform: PlatformReading? = nil
  ) {
    self.graph = graph
    self.diagnostics = diagnostics
    self.sources = sources
    self.source = source
    self.platform = platform
  }
}

extension GraphReader {
  /// Reads one fault as `--fault` gives it, such as `{crash: pay, after: work}`, against a graph.
  ///
  /// The spans of the diagnostics are places in the argument's own text.
  public static func decodeFault(_ text: String, in graph: Graph) -> Result<Fault, FaultMistakes> {
    readFault(text, in: graph).flatMapError { mistakes in
      for quoted in UnquotedFault.readings(of: text) {
        if case .success(let fault) = readFault(quoted, in: graph) { return .success(fault) }
      }
      let diagnostics = PastedText.explain(mistakes.diagnostics, of: mistakes.source) { mended in
        guard case .failure(let left) = readFault(String(decoding: mended, as: UTF8.self), in: graph) else { return [] }
        return left.diagnostics
      }
      return .failure(FaultMistakes(diagnostics: diagnostics, source: mistakes.source))
    }
  }

  /// Resolves the names of a fault that is known to be well formed; nil if the graph lacks one.
  package static func fault(_ value: YamlValue, text: String, in graph: Graph) -> Fault? {
    var findings = Findings(checking: Array(text.utf8), file: "--fault")
    let item = Respelling.canonical(value.item, as: .variants(StepTables.faults))
    var fault = FaultReader(graph: graph).read(item, &findings)
    fault?.text = text
    return findings.hasError ? nil : fault
  }

  private static func readFault(_ text: String, in graph: Graph) -> Result<Fault, FaultMistakes> {
    var findings = Findings(checking: Array(text.utf8), file: "--fault")
    if text.allSatisfy(\.isWhitespace) {
      // The reader of documents would ask for what a graph file needs.
      let hint = "such as `{crash: NODE, after: work}`"
      findings.add(Diagnostic(code: .emptyFile, message: "a fault was expected here", hint: hint))
    }
    var fault: Fault?
    if !findings.hasError, let typed = YamlDocument.read(&findings) {
      let item = Respelling.canonical(typed, as: .variants(StepTables.faults))
      findings.check(item, .variants(StepTables.faults))
      fault = FaultReader(graph: graph).read(item, &findings)
    }
    guard let fault, !findings.hasError else {
      return .failure(FaultMistakes(diagnostics: findings.sorted(), source: findings.source))
    }
    return .success(fault)
  }
}

/// Why a text is no fault of a graph. Never without a diagnostic.
public struct FaultMistakes: Error, Sendable {
  public var diagnostics: [Diagnostic]
  /// The argument's text.
  public var source: SourceText
}
