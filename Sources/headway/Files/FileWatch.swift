import Glibc
import Primitives
import Results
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
  /// The files of each design, its own first, and the files that were skipped.
  private var files: [[String]] = []
  /// All that decides which files those are, with the stamps that it had when they were looked for.
  private var surroundings: [(path: String, stamp: Stamp?)]?
  /// The designs whose files changed since `takeOutdated`.
  private var outdated: Set<String> = []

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
    let before = stamps
    var changed = changes()
    while true {
      guard pauses() else { return nil }
      let more = changes()
      // An editor may write in several goes: it has come to its end when a look finds nothing new.
      if more.isEmpty, !changed.isEmpty { return changed }
      changed += more.filter { !changed.contains($0) }
      // While its only design is truncated, a folder stands in for it. What came and went again is no change.
      changed.removeAll { before[$0] == nil && stamps[$0] == nil }
    }
  }

  /// The paths of the designs that have to be checked again.
  mutating func takeOutdated() -> [String] {
    defer { outdated = [] }
    return outdated.sorted()
  }

  /// Finding the files takes reading the designs, which is too much for every look.
  private mutating func findFiles() {
    if surroundings?.allSatisfy({ Self.stamp(of: $0.path, withRuns: false) == $0.stamp }) == true { return }
    // Stamps from before the reading, so that a change during it counts.
    let before = (surroundings ?? []).map { ($0.path, Self.stamp(of: $0.path, withRuns: false)) }
    let known = Dictionary(before) { first, _ in first }
    let search = DesignSearch(arguments)
    let designs = search.designs.map { ($0.path, $0.found) }
    // Which files a graph file includes and cites depends on it and on its shared files.
    let parts = designs.map { $1?.parts ?? ProjectDesign(at: $0)?.files.dropFirst().map(GraphPaths.relative) ?? [] }
    files = zip(designs, parts).map { [$0.0] + $1 } + search.scan.skipped.map { [$0.path] }
    let paths = arguments + search.scan.visited + zip(designs, parts).flatMap { $0.1?.dependencies ?? [$0.0] + $1 }
    surroundings = paths.withoutRepeats.map { ($0, known[$0] ?? Self.stamp(of: $0, withRuns: false)) }
  }

  private mutating func changes() -> [String] {
    let before = files
    findFiles()
    let paths = (files.flatMap(\.self) + others).withoutRepeats
    var found: [String: Stamp] = [:]
    for path in paths { found[path] = Self.stamp(of: path) }
    let gone = stamps.keys.filter { found[$0] == nil }.sorted()
    let changed = paths.filter { found[$0] != nil && stamps[$0] != found[$0] } + gone
    stamps = found
    let all = Set(changed)
    outdated.formUnion((before + files).filter { $0.contains(where: all.contains) }.map { $0[0] })
    return changed
  }

  /// False where there is no reason to go on.
  private func pauses() -> Bool {
    let hasReader = Console.hasReader(for: Self.pause)
    return Interruption.signal == nil && hasReader
  }

  private static func stamp(of path: String, withRuns: Bool = true) -> Stamp? {
    guard let status = try? Stat(path) else { return nil }
    return Stamp(
      // Of the last change of the file or of who may read it.
      file: status.inode, size: status.size, seconds: status.st_ctim.tv_sec, nanoseconds: status.st_ctim.tv_nsec,
      saved: withRuns ? savedRuns(beside: path) : [])
  }

  private static func savedRuns(beside path: String) -> [String] {
    do throws(InputFile.Failure) {
      return try Regressions.files(beside: path).map { "\($0) \(GraphPaths.size(of: $0) ?? -1)" }
    } catch {
      return [error.message]
    }
  }
}
