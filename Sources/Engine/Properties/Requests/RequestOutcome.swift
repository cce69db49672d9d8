public import Primitives
public import ProgressGraph

/// What became of a request, and what its caller knows of that (docs/reports.md#results).
public struct RequestOutcome: Hashable, Sendable {
  /// What a report should add to the result.
  public enum Circumstance: String, Codable, Sendable {
    /// One of its records outlived its retention.
    case expired
    /// An `on_error` did something else instead.
    case fellBack
    /// It is done, but its record was parked while the last attempt still ran.
    case strayDeadLetter
  }

  /// What the recovery made of a parked request (Tests/Engine/OutcomeTests/README.md#the-recovery).
  public struct Recovery: Hashable, Codable, Sendable {
    public let result: RequestResult
    public let breaksExpectation: Bool
    /// True if it brought the request to an end that the design intends, and broke nothing.
    public let hasWorked: Bool

    /// The result, unless the recovery worked.
    public var failure: RequestResult? { hasWorked ? nil : result }
  }

  /// A dead letter, or a paused run if it has no channel.
  public struct ParkedPlace: Hashable, Sendable {
    public let holder: HandlerID?
    public let channel: ChannelID?
  }

  public var result = RequestResult.done
  public var told: Told
  /// Nil for the firing of a timer, and for a record from outside.
  public var caller: NodeID?
  /// True if its caller was told ok, or the design has stored it.
  public var isAccepted: Bool
  /// True if the design itself chose not to do it, as when a card is declined.
  public var isDeclined = false
  public var circumstance: Circumstance?
  /// Nil unless it is parked, and its recovery was run to the end.
  public var recovery: Recovery?
  /// The handler in which its work ended or still waits.
  public var holder: HandlerID?
  /// The channel that has its record, or had it last.
  public var channel: ChannelID?
  /// Where else it is parked. It is finished only after the operators have acted at each place.
  public var alsoParked: [ParkedPlace] = []
  /// The names of effects and rows. All are empty for a request that is done.
  public var missing: [NameID] = []
  public var undone: [NameID] = []
  public var remaining: [NameID] = []
}

/// The requests of one run that ended alike.
public struct RequestGroup: Equatable, Sendable {
  public let outcome: RequestOutcome
  /// The first of them, and the last event of its unfinished work.
  public let root: UInt64
  let step: EventStep
  public var count = 1
  /// The others, if they are parked: the recovery may end differently for each.
  var otherRoots: [UInt64] = []
  /// The row whose expiry ended the work of the first, as a position in `Graph.rows`.
  public var expiredRow: Int?
}

extension [RequestGroup] {
  /// Each outcome once, in the order of their first requests.
  var merged: [RequestGroup] {
    guard count > 1 else { return self }
    var groups: [RequestGroup] = []
    for group in sorted(by: { $0.root < $1.root }) {
      if let known = groups.firstIndex(where: { $0.outcome == group.outcome }) {
        groups[known].count += group.count
        if group.outcome.result == .parked { groups[known].otherRoots += [group.root] + group.otherRoots }
      } else {
        groups.append(group)
      }
    }
    for position in groups.indices { groups[position].otherRoots.sort() }
    return groups
  }
}

extension Judgement {
  /// What the run shows about the subject of a claim. The claim holds if the two are equal.
  public func fact(about claim: Scenario.Claim) -> Scenario.Claim {
    let counts = Dictionary(requests.map { ($0.outcome.result, $0.count) }, uniquingKeysWith: +)
    return switch claim {
    case .everyResult: counts.count == 1 ? .everyResult(requests[0].outcome.result) : .results(counts)
    case .results: .results(counts)
    case .effect(let name, _): .effect(name, count: effectCounts[name] ?? 0)
    }
  }
}
