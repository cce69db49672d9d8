import Glibc
import Primitives
import Synchronization
import SystemPackage

/// An example file from the repository's `Graphs` or `Tutorials` folder, embedded when the program was built.
public struct ExampleFile: Sendable {
  /// The relative path, which starts with `Graphs` or `Tutorials`.
  let path: String
  let text: String

  public init(path: String, text: String) { (self.path, self.text) = (path, text) }
}

/// The example designs and lessons inside the executable. They are unpacked before use, because editors, sessions and
/// the gallery work on paths.
enum EmbeddedExamples {
  private static let reader = Mutex<@Sendable () -> [ExampleFile]>({ [] })

  static var files: [ExampleFile] { reader.withLock { $0() } }

  /// Registers the function that returns the embedded files, once at startup. Only the executable target contains them.
  static func provide(_ read: @escaping @Sendable () -> [ExampleFile]) { reader.withLock { $0 = read } }

  /// Unpacks the examples and returns their folder, which is in the user's data folder or else in a temporary one.
  ///
  /// The folder is named by a hash of the contents, so two releases never mix their files. Edited files are kept, and
  /// missing ones are rewritten. Each file is written atomically, so concurrent processes need no lock.
  static func unpack() throws(CommandFailure) -> String {
    let files = files
    let name = "examples/\(String(fingerprint(of: files), radix: 16))"
    func unpack(below base: String) throws(OutputFile.Failure) -> String {
      let folder = "\(base)/\(name)"
      // Write missing and empty files. Files are not flushed to disk, so a power failure can leave them empty.
      try write(files.filter { GraphPaths.size(of: "\(folder)/\($0.path)") ?? 0 == 0 }, into: folder)
      return folder
    }
    if let data = BaseDirectories.current.data, let folder = try? unpack(below: data) { return folder }
    do {
      return try unpack(below: privateTemporaryFolder())
    } catch {
      throw .cannot("cannot unpack the examples and lessons: \(error.message); set XDG_DATA_HOME to a writable folder")
    }
  }

  static func write(_ files: [ExampleFile], into folder: String) throws(OutputFile.Failure) {
    for file in files {
      let path = "\(folder)/\(file.path)"
      try OutputFile.makeFolder(GraphPaths.folder(of: path))
      try OutputFile(path).write(Array(file.text.utf8), isSynced: false)
    }
  }

  private static func fingerprint(of files: [ExampleFile]) -> UInt64 {
    var fingerprinter = Fingerprinter()
    for file in files {
      fingerprinter.feed(name: file.path)
      fingerprinter.feed(name: file.text)
    }
    return fingerprinter.value
  }

  /// The user's temporary folder. Its name is predictable, so this checks that no other user has created it first.
  private static func privateTemporaryFolder() throws(OutputFile.Failure) -> String {
    let path = "\(Console.environment("TMPDIR") ?? "/tmp")/headway-\(geteuid())"
    guard mkdir(path, 0o700) == 0 || errno == EEXIST else {
      throw OutputFile.cannotCreateFolder(path)
    }
    guard let status = try? Stat(path, followTargetSymlink: false), status.type == .directory,
      status.userID == UserID(geteuid()), status.permissions.isDisjoint(with: [.groupWrite, .otherWrite])
    else { throw OutputFile.Failure(message: "'\(path)' is not a folder that only you can write") }
    return path
  }
}
