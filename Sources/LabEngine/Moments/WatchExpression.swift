import ProgressGraph

/// A line of the inspector as people write it: `pay.waits-on`, a place and a label, with `-` for blanks.
public struct FactName: Equatable, Sendable {
  public var place: String
  public var label: String

  /// Nil for a word that names no fact.
  public init?(_ word: String) {
    // A name may hold a dot itself, as `parcels.dlq` does; a label never does.
    guard let dot = word.lastIndex(of: ".") else { return nil }
    place = String(word[..<dot])
    label = String(word[word.index(after: dot)...].replacing("-", with: " "))
  }
}

/// A value that a person watches, made from what the inspector shows of places:
///
///     orders.waiting                     a fact, as it stands there
///     shop.running + pay.running         sums and differences of numbers
///     orders.stored - orders.done
///
/// A fact is named by its label, with `-` for blanks (`pay.waits-on`); of a text in a sum, the first number counts. The
/// signs of a sum stand between blanks, for names may hold a `-`.
struct WatchExpression: Equatable, Sendable {
  struct Term: Equatable, Sendable {
    var place: Edge.End
    var label: String
    var isNegative: Bool
  }
  let text: String
  let terms: [Term]

  /// - Parameter labels: of the facts that a place has now; a fact that it has only at other steps is not refused.
  init(_ text: String, in graph: Graph, labels: (Edge.End) -> [String]) throws(WatchMistake) {
    let words = text.split(separator: " ").map(String.init)
    var terms: [Term] = []
    var isNegative = false
    for (position, word) in words.enumerated() {
      guard position.isMultiple(of: 2) else {
        guard word == "+" || word == "-", position + 1 < words.count else {
          throw WatchMistake("write PLACE.FACT, or several with + and - between them: orders.stored - orders.done")
        }
        isNegative = word == "-"
        continue
      }
      terms.append(try Self.term(word, isNegative, in: graph, labels))
    }
    guard !terms.isEmpty else { throw WatchMistake("write PLACE.FACT, as in orders.waiting") }
    self.terms = terms
    self.text = words.joined(separator: " ")
  }

  private static func term(
    _ word: String, _ isNegative: Bool, in graph: Graph, _ labels: (Edge.End) -> [String]
  ) throws(WatchMistake) -> Term {
    guard let fact = FactName(word) else { throw WatchMistake("`\(word)` names no fact: write \(word).state") }
    let (name, label) = (fact.place, fact.label)
    let place: Edge.End? =
      graph.node(named: name).map { .node($0) } ?? graph.channel(named: name).map { .channel($0) }
    guard let place else { throw WatchMistake("there is no node or channel `\(name)`") }
    let known = labels(place)
    guard known.contains(label) || occasional.contains(label) else {
      let written = known.map { $0.replacing(" ", with: "-") }.joined(separator: ", ")
      throw WatchMistake("\(name) has no `\(label)`; it has \(written)")
    }
    return Term(place: place, label: label, isNegative: isNegative)
  }

  /// Facts that a place has only while there is something to tell.
  private static let occasional = ["waits on", "blocks", "effects", "calls", "waits", "deleted", "given up"]

  /// - Parameter facts: of a place at the same moment.
  func value(_ facts: (Edge.End) -> [Fact]) -> String {
    let values = terms.map { term in facts(term.place).first { $0.label == term.label }?.value ?? "" }
    guard terms.count > 1 else { return values[0].isEmpty ? "-" : values[0] }
    let sum = zip(terms, values).reduce(0) { sum, term in
      sum + (term.0.isNegative ? -1 : 1) * Self.number(in: term.1)
    }
    return String(sum)
  }

  private static func number(in text: String) -> Int {
    Int(text.drop { !$0.isASCII || !$0.isNumber }.prefix { $0.isASCII && $0.isNumber }) ?? 0
  }
}

/// Why an expression cannot be watched.
public struct WatchMistake: Error, Equatable {
  public let message: String
  init(_ message: String) { self.message = message }
}

/// A watched value over the whole branch.
public struct Watch: Equatable, Sendable {
  public struct Change: Equatable, Sendable {
    public var step: Int
    public var value: String

    public init(step: Int, value: String) { (self.step, self.value) = (step, value) }
  }
  public var expression: String
  /// In order; the first one is the value at the start.
  public var changes: [Change]
  /// The last step that was looked at, where the branch is longer than that.
  public var end: Int?

  public init(_ expression: String, changes: [Change], end: Int? = nil) {
    (self.expression, self.changes, self.end) = (expression, changes, end)
  }

  public func value(at step: Int) -> String { changes.last { $0.step <= step }?.value ?? "-" }

  /// Its changes around a step: `2 since s12; before 0; then 1 at s30`.
  public func words(at step: Int) -> String {
    let next = changes.firstIndex { $0.step > step } ?? changes.count
    guard next > 0 else { return "-" }
    let present = changes[next - 1]
    let past = changes[..<(next - 1)].suffix(4).map { "\($0.value) from s\($0.step)" }
    let future = changes[next...].prefix(4).map { "\($0.value) at s\($0.step)" }
    return "\(present.value) since s\(present.step)"
      + (past.isEmpty ? "" : "; before: \(past.joined(separator: ", "))")
      + (future.isEmpty ? "" : "; then: \(future.joined(separator: ", "))")
      + (end.map { "; not looked at beyond s\($0)" } ?? "")
  }
}
