public import GraphFile

/// The files of one design as a single text, which is loaded like a graph file. Up to 0.3.0, saved runs stored it.
///
/// Each file follows a line `#headway-file BYTES PATH` and is followed by a line feed. The file that the user named is
/// first. Source locations count lines of the whole text; `SourceText.origin` maps them back to their files.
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

  /// Converts a path relative to `file` to one relative to the bundle's folder; nil for an absolute path or a URL.
  ///
  /// The result may begin with `..`. The caller decides how far up that may lead.
  static func path(_ path: String, from file: String = "") -> String? {
    guard !path.hasPrefix("/"), !path.contains("://"), !path.contains(where: \.isNewline) else { return nil }
    var parts: [String] = []
    for part in file.pieces("/").dropLast() + path.pieces("/") where part != "." {
      if part == "..", let last = parts.last, last != ".." { parts.removeLast() } else { parts.append(part) }
    }
    return parts.joined(separator: "/")
  }

  /// The last of `parts`, which are sorted by line, that begins at or before `line`.
  static func part(withLine line: Int, of parts: [(name: String, firstLine: Int)]) -> (name: String, firstLine: Int)? {
    var (low, high) = (0, parts.count)
    while low < high {
      let middle = (low + high) / 2
      if parts[middle].firstLine <= line { low = middle + 1 } else { high = middle }
    }
    return low == 0 ? nil : parts[low - 1]
  }
}

extension FileBundle {
  /// Splits a bundle's text into its files; nil if the text is not a bundle.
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
  /// The bundled file that contains a line; nil if the text is not a bundle.
  public func part(withLine line: Int) -> (name: String, firstLine: Int)? {
    FileBundle.part(withLine: line, of: parts) ?? parts.first
  }

  /// Maps a line of this text to the file path and line number to show to the user.
  public func origin(ofLine line: Int) -> (file: String, line: Int) {
    guard let part = part(withLine: line) else { return (file, line) }
    let folder = file.lastIndex(of: "/").map { String(file[...$0]) } ?? ""
    let inner = part.name.hasPrefix("../") && !file.hasPrefix("/") ? FileBundle.path(part.name, from: file) : nil
    return (part.name == parts.first?.name ? file : inner ?? folder + part.name, max(1, line - part.firstLine + 1))
  }
}
