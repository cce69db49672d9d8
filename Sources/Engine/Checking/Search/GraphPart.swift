import LabEngine
import Primitives
import ProgressGraph
public import Results
import Searching

/// What one of several programs found about one design. `Lab.join` makes the report of all parts, and of a part that is
/// the whole: there is one way from what was found to what is told.
public struct GraphPart: Equatable, Codable, Sendable {
  /// Everything but the search, from whoever had it to do.
  public var rest: GraphReport?
  /// False where somebody stopped it.
  var isWhole = true
  /// Nil where none was asked for, or it was not begun.
  var search: SearchSlice?
  /// What its runs came to of what some run has to: positions in `Sometimes.all`.
  var reached: [Int] = []
  /// The names of the expectations that its scenarios put to the test, and those that its search did.
  var testedByScenarios: [String] = []
  var testedBySearch: [String] = []

  public init(rest: GraphReport? = nil, isWhole: Bool = true) {
    self.rest = rest
    self.isWhole = isWhole
  }

  /// Of a program that was stopped before it came to the design.
  public static let notBegun = GraphPart(rest: nil, isWhole: false)
}

/// What a program tried of the search of one design.
struct SearchSlice: Equatable, Codable, Sendable {
  var parts: [CheckPart]
  /// As `SearchTally.isComplete`.
  var isComplete: Bool
  var rounds = SearchRounds()
  var omissions = Omissions()
  var runs = 0
  var actions = 0
  var states: StateHashes
  var observed: [ObservedAnomaly]
  var coverage: SearchCoverage
  var interleavings: InterleavingReport?
  var races: RaceReport?
  var retriedCall: RetriedCall?
  var found: [FoundViolation]
  /// As `SearchReport.isEndless`.
  var isEndless = false
  var excused: [FoundRun<ExcusedRun>] = []
  var incidents: [FoundRun<Incident>] = []
  var risks: [FoundRisk] = []
  var harms: [RunHarms] = []
  var quietLosses: [FoundRun<QuietLossReport>]?
  var unlisted: [FoundRun<UnlistedReport>]?
  /// Only in the slice of the program that has the rest, and only if its search was not cut short.
  var outages: StudiedOutages?
  /// Nil if this program has seen that the check does not pass.
  var random: RandomSlice?
}

/// What a program tried of the random round.
struct RandomSlice: Equatable, Codable, Sendable {
  let runs: Int
  /// Those of them that count as `Omission.unrealisticEnd`.
  let discounted: Int
  let found: [FoundViolation]
}

/// An `OutageStudy`, by names.
struct StudiedOutages: Equatable, Codable, Sendable {
  let limits: OutageLimits
  let gaps: [String]
  let found: [FoundViolation]
}

/// A violation with what decides whether it is the one that is told.
struct FoundViolation: Equatable, Codable, Sendable {
  /// What tells it from every other thing that goes wrong in this design.
  let thing: String
  /// Where things that are alike count as one: how far its subject stands behind the first of them. The foremost is
  /// told, whatever its run, so that a baseline goes on knowing it.
  let distance: Int
  let standing: SearchTally.Standing
  var first: SearchTally.Place
  var violation: ViolationReport
  /// Those of all its variants too.
  var ways: [FoundRun<WayWitness>] = []

  /// The better run of two that show the same thing.
  func joined(with other: FoundViolation) -> FoundViolation {
    let isBetter = other.distance == distance ? other.standing.isBetter(than: standing) : other.distance < distance
    var best = isBetter ? other : self
    best.first = other.first.precedes(first) ? other.first : first
    best.ways = ways + other.ways
    let expectations = violation.expectations
    best.violation.expectations =
      expectations + other.violation.expectations.filter { !expectations.contains($0) }
    best.violation.conditions = FaultCondition.union(violation.conditions, other.violation.conditions)
    return best
  }
}

/// What one run showed, with what decides whether it is reported among those with its key.
struct FoundRun<Value: Equatable & Codable & Sendable>: Equatable, Codable, Sendable {
  let key: String
  let standing: SearchTally.Standing
  let value: Value

  /// Sorted by key, so that the order does not depend on the shards.
  static func mildest(of all: [Self]) -> [Value] {
    all.sorted { $0.key < $1.key }.grouped(by: \.key).compactMap { same in
      same.min { $0.standing.isBetter(than: $1.standing) }?.value
    }
  }
}

/// A `SearchTally.Risk`, by names.
struct FoundRisk: Equatable, Codable, Sendable {
  let code: AnomalyCode
  let names: [String]
  let tolerance: Int?
}

/// Hashes of the states that runs came to, each once.
struct StateHashes: Equatable, Sendable {
  var values: [UInt64]
}

/// One text for all of them: a search may come to millions.
extension StateHashes: Codable {
  init(from decoder: any Decoder) throws {
    let digits = Array(try String(from: decoder).utf8)
    values = []
    for start in stride(from: 0, to: digits.count, by: 16) {
      guard let value = UInt64(String(decoding: digits[start...].prefix(16), as: UTF8.self), radix: 16) else {
        throw DecodingError.dataCorrupted(.init(codingPath: decoder.codingPath, debugDescription: "expected hashes"))
      }
      values.append(value)
    }
  }

  func encode(to encoder: any Encoder) throws {
    var text = ""
    for value in values {
      let digits = String(value, radix: 16)
      text += String(repeating: "0", count: 16 - digits.utf8.count) + digits
    }
    try text.encode(to: encoder)
  }
}
