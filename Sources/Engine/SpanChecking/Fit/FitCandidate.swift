import LabEngine
import Primitives
import ProgressGraph
import Results
import Tracing

/// A run that was compared with a trace, and how well the two agree.
struct FitCandidate {
  let plan: RunPlan
  let match: TraceMatch
  /// How many actions of the run were compared.
  let steps: Int
  /// The events that the design has, and that this run lacks or ends otherwise.
  let missing: [Int]
  /// The entries that should have left a span, and have none.
  let unseen: [Int]
  /// The anomaly to open the lab at: the one that was asked for, else the first. Only sought in a run that agrees.
  var anomaly: (step: Int, node: NodeID?)?
  var showsCode = false
  /// What makes the run unlikely, the weightiest first.
  private let doubts: [Int]

  init(_ plan: RunPlan, _ match: TraceMatch, steps: Int) {
    (self.plan, self.match, self.steps) = (plan, match, steps)
    let agreements = match.entryOfEvent.enumerated().map { event, entry in entry.map { match.agreement(event, $0) } }
    missing = agreements.indices.filter { match.outline.isPossible[$0] && agreements[$0] ?? .different == .different }
    unseen = match.entries.indices.filter(match.isUnseen)
    doubts = [
      match.adoptions, match.vanishedNodes.count { node in !plan.faults.contains { $0.kind.crashes(node) } },
      unseen.count,
      agreements.count { $0 == .loose }, match.oddDurations, plan.faults.reduce(0) { $0 + $1.kind.keyword.rarity },
    ]
  }

  var differences: Int { missing.count + (match.outline.isComplete ? unseen.count : 0) }
  var isWanted: Bool { differences == 0 && showsCode }

  /// Runs with the same grade fit equally.
  var grade: [Int] { [differences, showsCode ? 0 : 1, plan.faults.count, plan.load.count] }

  func isBetter(than other: FitCandidate) -> Bool {
    (grade + doubts).lexicographicallyPrecedes(other.grade + other.doubts)
  }
}

extension TraceMatch {
  fileprivate func isUnseen(_ position: Int) -> Bool {
    let entry = entries[position]
    guard entry.root == root, eventOfEntry[position] == nil else { return false }
    switch entry.outcome {
    case .crashed, .unfinished, .discarded: return false
    case .succeeded, .failed, .refused, .timedOut: break
    }
    if let step = entry.step {
      let hasSpan = entry.outcome == .succeeded || outline.graph[step].verb.callee != nil
      return hasSpan && outline.seen.visibleSteps.contains(step)
    }
    // Clients and timers often have no span around their work.
    return entry.handler != nil && entry.parent != nil && entry.resumes == nil
      && outline.seen.visibleNodes.contains(entry.node)
  }

  /// The number of spans whose parent is missing, and that the run puts below a span which is there.
  fileprivate var adoptions: Int {
    outline.tops.count { event in
      guard outline.events[event].result != .unknown, let entry = entryOfEvent[event] else { return false }
      return entries[entry].parent.flatMap { eventOfEntry[$0] } != nil
    }
  }

  /// How many more calls fail in the run than in the trace.
  var surplusFailures: Int {
    let isCall = { (step: StepID) in outline.graph[step].verb.callee != nil && outline.seen.visibleSteps.contains(step)
    }
    let modelled = entries.count { $0.root == root && $0.outcome != .succeeded && $0.step.map(isCall) == true }
    let real = outline.events.indices.count {
      outline.events[$0].result != .succeeded && outline.steps(of: $0).contains(where: isCall)
    }
    return modelled - real
  }

  /// The nodes with an attempt whose span is missing, although spans below it were seen. A crash explains that.
  fileprivate var vanishedNodes: [NodeID] {
    var isWitnessed = eventOfEntry.map { $0 != nil }
    var nodes: [NodeID] = []
    for position in entries.indices.reversed() where isWitnessed[position] {
      let entry = entries[position]
      guard let parent = entry.parent else { continue }
      isWitnessed[parent] = true
      guard entry.handler != nil, outline.graph[entry.node].work != .durable,
        outline.seen.visibleNodes.contains(entry.node),
        eventOfEntry[position].map({ outline.events[$0].result == .unknown }) ?? true
      else { continue }
      nodes.append(entry.node)
    }
    return nodes
  }

  /// The number of attempts that were slow in the trace and quick in the run, or the reverse.
  fileprivate var oddDurations: Int {
    zip(outline.events, entryOfEvent).count { event, entry in
      guard let entry, entries[entry].handler != nil, event.result != .unknown else { return false }
      let modelled = Int64((entries[entry].end.nanoseconds - entries[entry].start.nanoseconds) / 1_000)
      let real = event.duration.microseconds
      return max(modelled, real) > 500_000 && max(modelled, real) / 20 > min(modelled, real)
    }
  }
}

extension FaultKind {
  fileprivate func crashes(_ node: NodeID) -> Bool { if case .crash(.node(node), _, _) = self { true } else { false } }
}
