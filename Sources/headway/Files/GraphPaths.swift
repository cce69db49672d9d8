import Glibc
import Infrastructure
import SystemPackage
import Text

/// Paths of designs, and the folders that they lie in.
enum GraphPaths {
  /// Where one argument led to: files, or the reason why there are none.
  enum Resolved: Equatable {
    case file(path: String)
    case found(FoundDesign)
    case failure(path: String, message: String)

    var path: String {
      switch self {
      case .file(let path), .failure(let path, _): path
      case .found(let design): design.path
      }
    }

    var found: FoundDesign? { if case .found(let design) = self { design } else { nil } }
  }

  /// Reads the names in one folder; a parameter of the walk, so that a test can have a folder that even the
  /// administrator cannot read.
  typealias Listing = (String) throws(InputFile.Failure) -> [String]

  /// The same for every spelling of a path. The folder is as it lies on the disk: behind a link, `..` leads elsewhere
  /// than the path reads.
  static func place(of path: String) -> String {
    let folder = folder(of: path)
    return real(folder.isEmpty ? "." : folder).map { "\($0)/\(name(of: path))" } ?? path
  }

  /// The order of paths in reports.
  static func precedes(_ left: String, _ right: String) -> Bool { left.utf8.lexicographicallyPrecedes(right.utf8) }

  /// Relative to the current folder. Of an absolute path that leads elsewhere only the last component: the way there
  /// differs from machine to machine, and reports do not.
  static func shown(_ path: String) -> String {
    below(path) ?? (path.hasPrefix("/") ? name(of: path) : relative(path))
  }

  /// The way from the current folder, with `..` where it leads up.
  static func relative(_ path: String) -> String {
    let (target, base) = (components(of: absolute(path)), components(of: absolute(".")))
    let common = zip(target, base).prefix { $0 == $1 }.count
    let way = Array(repeating: "..", count: base.count - common) + target.dropFirst(common)
    return way.isEmpty ? path : way.joined(separator: "/")
  }

  /// As the path reads: links are not followed.
  static func absolute(_ path: String) -> String {
    let whole = path.utf8.first == slash ? path : "\(currentFolder() ?? "")/\(path)"
    return "/" + components(of: whole).drop { $0 == ".." }.joined(separator: "/")
  }

  /// Without `.`, and with `..` only at the start. `FilePath` took a quarter of the time of a scan for this.
  static func components(of path: String) -> [String] {
    var names: [String] = []
    for bytes in Array(path.utf8).split(separator: slash) {
      let name = String(decoding: bytes, as: UTF8.self)
      if name == "..", let last = names.last, last != ".." {
        names.removeLast()
      } else if name != "." {
        names.append(name)
      }
    }
    return names
  }

  /// Seen from the current folder; nil for what does not lie below it.
  static func below(_ path: String) -> String? {
    guard let folder = currentFolder() else { return nil }
    let (whole, prefix) = (absolute(path), folder == "/" ? folder : folder + "/")
    return whole.utf8.starts(with: prefix.utf8) && whole != prefix
      ? String(whole.utf8.dropFirst(prefix.utf8.count)) : nil
  }

  /// `a/b.yaml` → `b`.
  static func stem(of path: String) -> String {
    let name = name(of: path)
    return name.hasSuffix(".yaml") && name.utf8.count > 5 ? String(name.dropLast(5)) : name
  }

  /// The file that was probably meant by a path that leads nowhere; nil for one that leads to something unusable.
  static func meant(by path: String) -> String? {
    guard path.count > 1, !exists(path) else { return nil }
    return nearestWord(to: path, among: siblings(of: path))
  }

  /// Names in a folder that could be meant by a path that leads nowhere.
  private static func siblings(of path: String) -> [String] {
    let prefix = folder(of: path)
    // A folder that cannot be read suggests nothing.
    let names = (try? entries(of: prefix + ".")) ?? []
    return names.filter { !$0.hasPrefix(".") }.map { prefix + $0 }
  }

