/// Copies of spans, which one thread can use while the reader goes on in another.
package final class SpanBatch {
  private struct Copy {
    let ids: (trace: TraceID, id: UInt64, parent: UInt64)
    let names: (name: SpanText, scope: SpanText)
    let times: (start: UInt64, end: UInt64)
    let numbers: (droppedLinks: Int, line: Int, samplingProbability: Double)
    let marks: (kind: SpanKind, isError: Bool, isTimeout: Bool, hasException: Bool, linksToParent: Bool)
    /// Positions in `entries`. The resource is nil if it is that of the span before.
    let attributes: Range<Int>
    let resource: Range<Int>?
    let links: Range<Int>
    let file: Int
  }

  /// In bytes. A batch of this size stays in the processor's cache.
  private static var size: Int { 1 << 19 }

  private var copies: [Copy] = []
  private var entries: [Attributes.Entry] = []
  private var links: [SpanLink] = []
  private let texts = Attributes()
  private var lastResource: (store: Attributes, version: Int)?
  private let span = RecordedSpan()

  package init() {}

  package var isFull: Bool {
    let lists = entries.count * MemoryLayout<Attributes.Entry>.stride + links.count * MemoryLayout<SpanLink>.stride
    return copies.count * MemoryLayout<Copy>.stride + lists + texts.used >= Self.size
  }

  /// Returns false, and adds nothing, if the span alone is larger than a batch.
  package func add(_ span: RecordedSpan, file: Int) -> Bool {
    guard span.attributes.size + span.resource.size < Self.size else { return false }
    let isKnown = lastResource.map { $0.store === span.resource && $0.version == span.resource.version } ?? false
    if !isKnown { lastResource = (span.resource, span.resource.version) }
    copies.append(
      Copy(
        ids: (span.trace, span.id, span.parent), names: (texts.keep(span.name), texts.keep(span.scope)),
        times: (span.start, span.end), numbers: (span.droppedLinks, span.line, span.samplingProbability),
        marks: (span.kind, span.isError, span.isTimeout, span.hasException, span.linksToParent),
        attributes: keep(span.attributes), resource: isKnown ? nil : keep(span.resource),
        links: links.count..<links.count + span.links.count, file: file))
    if !span.links.isEmpty { links += span.links }
    return true
  }

  /// Calls `body` with each span and its file, and leaves the batch empty.
  package func drain(_ body: (RecordedSpan, Int) -> Void) {
    for copy in copies {
      span.begin(line: 0)
      (span.trace, span.id, span.parent) = copy.ids
      (span.name, span.scope) = copy.names
      (span.start, span.end) = copy.times
      (span.droppedLinks, span.line, span.samplingProbability) = copy.numbers
      (span.kind, span.isError, span.isTimeout, span.hasException, span.linksToParent) = copy.marks
      restore(copy.attributes, to: span.attributes)
      if let resource = copy.resource { restore(resource, to: span.resource) }
      if !copy.links.isEmpty { span.links += links[copy.links] }
      body(span, copy.file)
    }
    copies.removeAll(keepingCapacity: true)
    entries.removeAll(keepingCapacity: true)
    links.removeAll(keepingCapacity: true)
    texts.removeAll()
    lastResource = nil
  }

  private func keep(_ attributes: Attributes) -> Range<Int> {
    let start = entries.count
    for entry in attributes.entries { entries.append(.init(key: entry.key, value: texts.keep(entry.value))) }
    return start..<entries.count
  }

  private func restore(_ positions: Range<Int>, to attributes: Attributes) {
    attributes.removeAll()
    for position in positions { attributes.add(entries[position].key, entries[position].value) }
  }
}
