import Documents
import GraphFile
import Primitives
public import ProgressGraph
import Reporting

/// A design as data, `headway.graph/1`: what the reader made of the file, names instead of positions, edges derived.
public enum GraphJSON {
  public static func bytes(of graph: Graph) -> [UInt8] {
    var writer = JSONWriter()
    writer.object { writer in
      writer.field("schema", "headway.graph/1")
      writer.field("name", graph.name)
      writer.field("summary", graph.summary)
      if let database = graph.database { writer.field("database", database.rawValue) }
      writer.list("nodes", graph.nodes) { write($1, of: graph, to: &$0) }
      writer.list("channels", graph.channels) { write($1, of: graph, to: &$0) }
      writer.list("edges", graph.edges()) { writer, edge in
        writer.field("from", name(of: edge.from, in: graph))
        writer.field("to", name(of: edge.to, in: graph))
        writer.field("kind", edge.kind.rawValue)
        writer.field("oneWay", edge.isOneWay)
      }
      writer.object("workflow") { writer in
        writer.field("start", graph.workflow.start.map { graph[$0].name })
        writer.words("core", graph.workflow.core.map { graph[$0].name })
        writer.field("mustComplete", graph.workflow.mustComplete)
        if !graph.workflow.unique.isEmpty { writer.words("unique", graph.workflow.unique.map { graph[$0] }) }
        guard !graph.workflow.belongsTo.isEmpty else { return }
        writer.list("belongsTo", graph.workflow.belongsTo) { writer, link in
          writer.field("field", graph[link.field])
          writer.field("owner", graph[link.owner])
        }
      }
      if !graph.expectations.oncePerValue.isEmpty {
        writer.list("oncePerValue", graph.expectations.oncePerValue) { writer, entry in
          writer.field("effect", graph[entry.effect])
          writer.field("by", graph[entry.field])
        }
      }
      let perRequest = graph.expectations.values.filter { $0.source == .statedRequest }
      if !perRequest.isEmpty { writer.words("oncePerRequest", perRequest.map { graph[$0.effect] }) }
      if !graph.rows.isEmpty { writeRows(of: graph, to: &writer) }
      let expected = graph.expectations
      if !graph.rows.isEmpty || !expected.implies.isEmpty { writer.words("implies", expected.implies.map(graph.text)) }
      if !expected.forbidden.isEmpty { writer.words("neverEffects", expected.forbidden.map { graph[$0] }) }
      writer.words("scenarios", graph.scenarios.map(\.name))
    }
    return writer.finish()
  }

  private static func writeRows(of graph: Graph, to writer: inout JSONWriter) {
    writer.list("rows", Array(graph.rows.enumerated())) { writer, entry in
      writer.field("name", graph[entry.element.name])
      write(graph.settings(of: entry.element), to: &writer)
      let ending = graph.expectations.ends.first { $0.row == entry.offset }
      if let ending { writer.words("ends", ending.states.map(entry.element.name)) } else { writer.null("ends") }
    }
  }

  private static func write(_ node: Node, of graph: Graph, to writer: inout JSONWriter) {
    writer.field("name", node.name)
    writer.field("kind", node.kind.rawValue)
    writer.field("work", node.work.rawValue)
    writer.field("team", node.team)
    writer.field("declared", !node.isImplied)
    writer.words("triggers", node.handlers.flatMap { graph[$0].triggers }.map { word(for: $0, in: graph) })
    let steps = node.handlers.flatMap { handler in graph.stepIDs.filter { graph[$0].handler == handler } }
    writer.words("steps", steps.map { graph[$0].label })
    writeSettings(of: node, in: graph, to: &writer)
    write(graph.settings(of: node), to: &writer)
    writer.list("stepSettings", steps) { writer, step in
      writer.field("handler", graph[graph[step].handler].name)
      writer.field("step", graph[step].label)
      writer.field("verb", graph[step].keyword)
      writer.field("parent", graph[step].parent.map { graph[$0].label })
      writer.field("undo", graph[step].undo.map { graph[$0].label })
      write(graph.settings(of: step), to: &writer)
      if let block = graph.block(around: step) { writer.words("under", block.path) }
    }
  }

  static func write(_ settings: [Setting], to writer: inout JSONWriter) {
    writer.object("settings") { writer in for setting in settings { writer.field(setting.key, setting.value) } }
  }

  private static func write(_ channel: Channel, of graph: Graph, to writer: inout JSONWriter) {
    writer.field("name", channel.name)
    writer.field("kind", channel.kind.rawValue)
    writer.field("log", channel.log?.protocol.rawValue)
    writer.field("key", channel.key.map { graph[$0] })
    writer.field("deadLetters", channel.deadLetters.map { graph[$0].name })
    writer.field("from", channel.source.map { graph[$0].name })
    writer.field("declared", channel.isDeclared)
    writeSettings(of: channel, in: graph, to: &writer)
    write(graph.settings(of: channel), to: &writer)
  }

  private static func word(for trigger: Trigger, in graph: Graph) -> String {
    switch trigger {
    case .rpc: "rpc"
    case .start: "start"
    case .boot: "on boot"
    case .scan: "scan"
    case .channel(let channel): graph[channel].name
    case .every(let period): "every \(period.microseconds / 1_000)ms"
    case .cron(let period): "cron \(period.microseconds / 1_000)ms"
    }
  }

  static func name(of place: Edge.End, in graph: Graph) -> String {
    switch place {
    case .node(let node): graph[node].name
    case .channel(let channel): graph[channel].name
    }
  }
}
