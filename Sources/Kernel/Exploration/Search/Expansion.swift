/// One thread's share of a search batch: the transitions out of a range of states, and the new states they reach.
///
/// Only one thread at a time uses an `Expansion`. Its arrays are reused for the next batch of states.
struct Expansion<Space: StateSpace>: Sendable {
  private(set) var states = 0..<0
  private(set) var transitions: [Transition<Space.Move>] = []
  /// For each state, the index of its first transition in `transitions`; the last element is the total count.
  private(set) var starts: [Int] = []
  /// The fingerprints of the successor states, grouped by shard of the visited set. `shardEnds` delimits the groups.
  private var fingerprints: [UInt64] = []
  private var shardEnds: [Int] = []

  /// The newly discovered states. For each of them, `sources` holds the transition that reached it and its flags.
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

  /// The successor fingerprints that belong to one shard of the visited set, in the order of their transitions.
  func fingerprints(of shard: Int) -> ArraySlice<UInt64> {
    fingerprints[(shard == 0 ? 0 : shardEnds[shard - 1])..<shardEnds[shard]]
  }

  /// Encodes the successor states that are new. `isNew` has one flag for each element of `fingerprints`.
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

  /// Groups the successor fingerprints by shard of the visited set, with a counting sort that keeps their order.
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
