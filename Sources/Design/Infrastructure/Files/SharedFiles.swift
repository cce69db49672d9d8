import Documents
package import GraphFile
import Primitives

/// A design and the shared files that it includes, as one `FileBundle` and as one document (docs/graph-file.md).
public enum SharedFiles {
  /// Takes the place of a file outside the project, so that the bundle still reports it.
  public static let outsideProject = Array("# Headway may not read this file.\n".utf8)

  /// The sections whose parts are merged by name.
  package static let sections = ["rows", "channels", "nodes", "logs"]
  private static let allowedKeys = sections + ["allow", "headway", "shared"]
  /// Another design may use what this one does not.
  private static let unusedPartCodes = [
    DiagnosticCode.untriggeredNode, .unansweredWait, .unheardSignal, .idleRow,
  ].map(\.rawValue)

  /// True for a file that says `shared: true`, and has nothing that only a design can have.
  public static func isShared(_ bytes: [UInt8]) -> Bool {
    let keys = RawText(bytes).topLevelKeys
    guard keys.contains("shared"), !keys.contains("expect"), !keys.contains("scenarios"),
      keys.contains(where: (sections + ["allow"]).contains)
    else { return false }
    // With a syntax error, the designs that include it report that.
    return TemplateFiles.parse(bytes).map(GraphReader.isShared) ?? true
  }

  /// The paths that a design includes, from its folder.
  public static func included(by bytes: [UInt8]) -> [String] {
    guard hasIncludes(bytes) else { return [] }
    return TemplateFiles.parse(bytes)?.all("include").compactMap { $0.text.flatMap { FileBundle.path($0) } } ?? []
  }

  /// Bundles a design with its shared files, for `Infrastructure.decode`; nil if it has no `include`.
  public static func bundle(_ bytes: [UInt8], named name: String, read: (String) -> [UInt8]?) -> [UInt8]? {
    guard FileBundle.path(name) == name, hasIncludes(bytes) else { return nil }
    let names = included(by: bytes).withoutRepeats.filter { $0 != name }.prefix(TemplateFiles.mostFiles)
    return FileBundle(files: [(name, bytes)] + names.compactMap { name in read(name).map { (name, $0) } }).bytes
  }

  static func hasIncludes(_ bytes: [UInt8]) -> Bool {
    RawText(bytes).topLevelKeys.contains("include") && InfrastructureFormat(bytes) == nil
  }

  static func decode(_ bundle: FileBundle, file: String) -> Decoded {
    let contents = Dictionary(bundle.files.map { ($0.name, $0.bytes) }) { first, _ in first }
    let files = TemplateFiles(read: { contents[$0] }, list: { _ in [] })
    let design = files.document(bundle.files[0].name, isOverlay: true) ?? .nothing
    let shared = documents(includedBy: design, files)
    // The bundle's text must have every file, so that a change of any of them is noticed.
    for file in bundle.files { _ = files.text(file.name) }
    var findings = files.finish(file: file).findings
    let source = findings.source
    let root = findings.hasError ? .nothing : merge(design, over: shared, &findings)
    if let obstacle = GraphReader.obstacle(in: root, of: source) { findings.add(obstacle) }
    guard !findings.hasError else {
      return Decoded(graph: nil, diagnostics: findings.sorted(), sources: SourceMap(source: source), source: source)
    }
    var decoded = GraphReader.assemble(root, findings)
    for document in shared { decoded.source.citations.addUnused(of: document) }
    decoded.diagnostics.removeAll { unusedPartCodes.contains($0.code) && !source.isInFirstPart($0.span.line) }
    return decoded
  }

  // MARK: Reading

  /// In the order of their paths, so that the order under `include` changes nothing.
  private static func documents(includedBy design: Item, _ files: TemplateFiles) -> [Item] {
    guard let include = design.pair("include") else { return [] }
    let paths = design.all("include")
    if paths.isEmpty { files.error(.wrongType, at: include.key, "`include` names no file") }
    var seen: Set<String> = []
    return paths.sorted { $0.text ?? "" < $1.text ?? "" }.compactMap { path in
      guard let document = document(at: path, files), seen.insert(files.name(of: document)).inserted else { return nil }
      for pair in document.entries() { check(pair, files) }
      return document
    }
  }

