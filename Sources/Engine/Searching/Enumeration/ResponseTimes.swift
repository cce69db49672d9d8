import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation

/// The times at which the person at one wait answers in a search (Sources/Engine/Searching/README.md#people).
///
/// A run with the latest possible answer shows which deadlines pass during the wait.
struct ResponseTimes {
  /// The choices of the run, once for each time.
  let all: [ForcedChoices]
  let omittedDeadlines: Int

  /// A timer that works beside the wait can pass a deadline at each firing.
  private static let mostDeadlines = 8

  /// False if the file says how long the person takes.
  static func areOpen(at step: StepID, in graph: Graph) -> Bool {
    guard case .wait(let wait) = graph[step].verb else { return false }
    return wait.isFromOutside && wait.takes == nil
  }

  static func latest(at step: StepID, _ menu: FaultMenu) -> SimDuration {
    menu.deployment.graph.timeLimit(ofWait: step)?.finite?.justBefore ?? menu.beyondAllDeadlines
  }

  /// The same choices, with the latest answer at each of these waits.
  static func slowest(at steps: [StepID], _ choices: ForcedChoices, _ menu: FaultMenu) -> ForcedChoices {
    var slow = choices
    slow.responseTimes = steps.map { .init(at: menu.texts.path(of: $0), latest(at: $0, menu)) }
    return slow
  }

  /// - Parameter choices: of a run in which the person answers.
  init(at step: StepID, after choices: ForcedChoices, _ setup: RunSetup, pace: () -> Pace) {
    func answering(after length: SimDuration) -> ForcedChoices {
      var timed = choices
      timed.responseTimes.append(.init(at: setup.menu.texts.path(of: step), length))
      return timed
    }
    let latest = Self.latest(at: step, setup.menu)
    var run = setup.start([], answering(after: latest))
    while run.advance(pace: pace) != nil, !run.hasJustDecided(step) {}
    let asked = run.simulator.now
    run.watchDeadlines()
    run.finish(after: asked + latest, pace: pace)
    let passed = (run.deadlines?.instants ?? []).map { $0 - asked }.filter { $0 < latest }
    let lengths = passed.prefix(Self.mostDeadlines).flatMap { [$0.lastSecondBefore, $0.justAfter] } + [latest]
    omittedDeadlines = max(0, passed.count - Self.mostDeadlines)
    all = lengths.filter { $0 > .zero && $0 <= latest }.withoutRepeats.map(answering)
  }
}

extension Execution {
  fileprivate func hasJustDecided(_ step: StepID) -> Bool {
    simulator.events.contains { if case .observed(_, .work(.chose(_, step, _, _))) = $0 { true } else { false } }
  }
}

extension SimDuration {
  /// So close that even the shortest crash after an answer outlasts the deadline.
  fileprivate var lastSecondBefore: SimDuration {
    max(justBefore, .seconds((self - .milliseconds(100)).microseconds / 1_000_000))
  }

  /// About one percent less, and round enough for a command line.
  var justBefore: SimDuration { Self.round(from: permille(980), to: permille(995)) }
  var justAfter: SimDuration { Self.round(from: permille(1_005), to: permille(1_020)) }

  func permille(_ share: Int64) -> SimDuration { .microseconds(microseconds / 1_000 * share) }

  /// The roundest duration in a range, in whole milliseconds.
  static func round(from low: SimDuration, to high: SimDuration) -> SimDuration {
    .milliseconds(roundest(above: low, below: high).microseconds / 1_000)
  }
}
