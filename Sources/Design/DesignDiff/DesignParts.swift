import GraphFile
import Primitives
public import ProgressGraph

/// The nodes, channels, rows and effects of a design, each described by its place among the others.
///
/// `Renames` compares two of these. Baselines store the facts, so their words must not change.
public struct DesignParts: Equatable, Codable, Sendable {
  public enum Kind: String, Sendable {
    case node, channel, row, effect
    /// Any other name, such as a field, a handler or a state. It has no facts, and so is never paired.
    case word

    /// As a fact has it.
    func part(_ name: String) -> String { "\(rawValue) \(name)" }
  }

  /// Each is a relation and then its parts: `["call", "node web", "node pay"]`. The first only lists all names.
  /// Those that begin with `expect` are demands, and say nothing about a place.
  public let facts: [[String]]

  fileprivate static let demand = "expect "

  public init(facts: [[String]]) { self.facts = facts }

  /// Empty for infrastructure files, where another name is another resource.
  public init(_ graph: Graph) {
    guard !graph.isOnPlatform else {
      facts = []
      return
    }
    var relations = graph.handlerIDs.flatMap(graph.consumption) + graph.channelIDs.flatMap(graph.feeds)
    for steps in graph.stepIDs.grouped(by: { graph[$0].handler }) { relations += graph.uses(in: steps) }
    let parts =
      graph.nodes.map { Kind.node.part($0.name) } + graph.channelIDs.map(graph.part(of:))
      + graph.rows.map { Kind.row.part(graph[$0.name]) } + relations.flatMap { $0.dropFirst() }
    let taken = Set(parts.map(Self.name(of:)))
    let words = graph.words.filter { !taken.contains($0) }.map(Kind.word.part)
    let named = Dictionary(grouping: parts.withoutRepeats, by: Self.name(of:))
    let demands = graph.demands.flatMap { key, names in
      names.flatMap { named[graph[$0]] ?? [] }.filter { Self.kind(of: $0) != .node }.map { [Self.demand + key, $0] }
    }
    facts = [["names"] + (parts + words).withoutRepeats] + (relations + demands).withoutRepeats
  }

  /// All parts and words, in the order of the file.
  var all: [String] { Array(facts.first?.dropFirst() ?? []) }

  /// The facts about the place of each part. For lookup only.
  var factsByPart: [String: [[String]]] {
    var byPart: [String: [[String]]] = [:]
    for fact in facts.dropFirst() where !fact.isDemand {
      for part in fact.dropFirst() { byPart[part, default: []].append(fact) }
    }
    return byPart
  }

  /// The kinds of expectation that name a part.
  func demands(on part: String) -> Set<String> { Set(facts.filter { $0.isDemand && $0.last == part }.map { $0[0] }) }

  static func kind(of part: String) -> Kind {
    Kind(rawValue: String(decoding: part.utf8.prefix { $0 != 0x20 }, as: UTF8.self)) ?? .word
  }

  static func name(of part: String) -> String {
    String(decoding: part.utf8.drop { $0 != 0x20 }.dropFirst(), as: UTF8.self)
  }
}

extension [String] {
  fileprivate var isDemand: Bool { first?.hasPrefix(DesignParts.demand) == true }
}

extension Graph {
  /// The names that each kind of expectation is about, stated or implied.
  fileprivate var demands: [(key: String, names: [NameID])] {
    let expected = expectations
    return [
      ("at_most_once", expected.once + expected.atMostOnce), ("eventually", expected.once + expected.eventually),
      ("all_or_none", expected.allOrNone.flatMap(\.self)), ("exclusive", expected.exclusive.flatMap(\.self)),
      ("never", expected.forbidden), ("ends", expected.ends.map { rows[$0.row].name }),
      ("implies", expected.implies.flatMap { [name(in: $0.condition), name(in: $0.consequence)] }),
    ]
  }

  private func part(ofNodeOf handler: HandlerID) -> String { DesignParts.Kind.node.part(self[self[handler].node].name) }

  /// A channel's own dead-letter queue is named after it, and so is no part by itself.
  fileprivate func part(of channel: ChannelID) -> String {
    DesignParts.Kind.channel.part(self[self[channel].parksFor ?? channel].name)
  }

  fileprivate func consumption(of handler: HandlerID) -> [[String]] {
    self[handler].channels.map { channel in
      [self[channel].parksFor == nil ? "consume" : "consume dead letters", part(ofNodeOf: handler), part(of: channel)]
    }
  }

  fileprivate func feeds(of id: ChannelID) -> [[String]] {
    let channel = self[id]
    let parked = [channel.deadLetters].compactMap(\.self).filter { self[$0].parksFor != id }
    return [channel.source].compactMap(\.self).map { ["feed", part(of: $0), part(of: id)] }
      + channel.subscriptions.map { ["feed", part(of: id), part(of: $0)] }
      + parked.map { ["park", part(of: id), part(of: $0)] }
  }

  /// What the steps of one handler use, and what each of them follows.
  fileprivate func uses(in steps: [StepID]) -> [[String]] {
    var relations: [[String]] = []
    var previous: String?
    for step in steps {
      guard let object = object(of: self[step]) else { continue }
      let (verb, node) = (self[step].keyword, part(ofNodeOf: self[step].handler))
      relations.append([verb, node, object])
      if let previous { relations.append(["then \(verb)", node, previous, object]) }
      previous = object
    }
    return relations
  }

  private func object(of step: Step) -> String? {
    if let callee = step.verb.callee { return part(ofNodeOf: callee) }
    if let channel = step.verb.output { return part(of: channel) }
    if case .effect(let name, _) = step.verb { return DesignParts.Kind.effect.part(self[name]) }
    if case .read(let name, let table, _) = step.verb {
      return table.map(part(of:)) ?? DesignParts.Kind.row.part(self[name])
    }
    return step.verb.ownEffect.map { DesignParts.Kind.row.part(self[$0]) }
  }

  fileprivate var words: [String] {
    let branches = stepIDs.flatMap(optionNames(at:))
    return names + handlers.compactMap(\.name) + rows.flatMap(\.states) + branches + scenarios.map(\.name)
  }
}
