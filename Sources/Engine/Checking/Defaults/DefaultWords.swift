import GraphFile
import Primitives
import ProgressGraph
import Results
import Text

/// The sentences about the open defaults of one design.
struct DefaultWords {
  let graph: Graph

  func name(of open: OpenDefault) -> DefaultName { DefaultName(node: graph[open.node].name, key: open.key.rawValue) }

  /// What the model takes for granted in place of these defaults: one clause for each key.
  func assumptions(_ defaults: [OpenDefault]) -> [String] {
    defaults.grouped(by: \.key).map { alike in
      let nodes = list(alike.map { graph[$0.node].name })
      return "\(alike.count > 1 ? "each of " : "")\(nodes) \(carefulBehaviour(alike[0].key))"
    }
  }

  func assumption(aboutInboxes transactions: [StepID]) -> String {
    let nodes = list(transactions.map { graph[graph[graph[$0].handler].node].name }.withoutRepeats)
    return "the `tx` of \(nodes) is an inbox, which skips a repeated request (`dedup`)"
  }

  /// - Parameter harm: what goes wrong with them, as a clause.
  func message(_ defaults: [OpenDefault], harm: String) -> String {
    let conditions = defaults.flatMap { assumptions([$0]) }.joined(separator: ", or ")
    let real = defaults.flatMap(\.sites).map(\.real.behaviour).withoutRepeats.joined(separator: ", and ")
    return "the check assumes that \(conditions); by default, \(real), and then \(harm)"
  }

  func hint(_ defaults: [OpenDefault]) -> String {
    defaults.map { open in
      let setting = open.sites.map(\.real.realSetting).withoutRepeats.joined(separator: " and ")
      return "look at \(setting), then write \(statement(of: open)), or the value that you find "
        + "(by default `\(open.sites[0].real.value)`)"
        + (open.key == .poll ? "; a larger poll needs an `on_error`, such as `retry`, to keep its order" : "")
    }.joined(separator: "; ")
  }

  private func carefulBehaviour(_ key: ClientDefault.Key) -> String {
    switch key {
    case .confirmation: "waits for the broker to confirm a send"
    case .poll: "polls one record at a time"
    case .onError: "retries a failed record before it takes the next"
    case .isolation: "reads with `read_committed`"
    case .concurrency: "has a `concurrency` of 1"
    case .startID: "gets the same execution id from a repeated start"
    case .onRestart: "resumes its open runs after a crash"
    }
  }

  private func carefulValue(of open: OpenDefault) -> String {
    switch open.key {
    case .confirmation: return "true"
    case .poll, .concurrency: return "1"
    case .onError: return Reader.ErrorResponse.retry.rawValue
    case .isolation: return Reader.Isolation.readCommitted.rawValue
    case .onRestart: return RestartResponse.resume.rawValue
    case .startID:
      let memory = graph[open.node].startMemory
      if case .window(let length) = memory { return length.written }
      return memory == .running ? "running" : "forever"
    }
  }

  /// The careful value, and where it goes.
  private func statement(of open: OpenDefault) -> String {
    let channels = open.channels.map { graph[$0].name }
    let setting = "\(open.key.rawValue): \(carefulValue(of: open))"
    if open.key == .confirmation { return "`\(setting)` on each step that sends to \(list(channels))" }
    guard open.key.isOfReader else { return "`\(setting)` on \(list([graph[open.node].name]))" }
    return "`trigger: {\(channels.map { "\(clipped($0)): {\(setting)}" }.joined(separator: ", "))}`"
  }

  private func list(_ names: [String]) -> String { enumerated(names.map { "`\(clipped($0))`" }, limit: 4) }
}
