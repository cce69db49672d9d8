import DesignRules
import GraphFile
public import LabEngine
public import Primitives
import ProgressGraph
public import Results
import Text

/// The last part of a check: HW115 (docs/pass.md#the-defaults-of-real-clients).
extension GraphReport {
  /// Checks the design with the real defaults that it leaves open, and adds a finding for each with which it fails.
  ///
  /// It is not part of `Lab.check`, which also judges every candidate of a fix. Call it for a design that passes.
  public mutating func tryDefaults(
    of loaded: LoadedGraph, _ options: CheckOptions, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable () -> Pace = { .goOn }
  ) {
    let code = RuleBook.clientDefaultCode
    guard let graph = loaded.graph, !graph.isOnPlatform, let rules = options.rules, !rules.omitsWarnings(of: code),
      options.faults > 0, !isOpen
    else { return }
    harmfulDefaults = []
    let open = loaded.decoded.openDefaults
    guard !open.isEmpty else { return add([], to: loaded, rules) }
    let result = DefaultSearch(open, DefaultTrial(of: loaded, after: self, options, crew: crew, pace: pace))
    let harmful = result.harmful.sorted { $0.defaults[0].node.index < $1.defaults[0].node.index }
    let reported = harmful.flatMap(\.defaults)
    let others = open.filter { !reported.contains($0) }
    let unfinished = others.filter(result.unfinished.contains)
    // The harm of a default may look like a failure that is already known.
    let undecided = search?.violations.isEmpty == false ? others : unfinished
    let words = DefaultWords(graph: graph)
    untriedDefaults = undecided.isEmpty ? nil : words.assumptions(undecided)
    harmfulDefaults = harmful.enumerated().map { position, found in
      var harm = loaded.evidence(of: found.failure, with: found.defaults, words, options.run, pace: pace)
      harm.finding = findings.count + position
      return harm
    }
    add(harmful.map { words.finding(about: $0.defaults, harm: $0.failure.harm) }, to: loaded, rules)
    if !unfinished.isEmpty { note(unfinished: unfinished, words, in: loaded) }
  }

  /// Applies `allow` and `--rule`.
  private mutating func add(_ found: [Finding], to loaded: LoadedGraph, _ rules: RuleOptions) {
    guard let graph = loaded.graph, !found.isEmpty || !graph.waivers.isEmpty else { return }
    let areAllTried = untriedDefaults == nil
    let all = Waivers(graph, rules).apply(to: found) { $0 == RuleBook.clientDefaultCode && areAllTried }
    var lines = QuotedLines(source: loaded.decoded.source)
    findings += all.compactMap(rules.regraded).map { Diagnostic($0, loaded.decoded.sources, quoting: &lines) }
  }

  /// Formats for CI have no `assumes` line.
  private mutating func note(unfinished: [OpenDefault], _ words: DefaultWords, in loaded: LoadedGraph) {
    let keys = unfinished.map { "`\($0.key.rawValue)` of `\(clipped(words.graph[$0.node].name))`" }
    diagnostics.append(
      Diagnostic(
        code: RuleBook.clientDefaultCode, severity: .note,
        message: "the check with the real client's default was not finished for \(enumerated(keys, limit: 4))",
        hint: "state each of these keys in the file",
        span: SourceSpan(loaded.decoded.sources.span(of: unfinished[0].place), in: loaded.decoded.source)))
  }
}

extension LoadedGraph {
  fileprivate func evidence(
    of failure: DefaultTrial.Failure, with defaults: [OpenDefault], _ words: DefaultWords, _ options: RunOptions,
    pace: () -> Pace
  ) -> HarmfulDefault {
    var harm = HarmfulDefault(
      settings: defaults.map(words.name),
      words: defaults.flatMap(\.sites).map(\.real.written).withoutRepeats.joined(separator: ", "),
      assumptions: words.assumptions(defaults))
    harm.realSettings = defaults.flatMap(\.sites).map(\.real.realSetting).withoutRepeats
    harm.logs = options.logs
    harm.run = failure.run
    harm.isQuietLoss = failure.isQuietLoss
    harm.run?.seed = failure.run?.seed ?? options.seed
    harm.run?.realDefaults = defaults.map(words.name)
    if let found = failure.violation, let edited = running(with: defaults), var tracer = FailureTracer(edited, options)
    {
      tracer.isBrief = true
      harm.violation = tracer.traced(found, pace: pace)
    }
    return harm
  }
}

extension DefaultWords {
  fileprivate func finding(about defaults: [OpenDefault], harm: String) -> Finding {
    let others = defaults.dropFirst()
    let places = others.map { graph[$0.node].name } + defaults.flatMap(\.channels).map { graph[$0].name }
    return Finding(
      graph[defaults[0].node].name, message(defaults, harm: harm), at: defaults[0].place,
      names: (defaults.map(\.key.rawValue) + places).withoutRepeats,
      related: others.map { .init($0.place, "`\($0.key.rawValue)` is open too") }, code: RuleBook.clientDefaultCode,
      grade: .warning, fix: hint(defaults)
    ).reported(since: defaults.contains(where: \.isOfModel) ? "0.7.0" : nil)
  }
}

extension OpenDefault {
  fileprivate var place: DesignRules.Place {
    sites[0].step.map { .step($0) } ?? .node(node, key: key.isOfReader ? "trigger" : nil)
  }
}
