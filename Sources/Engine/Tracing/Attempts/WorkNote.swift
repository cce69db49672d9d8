import ClusterModel
import GraphNodes
import LabEngine
package import MachineContract
package import Primitives
package import Results
import Simulation

/// An event that tells what became of an attempt. Most events of a run, such as those of its logs, do not.
package struct WorkNote: Sendable {
  package enum Content: Sendable {
    case observed(WorkObservation)
    case shortCircuited, crashed
    /// Two attempts at one piece of work make equal observations. Only the serial numbers in their timers differ.
    case waits(serial: UInt32)
    case wakes(serial: UInt32)
    case asks(serial: UInt32)
    case decides(serial: UInt32, option: Int)
  }

  package let machine: MachineID
  package let content: Content

  init?(_ event: Event<LabMachine>) {
    if case .observed(let machine, .work(let observation)) = event {
      (self.machine, content) = (machine, .observed(observation))
    } else if case .observed(let machine, .load(.shortCircuited)) = event {
      (self.machine, content) = (machine, .shortCircuited)
    } else if case .crashed(let machine, _, _) = event {
      (self.machine, content) = (machine, .crashed)
    } else if case .armed(let machine, let armed) = event, case .node(.unit(let serial)) = armed.timer {
      (self.machine, content) = (machine, .waits(serial: serial))
    } else if case .fired(let machine, let armed) = event, let serial = Self.serial(in: armed.timer) {
      (self.machine, content) = (machine, .wakes(serial: serial))
    } else if case .choiceOpened(let machine, let choice) = event, let serial = Self.serial(in: choice.token) {
      (self.machine, content) = (machine, .asks(serial: serial))
    } else if case .chosen(let machine, let choice, let option) = event, let serial = Self.serial(in: choice.token) {
      (self.machine, content) = (machine, .decides(serial: serial, option: option))
    } else {
      return nil
    }
  }

  private static func serial(in timer: LabTimer) -> UInt32? {
    if case .node(.unit(let serial)) = timer { return serial }
    if case .node(.timeout(let serial)) = timer { return serial }
    if case .node(.resend(let serial)) = timer { return serial }
    return if case .node(.runtime(let serial)) = timer { serial } else { nil }
  }
}

extension Execution {
  /// The notes of the last action, with its number and time.
  package var workNotes: (notes: [WorkNote], step: Int, instant: SimInstant) {
    (simulator.events.compactMap(WorkNote.init), simulator.steps, simulator.now)
  }

  /// Goes on to the next action that has notes. Returns false if the run ends, or reaches step `last`, before one.
  package mutating func advanceToWork(atMost last: Int, pace: () -> Pace) -> Bool {
    while simulator.steps < last, advance(pace: pace) != nil {
      if simulator.events.contains(where: { WorkNote($0) != nil }) { return true }
    }
    return false
  }
}
