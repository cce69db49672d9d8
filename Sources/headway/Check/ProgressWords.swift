import Reporting
import Results

extension Progress {
  var phase: Phase {
    if isMeasuringLimits { return .outageLimits }
    return switch part {
    case .search, .interleavings: .search
    case .seeds: .randomRound
    case .scenarios, .replay, .load, .rules, .budgets, .spans: .scenarios
    }
  }

  var words: String {
    if isMeasuringLimits { return "measuring outage limits" }
    if let round {
      let place = total > 0 ? ", \(min(runs + 1, total)) of \(total)" : ""
      return "\(round.words)\(place), \(tried) runs" + (states > 0 ? ", \(states) states" : "")
    }
    let what =
      switch part {
      case .scenarios: "scenario"
      case .search: "section"
      case .seeds: "random run"
      case .replay: "saved run"
      case .interleavings: "interleavings"
      case .load, .rules, .budgets, .spans: part.rawValue
      }
    let place = total > 0 ? "\(min(runs + 1, total)) of \(total)" : "\(runs) actions deep"
    let tried = self.tried > runs + 1 ? ", \(self.tried) runs" : ""
    return "\(what) \(place)\(tried)" + (states > 0 ? ", \(states) states" : "")
  }
}
