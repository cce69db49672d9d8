public import GraphFile
public import Primitives
import ProgressGraph

/// A problem at a place in a design.
///
/// A rule may leave `code`, `grade` and `fix` unset. `RuleBook` then takes them from the rule's guide.
public struct Finding: Equatable, Sendable {
  /// A rule's code, or the code of the anomaly that an infrastructure file shows without a run.
  public var code: String
  /// The node or channel that the finding is about: what a waiver names under `on`.
  public var subject: String
  /// Other names that a waiver may use, and whose anomalies show the finding: effects, a caller.
  public var names: [String]
  public var message: String
  public var place: Place
  /// Other places that belong to the same mistake, in the order in which they are to be read.
  public var related: [Related]
  public var grade: Grade?
  public var fix: String?
  /// The reason given by the waiver or tolerance that accepts the finding; nil if none does.
  public var because: String?
  /// The guessed part of an imported design on which the finding rests, if any.
  public var guess: Place?
  /// True if the rule's pattern matches, but the design is sound. Such a finding is not reported. It exists so that
  /// the waivers and baseline entries that earlier releases required do not become findings themselves.
  public var isExempt = false
  /// True for a setting of an infrastructure file that cannot have its intended effect.
  public var cannotWork = false
  /// What a handler may do that makes a finding on infrastructure files false, such as "catches every error".
  public var unlessHandler: String?
  /// The first release that reports it, if the rule itself is older.
  public var since: String?
  /// Those of the rule's anomalies that this finding predicts; nil for all.
  var anomalies: [AnomalyCode]?
  /// The reason given by the tolerance that accepts the finding; nil if none does.
  var tolerance: String?

  public struct Related: Equatable, Sendable {
    public var place: Place
    public var message: String

    public init(_ place: Place, _ message: String) {
      self.place = place
      self.message = message
    }
  }

  public init(
    _ subject: String, _ message: String, at place: Place, names: [String] = [], related: [Related] = [],
    code: String = "", grade: Grade? = nil, fix: String? = nil
  ) {
    self.code = code
    self.subject = subject
    self.names = names
    self.message = message
    self.place = place
    self.related = related
    self.grade = grade
    self.fix = fix
  }

  func exempt(if isSound: Bool) -> Finding {
    var finding = self
    finding.isExempt = isSound
    return finding
  }

  package func reported(since release: String?) -> Finding {
    var finding = self
    finding.since = release
    return finding
  }

  func predicting(_ anomalies: [AnomalyCode]) -> Finding {
    var finding = self
    finding.anomalies = anomalies
    return finding
  }
}

extension [Finding] {
  /// Of candidates for a rule's one finding about a subject: the first that is not exempt, or else the first.
  ///
  /// It keeps the names of the first, so that the waiver which earlier releases asked for still covers it.
  var firstOpen: Finding? {
    guard var open = first(where: { !$0.isExempt }) else { return first }
    if self[0].isExempt { open.names = (open.names + self[0].names).withoutRepeats }
    return open
  }
}

/// The part of a design that a finding points at. `SourceMap` resolves it to a line and column.
public enum Place: Hashable, Sendable {
  /// The node's name, or the value of one of its keys.
  case node(NodeID, key: String? = nil)
  /// The channel's name, or the value of one of its keys.
  case channel(ChannelID, key: String? = nil)
  /// The key that introduces the handler: its name, or `do`.
  case handler(HandlerID)
  /// The step with its object, or the value of one of its keys.
  case step(StepID, key: String? = nil)
  /// A value by its path from the top of the file, such as `["logs", "quick", "acks"]`.
  case path([String])
  /// Text of an infrastructure file that has no counterpart in the graph, such as a filter.
  case text(SourceSpan)
}

extension SourceMap {
  public func span(of place: Place) -> SourceSpan {
    switch place {
    case .node(let node, nil): span(of: node)
    case .node(let node, let key?): span(of: node, key: key)
    case .channel(let channel, nil): span(of: channel)
    case .channel(let channel, let key?): span(of: channel, key: key)
    case .handler(let handler): span(of: handler)
    case .step(let step, nil): span(of: step)
    case .step(let step, let key?): span(of: step, key: key)
    case .path(let path): nearest(to: path)
    case .text(let span): span
    }
  }

  /// The value at a path, or its nearest enclosing value if the file omits it.
  private func nearest(to path: [String]) -> SourceSpan {
    var path = path
    while !path.isEmpty {
      if let span = span(at: path) { return span }
      path.removeLast()
    }
    return .fileStart
  }
}
