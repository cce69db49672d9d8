import GraphNodes
import LabEngine
import Primitives
import ProgressGraph

/// Draws faults among those that `FaultWalk` lists for the run of one world, with random lengths.
///
/// A step that few worlds reach is more likely to be hit, and the kinds of fault at one step are equally likely.
struct RandomFaults: Sendable {
  private let sites: [FaultSite]
  private let weights: [Int]
  private let menu: FaultMenu
  private let deadlines: [SimDuration]

  /// The weight of a step that only one world reaches.
  static let fullWeight = 1 << 24

  /// - Parameters:
  ///   - weight: of a step; nil stands for the faults that belong to none.
  ///   - deadlines: as `RetryBudgets.deadlines`.
  init(_ sites: [FaultSite], _ menu: FaultMenu, deadlines: [SimDuration], weight: (StepID?) -> Int) {
    func group(_ site: FaultSite) -> UInt64 {
      UInt64((site.step?.index ?? -1) + 1) << 8 | UInt64(SearchedFault(site.offer.fault).position ?? 255)
    }
    var sizes = LookupTable<UInt64, Int>()
    for site in sites { sizes.increment(group(site)) }
    self.sites = sites
    weights = sites.map { max(1, weight($0.step) / (sizes[group($0)] ?? 1)) }
    self.menu = menu
    self.deadlines = deadlines
  }

  /// One to four different faults.
  func several(_ draws: Draws) -> [Fault] {
    (0...draws[.count].number(below: 4)).compactMap { site(draws[.fault, UInt64($0)])?.offer.fault }.withoutRepeats
  }

  /// Nil if nothing can fail in the run.
  func site(_ draws: Draws) -> FaultSite? {
    guard !sites.isEmpty else { return nil }
    var site = sites[draws.position(weights: weights)]
    let kind = site.offer.fault.kind
    guard kind.isFiniteOutage, kind.duration > .zero else { return site }
    // The menu knows the limits of the file and of platforms.
    let longest = menu.prolonged(site.offer)?.fault.kind.duration ?? kind.duration
    let length =
      draws[.length].isTrue(percent: 30)
      ? min(.seconds(1), longest) : draws[.length, 1].duration(upTo: longest, near: deadlines)
    site.offer = menu.offer(site.offer, lasting: length, slowBy: min(kind.addedDelay, length), variant: 0)
    return site
  }
}

extension FaultSite {
  fileprivate var step: StepID? { offer.fault.kind.step ?? occasion?.step }
}
