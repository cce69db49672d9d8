import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW401: a plan that has taken in what was none of its business.
enum OrchestratorCreep: Rule {
  private static let share = 0.25
  private static let teams = 3

  static let guide = RuleGuide(
    code: "HW401", title: "orchestrator that grows", grade: .warning,
    what: """
      A core node calls or commands several others, and more than a quarter of them are not core, or they belong to \
      more than \(teams) other teams (M20).
      """,
    why: """
      Every new reaction to an event needs a change in the orchestrator. In the end every team's release waits for one \
      team's review, and one repository holds the business logic of all teams.
      """,
    failing: """
      name: sign-up
      nodes:
        web: {kind: client, do: [{call: accounts, timeout: 9s}]}
        accounts:
          work: durable
          do: [{call: profile}, {call: billing}, {call: newsletter, on_error: ignore}]
        profile: {do: [{write: profile_row, key: user_id}]}
        billing: {do: [{write: billing_row, key: user_id}]}
        newsletter: {do: [{write: subscription, key: user_id}]}
      workflow: {start: web, core: [accounts, profile, billing]}
      expect: {once: [profile_row]}
      """,
    passing: """
      name: sign-up
      channels: {sign_ups: {kind: topic, dlq: true, redrive: marketing}}
      nodes:
        web: {kind: client, do: [{call: accounts, timeout: 9s}]}
        accounts:
          work: durable
          do: [{call: profile}, {call: billing}, {publish: sign_ups}]
        profile: {do: [{write: profile_row, key: user_id}]}
        billing: {do: [{write: billing_row, key: user_id}]}
        newsletter: {trigger: sign_ups, do: [{write: subscription, key: user_id}]}
      workflow: {start: web, core: [accounts, profile, billing]}
      expect: {once: [profile_row]}
      """,
    fix: "publish an event, and let the interested services subscribe",
    references: [
      "Jack Vanlightly, Coordinated Progress (2025), part 4: https://jack-vanlightly.com"
    ],
    remedies: [.event], isAboutNonCoreNodes: true)

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return design.coupling.orchestrators.orchestrators.compactMap { orchestrator in
      let name = graph[orchestrator.node].name
      let others = orchestrator.indirect.map { graph[$0].name }
      if orchestrator.share > share {
        return Finding(
          name, "`\(name)` also orchestrates \(listed(others)), outside the workflow's core",
          at: .node(orchestrator.node),
          names: others, related: orchestrator.indirect.prefix(3).map { .init(.node($0), "could subscribe instead") })
      }
      let strangers = orchestrator.teams.filter { $0 != graph[orchestrator.node].team }
      guard strangers.count > teams else { return nil }
      return Finding(
        name, "`\(name)` orchestrates nodes of \(strangers.count) other teams: \(strangers.joined(separator: ", "))",
        at: .node(orchestrator.node))
    }
  }
}
