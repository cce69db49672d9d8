import DesignRules
import LabEngine
import Primitives
public import Remedies
import Results
import Text

/// Descriptions of remedies, shared by the command line, the lab and SARIF.
extension Fix {
  /// The fix's title, such as `a key for charge and order; shop becomes durable`.
  public var title: String { changes.title }

  /// What its remedies need in SQL.
  public var needs: [String] { changes.compactMap(\.kind.needs).withoutRepeats }

  public var sizeWords: String { counted(words, "edit") }

  /// A one-line summary of how the fix changes the dependencies between nodes, such as `shop waits for bank`.
  public func couplingWords(since old: CouplingFacts) -> String {
    let changed = coupling.changes(in: .upAtOnce, since: old).prefix(2).map { subject, _, after in
      "\(clipped(subject)) waits for \(few(after))"
    }
    guard changed.isEmpty else { return changed.joined(separator: "; ") }
    let same = coupling.ties.first { $0.topic == .upAtOnce }
    let waits = same.map { "\(clipped($0.subject)) waits for \(few($0.others))" } ?? "no node waits for another"
    let (now, before) = (coupling.durability ?? 0, old.durability ?? 0)
    return (now == before ? "coupling as before" : "a \(now > before ? "larger" : "smaller") share of durable edges")
      + ": \(waits)"
  }
}

/// A short list of names: `a, b and 3 more`, or `no node`.
func few(_ names: [String]) -> String {
  names.isEmpty ? "no node" : enumerated(names.map { clipped($0) }, limit: 5)
}

extension CouplingFacts.Topic {
  var heading: String {
    switch self {
    case .waitsFor: "waits for"
    case .upAtOnce: "needs up"
    case .asksAgain: "retries"
    case .lagsLater: "delays"
    }
  }

  func sentence(_ subject: String, _ others: [String]) -> String {
    switch self {
    case .waitsFor: "\(clipped(subject)) waits for \(few(others))"
    case .upAtOnce: "\(clipped(subject)) needs \(few(others)) to be up"
    case .asksAgain: "\(clipped(subject)) retries \(few(others))"
    case .lagsLater: "while \(clipped(subject)) is down, \(few(others)) \(others.count > 1 ? "get" : "gets") work late"
    }
  }
}

extension FixPlan.Approach {
  var words: String {
    switch self {
    case .settings: "changes of settings"
    case .anything: "changes of structure"
    case .beginning(let kind, let subject): kind.words(for: "`\(clipped(subject))`")
    case .partial: "the check of the partial remedy"
    case .undeclared: "fixing only the failures that the file does not declare"
    }
  }
}

extension Defect {
  var words: String {
    let what = code.isEmpty ? "`\(clipped(subject))`" : "\(code) of `\(clipped(subject))`"
    let reason = obstacle.map { ": \($0.words)" } ?? ""
    let injected = faults.withoutHolds.texts
    let race = injected.count < faults.count ? " in a race" : ""
    return switch source {
    case .finding: what + (RemedyKind.against(code).isEmpty ? ": a design decision, with no automatic edit" : reason)
    case .scenario(let name): "\(what) in scenario \(clipped(name))\(reason)"
    case .search: "\(what)\(race) with \(injected.isEmpty ? "no fault" : injected.joined(separator: " "))\(reason)"
    case .savedRun: "the saved run \(clipped(subject))"
    case .bound: "its check does not finish"
    }
  }
}

extension FilePatch {
  /// The diff lines, without line breaks. Removed lines are numbered as in the old file, added lines as in the new.
  var lines: [(isAdded: Bool, number: Int, text: String)] {
    func plain(_ line: String) -> String { line.filter { !$0.isNewline } }
    var shift = 0
    return hunks.flatMap { hunk in
      defer { shift += hunk.added.count - hunk.removed.count }
      return hunk.removed.enumerated().map { (false, hunk.line + $0, "- " + plain($1)) }
        + hunk.added.enumerated().map { (true, hunk.line + shift + $0, "+ " + plain($1)) }
    }
  }
}
