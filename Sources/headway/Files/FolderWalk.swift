import Infrastructure
import SystemPackage

/// The files below a folder that may describe a system, by their names. It leaves out hidden files, what git ignores,
/// and the code of others.
struct FolderWalk {
  private static let dependencies = ["node_modules", "bower_components", "site-packages", "__pycache__"]
  private static let assemblyFolder = "cdk.out"

  /// In path order.
  private(set) var files: [String] = []
  /// The folders that could not be listed.
  private(set) var failures: [(path: String, message: String)] = []
  /// Symbolic links to folders. They could lead back up, and the walk would never end.
  private(set) var links: [String] = []
  /// What git ignores, and `vendor` folders.
  private(set) var ignored: (files: [String], folders: [String]) = ([], [])
  private(set) var folders: [String] = []

  init(_ top: String, listing: GraphPaths.Listing = GraphPaths.entries) {
    let isAssembly = GraphPaths.absolute(top).split(separator: "/").contains(Self.assemblyFolder[...])
    let path = top.hasSuffix("/") ? String(top.dropLast()) : top
    // A cloud assembly is nearly always ignored, and has no rules.
    var open: [(path: String, rules: GitIgnore?)] = [(path, isAssembly ? nil : GitIgnore(named: top))]
    var outputs: Set<String> = []
    while let (folder, rules) = open.popLast() {
      do throws(InputFile.Failure) {
        folders.append(folder.isEmpty ? "/" : folder)
        let names = try listing(folder.isEmpty ? "/" : folder)
        if names.contains("cdk.json"), let (output, real) = Self.outputFolder(of: folder, below: top),
          outputs.insert(real).inserted
        {
          open.append((output, nil))
        }
        for name in names where name.utf8.first != UInt8(ascii: ".") {
          let path = "\(folder)/\(name)"
          let type = try GraphPaths.fileType(of: path)
          guard type == .directory else {
            add(file: name, at: path, isLink: type == .symbolicLink, rules)
            continue
          }
          if name == Regressions.folder || Self.dependencies.contains(name) { continue }
          if name.hasPrefix("asset."), rules == nil || names.contains(CloudAssembly.manifestName) { continue }
          if !outputs.isEmpty, GraphPaths.real(path).map(outputs.contains) == true { continue }
          if name == Self.assemblyFolder {
            open.append((path, nil))
          } else if rules?.ignores(name, isFolder: true) == true || name == "vendor" && !Self.isOwn(path) {
            ignored.folders.append(path)
          } else {
            open.append((path, rules?.entering(name, at: path)))
          }
        }
      } catch {
        failures.append((folder, error.message))
      }
    }
    files.sort(by: GraphPaths.precedes)
  }

  private mutating func add(file name: String, at path: String, isLink: Bool, _ rules: GitIgnore?) {
    let isFolder = isLink && GraphPaths.isFolder(path)
    guard isFolder ? !Self.dependencies.contains(name) : InputKind.mayMatter(name) else { return }
    switch (isFolder, rules?.ignores(name, isFolder: false) == true) {
    case (true, true): break
    case (true, false): links.append(path)
    case (false, true): ignored.files.append(path)
    case (false, false): files.append(path)
    }
  }

  /// The YAML files among and near the top of what is ignored. Build folders are huge, so the search is bounded.
  var ignoredYAML: [String] {
    var (files, folders, next) = (ignored.files, ignored.folders, 0)
    while next < min(folders.count, 200) {
      for name in ((try? GraphPaths.entries(of: folders[next])) ?? []).prefix(200)
      where !name.hasPrefix(".") && !Self.dependencies.contains(name) && name != Regressions.folder {
        let path = "\(folders[next])/\(name)"
        if (try? GraphPaths.fileType(of: path)) == .directory { folders.append(path) } else { files.append(path) }
      }
      next += 1
    }
    return Array(files.filter { $0.hasSuffix(".yaml") || $0.hasSuffix(".yml") }.prefix(500))
  }

  /// The folder that `cdk synth` has written to, which may be hidden, ignored, or elsewhere in the repository.
  private static func outputFolder(of folder: String, below top: String) -> (path: String, real: String)? {
    let repository = Repository(around: folder, scanned: top)
    let bytes = repository.read("cdk.json")
    guard case .cdkApplication(let output) = InputKind(named: "cdk.json", read: { bytes ?? [] }) else { return nil }
    let path = ([folder] + GraphPaths.components(of: output)).joined(separator: "/")
    guard let real = GraphPaths.real(path), repository.contains(real), GraphPaths.isFolder(real),
      repository.place?.folder.hasPrefix(real + "/") == false
    else { return nil }
    return (path, real)
  }

  /// True for a `vendor` folder that is a service of that name. Package managers put no such files at its top.
  private static func isOwn(_ vendor: String) -> Bool {
    [".yaml", ".yml", ".tf"].contains { !GraphPaths.files(in: vendor, ending: $0).isEmpty }
  }
}
