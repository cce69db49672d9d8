/// Thrown when an edit cannot be placed safely in the text.
package struct NoPlace: Error {
  package init() {}
}

/// An editable YAML file: its bytes and their parsed tree. All edits go through `splice`, which keeps every comment.
package struct YamlText: Sendable {
  package private(set) var bytes: [UInt8]
  /// The parsed document. In it, each YAML alias keeps its own byte range but has the content of its anchor.
  package private(set) var root: Item

  /// Precondition: the bytes are valid UTF-8.
  package init(_ bytes: [UInt8]) throws(NoPlace) {
    guard let root = try? YamlParser.document(in: bytes, isForeign: false) else { throw NoPlace() }
    var anchors: [String: Item] = [:]
    (self.bytes, self.root) = (bytes, bytes.contains(UInt8(ascii: "&")) ? root.resolvingAliases(&anchors) : root)
  }

  /// The bytes as a key. Unoptimized callers would hash and compare a bare array one generic call per byte.
  package struct Key: Hashable, Sendable {
    package let bytes: [UInt8]

    package init(bytes: [UInt8]) { self.bytes = bytes }
  }

  package var key: Key { Key(bytes: bytes) }

  /// Replaces non-overlapping ranges, given in text order. Comments inside a range move to their own lines above it.
  mutating func splice(_ changes: [(range: Range<Int>, text: String)]) throws(NoPlace) {
    var changed = bytes
    for (range, text) in changes.reversed() {
      let rescued = comments(in: range).map { indentation(ofLineAt: range.lowerBound) + $0 + lineBreak }
      changed.replaceSubrange(range, with: text.utf8)
      changed.insert(contentsOf: rescued.joined().utf8, at: lineStart(at: range.lowerBound))
    }
    self = try YamlText(changed)
  }

  mutating func splice(_ range: Range<Int>, _ text: String) throws(NoPlace) { try splice([(range, text)]) }

  /// The value at a key path. List elements are addressed by index.
  package subscript(path: [String]) -> Item? {
    path.reduce(Optional(root)) { value, name in
      value.flatMap { parent in parent.position(of: name).map { parent.children[$0] } }
    }
  }

  subscript(range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  /// The comments in a range. A `#` starts one after whitespace, unless it is inside a scalar.
  package func comments(in range: Range<Int>) -> [String] {
    guard bytes[range].contains(UInt8(ascii: "#")) else { return [] }
    let scalars = root.scalars(in: range)
    var (found, index): ([String], Int) = ([], range.lowerBound)
    while let mark = bytes[index..<range.upperBound].firstIndex(of: UInt8(ascii: "#")) {
      index = mark + 1
      guard mark == 0 || Self.isWhite(bytes[mark - 1]), !scalars.contains(where: { $0.contains(mark) }) else {
        continue
      }
      found.append(self[mark..<lineEnd(at: mark)])
      index = min(lineEnd(at: mark), range.upperBound)
    }
    return found
  }

  /// The anchors whose aliases stand for another value than in an earlier version of the text.
  package func sharedAnchors(changedSince earlier: YamlText) -> [String] {
    guard bytes.contains(UInt8(ascii: "&")) else { return [] }
    let before = Set(earlier.aliases(in: earlier.root))
    return Set(aliases(in: root).filter { !before.contains($0) }.map(\.key)).sorted()
  }

  private func aliases(in item: Item) -> [YamlValue.Entry] {
    guard item.isAlias else { return item.children.flatMap(aliases) }
    return [YamlValue.Entry(key: String(self[item.range].dropFirst()), value: YamlValue(item))]
  }

  // MARK: Style

  var isJSON: Bool {
    root.isFlow && root.members.first?.key.map { bytes[$0.range.lowerBound] == UInt8(ascii: "\"") } == true
  }

  var lineBreak: String {
    let end = lineEnd(at: 0)
    return end == bytes.count ? "\n" : self[end..<nextLine(at: 0)]
  }

  /// The spaces that make up one level of the file's indentation.
  var step: String {
    let nested = root.members.first { !$0.value.isFlow && $0.value.members.first?.key != nil }
    let width = nested.map { column(of: $0.value.members[0].range.lowerBound) - column(of: $0.range.lowerBound) }
    return String(repeating: " ", count: max(2, width ?? 2))
  }

  // MARK: Lines

  func lineStart(at offset: Int) -> Int { bytes[..<offset].lastIndex(where: Self.isBreak).map { $0 + 1 } ?? 0 }

  /// The offset of the end of a line, before its line break.
  func lineEnd(at offset: Int) -> Int { bytes[offset...].firstIndex(where: Self.isBreak) ?? bytes.count }

  func nextLine(at offset: Int) -> Int {
    let end = lineEnd(at: offset)
    return min(bytes.count, end + (bytes[end...].starts(with: [0x0D, 0x0A]) ? 2 : 1))
  }

  func column(of offset: Int) -> Int { offset - lineStart(at: offset) }

  func beginsLine(_ offset: Int) -> Bool { bytes[lineStart(at: offset)..<offset].allSatisfy(Self.isWhite) }

  func indentation(ofLineAt offset: Int) -> String {
    String(repeating: " ", count: bytes[lineStart(at: offset)...].prefix { $0 == 0x20 }.count)
  }

  /// The start offset of the line at `offset`, or of the comment lines directly above that line if there are any.
  func startOfComments(above offset: Int) -> Int {
    var start = lineStart(at: offset)
    while let end = bytes[..<start].lastIndex(where: { !Self.isBreak($0) }), nextLine(at: end) == start,
      bytes[lineStart(at: end)...end].first(where: { !Self.isWhite($0) }) == UInt8(ascii: "#"),
      root.scalars(in: end..<end + 1).isEmpty
    {
      start = lineStart(at: end)
    }
    return start
  }

  /// The offset of a block list element's dash. Throws unless the dash comes first on its line.
  func dash(before offset: Int) throws(NoPlace) -> Int {
    guard let dash = bytes[..<offset].lastIndex(where: { !Self.isWhite($0) }), bytes[dash] == UInt8(ascii: "-"),
      beginsLine(dash)
    else { throw NoPlace() }
    return dash
  }

  private static func isBreak(_ byte: UInt8) -> Bool { byte == 0x0A || byte == 0x0D }
  private static func isWhite(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 || isBreak(byte) }
}

extension Item {
  /// A pair of a map, or an element of a list.
  struct Entry {
    let key: Item?
    let value: Item

    var range: Range<Int> { (key ?? value).range.lowerBound..<value.range.upperBound }
  }

  var members: [Entry] {
    pairs?.map { Entry(key: $0.key, value: $0.value) } ?? children.map { Entry(key: nil, value: $0) }
  }

  /// The index of the key `name` in a map. In a list, `name` is itself the index. Nil if there is no such entry.
  package func position(of name: String) -> Int? {
    if let elements { return Int(name).flatMap { elements.indices.contains($0) ? $0 : nil } }
    return pairs?.firstIndex { $0.key.text == name }
  }

  fileprivate func resolvingAliases(_ anchors: inout [String: Item]) -> Item {
    var item = self
    if isAlias, let target = text.flatMap({ anchors[String($0.dropFirst())] }) {
      (item.content, item.isFlow) = (target.content, target.isFlow)
    } else if let elements {
      item.content = .list(elements.map { $0.resolvingAliases(&anchors) })
    } else if let pairs {
      item.content = .map(
        pairs.map { Pair(key: $0.key.resolvingAliases(&anchors), value: $0.value.resolvingAliases(&anchors)) })
    }
    if let anchor { anchors[anchor] = item }
    return item
  }

  fileprivate func scalars(in stretch: Range<Int>) -> [Range<Int>] {
    guard range.overlaps(stretch) else { return [] }
    if isAlias || text != nil { return [range] }
    return members.flatMap { ($0.key?.scalars(in: stretch) ?? []) + $0.value.scalars(in: stretch) }
  }
}
