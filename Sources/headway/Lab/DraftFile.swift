import Documents
import Glibc
import LabEngine
import Primitives

/// The text of a design with its pending edits, kept in the state folder so that Ctrl-C or a lost connection loses
/// none. It is found by the design's path and text, so it is never applied to a file that has changed.
struct DraftFile {
  private let folder: String
  let path: String

  /// Nil where no state folder is known.
  init?(of design: DesignFile) {
    guard let state = BaseDirectories.current.state, let real = GraphPaths.real(design.path) else { return nil }
    var fingerprinter = Fingerprinter()
    for part in [real, design.loaded.text] { fingerprinter.feed(name: part) }
    folder = "\(state)/drafts"
    path = "\(folder)/\(GraphPaths.stem(of: design.path))-\(hexadecimal(fingerprinter.value)).yaml"
  }

  var text: [UInt8]? { try? InputFile.read(path, limit: GraphInput.sizeLimit) }

  /// A failure is not reported, because the session in the same state folder reports it.
  ///
  /// - Parameter text: nil removes the file.
  func keep(_ text: [UInt8]?) {
    guard let text else {
      _ = unlink(path)
      return
    }
    try? OutputFile.makeFolder(folder)
    try? OutputFile(path, isPrivate: true).write(text, isSynced: false)
  }
}
