import Documents
import Primitives
package import ProgressGraph

/// Writes open defaults into a valid graph file. The result is read like any file, so it is what the user would get.
package struct DefaultEdits {
  private let original: Decoded
  private var root: Item
  /// In the order in which they were made.
  private var edits: [(path: [String], value: YamlValue)] = []

  package init(_ defaults: [OpenDefault], in original: Decoded) {
    self.original = original
    root = original.sources.root
    guard let graph = original.graph else { return }
    for open in defaults {
      for site in open.sites { write(site, of: open.node, in: graph) }
    }
  }

  /// It has the identifiers of the original, whose source map therefore fits it. Nil if the edits make it invalid.
  package var graph: Graph? { GraphReader.assemble(root, Findings(source: original.source)).graph }

  /// The edited file. It keeps its layout, unless an alias or another spelling of a key is in the way.
  package var bytes: [UInt8] {
    if let edited = try? editedText(), GraphReader.decode(edited, file: original.source.file).graph == graph {
      return edited
    }
    return Array(FlowText.text(of: root).utf8)
  }

  private func editedText() throws(NoPlace) -> [UInt8] {
    var text = try YamlText(Array(original.source.text.utf8))
    for edit in edits { try text.set(edit.path, to: edit.value) }
    return text.bytes
  }

  private mutating func write(_ site: OpenDefault.Site, of node: NodeID, in graph: Graph) {
    let nodePath = ["nodes", graph[node].name]
    let key = site.real.key
    if let step = site.step {
      let place = original.sources.steps[step.index].place
      for path in original.sources.nodes[node.index].value.paths(ofSendAt: place) {
        set(nodePath + path + [key.rawValue], to: .word(site.real.value))
      }
    } else if key.isOfReader, let channel = site.channel {
      let path = openReader(of: graph[channel].name, at: nodePath + ["trigger"])
      set(path + [key.rawValue], to: .word(site.real.value))
      // Without `on_error`, the later records of a batch would overtake one that fails.
      let handlesErrors = ["on_error", "partial"].contains { root[path: path + [$0]] != nil }
      if key == .poll, !handlesErrors, graph[node].acknowledgement != .before {
        set(path + ["on_error"], to: "retry")
      }
    } else {
      set(nodePath + [key.rawValue], to: .word(site.real.value))
    }
  }

  /// Returns the path of the reader's keys, after turning a bare name under `trigger` into a map.
  private mutating func openReader(of channel: String, at trigger: [String]) -> [String] {
    var path = trigger
    if let entries = root[path: trigger]?.elements {
      path.append(String(entries.firstIndex { $0.text == channel || $0[channel] != nil } ?? 0))
    }
    if root[path: path]?.text == channel { set(path, to: [channel: [:]]) }
    return path + [channel]
  }

  private mutating func set(_ path: [String], to value: YamlValue) {
    edits.append((path, value))
    root = root.setting(path[...], to: value.item)
  }
}

extension Item {
  fileprivate subscript(path path: [String]) -> Item? {
    path.reduce(Optional(self)) { item, name in item?.position(of: name).flatMap { item?.children[$0] } }
  }

  /// Creates the maps that the path lacks.
  fileprivate func setting(_ path: ArraySlice<String>, to value: Item) -> Item {
    guard let name = path.first else { return value }
    var item = self
    let position = position(of: name)
    let child = (position.map { children[$0] } ?? .noKeys).setting(path.dropFirst(), to: value)
    if var elements, let position {
      elements[position] = child
      item.content = .list(elements)
    } else if var pairs, let position {
      pairs[position].value = child
      item.content = .map(pairs)
    } else {
      item.content = .map((pairs ?? []) + [Pair(key: YamlValue.word(name).item, value: child)])
    }
    return item
  }

  /// More than one if an alias repeats the step.
  fileprivate func paths(ofSendAt step: Place) -> [[String]] {
    if place == step, (self["send"] ?? self["publish"])?.text != nil { return [[]] }
    let names = pairs?.map(\.name) ?? children.indices.map(String.init)
    return zip(names, children).flatMap { name, child in child.paths(ofSendAt: step).map { [name] + $0 } }
  }
}
