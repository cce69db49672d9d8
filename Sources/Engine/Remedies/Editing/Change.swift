public import DesignRules
import Documents
import Primitives
import ProgressGraph
import Text

/// One remedy as an edit of a file: the smallest unit that can be reverted on its own.
///
/// An edit refers to names, not to identifiers or positions, so that it stays valid after other edits.
public struct Change: Hashable, Sendable {
  /// An element of a graph file that has keys.
  enum Part: Hashable, Sendable {
    case node(String)
    case channel(String)
    case reader(node: String, channel: String)
    case step(node: String, handler: String?, label: String)
    /// Any YAML map in the graph file, identified by its key path from the top of the file.
    case path([String])
  }

  enum Operation: Hashable, Sendable {
    case set(Part, String, YamlValue)
    case remove(Part, String)
    /// Adds an element to the list under this key.
    case append(Part, String, YamlValue)
    case rename(Part, String, to: String)
    /// Adds a comment on the value of a key, such as what it was measured from.
    case annotate(Part, String, heading: String, String)
    /// Changes what a step does, such as `call: pay` to `send: orders`, and keeps the step's other keys.
    case replace(Part, verb: String, by: String, object: String)
    /// Wraps consecutive steps of one list in a transaction (`tx`).
    case group(Part, through: Part)
    case move(Part, behind: Part)
    indirect case handOff(Handoff)
    case insert(YamlValue, behind: Part)
    /// Moves a node's `do` steps into a named handler, the first under `handlers`.
    case nameHandler(of: String, String)
  }

  /// What an edit asks of a team, the least first.
  enum Burden: Int, Sendable {
    /// A change to what the team runs already.
    case edit
    /// A new queue, lock or handler, code that has to make a whole handler safe to repeat, or a workflow engine for a
    /// saga that is already written.
    case newPart
    /// Any other workflow engine, or a way to take back an effect in another system.
    case newCapability
    /// It passes a check more easily than a review, as `retry: forever` does.
    case lastResort
    /// A client, such as a browser, has to use the system in another way.
    case newInterface
  }

  public let kind: RemedyKind
  /// The target of the edit: an effect, a node, a channel, or a call written as `web -> shop`.
  public let subject: String
  let operations: [Operation]
  var burden = Burden.edit
  var assumption: Assumption?
  /// Nil for a plain setting, such as a timeout.
  public internal(set) var pattern: RemedyPattern?
  /// The YAML anchors through which it changed other parts too. A draft sets them, so they are not compared.
  var sharedAnchors: [String] = []

  init(_ kind: RemedyKind, _ subject: String, _ operations: [Operation]) {
    (self.kind, self.subject, self.operations) = (kind, subject, operations)
    pattern = RemedyPattern(kind)
    if [.queue, .event, .consumer].contains(kind) { burden = .newPart }
    if kind == .durable { burden = .newCapability }
  }

  public static func == (left: Change, right: Change) -> Bool {
    (left.kind, left.subject, left.operations) == (right.kind, right.subject, right.operations)
      && (left.burden, left.assumption, left.pattern) == (right.burden, right.assumption, right.pattern)
  }

  public func hash(into hasher: inout Hasher) { hasher.combine(operations) }

  func costing(_ burden: Burden) -> Change {
    var change = self
    change.burden = burden
    return change
  }

  func named(_ pattern: RemedyPattern?) -> Change {
    var change = self
    change.pattern = pattern
    return change
  }

  /// The number of YAML keys that the edit writes, changes or removes.
  var words: Int {
    operations.reduce(0) { sum, operation in
      switch operation {
      case .set(_, _, let value): sum + value.size
      case .handOff: sum + Handoff.size
      case .annotate: sum
      case .remove, .append, .rename, .replace, .group, .move, .insert, .nameHandler: sum + 1
      }
    }
  }

  /// Searches take an edit only if none with a lower number helps.
  var reluctance: Int { burden.rawValue }

  var isLastResort: Bool { burden == .lastResort }

  /// True if it is worth its price even in a design that still fails.
  var isModest: Bool { [.edit, .newPart].contains(burden) }

