import Documents
public import GraphFile
import Primitives
import ProgressGraph

/// Reads a design from infrastructure-as-code files (docs/repositories.md).
///
/// Every format becomes a `Catalog` of resources in CloudFormation terms. `PlatformDesign` converts it to graph file
/// items that keep their source locations, and these are assembled like those of any graph file.
public enum Infrastructure {
  public static let overlayName = "headway.yaml"
  /// The name of an empty file in a bundle.
  private static let singleInstancesMark = "(one instance of each block)"

  /// Bundles an infrastructure file or overlay with the files that it references, for `decode`; nil for other files.
  public static func bundle(
    _ bytes: [UInt8], named name: String, withOverlay: Bool, read: @escaping (String) -> [UInt8]?,
    list: @escaping (String) -> [String]
  ) -> [UInt8]? {
    open(bytes, named: name, read: { $0 == overlayName && !withOverlay ? nil : read($0) }, list: list)?.files.bundle
      .bytes
  }

  /// The results of `bundle` and of `decode`, but the files are parsed and evaluated only once where that is possible.
  package static func bundleAndDecode(
    _ bytes: [UInt8], named name: String, file: String, read: @escaping (String) -> [UInt8]?,
    list: @escaping (String) -> [String]
  ) -> (bundle: [UInt8], decoded: Decoded)? {
    var seen: Set<String> = []
    func recording(_ path: String) -> [UInt8]? {
      let bytes = read(path)
      if bytes != nil { seen.insert(path) }
      return bytes
    }
    guard let (files, catalog, overlay) = open(bytes, named: name, read: recording, list: list) else { return nil }
    let bundle = files.bundle
    // A reader may look into a file and leave it out. The result must not depend on it, as the bundle lacks it.
    let isWhole = seen.isSubset(of: bundle.files.map(\.name))
    return (bundle.bytes, isWhole ? decode(catalog, overlay, files, file: file) : decode(bundle, file: file))
  }

  private static func open(
    _ bytes: [UInt8], named name: String, read: @escaping (String) -> [UInt8]?, list: @escaping (String) -> [String]
  ) -> (files: TemplateFiles, catalog: Catalog, overlay: Overlay)? {
    guard FileBundle.path(name) == name, let format = InfrastructureFormat(bytes, named: name) else { return nil }
    let files = TemplateFiles(
      read: { path in
        if let bytes = path == name ? bytes : read(path) { return bytes }
        // Nothing refers to a `*.tf` file by name, so no reader would miss it.
        let folder = FileBundle.path(".", from: path) ?? ""
        let isListed = path.hasSuffix(".tf") && list(folder).contains(path.pieces("/").last ?? path)
        return isListed ? TemplateFiles.unreadable : nil
      }, list: list)
    let (catalog, overlay) = catalog(of: name, isOverlay: format == .overlay, files)
    return (files, catalog, overlay)
  }

  /// The relative paths that the `source` lines of a `*.tf` file name, found without parsing it.
  public static func localModules(in bytes: [UInt8]) -> [String] {
    RawText(bytes).quotedValues(of: "source").filter { $0.hasPrefix(".") }
  }

  public static func files(inBundle bytes: [UInt8]) -> [String] { FileBundle(bytes)?.files.map(\.name) ?? [] }

  /// The files of a bundle with their contents; nil for any other text.
  package static func unbundle(_ bytes: [UInt8]) -> [(name: String, bytes: [UInt8])]? { FileBundle(bytes)?.files }

  package static func bundle(_ files: [(name: String, bytes: [UInt8])]) -> [UInt8] { FileBundle(files: files).bytes }

  /// A bundle that is read as version 0.2.0 read it, with one instance of each Terraform block; nil without Terraform.
  package static func withSingleInstances(_ bytes: [UInt8]) -> [UInt8]? {
    guard var bundle = FileBundle(bytes), bundle.files.contains(where: { $0.name.hasSuffix(".tf") }) else { return nil }
    bundle.files.append((singleInstancesMark, []))
    return bundle.bytes
  }

  /// Decodes a design from infrastructure files packed by `bundle`. Any other bytes are decoded as a graph file.
  public static func decode(_ bytes: [UInt8], file: String) -> Decoded {
    FileBundle(bytes).map { decode($0, file: file) } ?? GraphReader.decode(bytes, file: file)
  }

