import LogContract
import MachineContract
public import Primitives
import Quorums

// Linearizable reads, and filling the holes (unwritten positions) that they find.
extension AppServer {
  public struct Read: Equatable, Sendable {
    /// One content that storage servers have reported for a position, with the servers that hold it.
    struct Copy: Equatable, Sendable {
      let position: Int
      let rank: Rank
      let content: Content
      var holders: ServerSet
    }

    let request: ClientRequest
    /// The log position of the first element of `contents`.
    var first: Int
    /// The final content of each log position that this read covers; nil where it is not known to be decided.
    var contents: [Content?] = []
    /// The end of the log, as reported by the sequencer of the current epoch.
    public internal(set) var tail: Int?
    /// Whether the configuration (layout) store has confirmed, since this read began, that no later epoch exists. A
    /// replaced sequencer is unaware of its successor, and would report an outdated end of the log.
    var isConfirmed: Bool
    var isFetching = false
    var answered = ServerSet()
    /// With quorum writes: the contents that fewer than a majority of servers have reported so far, sorted by position.
    var copies: [Copy] = []

    /// The first position that is not known to be decided.
    public var next: Int { first + (contents.firstIndex { $0 == nil } ?? contents.count) }

    var open: [Int] { contents.indices.filter { contents[$0] == nil }.map { first + $0 } }

    func isOpen(_ position: Int) -> Bool {
      contents.indices.contains(position - first) && contents[position - first] == nil
    }

    mutating func learn(_ content: Content, at position: Int) {
      if isOpen(position) { contents[position - first] = content }
    }

    /// Restarts the read in a new epoch, in which the log may be shorter. Entries before the first gap are kept.
    mutating func forgetEpoch() {
      contents.removeLast(first + contents.count - next)
      (tail, isFetching, answered, copies) = (nil, false, ServerSet(), [])
    }
  }

  mutating func read(from index: UInt64, for request: ClientRequest, into out: inout Out) {
    guard !reads.contains(where: { $0.request == request }) else { return }
    let read = Read(request: request, first: Int(max(index, 1)) - 1, isConfirmed: !rules.confirmTail)
    reads.append(read)
    askForTail(read, into: &out)
  }

  func askForTail(_ read: Read, into out: inout Out) {
    if read.tail == nil {
      out.send(.askTail(read.request, epoch: layout.epoch, start: layout.start), to: group.sequencer(of: layout.epoch))
    }
    if !read.isConfirmed { out.send(.getLayout(read.request), to: group.layoutStore) }
  }

  mutating func confirmEpoch(for request: ClientRequest) {
    for index in reads.indices where reads[index].request == request { reads[index].isConfirmed = true }
  }

  mutating func onTail(_ tail: Int, for request: ClientRequest, into out: inout Out) {
    guard let index = reads.firstIndex(where: { $0.request == request && $0.tail == nil }) else { return }
    reads[index].tail = tail
    fetchEntries(for: request, into: &out)
  }

  /// Starts fetching a read's entries, once the end of the log is known and the epoch is confirmed as current.
  mutating func fetchEntries(for request: ClientRequest, into out: inout Out) {
    guard let index = reads.firstIndex(where: { $0.request == request && $0.isConfirmed && !$0.isFetching }),
      let tail = reads[index].tail
    else { return }
    reads[index].isFetching = true
    let missing = max(0, tail - reads[index].first - reads[index].contents.count)
    reads[index].contents += Array(repeating: nil, count: missing)
    if missing > 0 { ask(readSources, .read(from: reads[index].next), into: &out) }
    advanceReads(into: &out)
  }

  /// The storage servers to read from. In a replication chain the last is enough: all others hold whatever it holds.
  var readSources: [Layout.Member] {
    rules.isChain && rules.readFrom == .last ? Array(layout.members.suffix(1)) : layout.members
  }

  private var readQuorum: Int { rules.isChain ? 1 : rules.majority }

  mutating func onCells(_ range: CellRange, from asked: Int, of server: Int, into out: inout Out) {
    for index in reads.indices where reads[index].isFetching && reads[index].next >= asked {
      reads[index].answered.insert(server)
      var known = reads[index].copies[...]
      var copies: [Read.Copy] = []
      for position in reads[index].open {
        while known.first?.position ?? position < position { known.removeFirst() }
        var told = Array(known.prefix { $0.position == position })
        let cell = range[position]
        if let content = content(of: cell, at: position) {
          let place = told.firstIndex { $0.rank >= cell.rank } ?? told.count
          if place == told.count || told[place].rank != cell.rank {
            told.insert(Read.Copy(position: position, rank: cell.rank, content: content, holders: .init()), at: place)
          }
          told[place].holders.insert(server)
        }
        if let decided = told.first(where: { $0.holders.count >= readQuorum }) {
          reads[index].learn(decided.content, at: position)
        } else {
          copies += told
        }
      }
      reads[index].copies = copies
    }
    advanceReads(trimmed: range.first > asked ? range.first : 0, into: &out)
  }

  /// Answers every read that now knows the content of all log positions it covers.
  mutating func advanceReads(trimmed: Int = 0, into out: inout Out) {
    for index in reads.indices where reads[index].next < trimmed {
      reads[index].contents = Array(reads[index].contents.dropFirst(trimmed - reads[index].first))
      reads[index].first = trimmed
    }
    func isDone(_ read: Read) -> Bool { read.isFetching && !read.contents.contains { $0 == nil } }
    for read in reads where isDone(read) {
      for case (let offset, let content?) in read.contents.enumerated() {
        out.observe(detail: .read(index: UInt64(read.first + offset + 1), entry: content.digest))
      }
      out.observe(.readAnswered(request: read.request.number, tail: UInt64(read.tail ?? 0)))
      guard let client = read.request.client else { continue }
      let payloads = read.contents.compactMap { $0?.payload }
      out.send(.client(.entries(request: read.request.number, from: UInt64(read.first + 1), payloads)), to: client)
    }
    reads.removeAll(where: isDone)
  }

  // MARK: Holes

  /// The log positions to fill, sorted: those a read found undecided, and those whose fill lost to a higher ballot.
  private var holes: [Int] {
    let asked = rules.fillHoles ? reads.filter { $0.answered.count >= readQuorum }.flatMap(\.open) : []
    let all = asked.filter { !isDeciding($0) } + proposals.filter(\.isOutbid).map(\.position)
    return all.sorted().reduce(into: []) { known, position in if known.last != position { known.append(position) } }
  }

  mutating func watchHoles(into out: inout Out) {
    guard holes.isEmpty == isHoleTimerArmed else { return }
    isHoleTimerArmed.toggle()
    if isHoleTimerArmed { out.arm(.hole, after: .exactly(rules.holeTimeout)) } else { out.disarm(.hole) }
  }

  mutating func fillHoles(into out: inout Out) {
    for position in holes { complete(position, into: &out) }
  }
}

extension AppServer.Read: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: first, tail ?? -1, isConfirmed ? 1 : 0, isFetching ? 1 : 0, copies.count, then: request)
    fingerprinter.feed(contents)
    fingerprinter.feed(answered)
    for copy in copies {
      fingerprinter.feed(numbers: copy.position, then: copy.rank)
      fingerprinter.feed(copy.content)
      fingerprinter.feed(copy.holders)
    }
  }
}
