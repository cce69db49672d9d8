import Documents
import Tracing

/// The protocol's side of a language server: it reads messages, keeps the life cycle, and refuses what is malformed.
///
/// Owner: the server's loop, which answers each `request` exactly once.
package struct Connection {
  package enum Event: Equatable {
    /// An answer that needs nothing of the project.
    case send(Message)
    /// A notification that was ignored, with the reason.
    case ignored(String)
    case initialize(Client)
    case initialized
    /// A document was opened or changed.
    case edited(TextDocument)
    case saved(uri: String)
    case closed(uri: String)
    case request(RequestID, uri: String, Question)
    case cancel(RequestID)
    /// No further request will be read.
    case shutdown
    case exit(status: Int32)
  }

  package enum Question: Equatable {
    case hover(Position)
    case definition(Position)
    /// Of the kinds that the editor asks for; nil for all.
    case actions(TextRange, kinds: [String]?)
  }

  private enum Phase { case new, running, shutDown }

  private var frames = FrameReader()
  private var phase = Phase.new

  package init() {}

  /// The events of the messages that these bytes complete, in order.
  package mutating func receive(_ bytes: [UInt8]) -> [Event] {
    frames.read(bytes).flatMap { frame -> [Event] in
      switch frame {
      case .broken(let reason): [.send(Message(refusing: nil, .parseError, reason))]
      case .body(let body): events(of: body)
      }
    }
  }

  private mutating func events(of body: [UInt8]) -> [Event] {
    let message: Item
    do {
      // An editor passes on the invalid bytes of a buffer.
      message = try JSONReader.read(Array(String(decoding: body, as: UTF8.self).utf8))
    } catch {
      return [.send(Message(refusing: nil, .parseError, "the message is not JSON: \(error.message)"))]
    }
    let (id, parameters) = (RequestID(message["id"]), message["params"] ?? Item(content: .empty, place: .start))
    // The server needs none of the client's answers.
    if message["method"] == nil, message["result"] ?? message["error"] != nil { return [] }
    guard let method = try? message.string(at: "method"), id != nil || message.at("id") == nil else {
      return [.send(Message(refusing: id, .invalidRequest, "the message is not a request or a notification"))]
    }
    do {
      guard let id else { return try notification(method, parameters).map { [$0] } ?? [] }
      return try request(id, method, parameters)
    } catch {
      let reason = "\(method): \(error.message)"
      return [id == nil ? .ignored(reason) : .send(Message(refusing: id, .invalidParameters, reason))]
    }
  }

  private mutating func request(_ id: RequestID, _ method: String, _ parameters: Item) throws(JSONError) -> [Event] {
    func refusal(_ failure: Message.Failure, _ reason: String) -> [Event] {
      [.send(Message(refusing: id, failure, reason))]
    }
    if phase == .shutDown { return refusal(.invalidRequest, "the server has been shut down") }
    if phase == .new, method != "initialize" { return refusal(.notInitialized, "`initialize` must come first") }
    let question: Question
    switch method {
    case "initialize":
      guard phase == .new else { return refusal(.invalidRequest, "the server is initialized already") }
      phase = .running
      return [.initialize(Client(parameters)), .send(Message(answering: id, with: Self.introduction))]
    case "shutdown":
      phase = .shutDown
      return [.shutdown, .send(Message(answering: id, with: nil))]
    case "textDocument/hover": question = .hover(try Position(parameters.value(at: "position")))
    case "textDocument/definition": question = .definition(try Position(parameters.value(at: "position")))
    case "textDocument/codeAction":
      let kinds = parameters.at("context", "only")?.elements?.compactMap(\.text)
      question = .actions(try TextRange(parameters.value(at: "range")), kinds: kinds)
    default: return refusal(.methodNotFound, "the server has no method `\(method)`")
    }
    return [.request(id, uri: try parameters.documentURI(), question)]
  }

  private func notification(_ method: String, _ parameters: Item) throws(JSONError) -> Event? {
    if method == "exit" { return .exit(status: phase == .shutDown ? 0 : 1) }
    guard phase == .running else { return nil }
    switch method {
    case "initialized": return .initialized
    case "textDocument/didOpen": return try edit(parameters, by: parameters.value(at: "textDocument"))
    case "textDocument/didChange":
      guard let change = parameters["contentChanges"]?.elements?.last, change.at("range") == nil else {
        throw parameters.expected("the whole text in 'contentChanges'")
      }
      return try edit(parameters, by: change)
    case "textDocument/didSave": return .saved(uri: try parameters.documentURI())
    case "textDocument/didClose": return .closed(uri: try parameters.documentURI())
    case "$/cancelRequest": return RequestID(parameters["id"]).map(Event.cancel)
    default: return nil
    }
  }

  private func edit(_ parameters: Item, by change: Item) throws(JSONError) -> Event {
    let version = try parameters.value(at: "textDocument").integer(at: "version")
    let bytes = Array(try change.string(at: "text").utf8)
    return .edited(TextDocument(uri: try parameters.documentURI(), version: version, bytes: bytes))
  }

  private static let introduction: YamlValue = [
    "capabilities": [
      "positionEncoding": "utf-16",
      // 1 is the whole text with each change.
      "textDocumentSync": ["openClose": .literal(true), "change": .literal(1), "save": .literal(true)],
      "hoverProvider": .literal(true),
      "definitionProvider": .literal(true),
      "codeActionProvider": ["codeActionKinds": .list(CodeAction.Kind.allCases.map { .word($0.rawValue) })],
    ],
    "serverInfo": ["name": "headway", "version": .word(RunFile.engineVersion)],
  ]
}

/// What an editor says about itself in `initialize`.
package struct Client: Equatable, Sendable {
  /// The path of its workspace, as the editor spells it; nil if it has only single files.
  package var root: String?
  /// True if an edit can name the version of the document that it is for.
  package var takesVersionedEdits = false
  package var showsProgress = false

  package init() {}

  init(_ parameters: Item) {
    root = (parameters.at("rootUri") ?? parameters.at("workspaceFolders", "uri"))?.text.flatMap(FileURI.path)
    takesVersionedEdits = parameters.at("capabilities", "workspace", "workspaceEdit", "documentChanges")?.text == "true"
    showsProgress = parameters.at("capabilities", "window", "workDoneProgress")?.text == "true"
  }
}

/// The fields of a message. Unlike a stored file, it may have any others.
extension Item {
  func value(at key: String) throws(JSONError) -> Item {
    guard let value = self[key] else { throw error("'\(key)' is missing") }
    return value
  }

  /// The protocol's numbers have 32 bits, so that sums of them cannot overflow.
  func integer(at key: String) throws(JSONError) -> Int {
    guard let number = try value(at: key).plainText.flatMap({ Int($0) }), number.magnitude <= UInt32.max else {
      throw expected("a whole number in '\(key)'")
    }
    return number
  }

  fileprivate func string(at key: String) throws(JSONError) -> String { try value(at: key).string() }

  fileprivate func documentURI() throws(JSONError) -> String { try value(at: "textDocument").string(at: "uri") }
}