  /// The text to store for `decode`: a graph file as it is, but only the `StoredModel` of infrastructure files.
  ///
  /// A design with shared files or citations is stored merged, and without the citations, which have text of the code.
  /// Empty for a bundle that cannot be read.
  package static func storedBytes(of decoded: Decoded) -> [UInt8] {
    guard let reading = decoded.platform else {
      if decoded.source.parts.isEmpty, decoded.source.citations.all.isEmpty { return decoded.source.bytes }
      return decoded.graph == nil ? [] : Array(decoded.sources.graphFileText.utf8)
    }
    if let stored = reading.storedBundle { return stored }
    guard let model = try? JSONEncoding.bytes(of: StoredModel(reading, decoded.sources)) else {
      preconditionFailure("strings and integers can always be encoded")
    }
    return FileBundle(files: [(StoredModel.fileName, model)]).bytes
  }

  private static func decode(_ bundle: FileBundle, file: String) -> Decoded {
    if bundle.files[0].name == StoredModel.fileName { return StoredModel.decode(bundle, file: file) }
    if SharedFiles.hasIncludes(bundle.files[0].bytes), !bundle.files[0].name.hasSuffix(".tf") {
      return SharedFiles.decode(bundle, file: file)
    }
    let contents = Dictionary(bundle.files.map { ($0.name, $0.bytes) }) { first, _ in first }
    let folders = Dictionary(grouping: bundle.files.map { $0.name.pieces("/") }) { Array($0.dropLast()) }
    let files = TemplateFiles(read: { contents[$0] }, list: { folders[$0.pieces("/")]?.compactMap(\.last) ?? [] })
    let first = bundle.files[0]
    let isOverlay = InfrastructureFormat(first.bytes, named: first.name) == .overlay
    files.hasSingleInstances = contents[singleInstancesMark] != nil
    let (catalog, overlay) = catalog(of: first.name, isOverlay: isOverlay, files)
    _ = files.text(singleInstancesMark)
    return decode(catalog, overlay, files, file: file)
  }

  private static func decode(_ catalog: Catalog, _ overlay: Overlay, _ files: TemplateFiles, file: String) -> Decoded {
    let summary = ImportSummary(
      formats: files.formats.map(\.format).withoutRepeats, files: files.bundle.files.map(\.name),
      resourceCount: catalog.resources.count)
    guard !files.hasError else { return assemble(.nothing, overlay, files, summary, file: file) }
    let first = files.bundle.files[0].name
    let design = PlatformDesign(catalog, overlay, files)
    let deployed = design.root(named: first == CloudAssembly.manifestName ? "cdk-app" : stem(of: first))
    let root = overlay.laid(over: deployed, files)
    OverlayComparison.note(deployed.root, against: root, in: design)
    overlay.noteMistakenParameters(files)
    var decoded = assemble(root, overlay, files, summary, file: file)
    decoded.platform?.safeguards = design.safeguards
    decoded.platform?.deployed = deployed
    return decoded
  }

  /// Builds the graph of `root`, to which the overlay is already applied.
  static func assemble(
    _ root: Item, _ overlay: Overlay, _ files: TemplateFiles, _ summary: ImportSummary, file: String
  ) -> Decoded {
    let (findings, remarks) = files.finish(file: file)
    let source = findings.source
    guard !findings.hasError else {
      return Decoded(graph: nil, diagnostics: findings.sorted(), sources: SourceMap(source: source), source: source)
    }
    var decoded = GraphReader.assemble(root, findings)
    decoded.graph?.isOnPlatform = true
    if let citation = decoded.source.citations.all.first {
      decoded.graph = nil
      decoded.diagnostics.append(
        Diagnostic(
          code: .conflictingKeys, message: "an overlay cannot have `source`",
          hint: "`headway import` writes a graph file, which can", span: source.span(of: citation.item)))
    }
    // Drop warnings that are normal for templates, such as for uncalled functions or for having no expectations.
    decoded.diagnostics.removeAll {
      $0.code == DiagnosticCode.nothingExpected.rawValue
        || $0.severity == .warning && source.part(withLine: $0.span.line)?.name != files.name(of: overlay.root)
    }
    (decoded.sources.overlay, decoded.sources.openParameters) = (overlay.root, files.openParameters.sorted())
    decoded.platform = PlatformReading(hasGoals: overlay.hasGoals, remarks: remarks, summary: summary)
    return decoded
  }

