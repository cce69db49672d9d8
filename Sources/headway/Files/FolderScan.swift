import Infrastructure
import LabEngine
import Results
import SystemPackage

/// The designs below some folders, found by their content. A file that another design reads is no design of its own.
struct FolderScan {
  private struct Candidate: Sendable {
    let path: String
    /// The folder argument below which it lies.
    let top: String
    let kind: InputKind
  }

  /// By the folder argument below which they lie.
  private(set) var designs: [String: [GraphPaths.Resolved]] = [:]
  /// Infrastructure that cannot be read, with paths as they were found.
  private(set) var skipped: [SkippedInput] = []
  /// What looks like designs, but is read only when it is named.
  private(set) var leftOut: [String] = []
  private(set) var ignored: [String] = []
  /// The files and folders whose change may change the result of the scan.
  private(set) var visited: [String] = []
  /// The places of the files that an overlay or a CDK application reads.
  private(set) var members: Set<String> = []
  /// The places of the files that any design reads.
  private var covered: Set<String> = []
  private let workers: Workers

  init(_ folders: [String], listing: GraphPaths.Listing, workers: Workers) {
    self.workers = workers
    var seen: Set<String> = []
    let all = folders.flatMap { candidates(below: $0, listing) }.filter {
      seen.insert(GraphPaths.place(of: $0.path)).inserted
    }
    func those(_ kind: InputKind) -> [Candidate] { all.filter { $0.kind == kind } }
    // Each step comes before those whose files it may read.
    load(those(.overlay))
    load(those(.cdkAssembly).filter(isWholeApplication))
    members = covered
    loadTerraform(those(.terraformSource))
    load(those(.template))
    load(those(.stateMachine))
    let stacks = those(.template).compactMap { GraphPaths.real($0.path) } + covered.sorted()
    for file in all { add(file, stacks: stacks) }
    skipUnused(those(.shared), by: those(.design))
    let read = covered.union(seen)
    ignored.removeAll { read.contains(GraphPaths.place(of: $0)) }
    skipped.removeAll { covered.contains(GraphPaths.place(of: $0.path)) }
  }

  // MARK: Finding

  private mutating func candidates(below top: String, _ listing: GraphPaths.Listing) -> [Candidate] {
    let walk = FolderWalk(top, listing: listing)
    designs[top] = walk.failures.map { .failure(path: $0.path, message: $0.message) }
    visited += walk.folders + walk.folders.map { $0 + "/.gitignore" } + walk.files
    let walked = walk.links.isEmpty ? [] : Set(walk.folders.compactMap(GraphPaths.real))
    leftOut += walk.links.filter { !walked.contains(GraphPaths.real($0) ?? "") }
    let (files, repository) = (walk.files + walk.ignoredYAML, Repository(around: top, scanned: top))
    let kinds = workers.map(files.count) { Self.kind(of: files[$0], in: repository) }
    let all = zip(files, kinds).map { Candidate(path: $0, top: top, kind: $1 ?? .other) }
    ignored += all.dropFirst(walk.files.count).filter { [.design, .overlay, .template].contains($0.kind) }.map(\.path)
    var found: [Candidate] = []
    for (file, kind) in zip(all.prefix(walk.files.count), kinds) {
      let isYAML = file.path.hasSuffix(".yaml")
      if kind == nil, isYAML {
        // It may be a design, and must not count as one that passed.
        designs[top, default: []].append(.file(path: file.path))
      } else if kind == nil {
        skipped.append(SkippedInput(path: file.path, reason: "the file cannot be opened"))
      } else if kind == .terraformPlan || !isYAML && [.design, .overlay].contains(kind) {
        leftOut.append(file.path)
      } else if kind != .other {
        found.append(file)
      }
    }
    return found
  }

  /// Nil for a file that cannot be opened.
  private static func kind(of path: String, in repository: Repository) -> InputKind? {
    // A file of this name is Headway's own, so it is an error if it cannot be opened.
    if GraphPaths.name(of: path) != Infrastructure.overlayName {
      do throws(Errno) {
        guard try Stat(path).type == .regular else { return .other }
      } catch {
        let isDangling = [.noSuchFileOrDirectory, .tooManySymbolicLinkLevels].contains(error)
        return isDangling ? .unsupported(reason: "the link leads nowhere", hint: nil) : nil
      }
    }
    if let real = GraphPaths.real(path), !repository.contains(real) {
      return .unsupported(reason: "the link leads out of the repository", hint: "name the file to check it")
    }
    var bytes: [UInt8] = []
    let kind = try? InputKind(named: GraphPaths.name(of: path)) {
      bytes = try InputFile.read(path, limit: GraphInput.sizeLimit)
      return bytes
    }
    guard kind == .other, path.hasSuffix(".yaml") || path.hasSuffix(".yml") else { return kind }
    // Other tools have `include` too, so only the included file tells a design that has nothing but shared parts.
    let included = SharedFiles.included(by: bytes).compactMap { GraphPaths.real(GraphPaths.folder(of: path) + $0) }
    return included.contains { repository.contains($0) && SharedFileUsers.isShared($0) } ? .design : .other
  }

