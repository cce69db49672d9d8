public import LabEngine
import Primitives
public import ProgressGraph

/// Who sent what to whom in the course of a run, and who did not run meanwhile: what a diagram with one lane for each
/// place is drawn from.
///
/// Messages among the replicas of a log are left out: they stay inside their channel.
public struct Traffic: Equatable, Sendable {
  /// In the order in which they were sent.
  public var passages: [Passage]
  /// In the order in which they began.
  public var outages: [Outage]

  public init(passages: [Passage] = [], outages: [Outage] = []) {
    self.passages = passages
    self.outages = outages
  }
}

/// A message from one place to another, from the step that sent it to the step that ended its way.
public struct Passage: Equatable, Sendable {
  public enum Content: String, CaseIterable, Sendable {
    case call
    /// The answer to a call.
    case ok, failed
    /// A record on its way into a channel.
    case record
    /// The channel has the record.
    case stored
    case delivery
    /// The consumer has done its work.
    case ack
    case signal
    /// News about a lease or a delivery; nothing that people wait for.
    case notice
  }
  public enum Fate: Equatable, Sendable {
    case underWay
    case arrived(RunStep)
    case lost(RunStep, Loss)
  }
  public enum Loss: Sendable {
    case dropped, partitioned, receiverDown
  }
  public var from: Edge.End
  public var to: Edge.End
  public var content: Content
  /// The trigger that it belongs to, `order-1`; empty where the message does not say.
  public var about = ""
  /// One more than its sender meant to send.
  public var isDuplicate = false
  public var sent: RunStep
  public var fate = Fate.underWay
  /// What to call a successful reply in a design with `is`, where `ok` would be taken for its name.
  public var answer: String?

  /// One word for what it carries.
  public var name: String { answer ?? content.rawValue }

  /// Nil while it is under way.
  public var ended: RunStep? {
    switch fate {
    case .underWay: nil
    case .arrived(let step), .lost(let step, _): step
    }
  }
}

/// A stretch of steps in which a place does not run.
public struct Outage: Equatable, Sendable {
  public var place: Edge.End
  public var from: Int
  /// The step at which it runs again; nil if it never does.
  public var to: Int?
}
