import LogContract

// Converts between the named options of a log test (`BenchOrder`) and the log protocol's typed configuration.
extension BenchedLog {
  static var knobs: [BenchKnob] { described(Configuration.knobs) }
  static var settings: [BenchKnob] { described(Configuration.settings) }

  static func make(for order: BenchOrder) throws(BenchRefusal) -> Self {
    let spares = min(order.limits[.reconfigurations], BenchOrder.mostSpares)
    return Self(try configuration(of: order), clients: order.clients, spares: spares)
  }

  static func inTime(for order: BenchOrder, clients: Int = 2) throws(BenchRefusal) -> Self {
    inTime(try configuration(of: order), clients: clients)
  }

  var warnings: [String] { configuration.warnings }

  /// Every setting, and every protocol rule that can be weakened (knob), with its value.
  var values: [BenchOrder.Choice] {
    let settings = Configuration.settings
    // An unsafe option that a graph file may set is in both `settings` and `knobs` (rules to weaken); list it once.
    let knobs = Configuration.knobs.filter { knob in !settings.contains { $0.name == knob.name } }
    return (settings + knobs).map { BenchOrder.Choice($0.name, $0.value(in: configuration)) }
  }

  private static func described(_ knobs: [LogKnob<Configuration>]) -> [BenchKnob] {
    knobs.map { BenchKnob(name: $0.name, values: $0.values, meaning: $0.meaning) }
  }

  private static func configuration(of order: BenchOrder) throws(BenchRefusal) -> Configuration {
    var configuration = Configuration()
    try set(order.settings, Configuration.settings, in: &configuration) { .unknownSetting($0, known: $1) }
    try set(order.weakened, Configuration.knobs, in: &configuration) { .unknownKnob($0, known: $1) }
    if let rule = configuration.impossibility { throw BenchRefusal(complaint: .impossible(rule: rule)) }
    return configuration
  }

  private static func set(
    _ choices: [BenchOrder.Choice], _ knobs: [LogKnob<Configuration>], in configuration: inout Configuration,
    unknown: (String, [String]) -> BenchComplaint
  ) throws(BenchRefusal) {
    for choice in choices {
      guard let knob = knobs.first(where: { $0.name == choice.name }) else {
        throw BenchRefusal(complaint: unknown(choice.name, knobs.map(\.name)))
      }
      guard knob.set(choice.value, in: &configuration) else {
        throw BenchRefusal(complaint: .badValue(name: choice.name, value: choice.value, takes: knob.values))
      }
    }
  }
}
