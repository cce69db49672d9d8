import Glibc

/// Wakes the lab when something is written in the folders of its design, so that an idle lab need not poll.
///
/// It watches folders, because many editors save by renaming a new file over the old one.
final class FolderWatch {
  /// Readable once something has happened.
  let descriptor: Int32

  /// Nil if the system has no watch to spare.
  init?(of paths: [String]) {
    let descriptor = inotify_init1(Int32(IN_NONBLOCK | IN_CLOEXEC))
    guard descriptor >= 0 else { return nil }
    self.descriptor = descriptor
    guard add(paths) else { return nil }
  }

  /// Watches the folders that have these files now. A watch ends with its folder, so a new one needs this again.
  ///
  /// - Returns: false if the system has no watch to spare.
  func add(_ paths: [String]) -> Bool {
    let events = UInt32(IN_CLOSE_WRITE | IN_MOVED_TO | IN_CREATE | IN_DELETE | IN_MOVE_SELF)
    return (paths + paths.compactMap(GraphPaths.real)).allSatisfy {
      inotify_add_watch(descriptor, GraphPaths.folder(of: $0) + ".", events) >= 0 || errno == ENOENT
    }
  }

  deinit { close(descriptor) }

  /// The events themselves do not matter: the files' stamps say what has changed.
  func drain() {
    var events = [UInt8](repeating: 0, count: 4_096)
    while read(descriptor, &events, events.count) > 0 {}
  }
}
