/// Finds the hosts that the value of a variable names.
enum ComposeAddress {
  /// `http://pay:8080/x`, `postgres://user:word@pay/x`, `pay:8080` and `host=pay` name pay, `payload` names nothing. A
  /// word alone is a host where the variable says so, as `PAY_HOST` does.
  static func hosts(in text: String, of variable: String) -> [String] {
    // What is found may be printed.
    let last = NameWords(variable).words.last
    guard !["password", "pass", "secret", "token", "key", "auth", "credentials", "image"].contains(last) else {
      return []
    }
    // What is not filled in stays a part of its address.
    let pieces = (text.contains("$") ? text.replacing(/\$\{\w*\}/, with: "$") : text).split {
      $0.isWhitespace || ",;\"'()[]{}".contains($0)
    }
    return pieces.compactMap { piece in
      var rest = piece
      var isHost = isAddress(variable)
      if let sign = piece.firstIndex(of: "="), piece[..<sign].allSatisfy({ $0.isLetter || $0 == "_" }) {
        isHost = isAddress(String(piece[..<sign]))
        rest = piece[piece.index(after: sign)...]
      }
      if let scheme = rest.firstRange(of: "://") {
        isHost = true
        rest = rest[scheme.upperBound...]
      }
      rest = rest.prefix { !"/?#".contains($0) }
      if let sign = rest.lastIndex(of: "@") { rest = rest[rest.index(after: sign)...] }
      let parts = rest.split(separator: ":", omittingEmptySubsequences: false)
      guard let host = parts.first, isName(host) else { return nil }
      let hasPort = parts.count == 2 && (UInt16(parts[1]) != nil || isHost && parts[1] == "$")
      return hasPort || isHost && parts.count == 1 ? String(host) : nil
    }
  }

  /// True for a variable with an address whose value this file leaves to another.
  static func isElsewhere(_ text: String, of variable: String) -> Bool {
    isAddress(variable) && (text.isEmpty || text.contains("${"))
  }

  /// True for the service itself, and for what is still to be filled in.
  static func isUnsaid(_ host: String) -> Bool {
    host.contains("$") || ["localhost", "127.0.0.1", "0.0.0.0"].contains(host)
  }

  /// False for what stands before the colon of `03:00`, `:8080` and `2030-01-01T03:00`.
  private static func isName(_ host: Substring) -> Bool {
    if ["true", "false", "yes", "no", "on", "off"].contains(host.lowercased()) { return false }
    if host.split(separator: ".").count == 4 { return true }
    return host.first?.isLetter ?? false || host.count(where: \.isLetter) > 1
  }

  private static func isAddress(_ name: String) -> Bool {
    let name = name.lowercased()
    return ["host", "hostname", "addr", "address", "url", "uri", "endpoint", "server", "servers", "broker", "brokers"]
      .contains { name.hasSuffix($0) }
  }
}