  /// False if the stacks are better read one by one: there is only one, or an overlay has taken some of them.
  private func isWholeApplication(_ manifest: Candidate) -> Bool {
    let stacks = CloudAssembly.templates(in: (try? InputFile.read(manifest.path, limit: GraphInput.sizeLimit)) ?? [])
    let places = stacks.map { GraphPaths.place(of: GraphPaths.folder(of: manifest.path) + $0) }
    return places.count == 1 ? !GraphPaths.exists(places[0]) : !places.contains(where: covered.contains)
  }

  /// - Parameter stacks: the real paths of the templates that were found or read.
  private mutating func add(_ file: Candidate, stacks: [String]) {
    switch file.kind {
    case .design: designs[file.top]?.append(.file(path: file.path))
    case .unsupported(let reason, let hint): skipped.append(SkippedInput(path: file.path, reason: reason, hint: hint))
    case .cdkApplication(let output):
      let folder = GraphPaths.real(GraphPaths.folder(of: file.path) + output)
      if let folder, stacks.contains(where: { $0.hasPrefix(folder + "/") }) { return }
      let reason = "the CDK application has no stacks in `\(output)`"
      skipped.append(SkippedInput(path: file.path, reason: reason, hint: "run `cdk synth` first"))
    case .overlay, .shared, .template, .stateMachine, .terraformSource, .terraformPlan, .cdkAssembly, .other: break
    }
  }

  /// A design that says `shared: true` by mistake must not pass unseen.
  private mutating func skipUnused(_ shared: [Candidate], by users: [Candidate]) {
    guard !shared.isEmpty else { return }
    let included = Set(users.flatMap { SharedFileUsers.files(includedBy: $0.path) })
    skipped += shared.filter { !included.contains(GraphPaths.real($0.path) ?? "") }.map {
      SkippedInput(
        path: $0.path, reason: "it is shared, and no design here includes it",
        hint: "check the folder of a design that does, or remove it")
    }
  }

  // MARK: Loading

  /// Loads the root modules first, and then those modules that none of them has read.
  private mutating func loadTerraform(_ files: [Candidate]) {
    let byFolder = Dictionary(grouping: files) { GraphPaths.folder(of: $0.path) }
    let folders = byFolder.keys.sorted(by: GraphPaths.precedes).compactMap { byFolder[$0] }
    let calls = workers.map(folders.count) { Self.localModules(of: folders[$0]) }
    var open = zip(folders, calls).map { files, calls in
      (file: files.first { $0.path.hasSuffix("/main.tf") } ?? files[0], calls: calls)
    }
    while !open.isEmpty, Interruption.signal == nil {
      let called = Set(open.flatMap(\.calls))
      let isRoot = open.map { !called.contains(GraphPaths.real(GraphPaths.folder(of: $0.file.path)) ?? "") }
      // Modules that call each other have no root.
      let isNext = isRoot.contains(true) ? isRoot : isRoot.map { _ in true }
      load(zip(open, isNext).filter(\.1).map(\.0.file))
      open = zip(open, isNext).filter { !$0.1 }.map(\.0)
    }
  }

  /// The folders that the `source` lines of a module's files name. They only decide the order of loading.
  private static func localModules(of files: [Candidate]) -> [String] {
    let folder = GraphPaths.folder(of: files[0].path)
    let repository = Repository(around: folder, scanned: files[0].top)
    return files.flatMap { Infrastructure.localModules(in: repository.read(GraphPaths.name(of: $0.path)) ?? []) }
      .compactMap { GraphPaths.real(folder + $0) }
  }

  private mutating func load(_ candidates: [Candidate]) {
    let files = candidates.filter { $0.kind == .overlay || !covered.contains(GraphPaths.place(of: $0.path)) }
    let all = workers.map(files.count) { position in
      Interruption.signal == nil ? FoundDesign(at: files[position].path, scanned: files[position].top) : nil
    }
    // Of files that include each other, the first is kept.
    var parts: Set<String> = []
    for (file, found) in zip(files, all) where !parts.contains(GraphPaths.place(of: file.path)) {
      guard let found, found.loaded.graph != nil || file.kind == .overlay else { continue }
      parts.formUnion(found.parts.map(GraphPaths.place))
    }
    covered.formUnion(parts)
    for (file, found) in zip(files, all) where file.kind == .overlay || !parts.contains(GraphPaths.place(of: file.path))
    {
      if let reason = found?.obstacle, file.kind != .overlay {
        skipped.append(reason)
        visited += found?.dependencies ?? []
      } else {
        designs[file.top, default: []].append(found.map { .found($0) } ?? .file(path: file.path))
      }
    }
  }
}
