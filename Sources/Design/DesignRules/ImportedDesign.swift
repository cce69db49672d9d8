import CouplingAnalysis
import Documents
public import GraphFile
import Primitives
public import ProgressGraph

/// A design imported from infrastructure files, with the origin of each value. Rules that have a variant for cloud
/// platforms take it as input (Sources/Design/Infrastructure/README.md#grades-without-expect).
public struct ImportedDesign {
  let design: Design
  let sources: SourceMap
  /// True if an overlay (a graph file that supplements the infrastructure files) states requirements.
  let hasGoals: Bool
  /// The findings about cloud features that a design graph cannot express, such as filters and task tokens.
  let importerFindings: [Finding]
  /// The cautions on alarms that cannot work, by the dead-letter queue that they are meant for.
  private let brokenAlarms: [String: Diagnostic]
  /// The cautions on failure destinations that get nothing from an event source. Each names its function.
  private let idleDestinations: [Diagnostic]
  private let formats: [ImportSummary.Format]

  public init(
    _ graph: Graph, _ sources: SourceMap, hasGoals: Bool, remarks: [Diagnostic], formats: [ImportSummary.Format] = []
  ) {
    (design, self.sources, self.hasGoals, self.formats) = (Design(graph), sources, hasGoals, formats)
    importerFindings = remarks.filter { $0.severity != .note }.map { remark in
      var finding = Finding(
        remark.subject, remark.message, at: .text(remark.span), names: remark.names, code: remark.code,
        grade: remark.severity == .error ? .error : .warning, fix: remark.hint)
      if remark.isGuess { finding.guess = finding.place }
      finding.cannotWork = remark.isMinor == false
      finding.unlessHandler = remark.severity == .warning ? Self.handlerDefences[remark.code] : nil
      return finding
    }
    idleDestinations = remarks.filter { $0.topic == .caution && $0.subject.isEmpty && !$0.names.isEmpty }
    let cautions = remarks.filter { $0.topic == .caution && !$0.subject.isEmpty }
    brokenAlarms = Dictionary(cautions.map { ($0.subject, $0) }) { first, _ in first }
  }

  var graph: Graph { design.graph }
  var index: GraphIndex { design.index }

  // MARK: Words

  /// The format of the file in which a place stands.
  func format(at place: Place) -> ImportSummary.Format {
    let line = sources.span(of: place).line
    return ImportSummary.Format(of: sources.source.parts.last { $0.firstLine <= line }?.name ?? "", among: formats)
  }

  /// The name of a setting in the format of the file in which `place` stands.
  func word(_ setting: PlatformSetting, at place: Place) -> String { setting.name(in: format(at: place)) }

  /// `Finding.unlessHandler` by code, for the importer's warnings and for findings on guessed steps.
  private static let handlerDefences = [
    "HW103": "catches every error", "HW106": "ends in time or extends the timeout",
    "HW201": "does only one of the two, or repairs the gap", "HW202": "is idempotent",
  ]

  /// Adds to a finding what it assumes of code that no template shows, and the safeguards that do not work.
  func qualified(_ found: Finding) -> Finding {
    var finding = found
    if case .step? = found.guess, found.unlessHandler == nil {
      finding.unlessHandler = Self.handlerDefences[found.code] ?? "has other steps"
    }
    if let defence = finding.unlessHandler { finding.message += ", unless the handler \(defence)" }
    if found.code == ParkedWithoutOwner.guide.code, let caution = brokenAlarms[found.subject] {
      finding.message += " that is known to work"
      finding.related.append(.init(.text(caution.span), "this alarm does not count"))
      finding.fix = caution.hint
    }
    if found.code == PoisonWithoutParking.guide.code,
      let caution = idleDestinations.first(where: { $0.names.contains(where: found.names.contains) })
    {
      finding.message += "; the function's own failure destination serves only asynchronous calls"
      finding.related.append(.init(.text(caution.span), "this gets nothing from `\(found.subject)`"))
    }
    return finding
  }

  // MARK: Origins

  func isGuess(_ place: Place) -> Bool {
    if case .step(let step, _) = place { return sources.origin(of: step) == .guess }
    return place.settingPath(in: graph).flatMap(sources.origin(at:)) == .guess
  }

  func firstGuess(in finding: Finding) -> Place? {
    ([finding.place] + finding.related.map(\.place)).first(where: isGuess)
  }

