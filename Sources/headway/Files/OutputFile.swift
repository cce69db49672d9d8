import Glibc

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
  /// Of the file that it replaces; nil where there is none.
  private let old: (mode: mode_t, owner: uid_t, group: gid_t)?
  private let isDirect: Bool

  /// Looks whether it can be written at all, so that a wrong path is found before the work and not after it.
  init(_ path: String) throws(Failure) {
    var status = stat()
    let exists = stat(path, &status) == 0
    if exists, status.st_mode & S_IFMT == S_IFDIR {
      throw Failure(message: "cannot write '\(path)': it is a folder")
    }
    isDirect = exists && status.st_mode & S_IFMT != S_IFREG
    old = exists && !isDirect ? (status.st_mode & 0o7777, status.st_uid, status.st_gid) : nil
    // Through a link to its target: a rename would replace the link.
    self.path = old == nil ? path : GraphPaths.real(path) ?? path
    let folder = self.path.lastIndex(of: "/").map { String(self.path[...$0]) } ?? "."
    guard isDirect || access(folder, W_OK | X_OK) == 0, !exists || access(path, W_OK) == 0, !path.isEmpty else {
      throw Self.failure(path)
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
    if isDirect {
      try Self.fill(open(path, O_WRONLY | O_CLOEXEC), content, path, isSynced: isSynced)
      return
    }
    try withDraft(content, isSynced: isSynced) { (draft, _) throws(Failure) in try move(draft) }
  }

  /// Writes a file that is not there.
  ///
  /// - Returns: false where one is, however late it came; that one stays.
  func create(_ bytes: [UInt8]) throws(Failure) -> Bool {
    let content: Content = { $0(bytes) }
    return try withDraft(content, isSynced: true) { (draft, _) throws(Failure) in
      // Unlike a rename, a link never replaces anything.
      if link(draft, path) == 0 { return true }
      // Some file systems have no links.
      let descriptor = errno == EEXIST ? -1 : open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o666)
      if descriptor < 0, errno == EEXIST { return false }
      try Self.fill(descriptor, content, path, isSynced: true)
      return true
    }
  }

  /// Replaces a user's own file, which keeps its owner and mode.
  ///
  /// - Returns: false where it no longer has the `expected` bytes. They are compared last, after the slow part.
  func replace(_ expected: [UInt8], with bytes: [UInt8]) throws(Failure) -> Bool {
    let content: Content = { $0(bytes) }
    return try withDraft(content, isSynced: true) { (draft, hasOwner) throws(Failure) in
      guard (try? InputFile.read(path, limit: expected.count + 1)) == expected else { return false }
      if hasOwner {
        try move(draft)
      } else {
        // Only root can give a file away, so another user's file is rewritten in place, in the room of the draft.
        unlink(draft)
        try Self.fill(open(path, O_WRONLY | O_TRUNC | O_CLOEXEC), content, path, isSynced: true)
      }
      return true
    }
  }

  /// Creates a folder and those above it.
  static func makeFolder(_ path: String) throws(Failure) {
    var made = path.hasPrefix("/") ? "/" : ""
    for component in path.split(separator: "/") {
      made += component
      if mkdir(made, 0o777) != 0, errno != EEXIST {
        throw Failure(message: "cannot make the folder '\(path)': \(InputFile.reason(errno))")
      }
      made += "/"
    }
    guard GraphPaths.isFolder(path), access(path, W_OK | X_OK) == 0 else {
      throw Failure(message: "cannot make the folder '\(path)': \(InputFile.reason(errno))")
    }
  }

  // MARK: Private

  /// Writes the content beside the file, and removes what is left of that afterwards.
  ///
  /// - Parameter place: told the draft's path, and whether it has the owner and group of the file that it replaces.
  private func withDraft<Result>(
    _ content: Content, isSynced: Bool, _ place: (String, Bool) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    let cut = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
    // In the same folder: a rename works only within one file system.
    let draft = "\(path[..<cut]).\(path[cut...]).headway-\(getpid())"
    unlink(draft)
    let descriptor = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, old == nil ? 0o666 : 0o600)
    defer { unlink(draft) }
    var hasOwner = true
    if descriptor >= 0, let old {
      // Before the mode, because a change of owner clears some of its bits.
      hasOwner = fchown(descriptor, old.owner, old.group) == 0
      fchmod(descriptor, old.mode)
    }
    try Self.fill(descriptor, content, path, isSynced: isSynced)
    return try place(draft, hasOwner)
  }

  private func move(_ draft: String) throws(Failure) {
    guard rename(draft, path) == 0 else { throw Self.failure(path) }
  }

  /// Writes to an open descriptor, through to the disk where that is wanted, and closes it.
  private static func fill(
    _ descriptor: Int32, _ content: Content, _ path: String, isSynced: Bool
  ) throws(Failure) {
    guard descriptor >= 0 else { throw failure(path) }
    var firstError: Int32?
    content { if firstError == nil, !Console.write($0, to: descriptor) { firstError = errno } }
    // EINVAL and EROFS: what is no disk file cannot be synced, and need not be.
    if firstError == nil, isSynced, fsync(descriptor) != 0, errno != EINVAL, errno != EROFS { firstError = errno }
    close(descriptor)
    guard let firstError else { return }
    errno = firstError
    throw failure(path)
  }

  private static func failure(_ path: String) -> Failure {
    Failure(message: "cannot write '\(path)': \(InputFile.reason(errno))")
  }
}
