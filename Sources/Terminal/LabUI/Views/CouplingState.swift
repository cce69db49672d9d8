import CouplingRuns
import GraphDrawing
import LabGraph
public import ProgressGraph

/// What the Coupling, Safe and Outages views show: at first an estimate, and then the result of the runs.
struct CouplingState: Sendable {
  var study: CouplingStudy
  /// Of the second design of a split screen.
  var other: CouplingStudy?
  /// Nil until the Outages view is open.
  var matrix: OutageMatrix?
  /// Of that matrix.
  var ranking: OutageRanking?
  /// Nil until the user moves it.
  private(set) var cursor: OutageMatrix.Cursor?
  /// Whether the Outages view shows the full matrix in place of the ranked list.
  var showsFullMatrix = false

  mutating func move(_ direction: Direction, in lab: AppState) { cursor = MatrixView(lab)?.cursor(moved: direction) }
}

extension AppState {
  /// A design for which the open view shows an estimate that runs could replace.
  public var unmeasuredGraph: Graph? {
    view.showsCoupling ? [coupling?.study, coupling?.other].compactMap(\.self).first { !$0.isFinal }?.graph : nil
  }

  mutating func show(_ study: CouplingStudy) {
    if study.graph == graph { coupling?.study = study }
    if study.graph == coupling?.other?.graph { coupling?.other = study }
    coupling?.matrix = nil
  }

  /// Computed on first use, since most sessions never need it.
  mutating func refreshCoupling() {
    guard view.showsCoupling else { return }
    var state = coupling ?? CouplingState(study: CouplingStudy(estimating: graph))
    if state.other?.graph != split?.other.graph {
      state = CouplingState(
        study: state.study, other: split.map { CouplingStudy(estimating: $0.other.graph) },
        showsFullMatrix: state.showsFullMatrix)
    }
    if view == .matrix, state.matrix == nil {
      state.matrix = OutageMatrix(state.study, against: state.other)
      state.ranking = state.matrix.map { OutageRanking($0) }
    }
    coupling = state
  }

  /// The run behind the selected claim; nil for an estimate, and in the other views.
  var witness: Witness? {
    view == .matrix ? MatrixView(self).flatMap { $0.matrix.witness(at: $0.cursor) } : overlay?.witness
  }

  mutating func open(_ witness: Witness) -> [Command] {
    switchView(to: .run)
    return [.showWitness(witness)]
  }
}
