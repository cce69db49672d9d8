import Testing

@testable import Spans

/// Method: what a batch gives back is compared with what the reader gave, by reflection, so a new field cannot be lost.
@Suite struct SpanBatchTests {
  private func describe(_ span: RecordedSpan) -> [String] {
    Mirror(reflecting: span).children.map { child in
      switch child.value {
      case let text as SpanText: text.string
      case let store as Attributes: store.entries.map { "\($0.key)=\($0.value.string)" }.joined(separator: " ")
      default: "\(child.value)"
      }
    }
  }

  private func file(service: String, _ spans: String...) -> [UInt8] {
    let text = """
      {"resourceSpans":[{"resource":{"attributes":{"service.name":"\(service)"}},\
      "scopeSpans":[{"scope":{"name":"flask"},"spans":[\(spans.joined(separator: ","))]}]}]}
      """
    return Array(text.utf8)
  }

  @Test func `a copy has every field, and the resource of its own file`() throws {
    let full = """
      {"traceId":"a1","spanId":"b2","parentSpanId":"c3","name":"POST","kind":2,"startTimeUnixNano":5,
      "endTimeUnixNano":9,"attributes":{"http.route":"/pay"},"status":{"code":2,"message":"timeout"},
      "traceState":"ot=th:8","droppedLinksCount":3,"events":[{"attributes":{"exception.type":"E"}}],
      "links":[{"traceId":"a1","spanId":"c3"},{"traceId":"d4","spanId":"e5"}]}
      """
    let (batch, bare) = (SpanBatch(), #"{"traceId":"1","spanId":"2"}"#)
    for _ in 0..<2 {
      var (read, copied): ([[String]], [[String]]) = ([], [])
      for (position, service) in ["shop", "pay", "pay"].enumerated() {
        _ = try SpanReader.read(file(service: service, full, bare)) { span in
          read.append(describe(span) + ["\(position)"])
          #expect(batch.add(span, file: position))
        }
      }
      batch.drain { copied.append(describe($0) + ["\($1)"]) }
      #expect(read.count == 6 && copied == read)
    }
  }

  @Test func `a span that is larger than a batch is refused`() throws {
    let attributes = (0..<10).map { #""k\#($0)":"\#(String(repeating: "x", count: 60_000))""# }.joined(separator: ",")
    var answers: [Bool] = []
    _ = try SpanReader.read(file(service: "pay", #"{"traceId":"1","spanId":"2","attributes":{\#(attributes)}}"#)) {
      answers.append(SpanBatch().add($0, file: 0))
    }
    #expect(answers == [false])
  }
}
