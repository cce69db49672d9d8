import GraphFile
import Primitives
public import ProgressGraph

/// What a person does to a run at the step that is looked at: all that makes a branch another run than the one it left.
///
/// What a person points at is named in the engine's own notation, as in run files, which means something only at that
/// step; the text beside it is for people.
public enum Intervention: Equatable, Sendable {
  /// Breaks something: at once, or later where the fault's point is still to come. The matches of a point that is no
  /// instant, and messages, are counted from here on.
  case fault(Fault)
  /// Does this to one message that is under way (`Flight.code`).
  case message(MessageFault, String, text: String)
  case heal(HealScope)
  /// Takes back a fault that has not struck, by its position among the faults of the branch.
  case withdraw(Int, text: String)
  /// Ends everything that is broken now.
  case healAll
  /// Ends everything that is broken, and takes back every fault that is yet to strike.
  case quiet
  /// Sends a trigger, a firing of a timer or a signal from outside.
  case input(String, text: String)
  /// Lets this happen next, out of all that could.
  case next(String, text: String)
  /// Does nothing: it holds the place, and the code, of what was saved and cannot be done in this version.
  case skipped(String)

  /// As people read it: what the branch is about.
  public var text: String {
    switch self {
    case .fault(let fault): fault.text
    case .message(_, _, let text), .withdraw(_, let text), .input(_, let text), .next(_, let text): text
    case .heal(let scope): "heal \(scope.written)"
    case .healAll: "heal everything"
    case .quiet: "quiet from here on"
    case .skipped(let code): "not possible any more: \(skippedAction ?? code)"
    }
  }
}

/// Where to end what is broken. By name, so that it means the same in a changed design.
public enum HealScope: Equatable, Sendable {
  case machine(String)
  /// With the replicas of its journal.
  case node(String)
  /// Its broker and the replicas of its log.
  case channel(String)
  /// Between two machines, both ways.
  case link(String, String)
  /// Every machine at this address or below it: `orders`, `orders/log`.
  case address(String)

  /// As people type it, and as 0.1.0 saved it. No name holds `->` or `/`.
  public init(written: String) {
    let ends = withCurrentNames(written).split(separator: " -> ").map(String.init)
    self = ends.count == 2 ? .link(ends[0], ends[1]) : .address(ends.joined())
  }

  public var written: String {
    switch self {
    case .machine(let name), .node(let name), .channel(let name), .address(let name): name
    case .link(let from, let to): "\(from) -> \(to)"
    }
  }
}

/// Interventions as saved sessions hold them: a word for the kind, and what it needs.
///
/// `fault 138000 {crash: pay, at: 138ms}`: the instant stands before the fault, because a file writes no microseconds
/// and a fault half a millisecond later breaks another run. `fault - {drop: orders, nth: 1}` has none.
/// `next deliver 3 17: pay gets the request from shop`: what stands behind the colon is for people.
extension Intervention {
  package var code: String {
    switch self {
    case .fault(let fault):
      if case .at(let instant) = fault.point { return "fault \(instant.microseconds) \(fault.text)" }
      return "fault - \(fault.text)"
    case .message(.drop, let message, let text): return "drop \(message): \(text)"
    case .message(.duplicate, let message, let text): return "duplicate \(message): \(text)"
    case .message(.reorder, let message, let text): return "reorder \(message): \(text)"
    case .message(.delay(let delay), let message, let text):
      return "delay \(delay.microseconds) \(message): \(text)"
    case .heal(.machine(let name)): return "heal-machine \(name)"
    case .heal(.node(let name)): return "heal-node \(name)"
    case .heal(.channel(let name)): return "heal-channel \(name)"
    case .heal(let scope): return "heal \(scope.written)"
    case .withdraw(let position, let text): return "withdraw \(position): \(text)"
    case .healAll: return "heal-all"
    case .quiet: return "quiet"
    case .input(let action, let text): return "input \(action): \(text)"
    case .next(let action, let text): return "next \(action): \(text)"
    case .skipped(let code): return "skipped \(code)"
    }
  }

  /// - Parameter graph: as deployed, for faults may name what the deployment adds.
  package init(reading code: String, in graph: Graph) throws(Obstacle) {
    let unknown = Obstacle(reason: "`\(code)` is no intervention")
    let words = code.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
    guard words.count == 3, words[0] == "fault" else {
      guard let intervention = Self(words[0], rest: code.dropFirst(words[0].count + 1)) else { throw unknown }
      self = intervention
      return
    }
    switch GraphReader.decodeFault(String(words[2]), in: graph) {
    case .failure(let mistakes): throw mistakes.diagnostics.first.map { Obstacle(reason: $0.message) } ?? unknown
    case .success(var fault):
      // The reader writes what it reads in its own style, which is kept only for quotes that the stored text may lack.
      if !fault.text.contains("'") { fault.text = String(words[2]) }
      if words[1] != "-" {
        guard let microseconds = Int64(words[1]), microseconds >= 0 else { throw unknown }
        fault.point = .at(SimInstant(microseconds: microseconds))
      }
      self = .fault(fault)
    }
  }

  private init?(_ kind: Substring, rest: Substring) {
    let parts = rest.split(separator: ": ", maxSplits: 1)
    let (what, text) = (parts.first.map(String.init) ?? "", parts.count > 1 ? String(parts[1]) : "")
    switch kind {
    case "drop": self = .message(.drop, what, text: text)
    case "duplicate": self = .message(.duplicate, what, text: text)
    case "reorder": self = .message(.reorder, what, text: text)
    case "delay":
      let words = what.split(separator: " ", maxSplits: 1)
      guard words.count == 2, let delay = Int64(words[0]), delay >= 0 else { return nil }
      self = .message(.delay(by: SimDuration(microseconds: delay)), String(words[1]), text: text)
    case "heal": self = .heal(HealScope(written: String(rest)))
    case "heal-machine": self = .heal(.machine(String(rest)))
    case "heal-node": self = .heal(.node(String(rest)))
    case "heal-channel": self = .heal(.channel(String(rest)))
    case "withdraw":
      guard let position = Int(what) else { return nil }
      self = .withdraw(position, text: text)
    case "heal-all": self = .healAll
    case "quiet": self = .quiet
    case "input": self = .input(what, text: text)
    case "next": self = .next(what, text: text)
    case "skipped": self = .skipped(String(rest))
    default: return nil
    }
  }
}

extension [Fault] {
  /// The faults of a plan as saved sessions hold them.
  package var codes: [String] { map { Intervention.fault($0).code } }

  package init(reading codes: [String], in graph: Graph) throws(Obstacle) {
    self = try codes.map { code throws(Obstacle) in
      guard case .fault(let fault) = try Intervention(reading: code, in: graph) else {
        throw Obstacle(reason: "`\(code)` is no fault")
      }
      return fault
    }
  }
}

/// The reason why an intervention cannot be replayed.
package struct Obstacle: Error {
  package let reason: String

  package init(reason: String) {
    self.reason = reason
  }
}

extension Intervention {
  /// What a skipped intervention would have done, in words; nil for any other.
  package var skippedAction: String? {
    guard case .skipped(let code) = self else { return nil }
    let text =
      code.hasPrefix("fault ") ? code.split(separator: " ", maxSplits: 2) : code.split(separator: ": ", maxSplits: 1)
    return text.last.map(String.init) ?? code
  }
}
