import LabEngine
import Primitives
import ProgressGraph
import Results

/// The order in which the faults of a path are tried, so that its failures are known early. It changes no result of a
/// complete search.
enum FaultOrder: Comparable {
  case failedBefore
  /// A path has few of them, and they find the most.
  case poison
  case short
  case long

  /// The positions of the sites by stage, and within a stage in the order of the path.
  static func positions(of sites: [FaultSite], _ options: SearchOptions, _ setup: RunSetup) -> [Int] {
    // Poisons that are retried for days could use up all the steps, and their pairs would skip no loops yet.
    guard options.mostSteps == .max, options.faults == 1 else { return Array(sites.indices) }
    let stages = sites.map { site -> FaultOrder in
      if !options.firstSites.isEmpty, options.firstSites.contains(setup.menu.texts.site(of: site.offer.fault)) {
        return .failedBefore
      }
      return site.isPoison ? .poison : site.offer.isLong ? .long : .short
    }
    return sites.indices.sorted { (stages[$0], $0) < (stages[$1], $1) }
  }
}

extension FaultSite {
  var isPoison: Bool { if case .poison = offer.fault.kind { true } else { false } }
}
