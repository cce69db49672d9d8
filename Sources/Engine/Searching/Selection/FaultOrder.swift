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

  /// The positions of the sites by stage, and within a stage in the order of the path. The later ones can wait until
  /// all paths have had their first ones.
  static func positions(of sites: [FaultSite], _ options: SearchOptions, _ setup: RunSetup) -> (
    first: [Int], later: [Int]
  ) {
    // Poisons that are retried for days could use up all the steps, and their pairs would skip no loops yet.
    guard options.mostSteps == .max, options.faults == 1 else { return (Array(sites.indices), []) }
    let stages = sites.map { site -> FaultOrder in
      if !options.firstSites.isEmpty, options.firstSites.contains(setup.menu.texts.site(of: site.offer.fault)) {
        return .failedBefore
      }
      return site.isPoison ? .poison : site.offer.isLong ? .long : .short
    }
    let order = sites.indices.sorted { (stages[$0], $0) < (stages[$1], $1) }
    // In a section, the results of all faults of a path select those of the next one.
    guard options.scope == nil else { return (order, []) }
    return (order.filter { stages[$0] != .long }, order.filter { stages[$0] == .long })
  }
}

extension FaultSite {
  var isPoison: Bool { if case .poison = offer.fault.kind { true } else { false } }
}
