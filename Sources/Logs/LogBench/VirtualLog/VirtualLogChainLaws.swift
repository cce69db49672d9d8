import ClusterModel
import LogViews
import Quorums
import VirtualLog

// The laws of the chain and of its segments, judged from the state.
extension VirtualLogLaws {
  // MARK: The chain

  /// D-I1 and S-2, where the MetaStore's chain is another than before.
  mutating func judgeChain(_ view: VirtualLogView) -> [LawViolation] {
    let (old, new) = (chain, view.chain)
    guard new != old else { return [] }
    chain = new
    var broken: [LawViolation] = []
    func malformed(_ what: String) {
      broken.append(LawViolation("D-I1", "ChainWellFormed", "chain \(new.version) \(what)"))
    }
    if new.version != old.version + 1 { malformed("follows chain \(old.version)") }
    for (segment, next) in zip(new.segments, new.segments.dropFirst()) where segment.stop != next.start {
      malformed("has a gap before \(group.name(of: next.loglet.id))")
    }
    if new.segments.last?.stop != nil { malformed("has nowhere to append to") }
    for segment in new.segments {
      guard let before = old.segment(of: segment.loglet.id), before.stop != nil else { continue }
      if before.stop != segment.stop { malformed("moves the end of \(group.name(of: segment.loglet.id))") }
    }
    let isConditional = Self.follows(new, old)
    if !isConditional { malformed("was not made from chain \(old.version)") }
    if new.last.id != old.last.id,
      let change = SteadyOn.changed(
        from: group.name(of: old.last.id), isConditional: isConditional, isSealed: view.isSealed(old.last))
    {
      broken.append(change)
    }
    return broken
  }

  /// Whether a chain holds what another did: the same segments, with the last closed and one added, or closed ones
  /// moved elsewhere or left out from the front.
  private static func follows(_ new: VirtualLogChain, _ old: VirtualLogChain) -> Bool {
    let isExtended = new.last.id != old.last.id
    let kept = isExtended ? Array(new.segments.dropLast()) : new.segments
    guard let last = kept.last, last.loglet == old.last else { return false }
    let tail = old.segments.suffix(kept.count)
    return tail.count == kept.count
      && zip(tail, kept).allSatisfy { $0.start == $1.start && ($0.stop == nil || $0.stop == $1.stop) }
  }

  // MARK: Segments

  /// D-I2, D-I3, D-I5, D-I10 and D-I11, of the newest chain.
  func judgeSegments(_ view: VirtualLogView) -> [LawViolation] {
    var broken: [LawViolation] = []
    var open = 0
    for segment in chain.segments {
      let isSealed = view.isSealed(segment.loglet)
      if !isSealed { open += 1 }
      guard let stop = segment.stop else { continue }
      let name = group.name(of: segment.loglet.id)
      if !isSealed {
        broken.append(LawViolation("D-I2", "SealedBeforeClosed", "\(name) has a stop and no seal on a majority"))
      }
      if let ack = acks.first(where: { $0.loglet == segment.loglet.id && $0.position + segment.start >= stop }) {
        let message =
          "\(name) acknowledged its entry \(ack.position + 1), but the chain keeps only \(stop - segment.start)"
        broken.append(LawViolation("D-I3", "StopCoversAcked", message))
      }
      broken += unreadable(segment, stop, view)
    }
    if open > 1 {
      let message = "\(open) segments of chain \(chain.version) are not sealed"
      broken.append(LawViolation("D-I10", "OneOpenSegment", message))
    }
    return broken + forgottenSeals(view)
  }

  /// Every position below a stop outlives as many further losses as are left of those that are survived.
  private func unreadable(_ segment: VirtualLogSegment, _ stop: UInt64, _ view: VirtualLogView) -> [LawViolation] {
    guard stop > segment.start else { return [] }
    let survived = group.configuration.logServers - group.configuration.majority
    let (needed, lost) =
      switch segment.loglet.home {
      case .logServers, .striped: (survived + 1, view.lostDisks(of: segment.loglet))
      case .sharedLog: (survived + 1, 0)
      case .backupStore: (1, 0)
      }
    let name = group.name(of: segment.loglet.id)
    for position in 0..<(stop - segment.start) where !view.isTrimmed(segment.loglet, at: position) {
      let holders = view.entries(of: segment.loglet, at: position).count
      guard holders + lost < needed || holders == 0 else { continue }
      let message = "position \(position) of \(name) has \(holders) copies"
      return [LawViolation("D-I11", "ReadableAfterLosses", message)]
    }
    return []
  }

