import Primitives
import ProgressGraph
import Results
import Spans

/// Collects the facts of all traces, and brings those of each trigger together.
final class FactStore {
  /// Ties a business key to a trigger that has it, or the other way round.
  private struct Claim: SortRecord, Equatable {
    let sortKey: UInt64
    /// A trigger is 0 for a fact that has none.
    let partner: UInt64
  }

  private let design: ObservedDesign
  private let tally: Tally
  let options: SpanAnalysis.Options
  private let sendings: ExternalSort<Sending>
  /// Facts by the message that leads to their trigger, by their trigger, and by their business key.
  private var pending: ExternalSort<Fact>
  private let rooted: ExternalSort<Fact>
  private let keyed: ExternalSort<Fact>
  private let claims: ExternalSort<Claim>
  private var lastClaim: Claim?
  /// Indexed by channel: the time of its first send.
  private var firstSends: [UInt64]
  /// Indexed by handler: the latest start of an attempt that has ended.
  private(set) var latestStarts: [UInt64]
  /// The range of the offsets that a node finished in a partition, by `partitionKey`.
  private(set) var offsets: [UInt64: ClosedRange<UInt64>] = [:]

  init(_ design: ObservedDesign, _ tally: Tally, _ options: SpanAnalysis.Options) {
    (self.design, self.tally, self.options) = (design, tally, options)
    (sendings, pending, rooted, keyed) = (options.sort(), options.sort(), options.sort(), options.sort())
    (claims, latestStarts) = (options.sort(), design.graph.handlers.map { _ in 0 })
    firstSends = design.graph.channels.map { _ in .max }
  }

  func add(_ sending: Sending) { sendings.add(sending) }

  func add(_ fact: Fact) {
    if fact.kind == .send, let channel = fact.channel {
      firstSends[channel.index] = min(firstSends[channel.index], fact.time)
    }
    if fact.kind == .attempt, fact.result != .unknown, let handler = fact.handler {
      latestStarts[handler.index] = max(latestStarts[handler.index], fact.time)
    }
    guard !fact.root.isPending else { return pending.add(fact) }
    rooted.add(fact)
    if fact.businessKey != 0 { add(Claim(sortKey: fact.businessKey, partner: fact.root.key)) }
  }

  /// Adds a fact that belongs to no trigger, but to a business key or another value.
  func add(_ fact: Fact, under key: UInt64) {
    add(Claim(sortKey: key, partner: 0))
    regroup(fact, under: key)
  }

  private func add(_ claim: Claim) {
    if exchange(&lastClaim, with: claim) != claim { claims.add(claim) }
  }

  private func regroup(_ fact: Fact, under key: UInt64) {
    var fact = fact
    fact.root.key = key
    keyed.add(fact)
  }

  func noteFinished(offset: UInt64, in partition: UInt64) {
    let known = offsets[partition] ?? offset...offset
    offsets[partition] = min(known.lowerBound, offset)...max(known.upperBound, offset)
  }

  /// Moves each fact from its message to the sender's trigger, one hop in each round.
  func join(while goesOn: () -> Bool) {
    // Messages may go round in a circle. Those further down the chain stay triggers of their own.
    var rounds = design.graph.steps.count { $0.verb.output != nil } + 64
    while !pending.isEmpty {
      let (facts, senders) = (pending.sorted(), sendings.sorted())
      pending = options.sort()
      rounds -= 1
      while var fact = facts.next(), goesOn() {
        let sending = senders.seek(fact.root.key)
        if let sending, !sending.isBatch, rounds > 0 {
          move(&fact, to: sending)
        } else {
          if sending == nil { noteMissingSender(of: fact) }
          if rounds <= 0, fact.kind == .attempt { tally.oversizedCount += 1 }
          // Without an id, the deliveries may be of different messages.
          if fact.root.messageID == 0 { fact.root.certainty.insert(.guessed) }
          (fact.root.key, fact.root.isPending) = (mixed(fact.root.key, fact.root.messageID), false)
        }
        add(fact)
      }
    }
  }

  private func move(_ fact: inout Fact, to sending: Sending) {
    if fact.sender == sending.key { fact.sender = sending.sender }
    let certainty = fact.root.certainty
    fact.root = sending.root
    fact.root.certainty.formUnion(certainty)
    fact.path = mixed(sending.path, fact.path)
    fact.flags.subtract([.top, .linked])
  }

  /// A message that was sent before the recording began contradicts no promise.
  private func noteMissingSender(of fact: Fact) {
    guard fact.kind == .delivery, fact.sender == fact.root.key, let channel = fact.channel,
      fact.time > firstSends[channel.index]
    else { return }
    if fact.flags.contains(.linked) { tally.danglingLinkCount += 1 }
    tally.hasUnjoinedDeliveries[channel.index] = true
  }

  /// Calls `judge` with the facts of each trigger. Triggers with the same business key are one.
  func forEachTrigger(while goesOn: () -> Bool, _ judge: ([Fact]) -> Void) {
    let sharing = triggersSharingKeys(goesOn)
    forEachGroup(in: rooted, goesOn) { facts in
      guard let key = facts.firstKey else { return judge(facts) }
      if !facts.hasSeveralKeys {
        guard sharing.seek(facts[0].root.key) != nil else { return judge(facts) }
        for fact in facts { regroup(fact, under: key) }
        return
      }
      // The work for several orders, as in a sweep: each effect is counted for its own.
      var facts = facts
      for (position, fact) in facts.enumerated()
      where fact.businessKey != 0 && fact.flags.contains(.applied) && !fact.flags.contains(.protected) {
        regroup(fact, under: fact.businessKey)
        facts[position].flags.formSymmetricDifference([.applied, .countedApart])
      }
      judge(facts)
    }
    forEachGroup(in: keyed, goesOn, judge)
  }

  /// Few triggers share their business key, and only their facts need to be sorted again.
  private func triggersSharingKeys(_ goesOn: () -> Bool) -> SortCursor<Claim> {
    let (cursor, sharing): (_, ExternalSort<Claim>) = (claims.sorted(), options.sort())
    while goesOn(), let first = cursor.next() {
      while cursor.nextKey == first.sortKey, let claim = cursor.next() {
        guard claim != first else { continue }
        for trigger in [first.partner, claim.partner] { sharing.add(Claim(sortKey: trigger, partner: first.sortKey)) }
      }
    }
    return sharing.sorted()
  }

  private func forEachGroup(in sort: ExternalSort<Fact>, _ goesOn: () -> Bool, _ body: ([Fact]) -> Void) {
    let limit = SpanAnalysis.largestGroup
    sort.sorted().forEachGroup(limit: limit, while: goesOn, prepare: \.self) { facts in
      if facts.count > limit { tally.oversizedCount += 1 } else { body(facts) }
    }
  }
}

func partitionKey(_ partition: UInt32, of channel: ChannelID, at node: NodeID) -> UInt64 {
  UInt64(partition) << 32 | UInt64(channel.raw) << 16 | UInt64(node.raw)
}
