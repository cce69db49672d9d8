import LabEngine
import Synchronization

/// The designs that the drafts of one file were last parsed into.
///
/// Pruning applies each subset of the edits to the original, and so passes through the same texts again and again.
final class ParsedTexts: Sendable {
  /// Keyed by text, which a string hashes far faster than an array. Strings can be equal where bytes differ.
  private let designs = Mutex<[String: (bytes: [UInt8], design: LoadedGraph)]>([:])

  /// About the most text that is cached, as drafts differ little in size. A design takes far more memory than its text.
  private static let mostBytes = 256 << 10

  func design(for bytes: [UInt8], parse: () -> LoadedGraph) -> LoadedGraph {
    let key = String(decoding: bytes, as: UTF8.self)
    if let known = designs.withLock({ $0[key] }), known.bytes == bytes { return known.design }
    let design = parse()
    designs.withLock { designs in
      if designs.count * bytes.count > Self.mostBytes { designs = [:] }
      designs[key] = (bytes, design)
    }
    return design
  }
}
