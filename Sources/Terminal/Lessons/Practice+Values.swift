import CouplingAnalysis
import LabEngine
import LogBench
import LogPictures
import Primitives
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Tracing

/// What an expression comes to.
enum Value: Equatable, Sendable {
  case number(Double)
  case text(String)
  /// A line of the inspector: its text beside a text, its count beside a number.
  case fact(Fact)
  /// Of what is not there.
  case nothing

  static func count(_ count: Int) -> Value { .number(Double(count)) }
  static func flag(_ flag: Bool) -> Value { .number(flag ? 1 : 0) }

  var isTrue: Bool {
    switch self {
    case .number(let number): number != 0
    case .text(let text): !text.isEmpty
    case .fact: true
    case .nothing: false
    }
  }

  /// Of a text, the number that somebody typed: `99.5%`.
  var number: Double? {
    switch self {
    case .number(let number): return number
    case .text(let text):
      let digits = text.prefix { $0.isASCII && ($0.isNumber || $0 == ".") }
      return Double(digits).map { text.dropFirst(digits.count).first == "%" ? $0 / 100 : $0 }
    case .fact(let fact): return fact.count.map(Double.init)
    case .nothing: return nil
    }
  }

  var text: String? {
    switch self {
    case .text(let text): text
    case .fact(let fact): fact.value
    case .number, .nothing: nil
    }
  }

  /// Whether a text says this. A lesson that was written for an earlier release quotes the inspector in its wording.
  ///
  /// - Parameter form: what is compared of both texts.
  func reads(_ written: String, by form: (String) -> some Equatable) -> Bool {
    if text.map(form) == form(written) { return true }
    guard case .fact(let fact) = self else { return false }
    return fact.formerValues.contains { form($0) == form(withCurrentNames(written)) }
  }
}

extension Practice {
  public func isTrue(_ expression: Expression) -> Bool { value(of: expression).isTrue }

  func value(of expression: Expression) -> Value { value(of: expression.term) }

  func value(of term: Expression.Term) -> Value {
    switch term {
    case .number(let number): return .number(number)
    case .text(let text): return .text(text)
    case .fact(let name): return name.fact(in: session.graph) { session.moment[$0].facts }.map(Value.fact) ?? .nothing
    case .measure(let measure, let arguments): return value(of: measure, arguments)
    case .sum(let summands):
      return .number(
        summands.reduce(0) { $0 + ($1.isNegative ? -1 : 1) * (value(of: $1.term).number ?? 0) })
    case .comparison(let left, let relation, let right):
      return .flag(Self.holds(value(of: left), relation, value(of: right)))
    case .all(let terms): return .flag(terms.allSatisfy { value(of: $0).isTrue })
    case .any(let terms): return .flag(terms.contains { value(of: $0).isTrue })
    case .not(let term): return .flag(!value(of: term).isTrue)
    }
  }

  /// Two texts are compared as they stand; where one is a number, the other is read as one.
  private static func holds(_ left: Value, _ relation: Expression.Relation, _ right: Value) -> Bool {
    if let one = left.text, let other = right.text {
      let isSame = left.reads(other, by: \.self) || right.reads(one, by: \.self)
      if relation == .equal { return isSame }
      if relation == .different { return !isSame }
    }
    guard let left = left.number, let right = right.number else { return relation == .different }
    return switch relation {
    case .equal: left == right
    case .different: left != right
    case .atMost: left <= right
    case .atLeast: left >= right
    case .less: left < right
    case .more: left > right
    }
  }

  // MARK: Measures

  /// - Parameter arguments: as many as the measure takes.
  private func value(of measure: Measure, _ arguments: [String]) -> Value {
    let (first, second) = (arguments.first ?? "", arguments.count > 1 ? arguments[1] : nil)
    switch measure {
    case .step: return .count(session.moment.step)
    case .tip: return .count(session.history.tip)
    case .ended: return .flag(session.isOver)
    case .branches: return .count(session.history.listed.count)
    case .checked: return .flag(check != nil)
    case .lost:
      let story = session.history.logStory
      return .count(session.moment.step >= story.violationStep ?? .max ? story.lostEntries.count : 0)
    case .chain: return .text((session.moment.logs.first?.picture.segments ?? []).map(\.name).joined(separator: " "))
    case .seen: return .count(session.anomalies.count { Self.fits($0.code, $0.subject, first, second) })
    case .times: return .count(session.applications(of: first))
    case .decided:
      return .count(session.history.decisions.count { $0.step < session.moment.step && $0.taken.name == first })
    case .struck: return .count(session.injectedFaults.count { fits($0, first, second) })
    case .selected: return .flag(selection != nil && selection == place(named: first))
    case .viewed: return .flag(View(rawValue: first).map { viewed.contains($0) } ?? false)
    case .found: return .count(found(first, second))
    case .lint: return .count(findings.count { Self.fits($0, first, second) })
    case .metric: return metric(first, second)
    case .trigger: return trigger(of: first)
    case .kind: return .text(kind(of: first))
    case .committed: return log(first).map { .count(Self.committed($0).count) } ?? .nothing
    case .copies: return log(first).map { .count(Self.copies($0)) } ?? .nothing
    case .log: return log(first).map { .count($0.countLines(containing: second ?? "")) } ?? .nothing
    case .bench:
      return .flag(bench.map { $0.finding.brokenLaws.contains(first) || $0.finding.verdict.rawValue == first } ?? false)
    }
  }

