import Checking
import LabEngine
import LabGraph
import LogBench
package import Primitives
import ProgressGraph
public import Stepping
import Tracing

/// The second design of a split screen, simulated under the same load and faults as one run of the first design.
public struct Counterpart: Sendable {
  /// Where the lab was before it moved to a run that tells the two designs apart.
  package struct Departure: Sendable {
    let point: LabPoint
    /// Of the selected problem.
    let row: Int?
  }

  public let file: String
  /// The simulation session of the second design, initially at the start of its run.
  public var session: LabSession
  /// The index, in the first design's history, of the run whose load and faults this design repeats.
  let branch: Int
  /// Why the first design's faults cannot be applied to this second design; nil if they can.
  package private(set) var obstacle: String?
  /// The first design and this one; empty for two logs alone.
  private(set) var designs: [StackedDesign] = []
  /// Of two logs alone.
  private(set) var costs: (own: BenchMeasures, other: BenchMeasures)?
  /// Of both maps, for the run of a cell of a decision card.
  private(set) var cellTitles: (own: String, other: String)?
  /// The picture opens just before this instant, where the two differ most. The first design must stand there too.
  package var preview: SimInstant?
  package var departure: Departure?
  /// What the search for a run in which the two differ has to report.
  package var remark: String?

  /// Repeats the current run of `own` on a second design. Cost: three simulations, plus one per manual intervention.
  public init(_ session: LabSession, file: String, following own: LabSession) {
    self.file = file
    self.session = session
    branch = own.point.branch
    do { try self.session.mirror(own) } catch {
      obstacle = error.message
      self.session.start(.calm(of: session.graph))
    }
    if own.graph.logAlone == nil { designs = [own, self.session].map(StackedDesign.init) }
    if let first = own.graph.logCosts, let second = session.graph.logCosts { costs = (first, second) }
  }

  /// Shows the run that `session` has, whose faults need not fit the first design.
  public init(cell session: LabSession, titles: (own: String, other: String), beside own: LabSession) {
    file = titles.other
    self.session = session
    branch = own.point.branch
    designs = [own, session].map(StackedDesign.init)
    cellTitles = titles
  }

  public var isCell: Bool { cellTitles != nil }

  /// True if the faults strike in both runs, and they end differently.
  package func differs(from own: LabSession) -> Bool {
    obstacle == nil && own.comparedRun.differs(from: session.comparedRun)
  }
}
