import Primitives

/// A saved, unfinished search. Encoded states are not saved, because they consist of table indices that mean nothing to
/// another process. They are rebuilt by replaying the path to each state.
///
/// Format, in little-endian 8-byte words unless noted: `HWEXPL02`, the start state's fingerprint, the six numbers of
/// `ExplorerPosition`, the counts of states and of `noted` states; then for all states the parents (4 bytes each), the
/// choices (2 bytes each) and, unordered, the fingerprints; the `noted` states; and a checksum of all preceding bytes.
///
/// The file format of release 0.1.0, `HWEXPL01`, has eight numbers after the start state. The last four count the
/// paths, two lists of queued states and a hash table's buckets. Then come the parents, the choices, the queued states
/// (4 bytes each), the table, the checksum and two more words.
public struct Checkpoint {
  /// The search's progress; nil in a checkpoint of release 0.1.0, whose search had other transitions and fingerprints.
  let position: ExplorerPosition?
  let start: UInt64
  let parents: [UInt32]
  let choices: [UInt16]
  let fingerprints: [UInt64]
  /// The numbers of the states that the caller wants to revisit after resuming.
  public let noted: [Int]

  public var stateCount: Int { fingerprints.count }
  public var isOfFirstVersion: Bool { position == nil }

  /// Parses a checkpoint; nil if the bytes are damaged.
  public init?(_ file: [UInt8]) {
    let isFirst = file.starts(with: "HWEXPL01".utf8)
    let bytes = file.dropLast(isFirst ? 16 : 0)
    var (reader, end) = (WordReader(bytes.dropFirst(8).dropLast(8)), WordReader(bytes.suffix(8)))
    guard isFirst || bytes.starts(with: Self.magic), end.take(1) as [UInt64]? == [Self.checksum(bytes.dropLast(8))],
      let start: [UInt64] = reader.take(1), let head: [Int] = reader.take(8),
      head.allSatisfy((0..<1 << 48).contains),
      let parents: [UInt32] = reader.take(head[isFirst ? 4 : 6]), let choices: [UInt16] = reader.take(parents.count),
      reader.take(isFirst ? head[5] + head[6] : 0) as [UInt32]? != nil,
      let places: [UInt64] = reader.take(isFirst ? head[7] : parents.count),
      let noted: [Int] = reader.take(isFirst ? 0 : head[7]), noted.allSatisfy(parents.indices.contains),
      !parents.isEmpty, parents.indices.dropFirst().allSatisfy({ parents[$0] < $0 })
    else { return nil }
    (self.start, self.parents, self.choices, self.noted) = (start[0], parents, choices, noted)
    fingerprints = isFirst ? places.filter { $0 != 0 } : places
    position =
      isFirst
      ? nil
      : ExplorerPosition(
        expanded: head[0], layerEnd: head[1], depth: head[2], transitions: head[3], unfinished: head[4],
        counted: head[5])
  }

  /// Whether this checkpoint of release 0.1.0 comes from a search that starts at `origin`, tested by replaying a sample
  /// of its paths. A wrong answer cannot change a verdict, since all of the checkpoint's states are explored again.
  ///
  /// - Parameter fingerprint: the fingerprint of a path's last state, as release 0.1.0 computed it.
  public func matches<Rules>(_ origin: Path<Rules>, fingerprint: (Path<Rules>) -> UInt64) -> Bool {
    guard start == fingerprint(origin) else { return false }
    var tree = StateTree()
    tree.append(StateTree.Block(parents: parents, choices: choices))
    // Release 0.1.0 used the lowest bit of a stored fingerprint as a flag, so the comparison ignores that bit.
    var unseen: Set<UInt64> = []
    for number in stride(from: 0, to: parents.count, by: parents.count / 512 + 1) {
      var path = origin
      guard tree.choices(to: number).allSatisfy({ path.take($0) }) else { return false }
      unseen.insert(fingerprint(path) | 1)
    }
    for known in fingerprints { unseen.remove(known | 1) }
    return unseen.isEmpty
  }

  static var magic: [UInt8] { Array("HWEXPL02".utf8) }

  static func checksum(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    var fingerprinter = Fingerprinter()
    for byte in bytes { fingerprinter.feed(UInt64(byte)) }
    return fingerprinter.value
  }
}

