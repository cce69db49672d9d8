import ArgumentParser
import LogBench
import Reporting

/// One replicated log alone: run, searched by chance or searched through.
struct LogCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "log",
    abstract: "Test one replicated log alone: one run, random schedules, or an exhaustive search.",
    discussion: """
      EXAMPLES:
        headway log                                            the protocols
        headway log raft --knobs                               its settings and the rules to weaken
        headway log raft                                       one run, step by step
        headway log raft --seeds 1000 --elections 2 --crashes 2 --drops 3
        headway log raft --exhaustive --elections 2            every interleaving
        headway log raft --exhaustive --elections 2 --crashes 1 --weaken persist_vote=off
        headway log raft --elections 2 --script figure-8.txt   your own schedule
        headway log --compare                                  all protocols side by side, measured
        headway log kafka --exhaustive --elections 2 --budget 1h --checkpoint kafka.search
        headway log bookkeeper --set ack_quorum=1 --exhaustive --clients 2 --format mermaid

      Bounds default to 0, except for one append, one read and one client. The first violation that an exhaustive \
      search finds is a shortest one. Violations under faults that the protocol does not claim to survive are \
      reported, but are not failures.

      Exit code 0: every invariant holds within the protocol's claims; 1: an invariant is violated; 2: the \
      configuration is invalid; 3: a bound was reached first.
      """)

  enum Format: String, OutputFormat {
    case text, json, mermaid
  }

  @Argument(
    help: ArgumentHelp("The protocol. Omit it to list them all.", valueName: "protocol"),
    completion: .list(BenchKind.allCases.map(\.rawValue)))
  var kind: String?

  @Flag(name: .customLong("run"), help: "Print one run from the seed, step by step. (default)")
  var isRun = false

  @Option(
    parsing: .unconditional,
    help: ArgumentHelp("Try this many random schedules, starting at the seed.", valueName: "n"),
    transform: WholeNumber.within(1...1_000_000_000))
  var seeds: Int?

  @Flag(help: "Search every interleaving within the bounds, breadth first.")
  var exhaustive = false

  @Option(
    help: ArgumentHelp(
      """
      Start with the schedule in this file: one step per line, such as `S1: crashes`. A run stops at its end; a \
      search starts there.
      """, valueName: "file"), completion: .file())
  var script: String?

  @Flag(help: "List the settings and the rules that can be weakened, with their values and meanings.")
  var knobs = false

  @Flag(help: "Compare all protocols, or show the one named, by the cost of an append and the downtime after a loss.")
  var compare = false

  @OptionGroup(title: "Log") var log: LogOptions
  @OptionGroup(title: "Bounds") var bounds: LogBounds

  @Option(
    help: ArgumentHelp(
      "Stop a search after this time or this many states, and report that.", valueName: "duration|states"),
    transform: SearchBudget.argument)
  var budget: SearchBudget?

  @Flag(help: "Continue after a violation, to find every invariant that can be violated. For --exhaustive.")
  var goOn = false

  @Option(
    help: ArgumentHelp(
      "Search without this reduction, to see that it changes no verdict. Repeatable. For --exhaustive.",
      valueName: Reductions.effective.joined(separator: "|")),
    completion: .list(Reductions.effective))
  var without: [String] = []

  @Option(
    parsing: .unconditional,
    help: ArgumentHelp(
      "The number of parallel jobs; the result does not depend on it. (default: one per processor)",
      valueName: "n"),
    transform: WholeNumber.within(1...256))
  var jobs: Int?

  @Option(
    help: ArgumentHelp(
      """
      Save an unfinished search to this file, and resume from it if it exists. For --exhaustive.
      """, valueName: "file"), completion: .file())
  var checkpoint: String?

  @Option(
    help: ArgumentHelp("Save the violation in this folder, to be replayed and shown.", valueName: "folder"),
    completion: .directory)
  var save: String?

  @Flag(help: "Also print the elapsed time, the only part of the result that depends on the machine.")
  var timing = false

  @Option(
    help: ArgumentHelp("The output format. (default: text)", valueName: "text|json|mermaid"),
    transform: Format.parse)
  var format: Format = .text

  @OptionGroup(title: "Simulation") var chance: SeedOptions
  @OptionGroup var place: PlaceOptions

  func run() throws {
    var files = TakenFiles(reading: [script].compactMap(\.self))
    let delivery = try Delivery(to: place, sparing: &files)
    if compare {
      try deliverComparison(delivery)
      return
    }
    guard let name = kind else {
      try delivery.deliver(
        format == .json ? BenchGuide.protocolsJSON() : BenchGuide.protocols(style: delivery.style))
      return
    }
    let kind = try LogRequest.kind(named: name)
    if knobs {
      try delivery.deliver(
        format == .json ? BenchGuide.knobsJSON(of: kind) : BenchGuide.knobs(of: kind, style: delivery.style))
      return
    }
    var order = try order(kind)
    let kept = try checkpoint.map { path throws(CommandFailure) in
      try SearchCheckpoint(path, of: order, sparing: &files)
    }
    order.trustsCheckpoint = kept?.isOwn ?? false
    order.wantsCheckpoint = kept != nil
    var saving = try SavedRuns(folder: save, sparing: files)
    var outcome = try carryOut(order, from: kept)
    var trouble: CommandFailure?
    do { outcome.run = try saving.save(outcome.report) } catch { trouble = error }
    do { try kept?.keep(outcome.report.finding.checkpoint) } catch { trouble = error }
    try delivery.deliver(bytes(of: outcome, delivery.style))
    // Only now: a run or a search that could not be saved must not cost the result.
    if let trouble { throw trouble }
    if let signal = Interruption.signal { throw CommandFailure.verdict(128 + signal) }
    let status = outcome.report.finding.verdict.exitCode
    if status != 0 { throw CommandFailure.verdict(status) }
  }

  /// Of all protocols, or of the one that is named, with what is set of it.
  private func deliverComparison(_ delivery: Delivery) throws(CommandFailure) {
    let measures: [BenchMeasures]
    if let name = kind {
      var order = BenchOrder(try LogRequest.kind(named: name))
      order.settings = try LogRequest.choices(log.set, of: "--set")
      do { measures = [try order.measure()] } catch { throw LogRequest.failure(error.complaint, order) }
    } else {
      let kinds = BenchKind.allCases
      measures = Workers(jobs: jobs ?? Workers.processors).map(kinds.count) { kinds[$0].measure() }.compactMap(\.self)
    }
    switch format {
    case .text: try delivery.deliver(BenchMeasuresText.bytes(of: measures, style: delivery.style))
    case .json: try delivery.deliver(BenchMeasuresJSON.bytes(of: measures))
    case .mermaid: throw CommandFailure(message: "`--compare` supports only the formats `text` and `json`", status: 64)
    }
  }

  // MARK: The order

  func order(_ kind: BenchKind) throws(CommandFailure) -> BenchOrder {
    var order = BenchOrder(kind)
    order.mode = try mode
    order.settings = try LogRequest.choices(log.set, of: "--set")
    order.weakened = try LogRequest.choices(log.weaken, of: "--weaken")
    order.limits = bounds.limits
    order.clients = bounds.clients
    order.seed = chance.seed
    order.script = try script.map(LogRequest.script)
    if case .states(let bound) = budget { order.stateBound = bound }
    order.reductions = try LogRequest.reductions(without: without)
    order.seesEverything = goOn
    order.lateAnswers = bounds.lateAnswers
    let ofSearch = [
      ("--go-on", goOn), ("--checkpoint", checkpoint != nil), ("--without", !without.isEmpty),
      ("--late-answers", bounds.lateAnswers != nil),
    ]
    if order.mode != .exhaustive, let (option, _) = ofSearch.first(where: \.1) {
      throw CommandFailure(
        message: "`\(option)` requires `--exhaustive`", status: 64)
    }
    return order
  }

  private var mode: BenchOrder.Mode {
    get throws(CommandFailure) {
      let asked = [isRun ? "--run" : nil, seeds == nil ? nil : "--seeds", exhaustive ? "--exhaustive" : nil]
      let named = asked.compactMap(\.self)
      if named.count > 1 {
        throw CommandFailure(message: "`\(named[0])` and `\(named[1])` exclude each other", status: 64)
      }
      return exhaustive ? .exhaustive : seeds.map { .seeds($0) } ?? .run
    }
  }

  // MARK: The work

  private func carryOut(
    _ order: BenchOrder, from checkpoint: SearchCheckpoint?
  ) throws(CommandFailure) -> BenchOutcome {
    let line = ProgressLine(isSilent: place.quiet)
    var limit = WorkLimit(budget)
    let started = ProgressLine.milliseconds()
    let crew = Workers(jobs: jobs ?? Workers.processors)
    let report: BenchReport
    do {
      report = try order.carryOut(from: checkpoint?.bytes, crew: crew) { progress in
        if progress.isResuming {
          if progress.done == 0, !place.quiet, let checkpoint, !checkpoint.isOwn {
            Console.message(checkpoint.auditNote)
          }
          line.update("\(progress.done) states of the checkpoint restored")
          // A restoration that the budget ends would begin anew with every call, and the search would never go on.
          limit = WorkLimit(budget)
          return Interruption.signal == nil
        }
        line.update(progress.words(after: ProgressLine.milliseconds() - started))
        // An exhaustive search itself counts its states, to the last one.
        if order.mode == .exhaustive { return limit.allowsMore() && MemoryLimit.leavesRoom() }
        return limit.allowsMore(with: progress.transitions)
      }
    } catch {
      guard error.complaint == .foreignCheckpoint, let checkpoint else {
        throw LogRequest.failure(error.complaint, order)
      }
      line.finish("\(order.kind.rawValue): the search was not resumed")
      throw Interruption.signal.map { .verdict(128 + $0) } ?? checkpoint.refusal
    }
    let milliseconds = ProgressLine.milliseconds() - started
    line.finish("\(order.kind.rawValue): \(report.finding.words)")
    return BenchOutcome(report, milliseconds: timing ? milliseconds : nil)
  }

  private func bytes(of outcome: BenchOutcome, _ style: TextStyle) -> [UInt8] {
    switch format {
    case .text: BenchText.bytes(of: outcome, style: style)
    case .json: BenchJSON.bytes(of: outcome)
    case .mermaid: BenchMermaid.bytes(of: outcome)
    }
  }
}

extension BenchProgress {
  fileprivate func words(after milliseconds: Int64) -> String {
    let rate = Int64(transitions) * 1_000 / max(1, milliseconds)
    if let total { return "schedule \(done) of \(total), \(transitions) steps, \(rate) a second" }
    return "\(done) states, \(transitions) steps, \(rate) a second, \(queued) queued, depth \(depth)"
  }
}

extension BenchFinding {
  fileprivate var words: String {
    let states = distinctStates > 0 ? "\(distinctStates) states, " : ""
    let schedules = schedules > 0 ? "\(schedules) schedules, " : ""
    let end = isComplete || violation != nil ? "" : ", stopped before the end"
    return "\(verdictWord.rawValue.lowercased()), \(schedules)\(states)\(transitions) steps, depth \(depth)\(end)"
  }
}
