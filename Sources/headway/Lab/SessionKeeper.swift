import LabEngine
import Stepping

/// Keeps the session of a lab in its file, after every change and before it is shown: what a person has seen is not
/// lost. What cannot be written is tried again with every change.
struct SessionKeeper {
  private let loaded: LoadedGraph
  private var designPaths: [String]
  private let stem: String
  /// Nil until a new session has got one.
  private var file: SessionFile?
  /// The version that wrote the file, for as long as that is another one.
  private var otherVersion: String?
  /// Whether the session is kept before it changes as well: one that a lesson began cannot be had again by opening the
  /// design.
  var keepsBeginning = false
  private var lastTime: Int64 = 0
  /// Why the last change is not on the disk.
  private(set) var trouble: String?

  /// For a new session.
  ///
  /// - Parameter designPath: nil for a design that came with a saved run.
  init(_ loaded: LoadedGraph, at designPath: String?) {
    self.loaded = loaded
    designPaths = designPath.flatMap(GraphPaths.real).map { [$0] } ?? []
    stem = GraphPaths.stem(of: designPath ?? loaded.file)
  }

  /// For a session that was saved.
  ///
  /// - Parameter file: nil where it could only be read; the session then goes on in a new one.
  init(_ loaded: LoadedGraph, at designPath: String?, resuming saved: SavedSession, in file: SessionFile?) {
    self.init(loaded, at: designPath)
    designPaths = Set(designPaths + saved.designPaths.filter(GraphPaths.exists)).sorted()
    self.file = file
    if file != nil, saved.engine != version { otherVersion = saved.engine }
  }

  /// The file, once something is in it.
  var path: String? { file.flatMap { GraphPaths.exists($0.path) ? $0.path : nil } }

  /// - Parameters:
  ///   - now: milliseconds of any clock.
  ///   - isPlaying: time passes by itself, and a step more or less does no harm: once a second is enough.
  mutating func keep(_ session: LabSession, screen: [String], now: Int64, isPlaying: Bool) {
    guard !isPlaying || now - lastTime >= 1_000 else { return }
    lastTime = now
    var saved = session.saved(of: loaded, screen: screen)
    saved.designPaths = designPaths
    do throws(OutputFile.Failure) {
      if file == nil { file = try SessionFolder()?.newFile(stem: stem, key: saved.key) }
      if let otherVersion { try file?.migrate(from: otherVersion, to: saved) }
      otherVersion = nil
      try file?.keep(saved, keepsBeginning: keepsBeginning || trouble != nil)
      trouble = nil
    } catch {
      trouble = "this session is not kept: \(error.message)"
    }
  }
}
