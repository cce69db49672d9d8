import Documents
import LabEngine
import Synchronization

/// The designs that the drafts of one file were last parsed into.
///
/// Pruning applies each subset of the edits to the original, and so passes through the same texts again and again.
final class ParsedTexts: Sendable {
  private let designs = Mutex<[YamlText.Key: LoadedGraph]>([:])

  /// About the most text that is cached, as drafts differ little in size. A design takes far more memory than its text.
  private static let mostBytes = 256 << 10

  func design(for key: YamlText.Key, parse: () -> LoadedGraph) -> LoadedGraph {
    if let known = designs.withLock({ $0[key] }) { return known }
    let design = parse()
    designs.withLock { designs in
      if designs.count * key.bytes.count > Self.mostBytes { designs = [:] }
      designs[key] = design
    }
    return design
  }
}
