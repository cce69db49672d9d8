import LabEngine
import Stepping

/// Saves the lab's session after each change and before that change is displayed, so that nothing the user has seen is
/// lost. A failed write is retried at the next change.
struct SessionKeeper {
  private let loaded: LoadedGraph
  private var designPaths: [String]
  private let stem: String
  private let isTemporary: Bool
  /// The session's file; nil until a new session is first saved.
  private var file: SessionFile?
  /// The Headway version that wrote the session's file, if it differs from the running version.
  private var otherVersion: String?
  /// True to save the session before any change too, since one that a lesson set up cannot be rebuilt from the design.
  var keepsBeginning = false
  private var lastTime: Int64 = 0
  /// Why the session's last change could not be saved; nil if it was saved.
  private(set) var trouble: String?

  /// Prepares to save a new session.
  ///
  /// - Parameter designPath: nil for a design that came with a saved run.
  init(_ loaded: LoadedGraph, at designPath: String?) {
    self.loaded = loaded.stored
    designPaths = designPath.flatMap(GraphPaths.real).map { [$0] } ?? []
    stem = GraphPaths.stem(of: designPath ?? loaded.file)
    isTemporary = DemoDesign.isCopy(designPath)
  }

  /// Prepares to save further changes to a session that was resumed from a file.
  ///
  /// - Parameter file: the session's file, or nil if that is read-only; the session then continues in a new file.
  init(_ loaded: LoadedGraph, at designPath: String?, resuming saved: SavedSession, in file: SessionFile?) {
    self.init(loaded, at: designPath)
    designPaths = Set(designPaths + saved.designPaths.filter(GraphPaths.exists)).sorted()
    self.file = file
    if file != nil, saved.engine != version { otherVersion = saved.engine }
  }

  /// The path of the session's file; nil until it exists.
  var path: String? { file.flatMap { GraphPaths.exists($0.path) ? $0.path : nil } }

  /// - Parameters:
  ///   - now: the current time in milliseconds, from any fixed origin.
  ///   - isPlaying: true during playback, when the exact step does not matter and the session is saved once a second.
  mutating func keep(_ session: LabSession, screen: [String], now: Int64, isPlaying: Bool) {
    guard !isTemporary, !isPlaying || now - lastTime >= 1_000 else { return }
    lastTime = now
    var saved = session.saved(of: loaded, screen: screen)
    saved.designPaths = designPaths
    do throws(OutputFile.Failure) {
      if file == nil, let folder = SessionFolder() {
        file = try folder.newFile(stem: stem, key: saved.key)
        folder.prune(stem: stem, like: saved)
      }
      if let otherVersion { try file?.migrate(from: otherVersion, to: saved) }
      otherVersion = nil
      try file?.keep(saved, keepsBeginning: keepsBeginning || trouble != nil)
      trouble = nil
    } catch {
      trouble = "this session is not being saved: \(error.message)"
    }
  }
}