  private static func fits(_ code: AnomalyCode, _ subject: String, _ wanted: String, _ place: String?) -> Bool {
    (wanted == "any" || code.rawValue == wanted) && (place == nil || place == subject)
  }

  private func fits(_ fault: Fault, _ kind: String, _ place: String?) -> Bool {
    (kind == "any" || fault.kind.keyword.rawValue == kind)
      && (place.map { session.names(in: fault).contains(where: [$0, withCurrentNames($0)].contains) } ?? true)
  }

  private static func fits(_ finding: Diagnostic, _ wanted: String, _ place: String?) -> Bool {
    (wanted == "any" || finding.code == wanted || finding.severity.rawValue == wanted)
      && (place.map { $0 == finding.subject || finding.names.contains($0) } ?? true)
  }

  private func found(_ code: String, _ subject: String?) -> Int {
    guard let search = check?.search else { return 0 }
    let violations = search.violations.count { Self.fits($0.code, $0.subject, code, subject) }
    // What violates nothing is counted without its subject.
    return violations + (subject == nil ? search.observed.count { Self.fits($0.code, "", code, nil) } : 0)
  }

  private func metric(_ id: String, _ node: String?) -> Value {
    guard let metric = coupling?.metrics.first(where: { type(of: $0).card.id == id }) else { return .nothing }
    let value = metric.value(in: session.graph)
    guard let node else { return Self.value(of: value) }
    guard case .fields(let fields) = value, let own = fields.first(where: { $0.name == node }) else { return .nothing }
    return Self.value(of: own.value)
  }

  private static func value(of metric: MetricValue) -> Value {
    switch metric {
    case .nothing: .nothing
    case .flag(let flag): .flag(flag)
    case .count(let count): .count(count)
    case .number(let number): .number(number)
    case .word(let word): .text(word)
    case .words(let words): .count(words.count)
    case .rows(let rows): .count(rows.count)
    case .records(let records): .count(records.count)
    case .fields(let fields): .count(fields.count)
    }
  }

  // MARK: The design

  private func trigger(of name: String) -> Value {
    let graph = session.graph
    guard let node = graph.node(named: name) else { return .nothing }
    var words = graph.edges().filter { $0.to == .node(node) }.map(\.kind.rawValue)
    words += graph[node].handlers.flatMap { graph[$0].triggers }.compactMap { trigger in
      switch trigger {
      case .every, .cron: "timer"
      case .boot: "boot"
      case .rpc, .channel, .start, .scan: nil
      }
    }
    if graph.workflow.start == node { words.append("start") }
    return .text(words.withoutRepeats.joined(separator: " "))
  }

  private func kind(of name: String) -> String {
    switch place(named: name) {
    case .node(let node): session.graph[node].kind.rawValue
    case .channel(let channel): session.graph[channel].kind.rawValue
    case nil: "none"
    }
  }

  // MARK: Logs

  private func log(_ name: String) -> LogPicture? { session.moment.logs.first { $0.name == name }?.picture }

  /// Positions that the log has confirmed and somebody still shows, each once.
  private static func committed(_ picture: LogPicture) -> Set<UInt64> {
    var positions: Set<UInt64> = []
    for row in picture.rows {
      for (offset, cell) in row.cells.enumerated() where cell.state == .committed && !cell.isNoOp {
        positions.insert(row.firstPosition + UInt64(offset))
      }
    }
    return positions
  }

  /// Replicas that hold the last record that any of them has.
  private static func copies(_ picture: LogPicture) -> Int {
    let ends = picture.rows.compactMap { row in
      row.cells.lastIndex { !$0.isNoOp && $0.state != .hole }.map { row.firstPosition + UInt64($0) }
    }
    return ends.max().map { last in ends.count { $0 == last } } ?? 0
  }
}
