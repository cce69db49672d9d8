import Documents
import Primitives
import Results

/// Writes a scenario's `load` object in the JSON report (docs/load.md#json). Times are in microseconds.
extension JSONWriter {
  private static let slots = 120

  mutating func fields(of load: LoadReport) {
    field("load", load.load)
    field("triggers", load.triggers)
    field("length", time: load.length)
    field("afterwards", at: load.afterwards)
    field("judgedFrom", at: load.answers.first.flatMap { $0.isExpected ? $0.judgedFrom : load.afterwards })
    field("pilesUpAt", load.backlog?.name)
    list("answers", load.answers) { $0.fields(of: $1, in: load) }
    list("calls", load.calls) { $0.fields(of: $1) }
    list("nodes", load.nodes) { $0.fields(of: $1, in: load) }
    list("channels", load.channels) { $0.fields(of: $1, in: load) }
    object("slots") { writer in
      writer.field("length", Int(load.span.microseconds) / Self.slots)
      writer.list("charts", load.charts) { writer, chart in
        writer.field("of", chart.name)
        writer.field("measure", chart.kind.rawValue)
        let scale = chart.kind == .waiting ? 1.0 : 100
        writer.numbers(
          "values", chart.values(Self.slots, over: load.span).map { $0.map { Int(($0 * scale).rounded()) } })
      }
    }
  }

  private mutating func fields(of answers: LoadReport.Answers, in load: LoadReport) {
    field("of", answers.node)
    field("expected", answers.isExpected)
    field("atLeast", answers.share)
    field("within", time: answers.within)
    fields(of: answers.whole.outcomes)
    field("latency", times: answers.whole.latency)
    field("throughput", rounded: load.mean(.seconds(Int64(answers.whole.outcomes.ended))))
    field("goodput", rounded: load.mean(.seconds(Int64(answers.whole.outcomes.inTime))))
    list("periods", Array(zip(load.periodEnds, answers.periods))) { writer, period in
      writer.field("until", at: period.0)
      writer.fields(of: period.1.outcomes)
      writer.field("latency", times: period.1.latency)
    }
    field("judgedFrom", at: answers.judgedFrom)
    object("judged") { $0.fields(of: answers.judged) }
    field("servedFrom", at: answers.servedFrom)
    field("overload", answers.overload?.rawValue)
  }

  private mutating func fields(of outcomes: LoadReport.Outcomes) {
    field("started", outcomes.started)
    field("inTime", outcomes.inTime)
    field("late", outcomes.late)
    field("refused", outcomes.refused)
    field("timedOut", outcomes.timedOut)
    field("failed", outcomes.failed)
  }

  private mutating func fields(of call: LoadReport.Call) {
    let (meant, sent) = (call.meant.reduce(0, +), call.sent.reduce(0, +))
    field("from", call.from)
    field("to", call.to)
    field("step", call.step)
    field("meant", meant)
    field("sent", sent)
    field("attempts", rounded: meant == 0 ? nil : Double(sent) / Double(meant))
    field("cached", call.cached)
    field("shortCircuited", call.shortCircuited)
    field("waited", time: call.waited)
  }

  private mutating func fields(of node: LoadReport.Node, in load: LoadReport) {
    field("name", node.name)
    field("places", node.places)
    fields(ended: node.ended, refused: node.refused, line: node.lineTime, most: node.mostWaiting, in: load)
    field("busy", rounded: load.utilisation(of: node))
    field("inVain", node.inVain)
    field("waited", node.waited)
    field("wait", times: node.wait)
  }

  private mutating func fields(of channel: LoadReport.Channel, in load: LoadReport) {
    field("name", channel.name)
    field("stored", channel.stored)
    fields(ended: channel.ended, refused: channel.refused, line: channel.lineTime, most: channel.mostWaiting, in: load)
    field("oldest", time: channel.oldest)
    field("undrained", time: channel.undrained)
    field("overload", channel.overload?.rawValue)
  }

  private mutating func fields(ended: Int, refused: Int, line: SimDuration, most: Int, in load: LoadReport) {
    field("ended", ended)
    field("throughput", rounded: load.mean(.seconds(Int64(ended))))
    field("refused", refused)
    field("meanWaiting", rounded: load.mean(line))
    field("mostWaiting", most)
  }

  private mutating func field(_ key: String, times: LoadReport.Times?) {
    object(key, of: times) { writer, times in
      let all = [
        ("mean", times.mean), ("p50", times.p50), ("p90", times.p90), ("p99", times.p99), ("longest", times.longest),
      ]
      for (key, time) in all { writer.field(key, time: time) }
    }
  }

  mutating func field(_ key: String, time: SimDuration?) { field(key, time.map { Int($0.microseconds) }) }

  private mutating func field(_ key: String, at instant: SimInstant?) { field(key, time: instant.map { $0 - .start }) }

  mutating func field(_ key: String, rounded value: Double?) { field(key, value.map { ($0 * 1e4).rounded() / 1e4 }) }
}
