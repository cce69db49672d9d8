import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: a design that states each setting of a client library, and one mistake in it.
@Suite struct ClientKeyTests {
  private static let design = """
    channels:
      orders: {kind: topic, on_shutdown: requeue}
    nodes:
      web: {kind: client, do: [{publish: orders}, {send: mails}]}
      flow:
        work: durable
        on_restart: abandon
        trigger: {orders: {on_error: skip_rest, isolation: read_uncommitted}}
        do: [{tx: [{write: order}]}]
      mailer: {trigger: mails, do: [{effect: mail}]}
      tally: {kind: stream, trigger: {orders: {isolation: read_committed}}, do: [{write: sum}]}
    expect: {}
    """

  @Test func `the keys reach the design`() throws {
    let graph = try #require(GraphReader.decode(Self.design, file: "clients.yaml").graph)
    let readers = [1, 3].map { graph.reader(NodeID($0), of: ChannelID(0)) }
    #expect(readers.map(\.onError) == [.skipRest, nil])
    #expect(readers.map(\.isolation) == [.readUncommitted, .readCommitted])
    #expect(graph.channels.map(\.onShutdown) == [.requeue, .kill])
    #expect(graph.nodes[1].onRestart == .abandon)
  }

  @Test(arguments: [
    ("skip_rest", "skip, partial: all", "on_error", "not both"),
    ("skip_rest", "ignore", "ignore", "write `on_error: skip`"),
    ("skip_rest", "retry, max_poll_records: 9", "max_poll_records", "write `batch: 9`"),
    ("isolation: read_committed", "on_error: skip", "on_error", "not for stream jobs"),
    ("trigger: mails", "trigger: {mails: {isolation: read_committed}}", "isolation", "is for topics"),
    ("trigger: mails", "ack: before, trigger: {mails: {on_error: later}}", "later", "`ack: after`"),
    ("trigger: mails", "trigger: mails, on_restart: resume", "on_restart", "is for durable nodes"),
    ("trigger: mails", "trigger: mails, on_error: skip", "on_error", "trigger: {CHANNEL: {on_error: skip}}"),
    ("{write: order}]", "{write: order}], isolation: read_uncommitted", "read_uncommitted", "weakest level"),
  ])
  func `a mistake has its cause and its place`(_ old: String, _ new: String, _ place: String, _ cause: String) {
    let decoded = GraphReader.decode(Self.design.replacing(old, with: new), file: "clients.yaml")
    #expect(decoded.graph == nil)
    #expect(decoded.diagnostics.map { decoded.source.text(in: $0.span) } == [place])
    #expect(decoded.diagnostics.allSatisfy { ($0.message + ($0.hint ?? "")).contains(cause) }, "\(decoded.diagnostics)")
  }
}
