import LabEngine
import LabUI
import ProgressGraph
import Reporting
import Stepping
import Text
import Tracing

/// How the lab begins: with a session of its own, or where the last one of the same design was left.
struct LabOpening {
  var session: LabSession
  var keeper: SessionKeeper
  /// What the screen looked like; empty for a new session.
  private(set) var screen: [String] = []
  /// What the person has to know of earlier sessions, in a few words.
  private(set) var notice = ""
  /// All of it, for the terminal that is there when the lab is closed.
  private(set) var notes: [String] = []
  /// What became of the branches, where the design or the program has changed under them.
  private(set) var news: AppEvent?
  /// The branches of the former design that this one cannot run.
  private(set) var dropped: [String] = []
  /// True where an earlier session is gone on with.
  private(set) var isResumed = false

  /// What the command line asks for.
  struct Wish {
    /// Leave earlier sessions alone.
    var isFresh = false
    /// Bring along the branches of the last session where the design has changed since.
    var takesOver = false
    /// A run of its own is named: it is shown, in whichever session.
    var namesRun = false
    /// Nil for the start, or for where the sender of a saved run stood.
    var step: Int?
    /// The design is not what its file says, so its session must not count as one of that file.
    var isAltered = false
  }

  /// Opens a graph or a saved run.
  ///
  /// The last session of a design that runs the same goes on, in its file. One of a design that has changed stays as it
  /// is, and so does one that cannot be read.
  static func open(_ request: RunRequest, of path: String, _ wish: Wish) throws(CommandFailure) -> LabOpening {
    let designPath = request.isSavedRun || wish.isAltered ? nil : path
    let isFresh = wish.isFresh || DemoDesign.isCopy(path)
    let earlier = isFresh ? EarlierSessions() : EarlierSessions(of: request, at: designPath)
    var opening: LabOpening
    if let resumed = earlier.resumed {
      opening = resumed
    } else {
      opening = LabOpening(
        session: try request.session(of: path), keeper: SessionKeeper(request.loaded, at: designPath),
        notice: earlier.notice)
      opening.look(like: request, at: wish.step)
    }
    opening.notes = earlier.notes
    if wish.takesOver, let (file, saved) = earlier.ofOtherText, let graph = saved.design.graph,
      let old = try? LabSession(resuming: saved, of: graph, request.branchOptions)
    {
      opening.takeOver(old, screen: saved.screen, keptIn: file)
    }
    if wish.namesRun, opening.isResumed || opening.news != nil { try opening.show(request, of: path, step: wish.step) }
    return opening
  }

  /// Goes on with the session of a file; nil where another lab has it.
  static func resume(_ path: String, _ request: RunRequest, at designPath: String?) throws(CommandFailure)
    -> LabOpening?
  {
    var file: SessionFile?
    do {
      file = try SessionFile(locking: path)
      if file == nil { return nil }
    } catch {
      // No room for a lock, or no right to write there: that must not hide what can be read.
    }
    let saved = try SessionFile.read(path)
    guard let graph = request.loaded.graph else { throw .cannot("'\(path)' cannot be executed") }
    let session: LabSession
    do {
      session = try LabSession(resuming: saved, of: graph, sources: PlaceSources(request.loaded), request.branchOptions)
    } catch {
      throw .cannot("'\(path)' is damaged: \(error.message)")
    }
    let changes = session.changes(since: saved)
    let branch = session.history.branches[session.point.branch].name
    let how = changes.isEmpty ? ", as you left it; --fresh starts over" : "; this version runs it differently"
    return LabOpening(
      session: session, keeper: SessionKeeper(request.loaded, at: designPath, resuming: saved, in: file),
      screen: saved.screen, notice: "back at step \(session.point.step) of \(branch)\(how)",
      news: changes.isEmpty ? nil : .upgraded(changes), isResumed: true)
  }

  /// Shows the run that the command line names, on a branch of the session that was gone on with.
  private mutating func show(_ request: RunRequest, of path: String, step: Int?) throws(CommandFailure) {
    try request.start(in: &session, of: path)
    notice = "in your last session of this design; --fresh starts over"
    look(like: request, at: step)
  }

