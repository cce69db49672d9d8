/// The expansion of a range of states: their transitions, then the new states that those reach.
///
/// Owner: one thread at a time. Its arrays are reused for the next batch.
struct Expansion<Space: StateSpace>: Sendable {
  private(set) var states = 0..<0
  private(set) var transitions: [Transition<Space.Move>] = []
  /// The offset of each state's first transition, followed by the end offset.
  private(set) var starts: [Int] = []
  /// The fingerprints of the transitions, sorted by shard, and the end offset of each shard.
  private var fingerprints: [UInt64] = []
  private var shardEnds: [Int] = []

  /// The new states. `sources` has the transition that reached each, and its `StateMarks`.
  private(set) var block = StateTree.Block()
  private(set) var sources: [(transition: Int32, marks: StateMarks)] = []
  private(set) var notable: [(offset: Int, row: [UInt32])] = []
  private(set) var counted = 0

  mutating func expand(_ states: Range<Int>, of tree: StateTree, in space: Space) {
    self.states = states
    transitions.removeAll(keepingCapacity: true)
    starts.replaceSubrange(starts.indices, with: CollectionOfOne(0))
    tree.forEachRow(in: states) { _, row in
      if !row.isEmpty { space.transitions(from: row, only: nil, into: &transitions) }
      starts.append(transitions.count)
    }
    sortByShard()
  }

  /// One shard's fingerprints, in transition order.
  func fingerprints(of shard: Int) -> ArraySlice<UInt64> {
    fingerprints[(shard == 0 ? 0 : shardEnds[shard - 1])..<shardEnds[shard]]
  }

  /// - Parameter isNew: one flag per fingerprint, shard by shard.
  mutating func admit(_ isNew: [Bool], of tree: StateTree, in space: Space) {
    let count = isNew.count { $0 }
    var next = [0] + shardEnds
    let wordsPerRow = block.words.count / max(1, block.parents.count) + 1
    (block, notable, counted) = (StateTree.Block(), [], 0)
    block.parents.reserveCapacity(count)
    block.choices.reserveCapacity(count)
    block.offsets.reserveCapacity(count + 1)
    block.words.reserveCapacity(count * wordsPerRow)
    sources.removeAll(keepingCapacity: true)
    tree.forEachRow(in: states) { number, row in
      for position in starts[number - states.lowerBound]..<starts[number - states.lowerBound + 1] {
        let shard = VisitedSet.shard(of: transitions[position].fingerprint)
        if isNew[next[shard]] { add(position, from: number, row, in: space) }
        next[shard] += 1
      }
    }
  }

  private mutating func add(_ position: Int, from parent: Int, _ row: Row, in space: Space) {
    let start = block.words.count
    space.apply(transitions[position].move, to: row, into: &block.words)
    let marks = block.words.withUnsafeBufferPointer { space.marks(of: Row(rebasing: $0[start...])) }
    if marks.contains(.notable) { notable.append((sources.count, Array(block.words[start...]))) }
    if marks.contains(.counted) { counted += 1 }
    sources.append((Int32(position), marks))
    block.close(parent: parent, choice: transitions[position].choice, isFinal: marks.contains(.final))
  }

  /// A counting sort, which is stable.
  private mutating func sortByShard() {
    var next = [Int](repeating: 0, count: VisitedSet.shardCount + 1)
    for transition in transitions { next[VisitedSet.shard(of: transition.fingerprint) + 1] += 1 }
    for shard in 1..<next.count { next[shard] += next[shard - 1] }
    fingerprints += repeatElement(0, count: max(0, transitions.count - fingerprints.count))
    for transition in transitions {
      let shard = VisitedSet.shard(of: transition.fingerprint)
      fingerprints[next[shard]] = transition.fingerprint
      next[shard] += 1
    }
    shardEnds = next
  }
}
