import Primitives
import ProgressGraph

/// The keys of a channel. Those of its deliveries are in `DeliveryTables`.
extension Tables {
  static let channel = Shape.mixed(
    scalar: [.word(ChannelKind.allCases.map(\.rawValue))], list: nil, map: .variants(channels))

  static let channels = Variants(
    noun: "a channel", discriminator: .value(of: "kind"),
    tables: [("queue", queue), ("topic", topic), ("table", materialised)],
    substitute: ("product", { RealSystem.kind(ofProduct: $0) }))

  static let queue = Table("a queue", queueKeys + DeliveryTables.channel + LoadTables.channel + contract)
  static let topic = Table("a topic", topicKeys + DeliveryTables.channel + LoadTables.channel + contract)
  static let materialised = Table("a table", tableKeys + contract)

  /// For reading. A product's defaults also apply to a channel of another kind than the product's.
  static let anyChannel = Table(
    "a channel", (queue.keys + topic.keys + materialised.keys).grouped(by: \.name).map { $0[0] })

  private static let queueKeys: [Table.Key] = [
    kind("queue"), key("The field that orders the records of a `fifo` queue."), DeliveryTables.delays,
    .init(
      "from", .oneOrMore([.name(.other)]), "The topics from which it takes a copy of each record.",
      in: .derived(\Channel.subscriptions)),
  ]

  private static let topicKeys: [Table.Key] = [
    kind("topic"), key("The field that picks the partition.", default: "round robin"),
    .init("partitions", .count(1...1_000), "How many partitions.", default: "`3`", in: .stored(\Channel.partitions)),
    DeliveryTables.start,
  ]

  private static let tableKeys: [Table.Key] = [
    kind("table"), .init("from", .anyName, "The topic it is made from.", in: .derived(\Channel.source)),
    .init("every", .duration, "How often it commits.", default: "`1m`", in: .stored(\Channel.commitInterval)),
    key("The field of upserts."),
  ]

  private static let contract: [Table.Key] = [
    .init(
      "retention", .scalar([.word(["forever"]), .duration]), "How long records are kept.",
      default: "a queue: `14d`; a topic: `7d`; a table: `forever`", in: .derived(\Channel.retention)),
    .init("schema", .text, "The contract of the records.", in: .stored(\Channel.schema)),
    .init(
      "compat", .word("none", "backward", "forward", "full"), "How the schema may change.",
      default: "`backward` with a `schema`", in: .derived(\Channel.compatibility)),
    source,
  ]

  private static func kind(_ word: String) -> Table.Key {
    .init(
      "kind", .scalar([.word([word])]), "What the channel is; a `product` implies it.",
      in: .derived(\Channel.kind.rawValue))
  }

  private static func key(_ summary: String, default usual: String? = nil) -> Table.Key {
    .init("key", .anyName, summary, default: usual, in: .derived(\Channel.key))
  }
}
