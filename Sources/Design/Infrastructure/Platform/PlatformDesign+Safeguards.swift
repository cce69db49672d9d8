import Documents
import GraphFile
import Primitives

/// Finds signs that the code or the team already handles what a rule would warn of.
extension PlatformDesign {
  func findSafeguards(_ alarms: Alarms) {
    for worker in workers {
      let isScheduled = invocations[worker.name]?.allSatisfy { if case .tick = $0 { true } else { false } } == true
      let variables = worker.values.entries("Environment", "Variables")
      let destinations = catalog.declared(ownDestination(of: worker)?.value, .queue).map(\.id)
      let isSwitchedOff = variables.contains { variable in
        let name = variable.name.lowercased()
        return name.contains("idempoten") && (name.contains("disable") ? !variable.value.isOff : variable.value.isOff)
      }
      for variable in variables where variable.value.text != "" {
        let name = variable.name.lowercased().filter(\.isLetter)
        let sign = "`\(worker.name)` has the variable \(variable.key.kindText), so it may"
        if name.contains("idempoten"), !isSwitchedOff {
          safeguards.append(Safeguard(against: ["HW202"], of: worker.name, sign + " deduplicate in its code"))
        }
        let queues = catalog.declared(variable.value, .queue).filter { $0.kind == .queue }
        // A team that names the same queue as the function's destination expects the platform to fill it.
        if queues.contains(where: { !destinations.contains($0.id) }),
          name.contains("dlq") || name.contains("deadletter")
        {
          safeguards.append(Safeguard(against: ["HW103", "LOST"], of: worker.name, sign + " park failures itself"))
        }
        for queue in queues where isScheduled && nodes[worker.name]?.entries("trigger").count == 1 {
          safeguards.append(Safeguard(against: ["HW104"], of: queue.name, sign + " look at them on its schedule"))
        }
      }
    }
    for queue in catalog.resources where queue.kind == .queue {
      guard let alarm = alarms.onAge(of: queue) else { continue }
      safeguards.append(Safeguard(against: ["HW103"], of: queue.name, "the alarm `\(alarm.name)` may fire before that"))
    }
    findWatchedReaders(alarms)
  }

  /// A dead letter is no surprise if each failure that led to it has raised an alarm.
  private func findWatchedReaders(_ alarms: Alarms) {
    var readers: [(deadLetters: String, alarm: Resource?)] = []
    var isRead: Set<String> = []
    for worker in workers {
      for read in nodes[worker.name]?.entries("trigger") ?? [] {
        isRead.insert(read.name)
        guard let parked = (read.value["dlq"] ?? channels[read.name]?["dlq"])?.text else { continue }
        // A function that returns the ids of failed messages has no error.
        let responses = properties[[worker.name, read.name]]?["FunctionResponseTypes"]
        let isPartial = responses != nil && responses?.elements?.isEmpty != true
        let alarm = (isPartial ? nil : alarms.onEachError(of: worker)) ?? alarms.onLoggedErrors(of: worker)
        readers.append((parked, worker.kind == .function ? alarm : nil))
      }
    }
    let unread = channels.pairs.filter { !isRead.contains($0.name) }.compactMap { $0.value["dlq"]?.text }
    let others = Set(unread + undelivered.map(\.name))
    for same in readers.grouped(by: \.deadLetters) where same.allSatisfy({ $0.alarm != nil }) {
      guard let alarm = same[0].alarm, !others.contains(same[0].deadLetters) else { continue }
      let sign = "the alarm `\(alarm.name)` watches the errors of their consumer"
      safeguards.append(Safeguard(against: ["HW104"], of: same[0].deadLetters, sign))
    }
  }
}
