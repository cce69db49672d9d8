import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping

/// A run in the Informal Trace Format of Apalache and Quint: one state for each step, what the lab shows as variables.
public enum ITFTrace {
  public static func bytes(of record: RunRecord) -> [UInt8] {
    var session = record.session
    var states: [ITFValue] = []
    let events = record.history.events
    var next = 0
    for step in 0...record.history.tip {
      session.go(to: step)
      var happened: [ITFValue] = []
      while next < events.count, events[next].step <= step {
        happened.append(.text(events[next].sentence))
        next += 1
      }
      states.append(state(session.moment, happened, record))
    }
    let meta = ITFValue.record([
      ("format", .text("ITF")), ("description", .text("\(record.graph.name), \(record.name), seed \(record.seed)")),
    ])
    let trace = ITFValue.record([
      ("#meta", meta), ("vars", .list(variables.map { .text($0) })), ("states", .list(states)),
    ])
    return Array((trace.text + "\n").utf8)
  }

  static let variables = ["step", "microseconds", "happened", "health", "facts", "inFlight", "expectations"]

  private static func state(_ moment: LabMoment, _ happened: [ITFValue], _ record: RunRecord) -> ITFValue {
    let graph = record.graph
    let places = graph.nodeIDs.map { Edge.End.node($0) } + graph.channelIDs.map { .channel($0) }
    let facts = places.map { place in
      (
        ITFValue.text(record.name(of: place)),
        ITFValue.map(moment[place].facts.map { (.text($0.label), .text($0.value)) })
      )
    }
    let flights = moment.inFlight.map { flight in
      ITFValue.record([
        ("from", .text(record.name(of: flight.from))), ("to", .text(record.name(of: flight.to))),
        ("isReply", .flag(flight.isReply)), ("isDuplicate", .flag(flight.isDuplicate)),
      ])
    }
    return .record([
      ("#meta", .record([("index", .position(moment.step))])),
      ("step", .number(Int64(moment.step))),
      ("microseconds", .number(moment.time.microseconds)),
      ("happened", .list(happened)),
      ("health", .map(places.map { (.text(record.name(of: $0)), .text(moment[$0].health.rawValue)) })),
      ("facts", .map(facts)),
      ("inFlight", .list(flights)),
      ("expectations", .map(moment.properties.map { (.text($0.name), .text(word(for: $0.verdict))) })),
    ])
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

/// A value of the format.
indirect enum ITFValue: Equatable {
  case text(String)
  case flag(Bool)
  /// Every integer of a trace is written with all its digits.
  case number(Int64)
  /// A plain number, which only the format's own fields are.
  case position(Int)
  case list([ITFValue])
  case map([Pair])
  case record([Field])

  struct Pair: Equatable {
    var key: ITFValue
    var value: ITFValue
  }
  struct Field: Equatable {
    var name: String
    var value: ITFValue
  }

  static func map(_ pairs: [(ITFValue, ITFValue)]) -> ITFValue { .map(pairs.map { Pair(key: $0, value: $1) }) }
  static func record(_ fields: [(String, ITFValue)]) -> ITFValue { .record(fields.map { Field(name: $0, value: $1) }) }

  var text: String {
    switch self {
    case .text(let text): quotedJSON(text)
    case .flag(let flag): flag ? "true" : "false"
    case .number(let number): "{\"#bigint\":\"\(number)\"}"
    case .position(let number): "\(number)"
    case .list(let elements): "[" + elements.map(\.text).joined(separator: ",") + "]"
    case .map(let pairs):
      "{\"#map\":[" + pairs.map { "[\($0.key.text),\($0.value.text)]" }.joined(separator: ",") + "]}"
    case .record(let fields):
      "{" + fields.map { "\(quotedJSON($0.name)):\($0.value.text)" }.joined(separator: ",") + "}"
    }
  }
}
