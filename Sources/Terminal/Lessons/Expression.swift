import Stepping

/// Something that a lesson says of the lab: `seen(DUP, charge) >= 1 and not ended`.
///
/// `ExpressionReader` has the grammar, `Practice.value(of:)` the meaning.
public struct Expression: Equatable, Sendable {
  enum Relation: String, CaseIterable, Sendable {
    case equal = "="
    case different = "!="
    case atMost = "<="
    case atLeast = ">="
    case less = "<"
    case more = ">"
  }

  struct Summand: Equatable, Sendable {
    var term: Term
    var isNegative: Bool
  }

  indirect enum Term: Equatable, Sendable {
    case number(Double)
    case text(String)
    /// A line of the inspector.
    case fact(FactName)
    case measure(Measure, [String])
    case sum([Summand])
    case comparison(Term, Relation, Term)
    case all([Term])
    case any([Term])
    case not(Term)
  }

  public let text: String
  let term: Term

  /// What the places in it are called, in the order in which they stand there.
  var places: [String] { Self.places(in: term) }

  private static func places(in term: Term) -> [String] {
    switch term {
    case .number, .text: []
    case .fact(let fact): [fact.place]
    case .measure(let measure, let arguments):
      measure.placeArgument.flatMap { $0 < arguments.count ? [arguments[$0]] : nil } ?? []
    case .sum(let summands): summands.flatMap { places(in: $0.term) }
    case .comparison(let left, _, let right): places(in: left) + places(in: right)
    case .all(let terms), .any(let terms): terms.flatMap { places(in: $0) }
    case .not(let term): places(in: term)
    }
  }
}

/// What an expression can ask of the lab, under the name that it is written with.
enum Measure: String, CaseIterable, Sendable {
  case step, tip, ended, branches, checked, lost, chain
  case seen, times, struck, selected, viewed, found, lint, metric, trigger, kind, committed, copies, log, bench, decided

  /// How many arguments it takes.
  var arguments: ClosedRange<Int> {
    switch self {
    case .step, .tip, .ended, .branches, .checked, .lost, .chain: 0...0
    case .times, .selected, .viewed, .trigger, .kind, .committed, .copies, .bench, .decided: 1...1
    case .seen, .struck, .found, .lint, .metric: 1...2
    case .log: 2...2
    }
  }

  /// Which of its arguments is a place of the design; nil where none has to be.
  var placeArgument: Int? {
    switch self {
    case .selected, .trigger, .committed, .copies, .log: 0
    // A design may be asked for what it should not have.
    case .kind: nil
    // Subjects are effects as well.
    case .step, .tip, .ended, .branches, .checked, .seen, .times, .struck, .viewed, .found, .lint, .bench, .lost,
      .chain, .decided:
      nil
    case .metric: 1
    }
  }
}
