import LabEngine
import LogStories
import Primitives
import ProgressGraph
import Screen
import Stepping

/// What can be done to a machine or a message of a replicated log.
extension FaultMenuBuilder {
  mutating func addFaults(of machine: LogStatus.Machine, in log: LogStatus) {
    guard let target = machine.target else {
      return refuse(FaultWay.everywhere, because: "this log is ideal: it never fails")
    }
    let address = texts.name(target)
    let name = state.machineNames(address)
    let gone = machine.health == .crashed ? "\(machine.name) is down already" : nil
    let still = gone ?? (machine.health == .paused ? "it is paused already" : nil)
    let crash = machine.isOrderer ? "crash the \(machine.role)" : "crash"
    addCrash(.crash, "\(crash), back after 1s", of: target, refusal: gone)
    addRestart(of: address, isDown: gone != nil)
    addOutages(of: target, crashRefusal: gone, pauseRefusal: still)
    add(
      .unsynced, "crash and lose unsynced writes",
      .crash(target, restart: .seconds(1), disk: .loseUnsynced), refusal: gone)
    addPartitions(of: machine, target, in: log)
    add(
      .heal, "heal all faults here", detail: "heal \(name)", .heal(.machine(address)),
      refusal: machine.health == .up && !machine.isCutOff ? "it is running" : nil)
    for timeout in machine.timeouts {
      add(preferring: "t", "time out: \(timeout.name)", detail: "its timer fires now", timeout.forcing, refusal: still)
    }
    for request in machine.requests {
      add(preferring: request.isAppend ? "a" : nil, request.words, detail: "a request from outside", request.asking)
    }
    let key = state.keys.keyName(of: .nextMessage)
    refuse([.drop, .duplicate, .delay, .reorder], because: "select a message with \(key) in the Replicas view")
    refuse([.slow, .clock], because: "only for nodes")
    sortByWay()
  }

  mutating func addFaults(of message: ReplicaMessage, in log: LogStatus) {
    guard let code = message.code else { return }
    let name = log.words(for: message)
    for (way, word, fault) in Self.messageWays where way != .reorder {
      let label = way == .delay ? "delay it by 5s" : "\(word.rawValue) it"
      add(way, label, detail: "\(word.rawValue) \(name)", .message(fault, code, text: "\(word.rawValue) \(name)"))
    }
    add(
      .reorder, "deliver it now", detail: "before all other messages", .next("deliver \(code)", text: "deliver \(name)")
    )
    refuse([.crash, .restart, .partition, .heal, .slow, .clock, .unsynced], because: "not for messages")
    sortByWay()
  }

  private mutating func addPartitions(of machine: LogStatus.Machine, _ target: FaultTarget, in log: LogStatus) {
    let others = log.machines.filter { $0.id != machine.id }
    for other in others {
      guard let there = other.target else { continue }
      add(
        .partition, "partition from \(other.name) for 10s",
        .partition(target, there, oneWay: false, for: .seconds(10)))
    }
    guard others.count > 1 else { return }
    add(preferring: "i", "isolate it from all others", detail: "until it is healed", machine.isolation)
  }
}

extension AppState {
  /// What clients and operators can ask of a log alone, the selected machine first.
  func requestMenu() -> Menu {
    let all = shownLog?.machines ?? []
    let selected = shownLog.flatMap(selectedMachine)?.id
    let machines = all.filter { $0.id == selected } + all.filter { $0.id != selected }
    let requests = machines.flatMap(\.requests)
    let items = (requests.filter(\.isAppend) + requests.filter { !$0.isAppend }).enumerated().map { rank, request in
      Menu.Item(key: Self.digit(rank), label: request.asking.text, effect: .intervene(request.asking))
    }
    let nothing = Menu.Item(label: "nothing", effect: nil, refusal: "no machine takes requests now")
    return Menu(title: "Append, read or reconfigure at step \(moment.step)", items: items.isEmpty ? [nothing] : items)
  }
}
