public import Primitives

/// Explores every state of a state space breadth first, so that the first path to any state is a shortest one.
///
/// Each batch of states has three parallel phases: list the transitions, look up their targets in the shards of the
/// visited set, and encode the new states. A shard sees its fingerprints in the order in which a single thread would
/// have produced them, so the result does not depend on the number of threads.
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

  /// The memory that the visited states take, including reserved capacity.
  public var bytes: Int {
    visited.places.reduce(0) { $0 + $1.count * 8 }
      + tree.blocks.reduce(0) { $0 + $1.parents.capacity * 4 + $1.choices.capacity * 2 }
  }

  /// A shortest path from the start to the state with this number, as the action indices that `Path.replay` takes.
  public func choices(to number: Int) -> [Int] { tree.choices(to: number) }

  /// Explores from the start state, or from where the last call stopped.
  ///
  /// - Parameters:
  ///   - goesOn: called between batches, at most once per 256 new states; false stops the search.
  ///   - visit: called when a state marked `notable` is first reached; false stops the search.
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

  /// The number of states to expand in the next batch: enough to keep the threads busy, but few compared with those
  /// visited, because a batch cannot be cancelled, and its work past a violation or a limit is wasted.
  private var batchSize: Int {
    let worthwhile = max(512, min(tree.count / 8, (bounds.states - tree.count) / 2, 1 << 16))
    return min(worthwhile, position.layerEnd - position.expanded)
  }

  /// Expands the next batch of states in parallel. Returns the number of pieces into which the batch was split.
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

  /// Records a batch's new states and reports flagged ones to `visit`. Returns why the search ends, if it does.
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

  /// Ends the search in mid-batch: keeps the first `kept` new states of the first of `pieces`, and discards all later
  /// ones. The search stopped at the new state with index `offset`.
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

/// For each fingerprint that was looked up in one shard of the visited set, whether it was new.
private struct ShardAnswers {
  var isNew: [Bool] = []
  /// The index in `isNew` at which each piece of the batch of states begins; the last element is the total count.
  var starts = [0]
}

/// The progress of a breadth-first exploration through its tree of states.
struct ExplorerPosition: Equatable, Sendable {
  /// The number of states whose successors have all been explored.
  var expanded = 0
  /// The number of the first state of the next breadth-first level. Queued states below it are at distance `depth`.
  var layerEnd = 1
  var depth = 0
  var transitions = 0
  /// The number of transitions already taken from the state in which the search stopped. Resuming repeats them.
  var unfinished = 0
  var counted = 0
}
