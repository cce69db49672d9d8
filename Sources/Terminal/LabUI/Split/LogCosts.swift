import LogBench
import Primitives
import ProgressGraph
import Reporting
import Screen
import Text

extension Graph {
  /// The figures of `headway log --compare`, for the settings of a log alone.
  var logCosts: BenchMeasures? {
    guard var order = logAlone.flatMap({ BenchRecipe($0.recipe)?.order }) else { return nil }
    order.weakened = []
    return try? order.measure()
  }
}

extension BenchMeasures {
  /// Short enough for half of 80 columns.
  var rows: [(label: String, value: StyledLine)] {
    let wait = batchingWait > .zero ? " + \(batchingWait.rough)" : ""
    let messages = counted(messagesToCommit, wait.isEmpty ? "message" : "msg")
    let disks = disksTolerated.map { $0 == 0 ? "no lost disk" : counted($0, "lost disk") } ?? "any lost disk"
    let restart = restartOutage.map { "\($0.rough) if restarted" } ?? "a restart fails"
    let rows = [
      ("append", "\(roundTrips)\(wait), \(messages)"),
      ("orderer", copiesThroughOrderer == 0 ? "never sees the entry" : "moves the entry \(copiesThroughOrderer) times"),
      ("if it dies", "\(outage.map { "down \($0.rough)" } ?? "stays down"); \(restart)"),
      ("machines", "\(machines); survives \(disks)"),
      ("slow replica", survivesSlowMachine ? "appends are as fast" : "appends are slower"),
    ]
    return rows.map { ($0, StyledLine($1)) }
  }

  /// A round trip is two message delays.
  private var roundTrips: String {
    guard let delays = delaysToCommit.map({ Int($0.rounded()) }) else { return "never ends" }
    return delays.isMultiple(of: 2) ? counted(delays / 2, "round trip") : "\(delays / 2).5 round trips"
  }
}
