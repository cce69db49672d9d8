import Testing

@testable import Spans

/// Method: a span with a few tags, and what they mean.
@Suite struct RecordedSpanTests {
  private func ask<Answer>(_ tags: String, _ question: @escaping (RecordedSpan) -> Answer?) throws -> Answer? {
    var answer: Answer?
    let text = #"{"traceId":"t","id":"s","name":"n","localEndpoint":{"serviceName":"a","ipv4":"x"},"tags":{\#(tags)}}"#
    _ = try SpanReader.read(Array(text.utf8)) { answer = question($0) }
    return answer
  }

  @Test(arguments: [
    "7", "12345678", "987654321", "1767225600010000001", "18446744073709551615", "18446744073709551616", "1234567/",
    "1234567:", "123456789012345x", "1234é678",
  ])
  func `a number of any length is read as the standard library reads it`(text: String) {
    var copy = text
    #expect(copy.withUTF8 { SpanText($0).number } == UInt64(text))
  }

  @Test func `conventions fit one word of bits, and no name has two`() {
    #expect(Convention.allCases.count <= UInt64.bitWidth)
    #expect(Set(Convention.spellings.map(\.hash)).count == Convention.spellings.count)
  }

  @Test(arguments: [
    (#""peer.service":"old","service.peer.name":"x""#, Convention.peerService), ("", .instance),
    (#""messaging.destination":"","messaging.rabbitmq.routing_key":"x""#, .destination),
    (#""messaging.destination.name":"x1","messaging.destination.template":"x""#, .destination),
    (#""messaging.rabbitmq.destination.routing_key":"x""#, .destination), (#""rabbit.queue":"x""#, .destination),
  ])
  func `the preferred name that has a value wins`(tags: String, convention: Convention) throws {
    #expect(try ask(tags) { $0[convention]?.string } == "x")
  }

  @Test(arguments: [
    ("url.path", "/v1" as String?), ("server.address", "bank"), ("http.request.method", "PUT"), ("name", "n"),
    ("service.name", "a"), ("service.instance.id", nil),
  ])
  func `selectors find old spellings and parts of the URL`(name: String, value: String?) throws {
    let tags = #""http.url":"https://me:word@bank:443/v1?card=1","http.method":"PUT""#
    #expect(try ask(tags) { $0.value(of: AttributeName(name))?.string } == value)
    #expect(try ask(tags) { $0.isResource(AttributeName(name)) } == (name == "service.name"))
  }

  @Test(arguments: [
    ("/* a */ SELECT (SELECT 1 FROM x) FROM shop.`orders`", DatabaseAccess.read, "orders" as String?),
    ("insert into paid(id) values (1)", .write, "paid"), ("UPDATE stock SET n = 1", .write, "stock"),
    ("SELECT 'a from secret b'", .read, nil), ("WITH a AS (DELETE FROM b)", .write, nil), ("COMMIT;", .commit, nil),
    ("rollback", .rollback, nil), ("pg.connect", .housekeeping, nil), ("BEGIN; DELETE FROM a", .write, "a"),
  ])
  func `a statement tells its access and table`(statement: String, access: DatabaseAccess, table: String?) throws {
    #expect(try ask(#""db.statement":"\#(statement)""#) { $0.access } == access)
    #expect(try ask(#""db.statement":"\#(statement)""#) { $0.table?.string } == table)
  }

  @Test(arguments: [1, 7, 8, 9, 16, 31, 32])
  func `every byte is a digit or is refused, at every place of an id`(length: Int) {
    for place in 0..<length {
      for byte in UInt8.min...UInt8.max {
        var bytes = Array("F0e1D2c3B4a596877869a5B4c3D2e1F0".utf8.prefix(length))
        bytes[place] = byte
        let text = String(decoding: bytes, as: UTF8.self).lowercased()
        let expected = text.allSatisfy(\.isHexDigit) ? String(repeating: "0", count: 32 - length) + text : nil
        #expect(bytes.withUnsafeBufferPointer { TraceID(digits: SpanText($0)) }?.text == expected)
      }
    }
  }

  @Test func `ids are printed with all digits`() {
    #expect(TraceID(hexadecimal: "A0000000000000001")?.text == "000000000000000a0000000000000001")
    #expect(TraceID(hexadecimal: "") == nil && TraceID(hexadecimal: "g") == nil)
  }
}
