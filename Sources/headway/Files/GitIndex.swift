/// The paths that git tracks, from its index file in version 2, 3 or 4 (gitformat-index(5)).
///
/// The file is read at the first question. One that is missing or malformed tracks nothing.
final class GitIndex {
  private let path: String
  /// Sorted by their bytes, as in the file.
  private lazy var paths: [[UInt8]] = {
    guard let bytes = try? InputFile.read(path, limit: 1 << 28) else { return [] }
    // The file does not say whether its hashes are SHA-1 or SHA-256, but only one of them gives the stated lengths.
    return Self.paths(in: bytes, hashSize: 20) ?? Self.paths(in: bytes, hashSize: 32) ?? []
  }()

  init(path: String) { self.path = path }

  /// True for a tracked file, and for a folder with one below it.
  func tracks(_ path: String) -> Bool {
    let (file, folder) = (Array(path.utf8), Array((path + "/").utf8))
    return first(from: file) == file || first(from: folder)?.starts(with: folder) == true
  }

  private func first(from path: [UInt8]) -> [UInt8]? {
    var (low, high) = (0, paths.count)
    while low < high {
      let middle = (low + high) / 2
      if paths[middle].lexicographicallyPrecedes(path) { low = middle + 1 } else { high = middle }
    }
    return low < paths.count ? paths[low] : nil
  }

  private static func paths(in bytes: [UInt8], hashSize: Int) -> [[UInt8]]? {
    guard bytes.count >= 12, bytes.starts(with: "DIRC".utf8), (2...4).contains(bytes[7]) else { return nil }
    let isCompressed = bytes[7] == 4
    var paths: [[UInt8]] = []
    var start = 12
    for _ in 0..<bytes[8..<12].reduce(0, { $0 << 8 | Int($1) }) {
      var index = start + 40 + hashSize + 2
      guard index + 2 < bytes.count else { return nil }
      let flags = Int(bytes[index - 2]) << 8 | Int(bytes[index - 1])
      if flags & 0x4000 != 0 { index += 2 }
      var path: [UInt8] = []
      if isCompressed {
        // A variable-length number says how many bytes of the previous path to drop.
        var dropped = -1
        repeat {
          guard index < bytes.count, dropped < 1 << 20 else { return nil }
          dropped = (dropped + 1) << 7 | Int(bytes[index] & 0x7F)
          index += 1
        } while bytes[index - 1] >= 0x80
        path = (paths.last ?? []).dropLast(dropped)
      }
      var end = index
      while end < bytes.count, bytes[end] != 0 { end += 1 }
      path += bytes[index..<end]
      guard !path.isEmpty, path.count == flags & 0xFFF || flags & 0xFFF == 0xFFF, path.count < 1 << 16 else {
        return nil
      }
      paths.append(path)
      start = isCompressed ? end + 1 : start + (end - start + 8) / 8 * 8
    }
    return paths
  }
}