  private mutating func look(like request: RunRequest, at step: Int?) {
    session.go(to: step ?? request.viewedStep(in: session))
    screen = request.view?.screen ?? []
    guard let seen = session.history.seen else { return }
    notice = seen.mismatch.map { "no run fits: \($0)" } ?? "fits the trace; see Events (5)"
  }

  /// Goes on where a session was left before its design was changed: with its branches, and looking the way it did.
  mutating func takeOver(_ old: LabSession, screen: [String], keptIn file: String?) {
    (self.screen, notice, keeper.keepsBeginning) = (screen, "", true)
    let sequels = session.takeOver(old)
    dropped = sequels.filter(\.isImpossible).map(\.name)
    news = .redesigned(sequels, command: file.map { "headway lab \(quotedPath($0))" })
  }
}

/// What the folder of sessions has for one design.
private struct EarlierSessions {
  /// The last one that runs the same and that no other lab has.
  private(set) var resumed: LabOpening?
  /// The last one of the same file, if that said something else then.
  private(set) var ofOtherText: (file: String, saved: SavedSession)?
  private(set) var notice = ""
  private(set) var notes: [String] = []

  init() {}

  init(of request: RunRequest, at designPath: String?) {
    guard let folder = SessionFolder() else { return }
    let (loaded, stem) = (request.loaded, GraphPaths.stem(of: request.loaded.file))
    let ofThisText = folder.files(stem: stem, key: loaded.sessionKey(request.options))
    // Up to 0.3.0, a session stored the text of infrastructure files.
    let texts = [loaded.storedText, loaded.text]
    var isLatest = true
    for file in folder.files(stem: stem) where resumed == nil {
      let saved = try? SessionFile.read(file)
      // Of a damaged file only the name tells whose it is; resuming it says what is wrong.
      if saved == nil, !isLatest, !ofThisText.contains(file) { continue }
      if let saved {
        guard saved.options == request.options, !saved.isOfOtherFile(than: designPath) else { continue }
        guard texts.contains(saved.graphText) || saved.isOf(loaded, at: designPath) else { continue }
        guard texts.contains(saved.graphText) || saved.design.runsLike(loaded) else {
          if isLatest { ofOtherText = (file, saved) }
          isLatest = false
          continue
        }
      }
      isLatest = false
      do {
        resumed = try LabOpening.resume(file, request, at: designPath)
        if resumed == nil { notice = "another lab has the session of this design open; this one is new" }
      } catch {
        notice = "cannot resume the last session; its file is kept"
        notes.append("\(notice): \(error.message ?? file)")
      }
    }
  }
}

extension SavedSession {
  /// True if its design is still in place, and is not this file. An equal text does not make two files one design.
  fileprivate func isOfOtherFile(than path: String?) -> Bool {
    // Each release unpacks its examples into a folder of its own, which must not cost their sessions.
    func identity(_ path: String) -> Substring {
      path.firstRange(of: "/headway/examples/").map { path[$0.upperBound...].drop { $0 != "/" } } ?? path[...]
    }
    guard let real = path.flatMap(GraphPaths.real), designPaths.contains(where: GraphPaths.exists) else { return false }
    return !designPaths.contains { identity($0) == identity(real) }
  }

  /// True for a session of this very file, whatever it said then. Where its place is unknown or gone, as in a checkout
  /// that was moved, the names of the file and of the design decide.
  fileprivate func isOf(_ loaded: LoadedGraph, at path: String?) -> Bool {
    guard let path else { return false }
    if designPaths.contains(where: GraphPaths.exists) { return designPaths.contains { $0 == GraphPaths.real(path) } }
    // Version 0.1.0 knew a file outside the current folder by its last component alone.
    let isOldName = loaded.file.hasPrefix("../") && file == GraphPaths.name(of: loaded.file)
    return (file == loaded.file || isOldName) && design.graph?.name == loaded.graph?.name
  }
}
