public import Documents
public import Primitives

/// The results of reading infrastructure files, other than the graph.
public struct PlatformReading: Sendable {
  /// True if an overlay (a graph file that supplements the infrastructure files) states expectations.
  public var hasGoals: Bool
  /// Import notes, and findings about features that a graph cannot express, such as filters. Sorted by location.
  public var remarks: [Diagnostic]
  public var summary: ImportSummary
  package var safeguards: [Safeguard] = []
  /// The design before the overlay is applied, and the names in it by resource address.
  package var deployed: (root: Item, names: [String: String]) = (.nothing, [:])
  /// The stored model that the design was decoded from; nil if it was read from its files.
  package var storedBundle: [UInt8]?

  package init(hasGoals: Bool, remarks: [Diagnostic], summary: ImportSummary) {
    self.hasGoals = hasGoals
    self.summary = summary
    self.remarks = remarks
  }
}

/// A sign in the files that a risk is handled where they cannot show it. It turns a warning into a note.
package struct Safeguard: Codable, Sendable {
  package let codes: [String]
  /// A node or a channel.
  package let subject: String
  /// As a clause.
  package let sign: String

  package init(against codes: [String], of subject: String, _ sign: String) {
    (self.codes, self.subject, self.sign) = (codes, subject, sign)
  }

  /// The other names of a finding on dead letters are those of their sources, which a sign says nothing about.
  package func covers(_ finding: Diagnostic) -> Bool {
    codes.contains(finding.code)
      && (finding.subject == subject || finding.code != "HW104" && finding.names.contains(subject))
  }
}

extension Diagnostic {
  /// The code of every note on an infrastructure file.
  public static let platformNoteCode = "HW907"

  package init(note message: String, topic: Topic, hint: String?, at span: SourceSpan = .fileStart) {
    self.init(code: Self.platformNoteCode, severity: .note, message: message, hint: hint, span: span)
    self.topic = topic
  }
}

extension SourceMap {
  public func origin(of step: StepID) -> Origin { steps[step.index].origin }

  /// Whether the value at this key path was declared, defaulted or guessed; nil if the design has no such value.
  public func origin(at path: [String]) -> Origin? {
    path.reduce(Optional(root)) { $1 == "0" ? $0?.elements?.first : $0?[$1] }?.origin
  }

  /// The location of a node's or channel's name in the user's overlay file; nil if that file does not mention it.
  public func span(inOverlay section: String, _ name: String) -> SourceSpan? {
    overlay[section]?.pair(name).map { source.span(of: $0.key) }
  }

  /// True if the design's `expect` section mentions this name explicitly.
  public func expects(_ name: String) -> Bool {
    guard let expect = root["expect"] else { return false }
    // In `once: [{mail: user}]`, the name is a key.
    let counted = ["once", "at_most_once"].flatMap { expect[$0]?.elements ?? [] }
    return expect.texts.contains(name) || counted.contains { $0.pair(name) != nil }
  }

  /// The reason that `tolerate` gives for accepting this anomaly for one of these names; nil if it is not tolerated.
  public func reason(toTolerate code: String, of names: [String]) -> String? {
    root.all("expect", "tolerate").first {
      $0["under"] == nil && $0["anomaly"]?.text == code && $0["of"]?.text.map(names.contains) ?? true
    }?["because"]?.text
  }
}
