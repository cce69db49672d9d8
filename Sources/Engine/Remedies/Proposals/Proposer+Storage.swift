import CouplingAnalysis
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// Remedies for where a row lives and for how long, and for the state of stream jobs.
extension Proposer {
  /// For each row with `expires`: lengths that outlast the run, every assumed outage, and every repeat.
  var longerExpiries: [Proposal] {
    suspectedRows.flatMap { row -> [Proposal] in
      guard let expires = graph.rows[row].expires else { return [] }
      let name = graph[graph.rows[row].name]
      let users = graph.steps.filter { $0.row?.declared == row }.map(\.handler)
      let delays = [
        run?.outage, graph.expectations.ridesOut.map(\.length).max(), graph.maxOutage,
        users.map { coupling.redrive[$0] ?? .forever }.max(),
      ]
      let lengths = delays.compactMap { $0?.finite }.map { max($0, expires).withMargin }.sorted()
      var endless = Change(.noExpiry, name, [.remove(["rows", name, "expires"])])
      endless.burden = .lastResort
      endless.assumption = Assumption(
        "there is room to keep every `\(clipped(name))` row forever",
        ask: "is there room to keep every `\(clipped(name))` row forever?")
      return lengths.map { [Change(.expiry, name, [.set(["rows", name, "expires"], to: .duration($0))])] } + [[endless]]
    }
  }

  /// Moves a row from memory to the database, or to the state of its stream job, which can use no database row.
  var storedRows: [Proposal] {
    suspectedRows.filter { graph.rows[$0].isInMemory && !index.isCache($0) }.map { row in
      let name = graph[graph.rows[row].name]
      let isInJob = graph.rows[row].owner.map { graph[$0].kind } == .stream
      let keys = isInJob ? ["memory"] : ["memory", "in"]
      return [Change(.storedRow, name, keys.map { .remove(["rows", name, $0]) })]
    }
  }

  /// A job counts each record once only if it and the jobs that feed it commit with their offsets, and the first of
  /// them drops what a producer has sent twice.
  var exactlyOnceChains: [Proposal] {
    let writers = index.nodes(of: steps.filter(isWrite)).filter { graph[$0].kind == .stream }
    return writers.flatMap { writer -> [Proposal] in
      let chain = jobs(feeding: writer)
      let commits = chain.flatMap(commitsWithOffsets)
      let heads = chain.filter { job in
        graph[job].work == .none && (producers(for: job).isEmpty || !producers(for: job).allSatisfy(chain.contains))
      }
      let followers = chain.filter { !heads.contains($0) }
      return [commits, heads.map(droppingRepeats) + followers.flatMap(commitsWithOffsets)]
    }
  }

  private var suspectedRows: [Int] { steps.compactMap { graph[$0].row?.declared }.withoutRepeats }

  private func producers(for node: NodeID) -> [NodeID] {
    index.nodes(of: graph[node].handlers.flatMap { graph[$0].channels }.flatMap(index.publishers))
  }

  /// The job itself, and those from which its records come through nothing but jobs.
  private func jobs(feeding job: NodeID) -> [NodeID] {
    var chain = [job]
    var next = 0
    while next < chain.count {
      chain += producers(for: chain[next]).filter { graph[$0].kind == .stream && !chain.contains($0) }
      next += 1
    }
    return chain
  }

  private func commitsWithOffsets(_ job: NodeID) -> [Change] {
    let node = graph[job]
    let statesKept = node.state == .kept && draft.writes("state", of: .node(node.name))
    return (node.guarantee == .exactlyOnce ? [] : [set("guarantee", "exactly_once", on: job, .exactlyOnce)])
      + (statesKept ? [set("state", "rewound", on: job, .exactlyOnce)] : [])
  }

  /// One edit with the guarantee: without it, a real job stores the ids and the counts in separate writes.
  private func droppingRepeats(_ job: NodeID) -> Change {
    // Pruning may remove an earlier edit of the guarantee, so this one repeats it.
    let earlier = draft.changes.filter {
      [.exactlyOnce, .guarantee].contains($0.kind) && $0.subject == graph[job].name
    }
    let settings = earlier + commitsWithOffsets(job) + [set("work", "idempotent", on: job, .idempotent)]
    var change = Change(settings[0].kind, graph[job].name, settings.flatMap(\.operations))
    change.assumption = Assumption(
      "the code of `\(clipped(graph[job].name))` keeps the ids of its records, and drops a repeat",
      ask: "can `\(clipped(graph[job].name))` keep the ids of its records, and drop a repeat?")
    return change
  }
}
