public import Primitives
public import ProgressGraph

/// How long one node or channel can be down before a request suffers (docs/expectations-reference.md#outage-limits).
public struct OutageLimit: Equatable, Codable, Sendable {
  /// Why no longer outage is known to be harmless.
  public enum Bound: String, Codable, Sendable {
    /// One that is at most 5% longer changes the result.
    case result
    /// This one outlasts every timeout, retry and retention of the design.
    case none
    case maxOutage
    /// A longer one takes too many steps to simulate.
    case steps
  }

  public let place: String
  public let isChannel: Bool
  /// How long a record can wait in a channel: its retention, or a shorter limit of its consumer. It limits an outage
  /// only under a backlog, which the one request of these runs does not make.
  public package(set) var backlog: SimDuration?
  /// The longest outage that was run, and after which every request was done, or declined as usual.
  public let length: SimDuration
  public let bound: Bound
  /// The outage just beyond the limit, or else beyond `unnoticed`, or else the longest; and what it did.
  public let run: RunSpecification
  public let request: RequestReport
  /// Where every outage ends `done`, but a long one is noticed: the longest that is not.
  public package(set) var unnoticed: SimDuration?

  /// A request that was done after an outage within the limit, but left a dead letter.
  public package(set) var deadLetter: RequestReport?
  /// True for an entry of `OutageLimits.midRequest`.
  public package(set) var isMidRequest = false
  package init(
    of place: Edge.End, in graph: Graph, length: SimDuration, bound: Bound, run: RunSpecification,
    request: RequestReport
  ) {
    self.place = graph.name(of: place)
    isChannel = if case .channel = place { true } else { false }
    backlog = if case .channel(let channel) = place { graph[channel].retention?.finite } else { nil }
    self.length = length
    self.bound = bound
    self.run = run
    self.request = request
  }
}

/// The limits of all nodes and channels that a request uses, in the order of the file.
public struct OutageLimits: Equatable, Codable, Sendable {
  public var measured: [OutageLimit] = []
  /// A second limit of some of them, where a later outage hurts accepted work and the first limit does not show that.
  public var midRequest: [OutageLimit] = []
  /// The names of those that a budget left out.
  public var omitted: [String] = []
  /// The names of those that no request uses on its way to being done or declined.
  public var unused: [String] = []

  public init() {}

  public var all: [OutageLimit] { measured + midRequest }
}

/// Something that a run of the search did without breaking an expectation, and that its owners should know.
public struct Incident: Equatable, Codable, Sendable {
  public enum Subject: Equatable, Codable, Sendable {
    case request(RequestReport)
    case anomaly(AnomalyReport)
  }

  public let subject: Subject
  /// The reason of the tolerance that accepts it, if one does.
  public let because: String?
  public let run: RunSpecification

  package init(_ subject: Subject, because: String?, run: RunSpecification) {
    self.subject = subject
    self.because = because
    self.run = run
  }

  public var request: RequestReport? { if case .request(let request) = subject { request } else { nil } }

  public var needsPerson: Bool { request?.needsPerson == true }
}

/// An entry for `tolerate`, without its reason.
public struct ToleranceOffer: Hashable, Codable, Sendable {
  public let anomaly: AnomalyCode?
  public let subject: String?
  public let under: [FaultCondition]

  package init(anomaly: AnomalyCode?, subject: String?, under: [FaultCondition]) {
    self.anomaly = anomaly
    self.subject = subject
    self.under = under
  }
}
