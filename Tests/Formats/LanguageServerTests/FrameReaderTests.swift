import LabTesting
import Primitives
import Testing

@testable import LanguageServer

/// Frames from whole, split and damaged streams.
@Suite struct FrameReaderTests {
  private static let good = FrameReader.Frame.body(Array("{\"é\": 1}".utf8))

  private func frames(of text: String) -> [FrameReader.Frame] {
    var reader = FrameReader()
    return reader.read(Array(text.utf8))
  }

  @Test(arguments: [
    "Content-Length: 9\r\n\r\n", "content-length:9\n\n", "\r\nContent-Length: 9\r\nContent-Type: x\r\n\r\n",
    "Content-Type: x\r\nCONTENT-LENGTH:  09 \r\n\r\n",
  ])
  func `the length counts bytes`(header: String) {
    #expect(frames(of: String(repeating: header + "{\"é\": 1}", count: 2)) == [Self.good, Self.good])
  }

  @Test(arguments: [
    ("Content-Type: x", "no Content-Length"), ("Content-Length: -2", "not a number"),
    ("Content-Length: 1 2", "not a number"), ("Content-Length:", "not a number"),
    ("Content-Length: 67108865", "larger than 64 MiB"), ("Content-Length: 99999999999999999999999", "larger"),
  ])
  func `a broken header costs only its own message`(header: String, reason: String) {
    let found = frames(of: header + "\r\n\r\n" + String(repeating: "{}", count: 5_000) + framed("{\"é\": 1}"))
    let said = if case .broken(let said)? = found.first { said } else { "" }
    #expect(said.contains(reason) && found.dropFirst() == [Self.good])
  }

  @Test func `an empty body needs no further byte`() { #expect(frames(of: framed("")) == [.body([])]) }

  /// Method: a session with random damage is read at once and in random pieces. Blanks then fill any body that a
  /// damaged length has left open.
  @Test func `damage and split reads never trap, change the events or hide a later message`() {
    let pieces = ["\r\n", "\n", "\r\n\r\n", "Content-Length: ", "99999999999", "-", "\"", "{", "[", "\\u", "null", "é"]
    for seed in Sweep.seeds(2_000, small: 200) {
      var generator = SeededGenerator(seed: seed)
      var bytes = Array(session.map(framed).joined().utf8)
      for _ in 0..<Int.random(in: 1...4, using: &generator) {
        let start = Int.random(in: 0..<bytes.count, using: &generator)
        let end = min(bytes.count, start + Int.random(in: 0...3, using: &generator))
        // Half of the damage keeps the length, and so reaches the reader of JSON.
        let noise = (start..<end).map { _ in UInt8.random(in: 0...255, using: &generator) }
        let piece = Array((pieces.randomElement(using: &generator) ?? "").utf8)
        bytes.replaceSubrange(start..<end, with: Bool.random(using: &generator) ? noise : piece)
      }
      var (whole, split, rest) = (Connection(), Connection(), bytes[...])
      var events: [Connection.Event] = []
      while !rest.isEmpty {
        let piece = rest.prefix(Int.random(in: 1...90, using: &generator))
        events += split.receive(Array(piece))
        rest = rest[piece.endIndex...]
      }
      #expect(events == whole.receive(bytes), "seed \(seed)")
      let filling = String(repeating: " ", count: 20_000) + "\r\n\r\n" + String(repeating: " ", count: 2_000)
      let last = split.receive(Array((filling + framed(#"{"method": "exit"}"#)).utf8)).last
      #expect(last == .exit(status: 0) || last == .exit(status: 1), "seed \(seed)")
    }
  }

  private var session: [String] {
    let document = #""textDocument": {"uri": "file:///a.yaml", "version": 1, "text": "é"}"#
    let position = #"{"line": 0, "character": 1}"#
    return [
      #"{"id": 1, "method": "initialize", "params": {"rootUri": "file:///caf%C3%A9"}}"#,
      #"{"method": "textDocument/didOpen", "params": {\#(document)}}"#,
      #"{"id": "a", "method": "textDocument/hover", "params": {\#(document), "position": \#(position)}}"#,
      #"{"method": "$/cancelRequest", "params": {"id": "a"}}"#, #"{"id": 2, "method": "shutdown"}"#,
    ]
  }
}

func framed(_ body: String) -> String { "Content-Length: \(body.utf8.count)\r\n\r\n\(body)" }
