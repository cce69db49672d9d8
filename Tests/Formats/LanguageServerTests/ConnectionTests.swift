import Documents
import Testing

@testable import LanguageServer

/// The life cycle, and the errors of JSON-RPC.
@Suite struct ConnectionTests {
  private static let initialize = #"{"id": 0, "method": "initialize", "params": {}}"#
  private static let shutdown = #"{"id": 0, "method": "shutdown"}"#

  private func lastEvents(of bodies: [String]) -> [Connection.Event] {
    var connection = Connection()
    return bodies.map { connection.receive(Array(framed($0).utf8)) }.last ?? []
  }

  @Test(arguments: [
    ([#"{"id": 7, "method": "shutdown"}"#], "7", -32_002),
    ([initialize, #"{"id": "é", "method": "no/such"}"#], #""é""#, -32_601),
    ([initialize, initialize], "0", -32_600),
    ([initialize, shutdown, shutdown], "0", -32_600),
    ([initialize, #"{"id": "7", "method": "textDocument/hover", "params": {}}"#], #""7""#, -32_602),
    (["{not json"], "null", -32_700), ([""], "null", -32_700), (["[]"], "null", -32_600),
    ([#"{"id": 7, "method": 1}"#], "7", -32_600), ([#"{"id": true, "method": "initialize"}"#], "null", -32_600),
  ])
  func `a request that cannot be served gets its error`(bodies: [String], id: String, code: Int) {
    let answers = lastEvents(of: bodies).map { if case .send(let sent) = $0 { sent.bytes } else { [UInt8]() } }
    #expect(answers.count == 1)
    #expect(String(decoding: answers.joined(), as: UTF8.self).contains(#""id":\#(id),"error":{"code":\#(code),"#))
  }

  @Test(arguments: [
    [#"{"method": "initialized"}"#], [initialize, #"{"method": "$/unknown"}"#],
    [initialize, #"{"id": 1, "result": null}"#], [initialize, shutdown, #"{"method": "initialized"}"#],
  ])
  func `answers and notifications out of place are ignored`(bodies: [String]) {
    #expect(lastEvents(of: bodies).isEmpty)
  }

  @Test func `exit gives 0 only after shutdown`() {
    let exit = #"{"method": "exit"}"#
    #expect(lastEvents(of: [Self.initialize, Self.shutdown, exit]) == [.exit(status: 0)])
    #expect(lastEvents(of: [Self.initialize, exit]) == [.exit(status: 1)])
  }

  @Test func `a part of a text is not taken for the whole`() {
    let document = #""textDocument": {"uri": "file:///a", "version": 2}"#
    let change = #"{"method": "textDocument/didChange", "params": {\#(document), "contentChanges": [CHANGE]}}"#
    let whole = lastEvents(of: [Self.initialize, change.replacing("CHANGE", with: #"{"text": "a"}, {"text": "b"}"#)])
    #expect(whole == [.edited(TextDocument(uri: "file:///a", version: 2, bytes: Array("b".utf8)))])
    let part = lastEvents(of: [Self.initialize, change.replacing("CHANGE", with: #"{"text": "a", "range": {}}"#)])
    #expect(part == [.ignored("textDocument/didChange: expected the whole text in 'contentChanges'")])
  }

  @Test func `without a root the first folder of the workspace is one`() throws {
    let parameters = #"{"rootUri": null, "workspaceFolders": [{"uri": "file:///a%20b"}, {"uri": "file:///c"}]}"#
    #expect(Client(try JSONReader.read(Array(parameters.utf8))).root == "/a b")
  }

  @Test(
    arguments: [
      ("file:///a%20b/%c3%A9.yaml", "/a b/é.yaml"), ("file:/é%", "/é%"), ("FILE://localhost/a", "/a"),
      ("file://host/a", nil), ("untitled:1", nil), ("file:///a%00", nil), ("file://", nil),
    ] as [(String, String?)])
  func `a URI names a local file, or none`(uri: String, path: String?) {
    #expect(FileURI.path(of: uri) == path)
    if let path { #expect(FileURI.path(of: FileURI.uri(of: path)) == path) }
  }
}
