package import Primitives
public import ProgressGraph

/// All coupling metrics of one graph, computed from its structure. Nothing runs.
///
/// Made once and then read: `CouplingReport(graph).depth.path`.
public final class CouplingReport: Sendable {
  public let graph: Graph
  public let wiring: Wiring
  let triggers: TriggerPaths
  let isMeasured: Bool
  public let redrive: RedriveHorizon
  package let repeats: Repeats

  public let coupling: TemporalCoupling
  public let index: TemporalCouplingIndex
  public let blast: BlastRadius
  public let delayed: DelayedBlastRadius
  public let availability: PathAvailability
  public let acceptance: Acceptance
  public let depth: SynchronousDepth
  public let slowest: SlowestAnswer
  public let retries: RetryAmplification
  public let ratio: DirectRatio
  public let roots: ReliableRoots
  public let boundary: ResponsibilityBoundary
  public let gap: ProgressabilityGap
  public let efferent: EfferentCoupling
  public let afferent: AfferentCoupling
  public let instability: Instability
  public let schemas: SchemaDebt
  public let teams: CrossTeamCoupling
  public let cycles: Cycles
  public let orchestrators: OrchestratorScope
  public let singlePoints: SinglePoints
  public let tracking: CompletionTracking
  public let fanOut: FanOut
  public let exposure: EffectExposure
  public let parking: ParkingPlaces
  public let freshness: Freshness
  public let copies: Copies
  public let plane: PlanePosition

  public convenience init(_ graph: Graph) { self.init(graph, measured: [:], repeats: Repeats.Measured()) }

  /// - Parameters:
  ///   - measured: replaces M3 and M4, whose formulas know no timeouts.
  ///   - shown: replaces the estimate in M13 and M24.
  package init(_ graph: Graph, measured: [NodeID: OutageRadius], repeats shown: Repeats.Measured) {
    isMeasured = !measured.isEmpty
    self.graph = graph
    let wiring = Wiring(graph)
    let (triggers, edges, pairs) = (TriggerPaths(wiring), EdgeTally(wiring), wiring.callPairs)
    (self.wiring, self.triggers) = (wiring, triggers)
    redrive = RedriveHorizon(wiring)
    coupling = TemporalCoupling(wiring)
    index = TemporalCouplingIndex(coupling)
    blast = BlastRadius(wiring, measured: measured)
    delayed = DelayedBlastRadius(wiring, blast, measured: measured)
    availability = PathAvailability(wiring)
    roots = ReliableRoots(wiring, triggers)
    acceptance = Acceptance(wiring, availability, roots)
    cycles = Cycles(wiring)
    depth = SynchronousDepth(wiring, cycles)
    slowest = SlowestAnswer(wiring)
    retries = RetryAmplification(wiring)
    ratio = DirectRatio(edges)
    boundary = ResponsibilityBoundary(wiring, triggers)
    repeats = Repeats(wiring, redrive, boundary, shown)
    gap = ProgressabilityGap(graph, boundary, repeats)
    efferent = EfferentCoupling(wiring, pairs)
    afferent = AfferentCoupling(wiring, pairs)
    instability = Instability(graph, pairs, efferent, afferent)
    schemas = SchemaDebt(wiring)
    teams = CrossTeamCoupling(edges)
    orchestrators = OrchestratorScope(wiring)
    singlePoints = SinglePoints(wiring)
    tracking = CompletionTracking(wiring)
    fanOut = FanOut(wiring)
    exposure = EffectExposure(wiring, triggers, repeats)
    parking = ParkingPlaces(wiring)
    freshness = Freshness(wiring)
    copies = Copies(wiring)
    plane = PlanePosition(edges)
  }

  /// M3 and M4. A channel blocks the nodes that send to it without an outbox.
  public func radius(of place: Edge.End) -> OutageRadius {
    switch place {
    case .node(let node):
      return OutageRadius(failing: blast.failing(with: node), lagging: delayed.lagging(behind: node))
    case .channel(let channel):
      let sends = wiring.index.publishers(to: channel).filter {
        graph[$0].verb.output == channel && wiring.index[$0].transaction == nil
      }
      let failing = blast.waiters.reached(
        from: wiring.index.nodes(of: sends).filter { graph[$0].work != .transactional })
      return OutageRadius(
        failing: failing, lagging: delayed.lagging(behind: failing.map(\.index) + [wiring.place(of: channel)]))
    }
  }

  /// In the order of their numbers, M1 first.
  public var metrics: [any CouplingMetric] {
    [
      coupling, index, blast, delayed, availability, acceptance, depth, slowest, retries, ratio, roots, boundary, gap,
      efferent, afferent, instability, schemas, teams, cycles, orchestrators, singlePoints, tracking, fanOut, exposure,
      parking, freshness, copies, plane,
    ]
  }
}
