public import Primitives

/// Goes through every state of a space, breadth first, so that the first path to anything is a shortest one.
///
/// A batch of states goes through three parallel phases: transitions are listed, each shard of the visited set says
/// which of them are new, and those get their rows. A shard sees its fingerprints in the order in which one thread
/// would have made them, so the result does not depend on the crew.
public struct Explorer<Space: StateSpace>: ~Copyable {
  let space: Space
  public var bounds: ExplorationBounds
  let visited = VisitedSet()
  var tree = StateTree()
  var position = ExplorerPosition()
  private let expansions = Lanes(count: 128) { Expansion<Space>() }

  public init(_ space: Space, bounds: ExplorationBounds) { (self.space, self.bounds) = (space, bounds) }

  public var progress: ExplorationProgress {
    ExplorationProgress(
      states: tree.count, transitions: position.transitions + position.unfinished,
      depth: position.depth + (tree.count > position.layerEnd ? 1 : 0), queued: tree.count - position.expanded,
      counted: position.counted)
  }

  /// What is kept of the states that were seen, with the room that it has to grow.
  public var bytes: Int {
    visited.places.reduce(0) { $0 + $1.count * 8 }
      + tree.blocks.reduce(0) { $0 + $1.parents.capacity * 4 + $1.choices.capacity * 2 }
  }

  /// A shortest path to a state, as `Path.replay` takes it.
  public func choices(to number: Int) -> [Int] { tree.choices(to: number) }

  /// Explores from the start, or from where it stopped.
  ///
  /// - Parameters:
  ///   - goesOn: asked between two batches, once there are enough states to speak of; false stops it.
  ///   - visit: told of every notable state when it is first reached; false stops it.
  public mutating func run(
    crew: any Crew = OneByOne(), goesOn: (ExplorationProgress) -> Bool = { _ in true }, visit: (Visit) -> Bool
  ) -> ExplorationEnd {
    if tree.count == 0, !begin(visit) { return .stopped }
    var lastAsked = tree.count
    while position.expanded < tree.count {
      if position.expanded == position.layerEnd {
        (position.layerEnd, position.depth) = (tree.count, position.depth + 1)
      }
      guard position.depth < bounds.depth else { return .depthBound }
      if tree.count >= lastAsked + 256 {
        guard goesOn(progress) else { return .stopped }
        lastAsked = tree.count
      }
      space.prepare()
      if let end = commit(expandBatch(crew), visit) { return end }
      tree.dropRows(before: position.expanded)
    }
    return .exhausted
  }

  private mutating func begin(_ visit: (Visit) -> Bool) -> Bool {
    let (row, fingerprint) = space.start
    let marks = row.withUnsafeBufferPointer(space.marks)
    var block = StateTree.Block(words: row)
    block.close(parent: 0, choice: 0, isFinal: marks.contains(.final))
    tree.append(block)
    visited[for: fingerprint].insert(fingerprint)
    if marks.contains(.counted) { position.counted += 1 }
    return !marks.contains(.notable) || visit(Visit(number: 0, depth: 0, row: row, isFinal: marks.contains(.final)))
  }

  /// Large enough to be worth the threads, and small against what was done: the work behind a violation or a bound is
  /// wasted, and nobody is asked meanwhile.
  private var batchSize: Int {
    let worthwhile = max(512, min(tree.count / 8, (bounds.states - tree.count) / 2, 1 << 16))
    return min(worthwhile, position.layerEnd - position.expanded)
  }

  /// - Returns: how many expansions it took.
  private func expandBatch(_ crew: any Crew) -> Int {
    let (space, tree, visited, expansions) = (space, tree, visited, expansions)
    let (first, size) = (position.expanded, batchSize)
    let count = max(1, min(expansions.count, size / 256))
    _ = crew.map(count) {
      expansions[$0].expand(first + size * $0 / count..<first + size * ($0 + 1) / count, of: tree, in: space)
    }
    let answers = (count < 8 ? OneByOne() : crew).map(VisitedSet.shardCount) { shard in
      var answers = ShardAnswers()
      for piece in 0..<count {
        expansions[piece].fingerprints(of: shard).withUnsafeBufferPointer {
          visited.shards[shard].insert(all: $0, telling: &answers.isNew)
        }
        answers.starts.append(answers.isNew.count)
      }
      return answers
    }
    _ = crew.map(count) { piece in
      var isNew: [Bool] = []
      isNew.reserveCapacity(expansions[piece].transitions.count)
      for shard in answers { isNew += shard.isNew[shard.starts[piece]..<shard.starts[piece + 1]] }
      expansions[piece].admit(isNew, of: tree, in: space)
    }
    return count
  }

  /// Numbers the new states and shows the notable ones, up to the one at which the exploration ends.
  private mutating func commit(_ count: Int, _ visit: (Visit) -> Bool) -> ExplorationEnd? {
    position.unfinished = 0
    for piece in 0..<count {
      let (expansion, room) = (expansions[piece], max(0, bounds.states - tree.count))
      for (offset, row) in expansion.notable where offset < room {
        let isFinal = expansion.sources[offset].marks.contains(.final)
        if visit(Visit(number: tree.count + offset, depth: position.depth + 1, row: row, isFinal: isFinal)) { continue }
        cut(piece..<count, at: offset, keeping: offset + 1)
        return .stopped
      }
      guard expansion.sources.count <= room else {
        cut(piece..<count, at: room, keeping: room)
        return .stateBound
      }
      tree.append(expansion.block)
      position.expanded = expansion.states.upperBound
      position.transitions += expansion.transitions.count
      position.counted += expansion.counted
    }
    return nil
  }

  /// Takes back what the batch did behind a new state of the first of these pieces.
  private mutating func cut(_ pieces: Range<Int>, at offset: Int, keeping kept: Int) {
    let expansion = expansions[pieces.lowerBound]
    var block = expansion.block
    position.expanded = Int(block.parents[offset])
    let finished = expansion.starts[position.expanded - expansion.states.lowerBound]
    position.transitions += finished
    position.unfinished = Int(expansion.sources[offset].transition) + 1 - finished
    position.counted += expansion.sources[..<kept].count { $0.marks.contains(.counted) }
    block.keepFirst(kept)
    tree.append(block)
    for piece in pieces {
      for source in expansions[piece].sources.dropFirst(piece == pieces.lowerBound ? kept : 0) {
        let fingerprint = expansions[piece].transitions[Int(source.transition)].fingerprint
        visited[for: fingerprint].remove(fingerprint)
      }
    }
  }
}

/// For each fingerprint that a shard was shown, whether it was new.
private struct ShardAnswers {
  var isNew: [Bool] = []
  /// Where those of each expansion begin, and where the last ones end.
  var starts = [0]
}

/// Where an explorer stands in its tree.
struct ExplorerPosition: Equatable, Sendable {
  /// The states before this one are done with.
  var expanded = 0
  /// The states from `expanded` up to here are `depth` actions from the start, the later ones one more.
  var layerEnd = 1
  var depth = 0
  var transitions = 0
  /// Transitions of the state in which it stopped. They are taken again if it goes on.
  var unfinished = 0
  var counted = 0
}
