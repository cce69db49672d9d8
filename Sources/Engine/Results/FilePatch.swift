import Primitives

/// A line-based diff of one file, or of a design and its shared files.
public struct FilePatch: Equatable, Codable, Sendable {
  /// A block of consecutive changed lines. Each line includes its line break, if the file has one.
  public struct Hunk: Equatable, Codable, Sendable {
    /// The line number in the old text, from 1: the first removed line, or else the line after the insertion.
    public var line: Int
    public var removed: [String] = []
    public var added: [String] = []
    /// Nil unless the design has shared files.
    public var part: Part?
  }

  /// One file of a design with shared files.
  public struct Part: Equatable, Codable, Sendable {
    /// In the design's bundle.
    public let position: Int
    public let file: String
  }

  /// The path of the patched file, or of the first of them, as shown to the user.
  public var file: String
  public var isNewFile: Bool
  /// The blocks of changed lines, in file order.
  public private(set) var hunks: [Hunk] = []

  /// - Parameter old: nil for a new file.
  public init(file: String, from old: [UInt8]?, to new: [UInt8]) {
    (self.file, isNewFile) = (file, old == nil)
    let (before, after) = (Self.lines(of: old ?? []), Self.lines(of: new))
    var (removed, added): (Set<Int>, Set<Int>) = ([], [])
    for change in after.difference(from: before) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): added.insert(offset)
      }
    }
    var (left, right) = (0, 0)
    while left < before.count || right < after.count {
      let gone = before.indices.dropFirst(left).prefix(while: removed.contains)
      let come = after.indices.dropFirst(right).prefix(while: added.contains)
      if gone.count + come.count > 0 {
        hunks.append(Hunk(line: left + 1, removed: Array(before[gone]), added: Array(after[come])))
      }
      (left, right) = (left + gone.count + 1, right + come.count + 1)
    }
  }

  /// Joins the patches of all files of a bundle, in its order.
  package init(joining patches: [FilePatch]) {
    (file, isNewFile) = ((patches.first { !$0.hunks.isEmpty } ?? patches[0]).file, false)
    for (position, patch) in patches.enumerated() {
      for var hunk in patch.hunks {
        hunk.part = Part(position: position, file: patch.file)
        hunks.append(hunk)
      }
    }
  }

  /// One patch for each file that it changes.
  public var byFile: [FilePatch] {
    hunks.grouped(by: \.part?.position).map { own in
      var patch = self
      (patch.file, patch.hunks) = (own[0].part?.file ?? file, own)
      return patch
    }
  }

  /// A part of the diff, in hunks of one line wherever a hunk adds as many as it removes.
  package func filter(_ isIncluded: (Hunk) -> Bool) -> FilePatch {
    var part = self
    part.hunks = hunks.flatMap { hunk in
      guard hunk.removed.count == hunk.added.count else { return [hunk] }
      return hunk.added.indices.map {
        Hunk(line: hunk.line + $0, removed: [hunk.removed[$0]], added: [hunk.added[$0]], part: hunk.part)
      }
    }.filter(isIncluded)
    return part
  }

  private static func lines(of bytes: [UInt8]) -> [String] {
    var (lines, start): ([String], Int) = ([], 0)
    for (index, byte) in bytes.enumerated() {
      let isLast = index == bytes.count - 1
      guard isLast || byte == 0x0A || byte == 0x0D && bytes[index + 1] != 0x0A else { continue }
      lines.append(String(decoding: bytes[start...index], as: UTF8.self))
      start = index + 1
    }
    return lines
  }
}
