/// The source tree that the tests were built from.
public enum Repository {
  /// An absolute path without a trailing slash.
  public static let root = String(#filePath.dropLast("/Tests/LabTesting/Repository.swift".count))

  /// The absolute path of a file or folder, given its path from the root.
  public static func path(_ relative: String) -> String { "\(root)/\(relative)" }

  /// The designs that tests sweep, by their sorted paths below `Graphs`.
  ///
  /// It leaves out the whole applications, whose searches take too long. `Scripts/check-library` checks each once.
  public static let designs = standaloneDesigns.filter { name in !applications.contains { name.hasPrefix($0) } }

  private static let applications = standaloneDesigns.filter { $0.hasSuffix("/as-found.yaml") }.map {
    String($0.dropLast("as-found.yaml".count))
  }

  /// The designs that load from their text alone. Those of a project lie a folder deeper, and include other files.
  public static let standaloneDesigns: [String] = {
    let folders = TextFile.names(in: path("Graphs"), ending: "").filter { !$0.contains(".") }.map { $0 + "/" }
    return ([""] + folders).flatMap { folder -> [String] in
      TextFile.names(in: path("Graphs/" + folder), ending: ".yaml").map { folder + $0 }
    }.sorted()
  }()
}