  /// Every `*.yaml` and every template below a folder, in path order; what cannot be looked into is left out.
  static func designs(below folder: String, listing: Listing = entries) -> [String] {
    FolderWalk(folder, listing: listing).files.filter { path in
      if path.hasSuffix(".yaml") { return !SharedFileUsers.isShared(path) }
      guard path.hasSuffix(".yml") || path.hasSuffix(".template.json") else { return false }
      return (try? InputKind(named: name(of: path)) { try InputFile.read(path, limit: GraphInput.sizeLimit) })
        == .template
    }
  }

  /// The manifest, for a folder that `cdk synth` wrote; that of its stage if this is all it has. Else the path itself.
  static func design(at path: String) -> String {
    let folder = path.hasSuffix("/") ? path : path + "/"
    let manifest = folder + CloudAssembly.manifestName
    guard !path.isEmpty, let bytes = try? InputFile.read(manifest, limit: GraphInput.sizeLimit) else { return path }
    let stages = CloudAssembly.stages(in: bytes)
    guard CloudAssembly.templates(in: bytes).isEmpty else { return manifest }
    guard stages.count == 1, !stages[0].contains("/"), stages[0] != ".." else {
      return stages.isEmpty ? path : manifest
    }
    return "\(folder)\(stages[0])/\(CloudAssembly.manifestName)"
  }

  /// Without links, and absolute; nil for a path that leads nowhere.
  static func real(_ path: String) -> String? {
    guard let real = realpath(path, nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }

  /// True for whatever has this name, links that lead nowhere included.
  static func exists(_ path: String) -> Bool { (try? Stat(path, followTargetSymlink: false)) != nil }

  /// True only where nothing at all has this name: what cannot be looked at may well be there.
  static func isMissing(_ path: String) -> Bool {
    do { return try fileType(of: path) == nil } catch { return false }
  }

  /// In bytes; nil if the file does not exist or cannot be reached.
  static func size(of path: String) -> Int64? { try? Stat(path).size }

  /// The last component.
  static func name(of path: String) -> String {
    let last = String(path.utf8.dropFirst(folder(of: path).utf8.count)) ?? path
    guard ["", ".", ".."].contains(last) else { return last }
    return components(of: path).last.flatMap { $0 == ".." ? nil : $0 } ?? path
  }

  /// Everything up to the last slash, with it; nothing for a bare name.
  static func folder(of path: String) -> String {
    path.utf8.lastIndex(of: slash).flatMap { String(path.utf8[...$0]) } ?? ""
  }

  /// The files of one folder whose names end so, in the order of their names. None where there is no such folder.
  static func files(in folder: String, ending: String) -> [String] {
    let names = (try? entries(of: folder)) ?? []
    return names.filter { !$0.hasPrefix(".") && $0.hasSuffix(ending) }.map { "\(folder)/\($0)" }
      .filter { !isFolder($0) }
  }

  // MARK: Folders

  static func isFolder(_ path: String) -> Bool { (try? Stat(path).type) == .directory }

  /// The file type, without following a symbolic link; nil if the path does not exist.
  static func fileType(of path: String) throws(InputFile.Failure) -> FileType? {
    do {
      return try Stat(path, followTargetSymlink: false).type
    } catch {
      if error == .noSuchFileOrDirectory { return nil }
      throw InputFile.Failure(error)
    }
  }

  /// Names in a folder, sorted by their bytes.
  static func entries(of folder: String) throws(InputFile.Failure) -> [String] {
    guard let stream = opendir(folder) else { throw InputFile.Failure(Errno.last) }
    defer { closedir(stream) }
    var names: [String] = []
    errno = 0
    while let entry = readdir(stream) {
      let name = withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        pointer.withMemoryRebound(to: CChar.self, capacity: 256) { String(cString: $0) }
      }
      if name != ".", name != ".." { names.append(name) }
      errno = 0
    }
    // The end of a folder and a failure look the same but for this.
    guard errno == 0 else { throw InputFile.Failure(Errno.last) }
    return names.sorted(by: precedes)
  }

  // MARK: Paths

  private static let slash = UInt8(ascii: "/")

  private static func currentFolder() -> String? {
    guard let path = getcwd(nil, 0) else { return nil }
    defer { free(path) }
    return String(cString: path)
  }
}
