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
    let delays = delaysToCommit.map { counted(Int($0.rounded()), "delay") } ?? "never ends"
    let wait = batchingWait > .zero ? " + \(batchingWait.rough)" : ""
    let disks = disksTolerated.map { counted($0, "disk") } ?? "any disk"
    let rows = [
      ("append", "\(delays)\(wait), \(counted(messagesToCommit, "message"))"),
      ("orderer", copiesThroughOrderer == 0 ? "never sees the entry" : "moves the entry \(copiesThroughOrderer) times"),
      ("if lost", "\(outage.map { "down \($0.rough)" } ?? "no failover"); restart \(restartOutage?.rough ?? "fails")"),
      ("machines", "\(machines); may lose \(disks)"),
      ("one slow", survivesSlowMachine ? "appends are as fast" : "appends are slower"),
    ]
    return rows.map { ($0, StyledLine($1)) }
  }
}
