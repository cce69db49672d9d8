import LabTesting
import Testing

/// All designs of the library, also the large ones.
enum Library {
  /// Their paths below `Graphs`.
  static let names = TextFile.names(in: Repository.path("Graphs"), ending: "").filter { $0 != ".." }.flatMap { folder in
    TextFile.names(in: Repository.path("Graphs/\(folder)"), ending: ".yaml").map { "\(folder)/\($0)" }
  }

  static func text(_ name: String) throws -> String { try #require(TextFile.read(Repository.path("Graphs/\(name)"))) }
}
