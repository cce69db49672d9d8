import LogContract
import MachineContract
import Primitives
import SequencedLog
import Text

/// Positions are counted from 1, as clients and the picture count them; the machines count from 0.
struct SequencedLogNarrator: LogNarrator {
  typealias M = SequencedMachine
  typealias Step = ReplicaStep<M>

  let names: LogNames

  static func message(fromClient message: LogMessage<Payload>) -> M.Message { .client(message) }

  func part(of machine: M) -> LogPart {
    switch machine {
    case .storage: .stores
    case .sequencer: .orders
    case .appServer: .uses
    case .layoutStore: .keepsMetadata
    }
  }

  func state(of machine: M) -> ReplicaState {
    switch machine {
    case .storage(let server):
      let (epoch, tail) = (server.disk.epoch, server.disk.log.tail)
      guard epoch > 0 else { return ReplicaState("storage", ["new disk"]) }
      return ReplicaState("storage", ["epoch \(epoch)", tail == 0 ? "empty" : "up to \(tail)"], epoch: UInt64(epoch))
    case .sequencer(let sequencer):
      guard let epoch = sequencer.epoch else { return ReplicaState("sequencer", ["new disk"]) }
      guard epoch > 0 else { return ReplicaState("sequencer", ["standby"]) }
      return ReplicaState(
        "sequencer", ["epoch \(epoch)", sequencer.next.map { "next \($0 + 1)" } ?? "lost its counter"],
        epoch: UInt64(epoch), isOrderer: sequencer.next != nil)
    case .appServer(let server):
      let writing = server.appends.first.map { $0.position.map { "writes at \($0 + 1)" } ?? "needs a position" }
      let reading = server.reads.first.map { $0.tail == nil ? "needs the tail" : "reads at \($0.next + 1)" }
      let doing = [server.isReconfiguring ? "reconfiguring" : nil, writing, reading].compactMap { $0 }
      return ReplicaState(
        "app server", ["epoch \(server.layout.epoch)"] + doing.prefix(2), epoch: UInt64(server.layout.epoch))
    case .layoutStore(let store):
      let layout = store.layout
      let details = ["epoch \(layout.epoch)", "starts at \(layout.start + 1)", counted(layout.members.count, "member")]
      return ReplicaState("layout store", details, epoch: UInt64(layout.epoch))
    }
  }

  func timeout(_ timer: SequencedTimer, of machine: M) -> String? {
    switch timer {
    case .hole: "hole timeout"
    case .silence(let other): "timeout for \(name(other))"
    case .retry: nil
    }
  }

  func label(of message: M.Message) -> MessageLabel {
    switch message {
    case .client(let message): label(ofClient: message)
    case .next: MessageLabel(.data, "get a position")
    case .position(_, _, let position): MessageLabel(.data, "position \(position + 1)")
    case .askTail: MessageLabel(.data, "get the tail")
    case .tail(_, _, let tail): MessageLabel(.data, "tail is \(tail)")
    case .over(let epoch): MessageLabel(.control, "now serves epoch \(epoch)")
    case .idle: MessageLabel(.control, "counter lost")
    case .request(let epoch, _, let request): label(of: request, in: epoch)
    case .answer(_, let answer): label(of: answer)
    case .copy(_, _, let cells): MessageLabel(.data, "copy \(words(for: cells))")
    case .getLayout: MessageLabel(.control, "get the layout")
    case .putLayout(let layout): MessageLabel(.control, "install epoch \(layout.epoch)")
    case .layout(_, let layout): MessageLabel(.control, "layout of epoch \(layout.epoch)")
    case .join: MessageLabel(.control, "ask to join")
    }
  }

  private func label(of request: StorageRequest, in epoch: Int) -> MessageLabel {
    switch request {
    case .write(let position, _, let content): MessageLabel(.data, "write \(words(for: content)) at \(position + 1)")
    case .promise(let position, let rank): MessageLabel(.control, "promise round \(rank.round) at \(position + 1)")
    case .read(let position): MessageLabel(.data, "read from \(position + 1)")
    case .seal: MessageLabel(.control, "seal epoch \(epoch - 1)")
    case .fetch: MessageLabel(.data, "fetch the log")
    case .trim(let end): MessageLabel(.control, "trim up to \(end)")
    }
  }

  private func label(of answer: StorageAnswer) -> MessageLabel {
    switch answer {
    case .written(let position, _, _): MessageLabel(.data, "written at \(position + 1)")
    case .holds(let position, let cell):
      MessageLabel(.data, "has \(cell.content.map(words) ?? "nothing") at \(position + 1)")
    case .cells(_, let cells): MessageLabel(.data, "entries \(words(for: cells))")
    case .sealedAt(let tail): MessageLabel(.control, tail == 0 ? "sealed, empty" : "sealed, has up to \(tail)")
    case .fetched(let cells): MessageLabel(.data, "log \(words(for: cells))")
    case .copied: MessageLabel(.data, "copied")
    case .trimmed(let end): MessageLabel(.data, "trimmed up to \(end)")
    case .sealed(let epoch): MessageLabel(.control, "refused: now epoch \(epoch)")
    case .otherDisk: MessageLabel(.control, "disk was replaced")
    }
  }

