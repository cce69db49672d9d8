import Glibc

/// Which cases of a law or a table run. `HEADWAY_SWEEP` sets the level.
///
/// Every level includes the small sample. So CI tests what a plain `Scripts/test` runs, and whatever the small sample
/// reaches is reached with every tenth.
public enum Sweep {
  /// How much runs.
  public enum Level: Equatable, Sendable {
    /// The default: the same few cases each time.
    case small
    /// The small sample of each law, and every row of each table.
    case tables
    /// `0` to `9`. Together, the ten have every case, but a costly law ends once it has `enough`.
    case tenth(Int)
    case full
  }

  public static let level: Level = {
    guard let level = Level(setting("HEADWAY_SWEEP")) else {
      fatalError("HEADWAY_SWEEP can be small, tables, 0 to 9, or full")
    }
    return level
  }()

  public static var isComplete: Bool { level == .full }

  /// Whether a `Law` ends once it has `enough`: in a tenth, unless seeds were asked for.
  static var endsEarly: Bool {
    if case .tenth = level { askedDesigns == nil && freshSeed == nil } else { false }
  }

  private static let freshSeed = UInt32(setting("HEADWAY_FRESH_SEED"))

  /// The seeds that run, of this many from `first`. `HEADWAY_FRESH_SEED=N` adds a tenth as many from N.
  ///
  /// - Parameter small: the size of the small sample; by default a fiftieth.
  public static func seeds(_ all: Int, from first: UInt64 = 0, small: Int? = nil) -> [UInt64] {
    level.seeds(all, small: small, fresh: freshSeed).map { first + $0 }
  }

  /// For a law that would skip its first seeds, or is slow on them: names the seeds of the small sample.
  public static func seeds(_ all: Int, small: [UInt64]) -> [UInt64] {
    small + seeds(all, small: 0).filter { !small.contains($0) }
  }

  /// The number of random designs that `HEADWAY_DESIGNS` asks for, in the laws that take it.
  public static let askedDesigns = UInt64(setting("HEADWAY_DESIGNS"))

  /// Like `seeds`, unless `HEADWAY_DESIGNS` asks for a number.
  public static func designs(_ all: Int, small: Int? = nil) -> [UInt64] {
    askedDesigns.map { Array(0..<$0) } ?? seeds(all, small: small)
  }

  public static func designs(_ all: Int, small: [UInt64]) -> [UInt64] {
    askedDesigns.map { Array(0..<$0) } ?? seeds(all, small: small)
  }

  /// The cases of a list that run.
  ///
  /// - Parameter small: the size of the small sample; by default a fiftieth.
  public static func sample<Case>(_ all: some Sequence<Case>, small: Int? = nil) -> [Case] {
    level.sample(Array(all), small: small)
  }

  /// The rows of a table that CI runs whole. The small sample starts with the first, so put a telling row there.
  ///
  /// - Parameter small: the size of the small sample; by default a tenth.
  public static func table<Row>(_ all: some Sequence<Row>, small: Int? = nil) -> [Row] {
    // A row that did not run would keep its old golden.
    TextFile.acceptsChanges ? Array(all) : level.table(Array(all), small: small)
  }

  /// The size of an input: all of it in a full sweep, and otherwise a tenth. For seeds use `seeds`, which rotates.
  public static func count(_ all: Int) -> Int { isComplete ? all : (all + 9) / 10 }

  /// A large input in CI, and by default a small one that shows the same behaviour.
  public static func input<Input>(_ large: Input, small: Input) -> Input { level == .small ? small : large }

  /// Inputs that are too large for any but a full sweep.
  public static func ifComplete<Case>(_ cases: Case...) -> [Case] { isComplete ? cases : [] }

  private static func setting(_ name: String) -> String { getenv(name).map { String(cString: $0) } ?? "" }
}

extension Sweep.Level {
  init?(_ setting: String) {
    switch setting {
    case "", "small": self = .small
    case "tables": self = .tables
    case "full": self = .full
    default:
      guard let number = Int(setting), (0..<10).contains(number) else { return nil }
      self = .tenth(number)
    }
  }

  /// A tenth has consecutive seeds, because tests choose a generator by the seed's remainder.
  func seeds(_ all: Int, small: Int?, fresh: UInt32?) -> [UInt64] {
    let fixed = (0..<all).filter { $0 < small ?? (all + 49) / 50 || includes(tenth: $0 * 10 / all) }
    let added = fresh.map { first in (0..<(all + 9) / 10).map { Int(first) + $0 } } ?? []
    return (fixed + added).map(UInt64.init)
  }

  /// A tenth has every tenth case, because neighbours in a list are alike.
  func sample<Case>(_ all: [Case], small: Int?) -> [Case] {
    let fixed = Set(spread(small ?? (all.count + 49) / 50, of: all.count))
    return all.indices.filter { fixed.contains($0) || includes(tenth: $0 % 10) }.map { all[$0] }
  }

  func table<Row>(_ all: [Row], small: Int?) -> [Row] {
    self == .small ? spread(small ?? (all.count + 9) / 10, of: all.count).map { all[$0] } : all
  }

  private func includes(tenth: Int) -> Bool { self == .full || self == .tenth(tenth) }

  /// One index from each of `size` equal parts. Its place in the part varies, or the sample of a table of all
  /// combinations could have the same last column throughout.
  private func spread(_ size: Int, of count: Int) -> [Int] {
    let parts = min(size, count)
    return (0..<parts).map { part in
      let indices = part * count / parts..<(part + 1) * count / parts
      return indices.lowerBound + part % indices.count
    }
  }
}
