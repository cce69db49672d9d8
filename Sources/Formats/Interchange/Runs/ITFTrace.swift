import Documents
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping

/// A run in the Informal Trace Format of Apalache and Quint: one state for each step, what the lab shows as variables.
public enum ITFTrace {
  public static func bytes(of record: RunRecord) -> [UInt8] {
    var session = record.session
    var states: [YamlValue] = []
    let events = record.history.events
    var next = 0
    for step in 0...record.history.tip {
      session.go(to: step)
      var happened: [YamlValue] = []
      while next < events.count, events[next].step <= step {
        happened.append(.word(events[next].sentence))
        next += 1
      }
      states.append(state(session.moment, happened, record))
    }
    let trace: YamlValue = [
      "#meta": ["format": "ITF", "description": .word("\(record.graph.name), \(record.name), seed \(record.seed)")],
      "vars": .list(variables.map(YamlValue.word)), "states": .list(states),
    ]
    return JSONWriter.bytes(of: trace, isCompact: true) + "\n".utf8
  }

  static let variables = ["step", "microseconds", "happened", "health", "facts", "inFlight", "expectations"]

  private static func state(_ moment: LabMoment, _ happened: [YamlValue], _ record: RunRecord) -> YamlValue {
    let flights = moment.inFlight.map { flight -> YamlValue in
      [
        "from": .word(record.name(of: flight.from)), "to": .word(record.name(of: flight.to)),
        "isReply": .literal(flight.isReply), "isDuplicate": .literal(flight.isDuplicate),
      ]
    }
    let facts = record.places.map { (record.name(of: $0), map(moment[$0].facts.map { ($0.label, .word($0.value)) })) }
    return [
      "#meta": ["index": .literal(moment.step)],
      "step": integer(Int64(moment.step)),
      "microseconds": integer(moment.time.microseconds),
      "happened": .list(happened),
      "health": map(record.places.map { (record.name(of: $0), .word(moment[$0].health.rawValue)) }),
      "facts": map(facts),
      "inFlight": .list(flights),
      "expectations": map(moment.properties.map { ($0.name, .word(word(for: $0.verdict))) }),
    ]
  }

  /// The format writes every integer of a state as a string of digits.
  private static func integer(_ number: Int64) -> YamlValue { ["#bigint": .word(String(number))] }

  private static func map(_ pairs: [(String, YamlValue)]) -> YamlValue {
    ["#map": .list(pairs.map { [.word($0), $1] })]
  }

  private static func word(for verdict: PropertyStatus.Verdict) -> String {
    switch verdict {
    case .holds: "holds"
    case .violated: "violated"
    case .open, .notJudged: "open"
    case .observed: "observed"
    }
  }
}