  /// Collects the cloud resources of a design and loads its overlay. This is the only import phase that opens files.
  private static func catalog(of name: String, isOverlay: Bool, _ files: TemplateFiles) -> (Catalog, Overlay) {
    var catalog = Catalog()
    let start = Item(content: .faulty, place: Place(line: 2, column: 1))
    // Open the file that the user named before any other, because it must come first in the file bundle.
    _ = files.text(name)
    var overlay = isOverlay ? Overlay(named: name, files) : Overlay(beside: name, files)
    if let key = overlay.root.pair("include")?.key {
      files.error(.conflictingKeys, at: key, "an overlay cannot have `include`", hint: "write those parts in this file")
    }
    let paths = overlay.root.isEmpty ? [start.word(name)] : overlay.root.all("from")
    if paths.isEmpty { files.error(.wrongType, at: overlay.root["from"] ?? start, "`from` names no file") }
    var seen: Set<String> = []
    for path in paths where !files.hasError {
      if TerraformVariables.isFile(path.text ?? "") { continue }
      if let name = path.text.flatMap({ FileBundle.path($0) }), let (source, _) = files.text(name),
        name.hasSuffix(".tf") || InfrastructureFormat.isTerraformSource(source.bytes)
      {
        let folder = FileBundle.path(".", from: name) ?? ""
        guard seen.insert(folder).inserted else { continue }
        guard name.hasSuffix(".tf") else {
          files.error(.wrongType, at: path, "Terraform source is read from files called `*.tf` only")
          break
        }
        catalog.file = name
        files.declare(name, as: .terraform)
        TerraformSource(folder: folder, scope: "\(catalog.resources.count)/", overlay: overlay.root, files)
          .read(into: &catalog)
      } else if let root = files.document(at: path) ?? manifest(in: path, files) {
        for (root, path) in CloudAssembly.isManifest(root) ? CloudAssembly.stacks(root, files) : [(root, path)]
        where seen.insert(files.name(of: root)).inserted {
          read(root, at: path, overlay, files, into: &catalog)
        }
      } else if !files.hasError {
        files.error(
          .unreadableFile, at: path, "cannot read \(path.kindText)", hint: "name a file inside the repository")
      }
    }
    catalog.settleNames()
    overlay.root = catalog.groups.spread(overlay.root, over: catalog.resources)
    catalog.supplyDefinitions(from: overlay.root["parameters"], files)
    catalog.noteAssumptions(in: files)
    return (catalog, overlay)
  }

  private static func manifest(in folder: Item, _ files: TemplateFiles) -> Item? {
    folder.text.flatMap { files.document(at: folder.word("\($0)/\(CloudAssembly.manifestName)")) }
  }

  private static func read(
    _ root: Item, at path: Item, _ overlay: Overlay, _ files: TemplateFiles, into catalog: inout Catalog
  ) {
    let (name, parameters) = (files.name(of: root), overlay.root["parameters"])
    let stack = StackReading(files: files, scope: "\(catalog.resources.count)/", parameters: parameters)
    catalog.file = name
    if let format = ImportSummary.Format(root) { files.declare(name, as: format) }
    switch InfrastructureFormat(root) {
    case .cloudFormation where root.entries("Resources").isEmpty:
      files.error(.emptyFile, at: root.pair("Resources")?.key ?? root, "this template has no `Resources`")
    case .cloudFormation: stack.read(root, into: &catalog)
    case .serverless: ServerlessFile(root, stack).read(into: &catalog)
    case .terraform: TerraformPlan(root, scope: stack.scope, files).read(into: &catalog)
    case .statesLanguage:
      let key = root.pair("StartAt")?.key ?? root
      let properties = key.map(["Definition": root])
      catalog.add(
        Resource(id: name, name: stem(of: name), type: "AWS::StepFunctions::StateMachine", key: key, values: properties)
      )
    case .overlay, .terraformSource, .cloudAssembly, nil:
      files.error(.wrongType, at: path, "\(path.kindText) is not a template, state machine, plan or serverless.yml")
    }
  }

  static func stem(of path: String) -> String {
    [".json", ".yaml", ".yml", ".tf", ".asl", ".template"].reduce(path.pieces("/").last ?? path) {
      $0.removing(suffix: $1)
    }
  }
}
