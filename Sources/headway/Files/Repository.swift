/// The files that a design in one folder may consist of.
///
/// They lie in the enclosing git work tree. Without one, they lie below the scanned or the working folder if the design
/// does, and else below the design's own folder.
struct Repository {
  /// The design's folder and the repository's top folder: absolute, without symbolic links, and ending in a slash. Nil
  /// if there is no such folder.
  let place: (folder: String, root: String)?

  /// - Parameter scanned: the folder argument below which the design was found.
  init(around folder: String, scanned: String? = nil) {
    func real(_ path: String) -> String? { GraphPaths.real(path).map { $0 == "/" ? $0 : $0 + "/" } }
    place = real(folder.isEmpty ? "." : folder).map { folder in
      // The root of the file system is the working folder of many containers, and no repository.
      let outer = [scanned, "."].compactMap { $0.flatMap(real) }.filter { folder.hasPrefix($0) && $0 != "/" }
      return (folder, Self.workTree(around: folder) ?? outer.min { $0.utf8.count < $1.utf8.count } ?? folder)
    }
  }

  /// The content of a file, by its path from the design's folder.
  func read(_ name: String) -> [UInt8]? {
    path(of: name).flatMap { try? InputFile.read($0, limit: GraphInput.sizeLimit) }
  }

  /// The sorted names in a folder, without hidden ones such as the lock files of editors.
  func list(_ name: String) -> [String] {
    path(of: name).flatMap { try? GraphPaths.entries(of: $0) }?.filter { !$0.hasPrefix(".") } ?? []
  }

  /// - Parameter real: an absolute path without symbolic links.
  func contains(_ real: String) -> Bool {
    guard let root = place?.root, (real + "/").hasPrefix(root) else { return false }
    // `.git` may hold credentials, and a saved run contains every file that was read.
    return !GraphPaths.components(of: real).dropFirst(GraphPaths.components(of: root).count).contains(".git")
  }

  /// Nil if the name leads outside, even through a symbolic link.
  private func path(of name: String) -> String? {
    place.flatMap { GraphPaths.real($0.folder + name) }.flatMap { contains($0) ? $0 : nil }
  }

  /// The nearest folder with a `.git`, which is a file in a submodule or a linked work tree.
  private static func workTree(around folder: String) -> String? {
    var folder = folder
    while !folder.isEmpty, !GraphPaths.exists(folder + ".git") {
      folder = GraphPaths.folder(of: String(folder.dropLast()))
    }
    return folder.isEmpty ? nil : folder
  }
}
