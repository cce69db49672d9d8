public import Primitives

/// How work reaches the declared rows, and what follows from them. Cost: one walk of the flow for each row.
public struct RowFlow: Sendable {
  private let index: GraphIndex
  private var graph: Graph { _read { yield index.graph } }
  /// Indexed by handler: the rows that it writes, itself or through calls and messages.
  private var written: [RowSet]
  /// Indexed by handler: the rows that it accesses, or that work above it does.
  private var inherited: [RowSet]
  /// The rows that no entry point writes.
  private var unwritten = RowSet()
  /// The flow, in which a write also leads to the scans that select its state. Nil in a design without declared rows.
  private let arcs: Arcs?
  public let scans: [StepID]

  public init(_ index: GraphIndex) {
    let graph = index.graph
    self.index = index
    written = Array(repeating: [], count: graph.handlers.count)
    inherited = written
    scans = graph.rows.isEmpty ? [] : graph.stepIDs.filter { graph[$0].isScan }
    guard !graph.rows.isEmpty else {
      arcs = nil
      return
    }
    let flow = index.flow { !graph[$0].isScan }
    let backwards = flow.reversed
    func handlers(_ vertices: [Int]) -> [Int] { vertices.filter { $0 < graph.handlers.count } }
    var targets = (0..<flow.count).map { Array(flow[$0]) }
    for row in graph.rows.indices {
      let accesses = graph.steps.filter { $0.row?.declared == row }
      let writes = accesses.filter(\.writesRow)
      for handler in handlers(backwards.reached(from: writes.map(\.handler.index))) {
        written[handler].insert(RowSet(row: row))
      }
      // Requests that share a cache entry are still separate work.
      if index.decidesNoWork(row) { continue }
      for handler in handlers(flow.reached(from: accesses.map { ($0.row?.visit ?? $0.handler).index })) {
        inherited[handler].insert(RowSet(row: row))
      }
      for scan in accesses.compactMap(\.row) {
        guard let visit = scan.visit else { continue }
        for write in writes where scan.maySelect(after: write) { targets[write.handler.index].append(visit.index) }
      }
    }
    arcs = Arcs(targets)
    let entries = graph.workflow.entryPoints.flatMap(index.handlers).filter { !graph[$0].isFiredByTimer }
    unwritten = entries.reduce(RowSet(rawValue: .max)) { $0.subtracting(written[$1.index]) }
  }

  /// The rows that a trigger of this handler is about, and creates if they have an `initial` state. A trigger that only
  /// reads a row, or never uses it, would otherwise leave one that nothing finishes.
  public func rows(startedAt handler: HandlerID) -> RowSet {
    let isEntry = !graph[handler].isFiredByTimer || graph.workflow.entryPoints.contains { $0.source == .timer(handler) }
    return isEntry ? written[handler.index].union(unwritten).intersection(all) : []
  }

  private var all: RowSet { graph.rows.indices.reduce([]) { $0.union(RowSet(row: $1)) } }

  /// The fields of the declared rows that the handler accesses, or work above it does.
  public func fields(followedBy handler: HandlerID) -> [NameID] {
    inherited[handler.index].positions.map { graph.rows[$0].field }
  }

  /// True if the handler accesses a declared row, or work above it does.
  public func followsRow(_ handler: HandlerID) -> Bool { !inherited[handler.index].isEmpty }

  /// These handlers and all that they lead to, by calls, messages and scans.
  public func handlers(from starts: [HandlerID]) -> [HandlerID] {
    index.handlers(below: starts.map(\.index), in: arcs)
  }

  /// The handlers of the scans that select a row in this state, at whatever age.
  public func visits(of row: Int, in state: RowState) -> [HandlerID] {
    scans.compactMap { graph[$0].row }.filter { $0.declared == row && $0.selects(state) }.compactMap(\.visit)
  }
}