  /// False for a channel that the infrastructure files refer to but do not declare, so its settings are unknown.
  func isConfigured(_ channel: ChannelID) -> Bool { sources.origin(at: ["channels", graph[channel].name]) != .guess }

  /// True for the events of schedules, logs and alarms, which the importer marks with a guessed `redrive`.
  func carriesNoWork(_ channel: Channel) -> Bool {
    channel.productFacts.isInvocationQueue && isGuess(.path(["channels", channel.name, "redrive"]))
  }

  /// The location of the Lambda event source mapping that feeds a consumer, or of one of its keys. In a node that is
  /// also called, the mappings are the first entry of a trigger list.
  func mapping(of reading: Consumption, _ keys: String...) -> Place {
    let trigger = ["nodes", reading.node.name, "trigger"]
    return .path(trigger + (sources.span(at: trigger + ["0"]) == nil ? [] : ["0"]) + [reading.channel.name] + keys)
  }

  /// Relocates a finding from a step to the cloud resource that has to change, because templates contain no steps.
  func moving(_ finding: Finding, from step: StepID, to place: Place) -> Finding {
    var moved = finding
    (moved.place, moved.guess) = (place, firstGuess(in: finding))
    let label = isGuess(finding.place) ? "its steps are guessed from this" : "the step `\(graph[step].label)`"
    moved.related.insert(.init(finding.place, label), at: 0)
    return moved
  }

  // MARK: Functions and their triggers

  func isFromOutside(_ step: StepID) -> Bool { design.node(of: step).kind == .client }

  /// A function's timeout, also as text; nil for other nodes, and for a function that no imported file declares.
  func runtime(of node: Node) -> (length: SimDuration, words: String)? {
    guard node.kind == .function, let origin = sources.origin(at: ["nodes", node.name, "max_runtime"]) else {
      return nil
    }
    return node.maxRuntime.map { ($0, words($0, isDefault: origin == .providerDefault)) }
  }

  /// A duration as text in seconds, the unit of template properties; in milliseconds if seconds are not exact.
  func words(_ duration: SimDuration, isDefault: Bool = false) -> String {
    let milliseconds = duration.microseconds / 1000
    let length = milliseconds % 1000 == 0 ? "\(milliseconds / 1000) s" : "\(milliseconds) ms"
    return isDefault ? "\(length) (the default)" : length
  }

  /// The consumers whose failing records reach no dead-letter queue. For a queue, only its first consumer is listed.
  var readersWithoutDeadLetters: [Consumption] {
    // Skip dead-letter queues: they need no dead-letter queue of their own.
    graph.channelIDs.filter { isConfigured($0) && index.channels(parkingIn: $0).isEmpty }.flatMap { id in
      let readers = index.consumptions(of: id)
      return graph[id].kind == .queue ? Array(readers.prefix(1)) : readers.filter(\.returnsAfterFailure)
    }.filter { reading in
      // Skip asynchronous Express state machines (Step Functions): the importer checks each of their states itself.
      let isExpress = reading.node.isManaged && reading.channel.name == reading.node.name.asyncQueue
      return reading.limit?.then != .park && !isExpress
    }
  }

  /// A finding about a consumer without a dead-letter queue, located at the resource that configures its retries.
  func finding(aboutFailuresOf reading: Consumption, _ message: String, code: String = "", fix: String) -> Finding {
    let effects = index.steps(of: reading.handler).compactMap { graph[$0].verb.ownEffect.map { graph[$0] } }
    var finding = Finding(
      reading.channel.name, message,
      at: reading.channel.kind == .queue ? .channel(reading.reader.channel) : mapping(of: reading),
      names: [reading.node.name] + effects, code: code, fix: fix)
    if !reading.node.isManaged { finding.unlessHandler = "catches every error" }
    return finding
  }
}

extension Place {
  /// The key path of a node's or channel's setting, such as `["nodes", NAME, KEY]`; nil for any other location.
  public func settingPath(in graph: Graph) -> [String]? {
    switch self {
    case .node(let node, let key?): ["nodes", graph[node].name, key]
    case .channel(let channel, let key?): ["channels", graph[channel].name, key]
    case .path(let path) where path.count > 2: path
    case .node, .channel, .handler, .step, .path, .text: nil
    }
  }
}
