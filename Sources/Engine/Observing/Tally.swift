import GraphFile
package import Primitives
package import ProgressGraph
package import Properties
package import Spans

/// Something that spans show, and that a report names once.
package enum Deviation: Hashable {
  /// A part of the design, or a key of `Tally.names`.
  package enum Party: Hashable {
    case node(NodeID)
    case channel(ChannelID)
    case service(UInt32)
    case address(UInt32)
    case peer(UInt32)
    case destination(UInt32)
  }

  /// Why a statement cannot be judged.
  package enum Obstacle: CaseIterable {
    case notUnderstood, tooLong, lacksSavepoint
  }

  case unknownService(UInt32)
  case unknownEdge(from: Party, to: Party)
  case unknownAccess(NodeID, table: UInt32, isWrite: Bool)
  case tooOften(StepID)
  case wrongOrder(StepID, before: StepID)
  case earlyAck(NodeID)
  case earlySend(StepID)
  case tooManyAttempts(StepID)
  case tooManyDeliveries(NodeID, ChannelID)
  case lateTimeout(StepID)
  case earlyTimeout(StepID)
  case changedKey(StepID)
  /// The step began, or was still awaited, after the `within` of this call or block.
  case pastDeadline(StepID, of: StepID)
  /// One attempt ran steps of two arms.
  case twoAnswers(StepID, and: StepID)
  /// An effect under `never` happened at this step.
  case forbidden(NameID, StepID)
  case heldTooLong(NodeID, ChannelID)
  case ranTooLong(NodeID)
  case tooConcurrent(NodeID)
  /// The step is the one that was repeated, or is missing.
  case anomaly(AnomalyCode, AnomalySubject, HandlerID?, StepID?)
  /// No findings, but limits of the verdict.
  case askedAgain(StepID)
  case retriedAfterFailure(StepID)
  case inBatch(StepID)
  case outsideDelivery(StepID)
  case hiddenWork
  /// In a trigger with several business keys, the effect has none of them.
  case withoutKey(StepID)
  /// The open work for one business key keeps those of the same trigger from being judged.
  case openWithSeveralKeys
  /// An attempt lacks steps, and may have joined another run or been replaced by one.
  case secondStart(NodeID)
  case unknownStatement(NodeID, Obstacle)
  /// A send that names no destination, and fits no single step.
  case unnamedSend(NodeID)
  /// A message of the channel, or a run of the node, is open although later work has ended.
  case overdue(Party)
}

/// What evidence rests on.
package struct Certainty: OptionSet, Sendable {
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Spans that are there.
  static let certain: Self = []
  /// A guess of what a span stands for. It gives a warning.
  static let guessed = Self(rawValue: 1)
  /// A missing span could explain it away. It gives a warning, unless the spans are complete.
  static let refutable = Self(rawValue: 2)
  /// The absence of a span. It gives nothing, unless the spans are complete.
  static let absence = Self(rawValue: 4)
}

/// The occurrences of one deviation.
package struct Occurrences {
  package struct Example {
    package let place: SpanPlace
    /// The traces of its trigger.
    package let traces: [TraceID]
  }

  package var count = 0
  /// The greatest count or number of microseconds that was seen, and what the design allows there.
  package var extent = (seen: 0, allowed: 0)
  /// Those with the three least trace ids.
  package var examples: [Example] = []

  package init() {}

  package init(at place: SpanPlace) { self.init(at: place, among: [place.trace]) }

  fileprivate init(at place: SpanPlace, among traces: [TraceID]) {
    (count, examples) = (1, [Example(place: place, traces: traces)])
  }

  fileprivate mutating func merge(_ other: Occurrences) {
    count += other.count
    if other.extent > extent { extent = other.extent }
    for example in other.examples where !examples.contains(where: { $0.place.trace == example.place.trace }) {
      examples.insert(example, at: examples.count { $0.place.trace < example.place.trace })
      if examples.count > 3 { examples.removeLast() }
    }
  }
}

