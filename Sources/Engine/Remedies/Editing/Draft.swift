import Documents
import GraphFile
import Infrastructure
package import LabEngine
import Primitives
import ProgressGraph
package import Results

/// A design with some edits applied to its text. Invariant: the text is a valid design.
struct Draft: Sendable {
  private(set) var loaded: LoadedGraph
  private(set) var graph: Graph
  private(set) var changes: [Change] = []
  private(set) var moves: [MovedSteps] = []
  /// The file that the edits apply to, as it was before any edit.
  let file: EditableFile
  private(set) var text: DesignText
  /// Pruning applies each subset of the edits to the original, and so passes through the same texts again and again.
  private let parsed: SharedCache<YamlText.Key, LoadedGraph>

  /// About the most text whose designs are kept. A design takes far more memory than its text.
  private static let mostCachedBytes = 256 << 10

  /// Starts an editable copy of a design; nil if the design has errors or its YAML text cannot be edited.
  init?(_ loaded: LoadedGraph) {
    file = loaded.decoded.editable
    parsed = SharedCache(capacity: 1 + Self.mostCachedBytes / max(1, file.bytes.count))
    guard let graph = loaded.graph, let text = try? DesignText(file.bytes) else { return nil }
    (self.loaded, self.graph, self.text) = (loaded, graph, text)
  }

  var bytes: [UInt8] { text.bytes }
  /// Equal for drafts with the same text.
  var key: YamlText.Key { text.key }
  var size: Int { changes.reduce(0) { $0 + $1.size } }
  var patch: FilePatch {
    guard graph.isOnPlatform else { return loaded.patch(from: file.bytes, to: bytes) }
    let folder = loaded.file.lastIndex(of: "/").map { String(loaded.file[...$0]) } ?? ""
    return FilePatch(
      file: file.name.map { folder + $0 } ?? loaded.file, from: file.exists ? file.bytes : nil, to: bytes)
  }

  /// Returns the design with these edits applied, except any that changes nothing, has no target, or makes it invalid.
  func making(_ more: [Change]) -> Draft {
    var (draft, rest) = (self, more[...])
    while let change = rest.first {
      let settings = rest.prefix(while: \.onlySetsKeys)
      if settings.count > 2, let all = draft.makingAtOnce(settings) {
        (draft, rest) = (all, rest.dropFirst(settings.count))
        continue
      }
      for change in settings.isEmpty ? [change] : settings {
        rest.removeFirst()
        guard let next = draft.performing(change.operations) else { continue }
        draft = next.recording(change, since: draft)
      }
    }
    return draft
  }

  /// Returns the design with these text operations applied; nil if they change nothing, fail, or make it invalid.
  func performing(_ operations: [Change.Operation]) -> Draft? {
    guard let next = editing(operations), next.key != key else { return nil }
    return next.reloaded.flatMap { $0.graph == graph ? nil : $0 }
  }

  /// The result of loading the text after these operations, errors included; nil if an operation has no target.
  func loading(_ operations: [Change.Operation]) -> LoadedGraph? { editing(operations)?.load() }

  /// Returns the design with this text; nil if that has errors.
  func replacingText(by bytes: [UInt8]) -> Draft? {
    guard String(validating: bytes, as: UTF8.self) != nil, let text = try? DesignText(bytes) else { return nil }
    var next = self
    next.text = text
    return next.reloaded
  }

  /// The draft with its text edited, but not yet loaded; nil if an operation has no target.
  func editing(_ operations: [Change.Operation]) -> Draft? {
    var next = self
    if text.onlyFile == nil { next.text.placeNewParts(beside: operations.compactMap { path(of: $0) }) }
    return operations.allSatisfy { (try? next.perform($0)) != nil } ? next : nil
  }

  func load() -> LoadedGraph {
    parsed.value(for: key) {
      let edited =
        if graph.isOnPlatform {
          Lab.load(loaded.decoded.text(replacing: file, by: bytes), file: loaded.file)
        } else if let only = text.onlyFile {
          Lab.load(GraphReader.decode(only, editOf: loaded.decoded), file: loaded.file)
        } else {
          Lab.load(bytes, file: loaded.file)
        }
      return edited.quoting(except: loaded.decoded.source.unquoted)
    }
  }

  /// Applies edits that only set keys, and parses the text once at the end. Nil if they must be applied one by one.
  private func makingAtOnce(_ settings: ArraySlice<Change>) -> Draft? {
    var next = self
    for change in settings {
      guard let edited = next.editing(change.operations) else { return nil }
      next = edited.key == next.key ? edited : edited.recording(change, since: next)
    }
    return next.reloaded
  }

  private func recording(_ change: Change, since earlier: Draft) -> Draft {
    var (draft, change) = (self, change)
    change.sharedAnchors = text.sharedAnchors(changedSince: earlier.text)
    draft.changes.append(change)
    return draft
  }

  /// Nil if the text has errors.
  var reloaded: Draft? {
    var next = self
    next.loaded = load()
    guard let graph = next.loaded.graph else { return nil }
    next.graph = graph
    return next
  }

