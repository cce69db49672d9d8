import ProgressGraph
import Results

/// The attempts in a trace that accessed a row, each with its events.
///
/// Only row reads and writes name their attempt. Any other event belongs to the attempt of its nearest cause at the
/// same node and for the same trigger, or to none if that is ambiguous.
struct TracedAttempts {
  struct Attempt {
    /// The trace index of the event that began this attempt's work. Parallel branches of the work share that event.
    var start: Int?
    /// The trace indices of this attempt's row reads and writes, ascending. Never empty.
    var accesses: [Int]
    /// The trace index of this attempt's last row access or effect.
    var end: Int
  }

  private struct Work: Hashable {
    let place: Edge.End?
    let root: UInt64?
  }

  private struct Identity: Hashable {
    let work: Work
    let attempt: UInt32
  }

  /// How many cause links to follow back from an event in search of the previous event of the same handler.
  private static let longestChain = 200

  let trace: [TraceEvent]
  /// All attempts in the trace that accessed a database row, in the order of their first access.
  private(set) var all: [Attempt] = []
  /// For each trace event, the index in `all` of the attempt that it belongs to; nil if unknown.
  private(set) var owners: [Int?]
  /// For each trace event, the trace index of the event that began the work it belongs to; nil if unknown.
  private var starts: [Int?]

  init(in trace: [TraceEvent]) {
    self.trace = trace
    owners = Array(repeating: nil, count: trace.count)
    starts = owners
    let places = Set(trace.lazy.filter { $0.attempt != nil }.map(\.place))
    let positions = trace.indices.filter { trace[$0].root != nil && places.contains(trace[$0].place) }
    var begun: [Work: [Int]] = [:]
    for position in positions where trace[position].beginsWork { begun[work(position), default: []].append(position) }
    follow(positions, begun)
    var byStart: [Int: [Int]] = [:]
    for (owner, attempt) in all.enumerated() {
      if let start = attempt.start { byStart[start, default: []].append(owner) }
    }
    for position in positions {
      if owners[position] == nil, let candidates = starts[position].flatMap({ byStart[$0] }), candidates.count == 1 {
        owners[position] = candidates[0]
      }
      if let owner = owners[position], trace[position].verb == .did { all[owner].end = max(all[owner].end, position) }
    }
  }

  private func work(_ position: Int) -> Work { Work(place: trace[position].place, root: trace[position].root) }

  private mutating func follow(_ positions: [Int], _ begun: [Work: [Int]]) {
    var known: [Identity: Int] = [:]
    var lockedBy: [Work: Int] = [:]
    for position in positions {
      let (event, work) = (trace[position], work(position))
      let candidates = begun[work] ?? []
      if event.beginsWork {
        starts[position] = position
      } else if event.verb == .locked {
        starts[position] = candidates.last { trace[$0].step <= event.step }
        lockedBy[work] = starts[position]
      } else if event.verb == .unlocked || event.verb == .lockExpired {
        starts[position] = lockedBy[work]
      } else if let earlier = predecessor(of: position) {
        (starts[position], owners[position]) = (starts[earlier], owners[earlier])
      } else if candidates.count == 1 {
        starts[position] = candidates[0]
      }
      guard let identity = event.attempt.map({ Identity(work: work, attempt: $0) }) else { continue }
      let owner = known[identity] ?? all.count
      if owner == all.count { all.append(Attempt(start: starts[position], accesses: [], end: position)) }
      (known[identity], owners[position], starts[position]) = (owner, owner, all[owner].start)
      all[owner].accesses.append(position)
      all[owner].end = position
    }
  }

  private func predecessor(of position: Int) -> Int? {
    let event = trace[position]
    // A reply or a signal may come from another handler of the same node, so the step has to match as well.
    let resumes = [.receivedReply, .gaveUp, .tookSignal].contains(event.verb)
    return sequence(first: position) { trace[$0].cause }.dropFirst().prefix(Self.longestChain).first {
      work($0) == work(position) && (!resumes || trace[$0].site == event.site)
    }
  }

  // MARK: Conflicts

  /// The first attempt's first access to a row that the second also uses, where at least one writes or tries to.
  func contestedAccess(of first: Int, and second: Int) -> Int? {
    all[first].accesses.first { own in
      all[second].accesses.contains { other in
        trace[own].isAbout(sameAs: trace[other]) && !(trace[own].readsRow && trace[other].readsRow)
      }
    }
  }

  func overlap(_ first: Int, _ second: Int) -> Bool {
    all[first].accesses[0] < all[second].end && all[second].accesses[0] < all[first].end
  }

  /// True if two attempts belong to different work, rather than one being a retry of the other.
  func areUnrelated(_ first: Int, _ second: Int) -> Bool {
    let (one, other) = (trace[all[first].accesses[0]], trace[all[second].accesses[0]])
    return (one.root, one.site) != (other.root, other.site)
  }
}

extension TraceEvent {
  var beginsWork: Bool { [.began, .started, .timerFired, .durableTimerFired].contains(verb) }
  fileprivate var readsRow: Bool { verb == .foundRow || verb == .missedRow }

  /// True if both trace events concern the same database row, or the same effect with the same key.
  func isAbout(sameAs other: TraceEvent) -> Bool { (place, subject, key) == (other.place, other.subject, other.key) }

  var subjectName: String? { if case .name(let name) = subject { name } else { nil } }
}
