public import Primitives
public import ProgressGraph
package import Properties

/// The measurements of one run under load (docs/load.md#metrics).
public struct LoadReport: Equatable, Codable, Sendable {
  public struct Times: Equatable, Codable, Sendable {
    public var mean, p50, p90, p99, longest: SimDuration

    package init(mean: SimDuration, p50: SimDuration, p90: SimDuration, p99: SimDuration, longest: SimDuration) {
      (self.mean, self.p50, self.p90) = (mean, p50, p90)
      (self.p99, self.longest) = (p99, longest)
    }
  }

  /// Counts of triggers or attempts, by outcome.
  public struct Outcomes: Equatable, Codable, Sendable {
    public var started = 0
    public var inTime = 0
    public var late = 0
    public var refused = 0
    public var timedOut = 0
    public var failed = 0

    package init() {}

    public var ended: Int { inTime + late + refused + timedOut + failed }
  }

  public struct Service: Equatable, Codable, Sendable {
    public var outcomes: Outcomes
    /// The latency of the requests that were answered.
    public var latency: Times?

    package init(outcomes: Outcomes, latency: Times? = nil) {
      (self.outcomes, self.latency) = (outcomes, latency)
    }
  }

  public struct Answers: Equatable, Codable, Sendable {
    public var node: String
    /// True if these results count the triggers of a client or the start node, false if they count calls to the node.
    public var countsTriggers: Bool
    public var isExpected: Bool
    public var share: Double
    public var within: SimDuration?
    public var whole: Service
    /// The results of the requests that started in each period of the run, indexed like `periodEnds`.
    public var periods: [Service]
    /// The time from which requests are checked against the latency target; nil if no request was checked.
    public var judgedFrom: SimInstant?
    public var judged: Outcomes
    /// The time of recovery: from then until the load ended, the latency target was met. Never before faults ended.
    public var servedFrom: SimInstant?
    /// The kind of overload; nil if the requests that were checked met the latency target.
    public var overload: Overload?

    package init(
      node: String, countsTriggers: Bool, isExpected: Bool, share: Double, within: SimDuration? = nil, whole: Service,
      periods: [Service], judgedFrom: SimInstant? = nil, judged: Outcomes, servedFrom: SimInstant? = nil,
      overload: Overload? = nil
    ) {
      (self.node, self.countsTriggers, self.isExpected) = (node, countsTriggers, isExpected)
      (self.share, self.within, self.whole) = (share, within, whole)
      (self.periods, self.judgedFrom, self.judged) = (periods, judgedFrom, judged)
      (self.servedFrom, self.overload) = (servedFrom, overload)
    }
  }

  public struct Call: Equatable, Codable, Sendable {
    public var from, to, step: String
    /// For each period of the run (see `periodEnds`): the number of first attempts, and of all attempts sent.
    public var meant, sent: [Int]
    public var cached, shortCircuited: Int
    /// The total time that callers waited for the replies to this call.
    public var waited: SimDuration

    package init(
      from: String, to: String, step: String, meant: [Int], sent: [Int], cached: Int, shortCircuited: Int,
      waited: SimDuration
    ) {
      (self.from, self.to, self.step) = (from, to, step)
      (self.meant, self.sent, self.cached) = (meant, sent, cached)
      (self.shortCircuited, self.waited) = (shortCircuited, waited)
    }
  }

  public struct Node: Equatable, Codable, Sendable {
    public var name: String
    public var places: Int?
    public var ended, refused, inVain, mostWaiting: Int
    /// The node's occupied slots (`busyTime`) and queue length (`lineTime`), each integrated over time.
    public var busyTime, lineTime: SimDuration
    /// The number of requests that queued for a slot. `waitTime` is their total wait, and `wait` its distribution.
    public var waited: Int
    public var waitTime: SimDuration
    public var wait: Times?

    package init(
      name: String, places: Int? = nil, ended: Int, refused: Int, inVain: Int, mostWaiting: Int, busyTime: SimDuration,
      lineTime: SimDuration, waited: Int, waitTime: SimDuration, wait: Times? = nil
    ) {
      (self.name, self.places, self.ended) = (name, places, ended)
      (self.refused, self.inVain, self.mostWaiting) = (refused, inVain, mostWaiting)
      (self.busyTime, self.lineTime, self.waited) = (busyTime, lineTime, waited)
      (self.waitTime, self.wait) = (waitTime, wait)
    }
  }

