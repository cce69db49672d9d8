public import LogContract
import MachineContract
public import Primitives
import Text

/// Describes one protocol in its own terms (Sources/Logs/README.md#narrators).
///
/// It reads machines from outside, so no run and no search pays for it.
protocol LogNarrator {
  associatedtype M: Machine

  var names: LogNames { get }

  func part(of machine: M) -> LogPart
  func state(of machine: M) -> ReplicaState
  func label(of message: M.Message) -> MessageLabel
  /// The name of a timer that detects a failure, such as `election timeout`; nil for any other.
  func timeout(_ timer: M.Timer, of machine: M) -> String?
  /// Empty for a routine step.
  func events(in step: ReplicaStep<M>) -> [LogEvent]

  static func message(fromClient message: LogMessage<Payload>) -> M.Message
}

/// What one run calls the machines and the entries of a log.
public struct LogNames: Sendable {
  public let machine: @Sendable (MachineID) -> String
  public let entry: @Sendable (Payload) -> String

  public init(machine: @escaping @Sendable (MachineID) -> String, entry: @escaping @Sendable (Payload) -> String) {
    (self.machine, self.entry) = (machine, entry)
  }
}

/// One input to one machine, with all that it leads to.
struct ReplicaStep<M: Machine> {
  let id: MachineID
  let input: Input<M>
  let before: M
  let after: M
  /// Of a restart: the machine as it was when it crashed. `before` is what it has read from its disk.
  let crashed: M?
  private(set) var sent: [(message: M.Message, to: MachineID)] = []
  private(set) var observed: [LogObservation] = []

  /// Machines are deterministic, so the step is repeated on a copy.
  init(_ input: Input<M>, to machine: M, at id: MachineID, crashed: M?) {
    var copy = machine
    var outbox = Outbox<M>()
    copy.step(input, into: &outbox)
    (self.id, self.input, before, after, self.crashed) = (id, input, machine, copy, crashed)
    for output in outbox.outputs {
      if case .send(let message, let receiver) = output { sent.append((message, receiver)) }
      if case .sendAhead(let message, let receiver) = output { sent.append((message, receiver)) }
      if case .observe(.log(let observation)) = output { observed.append(observation) }
    }
  }

  func event(_ kind: LogEvent.Kind, _ sentence: String, isUnsafe: Bool = false) -> LogEvent {
    LogEvent(kind, at: id, sentence, isUnsafe: isUnsafe)
  }
}

extension LogNarrator {
  func name(_ machine: MachineID) -> String { names.machine(machine) }

  /// `S1 and S3`.
  func list(_ machines: some Sequence<MachineID>) -> String { enumerated(machines.map(name)) }

  /// `[a]`, `[a, b, 2 more]`. Without the brackets, the entry `a` would read as an article.
  func list(entries: some Sequence<Payload>) -> String { bracketed(entries.map(names.entry)) }

  func bracketed(_ words: [String]) -> String {
    let shown = words.count > 3 ? words.prefix(2) + ["\(words.count - 2) more"] : words
    return "[\(shown.joined(separator: ", "))]"
  }

  func label(ofClient message: LogMessage<Payload>) -> MessageLabel {
    switch message {
    case .append(_, let payload): MessageLabel(.data, "append \(list(entries: [payload]))")
    case .appended: MessageLabel(.data, "acknowledged")
    case .read: MessageLabel(.data, "read")
    case .entries(_, _, let payloads): MessageLabel(.data, counted(payloads.count, "entry", "entries"))
    case .redirected(_, let hint): MessageLabel(.control, hint.map { "ask \(name($0))" } ?? "not the leader")
    }
  }
}
