import Documents
import Glibc
import LabEngine
import Reporting
import SessionText
import Stepping
import SystemPackage

/// Where sessions of the lab are kept: `sessions` in headway's state folder, one file for each.
///
/// A file is called `DESIGN-KEY.json` after what it is about, `DESIGN-KEY-2.json` if there is another one of that. One
/// lab at a time has a file, which the lock beside it says. No file is ever overwritten by another session.
struct SessionFolder {
  private let path: String

  /// Nil where no home is known: then nothing can be kept.
  init?(_ directories: BaseDirectories = .current) {
    guard let state = directories.state else { return nil }
    path = "\(state)/sessions"
  }

  /// The files that may hold a session with this key, the one used last first.
  func files(stem: String, key: UInt64) -> [String] { latestFirst { $0.hasPrefix(Self.name(stem, key)) } }

  /// The sessions of designs that are called so, the one used last first.
  func files(stem: String) -> [String] {
    latestFirst { name in
      // The key has sixteen digits; what follows it is the number.
      let rest = name.dropFirst(stem.count + 1)
      return name.hasPrefix(stem + "-") && rest.prefix(16).allSatisfy(\.isHexDigit) && rest.count >= 21
        && (rest.dropFirst(16).first == "." || rest.dropFirst(16).first == "-")
    }
  }

  var latest: String? { latestFirst { _ in true }.first }

  /// A place for a new session; nothing is there yet.
  func newFile(stem: String, key: UInt64) throws(OutputFile.Failure) -> SessionFile {
    try OutputFile.makeFolder(path)
    let name = Self.name(stem, key)
    for number in 1... {
      let file = "\(path)/\(name)\(number == 1 ? "" : "-\(number)").json"
      if access(file, F_OK) != 0, let taken = try SessionFile(locking: file) { return taken }
    }
    preconditionFailure("there is always another number")
  }

  /// Removes the older sessions of one design that hold no work of the user. One that is open, damaged or of another
  /// version stays.
  func prune(stem: String, like session: SavedSession) {
    guard !session.designPaths.isEmpty else { return }
    let own = files(stem: stem).prefix(Self.mostPrunedAtOnce).filter { file in
      guard let saved = try? SessionFile.read(file) else { return false }
      return saved.designPaths == session.designPaths && saved.options == session.options && saved.engine == version
    }
    for file in own.dropFirst(Self.sparedSessions) {
      guard let lock = try? SessionFile(locking: file) else { continue }
      // It is read again under the lock: another lab may have added work since.
      withExtendedLifetime(lock) {
        if (try? SessionFile.read(file))?.holdsWork == false { unlink(file) }
      }
    }
  }

  /// Each is read while the user waits, and those with work pile up.
  private static let mostPrunedAtOnce = 40
  /// The latest ones stay, so that undoing a save finds its session.
  private static let sparedSessions = 3

  private static func name(_ stem: String, _ key: UInt64) -> String {
    let digits = String(key, radix: 16)
    return "\(stem)-\(String(repeating: "0", count: 16 - digits.count))\(digits)"
  }

  private func latestFirst(where isWanted: (Substring) -> Bool) -> [String] {
    let files = GraphPaths.files(in: path, ending: ".json").filter { isWanted($0.dropFirst(path.count + 1)) }
    return files.map { ($0, Self.changed($0)) }.sorted { $0.1 > $1.1 }.map(\.0)
  }

  /// In nanoseconds: two labs may be left within a second.
  private static func changed(_ path: String) -> Int {
    (try? Stat(path).st_mtim).map { $0.tv_sec * 1_000_000_000 + $0.tv_nsec } ?? 0
  }
}

/// The file of one session, for as long as this lab has it.
///
/// Owner: the lab that locked it. The lock is beside the file, because the file is replaced by every change; the system
/// takes it away when the program ends, however it ends.
final class SessionFile {
  let path: String
  private let lock: Int32
  private var written: SavedSession?

  /// Nil where another lab has it.
  init?(locking path: String) throws(OutputFile.Failure) {
    self.path = path
    let lockPath = Self.lockPath(of: path)
    while true {
      let descriptor = open(lockPath, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
      guard descriptor >= 0 else {
        throw OutputFile.Failure(message: "cannot write '\(lockPath)': \(InputFile.reason(errno))")
      }
      guard flock(descriptor, LOCK_EX | LOCK_NB) == 0 else {
        let number = errno
        close(descriptor)
        guard number == EWOULDBLOCK else {
          // Some network file systems have no locks.
          unlink(lockPath)
          throw OutputFile.Failure(message: "cannot lock '\(lockPath)': \(InputFile.reason(number))")
        }
        return nil
      }
      // 1. another lab opens the lock, 2. this one takes it away and ends, 3. the other locks what has no name now.
      if Self.isSame(descriptor, lockPath) {
        lock = descriptor
        return
      }
      close(descriptor)
    }
  }

  deinit {
    unlink(Self.lockPath(of: path))
    close(lock)
  }

  static func read(_ path: String) throws(CommandFailure) -> SavedSession {
    do {
      return try SessionFileJSON.read(InputFile.read(path, limit: SessionFileJSON.sizeLimit))
    } catch let failure as InputFile.Failure {
      throw CommandFailure.cannot("cannot read '\(path)': \(failure.message)")
    } catch let failure as JSONError {
      throw CommandFailure.cannot(
        "\(path):\(failure.line):\(failure.column): this is not a session file: \(failure.message)")
    } catch {
      throw CommandFailure.cannot("cannot read '\(path)'")
    }
  }

  /// The session that a file holds; nil for one that is none, or cannot be read at all.
  static func recognised(_ path: String) throws(CommandFailure) -> SavedSession? {
    guard path.hasSuffix(".json"), let bytes = try? InputFile.read(path, limit: SessionFileJSON.sizeLimit),
      SessionFileJSON.recognises(bytes)
    else { return nil }
    return try read(path)
  }

  /// Replaces what another version wrote. That stays beside it, and the session does not become the one used last.
  func migrate(from other: String, to session: SavedSession) throws(OutputFile.Failure) {
    let backup = "\(path).v" + other.prefix(20).filter { $0.isNumber || $0 == "." }
    guard let status = try? Stat(path), let old = try? InputFile.read(path, limit: SessionFileJSON.sizeLimit)
    else { return }
    try OutputFile(backup, isPrivate: true).write(old)
    try OutputFile(path, isPrivate: true).write(SessionFileJSON.bytes(of: session))
    utimensat(AT_FDCWD, path, [status.st_atim, status.st_mtim], 0)
  }

  /// Writes what has changed since the last time.
  ///
  /// - Parameter keepsBeginning: false for a first session that is only what there was to begin with.
  func keep(_ session: SavedSession, keepsBeginning: Bool = false) throws(OutputFile.Failure) {
    guard session != written else { return }
    if written != nil || keepsBeginning {
      try OutputFile(path, isPrivate: true).write(SessionFileJSON.bytes(of: session), isSynced: false)
    }
    written = session
  }

  private static func lockPath(of path: String) -> String { path + ".lock" }

  private static func isSame(_ descriptor: Int32, _ path: String) -> Bool {
    guard let held = try? Stat(FileDescriptor(rawValue: descriptor)), let named = try? Stat(path) else { return false }
    return held.inode == named.inode && held.deviceID == named.deviceID
  }
}