  public struct Channel: Equatable, Codable, Sendable {
    public var name: String
    public var stored, ended, refused, mostWaiting: Int
    public var lineTime: SimDuration
    /// The greatest age that a waiting record reached.
    public var oldest: SimDuration
    /// The longest time for which the channel's backlog stayed nonempty after the last fault or change of load.
    public var undrained: SimDuration
    public var drains: SimDuration?
    public var overload: Overload?

    package init(
      name: String, stored: Int, ended: Int, refused: Int, mostWaiting: Int, lineTime: SimDuration, oldest: SimDuration,
      undrained: SimDuration, drains: SimDuration? = nil, overload: Overload? = nil
    ) {
      (self.name, self.stored, self.ended) = (name, stored, ended)
      (self.refused, self.mostWaiting, self.lineTime) = (refused, mostWaiting, lineTime)
      (self.oldest, self.undrained, self.drains) = (oldest, undrained, drains)
      self.overload = overload
    }
  }

  public enum Overload: String, Codable, Sendable {
    /// The system sustained the same load before the fault or spike, and does not recover.
    case metastable
    /// The system recovers from the overload, but later than the file's `recovers` or `drains` limit allows.
    case slowRecovery = "slow recovery"
    case tooMuchLoad = "too much load"
  }

  /// A queue that is long without a disturbance, or does not shrink after one.
  public struct Backlog: Equatable, Codable, Sendable {
    public let name: String
    public let most: Int

    package init(name: String, most: Int) {
      self.name = name
      self.most = most
    }
  }

  /// The load, in the notation of a graph file.
  public var load: String
  public var triggers: Int
  /// The time that the charts cover: the duration of the load, or the whole run for a burst.
  public var span: SimDuration
  /// The simulated time from the start of the run until its last work ended.
  public var length: SimDuration
  /// The time when the last fault was over and the last part of the load had begun; nil if a fault never ends.
  public var afterwards: SimInstant?
  /// The end time of each report period. A new period begins where a fault begins or ends, or the load changes.
  public var periodEnds: [SimInstant]
  public var answers: [Answers]
  public var calls: [Call]
  public var nodes: [Node]
  public var channels: [Channel]
  public var charts: [LoadChart]
  /// The longest such queue, whether or not an expectation limits it.
  public var backlog: Backlog?

  package init(
    load: String, triggers: Int, span: SimDuration, length: SimDuration, afterwards: SimInstant? = nil,
    periodEnds: [SimInstant], answers: [Answers], calls: [Call], nodes: [Node], channels: [Channel], charts: [LoadChart]
  ) {
    (self.load, self.triggers, self.span) = (load, triggers, span)
    (self.length, self.afterwards, self.periodEnds) = (length, afterwards, periodEnds)
    (self.answers, self.calls, self.nodes) = (answers, calls, nodes)
    (self.channels, self.charts) = (channels, charts)
  }

  /// The latency results for the file's `answers` expectations or, if it has none, for the start node.
  public var mainAnswers: [Answers] { Array(answers.prefix(max(1, answers.count(where: \.isExpected)))) }

  public var isOverloaded: Bool {
    mainAnswers.contains { $0.overload != nil } || channels.contains { $0.overload != nil }
  }
}

/// A time series of one metric of one node or channel.
public struct LoadChart: Equatable, Codable, Sendable {
  public enum Kind: String, Codable, Sendable {
    case inTime = "in time"
    case waiting, busy
  }

  public let place: Edge.End
  public let name: String
  public let kind: Kind
  let series: Series
  /// The number of requests started, by which `series` is divided. If nil, it is divided by the slots (`places`).
  var whole: Series?
  var places = 1

  package init(place: Edge.End, name: String, kind: Kind, series: Series, whole: Series? = nil, places: Int = 1) {
    (self.place, self.name, self.kind) = (place, name, kind)
    (self.series, self.whole, self.places) = (series, whole, places)
  }

  /// The chart's value over a time span: a share from 0 to 1, or a mean queue length. Nil if no request started.
  public func value(in span: Range<SimInstant>) -> Double? {
    let whole = whole?.sum(in: span) ?? Double(places) * Double((span.upperBound - span.lowerBound).microseconds)
    return whole > 0 ? series.sum(in: span) / whole : nil
  }

  /// The chart's values for `count` equal intervals that together cover `length` from the start of the run.
  public func values(_ count: Int, over length: SimDuration) -> [Double?] {
    func edge(_ part: Int) -> SimInstant { .start + .microseconds((length * Int64(part)).microseconds / Int64(count)) }
    return (0..<count).map { value(in: edge($0)..<edge($0 + 1)) }
  }
}