/// Everything that is kept of the spans. Its size depends on the design, not on their number.
package final class Tally {
  package struct Step {
    /// True if a span has its name, and if any span stands for it.
    var isNamed = false
    package var isSeen = false
    package var isGuessed = false
    /// True if a write to another table, or to an unknown one, was guessed to stand for it.
    package var isOtherTable = false
    /// Of a `choose`: the attempts that took each branch, and last those that showed none.
    package var branchCounts: [Int] = []
  }

  package struct Label: Hashable {
    package let service: UInt32
    package let name: UInt32
  }

  package var spanCount = 0
  package var copyCount = 0
  package var mappedCount = 0
  package var skippedCount = 0
  package var ignoredCount = 0
  package var orphanCount = 0
  /// Traces without their top span.
  package var toplessCount = 0
  package var triggerCount = 0
  package var openCount = 0
  /// Traces and triggers that are too large to be judged.
  package var oversizedCount = 0
  package var danglingLinkCount = 0
  package var hasDroppedLinks = false
  package var isSampled = false
  /// In nanoseconds; `first` is above `last` until a span has a time.
  package var time = (first: UInt64.max, last: UInt64.min)

  /// The names of services, peers, destinations and tables, and those of spans.
  package var names = SpanNames()
  package var labels = SpanNames()
  package var unmapped: [Label: Int] = [:]
  /// Indexed like the selectors and fields. A rival is an earlier selector that gave a span another name.
  package var isSelectorUsed: [Bool]
  package var rivals: [Int?]
  package var isFieldSeen: [Bool]
  package var nodes: [NodeMeter]
  package var steps: [Step]
  /// Indexed by handler: the channels that it was seen to read, and an attempt that ran to its end.
  package var channelsRead: [[ChannelID]]
  package var finished: [SpanPlace?]
  /// The routes on which a handler was seen to do a step, by `routeKey`. Others may be probes or queries.
  var workingRoutes: Set<UInt64> = []
  /// Indexed by channel: some delivery cannot be tied to its send.
  package var hasUnjoinedDeliveries: [Bool]
  /// The triggers that started the workflow, by the minute since the first span, scaled up for sampling.
  package var arrivals: [UInt64: Double] = [:]
  package var arrivalCount = 0
  package var arrivalTime = (first: UInt64.max, last: UInt64.min)

  /// If set, only what concerns this trace is counted as a deviation.
  let focus: TraceID?
  /// The traces of the trigger of `focus`; empty if it was not found.
  package var focusTraces: [TraceID] = []
  /// In the order in which they were first seen.
  package private(set) var deviations: [Deviation] = []
  /// Each is indexed by the raw value of a certainty.
  private var byDeviation: [Deviation: [Occurrences]] = [:]

  init(_ design: ObservedDesign, focus: TraceID?) {
    self.focus = focus
    isSelectorUsed = design.mapping.selectors.map { _ in false }
    rivals = design.mapping.selectors.map { _ in nil }
    isFieldSeen = design.fieldNames.map { _ in false }
    nodes = design.graph.nodes.map { _ in NodeMeter() }
    steps = design.graph.steps.map { _ in Step() }
    channelsRead = design.graph.handlers.map { _ in [] }
    hasUnjoinedDeliveries = design.graph.channels.map { _ in false }
    finished = design.graph.handlers.map { _ in nil }
  }

  func add(
    _ deviation: Deviation, _ certainty: Certainty, at place: SpanPlace, traces: [TraceID] = [], seen: Int = 0,
    allowed: Int = 0
  ) {
    if let focus, focus != place.trace, !traces.contains(focus) { return }
    if byDeviation[deviation] == nil {
      deviations.append(deviation)
      byDeviation[deviation] = Array(repeating: Occurrences(), count: 8)
    }
    var occurrence = Occurrences(at: place, among: traces.isEmpty ? [place.trace] : traces)
    occurrence.extent = (seen, allowed)
    byDeviation[deviation]?[Int(certainty.rawValue)].merge(occurrence)
  }

  /// The occurrences that are proven, or else those that are suspected; nil if there are neither.
  package func occurrences(of deviation: Deviation, isComplete: Bool) -> (all: Occurrences, isProven: Bool)? {
    var (proven, suspected) = (Occurrences(), Occurrences())
    for (raw, found) in (byDeviation[deviation] ?? []).enumerated() {
      let doubts = Certainty(rawValue: UInt8(raw)).subtracting(isComplete ? [.refutable, .absence] : [])
      if doubts.isEmpty { proven.merge(found) } else if !doubts.contains(.absence) { suspected.merge(found) }
    }
    return proven.count > 0 ? (proven, true) : suspected.count > 0 ? (suspected, false) : nil
  }
}
