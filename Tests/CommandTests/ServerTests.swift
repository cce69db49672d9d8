import Documents
import Foundation
import LabTesting
import Testing

/// `headway server` as a process, with a project on the disk. `Scripts/check-editor` drives it with a real editor.
struct ServerTests {
  private static let step = #"      - {effect: charge, key: id, source: "pay.py#charge: gateway.charge("}"#
  private static let payments = """
    shared: true
    channels:
      orders: {kind: queue, dlq: true, redrive: support}
    nodes:
      pay:
        trigger: orders
        do:
    \(step)

    """
  private static let keyless = payments.replacing("key: id, ", with: "")
  private static let shop = """
    include: payments.yaml
    nodes:
      web: {kind: client, do: [{send: orders}]}
    expect: {once: [charge]}

    """
  private static let code = "import gateway\n\ndef charge(order):\n    gateway.charge(order, key=order.id)\n"

  private let folder: Folder

  init() throws {
    folder = try Folder()
    let files = [
      ("headway.toml", ""), ("payments.yaml", Self.payments), ("shop.yaml", Self.shop), ("till.yaml", Self.shop),
      ("pay.py", Self.code),
    ]
    for (name, text) in files { try folder.write(name, text) }
    try #require(try Program.run(["lint", ".", "--confirm"], in: folder.url).status == 0)
  }

  /// Method: the whole search of this design takes many seconds, and its threads end with it.
  @Test func `an edit during a long check cancels it, and the server keeps answering`() throws {
    let text = LargeDesign.teams(8, of: 10)
    try folder.write("headway.toml", "depth = \"full\"\n")
    try folder.write("large.yaml", text)
    let editor = try Editor(in: folder.url)
    editor.open("large.yaml", text)
    editor.tell("textDocument/didSave", about: "large.yaml")
    try editor.wait { editor.progress == ["checking large.yaml"] }
    #expect(try editor.ask("textDocument/hover", about: "large.yaml", at: (0, 1)).at("result") != nil)
    #expect(editor.progress.count == 1)
    editor.change("large.yaml", to: "nodez: 1\n" + text)
    try editor.wait { editor.codes(in: "large.yaml").contains("HW012") && editor.threads == 1 }
    #expect(editor.progress == ["checking large.yaml", "cancelled"])
    #expect(try editor.end() == 0)
  }

  /// Method: the check of this application takes many seconds, and no rule has the code of an anomaly.
  @Test func `the first failure of an application is shown while its check goes on`() throws {
    let text = try #require(TextFile.read(Repository.path("Tests/Fixtures/applications/saleor-as-found.yaml")))
    try folder.write("saleor.yaml", text)
    let editor = try Editor(in: folder.url)
    editor.open("saleor.yaml", text)
    editor.tell("textDocument/didSave", about: "saleor.yaml")
    try editor.wait {
      editor.codes(in: "saleor.yaml").contains(where: ["DUP", "LOST", "PARTIAL", "STATE", "STUCK"].contains)
    }
    #expect(editor.progress == ["checking saleor.yaml"] && !editor.codes(in: "saleor.yaml").contains("INCOMPLETE"))
  }

  @Test func `a finding of two designs is shown once, in the shared file and in the code`() throws {
    try folder.write("payments.yaml", Self.keyless)
    let editor = try Editor(in: folder.url)
    editor.open("payments.yaml", Self.keyless)
    editor.tell("textDocument/didSave", about: "payments.yaml")
    try editor.wait { editor.progress == ["checking shop.yaml", "FAIL", "checking till.yaml", "FAIL"] }
    // Opening a file as it is must not cost the results.
    editor.open("pay.py", Self.code)
    func edits(in name: String, line: Int) throws -> [String] {
      let position = Editor.position(line, 0)
      let answer = try editor.ask(
        "textDocument/codeAction", about: name, [("range", ["start": position, "end": position])])
      return answer.all("result").map { action in
        let document = action.at("edit", "documentChanges", "textDocument")
        let words = [action["kind"]?.text, document?["uri"]?.text.map(editor.name), document?["version"]?.text]
        return words.compactMap(\.self).joined(separator: " ")
      }
    }
    let accepts = ["quickfix.accept shop.yaml", "quickfix.accept till.yaml"]
    #expect(try edits(in: "payments.yaml", line: 7) == ["quickfix payments.yaml 1"] + accepts)
    #expect(try edits(in: "pay.py", line: 3) == accepts)
    #expect(editor.codes(in: "payments.yaml") == ["HW202"] && editor.codes(in: "pay.py") == ["HW202"])
    editor.change("payments.yaml", to: "\n" + Self.keyless)
    #expect(try edits(in: "payments.yaml", line: 8).isEmpty)
  }

