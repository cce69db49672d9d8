import ClusterModel
import MachineContract
import Primitives

/// An exploration that was stopped, as bytes: what was seen, and where it was to be gone on from. States are not in it;
/// they are made again from their paths.
///
/// Layout, little-endian words of eight bytes where nothing else is said: `magic`, the fingerprint of the start, then
/// length, depth, widest, transitions; the counts of paths, of states still to be gone on from at this depth and one
/// further, and of the table's places; then the parents (4 bytes each), the choices (2 bytes each), the numbers of
/// those states (4 bytes each), the table's places, and a fingerprint of everything before.
extension Explorer {
  /// "HWEXPL01".
  private static var magic: UInt64 { 0x3130_4C50_5845_5748 }

  /// What an exploration that `run` left unfinished can be gone on from.
  public func checkpoint() -> [UInt8] {
    let waiting = layer[min(place, layer.count)...].map(\.number)
    let further = next.map(\.number)
    let places = visited.places
    var bytes: [UInt8] = []
    bytes.reserveCapacity(128 + parents.count * 6 + (waiting.count + further.count) * 4 + places.count * 8)
    let head: [Int] = [length, depth, widest, transitions, parents.count, waiting.count, further.count, places.count]
    Self.add([Self.magic, Self.fingerprint(start.cluster, start.memory, rules.renamings)], to: &bytes)
    Self.add(head.map { UInt64($0) }, to: &bytes)
    Self.add(parents, to: &bytes)
    Self.add(choiceNumbers, to: &bytes)
    Self.add((waiting + further).map { UInt32($0) }, to: &bytes)
    Self.add(places, to: &bytes)
    Self.add([Self.checksum(bytes[...])], to: &bytes)
    return bytes
  }

  /// Takes over where the exploration that made the checkpoint was stopped.
  ///
  /// - Returns: false, with nothing changed, for bytes that are damaged or of an exploration from another start.
  public mutating func resume(from bytes: [UInt8]) -> Bool {
    var reader = CheckpointReader(bytes: bytes[...])
    guard bytes.count > 88, let sum = CheckpointReader.last(of: bytes), sum == Self.checksum(bytes.dropLast(8)),
      reader.words(2) == [Self.magic, Self.fingerprint(start.cluster, start.memory, rules.renamings)],
      let head = reader.words(8)?.map({ Int(truncatingIfNeeded: $0) }), head.allSatisfy({ $0 >= 0 && $0 < 1 << 40 }),
      let parents: [UInt32] = reader.values(head[4]), let choices: [UInt16] = reader.values(head[4]),
      let waiting: [UInt32] = reader.values(head[5] + head[6]), let places: [UInt64] = reader.values(head[7])
    else { return false }
    guard parents.indices.allSatisfy({ $0 == 0 || parents[$0] < $0 }), waiting.allSatisfy({ $0 < parents.count }),
      places.contains(0), !parents.isEmpty
    else { return false }
    var nodes: [Node] = []
    for number in waiting {
      guard let node = node(Int(number), parents, choices) else { return false }
      nodes.append(node)
    }
    (self.parents, choiceNumbers, visited) = (parents, choices, FingerprintTable(places: places))
    (length, depth, widest, transitions) = (head[0], head[1], head[2], head[3])
    layer = Array(nodes[..<head[5]])
    next = Array(nodes[head[5]...])
    place = 0
    return true
  }

  /// The state at the end of a path, with every step awake: more is gone on from than need be, never less. Nil where
  /// the path leads nowhere.
  private func node(_ number: PathNumber, _ parents: [UInt32], _ choices: [UInt16]) -> Node? {
    var turns: [Int] = []
    var place = number
    while place != 0 {
      turns.append(Int(choices[place]))
      place = Int(parents[place])
    }
    var (cluster, memory) = start
    var scratch = Cluster<M>.Scratch()
    for (position, turn) in turns.reversed().enumerated() {
      let actions = rules.choices(cluster, memory)
      let before = cluster
      guard actions.indices.contains(turn), cluster.apply(actions[turn], into: &scratch),
        rules.follow(
          actions[turn], scratch.events, before: before, after: cluster, depth: position + 1, memory: &memory)
      else { return nil }
    }
    cluster.mark(rules.renamings)
    return Node(number: number, state: State(cluster, memory, rules.choices(cluster, memory)), asleep: [])
  }

  private static func add<Word: FixedWidthInteger>(_ words: [Word], to bytes: inout [UInt8]) {
    for word in words { withUnsafeBytes(of: word.littleEndian) { bytes.append(contentsOf: $0) } }
  }

  private static func checksum(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    var fingerprinter = Fingerprinter()
    for byte in bytes { fingerprinter.feed(UInt64(byte)) }
    return fingerprinter.value
  }
}

/// Takes a checkpoint apart.
private struct CheckpointReader {
  var bytes: ArraySlice<UInt8>

  mutating func words(_ count: Int) -> [UInt64]? { values(count) }

  /// Nil where fewer are left.
  mutating func values<Word: FixedWidthInteger>(_ count: Int) -> [Word]? {
    let size = MemoryLayout<Word>.size
    guard count >= 0, count <= bytes.count / size else { return nil }
    let values = (0..<count).map { position in
      let first = bytes.startIndex + position * size
      return bytes[first..<first + size].reversed().reduce(Word.zero) { $0 << 8 | Word($1) }
    }
    bytes = bytes.dropFirst(count * size)
    return values
  }

  static func last(of bytes: [UInt8]) -> UInt64? {
    var reader = CheckpointReader(bytes: bytes.suffix(8))
    return reader.words(1)?.first
  }
}
