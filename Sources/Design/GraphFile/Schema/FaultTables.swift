/// The faults and their modifiers.
extension StepTables {
  static let faults = Variants(noun: "a fault", discriminator: .presence, tables: outages + messageFaults + others)

  private static func fault(_ kind: Table.Key, hasPoint: Bool = true, _ modifiers: [Table.Key] = []) -> Variant {
    variant(kind, (hasPoint ? points : []) + modifiers + [nth])
  }

  private static let outages: [Variant] = [
    fault(
      .init("crash", .path, "A machine stops and loses its memory.", details: needsPoint),
      [
        .init("restart", .scalar([.word(["never"]), .duration]), "When it comes back.", default: "`1s`"),
        .init("disk", .word("keep", "lose_unsynced", "wipe"), "What becomes of its disk.", default: "`keep`"),
      ]),
    fault(.init("pause", .path, "A machine freezes, then resumes unaware of it.", details: needsPoint), [lasting]),
    fault(.init("down", .path, "A node refuses all work, and its timers do not fire."), [lasting]),
    fault(.init("slow", .path, "Each work unit of a node takes longer, and holds its slot meanwhile."), [lasting, by]),
    fault(
      .init("poison", .path, "The first trigger to reach `NODE/STEP` fails there on every attempt."), hasPoint: false),
    fault(
      .init(
        "partition", .mixed(scalar: [.link], list: .list(.scalar([.name(.path)]), minimum: 2, maximum: 2), map: nil),
        "No messages between `[A, B]`, or with `A -> B` in one direction."), [lasting]),
  ]

  private static let messageFaults: [Variant] = [
    fault(.init("drop", link, "A message is lost."), hasPoint: false),
    fault(.init("duplicate", link, "A message arrives twice; a channel stores the record twice."), hasPoint: false),
    fault(.init("delay", link, "A message arrives late."), hasPoint: false, [by]),
    fault(.init("reorder", link, "The next message overtakes a message."), hasPoint: false),
  ]

  private static let others: [Variant] = [
    fault(.init("skew", .path, "A node's clock is ahead."), [by, lasting]),
    fault(
      .init(
        "deploy", .path, "The instances of a node restart one after another.",
        details: "\(needsPoint) See [deploys](graph-file.md#deploys)."),
      [
        .init("grace", .duration, "How long each instance has to finish its work.", default: "`30s`"),
        .init("changes", .path, "The step at which the new code of a durable node differs."),
      ]),
    fault(
      .init(
        "hold", .path, "A work unit at a node or at `CHANNEL/broker` waits until another has overtaken it.",
        details: "It takes at most one of `before` and `after`. See [holds](graph-file.md#holds)."), hasPoint: false,
      [
        .init("before", .path, "Before this step, or `work`."), .init("after", .path, "After this step."),
        .init("until", .path, required: true, "The step that overtakes it, or `work` for the next work to arrive."),
        .init("times", .count(1...1_000_000), "How often that has to happen.", default: "`1`"),
      ]),
    variant(
      .init(
        "redrive", .scalar([.name(.other)]),
        "An operator fixes the consumers of a channel, and sends its dead letters back.",
        details: "See [redrives](graph-file.md#redrives)."),
      [.init("at", .duration, "A moment of virtual time.", default: "once the run is at rest")]),
  ]

  private static let points: [Table.Key] = [
    .init("at", .duration, "A moment of virtual time.", default: "`0s`, where the point is optional"),
    .init("before", .path, "Before this step, or `work`."),
    .init("during", .path, "When the step's effect is applied and not yet recorded, or `checkpoint`."),
    .init("after", .path, "After this step, or `work`."),
  ]

  private static let nth = Table.Key(
    "nth", .count(1...1_000_000), "Which occurrence of the message, point or trigger.", default: "`1`")
  private static let lasting = Table.Key("for", .duration, "How long it lasts.", default: "`10s`")
  private static let by = Table.Key("by", .duration, "By how much.", default: "`1s`")
  private static let link = Shape.scalar([.link, .name(.other)])
  private static let needsPoint = "It needs a [point](graph-file.md#points)."
}
