public import Results

/// The two or three attempts that raced on a row in a failing run, and their events in order.
public struct Race: Equatable, Sendable {
  public struct Attempt: Equatable, Sendable {
    /// The name of the trigger that caused this attempt, such as `shopper-1`; empty if the trace does not show it.
    public let trigger: String
    /// The name of the node, or of the node's instance, that ran this attempt.
    public let actor: String
    public let handler: String?
    /// Which attempt at its work this is, from 1; nil for a first attempt that trigger and handler already identify.
    public internal(set) var number: Int?
    /// True if `number` identifies a branch of a fan-out rather than a retry.
    public internal(set) var isBranch = false
  }

  public struct Line: Equatable, Sendable {
    /// This event's index in the run's trace.
    public let position: Int
    public let event: TraceEvent
    /// The attempt that this event belongs to, as an index into `attempts`; nil if the event is a fault.
    public let column: Int?
    /// True if the event is the error: a stale write, a duplicated effect, or an effect that violates `exclusive`.
    public let isWrong: Bool
  }

  /// The name of the database row that the attempts raced on. `key` is the value of the field that selects the row.
  public let row: String
  public let key: String
  /// The attempts that took part in the race, in the order of their first row access.
  public let attempts: [Attempt]
  public let lines: [Line]
  /// True if this race's events include an anomaly that the caller asked to have explained.
  public let explainsSubject: Bool

  /// Finds a race in a trace: attempts that overlapped on a row, or that a `hold` fault ordered. Nil if there is none.
  ///
  /// - Parameter subjects: the `FailureID.members` of the anomalies to explain.
  public init?(in trace: [TraceEvent], about subjects: [String] = []) {
    guard trace.contains(where: { $0.attempt != nil }) else { return nil }
    let finder = RaceFinder(RowAttempts(in: trace), subjects: subjects)
    guard let meeting = finder.meeting() else { return nil }
    (row, key) = (trace[meeting.access].subjectName ?? "", trace[meeting.access].key ?? "")
    attempts = finder.headings(of: meeting.owners)
    lines = finder.lines(of: meeting)
    explainsSubject = meeting.anchor.map(finder.isAskedAbout) ?? false
  }
}

private struct RaceFinder {
  struct Meeting {
    /// The attempts that take part in the race, as ascending indices into `RowAttempts.all`.
    var owners: [Int]
    /// The trace index of an access to the row that was raced on. `anchor` is the trace index of the anomaly.
    var access: Int
    var anchor: Int?
  }

  /// If a race has more events than this, only the events that decide its outcome are shown.
  private static let usualLines = 12
  /// The limit on candidate races to examine, because each costs a pass over the trace.
  private static let mostCandidates = 20

  private let attempts: RowAttempts
  private let names: Set<String>
  private let hasHolds: Bool
  private var trace: [TraceEvent] { attempts.trace }

  init(_ attempts: RowAttempts, subjects: [String]) {
    self.attempts = attempts
    names = Set(subjects)
    hasHolds = attempts.trace.contains { $0.verb == .held }
  }

  func isAskedAbout(_ position: Int) -> Bool { trace[position].subjectName.map(names.contains) ?? false }

  // MARK: Selecting attempts

  func meeting() -> Meeting? {
    let owned = trace.indices.filter { attempts.owners[$0] != nil }
    let wrong = owned.filter { trace[$0].kind == .anomaly }
    let named = owned.filter { trace[$0].kind == .effect && isAskedAbout($0) }
    for anchors in [wrong.filter(isAskedAbout), named, wrong] {
      for anchor in anchors.prefix(Self.mostCandidates) {
        if let meeting = meeting(at: anchor) { return meeting }
      }
    }
    return firstMeeting()
  }

  private func meeting(at anchor: Int) -> Meeting? {
    guard let owner = attempts.owners[anchor], let rival = rival(at: anchor),
      attempts.overlap(owner, rival) || hasHolds && attempts.areUnrelated(owner, rival),
      let access = attempts.contestedAccess(of: owner, and: rival)
    else { return nil }
    let stale = attempts.all[owner].accesses.first { trace[$0].verb == .overwrote }
    let writer = stale.flatMap { self.rival(at: $0) }
    return Meeting(
      owners: Set([owner, rival, writer ?? rival]).sorted(), access: trace[anchor].verb == .overwrote ? anchor : access,
      anchor: anchor)
  }

