import LogContract
import MachineContract
public import Primitives

/// Hands out positions, and never sees an entry. It writes once an epoch, not once an append, so a crash costs it its
/// counter.
public struct Sequencer: Equatable, Sendable, Fingerprintable {
  typealias Out = Outbox<SequencedMachine>

  let group: SequencedGroup
  /// The last epoch that it began; nil with a new disk, until it knows which ones it may have served.
  public internal(set) var epoch: Int?
  /// Nil after a restart, until a later epoch begins.
  public internal(set) var next: Int?
  /// Tells the layout store's answer from one to an earlier life; 0 while none is awaited.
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

  /// The next position of an epoch, which the first request begins. Nil, with the refusal sent, where it has none.
  private mutating func counter(in asked: Int, from start: Int, for sender: MachineID, into out: inout Out) -> Int? {
    guard let served = epoch else {
      // Its old disk may have served any epoch up to the current one.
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
