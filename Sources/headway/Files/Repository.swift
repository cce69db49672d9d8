import SystemPackage

/// The files that a design in one folder may consist of.
///
/// They lie in the enclosing git work tree. Without one, they lie below the scanned or the working folder if the design
/// does, and else below the design's own folder.
struct Repository {
  /// The design's folder and the repository's top folder, both without symbolic links; nil if there is no such folder.
  let place: (folder: FilePath, root: FilePath)?

  /// - Parameter scanned: the folder argument below which the design was found.
  init(around folder: String, scanned: String? = nil) {
    place = GraphPaths.real(folder.isEmpty ? "." : folder).map { FilePath($0) }.map { folder in
      // The root of the file system is the working folder of many containers, and no repository.
      let outer = [scanned, "."].compactMap { $0.flatMap(GraphPaths.real) }.map { FilePath($0) }
        .filter { folder.starts(with: $0) && !$0.components.isEmpty }.min { $0.length < $1.length }
      return (folder, Self.workTree(around: folder) ?? outer ?? folder)
    }
  }

  /// Resolves a path from the design's folder; nil if it leads outside, even through a symbolic link.
  func path(of name: String) -> String? {
    guard let place, let real = GraphPaths.real("\(place.folder.string)/\(name)") else { return nil }
    return contains(real) ? real : nil
  }

  /// - Parameter real: an absolute path without symbolic links.
  func contains(_ real: String) -> Bool {
    var inner = FilePath(real)
    // `.git` may hold credentials, and a saved run contains every file that was read.
    return place.map { inner.removePrefix($0.root) } == true && !inner.components.contains(".git")
  }

  /// The nearest folder with a `.git`, which is a file in a submodule or a linked work tree.
  private static func workTree(around folder: FilePath) -> FilePath? {
    var folder = folder
    while !GraphPaths.exists(folder.appending(".git").string) {
      guard folder.removeLastComponent() else { return nil }
    }
    return folder
  }
}
