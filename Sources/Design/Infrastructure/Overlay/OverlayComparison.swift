import Documents
import GraphFile
import Primitives

/// Notes each setting in which an overlay differs from the infrastructure files
/// (docs/repositories.md#the-overlay).
///
/// Only settings that the files can hold are compared, and only if their value is known. Steps, keys and owners are
/// facts about the code or the team, and the answer to a guess overrides nothing.
struct OverlayComparison {
  private static let channelKeys = ["kind", "product", "lease", "retention", "fifo", "partitions", "dlq_expired"]
  /// The keys that a queue has once, and a topic once for each reader.
  private static let deliveryKeys = ["dlq", "max_deliveries", "start"]
  private static let readerKeys = ["batch", "window", "partial", "concurrency"]
  /// The value of a key that neither the design nor its product sets.
  private static let defaults = [
    "dlq": "false", "dlq_expired": "false", "max_deliveries": "none", "batch": "1", "window": "0s", "partial": "record",
    "concurrency": "none", "max_runtime": "none", "timeout": "none", "retry": "0", "engine": "lambda",
    "product": "none", "dedup": "none",
  ]

  /// The node, channel or mapping whose settings are compared.
  private struct Subject {
    /// The name of the node or channel, by which the lab finds the note.
    let name: String
    let title: String
    let holder: SettingChange.Holder
    /// Where a note stands if the files do not have the property.
    let key: Item
    /// The resource's properties, which tell whether an absent setting is the default or unknown.
    let properties: Item?
  }

  private let design: PlatformDesign
  private let deployed: Item
  private let assumed: Item
  /// The channels by name, in both versions. For lookup only.
  private let channels: [String: (deployed: Item, assumed: Item)]
  private let overlayName: String
  private var files: TemplateFiles { design.files }

  /// Compares the design that was read from the files with the one that results from the overlay.
  static func note(_ deployed: Item, against assumed: Item, in design: PlatformDesign) {
    guard design.overlay.root.at("nodes") ?? design.overlay.root.at("channels") != nil else { return }
    let comparison = Self(deployed, assumed.respelled, design)
    comparison.compareChannels()
    comparison.compareNodes()
  }

  private init(_ deployed: Item, _ assumed: Item, _ design: PlatformDesign) {
    (self.design, self.deployed, self.assumed) = (design, deployed, assumed)
    overlayName = design.files.name(of: design.overlay.root)
    // An overlay keeps the order of what was read, and appends what it adds.
    let both = zip(deployed.entries("channels"), assumed.entries("channels"))
    channels = Dictionary(both.map { ($0.name, ($0.value, $1.value)) }) { first, _ in first }
  }

  private func compareChannels() {
    for (pair, new) in zip(deployed.entries("channels"), assumed.entries("channels").map(\.value)) {
      let old = pair.value
      let subject = Subject(
        name: pair.name, title: "`\(pair.name.withoutAsyncSuffix)`", holder: holder(of: pair.name),
        key: pair.key,
        properties: design.properties[[pair.name]])
      compareLog(old["log"], new["log"], of: subject)
      guard old.origin != .guess, subject.properties?.isFaulty != true else { continue }
      for key in Self.channelKeys + (design.isQueue(pair.name) ? Self.deliveryKeys : []) {
        compare(key, of: subject, value(key, of: old), value(key, of: new))
      }
      // Only a FIFO queue deduplicates sends.
      if old["product"]?.text == "sqs" { compare("dedup", of: subject, value("dedup", of: old), new["dedup"]) }
      let kept = Set(new["from"]?.texts ?? [])
      for topic in old.all("from") where topic.origin != .guess && !kept.contains(topic.text ?? "") {
        noteRemoved("`\(pair.name)` is subscribed to \(topic.kindText)", "from", of: pair.name, at: topic)
      }
    }
  }

  private func compareLog(_ old: Item?, _ new: Item?, of subject: Subject) {
    for setting in old?.entries() ?? [] where old?["protocol"]?.text != "ideal" && setting.name != "protocol" {
      compare(setting.name, of: subject, setting.value, new?[setting.name] ?? setting.value.word("the default"))
    }
  }

  private func compareNodes() {
    let resources = Dictionary(design.workers.map { ($0.name, $0) }) { first, _ in first }
    for (pair, new) in zip(deployed.entries("nodes"), assumed.entries("nodes").map(\.value)) {
      let old = pair.value
      if old["kind"]?.text == "client" { compareRoutes(old, new) }
      compareReaders(of: pair.name, old, new)
      guard let resource = resources[pair.name], !resource.isMentioned else { continue }
      let keys =
        switch resource.kind {
        case .function: ["kind", "engine", "max_runtime", "concurrency"]
        case .machine: ["kind", "engine", "max_runtime", "timeout", "retry"]
        case .service: ["instances"]
        case .queue, .topic, .bus, .stream, .table, .bucket, .other: [String]()
        }
      let subject = Subject(
        name: pair.name, title: "`\(pair.name)`", holder: resource.kind == .machine ? .machine : .function,
        key: pair.key,
        properties: resource.values.without("Events", "Environment"))
      for key in keys { compare(key, of: subject, value(key, of: old), value(key, of: new)) }
    }
  }

