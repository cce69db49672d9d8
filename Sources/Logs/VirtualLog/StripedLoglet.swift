import MachineContract
public import Primitives

/// Which NativeLoglet of a striped loglet: position `p` of the whole is position `p / count` of stripe `p % count`.
public struct Stripe: Hashable, Sendable, Fingerprintable {
  public let number: UInt8
  public let count: UInt8

  init(_ number: Int, of count: Int) { (self.number, self.count) = (UInt8(number), UInt8(count)) }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(number))
    fingerprinter.feed(UInt64(count))
  }
}

extension LogletID {
  /// Where a position of this loglet stands in the loglet as a whole; the same where that is not striped.
  public func offset(of position: UInt64) -> UInt64 {
    stripe.map { position * UInt64($0.count) + UInt64($0.number) } ?? position
  }

  /// How many positions of this loglet lie below a position of the whole.
  public func positions(below offset: UInt64) -> UInt64 {
    guard let stripe, offset < .max else { return offset }
    return (offset + UInt64(stripe.count - 1 - stripe.number)) / UInt64(stripe.count)
  }
}

extension Loglet {
  /// Of how many NativeLoglets it is made: one, itself, unless it is striped.
  public var stripeCount: Int { home == .striped ? stripes.count : 1 }

  /// One of them. All are on the same LogServers.
  public func stripe(_ number: Int) -> Loglet {
    guard home == .striped else { return self }
    let id = LogletID(version: id.version, creator: id.creator, stripe: Stripe(number, of: stripes.count))
    return Loglet(id: id, start: start, servers: servers, sequencer: stripes[number], disks: disks)
  }

  /// Which of them holds a position, and where there.
  public func place(of position: UInt64) -> (stripe: Int, position: UInt64) {
    let count = UInt64(stripeCount)
    return (Int(position % count), position / count)
  }

  /// The first position that one of them does not hold: what lies beyond is not in the log, whoever stores it.
  ///
  /// - Parameter tails: behind the last position of each of them.
  public func end(ofStripes tails: [UInt64]) -> UInt64 {
    let count = UInt64(tails.count)
    return tails.enumerated().map { $1 * count + UInt64($0) }.min() ?? 0
  }
}

/// Who deals the appends of a striped loglet out to its stripes, in turn, and tells their clients.
///
/// A stripe commits a position while one before it, in another stripe, may never be. So an append is acknowledged once
/// no stripe ends below it. Positions are the stripes' own, and whoever looks for the end asks them: the dealer is soft
/// state that keeps the stripes level, and nothing but progress rests on it.
struct Dealer: Equatable, Sendable, Fingerprintable {
  /// An append whose client was not told.
  struct Dealt: Equatable, Sendable, Fingerprintable {
    let entry: VirtualLogEntry
    /// The app server that asked.
    let asker: MachineID
    /// In the loglet as a whole, once its stripe has committed it.
    var position: UInt64?

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(entry)
      fingerprinter.feed(asker)
      fingerprinter.feed(position)
    }
  }

  let loglet: Loglet
  var outstanding: [Dealt] = []
  /// By stripe: behind the last position that it is known to have committed.
  var tails: [UInt64]
  /// Whose turn each append was, for repeats.
  private var turns: [AppendID: Int] = [:]
  /// The fingerprint of all appends in the order of their turns, which stands for `turns`.
  private var history: UInt64 = 0

  init(_ loglet: Loglet) {
    self.loglet = loglet
    tails = Array(repeating: 0, count: loglet.stripeCount)
  }

  var end: UInt64 { loglet.end(ofStripes: tails) }

  /// The stripe that an append went to, or goes to now.
  func stripe(of request: AppendID) -> Loglet? { turns[request].map { loglet.stripe($0 % loglet.stripeCount) } }

  mutating func deal(_ request: AppendID) {
    turns[request] = turns.count
    var fingerprinter = Fingerprinter(seed: history)
    fingerprinter.feed(request)
    history = fingerprinter.value
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(loglet)
    fingerprinter.feed(outstanding)
    fingerprinter.feed(tails)
    fingerprinter.feed(history)
  }
}

