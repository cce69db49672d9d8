import Primitives
package import Results
import Text

/// The summary that replaces the trace of a run under load: charts, tables and conclusions.
struct LoadSummary {
  /// The row limit of a table; the JSON report has all rows.
  private static let mostRows = 12

  let load: LoadReport

  func write(to text: inout StyledText) {
    writeCharts(to: &text)
    for table in tables {
      let widths = table[0].indices.map { column in widest(table.map { $0[column] }) }
      for (position, row) in table.enumerated() {
        let ink: Ink = position == 0 ? .muted : .plain
        text.add(row[0], padded: widths[0], ink)
        for (cell, width) in zip(row, widths).dropFirst() { text.add(cell, rightAligned: width + 2, ink) }
        text.line()
      }
      text.line()
    }
  }

  var markdownLines: [String] {
    tables.flatMap { table in
      let rows = table.map { markdownRow($0.map(markdown)) }
      return ["", rows[0], "|---|" + String(repeating: "--:|", count: table[0].count - 1)] + rows.dropFirst()
    }
  }

  private func writeCharts(to text: inout StyledText) {
    let charts = load.mainCharts
    let names = (charts.map { displayWidth(clipped($0.name, to: 20)) }.max() ?? 0) + 2
    let (columns, ticks) = text.style.width >= names + 60 ? (40, 4) : (12, 1)
    text.blanks(names + 9)
    for tick in 0...ticks {
      text.add(
        SimDuration.microseconds(load.span.microseconds / Int64(ticks) * Int64(tick)).rough, padded: columns / ticks,
        .muted)
    }
    text.line()
    for chart in charts {
      let values = chart.values(columns, over: load.span)
      text.add(clipped(chart.name, to: 20), padded: names, .strong)
      text.add(chart.kind.rawValue, padded: 9)
      let bars = chart.bars(values, isASCII: text.style.glyphs == .ascii)
      text.add(
        String(String.UnicodeScalarView(bars)),
        chart.kind == .inTime ? .good : chart.kind == .waiting ? .warning : .accent)
      text.line("  " + chart.words(for: values.compactMap(\.self).last))
    }
    text.line()
  }

  // MARK: Tables

  private var tables: [[[String]]] { [periods, nodes, channels].filter { $0.count > 1 } }

  private var periods: [[String]] {
    var rows = [[""] + load.periodEnds.map { "until \($0.rough)" }]
    for answers in load.mainAnswers {
      func row(_ label: String, _ cell: (LoadReport.Service) -> String) {
        rows.append([label] + answers.periods.map(cell))
      }
      row("\(answers.countsTriggers ? "triggers of" : "calls to") \(clipped(answers.node, to: 30))") {
        thousands($0.outcomes.started)
      }
      row("  \(answers.served)") { percent($0.outcomes.inTime, of: $0.outcomes.started) }
      let others = [
        ("late", \LoadReport.Outcomes.late), ("refused", \.refused), ("timed out", \.timedOut), ("failed", \.failed),
      ]
      for (label, count) in others where answers.whole.outcomes[keyPath: count] > 0 {
        row("  \(label)") { thousands($0.outcomes[keyPath: count]) }
      }
      row("  p50, p99") { $0.latency.map { "\($0.p50.rough), \($0.p99.rough)" } ?? "-" }
    }
    for call in load.calls.filter({ $0.sent != $0.meant }).prefix(Self.mostRows) {
      let attempts = zip(call.sent, call.meant).map { $1 == 0 ? "-" : tenths(Double($0) / Double($1)) }
      rows.append(["\(clipped(call.from, to: 20)) -> \(clipped(call.step, to: 20)), attempts"] + attempts)
    }
    return rows
  }

  private var nodes: [[String]] {
    let busiest = load.nodes.filter { $0.places != nil && $0.busyTime > .zero }.sorted { $0.lineTime > $1.lineTime }
    return [["", "done", "busy", "waits on", "most waiting", "p99 wait", "refused", "wasted"]]
      + busiest.prefix(Self.mostRows).map { node in
        [
          clipped(node.name, to: 30), rate(node.ended, in: load.length), load.utilisation(of: node).map(percent) ?? "-",
          load.heldFor(node).map { "\(clipped($0.target, to: 20)) \(percent($0.share))" } ?? "-",
          thousands(node.mostWaiting),
          node.wait?.p99.rough ?? "-", thousands(node.refused), thousands(node.inVain),
        ]
      }
  }

