import Glibc
import SystemPackage

/// Tells when a file of a command's arguments is another one. It looks at their stamps twice a second: notices of the
/// system do not come from the shared folders of containers and networks.
struct FileWatch {
  private struct Stamp: Equatable {
    let file: Inode
    let size: Int64
    let seconds: Int
    let nanoseconds: Int
    /// Names and sizes of the saved runs beside it, which are checked with it. No times: a check that saves into that
    /// folder would never come to an end.
    let saved: [String]
  }
  /// Graph files and folders; folders are searched anew each time, so that a new file counts.
  private let arguments: [String]
  /// What else decides the result: a baseline.
  private let others: [String]
  private var stamps: [String: Stamp] = [:]
  /// The other files that the designs are made of, and the stamps of files and folders when they were looked for.
  private var parts: [String] = []
  private var surroundings: [Stamp?] = []

  private static let pause: Int32 = 500

  init(_ arguments: [String], and others: [String]) {
    self.arguments = arguments
    self.others = others
    _ = changes()
  }

  /// Waits for the next change.
  ///
  /// - Returns: the files that changed, came or went, in the order of the arguments; nil once a signal came or nobody
  ///   reads the output any more.
  mutating func next() -> [String]? {
    var changed = changes()
    while true {
      guard pauses() else { return nil }
      let more = changes()
      // An editor may write in several goes: it has come to its end when a look finds nothing new.
      if more.isEmpty, !changed.isEmpty { return changed }
      changed += more.filter { !changed.contains($0) }
    }
  }

  private mutating func changes() -> [String] {
    let designs = GraphPaths.resolve(arguments).map(\.path)
    // Finding the parts takes reading the designs, which is too much for every look.
    let folders = Set((designs + parts).map { String($0[..<($0.lastIndex(of: "/") ?? $0.startIndex)]) })
    let surroundings = (designs + parts + folders.sorted()).map { Self.stamp(of: $0.isEmpty ? "." : $0) }
    if surroundings != self.surroundings {
      self.parts = Set(designs.flatMap { TemplateFolder(of: $0).parts(withOverlay: true) }).subtracting(designs)
        .sorted()
      self.surroundings = surroundings
    }
    let paths = designs + parts + others
    var found: [String: Stamp] = [:]
    for path in paths { found[path] = Self.stamp(of: path) }
    let gone = stamps.keys.filter { found[$0] == nil }.sorted()
    let changed = paths.filter { found[$0] != nil && stamps[$0] != found[$0] } + gone
    stamps = found
    return changed
  }

  /// False where there is no reason to go on.
  private func pauses() -> Bool {
    let hasReader = Console.hasReader(for: Self.pause)
    return Interruption.signal == nil && hasReader
  }

  private static func stamp(of path: String) -> Stamp? {
    guard let status = try? Stat(path) else { return nil }
    return Stamp(
      // Of the last change of the file or of who may read it.
      file: status.inode, size: status.size, seconds: status.st_ctim.tv_sec, nanoseconds: status.st_ctim.tv_nsec,
      saved: savedRuns(beside: path))
  }

  private static func savedRuns(beside path: String) -> [String] {
    do throws(InputFile.Failure) {
      return try Regressions.files(beside: path).map { "\($0) \(GraphPaths.size(of: $0) ?? -1)" }
    } catch {
      return [error.message]
    }
  }
}
