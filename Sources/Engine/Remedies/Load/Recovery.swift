import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Decides early whether a system recovers, from samples of its metrics
/// (Sources/Engine/Remedies/README.md#the-load-search).
struct Recovery {
  struct Sample {
    let time: SimInstant
    let triggers: Int
    /// The number of triggers so far that were not answered in time, plus the requests that a node refused.
    let defects: Int

    /// The counts of requests by outcome, one entry for each latency target that is checked (`LoadMeter.mainAnswers`).
    let answers: [LoadReport.Outcomes]
    /// The queue lengths of all nodes, then of the channels that have consumers.
    let lines: [Int]

    init(_ meter: LoadMeter, at time: SimInstant) {
      (self.time, triggers) = (time, meter.triggers)
      answers = meter.mainAnswers.map(\.whole.outcomes)
      defects = answers.reduce(0) { $0 + $1.ended - $1.inTime } + meter.nodes.reduce(0) { $0 + $1.refusals.count }
      lines = meter.nodes.map(\.line.level) + meter.readChannels.map(\.line.level)
    }
  }

  /// How long latency (`answers`) is checked after the recovery deadline has passed; nil without such a deadline.
  let judgedFor: SimDuration?
  /// The metric samples taken since the fault or load spike ended.
  var samples: [Sample] = []

  /// Takes a sample of the metrics and decides whether the system has recovered; nil while that is still unclear.
  mutating func judge(_ meter: LoadMeter, at time: SimInstant) -> LoadStudy.Trial.Result? {
    let (now, afterwards) = (Sample(meter, at: time), meter.phases.afterwards)
    samples.removeAll { $0.time < afterwards }
    guard time >= afterwards else { return nil }
    defer { samples.append(now) }
    let isLate = isLate(meter, at: time)
    // Report a late recovery only after enough triggers: at a low rate, the deadline passes before there are enough.
    if isLate, sample(before: now, seconds: 10, triggers: 300) != nil { return .late }
    // Require enough triggers that a success rate below the target cannot pass by luck.
    let triggers = meter.mainAnswers.map { Int(min(500, max(100, 2 / (1.0001 - $0.target.share)))) }.max() ?? 100
    guard let recent = sample(before: now, seconds: 2, triggers: triggers) else { return nil }
    // Failures come in bursts, so if any request failed recently, require a longer period of success.
    let calm = recent.defects == now.defects ? recent : sample(before: now, seconds: 10, triggers: 10 * triggers)
    if let calm, !isLate, drains(meter, since: calm), serves(from: calm, to: now, meter), !grows(from: calm, to: now) {
      return .served(
        after: serves(from: samples[0], to: now, meter) && !shrinks(from: samples[0], to: now)
          ? .zero : calm.time - afterwards)
    }
    // Require queue growth in two successive intervals: leftover retries make queues grow briefly after any fault.
    if let start = sample(before: now, seconds: 10, triggers: 200),
      let middle = sample(before: now, seconds: 5, triggers: 100),
      grows(from: start, to: middle), grows(from: middle, to: now), !improves(since: start, recent, now),
      !awaitsLease(meter, from: start, to: now)
    {
      return .down
    }
    guard let start = sample(before: now, seconds: 60, triggers: 3_000), start.time > afterwards + .seconds(5),
      !awaitsLease(meter, from: start, to: now)
    else {
      return nil
    }
    let isRecovering =
      shrinks(from: start, to: now) || improves(since: start, recent, now) || serves(from: start, to: now, meter)
    return isRecovering && !grows(from: start, to: now) ? nil : .down
  }

  private func sample(before now: Sample, seconds: Int64, triggers: Int) -> Sample? {
    samples.last { now.time - $0.time >= .seconds(seconds) && now.triggers - $0.triggers >= triggers }
  }

  /// True while a channel may be stalled until the lease of a lost delivery expires, which is not an overload.
  private func awaitsLease(_ meter: LoadMeter, from start: Sample, to end: Sample) -> Bool {
    let (passed, line) = (start.time - meter.phases.afterwards, end.lines.firstIndex(of: end.lines.max() ?? 0) ?? 0)
    guard line >= meter.nodes.count else { return false }
    return passed < (meter.graph[meter.readChannelIDs[line - meter.nodes.count]].lease.finite ?? .seconds(60))
      + .seconds(5)
  }

  /// True once the `answers` or `drains` expectation is violated, whatever happens later.
  private func isLate(_ meter: LoadMeter, at time: SimInstant) -> Bool {
    guard let judgedFor else { return false }
    return meter.channels.contains { $0.overdueAt != nil }
      || meter.mainAnswers.contains { answers in
        let passed = time - meter.phases.judgedFrom(after: answers.target.recovers)
        // Estimate the checked period's total triggers at twice the current rate, so as not to declare failure early.
        let all =
          answers.judged.started * Int(2 * ((judgedFor + passed).microseconds / max(1, passed.microseconds) + 1))
        return !answers.target.isMet(by: all - answers.judged.ended + answers.judged.inTime, of: all)
      }
  }

  /// True if every channel's backlog has emptied. A backlog without a `drains` limit only has to have shrunk.
  private func drains(_ meter: LoadMeter, since recent: Sample) -> Bool {
    zip(meter.readChannels, meter.nodes.count...).allSatisfy { channel, line in
      channel.line.level == 0 || channel.emptyAt > recent.time
        || channel.limit == nil && samples.contains { 4 * channel.line.level < 3 * $0.lines[line] }
    }
  }

  private func serves(from start: Sample, to end: Sample, _ meter: LoadMeter) -> Bool {
    zip(meter.mainAnswers, zip(start.answers, end.answers)).allSatisfy { answers, outcomes in
      let (before, after) = outcomes
      let ended = after.ended - before.ended
      return answers.target.isMet(by: after.inTime - before.inTime, of: ended)
        && 5 * ended >= 4 * (after.started - before.started)
    }
  }

  /// True if the success rate is rising. With bounded queues, that is the only sign that a cache is refilling.
  private func improves(since start: Sample, _ recent: Sample, _ now: Sample) -> Bool {
    func share(_ from: Sample, _ position: Int) -> Double {
      let (before, after) = (from.answers[position], now.answers[position])
      return Double(after.inTime - before.inTime) / Double(max(1, after.ended - before.ended))
    }
    return now.answers.indices.contains { share(recent, $0) > share(start, $0) + 0.02 }
  }

  /// The random variation of a stable queue: the standard deviation of arrivals minus departures.
  private func noise(from start: Sample, to end: Sample) -> Double {
    Double(2 * (end.triggers - start.triggers)).squareRoot()
  }

  private func grows(from start: Sample, to end: Sample) -> Bool {
    zip(start.lines, end.lines).contains { Double($1 - $0) > 3 * noise(from: start, to: end) }
      && !shrinks(from: start, to: end)
  }

  private func shrinks(from start: Sample, to end: Sample) -> Bool {
    zip(start.lines, end.lines).contains { Double($0 - $1) > LoadMeter.shortLine }
  }
}

extension LoadMeter {
  /// The meters of the file's `answers` expectations, or else the meter of the start node.
  var mainAnswers: ArraySlice<AnswerMeter> { answers.prefix(max(1, graph.expectations.answers.count)) }

  var readChannelIDs: [ChannelID] { graph.channelIDs.filter { !deployment.consumers[$0.index].isEmpty } }
  var readChannels: [ChannelMeter] { readChannelIDs.map { channels[$0.index] } }
}
