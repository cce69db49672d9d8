public import Primitives

/// A durable timer, a signal, or a correlated reply.
public struct Wait: Hashable, Sendable {
  public enum Subject: Hashable, Sendable {
    case duration(SimDuration)
    /// It takes one of these; never empty. `wait: NAME` is one answer without steps.
    case signals([NamedAnswer])
  }
  /// What becomes of a signal that arrives before the wait has begun.
  public enum EarlySignal: String, CaseIterable, Sendable {
    case kept, dropped
  }
  public var subject: Subject
  public var early = EarlySignal.kept
  public var timeout: SimDuration?
  public var otherwise: [StepID]
  /// True if somebody outside the design answers.
  public var isFromOutside = false
  /// How long they take, if the file says so.
  public var takes: SimDuration?

  public init(subject: Subject, timeout: SimDuration?, otherwise: [StepID]) {
    self.subject = subject
    self.timeout = timeout
    self.otherwise = otherwise
  }

  /// Empty for a timer.
  public var answers: [NamedAnswer] { if case .signals(let answers) = subject { answers } else { [] } }
  public var signals: [NameID] { answers.map(\.name) }
  public var isTimer: Bool { answers.isEmpty }

  /// The answers, if the wait branches on them.
  public var arms: [NamedAnswer] { answers.count == 1 && answers[0].steps.isEmpty ? [] : answers }

  /// How long it can last; nil if unlimited.
  public var limit: SimDuration? {
    switch subject {
    case .duration(let length): timeout.map { min($0, length) } ?? length
    case .signals: timeout
    }
  }

  /// True where the limit ends the wait before what it is for has come.
  public var limitIsTimeout: Bool {
    switch subject {
    case .duration(let length): timeout.map { $0 < length } ?? false
    case .signals: true
    }
  }
}
