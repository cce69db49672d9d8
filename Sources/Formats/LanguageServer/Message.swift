package import Documents

/// A message of JSON-RPC 2.0 from the server to its client.
package struct Message: Equatable, Sendable {
  /// The errors that a request can get.
  package enum Failure: Int, Sendable {
    case parseError = -32_700
    case invalidRequest = -32_600
    case methodNotFound = -32_601
    case invalidParameters = -32_602
    case notInitialized = -32_002
    case cancelled = -32_800
  }

  let content: YamlValue

  private init(_ fields: [(String, YamlValue?)]) { content = .object([("jsonrpc", "2.0")] + fields) }

  /// The answer to a request; nil is `null`.
  package init(answering id: RequestID, with result: YamlValue?) {
    self.init([("id", id.value), ("result", result ?? .null)])
  }

  /// - Parameter id: nil if the message could not be read that far.
  package init(refusing id: RequestID?, _ failure: Failure, _ reason: String) {
    self.init([("id", id?.value ?? .null), ("error", ["code": .literal(failure.rawValue), "message": .word(reason)])])
  }

  /// A notification, or with an id a request.
  init(_ method: String, _ parameters: YamlValue, id: YamlValue? = nil) {
    self.init([("id", id), ("method", .word(method)), ("params", parameters)])
  }

  /// With its header.
  package var bytes: [UInt8] {
    let body = JSONWriter.bytes(of: content, isCompact: true)
    return Array("Content-Length: \(body.count)\r\n\r\n".utf8) + body
  }

  /// An error that the editor shows to its user.
  package static func alert(_ text: String) -> Message {
    Message("window/showMessage", ["type": .literal(1), "message": .word(text)])
  }

  /// Tells the editor that some work has begun. No other work of this connection may have had that number.
  package static func beginning(work number: Int, _ title: String) -> [Message] {
    let token = YamlValue.literal(number)
    return [
      Message("window/workDoneProgress/create", ["token": token], id: token),
      Message("$/progress", ["token": token, "value": ["kind": "begin", "title": .word(title)]]),
    ]
  }

  package static func ending(work number: Int, _ outcome: String) -> Message {
    Message("$/progress", ["token": .literal(number), "value": ["kind": "end", "message": .word(outcome)]])
  }
}

/// The id of a client's request: a number or a string, as the client wrote it.
package struct RequestID: Hashable, Sendable {
  let value: YamlValue

  init?(_ item: Item?) {
    guard case .scalar(let text, let isPlain)? = item?.content, !isPlain || Bool(text) == nil else { return nil }
    value = isPlain ? .verbatim(text) : .word(text)
  }
}

extension YamlValue {
  static let null = YamlValue.verbatim("null")

  /// Leaves out the fields that are nil.
  static func object(_ fields: [(String, YamlValue?)]) -> YamlValue {
    .map(fields.compactMap { key, value in value.map { Entry(key: key, value: $0) } })
  }
}