  /// The attempt that raced with the event at `anchor`, by an earlier write to its row or a conflicting effect.
  private func rival(at anchor: Int) -> Int? {
    let event = trace[anchor]
    let earlier = (0..<anchor).last { position in
      guard let owner = attempts.owners[position], owner != attempts.owners[anchor], trace[position].changesState
      else { return false }
      guard event.kind == .effect else { return trace[position].isAbout(sameAs: event) }
      return isAskedAbout(position) && trace[position].subject != event.subject
    }
    return earlier.flatMap { attempts.owners[$0] }
  }

  private func firstMeeting() -> Meeting? {
    func meeting(_ first: Int, _ second: Int) -> Meeting? {
      attempts.contestedAccess(of: first, and: second).map { Meeting(owners: [first, second], access: $0) }
    }
    let all = attempts.all.indices
    for first in all {
      for second in all[(first + 1)...].prefix(while: { attempts.overlap(first, $0) }) {
        if let found = meeting(first, second) { return found }
      }
    }
    let early = all.prefix(hasHolds ? Self.mostCandidates : 0)
    for first in early {
      for second in early[(first + 1)...] where attempts.areUnrelated(first, second) {
        if let found = meeting(first, second) { return found }
      }
    }
    return nil
  }

  func headings(of owners: [Int]) -> [Race.Attempt] {
    let starts = owners.map { attempts.all[$0].start }
    let plain = zip(owners, starts).map { owner, start in
      let access = trace[attempts.all[owner].accesses[0]]
      let began = start.flatMap { trace[$0].verb == .began ? trace[$0] : nil }
      var attempt = Race.Attempt(
        trigger: trace.first { $0.beginsWork && $0.root == access.root }?.key ?? "", actor: access.actor,
        handler: began?.subjectName)
      if case .number(let number)? = began?.detail, number > 1 {
        attempt.number = Int(clamping: number)
      }
      return attempt
    }
    return plain.indices.map { column in
      var attempt = plain[column]
      let twins = plain.indices.filter { plain[$0] == attempt }
      guard twins.count > 1 else { return attempt }
      attempt.number = twins.count { $0 <= column }
      attempt.isBranch = twins.allSatisfy { starts[$0] != nil && starts[$0] == starts[column] }
      return attempt
    }
  }

  // MARK: Selecting events

  func lines(of meeting: Meeting) -> [Race.Line] {
    func column(_ position: Int) -> Int? { attempts.owners[position].flatMap(meeting.owners.firstIndex) }
    let own = trace.indices.filter { column($0) != nil && trace[$0].isPartOfRace && !isRestated($0) }
    guard let first = own.first, let last = own.last else { return [] }
    let faults = (first..<last).filter { trace[$0].kind == .fault && trace[$0].place == trace[first].place }
    var shown = (own + faults).sorted()
    if shown.count > Self.usualLines { shown.removeAll { !isDecisive($0, in: meeting) } }
    return shown.map {
      Race.Line(
        position: $0, event: trace[$0], column: column($0), isWrong: trace[$0].kind == .anomaly || $0 == meeting.anchor)
    }
  }

  /// True for a write event that the next event repeats as a stale write. Only that next event is shown.
  private func isRestated(_ position: Int) -> Bool {
    trace[position].verb == .wrote && trace[position].detail == nil && position + 1 < trace.count
      && trace[position + 1].verb == .overwrote && trace[position + 1].isAbout(sameAs: trace[position])
  }

  private func isDecisive(_ position: Int, in meeting: Meeting) -> Bool {
    let event = trace[position]
    return event.isAbout(sameAs: trace[meeting.access]) || isAskedAbout(position)
      || [.anomaly, .fault, .failure].contains(event.kind) || event.verb == .stopped || event.verb == .locked
      || meeting.anchor.map { event.isAbout(sameAs: trace[$0]) } ?? false
  }
}

extension TraceEvent {
  fileprivate var isPartOfRace: Bool {
    attempt != nil || changesState || [.stopped, .locked, .unlocked, .lockExpired].contains(verb)
  }
}
