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
    case changed(LoadedGraph)
    case broken([Problem])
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
  /// When the latest write was noticed, in milliseconds; nil once it has been reported.
  private var writtenAt: Int64?
  private(set) var watch: FolderWatch?

  static let unchanged = "the file has not changed"

  /// An editor may write in several goes, and half a file can be a valid design.
  private static let quietMilliseconds = 60

  init(path: String, loaded: LoadedGraph) {
    (self.path, self.loaded) = (path, loaded)
    let parts = Lab.files(inBundle: Array(loaded.text.utf8))
    paths = [path] + (parts + [Lab.overlayName]).dropFirst().map { GraphPaths.folder(of: path) + $0 }
    for written in [path, GraphPaths.folder(of: path) + Lab.overlayName] { TemporaryFiles.removeStale(beside: written) }
    watch = FolderWatch(of: paths)
    stamps = paths.map(Self.stamp)
    // It may have been written since it was read.
    writtenAt = 0
  }

  /// How soon `news` has to be asked again; nil if the watch will say so. A missing file may have no folder to watch.
  var patience: Int? { writtenAt != nil ? Self.quietMilliseconds / 2 : watch == nil || stamps[0] == nil ? 200 : nil }

  /// Whether it says something else than the lab has; nil unless a write has ended since the last look.
  mutating func news(at now: Int64) -> Bool? {
    watch?.drain()
    let current = paths.map(Self.stamp)
    if current != stamps {
      writtenAt = now
      if watch?.add(paths) == false { watch = nil }
    }
    stamps = current
    guard let writtenAt, now - writtenAt >= Self.quietMilliseconds else { return nil }
    self.writtenAt = nil
    guard case .text(let bytes, let file) = GraphInput.read(.file(path: path)) else { return true }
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
      return .broken(report.problems)
    case .text(let bytes, let file):
      let changed = GraphInput.load(bytes, file: file, from: .file(path: path))
      // What counts is the design that runs, not what the file was a moment ago.
      if changed.text == loaded.text { return .stay(Self.unchanged) }
      guard changed.graph == nil else { return .changed(changed) }
      return .broken(Array(Lab.report(on: changed).problems.filter { $0.severity == .error }.prefix(20)))
    }
  }
}
