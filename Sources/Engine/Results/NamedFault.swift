package import ProgressGraph

/// A fault that refers to its targets by name, so that it stays valid after an edit of the design, unlike ids.
public struct NamedFault: Hashable, Codable, Sendable {
  /// One key of the fault. Only the target of a two-way partition has two values.
  package struct Entry: Hashable, Codable, Sendable {
    package let key: String
    package let values: [String]

    package init(_ key: String, _ values: [String]) {
      self.key = key
      self.values = values
    }
  }

  /// A fault's kind, target and injection point, without its duration, which the fault search derives per design.
  public struct Site: Hashable, Codable, Sendable {
    fileprivate let keyword: FaultKeyword
    fileprivate let names: [String]
    private let point: String

    package var isPoison: Bool { keyword == .poison }

    package init(keyword: FaultKeyword, names: [String], point: String) {
      (self.keyword, self.names, self.point) = (keyword, names, point)
    }
  }

  /// The fault as written in the file or on the command line.
  public package(set) var text: String
  /// The same as values, its kind and target first.
  package let entries: [Entry]
  /// The fault's kind, target and injection point; nil for a `hold` fault, which only forces an order of events.
  public let site: Site?
  public let cause: Cause

  package init(text: String, entries: [Entry], site: Site?, cause: Cause = .shortFault) {
    self.text = text
    self.entries = entries
    self.site = site
    self.cause = cause
  }

  public var isHold: Bool { site == nil }
  /// True for a hold that makes a request late.
  package var isLateRequest: Bool { isHold && entries.contains { $0.key == "for" } }
  public var isPoison: Bool { site?.isPoison == true }
  /// The nodes, channels and steps that it names, its target first.
  public var names: [String] { site?.names ?? [] }
  package var keyword: FaultKeyword? { site?.keyword }
  /// True for a `drop` that names a step. That of a link has both its ends, and no channel has a `/`.
  package var isLostResult: Bool { keyword == .drop && names.count == 1 && names[0].contains("/") }
  package var isRedrive: Bool { keyword == .redrive }

  /// A clause for a fault that had no effect on its run.
  package var unstruckWords: String { "\(text) \(isRedrive ? "found no dead letters" : "was never injected")" }
}

extension [NamedFault] {
  public var texts: [String] { map(\.text) }
  /// That of the harshest fault.
  public var cause: Cause { map(\.cause).max() ?? .noFault }
  public var withoutHolds: [NamedFault] { filter { !$0.isHold } }
}
