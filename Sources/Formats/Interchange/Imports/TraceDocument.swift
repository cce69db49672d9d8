import Documents
import Primitives

/// Traces in JSON: OpenTelemetry's protocol, bare or as Tempo and Jaeger wrap it, Jaeger's own form, or Zipkin's.
struct TraceDocument {
  private typealias Attributes = [(key: String, value: String)]

  var value: Item
  /// The number of lines before this document. In a file with one document per line, each counts its lines from 1.
  var offset = 0
  var file = 0

  /// Parses one document, or one per line, which is how collectors write files.
  static func all(
    in file: DesignImport.File, at position: Int
  ) throws(ImportRefusal) -> [TraceDocument] {
    let bytes = file.bytes.withoutByteOrderMark
    do {
      return [TraceDocument(value: try JSONReader.read(bytes), file: position)]
    } catch {
      let lines = bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
      let blank = { (line: ArraySlice<UInt8>) in line.allSatisfy { $0 == 32 || $0 == 13 || $0 == 9 } }
      // Assume one JSON document per line only if the first line parses alone; otherwise report the syntax error.
      let first = lines.first { !blank($0) }.map { Array($0) } ?? []
      guard lines.count(where: { !blank($0) }) > 1, (try? JSONReader.read(first)) != nil else {
        throw ImportRefusal(line: error.line, column: error.column, error.message)
      }
      var documents: [TraceDocument] = []
      for (number, line) in lines.enumerated() where !blank(line) {
        do {
          documents.append(
            TraceDocument(value: try JSONReader.read(Array(line)), offset: number, file: position))
        } catch let inner {
          throw ImportRefusal(line: number + 1, column: inner.column, inner.message)
        }
      }
      return documents
    }
  }

  func spans() throws(ImportRefusal) -> [TraceSpan] { try spans(in: value) }

  private func spans(in value: Item) throws(ImportRefusal) -> [TraceSpan] {
    if let resources = (value["resourceSpans"] ?? value["batches"])?.elements { return resources.flatMap(otlp) }
    if value["traceID"] ?? value["processes"] != nil, let spans = value["spans"]?.elements {
      return spans.map { jaeger($0, processes: value["processes"]) }
    }
    if value["binaryAnnotations"] != nil {
      throw refusal(value, "this is version 1 of Zipkin's JSON; export version 2")
    }
    if value["traceId"] != nil, value["id"] != nil { return [zipkin(value)] }
    if let inner = value["result"] ?? value["trace"] ?? value["data"] { return try spans(in: inner) }
    // Skip metrics and logs, which OpenTelemetry collectors write into the same file as traces.
    if value["resourceMetrics"] != nil || value["resourceLogs"] != nil { return [] }
    guard let elements = value.elements else {
      throw refusal(value, "this is not an OpenTelemetry, Jaeger, Zipkin or Tempo trace in JSON")
    }
    var all: [TraceSpan] = []
    for element in elements { all += try spans(in: element) }
    return all
  }

  private func refusal(_ value: Item, _ message: String) -> ImportRefusal {
    ImportRefusal(line: offset + value.line, column: value.column, file: file, message)
  }

  // MARK: Formats

  private func otlp(_ resource: Item) -> [TraceSpan] {
    let service = attributes(resource["resource"]?["attributes"]).first { $0.key == "service.name" }?.value
    let scopes = (resource["scopeSpans"] ?? resource["instrumentationLibrarySpans"])?.elements ?? []
    let spans: [Item] = scopes.flatMap { $0["spans"]?.elements ?? [] }
    return spans.map { span in
      // These values have statements of their own, because one large expression takes seconds to type-check.
      let name: String = span["name"]?.text ?? ""
      let links: [String] = (span["links"]?.elements ?? []).map { "\(id($0["traceId"])) \(id($0["spanId"]))" }
      return TraceSpan(
        service: service ?? "", name: name, kind: TraceSpan.Kind(span["kind"]?.text),
        id: id(span["spanId"]), parent: id(span["parentSpanId"]), trace: id(span["traceId"]),
        attributes: attributes(span["attributes"]), links: links,
        start: number(span["startTimeUnixNano"]), end: number(span["endTimeUnixNano"]),
        line: offset + span.line, file: file)
    }
  }