  @Test func `changed code has no action, and closing it unsaved ends the alarm`() throws {
    let editor = try Editor(in: folder.url)
    editor.open("pay.py", Self.code.replacing(", key=order.id", with: ""))
    editor.tell("textDocument/didSave", about: "pay.py")
    try editor.wait { editor.progress.count == 4 && editor.messages(in: "pay.py").contains("once charge") }
    #expect(editor.codes(in: "pay.py") == ["HW802"])
    let all: YamlValue = ["start": Editor.position(0, 0), "end": Editor.position(9, 0)]
    #expect(try editor.ask("textDocument/codeAction", about: "pay.py", [("range", all)]).all("result").isEmpty)
    editor.tell("textDocument/didClose", about: "pay.py")
    try editor.wait { editor.codes(in: "pay.py").isEmpty && editor.codes(in: "payments.yaml").isEmpty }
  }

  @Test func `changes on the disk count, and a design may go and come back`() throws {
    let editor = try Editor(in: folder.url)
    _ = try editor.ask("textDocument/hover", about: "shop.yaml", at: (0, 1))
    for _ in 0..<2 {
      try folder.write("shop.yaml", "nodez: 1\n" + Self.shop)
      try editor.wait { editor.codes(in: "shop.yaml") == ["HW012"] }
      try FileManager.default.removeItem(at: folder.url.appendingPathComponent("shop.yaml"))
      try editor.wait { editor.codes(in: "shop.yaml").isEmpty }
    }
  }

  @Test func `definitions lead to other files, by the editor's own way to the project`() throws {
    let outer = try Folder()
    let link = outer.url.appendingPathComponent("the link")
    try FileManager.default.createSymbolicLink(at: link, withDestinationURL: folder.url)
    let editor = try Editor(in: link)
    func definition(_ name: String, _ line: Int, _ character: Int) throws -> [String] {
      try editor.ask("textDocument/definition", about: name, at: (line, character)).all("result").map {
        "\(editor.name(of: $0["uri"]?.text ?? "")):\($0.at("range", "start", "line")?.text ?? "")"
      }
    }
    #expect(try definition("shop.yaml", 0, 12) == ["payments.yaml:0"])
    #expect(try definition("shop.yaml", 2, 36) == ["payments.yaml:2"])
    #expect(try definition("payments.yaml", 7, Self.step.count - 5) == ["pay.py:3"])
    #expect(try definition("pay.py", 2, 6).isEmpty)
  }

  @Test func `a mistake in the settings is told, and the server goes on`() throws {
    try folder.write("headway.toml", "[rules]\nHW202 = \"loud\"\n")
    let editor = try Editor(in: folder.url)
    #expect(editor.received.contains { $0.at("params", "message")?.text?.contains("headway.toml:2") == true })
    editor.open("payments.yaml", Self.keyless)
    try editor.wait { editor.codes(in: "payments.yaml") == ["HW202"] }
  }

  @Test func `a broken message gets an error, and the end of the input gives 1`() throws {
    let input = "Content-Length: 99999999999\r\n\r\n{}Content-Length: 1\r\n\r\n{Content-Length: 50\r\n\r\n{"
    let run = try Program.run(["server"], in: folder.url, input: input)
    #expect(run.status == 1 && run.output.ranges(of: "-32700").count == 2)
  }
}

/// A client of the language server, initialized on a folder.
private final class Editor {
  private let (input, output) = (Pipe(), Pipe())
  private let process: Process
  private let root: URL
  private var unread: [UInt8] = []
  private var requests = 0
  private(set) var received: [Item] = []

  init(in root: URL) throws {
    self.root = root
    process = try Program.start(
      ["server"], input: input.fileHandleForReading, output: output, messages: FileHandle.nullDevice)
    let abilities: YamlValue = [
      "window": ["workDoneProgress": .literal(true)],
      "workspace": ["workspaceEdit": ["documentChanges": .literal(true)]],
    ]
    _ = try ask("initialize", ["rootUri": .word(root.absoluteString), "capabilities": abilities])
    send(["method": "initialized"])
  }

