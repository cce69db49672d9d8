import GraphNodes
import Primitives
package import ProgressGraph
package import Properties
package import Results
import Simulation

extension Execution {
  /// The run's measurements under load (latency, queues, throughput); nil for a run that is not measured.
  package var loadReport: LoadReport? {
    // What an operator does after the load says nothing about how the design handles the load.
    guard recoveryStep == nil else { return recovery?.wrappedValue.load }
    guard var meter else { return nil }
    meter.startTriggers(until: simulator.now)
    let isJudged = !judgedFaults.contains { $0.hasNoEnd(in: deployment.graph) }
    return meter.report(isJudged: isJudged, isOver: isComplete)
  }

  /// One OVERLOAD anomaly for each `answers` (latency) or `drains` (backlog) expectation that the run violated.
  package var overloads: [Anomaly] {
    guard deployment.graph.expectations.concernsLoad, let meter, let report = loadReport else { return [] }
    let expected = deployment.graph.expectations
    let unserved = expected.answers.indices.filter { report.answers[$0].overload != nil }.map { position in
      Anomaly(
        overloadOf: .node(expected.answers[position].node), breaking: .answers(position),
        count: report.answers[position].judged.started - report.answers[position].judged.inTime,
        step: meter.judgedFromSteps[position] ?? simulator.steps)
    }
    return unserved
      + expected.drains.map(\.channel).filter { report.channels[$0.index].overload != nil }.map { channel in
        Anomaly(
          overloadOf: .channel(channel), breaking: .drains(channel), count: report.channels[channel.index].mostWaiting,
          step: meter.channels[channel.index].overdueAt ?? simulator.steps)
      }
  }
}

extension LoadMeter {
  private var length: SimDuration { max(now.time - .start, .milliseconds(1)) }
  private var span: SimDuration { load.duration ?? length }

  package func pressure(on place: Edge.End) -> Pressure {
    func pressure(_ line: Gauge, _ refusals: Refusals) -> Pressure {
      Pressure(waiting: line.level, refused: refusals.count, isRefusing: refusals.isRecent(at: now.time))
    }
    switch place {
    case .channel(let channel): return pressure(channels[channel.index].line, channels[channel.index].refusals)
    case .node(let node):
      var pressure = pressure(nodes[node.index].line, nodes[node.index].refusals)
      (pressure.places, pressure.busy) = (deployment.places(of: node), nodes[node.index].busy.level)
      return pressure
    }
  }

  /// - Parameter isOver: false if requests in progress may still be answered.
  fileprivate func report(isJudged: Bool, isOver: Bool) -> LoadReport {
    var whole = LoadReport(
      load: load.written, triggers: triggers, span: span, length: length,
      afterwards: isJudged ? phases.afterwards : nil,
      periodEnds: phases.cuts + [max(.start + span, phases.cuts.last ?? .start)],
      answers: answers.indices.map { report(onAnswers: $0, isJudged: isJudged, isOver: isOver) },
      calls: graph.stepIDs.compactMap(report), nodes: graph.nodeIDs.map(report),
      channels: graph.channelIDs.map { report(on: $0, isJudged: isJudged) }, charts: charts)
    if isJudged { whole.backlog = backlog }
    return whole
  }

  private var backlog: LoadReport.Backlog? {
    let read = graph.channelIDs.filter { !deployment.consumers[$0.index].isEmpty }
    let queues =
      graph.nodeIDs.map { (graph[$0].name, nodes[$0.index].line) }
      + read.map { (graph[$0].name, channels[$0.index].line) }
    let growing = queues.filter { pilesUp($1.closed(at: now.time)) }
    return growing.map { LoadReport.Backlog(name: $0, most: $1.most) }.max { $0.most < $1.most }
  }

  private func pilesUp(_ line: Gauge) -> Bool {
    guard phases.afterwards > .start else { return triggers >= 1_000 && line.most > Self.longQueue(among: triggers) }
    // A queue that is steady at its old length has recovered.
    return phases.afterwards < load.end && !shrinks(line)
      && level(of: line, before: load.end) > 2 * level(of: line, before: phases.cuts.first ?? .start)
  }

  /// A longer queue shows that a load is not sustained.
  package static func longQueue(among triggers: Int) -> Int { triggers / 50 }

  /// Compares the end of the load with the middle of the time since the last disturbance.
  private func shrinks(_ line: Gauge) -> Bool {
    let halfway = phases.afterwards + .microseconds((load.end - phases.afterwards).microseconds / 2)
    return level(of: line, before: load.end) < max(Self.shortLine, level(of: line, before: halfway))
  }

  private func level(of line: Gauge, before end: SimInstant) -> Double {
    let slot = SimDuration.microseconds(line.series.slotLength)
    return line.series.sum(in: max(.start, end + (.zero - slot))..<end) / Double(slot.microseconds)
  }