  func events(in step: Step) -> [LogEvent] {
    switch (step.before, step.after) {
    case (.storage(let before), .storage(let after)): storageEvents(in: step, before.disk, after.disk)
    case (.sequencer(let before), .sequencer(let after)): sequencerEvents(in: step, before, after)
    case (.appServer(let before), .appServer(let after)): appServerEvents(in: step, before, after)
    case (.layoutStore(let before), .layoutStore(let after)): layoutEvents(in: step, before.layout, after)
    case (.storage, _), (.sequencer, _), (.appServer, _), (.layoutStore, _): []
    }
  }

  // MARK: The sequencer

  private func sequencerEvents(in step: Step, _ before: Sequencer, _ after: Sequencer) -> [LogEvent] {
    let own = name(step.id)
    if case .sequencer(let old)? = step.crashed {
      if before.epoch == nil, after.epoch == 0 {
        let sentence = "\(own) starts on a new disk, without asking which epochs it has served."
        return [step.event(.leadership, sentence, isUnsafe: true)]
      }
      guard old.next != nil else { return [] }
      return [step.event(.leadership, "\(own) has lost its counter of positions, which was only in memory.")]
    }
    guard case .message(_, let sender) = step.input, let reply = step.sent.last?.message else { return [] }
    if case .over(let epoch) = reply {
      return [step.event(.fence, "\(own) refuses \(name(sender)), because it already serves epoch \(epoch).")]
    }
    guard let epoch = after.epoch, let next = after.next else { return [] }
    let granted: Int? = if case .position(_, _, let position) = reply { position } else { nil }
    let (first, isNew) = ((granted ?? next) + 1, before.epoch != epoch)
    var events: [LogEvent] = []
    if isNew {
      events.append(step.event(.leadership, "\(own) starts epoch \(epoch) at position \(first), as the layout says."))
    } else if before.next == nil {
      let sentence = "\(own) counts from position \(first) again, without a new epoch."
      events.append(step.event(.leadership, sentence, isUnsafe: true))
    }
    guard granted != nil else { return events }
    let sentence = "\(own) gives position \(first) of epoch \(epoch) to \(name(sender)), which must write it."
    return events + [step.event(.append, sentence)]
  }

  // MARK: The layout store

  private func layoutEvents(in step: Step, _ old: Layout, _ store: LayoutStore) -> [LogEvent] {
    guard case .message(.putLayout(let new), let sender) = step.input, new != old else { return [] }
    let (own, group) = (name(step.id), store.group)
    guard store.layout == new else {
      return [step.event(.fence, "\(own) rejects the layout of \(name(sender)), because another came first.")]
    }
    let members = enumerated(new.members.map { name(group.machine($0.server)) }, limit: 3)
    let action = "\(own) installs epoch \(new.epoch)"
    let layout = "\(name(group.sequencer(of: new.epoch))) orders from position \(new.start + 1) on \(members)"
    let mistakes = omissions(of: new, after: old, group.rules).map {
      step.event(.membership, "\(action), \($0).", isUnsafe: true)
    }
    return [step.event(.membership, "\(action): \(layout).")] + mistakes
  }

  private func omissions(of new: Layout, after old: Layout, _ rules: SequencedConfiguration) -> [String] {
    func value(of knob: String) -> String? { SequencedConfiguration.knobs.first { $0.name == knob }?.value(in: rules) }
    var found: [String] = []
    if new.epoch != old.epoch + 1 { found.append("although that overwrites another layout") }
    if value(of: "next_epoch_start") == "zero" { found.append("without skipping the positions that are written") }
    if rules.isChain, value(of: "members") == "old" { found.append("without dropping members that missed the seal") }
    if value(of: "member_order") == "new_first", let head = new.members.first, !old.members.contains(head) {
      found.append("with a joining server ahead of those that may hold more")
    }
    if !rules.isChain, let quorum = value(of: "seal_quorum").flatMap({ Int($0) }), max(1, quorum) < rules.majority {
      found.append("without waiting for the seal of a majority")
    }
    return found
  }

  // MARK: Words

  func words(for content: Content) -> String { content.payload.map { list(entries: [$0]) } ?? "junk" }

  func words(for contents: [Content?]) -> String {
    bracketed(contents.map { $0.map { $0.payload.map(names.entry) ?? "junk" } ?? "hole" })
  }

  private func words(for range: CellRange) -> String { words(for: range.cells.map(\.content)) }
}