  deinit {
    if process.isRunning { kill(process.processIdentifier, SIGKILL) }
    for pipe in [input, output] {
      try? pipe.fileHandleForReading.close()
      try? pipe.fileHandleForWriting.close()
    }
  }

  // MARK: Sending

  static func position(_ line: Int, _ character: Int) -> YamlValue {
    ["line": .literal(line), "character": .literal(character)]
  }

  func open(_ name: String, _ text: String) {
    let document: YamlValue = ["uri": uri(of: name), "version": .literal(1), "text": .word(text)]
    send(["method": "textDocument/didOpen", "params": ["textDocument": document]])
  }

  func change(_ name: String, to text: String) {
    let document: YamlValue = ["uri": uri(of: name), "version": .literal(2)]
    let parameters: YamlValue = ["textDocument": document, "contentChanges": [["text": .word(text)]]]
    send(["method": "textDocument/didChange", "params": parameters])
  }

  func tell(_ method: String, about name: String) {
    send(["method": .word(method), "params": ["textDocument": ["uri": uri(of: name)]]])
  }

  func ask(_ method: String, about name: String, at place: (Int, Int)) throws -> Item {
    try ask(method, about: name, [("position", Self.position(place.0, place.1))])
  }

  func ask(_ method: String, about name: String, _ fields: [(String, YamlValue)]) throws -> Item {
    try ask(method, .map(([("textDocument", ["uri": uri(of: name)])] + fields).map { .init(key: $0, value: $1) }))
  }

  /// Shuts the server down, and returns its exit code.
  func end() throws -> Int32 {
    _ = try ask("shutdown", [:])
    send(["method": "exit"])
    process.waitUntilExit()
    return Program.status(of: process)
  }

  private func ask(_ method: String, _ parameters: YamlValue) throws -> Item {
    requests += 1
    send(["id": .literal(requests), "method": .word(method), "params": parameters])
    func answer() -> Item? { received.first { $0["method"] == nil && $0["id"]?.text == "\(requests)" } }
    try wait { answer() != nil }
    return try #require(answer())
  }

  private func send(_ message: YamlValue) {
    let body = JSONWriter.bytes(of: message, isCompact: true)
    input.fileHandleForWriting.write(Data("Content-Length: \(body.count)\r\n\r\n".utf8 + body))
  }

  private func uri(of name: String) -> YamlValue { .word(root.appendingPathComponent(name).absoluteString) }

  // MARK: Receiving

  /// Reads messages until the condition holds. The limit only ends a test that has failed.
  func wait(sourceLocation: SourceLocation = #_sourceLocation, until isDone: () -> Bool) throws {
    let deadline = ContinuousClock.now + .seconds(120)
    while !isDone() {
      try #require(process.isRunning && ContinuousClock.now < deadline, sourceLocation: sourceLocation)
      var stream = pollfd(fd: output.fileHandleForReading.fileDescriptor, events: Int16(POLLIN), revents: 0)
      if poll(&stream, 1, 20) > 0 { unread += output.fileHandleForReading.availableData }
      while let gap = unread.firstRange(of: Array("\r\n\r\n".utf8)),
        let length = Int(String(decoding: unread[..<gap.lowerBound].dropFirst(16), as: UTF8.self)),
        unread.count >= gap.upperBound + length
      {
        received.append(try JSONReader.read(Array(unread[gap.upperBound...].prefix(length))))
        unread.removeFirst(gap.upperBound + length)
      }
    }
  }

  /// The path below the root, or else the whole of it.
  func name(of uri: String) -> String { String((URL(string: uri)?.path ?? "").trimmingPrefix(root.path + "/")) }

  /// How each check has begun and ended.
  var progress: [String] {
    received.compactMap { ($0.at("params", "value", "title") ?? $0.at("params", "value", "message"))?.text }
  }

  var threads: Int {
    (try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(process.processIdentifier)/task").count) ?? 0
  }

  func codes(in name: String) -> [String] { diagnostics(in: name).compactMap { $0["code"]?.text } }

  func messages(in name: String) -> String { diagnostics(in: name).compactMap { $0["message"]?.text }.joined() }

  private func diagnostics(in name: String) -> [Item] {
    received.last { $0.at("params", "uri")?.text.map(self.name) == name }?.all("params", "diagnostics") ?? []
  }
}
