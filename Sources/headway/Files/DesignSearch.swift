import Infrastructure
import Primitives
import Results
import SystemPackage

/// What the GRAPH arguments of a command stand for. A named file is always read; a folder is scanned.
///
/// A file that is named twice is taken once, however it is spelled. What cannot be looked into is a failure at its
/// place: a design that nobody saw must not count as one that passed.
struct DesignSearch {
  /// In the order of the arguments; those of a folder in path order.
  private(set) var designs: [GraphPaths.Resolved] = []
  /// In path order, with paths as they are to be printed.
  private(set) var skipped: [SkippedInput] = []
  let scan: FolderScan

  init(_ arguments: [String], listing: GraphPaths.Listing = GraphPaths.entries, jobs: Int? = nil) {
    let arguments = arguments.map(Self.withStages)
    let folders = arguments.filter(GraphPaths.isFolder)
    let workers = Workers(jobs: jobs ?? Workers.processors)
    scan = FolderScan(folders, listing: listing, workers: workers)
    let found = folders.flatMap { scan.designs[$0] ?? [] }
    let scanned = Dictionary(found.map { (Self.unit(of: $0.path), $0) }) { first, _ in first }
    var seen: Set<String> = []
    for argument in arguments {
      var own = scan.designs[argument]?.sorted { GraphPaths.precedes($0.path, $1.path) }
      if own == nil, scanned[Self.unit(of: argument)] == nil, scan.members.contains(GraphPaths.place(of: argument)) {
        continue
      }
      if own?.isEmpty == true, !holdsAnything(argument, found) {
        let message = "there is no *.yaml file below this folder that is a design, and no infrastructure file"
        own = [.failure(path: argument, message: message)]
      }
      designs += (own ?? Self.designs(named: argument)).filter { seen.insert(Self.unit(of: $0.path)).inserted }
    }
    let named = designs
    designs = workers.map(named.count) { position in
      guard case .file(let path) = named[position], Interruption.signal == nil else { return named[position] }
      return FoundDesign(at: path, scanned: nil).map { .found($0) } ?? named[position]
    }
    let unread = scan.skipped.filter { input in
      let product = InputKind.product(of: GraphPaths.name(of: input.path)).map {
        GraphPaths.folder(of: input.path) + $0
      }
      return ![input.path, product ?? input.path].map(Self.unit).contains(where: seen.contains)
    }
    skipped = Self.folded(unread)
  }

  /// Each standalone design that has the name of an overlay, with an infrastructure file beside it. It passes without
  /// any of that file's settings, and its expectations do not apply to that file.
  var overlaysWithoutFrom: [(path: String, template: String)] {
    func kind(of path: String) -> InputKind? {
      guard (try? GraphPaths.fileType(of: path)) == .regular else { return nil }
      return try? InputKind(named: GraphPaths.name(of: path)) { try InputFile.read(path, limit: GraphInput.sizeLimit) }
    }
    let paths = designs.filter { $0.found != nil || GraphPaths.name(of: $0.path) == Infrastructure.overlayName }
      .map { GraphPaths.folder(of: $0.path) + Infrastructure.overlayName }
    return paths.withoutRepeats.filter { kind(of: $0) == .design }.compactMap { path in
      let folder = GraphPaths.folder(of: path)
      let names = ((try? GraphPaths.entries(of: folder + ".")) ?? []).filter(InputKind.mayMatter)
      let template = names.first { [.template, .stateMachine, .terraformSource].contains(kind(of: folder + $0)) }
      let assembly = GraphPaths.exists(folder + "cdk.out/" + CloudAssembly.manifestName) ? "cdk.out" : nil
      return (template ?? assembly).map { (path, folder + $0) }
    }
  }

  /// A shared file stands for the designs that include it, as a git hook needs.
  private static func designs(named path: String) -> [GraphPaths.Resolved] {
    guard SharedFileUsers.isShared(path) else { return [.file(path: path)] }
    let users = SharedFileUsers.designs(including: path)
    // Read alone, it gets the error that says what it is.
    return (users.isEmpty ? [path] : users).map { .file(path: $0) }
  }

  /// True if something below a folder is checked under another argument, or is reported as skipped.
  private func holdsAnything(_ folder: String, _ found: [GraphPaths.Resolved]) -> Bool {
    let prefix = (GraphPaths.real(folder) ?? folder) + "/"
    let paths = scan.skipped.map(\.path) + found.flatMap { [$0.path] + ($0.found?.parts ?? []) }
    return paths.contains { GraphPaths.place(of: $0).hasPrefix(prefix) }
  }

  /// The manifest of a `cdk.out` stands for that folder, since each stage has a manifest of its own.
  private static func withStages(_ argument: String) -> String {
    guard GraphPaths.name(of: argument) == CloudAssembly.manifestName,
      let bytes = try? InputFile.read(argument, limit: GraphInput.sizeLimit), !CloudAssembly.stages(in: bytes).isEmpty
    else { return argument }
    let folder = GraphPaths.folder(of: argument)
    return folder.isEmpty ? "." : folder
  }

  /// The same for all paths that mean one design. Any `*.tf` file means its folder.
  private static func unit(of path: String) -> String {
    let place = GraphPaths.place(of: path)
    return path.hasSuffix(".tf") && GraphPaths.exists(path) ? GraphPaths.folder(of: place) + "*.tf" : place
  }

  /// Terragrunt and Bicep come in hundreds of files. Their common folder stands for them.
  private static func folded(_ all: [SkippedInput]) -> [SkippedInput] {
    let groups = Dictionary(grouping: all) { input in
      ["terragrunt.hcl", ".bicep"].contains(where: input.path.hasSuffix) ? input.reason : input.path
    }
    return groups.keys.sorted().compactMap { groups[$0] }.map { group in
      var first = group[0]
      if group.count > 1 {
        var folder = GraphPaths.folder(of: first.path)
        while !group.allSatisfy({ $0.path.hasPrefix(folder) }) {
          folder = GraphPaths.folder(of: String(folder.dropLast()))
        }
        (first.path, first.reason) = (folder + ".", "\(first.reason) (\(group.count) files)")
      }
      first.path = GraphPaths.absolute(first.path) == GraphPaths.absolute(".") ? "." : GraphPaths.shown(first.path)
      return first
    }.sorted { GraphPaths.precedes($0.path, $1.path) }
  }
}
