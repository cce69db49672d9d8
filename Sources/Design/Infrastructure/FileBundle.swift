public import GraphFile

/// The files of one design as one text, so that a saved run or session holds them as it holds a graph file.
///
/// Each file follows a line `#headway-file BYTES PATH` and is followed by a line feed. The file that was named comes
/// first. Places in such a design count the lines of the whole text; `SourceText.origin` takes them apart again.
struct FileBundle {
  private static let mark = Array("#headway-file ".utf8)

  var files: [(name: String, bytes: [UInt8])] = []

  var bytes: [UInt8] {
    files.reduce(into: []) { bytes, file in
      bytes += Self.mark
      bytes += "\(file.bytes.count) \(file.name)\n".utf8
      bytes += file.bytes
      bytes.append(0x0A)
    }
  }

  /// A path seen from a file of the bundle, as a path from its folder; nil for one that leads out of it.
  static func path(_ path: String, from file: String = "") -> String? {
    guard !path.hasPrefix("/"), !path.contains("://"), !path.contains(where: \.isNewline) else { return nil }
    var parts = Array(file.pieces("/").dropLast())
    for part in path.pieces("/") where part != "." {
      if part != ".." { parts.append(part) } else if parts.popLast() == nil { return nil }
    }
    return parts.joined(separator: "/")
  }
}

extension FileBundle {
  /// Nil for any other text.
  init?(_ bytes: [UInt8]) {
    var rest = bytes[...]
    repeat {
      guard rest.starts(with: Self.mark), let end = rest.firstIndex(of: 0x0A) else { return nil }
      let head = String(decoding: rest[..<end].dropFirst(Self.mark.count), as: UTF8.self)
      rest = rest[(end + 1)...]
      guard let count = Int(head.prefix { $0 != " " }), (0..<rest.count).contains(count), let name = head.after(" "),
        Self.path(name) == name
      else { return nil }
      files.append((name, Array(rest.prefix(count))))
      rest = rest.dropFirst(count + 1)
    } while !rest.isEmpty
  }
}

extension SourceText {
  /// The file of a bundle that has a line; nil for a text that is one file.
  public func part(withLine line: Int) -> (name: String, firstLine: Int)? {
    parts.last { $0.firstLine <= line } ?? parts.first
  }

  /// A line of this text as people know it: the file as it is to be printed, and the line there.
  public func origin(ofLine line: Int) -> (file: String, line: Int) {
    guard let part = part(withLine: line) else { return (file, line) }
    let folder = file.lastIndex(of: "/").map { String(file[...$0]) } ?? ""
    return (part.name == parts.first?.name ? file : folder + part.name, max(1, line - part.firstLine + 1))
  }
}
