import LogContract
import MachineContract
public import Primitives

/// Grants log positions, and never sees an entry. It writes to disk once per epoch, not per append, so a crash loses
/// its counter.
public struct Sequencer: Equatable, Sendable, Fingerprintable {
  typealias Out = Outbox<SequencedMachine>

  let group: SequencedGroup
  /// The last epoch that this sequencer began to serve; nil after a disk loss, until it has learned the current epoch.
  public internal(set) var epoch: Int?
  /// The next position to grant; nil after a restart, until a later epoch begins.
  public internal(set) var next: Int?
  /// The id of the pending query to the layout store, used to ignore replies from before a restart; 0 if none.
  var life: UInt64 = 0

  mutating func step(_ input: Input<SequencedMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation):
      guard epoch == nil else { return }
      if group.rules.freshIdentityOnWipe { life = UInt64(incarnation) } else { epoch = 0 }
    case .message(.next(let request, let epoch, let start), let sender):
      guard let position = counter(in: epoch, from: start, for: sender, into: &out) else { return }
      next = position + 1
      out.send(.position(request, epoch: epoch, position), to: sender)
    case .message(.askTail(let request, let epoch, let start), let sender):
      guard let tail = counter(in: epoch, from: start, for: sender, into: &out) else { return }
      out.send(.tail(request, epoch: epoch, tail), to: sender)
    case .message(.layout(let request, let layout), _):
      guard epoch == nil, request == inquiry else { return }
      (epoch, life) = (layout.epoch, 0)
      out.persist(.epoch(layout.epoch))
    case .message, .timer, .persisted, .chosen, .invoke: break
    }
  }

  private var inquiry: ClientRequest { ClientRequest(life, of: nil) }

  /// The next free log position in an epoch, which begins on its first request; nil if this sequencer cannot serve it.
  private mutating func counter(in asked: Int, from start: Int, for sender: MachineID, into out: inout Out) -> Int? {
    guard let served = epoch else {
      // This sequencer lost its disk and may have served any epoch so far, so ask the layout store for the current one.
      out.send(.getLayout(inquiry), to: group.layoutStore)
      return nil
    }
    guard asked >= served else {
      out.send(.over(epoch: served), to: sender)
      return nil
    }
    if asked > served {
      (epoch, next) = (asked, start)
      out.persist(.epoch(asked))
      out.observe(.becameLeader(epoch: UInt64(asked)))
    }
    if next == nil, group.rules.sequencerRestart == .resumes { next = start }
    if next == nil { out.send(.idle(epoch: served), to: sender) }
    return next
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: epoch ?? -1, next ?? -1, Int(life))
  }
}
