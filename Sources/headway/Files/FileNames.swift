/// What one report calls the files that it is about: no two the same, and none by its absolute path.
///
/// Each is called as `GraphPaths.shown` says. Where that is the same for several, a file outside the current folder
/// gets as many of the folders above it as tell it apart.
struct FileNames {
  /// By path as it was given; only of files that need another name than the usual one.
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

  /// The absolute path. Links stay as they were typed, but for those before a `..`, which leads on from their target.
  private static func place(of path: String) -> String {
    let folder = path.split(separator: "/").contains("..") ? GraphPaths.real(GraphPaths.folder(of: path)) : nil
    return GraphPaths.absolute(folder.map { "\($0)/\(GraphPaths.name(of: path))" } ?? path)
  }

  /// `shop.yaml`, `a/shop.yaml`, `srv/a/shop.yaml`.
  private static func endings(of place: String) -> [String] {
    let components = place.split(separator: "/")
    return components.indices.reversed().map { components[$0...].joined(separator: "/") }
  }
}
