public import Primitives
public import ProgressGraph
public import Properties

/// What became of some requests of one run, in the design's names. The fields are those of `RequestOutcome`.
public struct RequestReport: Hashable, Codable, Sendable {
  public let result: RequestResult
  public let told: Told
  public let count: Int
  public let isAccepted: Bool
  public let isDeclined: Bool
  public let circumstance: RequestOutcome.Circumstance?
  public let recovery: RequestOutcome.Recovery?
  /// Who was told: a client, or "the caller of api". Nil if the request has no caller.
  public let caller: String?
  public let holder: String?
  public let channel: String?
  /// The `redrive` owner of a dead letter, or else the holder's team; nil if the file names neither.
  public let owner: String?
  /// How long its dead letter is kept, if it has one that expires.
  public let retention: SimDuration?
  public let missing: [String]
  public let undone: [String]
  public let remaining: [String]
  /// The same request at each other place where it is parked. Optional, since stored results may lack it.
  private let alsoParked: [RequestReport]?

  package init(_ outcome: RequestOutcome, count: Int = 1, in graph: Graph) {
    let node = outcome.holder.map { graph[graph[$0].node] }
    result = outcome.result
    told = outcome.told
    self.count = count
    isAccepted = outcome.isAccepted
    isDeclined = outcome.isDeclined
    circumstance = outcome.circumstance
    recovery = outcome.recovery
    caller = outcome.caller.map { graph[$0] }.map {
      [.client, .external].contains($0.kind) ? $0.name : "the caller of \($0.name)"
    }
    holder = node?.name
    channel = outcome.channel.map { graph[$0].name }
    let deadLetter = DeadLetter(of: outcome, in: graph)
    retention = deadLetter?.retention
    owner = deadLetter?.owner ?? node.flatMap { $0.team == "default" ? nil : $0.team }
    missing = outcome.missing.map { graph[$0] }
    undone = outcome.undone.map { graph[$0] }
    remaining = outcome.remaining.map { graph[$0] }
    let others = outcome.alsoParked.map { place in
      var other = outcome
      (other.holder, other.channel, other.alsoParked) = (place.holder, place.channel, [])
      return RequestReport(other, count: count, in: graph)
    }
    alsoParked = others.isEmpty ? nil : others
  }

  /// This report, and one for each other place where the request is parked.
  public var atEachPlace: [RequestReport] { [self] + (alsoParked ?? []) }

  /// True if the work is blocked until an operator fixes or redrives it.
  public var needsPerson: Bool { result == .parked || result == .waiting }
}

private struct DeadLetter {
  let owner: String?
  let retention: SimDuration?

  init?(of outcome: RequestOutcome, in graph: Graph) {
    guard outcome.result == .parked || outcome.circumstance == .strayDeadLetter,
      let channel = outcome.channel, let holder = outcome.holder
    else { return nil }
    let source = graph[channel]
    let queue = graph.reader(holder, of: channel).deadLetters.map { graph[$0] }
    owner = source.redrive ?? queue?.redrive
    // The runtime lets no other dead letter expire: it assumes that a person comes in time.
    retention = queue?.retention.flatMap { source.keepsAge || $0 <= graph.horizon ? $0 : nil }
  }
}

extension Judgement {
  package func requestReports(in graph: Graph) -> [RequestReport] {
    requests.map { RequestReport($0.outcome, count: $0.count, in: graph) }
  }
}

/// A `result` or `effects` of a scenario that its run contradicts. The values are as a file writes them.
public struct ClaimMismatch: Equatable, Codable, Sendable {
  public let key: String
  public let declared: String
  public let actual: String
  /// The name and the actual count, for an entry of `effects`.
  public private(set) var effect: String?
  public private(set) var count: Int?
  /// True if the claim has repeats of an effect, and the run has it once for each request.
  public private(set) var lacksOnlyRepeats = false

  /// Nil if the claim holds.
  package init?(_ claim: Scenario.Claim, _ judgement: Judgement, in graph: Graph) {
    let fact = judgement.fact(about: claim)
    guard fact != claim else { return nil }
    key = claim.key
    declared = claim.text(in: graph)
    actual = fact.text(in: graph)
    if case .effect(_, let claimed) = claim, case .effect(_, let seen) = fact {
      lacksOnlyRepeats = seen < claimed && seen == judgement.requests.reduce(0) { $0 + $1.count }
    }
    guard case .effect(let name, let applied) = fact else { return }
    effect = graph[name]
    count = applied
  }
}