  private static func document(at path: Item, _ files: TemplateFiles) -> Item? {
    guard let text = path.text else {
      files.error(.wrongType, at: path, "expected the path of a shared file, found \(path.kindText)")
      return nil
    }
    guard let name = FileBundle.path(text), files.read(name) != outsideProject else {
      files.error(
        .outsideProject, at: path, "\(path.kindText) leads out of the project",
        hint: "the project is the nearest folder with `headway.toml` or `.git`")
      return nil
    }
    guard files.read(name) != nil else {
      files.error(
        .unreadableFile, at: path, "cannot read \(path.kindText)", hint: "the path starts at this file's folder")
      return nil
    }
    guard let document = files.document(name, isOverlay: true) else { return nil }
    guard GraphReader.isShared(document) else {
      files.error(
        .notShared, at: path, "\(path.kindText) is not a shared file",
        hint: "move the common parts to a file that says `shared: true`")
      return nil
    }
    return document
  }

  private static func check(_ pair: Pair, _ files: TemplateFiles) {
    if !allowedKeys.contains(pair.name) {
      files.error(
        .misplacedKey, at: pair.key, "a shared file cannot have \(pair.key.kindText)",
        hint: "it can have `rows`, `channels`, `nodes`, `logs` and `allow`; the rest belongs in each design")
    } else if pair.name == "headway", pair.value.text != "1" {
      files.error(
        .unknownVersion, at: pair.value, "this format version is not known", hint: "this program reads version 1")
    }
  }

  // MARK: Merging

  private static func merge(_ design: Item, over shared: [Item], _ findings: inout Findings) -> Item {
    var root = design.without("include")
    for section in sections + ["allow"] {
      let theirs = shared.compactMap { $0.pair(section) }.filter { !$0.value.isEmpty }
      guard let first = theirs.first else { continue }
      let own = design.pair(section).flatMap { $0.value.isEmpty ? nil : $0 }
      let all = (own.map { [$0] } ?? []) + theirs
      // The schema check then reports a section of the wrong form.
      let malformed = all.first { section == "allow" ? $0.value.elements == nil : $0.value.pairs == nil }
      let value =
        section == "allow"
        ? all[0].value.list(all.flatMap(\.value.children))
        : all[0].value.map(pairs: parts(own?.value.entries() ?? [], over: declarations(in: theirs, &findings)))
      root = root.map(
        pairs: root.without(section).entries() + [malformed ?? Pair(key: (own ?? first).key, value: value)])
    }
    return root
  }

  private static func declarations(in sections: [Pair], _ findings: inout Findings) -> [Pair] {
    var firstKeys: [String: Item] = [:]
    let source = findings.source
    return sections.flatMap { $0.value.entries() }.filter { part in
      guard let first = firstKeys.updateValue(part.key, forKey: part.name) else { return true }
      findings.add(
        Diagnostic(
          code: .duplicateName, message: "two shared files have \(part.key.kindText)", hint: "keep it in one of them",
          span: source.span(of: part.key), related: [.init(span: source.span(of: first), message: "the other one")]))
      return false
    }
  }

  /// The design's own parts come first. One that a shared file declares keeps that place, and takes the design's keys.
  private static func parts(_ own: [Pair], over shared: [Pair]) -> [Pair] {
    let declared = Dictionary(shared.map { ($0.name, $0) }) { first, _ in first }
    let named = Set(own.map(\.name))
    let merged = own.map { part in
      declared[part.name].map { Pair(key: $0.key, value: keys(of: part.value, over: $0.value)) } ?? part
    }
    return merged + shared.filter { !named.contains($0.name) }
  }

  private static func keys(of own: Item, over shared: Item) -> Item {
    guard !own.isEmpty else { return shared }
    // `orders: queue` is short for `orders: {kind: queue}`.
    let (own, shared) = (
      own.text == nil ? own : own.map(["kind": own]), shared.text == nil ? shared : shared.map(["kind": shared])
    )
    guard own.pairs != nil else { return own }
    guard shared.pairs != nil || shared.isEmpty else { return shared }
    return own.over(shared).mapValues { key, value in
      key == "handlers" && value.pairs != nil ? value.over(shared["handlers"]) : value
    }
  }
}

extension SourceText {
  /// False for a line of any other file of a bundle than the one that the user named.
  package func isInFirstPart(_ line: Int) -> Bool { parts.count < 2 || line < parts[1].firstLine }
}
