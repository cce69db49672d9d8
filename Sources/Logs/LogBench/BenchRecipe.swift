/// What a run of one log in the lab starts from. Sessions store its `text`.
public struct BenchRecipe: Equatable, Sendable {
  public static let header = "headway.log/1"

  /// Without a script.
  public private(set) var order: BenchOrder
  /// The steps of a counterexample, as `BenchRunFile` has them; nil for a log that runs in time.
  public private(set) var steps: [Step]?

  public struct Step: Equatable, Sendable {
    let choice: Int
    let words: String
  }

  /// A log that runs in time, with what a takeover or a reconfiguration needs.
  public init(timed kind: BenchKind, settings: [BenchOrder.Choice] = [], weakened: [BenchOrder.Choice] = []) {
    order = BenchOrder(kind)
    (order.settings, order.weakened) = (settings, weakened)
    // Multi-Paxos has a spare compute anyway, and Raft can change nothing without a spare server.
    order.clients = kind == .multipaxos ? 1 : 2
    order.limits[.reconfigurations] = kind == .raft ? 1 : 0
  }

  public init(replaying report: BenchReport) { self.init(report.order, steps: report.told) }

  /// The whole script, which may go on after an invariant has broken, to show what follows from that.
  public init(playing script: BenchScript, _ order: BenchOrder) throws(BenchRefusal) {
    var teller = BenchTeller(try order.kind.log.make(for: order), limits: order.limits, endsWhenBroken: false)
    do {
      try teller.play(script)
    } catch {
      // `headway log` never comes to the lines after a violation, so they need not be possible.
      if teller.steps.allSatisfy(\.broken.isEmpty) { throw error }
    }
    self.init(order, steps: teller.steps)
  }

  private init(_ whole: BenchOrder, steps told: [BenchStep]) {
    order = BenchOrder(whole.kind)
    (order.settings, order.weakened) = (whole.settings, whole.weakened)
    (order.clients, order.limits) = (whole.clients, whole.limits)
    steps = told.map { Step(choice: $0.choice, words: $0.words) }
  }

  /// What a counterexample lacks: its last weakened rule, or else the last setting that is off.
  public var missingRule: String? {
    guard steps != nil else { return nil }
    // A setting that is also a rule may be safe when it is off.
    let rules = order.kind.knobs.map(\.name)
    let off = order.settings.last { ["off", "false"].contains($0.value) && !rules.contains($0.name) }
    let all = (order.settings + order.weakened).map(\.name)
    let weakened = (try? BenchRun(self))?.weakened ?? []
    return all.last { name in weakened.contains { $0.hasPrefix(name + "=") } } ?? off?.name
  }

  /// The same schedule with `missingRule`, without the steps that the rule prevents.
  ///
  /// - Parameter script: that of a story, which adapts to the rule better than its single steps do.
  public func restoringRule(script: BenchScript?) throws(BenchRefusal) -> BenchRecipe {
    guard let rule = missingRule, let steps else { return self }
    var restored = order
    restored.settings.removeAll { $0.name == rule }
    if !order.kind.knobs.contains(where: { $0.name == rule }) {
      restored.settings.append(BenchOrder.Choice(rule, "on"))
    }
    restored.weakened.removeAll { $0.name == rule }
    var script = script ?? BenchScript(imitating: steps.map(\.words))
    for line in script.lines.indices { script.lines[line].isOptional = true }
    return try BenchRecipe(playing: script, restored)
  }

  public var text: String {
    var lines = [Self.header, "protocol \(order.kind.rawValue)", "clients \(order.clients)"]
    lines += order.settings.map { "set \($0.name) \($0.value)" }
    lines += order.weakened.map { "weaken \($0.name) \($0.value)" }
    lines += Budget.allCases.map { "bound \($0.name) \(order.limits[$0])" }
    if let steps { lines += ["steps"] + steps.map { "step \($0.choice) \($0.words)" } }
    return lines.joined(separator: "\n") + "\n"
  }

  /// Nil for any other text.
  public init?(_ text: String) {
    guard text.hasPrefix(Self.header + "\n") else { return nil }
    let lines = text.split(separator: "\n").dropFirst().map { $0.split(separator: " ", maxSplits: 2).map(String.init) }
    guard let first = lines.first, first.first == "protocol", let kind = first.last.flatMap(BenchKind.init) else {
      return nil
    }
    order = BenchOrder(kind)
    for words in lines.dropFirst() { guard read(words) else { return nil } }
  }

  private mutating func read(_ words: [String]) -> Bool {
    switch (words.first, words.count) {
    case ("clients", 2):
      guard let count = Int(words[1]), (1...BenchOrder.mostClients).contains(count) else { return false }
      order.clients = count
    case ("set", 3): order.settings.append(BenchOrder.Choice(words[1], words[2]))
    case ("weaken", 3): order.weakened.append(BenchOrder.Choice(words[1], words[2]))
    case ("bound", 3):
      guard let budget = Budget.allCases.first(where: { $0.name == words[1] }), let limit = Int(words[2]),
        (0...budget.most).contains(limit)
      else { return false }
      order.limits[budget] = limit
    case ("steps", 1): steps = []
    case ("step", 3):
      guard let choice = Int(words[1]), steps != nil else { return false }
      steps?.append(Step(choice: choice, words: words[2]))
    case _: return false
    }
    return true
  }
}
