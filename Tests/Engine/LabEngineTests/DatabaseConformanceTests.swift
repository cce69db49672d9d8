import ClusterModel
import Documents
import GraphNodes
import LabTesting
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Testing

@testable import GraphFile

/// Method: the model runs each experiment of Tests/Conformance/postgres in every order, and must have the outcomes
/// that the real database had (Tests/Conformance/README.md).
@Suite struct DatabaseConformanceTests {
  private static let folder = Repository.path("Tests/Conformance/postgres")
  private static let experiments = TextFile.names(in: folder, ending: ".yaml").map { String($0.prefix { $0 != "." }) }

  /// The experiments that the manual lists as different, with their levels.
  private static let postgresLimits: [String: [Isolation]] = [
    "delete-against-insert": [.serializable], "delete-against-upsert": [.serializable],
    "delete-and-insert-again": [.readCommitted], "delete-missing-row": Isolation.allCases,
    "on-conflict-against-lock": Isolation.allCases, "refusal-keeps-the-lock": [.readCommitted],
  ]

  private static let mySQLLimits: [String: [Isolation]] = [
    "delete-missing-row": Isolation.allCases, "refusal-keeps-the-lock": [.readCommitted],
  ]

  /// What one client saw. Where a transaction is aborted is left out, because nothing before that takes effect.
  private struct Client: Hashable, CustomStringConvertible {
    var results: [String] = []
    var hasWaited = false
    var end = "open"

    var description: String { end == "aborted" ? end : "\(results) \(hasWaited ? "waited, " : "")\(end)" }
  }

  private struct Outcome: Hashable, CustomStringConvertible {
    var clients = [Client(), Client()]
    var rows: [String: String] = [:]

    var description: String { "\(clients) \(rows.filter { $1 != "missing" }.map { "\($0)=\($1)" }.sorted())" }
  }

  @Test(
    arguments: [("postgres", ""), ("postgres", "database: postgresql\n"), ("mysql", "database: mysql\n")])
  func `the model has the real outcomes, but for the limits that the manual states`(system: String, key: String) throws
  {
    let limits = system == "mysql" ? Self.mySQLLimits : Self.postgresLimits
    let file = try #require(TextFile.read(Repository.path("Tests/Conformance/\(system)/observed.json")))
    var findings = Findings(checking: Array(file.utf8), file: "observed.json")
    let observed = try #require(YamlDocument.read(&findings)?["experiments"])
    let manual = try #require(TextFile.read(Repository.path("docs/rows.md")))
    #expect(Self.experiments.count >= 25)
    for name in Sweep.table(Self.experiments, small: 2) {
      let text = try #require(TextFile.read("\(Self.folder)/\(name).yaml"))
      for level in Isolation.allCases {
        let real = Self.outcomes(in: observed.all(name, "outcomes"), at: level)
        let model = try Self.outcomes(
          of: key + text.replacing("isolation: read_committed", with: "isolation: \(level.rawValue)"))
        let isLimit = limits[name]?.contains(level) == true
        let difference =
          "only real: \(real.subtracting(model).sorted())\nonly model: \(model.subtracting(real).sorted())"
        #expect(!real.isEmpty && (real == model) != isLimit, "\(name), \(level)\n\(difference)")
      }
      #expect(limits[name] == nil || manual.contains("`\(name)`"), "the manual does not list \(name)")
    }
  }

  private static func outcomes(in observed: [Item], at level: Isolation) -> Set<String> {
    let outcomes = observed.filter { $0.at("orders", level.rawValue) != nil }.map { item in
      let clients = ["a", "b"].map { name in
        Client(
          results: item.all(name, "gave").compactMap(\.text).filter { !["wrote", "commit", "rollback"].contains($0) },
          hasWaited: !item.all(name, "waited").isEmpty, end: item.at(name, "end")?.text ?? "")
      }
      let rows = item.entries("rows").map { ($0.name, $0.value.text ?? "") }
      return Outcome(clients: clients, rows: Dictionary(uniqueKeysWithValues: rows))
    }
    return Set(outcomes.map(\.description))
  }

  /// Takes the statements of two concurrent requests in every order.
  private static func outcomes(of design: String) throws -> Set<String> {
    let calls = ["a", "b"].map { "[{call: db.\($0), timeout: none, on_error: ignore}]" }.joined(separator: ", ")
    let text = design.replacing("\nnodes:\n", with: "\nnodes:\n  web: {kind: client, do: [{parallel: [\(calls)]}]}\n")
    let decoded = GraphReader.decode(text, file: "experiment.yaml")
    let graph = try #require(decoded.graph, "\(decoded.diagnostics.map(\.message))\n\(text)")
    let deployment = Deployment(graph, logs: .ideal)
    var (cluster, scratch) = (Cluster(deployment), Cluster<LabMachine>.Scratch())
    cluster.start(into: &scratch)
    var start = Outcome()
    for row in graph.rows { start.rows[graph[row.name]] = row.name(of: row.initial) }
    var (found, seen): (Set<String>, Set<Visit>) = ([], [])
    var pending = [(cluster, start, Action<LabMachine>.invoke(deployment.machine(of: NodeID(0)), .trigger(root: 1)))]
    while var (cluster, outcome, action) = pending.popLast() {
      cluster.apply(action, into: &scratch)
      for case .observed(_, .work(let observation)) in scratch.events { note(observation, in: &outcome, graph) }
      guard seen.insert(Visit(state: cluster.fingerprint, outcome: outcome)).inserted else { continue }
      let enabled = cluster.enabledActions()
      if enabled.isEmpty { found.insert(outcome.description) }
      // Only the order of statements matters, so a message arrives at once.
      if let delivery = enabled.first(where: { if case .fire = $0 { false } else { true } }) {
        action = delivery
        pending.append((cluster, outcome, action))
      } else {
        pending += enabled.map { (cluster, outcome, $0) }
      }
    }
    return found
  }

  private struct Visit: Hashable {
    let state: UInt64
    let outcome: Outcome
  }

  private static func note(_ observation: WorkObservation, in outcome: inout Outcome, _ graph: Graph) {
    func client(_ unit: WorkUnit) -> Int? { ["a", "b"].firstIndex { $0 == graph[unit.handler].name } }
    switch observation {
    case .finished(let unit): if let client = client(unit) { outcome.clients[client].end = "committed" }
    case .failed(let unit, _, _):
      if let client = client(unit), outcome.clients[client].end == "open" {
        outcome.clients[client].end = "rolled_back"
      }
    case .row(let event):
      guard let client = client(event.unit), let name = graph[event.step].rowName else { return }
      let state = RowState(raw: event.state)
      let word =
        graph[event.step].row?.declared.map { graph.rows[$0].name(of: state) }
        ?? (state == .missing ? "missing" : "found")
      switch event.outcome {
      case .found, .missing: outcome.clients[client].results.append(word)
      case .refused: outcome.clients[client].results.append("refused")
      case .blocked: outcome.clients[client].hasWaited = true
      case .unserializable, .deadlocked: outcome.clients[client].end = "aborted"
      case .wrote: outcome.rows[graph[name]] = word
      case .locked, .stale, .scanned, .staged, .expired: break
      }
    default: break
    }
  }
}
