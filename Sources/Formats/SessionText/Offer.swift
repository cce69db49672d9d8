public import LabEngine
import LogStories
import Primitives
import ProgressGraph
public import Reporting
import Results
public import Stepping
import Tracing

/// Something that a person can do to the run at the step that is looked at, told in words.
public struct Offer: Equatable, Sendable {
  /// What a list of offers is about.
  public enum Subject: Equatable, Sendable {
    /// What may happen next: deliveries, timers, writes, decisions.
    case next
    /// What can come from outside: triggers, firings of timers, signals.
    case inputs
    /// What is broken, and what will break.
    case faults
  }
  public var text: String
  /// When it is due, or what follows from it; may be empty.
  public var detail: String
  public var intervention: Intervention?
  /// Why it cannot be chosen; nil if it can.
  public var refusal: String?

  init(_ text: String, detail: String = "", _ intervention: Intervention?, refusal: String? = nil) {
    self.text = text
    self.detail = detail
    self.intervention = intervention
    self.refusal = refusal
  }
}

extension LabSession {
  /// What can be done at the present step.
  public func offers(_ subject: Offer.Subject, printer: TracePrinter = .current) -> [Offer] {
    switch subject {
    case .next:
      nextActions.map { action in
        let message = moment.logs.lazy.flatMap(\.messages).first { $0.code.map { "deliver \($0)" } == action.code }
        let text = printer.text(of: action) + (message.map { ": \($0.label.text)" } ?? "")
        let due = action.dueIn > .zero ? "due in \(action.dueIn.written)" : "due now"
        return Offer(text, detail: (action.isBackground ? "background, " : "") + due, .next(action.code, text: text))
      }
    case .inputs where graph.logAlone != nil:
      moment.logs.flatMap(\.machines).flatMap { $0.requests.map(\.asking) + [$0.isolation].compactMap(\.self) }
        .map { Offer($0.text, $0) }
    case .inputs:
      inputs.map { action in
        let text = printer.text(of: action)
        return Offer(
          text, detail: "now, before anything else happens", .input(action.code, text: text),
          refusal: action.isRunning ? nil : "\(action.actor) is not running")
      }
    case .faults: faultOffers
    }
  }

  private var faultOffers: [Offer] {
    let active = moment.activeFaults.map { fault in
      let end = fault.endsIn.map { "ends by itself in \($0.written); Enter ends it now" }
      return Offer(fault.text, detail: end ?? "does not end by itself; Enter ends it", .heal(fault.scope))
    }
    let pending = pendingFaults.map { position, fault in
      isOver
        ? Offer("\(fault.text) was never injected", nil, refusal: "the run is over")
        : Offer(
          "\(fault.text) is pending", detail: "Enter cancels it", .withdraw(position, text: "no \(fault.text)"))
    }
    let armed = armedFaults.map {
      Offer("\($0.text) is armed", nil, refusal: "it applies to a message, not to a machine")
    }
    let nothing = active.isEmpty ? "nothing is broken" : nil
    return [
      Offer("heal everything", detail: "pending faults are still injected", .healAll, refusal: nothing),
      Offer(
        "quiet: heal everything, and nothing new breaks", detail: "shows whether the system recovers by itself",
        .quiet, refusal: pending.isEmpty || isOver ? nothing : nil),
    ] + active + pending + armed
  }
}

extension TracePrinter {
  /// What an action is, or the first thing that follows from it.
  fileprivate func text(of action: EnabledAction) -> String {
    guard let outcome = action.outcome else { return text(of: action.kind, by: action.actor) }
    guard case .receive = action.kind else { return "\(outcome.actor) \(text(of: outcome))" }
    let isOther = self != .former && outcome.actor != action.actor
    return "\(text(of: action.kind, by: action.actor)) and \(isOther ? outcome.sentence : text(of: outcome))"
  }

  private func text(of kind: EnabledAction.Kind, by actor: String) -> String {
    switch kind {
    case .receive(let message): "\(actor) gets \(noun(for: message)) from \(message.from)"
    case .work: "\(actor) goes on with its work"
    case .forgetKey: "\(actor) forgets a key"
    case .timer: "a timer of \(actor) goes off"
    case .sync: "\(actor) has its oldest write on disk"
    case .choose(let option): "\(actor) takes option \(option + 1)"
    case .planned: "something comes to \(actor) from outside"
    case .trigger(let key): "\(actor) starts \(key)"
    case .tick: "the timer of \(actor) goes off once more"
    case .signal(let name, let key): "\(name) for \(key) reaches \(actor)"
    }
  }
}

extension ActiveFault {
  public var text: String {
    switch condition {
    case .crashed: "\(machine.actor) is crashed"
    case .paused: "\(machine.actor) is paused"
    case .down: "\(machine.actor) is down"
    case .slow(let delay): "\(machine.actor) is slow by \(delay.written)"
    case .skewed(let skew): "\(machine.actor) has a clock that is wrong by \(skew.written)"
    case .cutOff(let other): "\(machine.actor) cannot reach \(other)"
    }
  }
}
