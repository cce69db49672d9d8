import LogContract
import MachineContract
import Primitives

// Loglets over the log of another protocol: the same contract, kept by appending and reading.
extension AppServer {
  private mutating func sendHead(into out: inout Out) {
    guard let message = shared.message else { return }
    // Ahead of the disk: an app server has none for this.
    out.sendAhead(.shared(message), to: shared.replica(among: group.replicaFronts))
  }

  mutating func append(_ entry: VirtualLogEntry?, toShared loglet: LogletID, into out: inout Out) {
    if shared.append(LogletRecord(loglet: loglet, entry: entry)) { sendHead(into: &out) }
  }

  /// - Returns: the number of a read that begins now.
  mutating func readShared(into out: inout Out) -> UInt64 {
    let read = shared.read()
    if read.isHead { sendHead(into: &out) }
    return read.number
  }

  mutating func repeatShared(into out: inout Out) {
    guard shared.message != nil else { return }
    shared.turnToNext(among: group.replicaFronts)
    sendHead(into: &out)
  }

  mutating func onShared(
    _ message: LogMessage<LogletRecord>, from replica: MachineID, into out: inout Out
  ) {
    if case .redirected(_, let hint) = message {
      guard replica == shared.replica(among: group.replicaFronts), let hint, hint != replica,
        let position = group.replicaFronts.firstIndex(of: hint)
      else { return }
      shared.turn(to: position)
      return sendHead(into: &out)
    }
    guard let read = shared.take(message) else { return }
    sendHead(into: &out)
    if read > 0 { onSharedRead(read, into: &out) }
  }

  // MARK: What a read shows

  private mutating func onSharedRead(_ number: UInt64, into out: inout Out) {
    settleShared(into: &out)
    let loglet = chain.last
    if loglet.home == .sharedLog {
      finishSharedTailCheck(number, of: loglet, into: &out)
      proceedShared(number, into: &out)
    }
    learnFurther(into: &out)
  }

  /// What stands before the seal is acknowledged at its place. What was appended and does not stand there was late.
  private mutating func settleShared(into out: inout Out) {
    for append in appends {
      guard let loglet = append.loglet, let contents = shared[loglet] else { continue }
      if let position = contents.entries.firstIndex(where: { $0.request == append.entry.request }) {
        onAppended(append.entry.request, at: UInt64(position), of: loglet, into: &out)
      } else if contents.isSealed {
        onRefused(append.entry.request, by: loglet, into: &out)
      }
    }
  }

  private mutating func finishSharedTailCheck(_ number: UInt64, of loglet: Loglet, into out: inout Out) {
    guard let check = tailCheck, check.round <= number else { return }
    let contents = shared[loglet.id]
    if contents?.isSealed == true, !group.configuration.trustLogletSealedTail { return onSealedTail(into: &out) }
    tailCheck = nil
    useTail(loglet.start + UInt64(contents?.entries.count ?? 0), into: &out)
    startTailCheck(into: &out)
  }

  private mutating func proceedShared(_ number: UInt64, into out: inout Out) {
    guard let change, chain.last.home == .sharedLog else { return }
    let contents = shared[chain.last.id]
    let tail = UInt64(contents?.entries.count ?? 0)
    switch change.step {
    case .sealing(let found):
      if contents?.isSealed == true { conclude(found ?? tail, at: nil, into: &out) }
    case .tails:
      guard change.round <= number else { return }
      if group.configuration.sealFirst { enter(.sealing(tail: tail), into: &out) } else {
        conclude(tail, at: nil, into: &out)
      }
    case .fetching, .repairing, .installing: break
    }
  }

  /// A step that is entered: the seal is appended, or the end is read.
  mutating func askShared(for step: Reconfiguration.Step, into out: inout Out) {
    switch step {
    case .sealing:
      if shared[chain.last.id]?.isSealed == true {
        proceedShared(0, into: &out)
      } else {
        append(nil, toShared: chain.last.id, into: &out)
      }
    case .tails:
      let read = readShared(into: &out)
      change?.round = read
    case .fetching, .repairing, .installing: break
    }
  }

  // MARK: Learning

  /// Applies what was read, and reads on where that is not enough.
  mutating func learnShared(_ segment: VirtualLogSegment, into out: inout Out) {
    let before = learner.end
    let contents = shared[segment.loglet.id]
    let end = segment.stop ?? .max
    for entry in contents?.entries.dropFirst(Int(learner.end - segment.start)) ?? [] where learner.end < end {
      learner.apply(entry)
      out.observe(detail: .read(index: learner.end, entry: entry.payload.fingerprint))
    }
    if learner.end > before {
      settleAppends(into: &out)
      learnFurther(into: &out)
      editChain(into: &out)
    } else if shared.waiting.isEmpty {
      _ = readShared(into: &out)
    }
  }
}
