import ProgressGraph
package import Results

/// The attempts in a trace that accessed a row, each with its events. Parallel branches that access rows count apart.
struct RowAttempts {
  struct Attempt {
    /// The trace index of the attempt's `began` event, or else of its first. Parallel branches share that event.
    var start: Int?
    /// The trace indices of this attempt's row reads and writes, ascending. Never empty.
    var accesses: [Int]
    /// The trace index of this attempt's last row access or effect.
    var end: Int
  }

  let trace: [TraceEvent]
  /// All attempts in the trace that accessed a database row, in the order of their first access.
  private(set) var all: [Attempt] = []
  /// For each trace event, the index in `all` of the attempt that it belongs to; nil if unknown.
  private(set) var owners: [Int?]

  init(in trace: [TraceEvent]) {
    self.trace = trace
    owners = []
    var starts: [Int: Int] = [:]
    var branches: [TraceEvent.Owner: Int] = [:]
    var branchesOfAttempt: [Int: [Int]] = [:]
    for (position, event) in trace.enumerated() {
      guard let owner = event.owner else { continue }
      if starts[owner.attempt] == nil || event.verb == .began { starts[owner.attempt] = position }
      guard event.attempt != nil else { continue }
      let branch = branches[owner] ?? all.count
      if branch == all.count {
        all.append(Attempt(start: starts[owner.attempt], accesses: [], end: position))
        branches[owner] = branch
        branchesOfAttempt[owner.attempt, default: []].append(branch)
      }
      all[branch].accesses.append(position)
      all[branch].end = position
    }
    owners = trace.map { event in
      guard let owner = event.owner, let siblings = branchesOfAttempt[owner.attempt] else { return nil }
      return siblings.count == 1 ? siblings[0] : branches[owner]
    }
    for case (let position, let owner?) in owners.enumerated() where trace[position].verb == .did {
      all[owner].end = max(all[owner].end, position)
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
  package var beginsWork: Bool { [.began, .started, .timerFired, .durableTimerFired].contains(verb) }
  var readsRow: Bool { isOne(of: .foundRow, .missedRow) }

  /// True if both trace events concern the same database row, or the same effect with the same key.
  package func isAbout(sameAs other: TraceEvent) -> Bool {
    guard (subject, key) == (other.subject, other.key) else { return false }
    return isRowInMemory ? lane == other.lane : place == other.place || isRowShared && other.isRowShared
  }

  package var subjectName: String? { if case .name(let name) = subject { name } else { nil } }
}
