import SystemPackage

/// The files that one command reads, and those that it is to write: none of them is the place of another result.
///
/// A report over the design that it is about would be a loss that nobody asked for. Files are compared as the system
/// knows them, so that neither a link nor another spelling of a path hides one.
struct TakenFiles {
  private enum Identity: Hashable {
    case file(DeviceID, Inode)
    /// A name in a folder: it stays the same when another file takes its place.
    case name(String, in: DeviceID, Inode)
  }

  /// The inputs, as the command named them.
  let paths: [String]
  /// By all that each is known as, as they are to be printed.
  private var inputs: [Identity: String] = [:]
  /// By all that each is known as, the option that named them.
  private var outputs: [Identity: String] = [:]
  /// The inputs that may name further files. Finding those means parsing, so it waits until a file is at stake.
  private var unexpanded: [String]

  /// - Parameter inputs: the paths of all that the command reads. The project's settings are always among them.
  init(reading inputs: [String] = []) {
    paths = inputs
    unexpanded = inputs
    protect(inputs + [ConfigFiles.current.project].compactMap(\.self))
  }

  /// Takes the place of a result, before any work is done.
  ///
  /// - Parameter option: what named it, such as `--output`.
  mutating func take(_ path: String, for option: String) throws(CommandFailure) {
    if GraphPaths.exists(path) {
      protect(unexpanded.flatMap { TemplateFolder(of: $0).parts(withOverlay: true) })
      protect(unexpanded.filter { $0.hasSuffix(".yaml") }.flatMap { ProjectDesign(at: $0)?.files ?? [] })
      unexpanded = []
    }
    let identities = Self.identities(of: path)
    if let input = identities.compactMap({ inputs[$0] }).first { throw Self.refusal(option, input) }
    if let other = identities.compactMap({ outputs[$0] }).first {
      throw CommandFailure(
        message: "`\(other)` and `\(option)` both write to '\(path)': give each its own path", status: 64)
    }
    for identity in identities { outputs[identity] = option }
  }

  /// Takes a place that the program itself has named.
  ///
  /// - Returns: false where it is another's.
  mutating func takeIfFree(_ path: String, for option: String) -> Bool {
    let identities = Self.identities(of: path)
    guard identities.allSatisfy({ inputs[$0] == nil && outputs[$0] == nil }) else { return false }
    for identity in identities { outputs[identity] = option }
    return true
  }

  /// Refuses a result whose place was taken before it was known that the command reads this file as well.
  func spare(_ input: String) throws(CommandFailure) {
    let options = Self.identities(of: input).compactMap { outputs[$0] }
    if let option = options.first { throw Self.refusal(option, GraphPaths.shown(input)) }
  }

  // MARK: Private

  private mutating func protect(_ paths: [String]) {
    for path in paths {
      for identity in Self.identities(of: path) { inputs[identity] = GraphPaths.shown(path) }
    }
  }

  /// Nothing for what no file can be lost of, such as `/dev/null`, and for a path that leads nowhere.
  private static func identities(of path: String) -> [Identity] {
    var identities: [Identity] = []
    if let file = try? Stat(path) {
      guard file.type == .regular || file.type == .directory else { return [] }
      identities.append(.file(file.deviceID, file.inode))
    }
    let real = GraphPaths.real(path) ?? path
    guard let folder = try? Stat(GraphPaths.folder(of: real) + ".") else { return identities }
    return identities + [.name(GraphPaths.name(of: real), in: folder.deviceID, folder.inode)]
  }

  private static func refusal(_ option: String, _ input: String) -> CommandFailure {
    CommandFailure(message: "`\(option)` would overwrite '\(input)', which this command reads", status: 64)
  }
}
