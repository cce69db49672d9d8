import Documents
import Primitives
import ProgressGraph

/// The YAML of the patterns. The editor adds it as new parts of a design, and the remedies fit it to existing ones.
enum PatternParts {
  /// With the default retention, a long outage would lose work that a call would have refused.
  static let endlessRetention = [YamlValue.Entry(key: "retention", value: "forever")]

  /// A channel with dead letters, and a team that redrives them.
  static func channel(_ kind: ChannelKind, owner: YamlValue, _ settings: [YamlValue.Entry] = []) -> YamlValue {
    let usual: KeyValuePairs<String, YamlValue> = ["kind": .word(kind.rawValue), "dlq": "true", "redrive": owner]
    return .map(usual.map { .init(key: $0, value: $1) } + settings)
  }

  static func outbox(_ write: YamlValue, to channel: String, _ kind: ChannelKind) -> YamlValue {
    ["tx": [write, message(to: channel, kind)]]
  }

  static func message(to channel: String, _ kind: ChannelKind) -> YamlValue {
    [kind == .queue ? "send" : "publish": .string(channel)]
  }

  /// A conditional write that ends its handler if it is refused. From `missing`, it is a unique insert.
  static func claim(_ row: String, from old: YamlValue, to new: YamlValue, orStop reason: YamlValue) -> YamlValue {
    ["write": .string(row), "from": [old], "to": new, "else": [["stop": reason]]]
  }

  /// A node that releases old claims, and sends their message again.
  static func sweeper(
    of row: String, from claimed: YamlValue, to released: YamlValue, after age: SimDuration, channel: String,
    _ kind: ChannelKind
  ) -> YamlValue {
    let release = outbox(claim(row, from: claimed, to: released, orStop: "moved on"), to: channel, kind)
    return sweeper(of: row, in: claimed, after: age, doing: release)
  }

  /// A node that does one step for each row that has been in a state for too long.
  static func sweeper(of row: String, in state: YamlValue, after age: SimDuration, doing step: YamlValue) -> YamlValue {
    let scan: YamlValue = ["scan": .string(row), "in": [state], "older": .duration(age), "do": [step]]
    return ["trigger": "every 5m", "do": [scan]]
  }

  /// A step of a saga's participant that takes an effect back. An undo can overtake its step, which `cancels` refuses.
  static func compensation(_ verb: String, _ name: String, key: YamlValue, cancels effect: String?) -> YamlValue {
    guard let effect else { return [verb: .string(name), "key": key] }
    return [verb: .string(name), "key": key, "cancels": .string(effect)]
  }
}
