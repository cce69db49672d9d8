import LabTesting
import Primitives
import Spans
import Testing

/// Method: one span in every format, whole, in pieces, cut at every byte, and with seeded damage.
@Suite struct SpanReaderTests {
  @Test(arguments: Sweep.table(Samples.all.indices, small: 2))
  func `every format gives the same span, in chunks of any size`(sample: Int) {
    // Enough copies for the window to move.
    let bytes = Array(repeatElement(Samples.all[sample], count: 1_100).joined())
    for chunk in [1, 7, 4_096, .max] {
      let outcome = Outcome(bytes, chunk: chunk)
      #expect(outcome.error == nil && outcome.warnings.isEmpty)
      #expect(outcome.spans.count == 1_100 && Set(outcome.spans) == [Samples.summary])
    }
  }

  @Test(arguments: Sweep.table(Samples.all.indices, small: 2))
  func `a cut is an error in the first record and a warning in a later one`(sample: Int) {
    let bytes = Samples.all[sample]
    for length in 8..<bytes.count {
      #expect(Outcome(Array(bytes[..<length])).error != nil, "\(length)")
      let later = Outcome(bytes + bytes[..<length])
      #expect(later.warnings.count == 1 && Set(later.spans) == [Samples.summary], "\(length)")
    }
  }

  @Test(arguments: Sweep.table(Samples.all.indices, small: 2))
  func `damage has one outcome, which does not quote the file`(sample: Int) {
    var generator = SeededGenerator(seed: UInt64(sample))
    for _ in 0..<500 {
      var bytes = Array(repeatElement(Samples.all[sample], count: 5).joined())
      for _ in 0..<2 {
        let (to, from) = (Int(generator.next() >> 1) % bytes.count, Int(generator.next() >> 1) % bytes.count)
        switch generator.next() % 3 {
        case 0: bytes[to] = UInt8(truncatingIfNeeded: from)
        case 1: bytes.remove(at: to)
        default: bytes.insert(contentsOf: bytes[from...].prefix(20), at: to)
        }
      }
      let outcome = Outcome(bytes)
      #expect(outcome == Outcome(bytes, chunk: 3) && outcome.error?.contains("shop") != true)
    }
  }

  @Test(arguments: [
    (#"{"Segments":[]}"#, "1:1: AWS X-Ray"), (#"{"id":"1","trace_id":"1-5-a"}"#, "1:1: AWS X-Ray"),
    (#"[{"binaryAnnotations":[]}]"#, "1:2: this is version 1"), ("name: shop", "1:1: this is not"),
    (#"{"name":"a","context":{}}"#, "console exporter"), ("{\n  resource: {", "console exporter"),
    ("{\r\n\"batches\":[1,]}", "2:14: expected a value"), ("{\0\"\0a\0\"\0", "UTF-16"), ("PK\u{3}\u{4}", "unzip"),
    (#" {"traceId":"1","id":"a","parentId":"A"}"#, "1:2: span 000000000000000a is its own parent"),
  ])
  func `what cannot be read is refused by name`(text: String, message: String) {
    #expect(Outcome(Array(text.utf8)).error?.contains(message) == true)
  }

  @Test func `compression and deep nesting are refused`() {
    #expect(Outcome([0x1F, 0x8B, 8, 0]).error?.contains("gzip -dc") == true)
    #expect(Outcome([0x28, 0xB5, 0x2F, 0xFD]).error?.contains("zstd -dc") == true)
    for part in ["[", #"{"data":"#, #"{"spans":"#] {
      #expect(Outcome(Array(String(repeating: part, count: 100_000).utf8)).error?.contains("too deeply") == true)
    }
  }

  @Test func `metrics and logs are like an empty file`() {
    let metric = Samples.field(2, Samples.text(1, "sixteen.letters."), Samples.field(7))
    #expect(Outcome([]).error == nil)
    #expect(Outcome(Samples.field(1, Samples.field(2, metric))) == Outcome([]))
    #expect(Outcome(Array(#"{"resourceMetrics":[]} {"resourceLogs":[]}"#.utf8)) == Outcome([]))
  }

  @Test func `spans wait for their resource only up to a limit`() {
    func read(mebibytes: Int, then end: String) -> Outcome {
      let span = #"{"x":"\#(String(repeating: "x", count: 1 << 20))"},"#
      let spans = String(repeating: span, count: mebibytes)
      return Outcome(Array(#"{"batches":[{"scopeSpans":[{"spans":[\#(spans){}]}]\#(end)}]}"#.utf8))
    }
    #expect(read(mebibytes: 9, then: #","resource":{}"#).spans.count == 10)
    #expect(read(mebibytes: 42, then: "").spans.count == 43)
    #expect(read(mebibytes: 33, then: #","resource":{}"#).error?.contains("32 MiB") == true)
  }
}
