/// The display names of the files in one report: unique, and never absolute paths.
///
/// The default name is `GraphPaths.shown`. If several files share it, a file outside the current folder is prefixed
/// with as many parent folders as make it unique.
struct FileNames {
  /// The display names that were lengthened to be unique, keyed by the file's path as the user gave it.
  private var longer: [String: String] = [:]

  init(_ files: [GraphPaths.Resolved] = []) {
    let places = files.map { Self.place(of: $0.path) }
    var placesByEnding: [String: Set<String>] = [:]
    var placesByName: [String: Set<String>] = [:]
    for (file, place) in zip(files, places) {
      placesByName[GraphPaths.shown(file.path), default: []].insert(place)
      for ending in Self.endings(of: place) { placesByEnding[ending, default: []].insert(place) }
    }
    for (file, place) in zip(files, places) where placesByName[GraphPaths.shown(file.path)]?.count != 1 {
      let ending = Self.endings(of: place).first { placesByEnding[$0]?.count == 1 }
      longer[file.path] = GraphPaths.below(place) ?? ending ?? GraphPaths.relative(place)
    }
  }

  subscript(path: String) -> String { longer[path] ?? GraphPaths.shown(path) }

  /// The start of the absolute path that each display name leaves out, keyed by that name.
  static func omittedFolders(of paths: [String]) -> [String: String] {
    let names = FileNames(paths.map { .file(path: $0) })
    var folders: [String: String] = [:]
    for path in paths {
      let (name, place) = (names[path], place(of: path))
      if place.hasSuffix("/" + name) { folders[name] = String(place.dropLast(name.count)) }
    }
    return folders
  }

  /// The absolute path. Symbolic links are resolved only before a `..`, which is relative to the link's target.
  private static func place(of path: String) -> String {
    let folder = path.split(separator: "/").contains("..") ? GraphPaths.real(GraphPaths.folder(of: path)) : nil
    return GraphPaths.absolute(folder.map { "\($0)/\(GraphPaths.name(of: path))" } ?? path)
  }

  /// All suffixes of a path, shortest first: `shop.yaml`, `a/shop.yaml`, `srv/a/shop.yaml`.
  private static func endings(of place: String) -> [String] {
    let components = place.split(separator: "/")
    return components.indices.reversed().map { components[$0...].joined(separator: "/") }
  }
}
