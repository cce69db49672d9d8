import Checking
import CouplingAnalysis
import DesignRules
public import LabEngine
public import LogBench
public import Primitives
public import ProgressGraph
import Reporting
public import Results
import SessionText
public import Stepping
import Tracing

/// The lab as a lesson sees it: a design, a session on it, and what the learner has looked at and found out.
///
/// Owner: whoever runs the lesson. The screen of the lab keeps a session of its own and hands it over after every key;
/// a learner who types, and the checker of lessons, work on this value alone.
public struct Practice: Sendable {
  /// Can be executed.
  public let design: LoadedGraph
  public let options: RunOptions
  @Boxed public var session: LabSession
  public var selection: Edge.End?
  /// The machine of the selection's log that a move of this step has selected.
  public internal(set) var selectedReplica: MachineID?
  /// What was opened since the step of the lesson began; each view once.
  public internal(set) var viewed: [View] = []
  /// The last check of this design with every single fault.
  @Boxed public var check: GraphReport?
  /// What the last search on the log bench came to.
  @Boxed public var bench: BenchReport?
  /// How often another design, or the same one anew, has taken this one's place: each has a session of its own.
  public private(set) var replacements = 0
  /// The design's own practice, while a log alone has its place. An array, since a struct cannot contain itself.
  private var setAside: [Practice] = []
  /// What the design rules say of it, and what its coupling is.
  let findings: [Diagnostic]
  let coupling: CouplingReport?

  /// Runs the calm run and stands at its start. Nil for a design that cannot be executed.
  public init?(_ design: LoadedGraph, _ options: RunOptions = RunOptions()) {
    guard let graph = design.graph else { return nil }
    self.init(design, options, LabSession(graph, RunPlan.calm(of: graph), options, sources: PlaceSources(design)))
  }

  /// - Parameters:
  ///   - design: can be executed.
  ///   - session: of this design.
  public init(_ design: LoadedGraph, _ options: RunOptions, _ session: LabSession) {
    (self.design, self.options, self.session) = (design, options, session)
    let isLog = session.graph.logAlone != nil
    findings = isLog ? [] : Lab.lint(design, RuleOptions()).findings.filter { !$0.isSuppressed }
    coupling = isLog ? nil : CouplingReport(session.graph)
  }

  public mutating func replace(with other: Practice) {
    let count = replacements + 1
    self = other
    replacements = count
  }

  public var isOnLog: Bool { session.graph.logAlone != nil }

  /// Puts a log alone in the place of the design, until `leaveLog`.
  mutating func open(_ recipe: BenchRecipe) {
    guard var log = recipe.loaded.flatMap({ Practice($0, options) }) else { return }
    log.setAside = isOnLog ? setAside : [self]
    replace(with: log)
  }

  mutating func leaveLog() {
    if let design = setAside.first { replace(with: design) }
  }

  public mutating func open(_ view: View) {
    if !viewed.contains(view) { viewed.append(view) }
  }

  mutating func forgetViews() { viewed = [] }

  func place(named name: String) -> Edge.End? {
    session.graph.node(named: name).map { .node($0) } ?? session.graph.channel(named: name).map { .channel($0) }
  }
}

// MARK: Moves

extension Practice {
  /// Does what a move says, except for what is the lesson's own: its designs, its search and its questions.
  ///
  /// - Parameters:
  ///   - crew: does the runs of a check.
  ///   - pace: asked now and then during a check; `.stop` leaves nothing of it.
  /// - Throws: why it cannot be done, without a place.
  mutating func carryOut(_ move: Move, crew: any Crew, pace: @escaping @Sendable () -> Pace) throws(LessonMistake) {
    switch move {
    case .step(let count): session.go(to: session.moment.step + count)
    case .go(.start): session.go(to: 0)
    case .go(.end): session.go(to: session.history.tip)
    case .go(.step(let step)): session.go(to: step)
    case .next: try goToNotable(after: true)
    case .previous: try goToNotable(after: false)
    case .until(let expression): try go(until: expression)
    case .fault(let text): try breakSomething(text)
    case .heal(let place): try intervene(place.map { .heal(HealScope(written: $0)) } ?? .healAll)
    case .quiet: try intervene(.quiet)
    case .input(let text): try take(text, from: .inputs)
    case .choose(let text): try take(text, from: .next)
    case .decide(let name): try decide(name)
    case .run(let name): try run(name)
    case .branch(let name): try showBranch(name)
    case .undo: session.undo()
    case .redo: session.redo()
    case .select(let name): try select(name)
    case .show(let view): open(view)
    case .check where isOnLog: throw LessonMistake(line: 1, "this needs a design, and a log runs alone")
    case .check: checkDesign(crew, pace)
    case .finding(let code): try showFinding(code)
    case .why: try explain()
    case .design, .apply, .bench, .answer: throw LessonMistake(line: 1, "only a lesson can do that")
    }
  }

  /// A node, a channel, or a machine of a log: `orders/log/S2`.
  private mutating func select(_ name: String) throws(LessonMistake) {
    for log in session.moment.logs {
      guard let machine = log.machines.first(where: { name == "\(log.name)/log/\($0.name)" }) else { continue }
      selection = log.place
      selectedReplica = machine.id
      return
    }
    selection = try known(name)
  }

  private func known(_ name: String) throws(LessonMistake) -> Edge.End {
    guard let place = place(named: name) else {
      let graph = session.graph
      let places = (graph.nodes.map(\.name) + graph.channels.map(\.name)).joined(separator: ", ")
      throw LessonMistake(line: 1, "there is no `\(name)`; there are \(places)")
    }
    return place
  }

