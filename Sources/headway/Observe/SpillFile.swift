import Glibc
import Observing
import Synchronization
import SystemPackage

/// The temporary file of `observe`. It is made when first needed and unlinked at once, so no exit leaves it behind.
final class SpillFile: SpillStore {
  private let folder = Console.environment("TMPDIR") ?? "/tmp"
  /// Set before any job uses it.
  private var file: FileDescriptor?
  private var size = 0
  private let firstFailure = Mutex<CommandFailure?>(nil)

  deinit { try? file?.close() }

  /// After a failure, records are missing and no result may be reported.
  var failure: CommandFailure? { firstFailure.withLock { $0 } }

  func reserve(_ count: Int) -> Int {
    if file == nil { attempt { file = try create() } }
    size += count
    return size - count
  }

  func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) {
    attempt { try file?.writeAll(toAbsoluteOffset: Int64(offset), bytes) }
  }

  func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) -> Bool {
    attempt {
      guard try file?.read(fromAbsoluteOffset: Int64(offset), into: bytes) == bytes.count else { throw Errno.ioError }
    }
    return failure == nil
  }

  func start(_ job: @escaping () -> Void) -> () -> Void {
    // The caller leaves the data of the job alone until it has waited.
    nonisolated(unsafe) let job = job
    guard let thread = Workers.start({ job() }) else { return job }
    return { pthread_join(thread, nil) }
  }

  private func attempt(_ body: () throws -> Void) {
    guard failure == nil else { return }
    do {
      try body()
    } catch {
      let reason =
        "cannot use a temporary file in '\(folder)': \(InputFile.reason(error)); set TMPDIR to another folder"
      firstFailure.withLock { $0 = $0 ?? .cannot(reason) }
    }
  }

  private func create() throws(Errno) -> FileDescriptor {
    var path = Array("\(folder)/headway-XXXXXX".utf8CString)
    let created = FileDescriptor(rawValue: mkstemp(&path))
    guard created.rawValue >= 0 else { throw .last }
    unlink(path)
    return created
  }
}
