/// The source tree that the tests were built from.
public enum Repository {
  /// An absolute path without a trailing slash.
  public static let root = String(#filePath.dropLast("/Tests/LabTesting/Repository.swift".count))

  /// The absolute path of a file or folder, given its path from the root.
  public static func path(_ relative: String) -> String { "\(root)/\(relative)" }
}