  private func jaeger(_ span: Item, processes: Item?) -> TraceSpan {
    let process = span["processID"]?.text.flatMap { processes?[$0] } ?? span["process"]
    let tags = attributes(span["tags"])
    let references = span["references"]?.elements ?? []
    let parent = references.first { $0["refType"]?.text == "CHILD_OF" } ?? references.first
    let (start, end) = times(microseconds: span["startTime"], span["duration"])
    return TraceSpan(
      service: process?["serviceName"]?.text ?? "", name: span["operationName"]?.text ?? "",
      kind: TraceSpan.Kind(tags.first { $0.key == "span.kind" }?.value), id: id(span["spanID"]),
      parent: id(parent?["spanID"] ?? span["parentSpanID"]), trace: id(span["traceID"]), attributes: tags,
      links: references.map { "\(id($0["traceID"])) \(id($0["spanID"]))" }, start: start, end: end,
      line: offset + span.line, file: file)
  }

  private func zipkin(_ span: Item) -> TraceSpan {
    var tags = attributes(span["tags"])
    if let peer = span["remoteEndpoint"]?["serviceName"]?.text { tags.append(("peer.service", peer)) }
    let (start, end) = times(microseconds: span["timestamp"], span["duration"])
    return TraceSpan(
      service: span["localEndpoint"]?["serviceName"]?.text ?? "", name: span["name"]?.text ?? "",
      kind: TraceSpan.Kind(span["kind"]?.text), id: id(span["id"]), parent: id(span["parentId"]),
      trace: id(span["traceId"]), attributes: tags, links: [], start: start, end: end,
      line: offset + span.line, file: file)
  }

  // MARK: Values

  /// Reads attributes from an object, or from a list of keys and values.
  private func attributes(_ list: Item?) -> Attributes {
    if let members = list?.pairs { return members.map { ($0.name, $0.value.text ?? "") } }
    return (list?.elements ?? []).compactMap { attribute in
      guard let key = attribute["key"]?.text, let value = attribute["value"] else { return nil }
      return (key, (value["stringValue"] ?? value["intValue"] ?? value).text ?? "")
    }
  }

  /// Reads a 64-bit integer. OTLP encodes these as strings, though some exporters write numbers.
  private func number(_ value: Item?) -> UInt64 {
    value?.text.flatMap { UInt64(PlainNumber.text(of: $0).prefix { $0 != "." }) } ?? 0
  }

  private func times(microseconds start: Item?, _ duration: Item?) -> (start: UInt64, end: UInt64) {
    (number(start) &* 1_000, (number(start) &+ number(duration)) &* 1_000)
  }

  /// Normalizes a trace or span id to lowercase hexadecimal without leading zeros. Grafana Tempo writes ids in Base64.
  private func id(_ value: Item?) -> String {
    let text = value?.text ?? ""
    let digits = text.hasSuffix("=") ? Self.hexadecimal(base64: text) ?? text : text.lowercased()
    return String(digits.dropLast().drop { $0 == "0" } + digits.suffix(1))
  }

  private static let base64 = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  private static func hexadecimal(base64 text: String) -> String? {
    var (bits, count, digits) = (0, 0, "")
    for letter in text.utf8 where letter != UInt8(ascii: "=") {
      guard let value = base64.firstIndex(of: letter) else { return nil }
      (bits, count) = ((bits & 0xFF) << 6 | value, count + 6)
      guard count >= 8 else { continue }
      count -= 8
      digits += String(0x100 | (bits >> count) & 0xFF, radix: 16).dropFirst()
    }
    return digits
  }
}
