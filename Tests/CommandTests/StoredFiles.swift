import Foundation
import Testing

/// A copy of the files of one release, with its state and settings.
struct StoredFiles {
  let folder: Folder
  let root: URL
  let release: String

  init(_ release: String) throws {
    self.release = release
    folder = try Folder()
    root = folder.url.appendingPathComponent(release)
    try FileManager.default.copyItem(atPath: "\(Program.root)/Tests/Fixtures/stored/\(release)", toPath: root.path)
    // A session holds the absolute path of its design. In the fixtures, `/HERE` stands for their folder.
    let sessions = "state/headway/sessions"
    for name in try FileManager.default.contentsOfDirectory(atPath: "\(root.path)/\(sessions)") {
      try write("\(sessions)/\(name)", text("\(sessions)/\(name)").replacing("\"/HERE/", with: "\"\(root.path)/"))
    }
  }

  var environment: [String: String] {
    ["XDG_STATE_HOME": root.path + "/state", "XDG_CONFIG_HOME": root.path + "/config"]
  }

  func text(_ path: String) throws -> String { try folder.text("\(release)/\(path)") }

  func write(_ path: String, _ text: String) throws { try folder.write("\(release)/\(path)", text) }

  func lab(_ arguments: String) throws -> PseudoTerminal {
    let words = arguments.split(separator: " ").map(String.init)
    return try PseudoTerminal(["lab"] + words, in: root, columns: 120, environment: environment)
  }

  /// Replaces the state hashes of a run or session, as a change of the engine would.
  func spoilHashes(_ path: String) throws {
    try write(path, text(path).replacing(/("(?:state|final)": ")[0-9a-f]{16}/) { $0.1 + "0000000000000000" })
  }

  /// Makes the first action of a run impossible, as a change of the engine's numbering would.
  func spoilActions(_ path: String) throws {
    try write(path, text(path).replacing(/"actions": \[\s*"[^"]*"/, with: "\"actions\": [\"fire 0 99\""))
  }

  func run(_ command: String) throws -> Program {
    try Program.run(command.split(separator: " ").map(String.init), in: root, environment: environment)
  }

  func expect(_ command: String, _ status: Int, _ expected: String) throws {
    let result = try run(command)
    let words = { (text: String) in text.split(whereSeparator: \.isWhitespace).joined(separator: " ") }
    #expect(
      Int(result.status) == status && words(result.output).contains(words(expected)),
      "\(command): \(result.output)\(result.messages)")
  }
}
