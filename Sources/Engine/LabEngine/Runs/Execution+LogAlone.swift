import ClusterModel
import GraphNodes
import LabWorld
import LogContract
package import LogDescriptors
import MachineContract
import Primitives
import ProgressGraph
import Simulation

/// What takes the place of the load where a log runs alone: a counterexample, or a client.
struct BenchDriver: Sendable {
  var run: any StandaloneLog
  /// How many actions of the script are done; nil without one, and once a person has intervened.
  var scripted: Int?
  /// How many more acknowledgements the client wants: two at the start, and one after each fault.
  var wanted: Int
  /// Where and when it tried last, unless that was acknowledged.
  var pending: (machine: MachineID, at: SimInstant)?
  /// The machine that acknowledged last.
  var preferred: MachineID?

  /// When the client gives up.
  var deadline: SimInstant
  let recoveryTime: SimDuration
  /// When an operator starts another leader, if the protocol needs that and writes have not resumed.
  var failover: SimInstant?

  init?(_ deployment: Deployment) {
    guard let alone = deployment.graph.logAlone else { return nil }
    run = alone.start
    (scripted, wanted) = run.script == nil ? (nil, 2) : (0, 0)
    let settlingTime = LabMachine.settlingTime(of: deployment.placements[0].specification)
    // A log without background activity recovers when a request times out, by default within ten seconds.
    recoveryTime = settlingTime > .zero ? settlingTime : .seconds(12)
    deadline = .start + recoveryTime
  }

  var clientTimeout: SimDuration { max(.milliseconds(400), .microseconds(recoveryTime.microseconds / 4)) }

  /// A machine that has failed or is silent gives way to another.
  func nextAppend(at now: SimInstant) -> StandaloneRequest? {
    guard wanted > 0, now < deadline else { return nil }
    let appends = run.requests.filter { $0.kind == .append }
    guard let pending else { return appends.first { $0.machine == preferred } ?? appends.first }
    guard now >= pending.at + clientTimeout || !appends.contains(where: { $0.machine == pending.machine }) else {
      return nil
    }
    return appends.first { $0.machine > pending.machine } ?? appends.first
  }
}

extension Execution {
  /// Nil for a design.
  package var standaloneLog: (any StandaloneLog)? { benchDriver?.wrappedValue.run }

  /// Decides the next action of the script or the client, and ends the run where its script ends.
  @inline(never)
  mutating func driveBench() {
    guard var driver = benchDriver.take()?.wrappedValue else { return }
    defer { benchDriver = Boxed(wrappedValue: driver) }
    if let done = driver.scripted, let script = driver.run.script {
      guard done < script.count else {
        ending = .rested(.settled)
        return
      }
      driver.scripted = done + 1
      simulator.decide(.act(Action(script[done])))
    } else if !simulator.hasUrgentAction, simulator.now >= driver.failover ?? .distantFuture {
      driver.failover = nil
      guard driver.wanted > 0, let start = driver.run.requests.first(where: { $0.kind == .takeover }) else { return }
      simulator.decide(.act(.invoke(start.machine, .log(start.operation))))
      simulator.disturb(start.machine)
    } else if !simulator.hasUrgentAction, let append = driver.nextAppend(at: simulator.now) {
      driver.pending = (append.machine, simulator.now)
      simulator.decide(.act(.invoke(append.machine, .log(append.operation))))
      simulator.stayAwake(until: simulator.now + driver.clientTimeout)
    }
  }

  @inline(never)
  mutating func followOnBench(_ action: Action<LabMachine>) {
    guard var driver = benchDriver.take()?.wrappedValue else { return }
    defer { benchDriver = Boxed(wrappedValue: driver) }
    driver.run.follow(action.onBench)
    if driver.run.brokenInvariant?.step == simulator.steps, driver.scripted == nil {
      ending = .rested(.settled)
      return
    }
    guard driver.scripted == nil else { return }
    for case .observed(let machine, .log(.acknowledged(let request, _, _))) in simulator.events
    where request == driver.run.appendCount && driver.wanted > 0 && driver.pending != nil {
      (driver.wanted, driver.pending, driver.preferred) = (driver.wanted - 1, nil, machine)
    }
    switch action {
    case .crash, .pause, .sever:
      driver.wanted = max(1, driver.wanted)
      driver.failover = simulator.now + driver.clientTimeout * 2
      fallthrough
    case .restart, .resume, .heal:
      driver.deadline = simulator.now + driver.recoveryTime * 2
      simulator.stayAwake(until: simulator.now + LabMachine.settlingTime(of: deployment.placements[0].specification))
    case .deliver, .drop, .duplicate, .fire, .choose, .completeWrite, .refuse, .accept, .invoke: break
    }
  }

  /// Returns true if the client has yet to try again, so that the run must not rest.
  mutating func awaitClient() -> Bool {
    guard let driver = benchDriver?.wrappedValue, driver.wanted > 0, simulator.now < driver.deadline else {
      return false
    }
    simulator.stayAwake(until: min(driver.deadline, simulator.now + driver.clientTimeout))
    return true
  }
}
