import ProgressGraph

/// The faults and their modifiers.
extension StepTables {
  static let faults = Variants(noun: "a fault", discriminator: .presence, tables: outages + messageFaults + others)

  private static func fault(
    _ keyword: FaultKeyword, _ summary: String, details: String? = nil, _ modifiers: [Table.Key] = []
  ) -> Variant {
    let details = keyword.points == .required ? needsPoint + (details.map { " " + $0 } ?? "") : details
    let key = Table.Key(
      keyword.rawValue, keyword == .drop ? .scalar([.link, .name(.path)]) : shape(of: keyword.target), summary,
      details: details)
    let common = (keyword.has(.unreachable) ? [jitter] : []) + (keyword.points == .instant ? [] : [nth])
    return variant(key, keys(of: keyword.points) + modifiers + common)
  }

  private static func shape(of target: FaultKeyword.Target) -> Shape {
    switch target {
    case .machine, .node, .step: .path
    case .channel: .scalar([.name(.other)])
    case .pair: .mixed(scalar: [.link], list: .list(.scalar([.name(.path)]), minimum: 2, maximum: 2), map: nil)
    case .messages: .scalar([.link, .name(.other)])
    }
  }

  private static func keys(of allowed: FaultKeyword.Points) -> [Table.Key] {
    switch allowed {
    case .required, .optional: points
    case .counted: []
    case .beforeOrAfter:
      points.filter { ["before", "during"].contains($0.name) } + [.init("after", .path, "After this step.")]
    case .instant: [.init("at", .duration, "When the operator acts.", default: "once the run is at rest")]
    }
  }

  private static let outages: [Variant] = [
    fault(
      .crash, "A machine stops and loses its memory.",
      [
        .init("restart", .scalar([.word(["never"]), .duration]), "When it comes back.", default: "`1s`"),
        .init("disk", .word("keep", "lose_unsynced", "wipe"), "What becomes of its disk.", default: "`keep`"),
      ]),
    fault(.pause, "A machine freezes, then resumes unaware of it.", [lasting]),
    fault(.down, "A node refuses new work, also that of `every` and `cron`.", [lasting]),
    fault(.slow, "Each work unit of a node takes longer, and holds its slot meanwhile.", [lasting, by]),
    fault(.poison, "The first trigger to reach `NODE/STEP` fails there on every attempt."),
    fault(.partition, "No messages between `[A, B]`, or with `A -> B` in one direction.", [lasting]),
  ]

  private static let messageFaults: [Variant] = [
    fault(.drop, "A message is lost; or `NODE/STEP` acts, and reports a timeout."),
    fault(.duplicate, "A message arrives twice; a channel stores the record twice."),
    fault(.delay, "A message arrives late.", [by]),
    fault(.reorder, "The next message overtakes a message."),
  ]

  private static let others: [Variant] = [
    fault(.skew, "A node's clock is ahead.", [by, lasting]),
    fault(
      .deploy, "The instances of a node restart one after another.", details: "See [deploys](faults.md#deploys).",
      [
        .init("grace", .duration, "How long each instance has to finish its work.", default: "`30s`"),
        .init("changes", .path, "The step at which the new code of a durable node differs."),
      ]),
    fault(
      .hold, "A work unit at a node or at `CHANNEL/broker` waits until another has overtaken it.",
      details: "It takes at most one of `before`, `during` and `after`. See [holds](faults.md#holds).",
      [
        .init("until", .path, "The step that overtakes it, or `work` for the next work to arrive."),
        .init("times", .count(1...1_000_000), "How often that has to happen.", default: "`1`"),
        .init(
          "for", .scalar([.word(["forever"]), .duration]),
          "In place of `until`: how late the work is. `forever` ends when nothing else can happen."),
      ]),
    fault(
      .redrive, "An operator fixes the consumers of a channel, and sends its dead letters back.",
      details: "See [redrives](faults.md#redrives)."),
  ]

  private static let points: [Table.Key] = [
    .init("at", .duration, "A moment of virtual time.", default: "`0s`, where the point is optional"),
    .init("before", .path, "Before this step, or `work`."),
    .init("during", .path, "When the step's effect is applied and not yet recorded, or `checkpoint`."),
    .init("after", .path, "After this step, or `work`."),
  ]

  private static let nth = Table.Key(
    "nth", .count(1...1_000_000), "Which occurrence of the message, point or trigger.", default: "`1`")
  private static let jitter = Table.Key(
    "jitter", .word("random", "unlucky"), "Whether backoffs are drawn or short, once the fault has begun.",
    default: "`random`")
  private static let lasting = Table.Key("for", .duration, "How long it lasts.", default: "`10s`")
  private static let by = Table.Key("by", .duration, "By how much.", default: "`1s`")
  private static let needsPoint = "It needs a [point](faults.md#points)."
}