  /// The edit's cost for ranking fixes: its number of keys. `work: durable` costs extra because it needs a workflow
  /// engine; otherwise it would be the smallest fix for nearly everything.
  var size: Int { words + (kind == .durable ? 2 : 0) }
}

extension Change {
  /// The nodes and channels in which it sets or removes a key.
  var places: [String] {
    operations.compactMap { operation in
      switch operation {
      case .set(let part, _, _), .remove(let part, _): part.names.node ?? part.names.channel
      case .append, .rename, .annotate, .replace, .group, .move, .handOff, .insert, .nameHandler: nil
      }
    }
  }
}

extension Change.Part {
  /// The node and the channel that it belongs to.
  var names: (node: String?, channel: String?) {
    switch self {
    case .node(let name), .step(let name, _, _): (name, nil)
    case .channel(let name): (nil, name)
    case .reader(let node, let channel): (node, channel)
    case .path(let keys): (keys.first == "nodes" ? keys.dropFirst().first : nil, nil)
    }
  }
}

extension Change.Operation {
  static func set(_ path: [String], to value: YamlValue) -> Self {
    .set(.path(path.dropLast()), path.last ?? "", value)
  }

  static func remove(_ path: [String]) -> Self { .remove(.path(path.dropLast()), path.last ?? "") }
}

extension [Change] {
  public var assumptions: [String] { compactMap(\.assumption?.claim).withoutRepeats }

  /// Such as `an outbox for shop; an idempotency key for mail; retries for web -> shop`. Patterns come first.
  public var title: String {
    let groups = grouped { $0.heading ?? $0.kind.name }.sorted { $0[0].prominence > $1[0].prominence }
    return groups.map { changes in
      let subjects = Text.enumerated(changes.map { "`\(clipped($0.subject))`" }.withoutRepeats, limit: 5)
      let words = changes[0].heading.map { "\($0) for \(subjects)" } ?? changes[0].kind.words(for: subjects)
      return words + Change.suffix(sharing: changes.flatMap(\.sharedAnchors))
    }.joined(separator: "; ")
  }
}

extension Change {
  /// Nil where the kind says more than the pattern.
  fileprivate var heading: String? {
    guard kind != .providerKeys, kind != .cancels else { return nil }
    return kind == .undo ? "a saga with \(kind.title)" : pattern?.phrase
  }

  /// Keys and dead letters often only complete another pattern.
  fileprivate var prominence: Int {
    guard let pattern else { return 0 }
    return [.idempotencyKey, .deadLetters, .saga].contains(pattern) ? 1 : 2
  }
}

extension RemedyKind {
  package func words(for subjects: String) -> String {
    [.event, .queue].contains(self)
      ? title.replacing("a call", with: "the call \(subjects)") : "\(title) for \(subjects)"
  }
}

extension Graph {
  func part(_ id: StepID) -> Change.Part {
    .step(node: self[node(of: id)].name, handler: self[self[id].handler].name, label: self[id].label)
  }

  func node(of step: StepID) -> NodeID { self[self[step].handler].node }

  func step(_ part: Change.Part) -> StepID? {
    guard case .step(let node, let handler, let label) = part else { return nil }
    return step(node: node, handler: handler, label: label)
  }

  func step(node name: String, handler: String?, label: String) -> StepID? {
    stepIDs.first {
      self[$0].label == label && self[self[$0].handler].name == handler && self[node(of: $0)].name == name
    }
  }

  /// The path of keys and list indices to this step in the file.
  func path(of id: StepID) -> [String] {
    func position(in steps: [StepID]) -> [String] { steps.firstIndex(of: id).map { [String($0)] } ?? [] }
    guard let block = block(around: id) else {
      let handler = self[self[id].handler]
      if let outer = step(containing: self[id].handler) {
        // The only step of a task is the block that starts it.
        return path(of: outer) + (handler.isBackgroundTask ? [] : ["do"] + position(in: handler.steps))
      }
      return ["nodes", self[handler.node].name] + (handler.name.map { ["handlers", $0] } ?? ["do"])
        + position(in: handler.steps)
    }
    // An `undo` is one step, not a list.
    return path(of: block.owner) + block.path + (block.kind == .compensation ? [] : position(in: block.steps))
  }
}