  /// D-I5: a seal that was announced is there for as long as its disk is.
  private func forgottenSeals(_ view: VirtualLogView) -> [LawViolation] {
    for seal in seals {
      guard let server = group.position(of: seal.server) else { continue }
      let known = view.known(server)
      let loglets = chain.segments.map(\.loglet).filter { loglet in
        loglet.id.version == seal.version && loglet.home == (seal.stripe == nil ? .logServers : .striped)
      }.map { loglet in seal.stripe.map { loglet.stripe(Int($0.number)) } ?? loglet }
      for loglet in loglets where !view.isLost(loglet, at: server) && known[loglet.id]?.isSealed != true {
        let message = "\(group.name(of: seal.server)) forgot that it had sealed \(group.name(of: loglet.id))"
        return [LawViolation("D-I5", "SealMonotone", message)]
      }
    }
    return []
  }

  // MARK: What is remembered of the state

  /// A client that asks the MetaStore to close a loglet has found its end.
  mutating func noteSealedTails(_ view: VirtualLogView) {
    for server in group.appServers where view.cluster[server].status == .up {
      guard case .installing(let next) = view.cluster[server].machine.appServer?.change?.step else { continue }
      for segment in next.segments {
        guard let stop = segment.stop else { continue }
        note(stop - segment.start, of: segment.loglet.id)
      }
    }
    for segment in chain.segments {
      if let stop = segment.stop { note(stop - segment.start, of: segment.loglet.id) }
    }
  }

  mutating func noteCommittedTail(_ view: VirtualLogView) {
    let last = chain.last
    let isSealing = (0..<last.stripeCount).contains { stripe in
      view.durableCopies(of: last.stripe(stripe)).count(where: \.isSealed) >= group.configuration.majority
    }
    let before = committed.loglet == last.id ? committed.value : nil
    guard !isSealing || before == nil else { return }
    // What a majority once held stays committed if one of them loses its disk.
    let told = acks.filter { $0.loglet == last.id }.map { $0.position + 1 }.max() ?? 0
    let tail = last.home == .sharedLog ? told : view.committedTail(of: last)
    committed = Mark(loglet: last.id, value: max(before ?? 0, tail))
  }

  private mutating func note(_ tail: UInt64, of loglet: LogletID) {
    if let index = sealedTails.firstIndex(where: { $0.loglet == loglet }) {
      if tail < sealedTails[index].value { sealedTails[index] = Mark(loglet: loglet, value: tail) }
    } else {
      sealedTails.append(Mark(loglet: loglet, value: tail))
    }
  }

  /// The segments of the chain, for S-1, each stripe as one. A seal counts once it is on disks, a majority of them.
  func segments(_ view: VirtualLogView) -> [SteadyOn.Segment] {
    var segments: [SteadyOn.Segment] = []
    for segment in chain.segments {
      switch segment.loglet.home {
      case .logServers, .striped: break
      case .sharedLog, .backupStore: continue
      }
      for stripe in 0..<segment.loglet.stripeCount {
        let native = segment.loglet.stripe(stripe)
        let sealed = view.durableCopies(of: native).filter(\.isSealed)
        let isSealed = sealed.count >= group.configuration.majority
        let mode: SteadyOn.Mode = segment.stop != nil ? .closed : isSealed ? .sealing : .ordering
        // Where a segment was closed unsealed, nothing that it acknowledges later was ordered in time but what counts.
        let stop = segment.stop.map { native.id.positions(below: $0 - segment.start) } ?? 0
        let end = isSealed ? sealed.map(\.tail).max() ?? 0 : stop
        segments.append(SteadyOn.Segment(id: SteadyOn.id(native.id), mode: mode, heldEnd: end))
      }
    }
    return segments
  }
}
