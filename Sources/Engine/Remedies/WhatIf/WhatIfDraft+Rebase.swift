import Infrastructure
public import LabEngine
import Results

extension WhatIfDraft {
  /// The text of a changed file with these edits too. Nil if both change the same lines, or the result has errors.
  public func rebased(onto changed: LoadedGraph) -> [UInt8]? {
    guard let theirs = WhatIfDraft(changed) else { return nil }
    var merged = Self.merge(bytes, theirs.bytes, base: draft.file.bytes)
    if let base = Infrastructure.unbundle(draft.file.bytes), let own = Infrastructure.unbundle(bytes),
      var files = Infrastructure.unbundle(theirs.bytes), files.map(\.name) == base.map(\.name)
    {
      for position in files.indices {
        guard let text = Self.merge(own[position].bytes, files[position].bytes, base: base[position].bytes) else {
          return nil
        }
        files[position].bytes = text
      }
      merged = Infrastructure.bundle(files)
    }
    return merged.flatMap { theirs.adopting(text: $0, "")?.bytes }
  }

  private static func merge(_ ours: [UInt8], _ theirs: [UInt8], base: [UInt8]) -> [UInt8]? {
    let own = Replacement.all(from: base.lines, to: ours.lines)
    let others = Replacement.all(from: base.lines, to: theirs.lines).filter { !own.contains($0) }
    let all = (others + own).sorted { ($0.old.lowerBound, $0.old.upperBound) < ($1.old.lowerBound, $1.old.upperBound) }
    guard zip(all, all.dropFirst()).allSatisfy({ $0.old.upperBound <= $1.old.lowerBound }) else { return nil }
    var merged = base.lines
    for replacement in all.reversed() { merged.replaceSubrange(replacement.old, with: replacement.new) }
    return Array(merged.joined(separator: [UInt8(ascii: "\n")]))
  }
}

/// Consecutive lines of a text, and what takes their place.
private struct Replacement: Equatable {
  let old: Range<Int>
  let new: [ArraySlice<UInt8>]

  static func all(from old: [ArraySlice<UInt8>], to new: [ArraySlice<UInt8>]) -> [Replacement] {
    var removed: Set<Int> = []
    var inserted: Set<Int> = []
    for change in new.difference(from: old) {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    // The lines that both have, between two that stand for the ends of the texts.
    let oldKept = [-1] + old.indices.filter { !removed.contains($0) } + [old.count]
    let newKept = [-1] + new.indices.filter { !inserted.contains($0) } + [new.count]
    return oldKept.indices.dropFirst().map {
      Replacement(old: oldKept[$0 - 1] + 1..<oldKept[$0], new: Array(new[newKept[$0 - 1] + 1..<newKept[$0]]))
    }.filter { !$0.old.isEmpty || !$0.new.isEmpty }
  }
}

extension [UInt8] {
  fileprivate var lines: [ArraySlice<UInt8>] { split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false) }
}