  private func report(onAnswers position: Int, isJudged: Bool, isOver: Bool) -> LoadReport.Answers {
    let (meter, target) = (answers[position], answers[position].target)
    let missing = Array(repeating: AnswerMeter.Tally(), count: phases.cuts.count + 1 - meter.periods.count)
    var report = LoadReport.Answers(
      node: graph[target.node].name, countsTriggers: countsTriggers(of: target.node),
      isExpected: position < graph.expectations.answers.count, share: target.share, within: target.within.finite,
      whole: meter.whole.report, periods: (meter.periods + missing).map(\.report), judged: meter.judged)
    guard isJudged else { return report }
    report.servedFrom = meter.servedFrom(notBefore: phases.afterwards, until: .start + span)
    guard meter.judged.started > 0 else { return report }
    report.judgedFrom = phases.judgedFrom(after: target.recovers)
    if target.isMet(by: meter.judged.inTime, of: isOver ? meter.judged.started : meter.judged.ended) { return report }
    let before = meter.undisturbed
    report.overload = overload(
      wasSustained: before.ended > 0 && target.isMet(by: before.inTime, of: before.ended),
      recovers: report.servedFrom != nil)
    return report
  }

  private func report(on channel: ChannelID, isJudged: Bool) -> LoadReport.Channel {
    var meter = channels[channel.index]
    meter.catchUp(to: now, afterwards: phases.afterwards)
    let line = meter.line.closed(at: now.time)
    var report = LoadReport.Channel(
      name: graph[channel].name, stored: meter.stored, ended: meter.ended, refused: meter.refusals.count,
      mostWaiting: line.most, lineTime: line.integral, oldest: meter.oldest, undrained: meter.undrained,
      drains: meter.limit)
    // A channel without consumers never drains, so any backlog left at the end violates its `drains` limit.
    let staysFull = meter.limit != nil && line.level > 0 && deployment.consumers[channel.index].isEmpty
    guard isJudged, meter.overdueAt != nil || staysFull else { return report }
    // A record that waited only within its batch is not in the line.
    report.mostWaiting = max(1, line.most)
    report.overload = overload(
      wasSustained: level(of: line, before: phases.cuts.first ?? load.end) < Self.shortLine, recovers: shrinks(line))
    return report
  }

  /// A queue of up to this length can form by chance, and so is no sign of overload.
  package static let shortLine = 20.0

  private func overload(wasSustained: Bool, recovers: Bool) -> LoadReport.Overload {
    guard phases.afterwards > .start else { return .tooMuchLoad }
    if recovers { return .slowRecovery }
    guard let first = load.parts.first, let last = load.parts.last else {
      return wasSustained ? .metastable : .tooMuchLoad
    }
    return wasSustained && max(last.from, last.to) <= first.from ? .metastable : .tooMuchLoad
  }

  private func report(on node: NodeID) -> LoadReport.Node {
    let meter = nodes[node.index]
    return LoadReport.Node(
      name: graph[node].name, places: deployment.places(of: node), ended: meter.ended, refused: meter.refusals.count,
      inVain: meter.inVain, mostWaiting: meter.line.most, busyTime: meter.busy.closed(at: now.time).integral,
      lineTime: meter.line.closed(at: now.time).integral, waited: meter.waits.count, waitTime: meter.waits.sum,
      wait: meter.waits.summary)
  }

  private func report(on step: StepID) -> LoadReport.Call? {
    guard case .call(let call) = graph[step].verb else { return nil }
    var meter = calls[step.index]
    meter.add(meant: 0, sent: 0, in: phases.cuts.count)
    return LoadReport.Call(
      from: graph[graph[graph[step].handler].node].name, to: graph[call.target].name, step: graph[step].label,
      meant: meter.counts.map(\.meant), sent: meter.counts.map(\.sent), cached: meter.cached,
      shortCircuited: meter.shortCircuited, waited: meter.waited)
  }

  private var charts: [LoadChart] {
    func chart(_ place: Edge.End, _ kind: LoadChart.Kind, _ series: Series, of whole: Series? = nil, places: Int = 1)
      -> LoadChart
    {
      LoadChart(place: place, name: graph.name(of: place), kind: kind, series: series, whole: whole, places: places)
    }
    var charts = answers.map { chart(.node($0.target.node), .inTime, $0.inTime, of: $0.started) }
    for (node, meter) in zip(graph.nodeIDs, nodes) {
      guard let places = deployment.places(of: node) else { continue }
      charts.append(chart(.node(node), .waiting, meter.line.closed(at: now.time).series))
      charts.append(chart(.node(node), .busy, meter.busy.closed(at: now.time).series, places: places))
    }
    return charts
      + zip(graph.channelIDs, channels).map { chart(.channel($0), .waiting, $1.line.closed(at: now.time).series) }
  }
}
