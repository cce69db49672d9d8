import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results
import Tracing

/// Pairs the events of a trace with the entries of one trigger of a run, so that parents and the order of steps agree.
///
/// A pair may differ in its result. That is no fit, but it tells which run comes closest, and where it differs.
struct TraceMatch {
  /// The raw value is the score of a pair.
  enum Agreement: Int {
    case different = 5_000
    /// A span can look like this, but usually has another result.
    case loose = 9_900
    /// Slightly less than `exact`, so that a known result gets the entry that it needs.
    case unknown = 9_950
    case exact = 10_000
  }

  private struct Pairing {
    var score = 0
    var pairs: [(event: Int, entry: Int)] = []

    mutating func add(_ other: Pairing) {
      score += other.score
      pairs += other.pairs
    }
  }

  let outline: TraceOutline
  let entries: [RunAttempts.Entry]
  let root: UInt64
  /// Indexed by event.
  private(set) var entryOfEvent: [Int?]
  /// This and the following arrays are indexed by entry.
  private(set) var eventOfEntry: [Int?]
  private var children: [[Int]]
  /// The steps of the later attempts of a durable run.
  private var resumedChildren: [[Int]]
  private var ranks: [Int]
  private(set) var comparisons = 0

  init(_ outline: TraceOutline, _ entries: [RunAttempts.Entry], root: UInt64) {
    (self.outline, self.entries, self.root) = (outline, entries, root)
    entryOfEvent = Array(repeating: nil, count: outline.events.count)
    eventOfEntry = Array(repeating: nil, count: entries.count)
    children = Array(repeating: [], count: entries.count)
    resumedChildren = children
    ranks = Array(repeating: 0, count: entries.count)
    let own = entries.indices.filter { entries[$0].root == root }
    var counts: [Int: Int] = [:]
    for entry in own {
      guard entries[entry].step != nil || entries[entry].handler != nil else { continue }
      let subject = entries[entry].step?.index ?? ~entries[entry].node.index
      ranks[entry] = counts[subject] ?? 0
      counts[subject] = ranks[entry] + 1
      guard let parent = entries[entry].parent else { continue }
      children[parent].append(entry)
      if let first = entries[parent].resumes { resumedChildren[first].append(entry) }
    }
    for top in outline.tops {
      for (event, entry) in pairFreely([top], own).pairs where eventOfEntry[entry] == nil {
        (entryOfEvent[event], eventOfEntry[entry]) = (entry, event)
      }
    }
  }

  func agreement(_ event: Int, _ entry: Int) -> Agreement {
    let outcome = entries[entry].outcome
    switch outline.events[event].result {
    case .unknown: return .unknown
    case .timedOut: return outcome == .timedOut ? .exact : .different
    case .succeeded:
      // A statement succeeds before its rollback, and an activity after its server has timed it out.
      let isLate = outcome == .timedOut && entries[entry].step.flatMap(outline.graph.serverTimeout) != nil
      return outcome == .succeeded ? .exact : outcome == .discarded || isLate ? .loose : .different
    case .failed:
      return outcome == .succeeded ? .different : outcome == .failed || outcome == .refused ? .exact : .loose
    }
  }

  private func hasSameSubject(_ event: Int, _ entry: Int) -> Bool {
    switch outline.events[event].subject {
    case .attempt(let node, let handler):
      guard let own = entries[entry].handler else { return false }
      return entries[entry].node == node && own == handler ?? own
    case .step(let steps):
      guard let step = entries[entry].step, steps.contains(step) else { return false }
      return entries[entry].outcome != .discarded || outline.graph[step].verb.ownEffect != nil
    case .foreign: return false
    }
  }

  /// Pairs the two, and all that is below them.
  private mutating func pair(_ event: Int, _ entry: Int) -> Pairing? {
    comparisons += 1
    guard eventOfEntry[entry] == nil, hasSameSubject(event, entry) else { return nil }
    // Missing spans can lower the rank of an event, but never raise it.
    let shift = ranks[entry] - outline.ranks[event]
    let distance = min(40, shift < 0 ? -8 * shift : shift)
    var pairing = Pairing(score: agreement(event, entry).rawValue - distance, pairs: [(event, entry)])
    guard !outline.children[event].isEmpty else { return pairing }
    // A workflow's spans do not show where it moved to another worker.
    let library = Tracing.of(outline.graph[entries[entry].node].engine).library
    let isWhole = outline.events[event].result == .unknown || library == .temporal
    let below = children[entry] + (isWhole && !isResumedApart(event) ? resumedChildren[entry] : [])
    var (ordered, free): ([Int], [Int]) = ([], [])
    for child in outline.children[event] {
      let steps = outline.steps(of: child)
      let isOrdered = !steps.isEmpty && steps.allSatisfy { outline.keepsOrder[$0.index] }
      if isOrdered { ordered.append(child) } else { free.append(child) }
    }
    let inOrder = pairInOrder(ordered, below)
    pairing.add(inOrder)
    guard !free.isEmpty else { return pairing }
    let taken = Set(inOrder.pairs.map { $0.entry })
    pairing.add(pairFreely(free, below.filter { !taken.contains($0) }))
    return pairing
  }

  /// True if the same call or message has started further attempts that have events of their own.
  private func isResumedApart(_ event: Int) -> Bool {
    guard let parent = outline.events[event].parent, outline.events.indices.contains(parent) else { return false }
    return outline.children[parent].count { outline.events[$0].subject == outline.events[event].subject } > 1
  }

  /// The common subsequence with the highest score.
  private mutating func pairInOrder(_ events: [Int], _ candidates: [Int]) -> Pairing {
    var best = Array(repeating: Pairing(), count: candidates.count + 1)
    for event in events {
      let before = best
      for (column, entry) in candidates.enumerated() {
        if best[column].score > best[column + 1].score { best[column + 1] = best[column] }
        guard let pairing = pair(event, entry), before[column].score + pairing.score > best[column + 1].score else {
          continue
        }
        best[column + 1] = before[column]
        best[column + 1].add(pairing)
      }
    }
    return best[candidates.count]
  }

  /// In any order, the best pairs first.
  private mutating func pairFreely(_ events: [Int], _ candidates: [Int]) -> Pairing {
    var options: [Pairing] = []
    for event in events {
      for entry in candidates { if let pairing = pair(event, entry) { options.append(pairing) } }
    }
    var all = Pairing()
    var pairedEvents: Set<Int> = []
    var pairedEntries: Set<Int> = []
    for option in options.sorted(by: { $0.score > $1.score }) {
      let (event, entry) = option.pairs[0]
      guard !pairedEvents.contains(event), pairedEntries.insert(entry).inserted else { continue }
      pairedEvents.insert(event)
      all.add(option)
    }
    return all
  }
}
