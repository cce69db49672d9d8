import Checking
import LabEngine
import Primitives
import Remedies

extension Fix {
  /// Writes the edited file atomically, and only if it still has the text on which the fix was verified.
  ///
  /// - Parameter design: the path of the design, as the user gave it.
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

  /// Throws if the design's folder has an overlay file. Call it only if the design was read without that overlay.
  static func refuseForeignOverlay(beside design: String) throws(CommandFailure) {
    let path = GraphPaths.folder(of: design) + Lab.overlayName
    guard GraphPaths.exists(path) else { return }
    throw .cannot("'\(path)' exists and does not name \(GraphPaths.name(of: design)): add that to its `from`")
  }
}
