import LogContract
import MachineContract
import Primitives
import Quorums

// What producers and consumers ask.
extension KafkaBroker {
  mutating func onClient(_ message: LogMessage<Payload>, from client: MachineID, into out: inout Out) {
    switch message {
    case .append(let request, let payload): onAppend(request, payload, from: client, into: &out)
    case .read(let request, let position): onRead(request, from: position, by: client, into: &out)
    // Only clients are told these.
    case .appended, .entries, .redirected: break
    }
  }

  /// Where nothing was appended, a client is sent elsewhere, or back later; where something may have been, it hears
  /// nothing until it is committed.
  func redirect(_ request: UInt64, client: MachineID?, hint: MachineID?, into out: inout Out) {
    guard let client else { return }
    // Ahead of the disk: it tells where to ask, and promises nothing.
    out.sendAhead(.client(.redirected(request: request, hint: hint)), to: client)
  }

  // MARK: Appends

  mutating func onAppend(_ request: UInt64, _ payload: Payload, from client: MachineID?, into out: inout Out) {
    guard case .some = leadership else {
      redirect(request, client: client, hint: image.partition.leader, into: &out)
      return
    }
    let produced = KafkaProduced(producer: client, sequence: request)
    if configuration.idempotence, let offset = log.offset(of: produced) {
      leadership?.waitForCommit(KafkaPendingAppend(offset: offset, request: request, client: client))
      answerAppends(into: &out)
      return
    }
    if configuration.acks == .all, image.partition.isr.count < configuration.minISR {
      // NOT_ENOUGH_REPLICAS: before anything is appended. A client comes again; the outside asks once.
      if client == nil { out.observe(.rejected(request: request)) }
      redirect(request, client: client, hint: nil, into: &out)
      return
    }
    let offset = log.endOffset
    leadership?.waitForCommit(KafkaPendingAppend(offset: offset, request: request, client: client))
    let record = KafkaRecord(leaderEpoch: image.partition.leaderEpoch, produced: produced, payload: payload)
    write([log.chained(record)], at: offset, into: &out)
    tendLeadership(into: &out)
  }

  mutating func answerAppends(into out: inout Out) {
    let end: UInt64 =
      switch configuration.acks {
      case .all: highWatermark
      case .leader: ownEnd
      case .none: log.endOffset
      }
    // NOT_ENOUGH_REPLICAS_AFTER_APPEND: the high watermark went on without `min_isr` copies, so nothing is confirmed.
    let isEnough = configuration.commitsNeedMinISR || image.partition.isr.count >= configuration.minISR
    while let append = leadership?.takeAppend(before: end) {
      if configuration.acks != .all || isEnough { acknowledge(append, into: &out) }
    }
  }

  private func acknowledge(_ append: KafkaPendingAppend, into out: inout Out) {
    var entry: UInt64 { log[append.offset].payload.fingerprint }
    out.observe(detail: .acknowledged(request: append.request, index: append.offset + 1, entry: entry))
    guard let client = append.client else { return }
    // Ahead of the own disk: what has to be durable was waited for already.
    out.sendAhead(.client(.appended(request: append.request, index: append.offset + 1)), to: client)
  }

  // MARK: Reads

  /// A tail read that is linearizable. Every member of the maximal in-sync set has to fetch once more: whoever could
  /// have been elected meanwhile is among them, and stops fetching here when it learns that it was.
  mutating func onRead(
    _ request: UInt64, from position: UInt64, by client: MachineID?, into out: inout Out
  ) {
    guard let leadership else {
      redirect(request, client: client, hint: image.partition.leader, into: &out)
      return
    }
    let id = KafkaReadID(client: client, request: request)
    guard !leadership.reads.contains(where: { $0.id == id }) else { return }
    var awaited = leadership.maximalISR
    awaited.remove(self.position)
    self.leadership?.reads.append(KafkaPendingRead(id: id, position: position, awaited: awaited))
    tendLeadership(into: &out)
  }

  /// What confirms a read also confirms those that were asked for before it.
  mutating func noteConfirmation(of read: KafkaReadID, by position: Int) {
    guard let reads = leadership?.reads, let last = reads.firstIndex(where: { $0.id == read }) else { return }
    for index in 0...last { leadership?.reads[index].awaited.remove(position) }
  }

  mutating func answerReads(into out: inout Out) {
    guard leadership?.reads.isEmpty == false, let leadership, tailIsKnown(leadership) else { return }
    // Whoever the controller took out of the set, in this epoch, cannot have been elected before.
    let done = leadership.reads.prefix { $0.awaited.intersection(leadership.maximalISR).isEmpty }
    self.leadership?.reads.removeFirst(done.count)
    for read in done { answer(read, into: &out) }
  }

  /// Below `min_isr` somebody outside the set may be elected; and before the high watermark has reached the start of
  /// the epoch, what the predecessor committed is not known to be.
  private func tailIsKnown(_ leadership: KafkaLeadership) -> Bool {
    if configuration.usesELR, image.partition.isr.count < configuration.minISR { return false }
    return !configuration.lesoCheck || highWatermark >= leadership.epochStart
  }

  private func answer(_ read: KafkaPendingRead, into out: inout Out) {
    out.observe(.readAnswered(request: read.id.request, tail: highWatermark))
    guard let client = read.id.client else { return }
    let payloads = log.payloads(from: max(read.position, 1) - 1, to: highWatermark)
    let entries = LogMessage.entries(request: read.id.request, from: read.position, payloads)
    // Ahead of the own disk: everything committed is on every replica that could lead instead.
    out.sendAhead(.client(entries), to: client)
  }
}