  private var channels: [[String]] {
    [["", "stored", "done", "most waiting", "oldest", "not empty for", "refused"]]
      + load.channels.filter { $0.stored > 0 }.sorted { $0.lineTime > $1.lineTime }.prefix(Self.mostRows).map {
        channel in
        [
          clipped(channel.name, to: 30), thousands(channel.stored), rate(channel.ended, in: load.length),
          thousands(channel.mostWaiting), channel.oldest.rough, channel.undrained.rough, thousands(channel.refused),
        ]
      }
  }

  // MARK: Sentences

  /// The conclusions about the run; empty if the design has no load expectations and the run has too few requests.
  var sentences: [String] {
    guard let afterwards = load.afterwards else { return [] }
    let answers = load.mainAnswers.filter { $0.isExpected || load.triggers >= 100 }
    return answers.compactMap { sentence(on: $0, afterwards) } + load.channels.compactMap(sentence) + unlimitedLine
      + (answers.contains { $0.overload == .metastable || $0.overload == .tooMuchLoad }
        ? [load.bottleneck].compactMap { $0.map { $0.words + "." } } : [])
  }

  private func sentence(on answers: LoadReport.Answers, _ afterwards: SimInstant) -> String? {
    let who = "\(answers.countsTriggers ? "triggers of" : "calls to") `\(clipped(answers.node))`"
    guard let overload = answers.overload, let from = answers.judgedFrom else {
      guard afterwards > .start, let back = answers.servedFrom, back > afterwards else { return nil }
      return
        "The \(who) are \(answers.served) again from \(back.rough) on, "
        + "\((back - afterwards).rough) after the disturbance."
    }
    let share = percent(answers.judged.inTime, of: answers.judged.started)
    let opening =
      afterwards > .start ? "No fault is active after \(afterwards.rough), and from \(from.rough) on \(share)" : share
    let reason =
      switch overload {
      case .metastable: ": the same load was sustained before"
      case .slowRecovery: answers.servedFrom.map { ": it recovers at \($0.rough)" } ?? ""
      case .tooMuchLoad: ""
      }
    let (wanted, code) = answers.isExpected ? (", not \(answers.wanted)", "OVERLOAD, ") : ("", "")
    return "\(opening) of the \(who) were \(answers.served)\(wanted) (\(code)\(overload.rawValue)\(reason))."
  }

  private func sentence(on channel: LoadReport.Channel) -> String? {
    guard let overload = channel.overload, let limit = channel.drains else { return nil }
    let fault =
      channel.undrained > limit
      ? "was not empty for \(channel.undrained.rough), over the limit of \(limit.rough)" : "never drains"
    return
      "`\(clipped(channel.name))` \(fault) (OVERLOAD, \(overload.rawValue)): up to \(thousands(channel.mostWaiting)) "
      + "records waited, the oldest for \(channel.oldest.rough)."
  }

  /// `headway load` rejects a growing backlog even if the design sets no limit.
  private var unlimitedLine: [String] {
    guard let backlog = load.backlog, !load.isOverloaded else { return [] }
    return [
      "Work piles up at `\(clipped(backlog.name))`: its backlog reached \(thousands(backlog.most)), "
        + "which breaks no expectation."
    ]
  }
}

extension LoadReport {
  /// The node with the largest backlog, and a clause that compares its offered load with its capacity.
  package var bottleneck: (name: String, words: String)? {
    guard let node = nodes.max(by: { $0.lineTime < $1.lineTime }), node.lineTime > length, let end = periodEnds.last,
      node.refused == 0
    else { return nil }
    let sent = calls.filter { $0.to == node.name }.reduce(0) { $0 + ($1.sent.last ?? 0) }
    guard sent > 0, let places = node.places else { return nil }
    let offered = rate(sent, in: end - (periodEnds.dropLast().last ?? .start))
    let capacity = rate(node.ended * places, in: node.busyTime)
    let vain = node.inVain > 0 ? ", \(percent(node.inVain, of: node.ended)) of it for callers that have given up" : ""
    return (node.name, "`\(clipped(node.name))` receives \(offered) and can process \(capacity)\(vain)")
  }

  /// The average fraction of the node's concurrency limit that was in use; nil if its concurrency is unlimited.
  func utilisation(of node: Node) -> Double? { node.places.map { mean(node.busyTime) / Double($0) } }

  /// The time average of a quantity, given its integral over the run.
  func mean(_ integral: SimDuration) -> Double { Double(integral.microseconds) / Double(length.microseconds) }
}