extension LogServer {
  mutating func deal(
    _ entry: VirtualLogEntry, of loglet: Loglet, for asker: MachineID, into out: inout Out
  ) {
    let known = dealers.firstIndex { $0.loglet.id == loglet.id }
    guard let dealer = known ?? beginDealing(loglet, into: &out) else {
      return answer(.refused(loglet.id, entry.request), to: asker, into: &out)
    }
    let isRepeat = dealers[dealer].stripe(of: entry.request) != nil
    if !isRepeat { dealers[dealer].deal(entry.request) }
    if !dealers[dealer].outstanding.contains(where: { $0.entry.request == entry.request }) {
      dealers[dealer].outstanding.append(.init(entry: entry, asker: asker))
    }
    // Who asks again may wait for an append of somebody who does not, so whatever may be lost is sent again.
    for dealt in dealers[dealer].outstanding
    where dealt.position == nil && (isRepeat || dealt.entry.request == entry.request) {
      if let stripe = dealers[dealer].stripe(of: dealt.entry.request) { pass(dealt.entry, to: stripe, into: &out) }
    }
  }

  private mutating func pass(_ entry: VirtualLogEntry, to stripe: Loglet, into out: inout Out) {
    if stripe.sequencer == id { return onAppend(entry, to: stripe, for: id, into: &out) }
    // Ahead of the disk: a request.
    out.sendAhead(.append(stripe, entry), to: stripe.sequencer)
  }

  /// As for a sequencer, an earlier life has left a trace. Where it has not, the stripes may not be level: then
  /// somebody waits in vain, and replaces the loglet.
  private mutating func beginDealing(_ loglet: Loglet, into out: inout Out) -> Int? {
    guard loglet.sequencer == id, let own = group.position(of: id), memory.disk == loglet.disks[own] else { return nil }
    for stripe in 0..<loglet.stripeCount {
      guard let copy = memory[loglet.stripe(stripe).id] else { continue }
      guard !copy.isSealed, copy.isEmpty || group.configuration.sequencerReincarnation == .reset else { return nil }
    }
    dealers.append(Dealer(loglet))
    out.observe(.becameLeader(epoch: loglet.id.version))
    return dealers.count - 1
  }

  /// A stripe commits in order, so it tells of everything before that too.
  mutating func onDealt(_ request: AppendID, at position: UInt64, of stripe: LogletID, into out: inout Out) {
    guard let number = stripe.stripe?.number, let index = dealers.firstIndex(where: { $0.loglet.id == stripe.whole })
    else { return }
    var dealer = dealers[index]
    dealer.tails[Int(number)] = max(dealer.tails[Int(number)], position + 1)
    if let dealt = dealer.outstanding.firstIndex(where: { $0.entry.request == request }) {
      dealer.outstanding[dealt].position = stripe.offset(of: position)
    }
    let end = dealer.end
    let isDone = { (dealt: Dealer.Dealt) in dealt.position.map { $0 < end } ?? false }
    let done = dealer.outstanding.filter(isDone).sorted { ($0.position ?? 0) < ($1.position ?? 0) }
    dealer.outstanding.removeAll(where: isDone)
    dealers[index] = dealer
    for dealt in done { announce(dealt, of: dealer.loglet, into: &out) }
  }

  private mutating func announce(_ dealt: Dealer.Dealt, of loglet: Loglet, into out: inout Out) {
    guard let position = dealt.position else { return }
    let index = loglet.start + position + 1
    out.observe(detail: .committed(index: index, epoch: loglet.id.version, entry: dealt.entry.payload.fingerprint))
    answer(.appended(loglet.id, dealt.entry.request, position: position), to: dealt.asker, into: &out)
  }

  /// One stripe takes nothing more, and what the others take can never be in the log.
  mutating func onStripeRefused(_ stripe: LogletID, into out: inout Out) {
    guard let index = dealers.firstIndex(where: { $0.loglet.id == stripe.whole }) else { return }
    let closed = dealers.remove(at: index)
    for dealt in closed.outstanding {
      answer(.refused(closed.loglet.id, dealt.entry.request), to: dealt.asker, into: &out)
    }
  }
}
