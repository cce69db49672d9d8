import Checking
import Glibc
import LabEngine
import Results
import SystemPackage

/// The file of the design that a lab is open on, which anybody may write at any time.
struct DesignFile {
  enum Finding {
    /// Nothing to do but to say this.
    case stay(String)
    /// The file is another one now, and can be run.
    case changed
  }
  private struct Stamp: Equatable {
    let file: Inode
    let size: Int64
    let seconds: Int
    let nanoseconds: Int
  }

  let path: String
  let loaded: LoadedGraph
  /// The file itself, and of infrastructure files all that were read with it or would be.
  private let paths: [String]
  private var stamps: [Stamp?] = []

  init(path: String, loaded: LoadedGraph) {
    (self.path, self.loaded) = (path, loaded)
    let parts = Lab.files(inBundle: Array(loaded.text.utf8))
    paths = [path] + (parts + [Lab.overlayName]).dropFirst().map { GraphPaths.folder(of: path) + $0 }
    // No stamps at first: it may have been written since it was read.
  }

  /// Whether it says something else than the lab has; nil where nobody has written it since the last look.
  mutating func news() -> Bool? {
    let now = paths.map(Self.stamp)
    guard now[0] != nil, now != stamps else { return nil }
    stamps = now
    guard case .text(let bytes, let file) = GraphInput.read(.file(path: path)) else { return nil }
    return bytes != Array(loaded.text.utf8) && Lab.load(bytes, file: file).text != loaded.text
  }

  /// False if the file cannot be read, or says something else than the lab has.
  var isAsLoaded: Bool {
    guard case .text(let bytes, let file) = GraphInput.read(.file(path: path)) else { return false }
    return Lab.load(bytes, file: file).text == loaded.text
  }

  private static func stamp(of path: String) -> Stamp? {
    guard let status = try? Stat(path) else { return nil }
    return Stamp(
      file: status.inode, size: status.size, seconds: status.st_mtim.tv_sec, nanoseconds: status.st_mtim.tv_nsec)
  }

  /// Whether the lab can be opened on it anew.
  func read() -> Finding {
    switch GraphInput.read(.file(path: path)) {
    case .unreadable(let report):
      return .stay("cannot reload the file; keeping the loaded design: \(report.diagnostics.first?.message ?? path)")
    case .text(let bytes, let file):
      let changed = Lab.load(bytes, file: file)
      // What counts is the design that runs, not what the file was a moment ago.
      if changed.text == loaded.text { return .stay("the file has not changed") }
      guard changed.graph == nil else { return .changed }
      let mistake = changed.diagnostics.first { $0.severity == .error }
      let place = mistake.map { "\($0.span.line):\($0.span.column): \($0.message)" } ?? "it cannot be executed"
      let hint = mistake?.hint.map { "; \($0)" } ?? ""
      return .stay("keeping the old design; the new one has an error: \(place)\(hint)")
    }
  }
}
