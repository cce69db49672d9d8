import Checking
import LabEngine
import Primitives
import Remedies

extension Fix {
  /// Writes the changed file, whole or not at all, and only over the text that it was proven on.
  ///
  /// - Parameter design: the path by which the design was named.
  func write(beside design: String) throws(CommandFailure) {
    let path = fileName.map { GraphPaths.folder(of: design) + $0 } ?? design
    let now = try? InputFile.read(path, limit: GraphInput.sizeLimit)
    let prefix = now?.starts(with: byteOrderMark) == true ? byteOrderMark : []
    let isWritten: Bool
    do {
      let file = try OutputFile(path)
      isWritten =
        if let before { try file.replace(prefix + before, with: prefix + after) } else { try file.create(after) }
    } catch {
      throw .cannot(error.message)
    }
    guard isWritten else {
      throw .cannot("'\(path)' was \(before == nil ? "created" : "changed") meanwhile, so nothing was written")
    }
  }

  /// Precondition: the design was read without an overlay.
  static func refuseForeignOverlay(beside design: String) throws(CommandFailure) {
    let path = GraphPaths.folder(of: design) + Lab.overlayName
    guard GraphPaths.exists(path) else { return }
    throw .cannot("'\(path)' is there and does not name \(GraphPaths.name(of: design)): add that to its `from`")
  }
}
