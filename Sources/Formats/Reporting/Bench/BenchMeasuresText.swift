import Documents
public import LogBench
import Primitives

/// What the protocols cost, side by side: measured in uniform time.
public enum BenchMeasuresText {
  private struct Column: Sendable {
    var title: String
    var value: @Sendable (BenchMeasures) -> String
  }

  private static let columns = [
    Column(title: "machines") { "\($0.machines)" },
    Column(title: "delays") {
      delays($0.delaysToCommit) + ($0.batchingWait == .zero ? "" : " + \(outage($0.batchingWait))")
    },
    Column(title: "at client") { delays($0.delaysAtClient) },
    Column(title: "messages") { "\($0.messagesToCommit) of \($0.messages)" },
    Column(title: "writes") { "\($0.writes)" },
    Column(title: "on path") { delays($0.writesOnPath) },
    Column(title: "one slow") { $0.survivesSlowMachine ? "as fast" : "slower" },
    Column(title: "orderer lost") { outage($0.outage) },
    Column(title: "restarted") { outage($0.restartOutage) },
    Column(title: "disks") { $0.disksTolerated.map { "\($0)" } ?? "any" },
    Column(title: "via orderer") { "\($0.copiesThroughOrderer)" },
    Column(title: "zones") { "\($0.copiesBetweenZones)" },
  ]

  public static func bytes(of measures: [BenchMeasures], style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    let names = measures.map(\.kind.rawValue)
    let width = widest(names) + 2
    let cells = measures.map { measure in columns.map { $0.value(measure) } }
    let widths = columns.indices.map { column in widest([columns[column].title] + cells.map { $0[column] }) + 2 }
    text.blanks(width)
    text.line(cells: columns.map(\.title), padded: widths, .muted)
    for (name, row) in zip(names, cells) {
      text.add(name, padded: width, .strong)
      text.line(cells: row, padded: widths)
    }
    text.line()
    text.paragraph(
      "Delays: one-way messages from the append's arrival at the log until it is acknowledged, plus its wait for a "
        + "batch; at client: two more. Messages: those sent until then, out of all for one append. Writes: "
        + "durable writes per append; on path: the sequential ones before its acknowledgement. One slow: whether a "
        + "slow machine other than the orderer slows appends down. Orderer lost: the time to the next acknowledgement "
        + "if the orderer never returns; restarted: if it restarts at once. Disks: how many can be lost without "
        + "losing an acknowledged entry. Via orderer: how often the entry reaches or leaves the orderer. Zones: "
        + "copies sent between three zones, each with one replica.",
      .muted)
    return text.bytes
  }

  private static func delays(_ count: Double?) -> String {
    guard let count else { return "-" }
    return count == count.rounded() ? "\(Int(count))" : "\((count * 10).rounded() / 10)"
  }

  private static func outage(_ duration: SimDuration?) -> String {
    duration.map { "\($0.microseconds / 1_000) ms" } ?? "never ends"
  }
}

/// The same as one JSON object, `headway.logcompare/1`. Times are milliseconds of virtual time.
public enum BenchMeasuresJSON {
  public static func bytes(of measures: [BenchMeasures]) -> [UInt8] {
    JSONWriter.document(schema: "headway.logcompare/1") { writer in
      writer.list("protocols", measures) { writer, measure in
        writer.field("protocol", measure.kind.rawValue)
        writer.field("machines", measure.machines)
        writer.field("delaysToCommit", measure.delaysToCommit)
        writer.field("delaysAtClient", measure.delaysAtClient)
        writer.field("messagesToCommit", measure.messagesToCommit)
        writer.field("messages", measure.messages)
        writer.field("writes", measure.writes)
        writer.field("writesOnPath", measure.writesOnPath)
        writer.field("survivesSlowMachine", measure.survivesSlowMachine)
        writer.field("outageMs", measure.outage.map { Double($0.microseconds) / 1_000 })
        writer.field("restartOutageMs", measure.restartOutage.map { Double($0.microseconds) / 1_000 })
        writer.field("disksTolerated", measure.disksTolerated)
        writer.field("batchingWaitMs", Double(measure.batchingWait.microseconds) / 1_000)
        writer.field("copiesThroughOrderer", measure.copiesThroughOrderer)
        writer.field("copiesBetweenZones", measure.copiesBetweenZones)
      }
    }
  }
}
