import Glibc
import SystemPackage

/// A file that appears whole or not at all: written beside its place and moved there when it is complete.
///
/// What exists already and is no regular file, such as `/dev/stdout` or a FIFO, is written to directly: moving
/// something over it would destroy it.
struct OutputFile {
  struct Failure: Error, Equatable {
    /// With the path: `cannot write 'x/report.json': no such file or directory`.
    var message: String
  }

  private let path: String
  /// The status of the file that exists at the path, if any.
  private let old: Stat?
  private let isPrivate: Bool

  private var isDirect: Bool { old != nil && old?.type != .regular }

  /// Looks whether it can be written at all, so that a wrong path is found before the work and not after it.
  ///
  /// - Parameter isPrivate: `write` gives the file mode 0600, whatever mode it had.
  init(_ path: String, isPrivate: Bool = false) throws(Failure) {
    self.isPrivate = isPrivate
    old = try? Stat(path)
    if old?.type == .directory { throw Failure(message: "cannot write '\(path)': it is a folder") }
    if path.isEmpty { throw Self.cannotWrite(path, Errno.noSuchFileOrDirectory) }
    // Through a link to its target: a rename would replace the link.
    self.path = old?.type == .regular ? GraphPaths.real(path) ?? path : path
    let folder = GraphPaths.folder(of: self.path) + "."
    guard isDirect || access(folder, W_OK | X_OK) == 0, old == nil || access(path, W_OK) == 0 else {
      throw Self.cannotWrite(path, Errno.last)
    }
  }

  /// Writes everything and puts the file in its place.
  ///
  /// - Parameter isSynced: false leaves it to the system when the disk has it: the end of the program loses nothing
  ///   then, that of the machine may lose the last seconds.
  func write(_ bytes: [UInt8], isSynced: Bool = true) throws(Failure) { try write(isSynced: isSynced) { $0(bytes) } }

  /// Makes what a file holds, and hands it piece by piece to the function that it is given.
  typealias Content = (_ sink: ([UInt8]) -> Void) -> Void

  /// The same for what is too large to be made at once.
  func write(isSynced: Bool = true, _ content: Content) throws(Failure) {
    guard isDirect else { return try withDraft(content, isSynced: isSynced) { draft, _ in try move(draft) } }
    do { try fill(open(path), with: content, isSynced: isSynced) } catch { throw Self.cannotWrite(path, error) }
  }

  /// Writes a file that is not there.
  ///
  /// - Returns: false where one is, however late it came; that one stays.
  func create(_ bytes: [UInt8]) throws(Failure) -> Bool {
    let content: Content = { $0(bytes) }
    return try withDraft(content) { draft, _ in
      // Unlike a rename, a link never replaces anything.
      if link(draft, path) == 0 { return true }
      if errno == EEXIST { return false }
      // Some file systems have no links.
      do { try fill(open(path, [.create, .exclusiveCreate])) { $0(bytes) } } catch Errno.fileExists { return false }
      return true
    }
  }

  /// Replaces a user's own file, which keeps its owner and mode.
  ///
  /// - Returns: false where it no longer has the `expected` bytes. They are compared last, after the slow part.
  func replace(_ expected: [UInt8], with bytes: [UInt8]) throws(Failure) -> Bool {
    let content: Content = { $0(bytes) }
    return try withDraft(content) { draft, hasOwner in
      guard (try? InputFile.read(path, limit: expected.count + 1)) == expected else { return false }
      if hasOwner {
        try move(draft)
      } else {
        // Only root can give a file away, so another user's file is rewritten in place, in the room of the draft.
        unlink(draft)
        try fill(open(path, .truncate)) { $0(bytes) }
      }
      return true
    }
  }

  /// Creates a folder and those above it.
  static func makeFolder(_ path: String) throws(Failure) {
    // Unpacking the examples asks for each file's folder, and taking a path apart is slow.
    if GraphPaths.isFolder(path), access(path, W_OK | X_OK) == 0 { return }
    var made = FilePath(root: FilePath(path).root)
    for component in FilePath(path).components {
      made.append(component)
      if mkdir(made.string, 0o777) != 0, errno != EEXIST { throw cannotCreateFolder(path) }
    }
    guard GraphPaths.isFolder(path), access(path, W_OK | X_OK) == 0 else { throw cannotCreateFolder(path) }
  }

  static func cannotCreateFolder(_ path: String, _ error: Errno = .last) -> Failure {
    Failure(message: "cannot make the folder '\(path)': \(InputFile.reason(error))")
  }

  static func cannotWrite(_ path: String, _ error: any Error) -> Failure {
    Failure(message: "cannot write '\(path)': \(InputFile.reason(error))")
  }

  // MARK: Private

  /// Writes the content to a temporary file beside the target, and removes that file afterwards.
  ///
  /// - Parameter commit: gets the draft's path, and whether it has the owner and group of the file that it replaces.
  private func withDraft<Result>(
    _ content: Content, isSynced: Bool = true, _ commit: (String, Bool) throws -> Result
  ) throws(Failure) -> Result {
    // The lab's state is written at every key, and cleared when the lab starts.
    if isSynced { TemporaryFiles.removeStale(beside: path) }
    let draft = TemporaryFiles.path(for: path)
    unlink(draft)
    defer { unlink(draft) }
    do {
      let file = try open(draft, [.create, .exclusiveCreate], mode: old == nil && !isPrivate ? 0o666 : 0o600)
      // On a second descriptor, so that it lasts until the commit.
      let lock = fcntl(file.rawValue, F_DUPFD_CLOEXEC, 0)
      defer { close(lock) }
      flock(lock, LOCK_EX | LOCK_NB)
      var hasOwner = true
      if let old {
        // Before the mode, because a change of owner clears some of its bits.
        hasOwner = fchown(file.rawValue, old.userID.rawValue, old.groupID.rawValue) == 0
        if !isPrivate { fchmod(file.rawValue, old.permissions.rawValue) }
      }
      try fill(file, with: content, isSynced: isSynced)
      return try commit(draft, hasOwner)
    } catch {
      throw Self.cannotWrite(path, error)
    }
  }

  private func move(_ draft: String) throws { if rename(draft, path) != 0 { throw Errno.last } }

  private func open(_ path: String, _ options: FileDescriptor.OpenOptions = [], mode: mode_t = 0o666) throws
    -> FileDescriptor
  {
    try .open(path, .writeOnly, options: [options, .closeOnExec], permissions: FilePermissions(rawValue: mode))
  }

  /// Writes the content, syncs it to the disk if asked to, and closes the file.
  private func fill(_ file: FileDescriptor, with content: Content, isSynced: Bool = true) throws {
    defer { try? file.close() }
    var failure: (any Error)?
    content { bytes in
      do { if failure == nil { try file.writeFully(bytes) } } catch { failure = error }
    }
    if let failure { throw failure }
    // EINVAL and EROFS: a pipe or a device cannot be synced, and need not be.
    if isSynced, fsync(file.rawValue) != 0, errno != EINVAL, errno != EROFS { throw Errno.last }
  }
}
