import Primitives
import ProgressGraph
import Properties
import Results

/// Compares the attempts of each instance by its own clock: how many run at once, and in which order they end (OOO).
final class Timeline {
  private struct Interval: SortRecord {
    /// An instance; for the order of messages, also a partition and a value of the field.
    let lane: UInt64
    let start: UInt64
    /// The end of an attempt, or the offset of a message.
    let end: UInt64
    let place: SpanPlace
    let handler: HandlerID
    let hasInstance: Bool
    let certainty: Certainty

    var sortKey: UInt64 { lane }

    func precedes(_ other: Self) -> Bool { (start, end) < (other.start, other.end) }
  }

  private let design: ObservedDesign
  private let tally: Tally
  private let attempts: ExternalSort<Interval>
  private let messages: ExternalSort<Interval>

  init(_ design: ObservedDesign, _ tally: Tally, _ options: SpanAnalysis.Options) {
    (self.design, self.tally, attempts, messages) = (design, tally, options.sort(), options.sort())
  }

  func add(_ attempt: Attempt) {
    guard attempt.isTimed, let handler = attempt.handler, let node = attempt.node else { return }
    let span = attempt.span
    let instance = mixed(UInt64(node.raw), UInt64(span.instance))
    func interval(_ lane: UInt64, _ start: UInt64, _ end: UInt64) -> Interval {
      Interval(
        lane: lane, start: start, end: end, place: span.place, handler: handler, hasInstance: span.instance != 0,
        certainty: attempt.certainty)
    }
    // A durable run gives up its place while it waits.
    if design.graph[node].work != .durable, design.graph[node].kind != .client {
      attempts.add(interval(instance, span.start, attempt.ownEnd))
    }
    guard let channel = attempt.channel, span.offset != 0, attempt.result == .succeeded, !attempt.isBatch else {
      return
    }
    for ordering in design.graph.expectations.ordered
    where ordering.place == .channel(channel) || ordering.place == .node(node) {
      guard let field = design.field(ordering.field), span.fields[field] != 0 else { continue }
      let lane = mixed(instance, partitionKey(span.partition, of: channel, at: node), span.fields[field])
      tally.nodes[node.index].hasOrder = true
      messages.add(interval(lane, attempt.ownEnd, span.offset))
    }
  }

  func judge(while goesOn: () -> Bool) {
    measureOverlaps(goesOn)
    findReorderings(goesOn)
  }

  private func measureOverlaps(_ goesOn: () -> Bool) {
    let cursor = attempts.sorted()
    var lifetimes: [[(start: UInt64, end: UInt64)]] = design.graph.nodes.map { _ in [] }
    while let first = cursor.peek, goesOn() {
      let node = design.graph[first.handler].node
      // Without ids, the lane has the attempts of all instances.
      let share = first.hasInstance ? 1 : design.graph[node].instances
      let allowed = places(of: node) * share
      var (running, end) = (Overlap(), first.end)
      while cursor.nextKey == first.lane, goesOn(), let attempt = cursor.next() {
        let count = running.add(attempt.start, attempt.end)
        end = max(end, attempt.end)
        tally.nodes[node.index].concurrency = max(tally.nodes[node.index].concurrency, (count + share - 1) / share)
        if count > allowed {
          tally.add(.tooConcurrent(node), .certain, at: attempt.place, seen: count, allowed: allowed)
        }
      }
      if first.hasInstance { lifetimes[node.index].append((first.start, end)) }
    }
    for (node, all) in lifetimes.enumerated() {
      var alive = Overlap()
      tally.nodes[node].instances = all.sorted(by: <).map { alive.add($0.start, $0.end) }.max() ?? 0
    }
  }

  /// A reader with a `concurrency` of its own adds to the node's, and the records of a batch share one place.
  private func places(of node: NodeID) -> Int {
    let readers = design.graph[node].handlers.flatMap { design.graph[$0].readers }
    let places = readers.reduce(design.graph[node].concurrency) { $0 + ($1.concurrency ?? 0) }
    return places * (readers.map(\.batch).max() ?? 1)
  }

  private func findReorderings(_ goesOn: () -> Bool) {
    let cursor = messages.sorted()
    while let first = cursor.peek, goesOn() {
      let steps = design.index.steps(of: first.handler)
      // A version rejects the older write, and a key skips a message that comes again.
      let isVersioned = steps.contains { design.graph[$0].verb.version != nil }
      // Any `work` knows a message that it has finished, even where a crash can repeat one of its steps.
      let hasWorkControl = design.graph[design.graph[first.handler].node].work != .none
      let skipsRepeats = steps.contains { design[$0].isProtected || hasWorkControl && !design.graph[$0].verb.isOutside }
      var (highest, handled): (UInt64, Set<UInt64>) = (0, [])
      while cursor.nextKey == first.lane, let message = cursor.next() {
        let isRepeat =
          skipsRepeats && (handled.count > SpanAnalysis.largestGroup || !handled.insert(message.end).inserted)
        highest = max(highest, message.end)
        guard message.end < highest, !isRepeat, !isVersioned else { continue }
        let doubts = message.certainty.union(skipsRepeats ? .refutable : []).union(message.hasInstance ? [] : .guessed)
        let node = design.graph[message.handler].node
        tally.add(.anomaly(.ooo, .node(node), message.handler, nil), doubts, at: message.place)
      }
    }
  }
}

/// Counts the intervals that are open, as they are added in the order of their starts.
private struct Overlap {
  /// Ascending.
  private var ends: [UInt64] = []

  mutating func add(_ start: UInt64, _ end: UInt64) -> Int {
    ends.removeFirst(ends.firstIndex { $0 > start } ?? ends.count)
    // No design allows more, and inserting takes time in proportion.
    guard ends.count < 10_000 else { return ends.count }
    ends.insert(end, at: ends.lastIndex { $0 <= end }.map { $0 + 1 } ?? 0)
    return ends.count
  }
}