  private mutating func goToNotable(after isAfter: Bool) throws(LessonMistake) {
    let (history, present) = (session.history, session.moment.step)
    let decisions = isOnLog ? history.logStory.moments.map(\.step) : []
    let decision = isAfter ? decisions.first { $0 > present } : decisions.last { $0 < present }
    guard let step = decision ?? history.notableStep(after: isAfter, present) else {
      throw LessonMistake(line: 1, isAfter ? "no later notable event" : "no earlier notable event")
    }
    session.go(to: step)
  }

  private mutating func go(until expression: Expression) throws(LessonMistake) {
    let start = session.moment.step
    while !isTrue(expression) {
      guard session.moment.step < session.history.tip else {
        session.go(to: start)
        throw LessonMistake(line: 1, "`\(expression.text)` never becomes true in this run")
      }
      session.go(to: session.moment.step + 1)
    }
  }

  private mutating func breakSomething(_ text: String) throws(LessonMistake) {
    let fault: Fault
    do throws(FaultMistake) { fault = try session.fault(written: text) } catch {
      throw LessonMistake(line: 1, error.message)
    }
    try intervene(.fault(fault))
  }

  private mutating func intervene(_ intervention: Intervention) throws(LessonMistake) {
    guard session.intervene(intervention) else {
      throw LessonMistake(line: 1, "there is nothing to do: \(intervention.text)")
    }
  }

  private mutating func take(_ text: String, from subject: Offer.Subject) throws(LessonMistake) {
    func possible(_ printer: TracePrinter) -> [Offer] {
      session.offers(subject, printer: printer).filter { $0.refusal == nil }
    }
    func isMeant(_ offer: Offer) -> Bool {
      // Release 0.3.0 wrote `performs charged`.
      let wordings = [offer.text, offer.text.replacing("performs the effect ", with: "performs ")]
      return text.isEmpty || wordings.contains { $0.contains(withCurrentNames(text)) }
    }
    // A lesson written for an earlier release names actions, and the branches that they begin, in its wording.
    let offers = possible(.current)
    func match(in printer: TracePrinter) -> Offer? {
      let former = possible(printer)
      return former.firstIndex(where: isMeant).map { isMeant(offers[$0]) ? offers[$0] : former[$0] }
    }
    let named = match(in: .former) ?? match(in: .previous)
    guard let intervention = (named ?? offers.first(where: isMeant))?.intervention else {
      let known = offers.prefix(5).map(\.text).joined(separator: "; ")
      throw LessonMistake(line: 1, known.isEmpty ? "nothing can be done here" : "no `\(text)` here; there is: \(known)")
    }
    try intervene(intervention)
  }

  private mutating func decide(_ name: String) throws(LessonMistake) {
    let decisions = session.history.decisions(near: session.moment.step)
    for decision in decisions {
      if let option = decision.options.first(where: { $0.name == name }), session.take(option, at: decision) { return }
    }
    let known = decisions.flatMap(\.options).map(\.name).withoutRepeats.joined(separator: ", ")
    throw LessonMistake(
      line: 1, known.isEmpty ? "this run comes to no decision" : "this run has no answer `\(name)`; it has \(known)")
  }

  mutating func run(_ name: String) throws(LessonMistake) {
    let scenarios = session.graph.scenarios.map(\.name)
    let plan =
      Lab.plan(session.graph, scenario: name, faults: [])
      ?? session.planLosingLeader.flatMap { $0.name == name ? $0 : nil }
    guard let plan = plan ?? (name == "calm" ? .calm(of: session.graph) : nil) else {
      let known = (scenarios + ["calm"]).joined(separator: ", ")
      throw LessonMistake(line: 1, "there is no scenario `\(name)`; there are \(known)")
    }
    session.start(plan)
    // One that was run before is shown where it was left.
    session.go(to: 0)
  }

  private mutating func showBranch(_ name: String) throws(LessonMistake) {
    guard
      let position = session.history.branches.firstIndex(where: { [name, withCurrentNames(name)].contains($0.name) })
    else {
      let known = session.history.listed.map { session.history.branches[$0].name }.joined(separator: ", ")
      throw LessonMistake(line: 1, "there is no run `\(name)`; there are \(known)")
    }
    session.switchBranch(to: position)
  }

  private mutating func checkDesign(_ crew: any Crew, _ pace: @escaping @Sendable () -> Pace) {
    let report = Lab.check(design, CheckOptions(run: options, rules: RuleOptions()), crew: crew) { _ in pace() }
    open(.check)
    if report.search?.isComplete == true { check = report }
  }

  private mutating func showFinding(_ code: String) throws(LessonMistake) {
    guard let check else { throw LessonMistake(line: 1, "no check has run yet; type `check`") }
    let violations = check.search?.violations ?? []
    guard let violation = violations.first(where: { $0.code.rawValue == code }),
      let plan = Lab.plan(of: violation, in: design)
    else {
      let known = violations.map(\.code.rawValue).joined(separator: ", ")
      throw LessonMistake(line: 1, known.isEmpty ? "the check found nothing" : "no `\(code)` was found, only \(known)")
    }
    session.start(plan)
    if let step = session.firstViolation { session.go(to: step) }
  }

  private mutating func explain() throws(LessonMistake) {
    guard session.moment.properties.contains(where: { $0.verdict == .violated }) else {
      throw LessonMistake(line: 1, "nothing is broken at this step")
    }
    open(.why)
  }
}
