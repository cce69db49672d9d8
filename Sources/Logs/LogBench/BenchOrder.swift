public import LogPictures

/// What somebody wants to see of one protocol on the bench.
public struct BenchOrder: Equatable, Sendable {
  public enum Mode: Equatable, Sendable {
    /// One schedule from the seed, told step by step.
    case run
    /// This many random schedules, from the seed on.
    case seeds(Int)
    /// Every interleaving.
    case exhaustive

    public var name: String {
      switch self {
      case .run: "run"
      case .seeds: "seeds"
      case .exhaustive: "exhaustive"
      }
    }
  }

  /// A knob or a setting with its value, as it was given.
  public struct Choice: Equatable, Sendable {
    public var name: String
    public var value: String
    public init(_ name: String, _ value: String) { (self.name, self.value) = (name, value) }
  }

  public var kind: BenchKind
  public var settings: [Choice] = []
  public var weakened: [Choice] = []
  public var limits = Budgets.usual
  public var clients = 1
  public var mode = Mode.run
  /// What happens first. A run ends there, a search begins there.
  public var script: BenchScript?
  public var seed: UInt64 = 1
  public var reductions = Reductions()
  /// How many answers may be on their way while anything else happens in an exhaustive search; nil for any number.
  public var lateAnswers: Int?
  /// Distinct states at which an exhaustive search gives up.
  public var stateBound = 1 << 31
  /// Whether an exhaustive search goes on after a violation, to see every law that can be broken.
  public var seesEverything = false
  /// True where this very program made the checkpoint for this very search. Any other is checked state by state.
  public var trustsCheckpoint = false
  /// Whether a search that is not complete returns a checkpoint, which takes 14 bytes a state.
  public var wantsCheckpoint = false

  /// Spare machines of one group, whatever the reconfigurations: more could not all have had a turn in any search.
  static let mostSpares = 7
  public static let mostClients = 9

  public init(_ kind: BenchKind) { self.kind = kind }
}

/// Why an order cannot be carried out.
public enum BenchComplaint: Equatable, Sendable {
  case unknownSetting(String, known: [String])
  case unknownKnob(String, known: [String])
  case badValue(name: String, value: String, takes: [String])
  /// The rule that the sizes break: `ack_quorum <= write_quorum`.
  case impossible(rule: String)
  /// The checkpoint is of another search, or damaged.
  case foreignCheckpoint
  /// A line of the script asks for what cannot happen.
  case script(name: String, line: Int, message: String)
}

/// What was ordered, and what came of it.
public struct BenchReport: Equatable, Sendable {
  public var order: BenchOrder
  /// Every setting and every knob with its value, in the order of the protocol's lists.
  public var configuration: [BenchOrder.Choice]
  /// C9: quorums that need not meet, each told as a broken law is.
  public var warnings: [String]
  /// What all machines are called, in their order.
  public var machines: [String]
  /// The picture before the first step.
  public var start: LogPicture
  public var finding: BenchFinding
  /// The steps of a run that broke nothing, to tell; those of a violation are with it.
  public var steps: [BenchStep]
}

extension BenchKind {
  func weakened(in values: [BenchOrder.Choice]) -> [BenchOrder.Choice] {
    let knobs = knobs
    return values.filter { choice in knobs.contains { $0.name == choice.name && $0.values.first != choice.value } }
  }
}

extension BenchReport {
  /// The knobs that do not have their sound value.
  public var weakened: [BenchOrder.Choice] { order.kind.weakened(in: configuration) }

  /// What there is to tell step by step: the way to the violation, or the run.
  public var told: [BenchStep] { finding.violation?.steps ?? steps }
}

/// What became of the choices of a saved run.
public struct BenchReplay: Equatable, Sendable {
  /// As of a run of these steps.
  public var report: BenchReport
  /// False where a choice did not exist.
  public var isWhole: Bool

  public var steps: [BenchStep] { report.steps }
}

/// A knob or setting, described.
public struct BenchKnob: Equatable, Sendable {
  public var name: String
  /// The default first.
  public var values: [String]
  public var meaning: String
}
