/// A fault that refers to its targets by name, so that it stays valid after an edit of the design, unlike ids.
public struct NamedFault: Hashable, Codable, Sendable {
  /// A fault's kind, target and injection point, without its duration, which the fault search derives per design.
  public struct Site: Hashable, Codable, Sendable {
    private let keyword: String
    private let names: [String]
    private let point: String

    package var isPoison: Bool { keyword == "poison" }

    package init(keyword: String, names: [String], point: String) {
      (self.keyword, self.names, self.point) = (keyword, names, point)
    }
  }

  /// The fault as written in the file or on the command line.
  public let text: String
  /// The fault's kind, target and injection point; nil for a `hold` fault, which only forces an order of events.
  public let site: Site?
  public let cause: Cause

  package init(text: String, site: Site?, cause: Cause = .shortFault) {
    self.text = text
    self.site = site
    self.cause = cause
  }

  public var isHold: Bool { site == nil }
}

extension [NamedFault] {
  public var texts: [String] { map(\.text) }
  /// That of the harshest fault.
  public var cause: Cause { map(\.cause).max() ?? .noFault }
  public var withoutHolds: [NamedFault] { filter { !$0.isHold } }
}

/// Of the text of a fault.
extension String {
  package var isRedrive: Bool { split { "{, ".contains($0) }.contains("redrive:") }

  /// What to say of a fault that came to nothing.
  package var unstruckWords: String { isRedrive ? "found no dead letters" : "was never injected" }
}
