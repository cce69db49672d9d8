/// The name of an attribute in a selector, prepared for fast look-up. A current name also finds its old spellings.
package struct AttributeName: Sendable {
  fileprivate let keys: [UInt64]
  /// Set only for the current name of a convention.
  fileprivate let convention: Convention?
  fileprivate let isSpanName: Bool

  package init(_ name: String) {
    var text = name
    var keys = [text.withUTF8 { SpanText($0).hash }]
    let known = Convention.spelling(of: keys[0])
    convention = known?.rank == 0 ? known?.convention : nil
    for other in Convention.spellings where other.convention == convention && other.rank > 0 && !other.isStandIn {
      keys.append(other.hash)
    }
    self.keys = keys
    isSpanName = name == "name"
  }
}

extension RecordedSpan {
  /// The span's attribute, else the resource's. Of a list, the first element.
  package func value(of attribute: AttributeName) -> SpanText? {
    ownValue(of: attribute) ?? resource.value(of: attribute.keys)
  }

  /// True if the value describes the process, and not this span.
  package func isResource(_ attribute: AttributeName) -> Bool {
    attribute.convention == .service || ownValue(of: attribute) == nil && resource.value(of: attribute.keys) != nil
  }

  /// The peer's address, else the host of the URL, without a port.
  package var host: SpanText? {
    guard var address = (self[.peerAddress] ?? urlParts?.authority)?.suffix(after: "@") else { return nil }
    if address.hasPrefix("[") { return address.suffix(from: 1).prefix(before: "]").nonEmpty }
    if let scheme = address.index(of: "://") { address = address.suffix(from: scheme + 3) }
    address = address.prefix(before: "/?#")
    let name = address.prefix(before: ":")
    let port = address.suffix(from: name.count + 1)
    // A second colon makes it an IPv6 address. What is no port is the start of a password with a slash in it.
    return port.contains(":") ? address : port.isEmpty || port.number != nil ? name.nonEmpty : nil
  }

  private func ownValue(of attribute: AttributeName) -> SpanText? {
    if attribute.isSpanName { return name.nonEmpty }
    if attribute.convention == .service { return nil }
    if attribute.convention?.isOfResource == true, resource.value(of: attribute.keys) != nil { return nil }
    if let value = attributes.value(of: attribute.keys) { return value }
    if attribute.convention == .peerAddress { return host }
    if attribute.convention == .destination { return self[.destination] }
    if attribute.convention == .scopeTag { return scope.nonEmpty }
    return attribute.convention == .path ? (self[.path]?.prefix(before: "?#") ?? urlParts?.path)?.nonEmpty : nil
  }

  private var urlParts: (authority: SpanText, path: SpanText)? {
    guard var url = self[.url]?.prefix(before: "?#") else { return nil }
    if !url.hasPrefix("/"), let scheme = url.index(of: "://") { url = url.suffix(from: scheme + 3) }
    let authority = url.prefix(before: "/")
    return (authority, url.suffix(from: authority.count).nonEmpty ?? SpanText(literal: "/"))
  }
}
