import DesignRules
import Documents
import GraphFile
import Infrastructure
import LabEngine
import Primitives
import ProgressGraph

/// A suggested change to an infrastructure file, equivalent to one key in the overlay. Headway never applies it.
public struct TemplateSuggestion: Equatable, Sendable {
  /// The path of the infrastructure file to change, as shown to the user.
  public let file: String
  /// The line number of the property to change, or of the resource that lacks the property.
  public let line: Int
  public let resource: String
  /// The change as text: the resource property with its new value, or what the function's code must do.
  public let change: String

  static func all(for changes: [Change], in original: Draft) -> [TemplateSuggestion] {
    guard original.graph.isOnPlatform else { return [] }
    let (graph, sources) = (original.graph, original.loaded.decoded.sources)
    let formats = original.loaded.decoded.platform?.summary.formats ?? []
    return changes.flatMap(\.operations).compactMap { operation in
      guard case .set(let part, let key, let value) = operation,
        let (resource, holder, span) = target(part, key, in: graph, sources)
      else { return nil }
      let (file, line) = sources.source.origin(ofLine: span.line)
      let text = value.text(isJSON: false)
      let change = holder.map {
        SettingChange(key, to: text, of: $0, in: ImportSummary.Format(of: file, among: formats))
      }
      return TemplateSuggestion(
        file: file, line: line, resource: resource, change: change?.assignment ?? task(key, text))
    }
  }

  /// The resource that has a setting, and the place of its property. The holder is nil if only code can change it.
  private static func target(_ part: Change.Part, _ key: String, in graph: Graph, _ sources: SourceMap)
    -> (resource: String, holder: SettingChange.Holder?, span: SourceSpan)?
  {
    func holder(_ id: ChannelID) -> SettingChange.Holder {
      SettingChange.Holder(channel: graph[id].name, product: graph[id].product, isQueue: graph[id].kind == .queue)
    }
    // A value that the overlay sets already has no line in the template.
    func deployed(_ span: SourceSpan, or resource: SourceSpan) -> SourceSpan {
      sources.isInOverlay(span) ? resource : span
    }
    func mapping(of node: String, _ channel: String) -> SourceSpan? {
      [[channel, key], ["0", channel, key], [channel], ["0", channel]].lazy
        .compactMap { sources.span(at: ["nodes", node, "trigger"] + $0) }.first
    }
    switch part {
    case .path: return nil
    case .channel(let name):
      guard let id = graph.channel(named: name) else { return nil }
      // What becomes of a stream's failed records is set at the mapping that reads it.
      let isOfMapping = graph[id].kind == .topic && ["dlq", "max_deliveries", "redrive"].contains(key)
      let reader = isOfMapping ? graph.nodes.lazy.compactMap { mapping(of: $0.name, name) }.first : nil
      return (name, holder(id), deployed(reader ?? sources.span(of: id, key: key), or: sources.span(of: id)))
    case .reader(let name, let channel):
      guard let id = graph.channel(named: channel), let node = graph.node(named: name) else { return nil }
      return mapping(of: name, channel).map { (name, holder(id), deployed($0, or: sources.span(of: node))) }
    case .node(let name):
      guard let id = graph.node(named: name) else { return nil }
      let holder: SettingChange.Holder = graph[id].isManaged ? .machine : .function
      return (name, holder, deployed(sources.span(of: id, key: key), or: sources.span(of: id)))
    case .step(let name, _, _): return graph.node(named: name).map { (name, nil, sources.span(of: $0)) }
    }
  }

  private static func task(_ key: String, _ value: String) -> String {
    switch key {
    case "key": "let its code pass `\(value)` as an idempotency key"
    case "work": "let its code recognise a request that it has seen"
    case "version": "let its code write only what is newer than what is stored"
    case "dlq": "give it a dead-letter queue, or a destination for failures"
    case "redrive": "add an alarm on its dead letters"
    default: "set what stands for `\(key): \(value)`"
    }
  }
}

extension RemedyKind {
  /// True if this remedy needs only a change to an existing cloud resource's properties or code, and no new resource.
  var fitsTemplates: Bool { scope == .setting || self == .idempotent }
}
