import LabEngine

/// Keeps the session of a lab in its file, after every change and before it is shown: what a person has seen is not
/// lost. What cannot be written is tried again with every change.
struct SessionKeeper {
  private let loaded: LoadedGraph
  private let designPath: String?
  private let stem: String
  /// Nil until a new session has got one.
  private var file: SessionFile?
  /// True while the file holds what another version wrote.
  private var needsMigration = false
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
    self.designPath = designPath.flatMap(GraphPaths.real)
    stem = GraphPaths.stem(of: designPath ?? loaded.file)
  }

  /// For the session that a file holds.
  init(_ loaded: LoadedGraph, at designPath: String?, resuming saved: SavedSession, in file: SessionFile) {
    self.init(loaded, at: designPath ?? saved.designPath)
    self.file = file
    needsMigration = saved.engine != version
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
    saved.designPath = designPath
    do throws(OutputFile.Failure) {
      if file == nil { file = try SessionFolder()?.newFile(stem: stem, key: saved.key) }
      if needsMigration { try file?.migrate(to: saved) }
      needsMigration = false
      try file?.keep(saved, keepsBeginning: keepsBeginning || trouble != nil)
      trouble = nil
    } catch {
      trouble = "this session is not kept: \(error.message)"
    }
  }
}