  /// True if the graph file sets this key on the node, channel or step explicitly, rather than by default.
  func writes(_ key: String, of part: Change.Part) -> Bool {
    var copy = self
    return (try? copy.open(part)).map { copy.text[$0 + [key]] != nil } ?? false
  }

  private mutating func perform(_ operation: Change.Operation) throws(NoPlace) {
    switch operation {
    case .set(let part, let key, let value): try text.set(try open(part) + [key], to: value)
    case .remove(let part, let key): try text.remove(try open(part) + [key])
    case .append(let part, let key, let value): try text.append(value, to: try open(part) + [key])
    case .rename(let part, let key, let name): try text.rename(try open(part) + [key], to: name)
    case .annotate(let part, let key, let heading, let note):
      try text.annotate(try open(part) + [key], under: heading, note)
    case .replace(let part, let old, let verb, let object):
      let path = try open(part)
      try text.set(path + [old], to: .string(object))
      try text.rename(path + [old], to: verb)
    case .group(let first, let last): try text.group(try open(first), through: try open(last), under: "tx")
    case .move(let part, let target):
      try text.move(try open(part), behind: try open(target))
      // Later operations find their steps by the paths in the graph.
      self = reloaded ?? self
    case .handOff(let handoff):
      let before = self
      moves.append(try handoff.apply(to: &text, of: graph) { before.replacingText(by: $0.bytes)?.graph })
      guard let next = reloaded else { throw NoPlace() }
      self = next
    case .insert(let value, let target): try text.insert(value, behind: try open(target))
    case .nameHandler(let node, let name):
      try text.rename(["nodes", node, "do"], to: name)
      try text.nest(["nodes", node, name], under: "handlers")
    }
  }

  /// Where an operation begins; nil if it has no target.
  private func path(of operation: Change.Operation) -> [String]? {
    var copy = self
    return switch operation {
    case .set(let part, let key, _), .remove(let part, let key), .append(let part, let key, _),
      .rename(let part, let key, _), .annotate(let part, let key, _, _):
      (try? copy.open(part)).map { $0 + [key] }
    case .replace(let part, _, _, _), .group(let part, _), .move(let part, _), .insert(_, let part):
      try? copy.open(part)
    case .handOff(let handoff): try? copy.open(handoff.first)
    case .nameHandler(let node, _): ["nodes", node, "do"]
    }
  }

  /// Returns the YAML key path of a design part, after expanding an implied or shorthand part so that it can take keys.
  private mutating func open(_ part: Change.Part) throws(NoPlace) -> [String] {
    switch part {
    case .path(let path): return path
    case .node(let name):
      guard let id = graph.node(named: name) else { throw NoPlace() }
      if graph[id].isImplied, text[["nodes", name]] == nil { try text.set(["nodes", name], to: ["kind": "external"]) }
      return ["nodes", name]
    case .channel(let name):
      guard let id = graph.channel(named: name) else { throw NoPlace() }
      let (path, isRead) = (["channels", name], graph.isOnPlatform && graph[id].isDeclared)
      if text[path]?.children.isEmpty ?? !isRead { try text.set(path, to: ["kind": .word(graph[id].kind.rawValue)]) }
      return path
    case .reader(let node, let channel): return try openReader(of: channel, at: node)
    case .step(let node, let handler, let label):
      guard let id = graph.step(node: node, handler: handler, label: label) else { throw NoPlace() }
      let path = graph.path(of: id)
      try copyIntoOverlay(Array(path.prefix(3)))
      return path
    }
  }

  private mutating func openReader(of channel: String, at node: String) throws(NoPlace) -> [String] {
    var path = ["nodes", node, "trigger"]
    try copyIntoOverlay(path)
    if case .list(let entries)? = text[path]?.content {
      let own = entries.firstIndex { $0.text == channel || $0.position(of: channel) != nil }
      guard let own else { throw NoPlace() }
      path.append(String(own))
    }
    if text[path]?.text == channel { try text.set(path, to: [channel: [:]]) }
    return path + [channel]
  }

  /// Copies an imported value into the overlay file before an edit, as an overlay key replaces the whole value.
  private mutating func copyIntoOverlay(_ path: [String]) throws(NoPlace) {
    guard graph.isOnPlatform, text[path] == nil, let read = loaded.decoded.sources.flowText(at: path) else { return }
    try text.set(path, to: .verbatim(read))
  }
}

extension Change {
  /// A comment on a key counts as part of it.
  var onlySetsKeys: Bool {
    operations.allSatisfy { if case .set = $0 { true } else if case .annotate = $0 { true } else { false } }
  }
}

extension LoadedGraph {
  /// The difference between two texts of this graph file, or of its bundle with the shared files.
  package func patch(from old: [UInt8], to new: [UInt8]) -> FilePatch {
    guard let before = Infrastructure.unbundle(old), let after = Infrastructure.unbundle(new) else {
      return FilePatch(file: file, from: old, to: new)
    }
    return FilePatch(
      joining: zip([file] + includes, zip(before, after)).map { FilePatch(file: $0, from: $1.0.bytes, to: $1.1.bytes) })
  }
}
