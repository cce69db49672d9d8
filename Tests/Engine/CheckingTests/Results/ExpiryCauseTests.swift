import LabTesting
import ProgressGraph
import Reporting
import Results
import Testing

/// Method: one join loses its match under different expectations. The checks record no traces.
@Suite struct ExpiryCauseTests {
  private static let closedWindow = "the 5m window of `pair` had closed"

  private func join(expecting expectations: String, late: String = "", maxOutage: String = "1h") throws -> ResultDesign
  {
    try ResultDesign(
      """
      max_outage: \(maxOutage)
      rows:
        pair: {by: id, states: [ordered], in: matcher, expires: 5m}
        status: {by: id, states: [open, shipped], initial: open}
      channels:
        orders: {kind: topic, key: id, dlq: true, redrive: shop}
        bills: {kind: topic, key: id, dlq: true, redrive: shop}
        payments: {kind: topic, key: id, dlq: true, redrive: shop}
        matches: {kind: topic, key: id, dlq: true, redrive: shop}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        billing: {trigger: bills, do: [{effect: charge, key: id}, {publish: payments}]}
        matcher:
          kind: stream
          guarantee: exactly_once
          handlers:
            orders: [{write: pair, to: ordered}, {publish: bills}]
            payments: [{read: pair, found: [{publish: matches}], missing: [\(late)]}]
        shipping: {trigger: matches, do: [{effect: parcel, key: id}, {write: status, to: shipped}]}
      workflow: {unique: [id]}
      expect: {\(expectations)}
      """)
  }

  private func fixture(_ name: String) throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/\(name).yaml")))
  }

  private func text(of graph: GraphReport) -> String {
    let report = Report(command: .check, seed: 1, logs: .ideal, graphs: [graph])
    let style = TextStyle(isColoured: false, glyphs: .unicode, width: 100)
    return String(decoding: ReportText.bytes(of: report, style: style, detail: .short), as: UTF8.self)
  }

  @Test(arguments: [
    ("once: [parcel]", ""), ("implies: [{if: charge, then: parcel}]", ""), ("ends: {status: [shipped]}", ""),
    ("all_or_none: [[charge, parcel]]", ""), ("eventually: [parcel]", "{effect: alert, key: id}"),
    ("never: [alert]", "{effect: alert, key: id}"),
  ])
  func `a failure by a closed window names it`(expectations: String, late: String) throws {
    #expect(try text(of: join(expecting: expectations, late: late).check()).contains(Self.closedWindow))
  }

  @Test func `a report with many entries names the window`() throws {
    let design = try #require(TextFile.read(Repository.path("Graphs/order-validation/as-found.yaml")))
    let report = try ResultDesign(design.replacing(/(?s)\nscenarios:.*/, with: "")).check()
    #expect(text(of: report).replacing(/\s+/, with: " ").contains("the 5m window of `order` had closed"))
  }

  @Test func `another failure of the same run is not blamed on the window`() throws {
    let design = try join(expecting: "never: [charge], ends: {status: [shipped]}")
    let anomalies = try design.run(["{crash: billing, before: charge, restart: 10m}"]).anomalies
    #expect(anomalies.filter { $0.code == .stuck }.map { $0.account?.expiredRow?.name } == ["pair"])
    #expect(anomalies.filter { $0.code == .state }.map { $0.account?.expiredRow?.name } == [nil])
  }

  @Test func `a repeat names the marker that expired`() throws {
    #expect(try text(of: ResultDesign(fixture("state/marker-expires")).check()).contains("`seen` had expired after 3d"))
  }

  @Test(arguments: [
    ("", "1h", true), ("", "1m", false), ("at_most_once: [parcel]", "1h", false),
    ("tolerate: [{anomaly: LOST, because: rare}]", "1h", false),
  ])
  func `a window that loses work which nothing requires is a warning`(
    expectations: String, maxOutage: String, warns: Bool
  ) throws {
    let design = try fixture("state/join-is-optional").replacing("at_most_once: [parcel]", with: expectations)
    let report = try ResultDesign("max_outage: \(maxOutage)\n" + design).check()
    #expect(report.diagnostics.contains { $0.code == "HW908" && $0.message.contains("`pair`") } == warns)
  }
}
