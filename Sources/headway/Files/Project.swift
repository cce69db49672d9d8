import Checking
import Glibc
import Infrastructure

/// The files that a design may include and cite: those below the nearest folder with `headway.toml` or `.git`.
struct Project {
  /// Absolute, without symbolic links, and ending in a slash.
  let root: String
  /// The design's folder, in the same form.
  let folder: String
  /// The unsaved texts of an editor, by their absolute paths without symbolic links.
  private let buffers: [String: [UInt8]]

  /// As in Linux.
  private static let mostLinks = 40

  init(around design: String, buffers: [String: [UInt8]] = [:]) {
    let real =
      GraphPaths.real(GraphPaths.folder(of: design) + ".") ?? GraphPaths.absolute(GraphPaths.folder(of: design))
    folder = real == "/" ? real : real + "/"
    let above = sequence(first: folder) { $0 == "/" ? nil : GraphPaths.folder(of: String($0.dropLast())) }
    root = above.first { GraphPaths.exists($0 + "headway.toml") || GraphPaths.exists($0 + ".git") } ?? folder
    self.buffers = buffers
  }

  /// The design with its shared files, as one text for `Lab.load`; nil if it has none.
  func bundle(_ bytes: [UInt8], named name: String) -> [UInt8]? {
    SharedFiles.bundle(bytes, named: name) { path in
      switch read(path, from: folder) {
      case .bytes(let bytes): bytes
      case .outsideProject: SharedFiles.outsideProject
      case .missing, .unreadable: nil
      }
    }
  }

  /// The absolute path of the lock beside a design or a shared file, or beside its target if that is a link.
  static func lockPath(of file: String) -> String {
    let real = GraphPaths.real(file) ?? GraphPaths.place(of: file)
    let stem = real.hasSuffix(".yaml") ? real.dropLast(5) : real.hasSuffix(".yml") ? real.dropLast(4) : real[...]
    let isTaken = real.hasSuffix(".yml") && GraphPaths.exists(stem + ".yaml")
    return (isTaken ? real : String(stem)) + ".lock"
  }

  func read(_ path: String, from start: String) -> CodeDrift.Content {
    guard let real = resolve(path, from: start) else { return .outsideProject }
    if let buffer = buffers[real] { return .bytes(buffer) }
    do {
      return .bytes(try InputFile.read(real, limit: GraphInput.sizeLimit))
    } catch {
      return GraphPaths.isMissing(real) ? .missing : .unreadable(reason: error.message)
    }
  }

  /// The absolute path without symbolic links; nil if it leads out of the project or into `.git`.
  ///
  /// It follows the links itself, because `realpath` would tell whether a file outside exists.
  func resolve(_ path: String, from start: String) -> String? {
    guard !path.hasPrefix("/"), !path.utf8.contains(0) else { return nil }
    let top = GraphPaths.components(of: root)
    var (reached, links) = (GraphPaths.components(of: start), 0)
    var rest = Array(path.split(separator: "/").reversed())
    while let name = rest.popLast() {
      guard name != "." else { continue }
      if name == ".." { _ = reached.popLast() } else { reached.append(String(name)) }
      guard let target = Self.target(ofLink: "/" + reached.joined(separator: "/")) else { continue }
      links += 1
      guard links <= Self.mostLinks else { return nil }
      reached = target.hasPrefix("/") ? [] : reached.dropLast()
      rest += target.split(separator: "/").reversed()
    }
    guard reached.starts(with: top), !reached.dropFirst(top.count).contains(".git") else { return nil }
    return "/" + reached.joined(separator: "/")
  }

  private static func target(ofLink path: String) -> String? {
    var buffer = [UInt8](repeating: 0, count: Int(PATH_MAX))
    let count = readlink(path, &buffer, buffer.count)
    return count > 0 ? String(decoding: buffer[..<count], as: UTF8.self) : nil
  }
}
