import Glibc
import Primitives

/// The executable of the running program.
enum ProgramFile {
  /// The path with symbolic links resolved. Falls back to `argv[0]`: a chroot or a build sandbox may have no `/proc`.
  static var path: String? {
    GraphPaths.real(OperatingSystem.programLink)
      ?? OperatingSystem.arguments.first.flatMap { find($0, searching: Console.environment("PATH") ?? "") }
  }

  /// What to type to start this program again. In the clone that built it, there may be no `headway` on the `PATH`.
  static var command: String {
    let script = "Scripts/headway"
    guard let build = GraphPaths.real(".build"), path?.hasPrefix(build + "/") == true else { return "headway" }
    return GraphPaths.exists(script) ? script : "headway"
  }

  /// The file that a shell starts for a command.
  static func find(_ command: String, searching path: String) -> String? {
    if command.contains("/") { return GraphPaths.real(command) }
    let folders = path.split(separator: ":", omittingEmptySubsequences: false).map { $0.isEmpty ? "." : $0 }
    let found = folders.map { "\($0)/\(command)" }.first { access($0, X_OK) == 0 && !GraphPaths.isFolder($0) }
    return found.flatMap { GraphPaths.real($0) }
  }

  /// A hash that distinguishes builds, even with the same version number. Nil if the file cannot be read.
  static func digest() -> UInt64? {
    guard let path, let bytes = try? InputFile.read(path, limit: 1 << 30) else { return nil }
    var fingerprinter = Fingerprinter()
    bytes.withUnsafeBytes { buffer in
      guard let start = buffer.baseAddress else { return }
      // The quick build does not optimize this target, and there a `for` over millions of words takes over a second.
      var offset = 0
      var word: UInt64 = 0
      while offset + 8 <= buffer.count {
        memcpy(&word, start + offset, 8)
        fingerprinter.feed(word)
        offset += 8
      }
    }
    return fingerprinter.value
  }
}