  private func compareReaders(of node: String, _ old: Item, _ new: Item) {
    let kept = Dictionary(Self.readers(new["trigger"]).map { ($0.name, $0.value) }) { first, _ in first }
    for reader in Self.readers(old["trigger"]) where reader.value.origin != .guess {
      guard let channel = channels[reader.name] else { continue }
      guard let own = kept[reader.name] ?? new["handlers"]?[reader.name].map({ $0.map([:]) }) else {
        noteRemoved("`\(node)` reads `\(reader.name)`", "trigger", of: node, at: reader.key)
        continue
      }
      let isQueue = design.isQueue(reader.name)
      var subject = Subject(
        name: node, title: "`\(node)` on `\(reader.name)`", holder: holder(of: reader.name), key: reader.key,
        properties: design.properties[[node, reader.name]])
      // Only a mapping has a batch; how any other consumer reads is up to its code.
      for key in reader.value["batch"] == nil ? [] : Self.readerKeys {
        let defaults = old["kind"]?.text == "function" ? channel.deployed : .nothing
        compare(key, of: subject, reader.value[key] ?? value(key, of: defaults), own[key] ?? value(key, of: defaults))
      }
      if isQueue {
        guard channel.deployed.origin != .guess else { continue }
        subject = Subject(
          name: reader.name, title: "`\(reader.name.withoutAsyncSuffix)`", holder: holder(of: reader.name),
          key: channel.deployed, properties: design.properties[[reader.name]])
      }
      for key in Self.deliveryKeys where !isQueue || own[key] != nil {
        compare(
          key, of: subject, reader.value[key] ?? value(key, of: channel.deployed),
          own[key] ?? value(key, of: channel.assumed))
      }
    }
  }

  /// Compares the timeouts of API routes, which are the calls of the client `outside`.
  private func compareRoutes(_ old: Item, _ new: Item) {
    func calls(in item: Item) -> [Item] { item["call"]?.text == nil ? item.children.flatMap(calls) : [item] }
    let routes = Dictionary(grouping: calls(in: old)) { $0["call"]?.text ?? "" }
    for call in calls(in: new) {
      guard let callee = call["call"]?.text, let timeout = call["timeout"],
        let limits = routes[callee]?.compactMap({ $0["timeout"] }), let limit = limits.first,
        !limits.contains(where: { Self.isSame($0.text, timeout.text) })
      else { continue }
      let subject = Subject(
        name: callee, title: "the route to `\(callee)`", holder: .route, key: limit, properties: nil)
      compare("timeout", of: subject, limit, timeout)
    }
  }

  // MARK: Values

  /// The channels in a `trigger` of any form, each with its settings.
  private static func readers(_ trigger: Item?) -> [Pair] {
    guard let trigger else { return [] }
    if trigger.text != nil { return [Pair(key: trigger, value: trigger.map([:]))] }
    return trigger.pairs ?? trigger.children.flatMap { readers($0) }
  }

  /// The value in effect. One that is not written has the origin `providerDefault` and no location.
  private func value(_ key: String, of part: Item) -> Item? {
    if let own = part.at(key) { return own }
    return (part.productDefault(key) ?? Self.defaults[key]).map { Item.nothing.word($0).byDefault }
  }

  private func holder(of channel: String) -> SettingChange.Holder {
    SettingChange.Holder(
      channel: channel, product: design.channels[channel]?["product"]?.text, isQueue: design.isQueue(channel))
  }

  private static func isSame(_ left: String?, _ right: String?) -> Bool {
    let lengths = [left, right].compactMap { try? TypedDuration($0 ?? "").length }
    return left == right || lengths.count == 2 && lengths[0] == lengths[1]
  }

  // MARK: Notes

  private func compare(_ key: String, of subject: Subject, _ old: Item?, _ new: Item?) {
    guard let old, let was = old.text, let wanted = new?.text, old.origin != .guess, !Self.isSame(was, wanted) else {
      return
    }
    // Any dead-letter queue satisfies `dlq: true`, and one outside the files may go by any name.
    if key == "dlq", !old.isOff, wanted != "false", wanted == "true" || channels[was]?.deployed.origin == .guess {
      return
    }
    let isWritten = old.place != .start
    // A limit of deliveries comes with the dead-letter queue, which has its own note.
    if key == "max_deliveries", !isWritten, new?.place == .start { return }
    let change = SettingChange(key, from: was, to: wanted, of: subject.holder, in: design.format(of: subject.key))
    let source = change.source?.pieces(".:").first.flatMap { subject.properties?[$0] }
    guard key == "dlq" || source?.hasUnknowns != true, change.words(was) != change.words(wanted) else { return }
    let isDefault = old.origin == .providerDefault && change.words(was) != SettingChange.absent
    let state = change.words(was) + (isDefault ? " (the default)" : "")
    let goal = change.words(wanted) == SettingChange.absent ? "none" : change.words(wanted)
    note(
      "`\(change.property ?? key)` of \(subject.title) is \(state), but \(overlayName) assumes \(goal)",
      about: subject.name, at: isWritten ? old : subject.key,
      hint: "\(change.instruction); or else correct `\(key)` in \(overlayName)")
  }

  private func noteRemoved(_ connection: String, _ key: String, of name: String, at item: Item) {
    note(
      "\(connection), but \(overlayName) assumes otherwise", about: name, at: item,
      hint: "remove the connection here and deploy that, or list it in the `\(key)` of \(overlayName)")
  }

  private func note(_ message: String, about name: String, at item: Item, hint: String) {
    var note = Diagnostic(note: "not deployed yet: " + message, topic: .undeployed, hint: hint)
    note.subject = name
    files.remark(note, at: item)
  }
}
