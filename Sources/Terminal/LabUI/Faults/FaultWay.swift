public import Screen

/// The ways of breaking something that have a key of their own in the fault menu, whatever it is that breaks.
public enum FaultWay: String, CaseIterable, Sendable {
  // Each menu knows these: where one does not apply, its key says why.
  case crash, restart, partition, heal, drop, duplicate, delay, reorder, slow, clock, unsynced
  // These are there where they apply.
  case wipe, stayDown, pause, refuse, poison
  // It has no standard key: a settings file may have given any key to another way.
  case deploy

  static let everywhere: [FaultWay] = [
    .crash, .restart, .partition, .heal, .drop, .duplicate, .delay, .reorder, .slow, .clock, .unsynced,
  ]

  /// For look-up; a way without a key takes any that is free.
  public static let standardKeys: [FaultWay: Key] = [
    .crash: .character("c"), .restart: .character("r"), .partition: .character("p"), .heal: .character("h"),
    .drop: .character("d"), .duplicate: .character("u"), .delay: .character("l"), .reorder: .character("o"),
    .slow: .character("s"), .clock: .character("k"), .unsynced: .character("y"), .wipe: .character("Y"),
    .stayDown: .character("n"), .pause: .character("z"), .refuse: .character("w"), .poison: .character("x"),
  ]

  /// What it is called where it does not apply, and in lists of keys.
  public var words: String {
    switch self {
    case .crash: "crash"
    case .restart: "restart"
    case .partition: "partition"
    case .heal: "heal"
    case .drop: "drop a message"
    case .duplicate: "duplicate a message"
    case .delay: "delay a message"
    case .reorder: "reorder messages"
    case .slow: "make slow"
    case .clock: "skew the clock"
    case .unsynced: "fail to sync"
    case .wipe: "crash and wipe the disk"
    case .stayDown: "crash permanently"
    case .pause: "pause"
    case .refuse: "refuse all work"
    case .poison: "poison a step"
    case .deploy: "deploy"
    }
  }
}

/// What settings give keys to: an action anywhere in the lab, or a way of breaking in the fault menu. The two are never
/// asked for at the same time, so that one key may stand for one of each.
public enum Keyed: Hashable, Sendable {
  case action(Action)
  case fault(FaultWay)

  /// As files and `headway keys` write it: `step_forward`, `fault_stay_down`.
  public var word: String {
    switch self {
    case .action(let action): action.word
    case .fault(let way): "fault_" + way.rawValue.inSnakeCase
    }
  }

  public static let all = KeyMap.standard.map { Keyed.action($0.action) } + FaultWay.allCases.map { .fault($0) }

  init?(word: String) {
    guard let keyed = Self.all.first(where: { $0.word == word }) else { return nil }
    self = keyed
  }
}

extension String {
  var inSnakeCase: String {
    reduce(into: "") { word, letter in word += letter.isUppercase ? "_\(letter.lowercased())" : String(letter) }
  }
}

extension KeyMap {
  /// The key that does what lessons name so: an action, or a way of breaking something in the fault menu. Nil for a
  /// name that nothing has.
  public func keyName(ofLessonWord word: String) -> String? {
    if let action = Action(rawValue: word) { return binding(of: action)?.keys.first?.name }
    return FaultWay(rawValue: word).flatMap { faultKeys[$0]?.name }
  }
}