extension Explorer {
  /// Serializes an exploration that `run` left unfinished, so that it can be resumed.
  public func checkpoint(noting noted: [Int] = []) -> [UInt8] {
    var bytes = Checkpoint.magic
    bytes.reserveCapacity(1_024 + tree.count * 14)
    bytes.append(words: [space.start.fingerprint])
    bytes.append(words: [position.expanded, position.layerEnd, position.depth, position.transitions])
    bytes.append(words: [position.unfinished, position.counted, tree.count, noted.count])
    for block in tree.blocks { bytes.append(words: block.parents) }
    for block in tree.blocks { bytes.append(words: block.choices) }
    for places in visited.places { bytes.append(words: places.filter { $0 != 0 }) }
    bytes.append(words: noted)
    bytes.append(words: [Checkpoint.checksum(bytes[...])])
    return bytes
  }

  /// Whether the checkpoint's exploration had the same start state as this one.
  public func startsLike(_ checkpoint: Checkpoint) -> Bool { checkpoint.start == space.start.fingerprint }

  /// Whether this exploration has reached exactly the states of the checkpoint.
  public func hasReached(_ checkpoint: Checkpoint) -> Bool {
    tree.count == checkpoint.stateCount && checkpoint.fingerprints.allSatisfy { visited[for: $0].contains($0) }
  }

  /// Resumes an exploration of the same state space from its checkpoint. Precondition: this explorer has not run.
  ///
  /// - Parameter goesOn: called periodically with the number of queued states rebuilt so far; false cancels.
  /// - Returns: false if it was cancelled, or a saved path cannot be replayed. The explorer is then unusable.
  public mutating func resume(from checkpoint: Checkpoint, goesOn: (Int) -> Bool = { _ in true }) -> Bool {
    let count = checkpoint.stateCount
    guard let saved = checkpoint.position, saved.expanded <= saved.layerEnd, saved.layerEnd <= count else {
      return false
    }
    position = saved
    // Size the hash tables first: saved fingerprints come in bucket order, and would cluster in a growing table.
    for shard in 0..<VisitedSet.shardCount { visited.shards[shard].reserve(count / VisitedSet.shardCount) }
    for fingerprint in checkpoint.fingerprints { visited[for: fingerprint].insert(fingerprint) }
    let done = ..<saved.expanded
    tree.append(StateTree.Block(parents: Array(checkpoint.parents[done]), choices: Array(checkpoint.choices[done])))
    var ancestors = [(number: 0, row: space.start.row)]
    while tree.count < count {
      guard goesOn(tree.count - saved.expanded) else { return false }
      space.prepare()
      var block = StateTree.Block()
      for number in tree.count..<min(count, tree.count + 4_096) {
        guard let row = row(of: number, in: checkpoint, &ancestors) else { return false }
        block.words += row
        let isFinal = row.withUnsafeBufferPointer(space.marks).contains(.final)
        block.close(parent: Int(checkpoint.parents[number]), choice: checkpoint.choices[number], isFinal: isFinal)
      }
      tree.append(block)
    }
    return true
  }

  /// Re-encodes a saved state by replaying its path. `ancestors` caches the path to the state that was rebuilt last.
  private func row(
    of number: Int, in checkpoint: Checkpoint, _ ancestors: inout [(number: Int, row: [UInt32])]
  ) -> [UInt32]? {
    var (missing, shared) = ([Int](), number)
    while let known = ancestors.last?.number, known != shared {
      if known > shared {
        ancestors.removeLast()
      } else {
        missing.append(shared)
        shared = Int(checkpoint.parents[shared])
      }
    }
    for number in missing.reversed() {
      let choice = checkpoint.choices[number]
      var (transitions, successor) = ([Transition<Space.Move>](), [UInt32]())
      ancestors.last?.row.withUnsafeBufferPointer { row in
        space.transitions(from: row, only: Int(choice), into: &transitions)
        for taken in transitions
        where taken.choice == choice && visited[for: taken.fingerprint].contains(taken.fingerprint) {
          space.apply(taken.move, to: row, into: &successor)
        }
      }
      guard !successor.isEmpty else { return nil }
      ancestors.append((number, successor))
    }
    return ancestors.last?.row
  }
}
