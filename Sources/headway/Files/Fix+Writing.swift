import Checking
import Glibc
import LabEngine
import Primitives
import Remedies

extension DesignEdit {
  /// Writes the edited file atomically, and only if it still has the text on which the edit was made.
  ///
  /// - Parameter design: the path of the design, as the user gave it.
  func write(beside design: String) throws(CommandFailure) {
    if before == nil { try Fix.refuseForeignOverlay(beside: design) }
    try Self.replaceFiles(before, with: after, at: path(beside: design))
  }

  /// Restores the file, or removes one that the edit created, if it still has the text that the edit wrote.
  func revert(beside design: String) throws(CommandFailure) {
    let path = path(beside: design)
    if let before { return try Self.replaceFiles(after, with: before, at: path) }
    guard (try? InputFile.read(path, limit: GraphInput.sizeLimit)) == after else {
      throw .cannot("'\(path)' was changed meanwhile, so it was not removed")
    }
    guard unlink(path) == 0 else { throw .cannot("cannot remove '\(path)'") }
  }

  private func path(beside design: String) -> String { fileName.map { GraphPaths.folder(of: design) + $0 } ?? design }

  /// Of a design with shared files, it writes those that differ, and none unless all of them are as they were.
  private static func replaceFiles(_ before: [UInt8]?, with after: [UInt8], at path: String) throws(CommandFailure) {
    let paths = Lab.files(inBundle: after).map { GraphPaths.folder(of: path) + $0 }
    guard let before, !paths.isEmpty else { return try replace(before, with: after, at: path) }
    let edits = zip(paths, zip(Lab.contents(inBundle: before), Lab.contents(inBundle: after))).filter { $1.0 != $1.1 }
    for (path, texts) in edits
    where (try? InputFile.read(path, limit: GraphInput.sizeLimit))?.withoutByteOrderMark != texts.0 {
      throw .cannot("'\(path)' was changed meanwhile, so nothing was written")
    }
    for (path, texts) in edits { try replace(texts.0, with: texts.1, at: path) }
  }

  private static func replace(_ before: [UInt8]?, with after: [UInt8], at path: String) throws(CommandFailure) {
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
}

extension Fix {
  func write(beside design: String) throws(CommandFailure) { try DesignEdit(self).write(beside: design) }

  /// Throws if the design's folder has an overlay file. Call it only if the design was read without that overlay.
  static func refuseForeignOverlay(beside design: String) throws(CommandFailure) {
    let path = GraphPaths.folder(of: design) + Lab.overlayName
    guard GraphPaths.exists(path) else { return }
    throw .cannot("'\(path)' exists and does not name \(GraphPaths.name(of: design)): add that to its `from`")
  }
}
