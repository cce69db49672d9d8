import DesignRules
import LabEngine
import Primitives
import ProgressGraph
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

  package var notes: RemedyNotes {
    RemedyNotes(changes.remedies(in: design), changing: behaviorChanges, measured: price?.words)
  }
}

extension [Change] {
  func remedies(in edited: LoadedGraph) -> [Advice.Remedy] {
    edited.graph.map { graph in map { $0.remedy(in: graph) } } ?? []
  }
}

extension RemedyPrice {
  fileprivate var words: [String] {
    func list(_ names: [String]) -> String { few(names.map { "`\($0)`" }) }
    let caller = clipped(caller ?? "the caller")
    var clauses = lateEffects.isEmpty ? [] : ["\(caller) is now answered before \(list(lateEffects))"]
    if !awaitedEffects.isEmpty { clauses.append("\(caller) now waits for \(list(awaitedEffects))") }
    clauses += waits.sorted { $0.length < $1.length }.grouped(by: \.request.headline).map { alike in
      let lengths = [alike[0], alike[alike.count - 1]].map(\.lengthWords).withoutRepeats.joined(separator: " to ")
      let wait = "in an outage of \(few(alike.map(\.place))), the work now waits"
      return wait + (alike[0].bound == .result ? " for \(lengths)" : "") + "; then it is \(alike[0].request.headline)"
    }
    clauses += shorterLimits.map {
      "an outage of \(clipped($0.place)) hurts sooner: after \($0.length.roundedDown), the work is \($0.request.headline)"
    }
    clauses += tasks.grouped(by: \.request?.result).map { alike in
      let requests = alike.compactMap(\.request).flatMap(\.byTask)
      let causes = alike.map(\.generalCause).withoutRepeats.joined(separator: " or ")
      // A request without a holder would repeat the task of the others, for "the work".
      let held = requests.filter { $0.holder != nil }
      let duties = (held.isEmpty ? requests : held).duties(limit: 3)
      return "\(causes), work \(requests[0].result.predicate): \(duties)"
    }
    clauses +=
      failures.compactMap { failure in
        failure.request.map { "\(failure.generalCause), accepted work now \($0.result.predicate)" }
      }.withoutRepeats
    clauses += tolerated.map { "more faults cause \($0.words), which the file tolerates" }
    return clauses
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

extension FixPlan {
  /// What has stopped its search, and how to get further; nil if nothing has.
  ///
  /// - Parameter budget: the value of `--budget`; nil after a signal.
  public func stopWords(budget: String?) -> String? {
    guard isStopped, !untried.isEmpty || verdict == nil || fixes.isEmpty && !holds else { return nil }
    let cause = budget.map { "The budget of \($0) ended before the search did; a larger `--budget` searches further." }
    let left = untried.isEmpty ? "" : " Not finished: \(untried.map(\.words).joined(separator: "; "))."
    let oneEntry =
      " In so large a design, fix one entry of its check at a time: `headway fix \(quotedPath(file)) --entry 1`."
    return (cause ?? "The search was interrupted.") + left + (isLarge && fixes.isEmpty ? oneEntry : "")
  }
}

extension FixPlan.Approach {
  var words: String {
    switch self {
    case .settings: "changes of settings"
    case .anything: "changes of structure"
    case .beginning(let kind, let subject): kind.words(for: "`\(clipped(subject))`")
    case .partial: "the check of the partial remedy"
    case .entry: "the edits against the entry, and their check"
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
    case .search, .harm:
      "\(what)\(race) with \(injected.isEmpty ? "no fault" : injected.joined(separator: " "))\(reason)"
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
