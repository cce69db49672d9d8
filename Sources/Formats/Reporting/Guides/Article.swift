import Checking
import CouplingAnalysis
import DesignRules
import LabEngine
import ProgressGraph
import Remedies
import Results
import Text

/// Something that this program says and that can be looked up: a rule or another code, an anomaly, a metric, a law of a
/// log, a term, or a word of the graph file.
public struct Article: Sendable {
  public enum Kind: String, CaseIterable, Sendable {
    case rule, spans, code, budget, check, file, anomaly, metric, law, term, product, engine, key

    var heading: String {
      switch self {
      case .rule: "DESIGN RULES"
      case .spans: "DIFFERENCES FROM A RUNNING SYSTEM"
      case .code: "CHANGES OF CITED CODE"
      case .budget: "BUDGETS"
      case .check: "INEFFECTIVE CHECKS AND WAIVERS"
      case .file: "PROBLEMS IN A FILE"
      case .anomaly: "ANOMALIES"
      case .metric: "COUPLING METRICS"
      case .law: "INVARIANTS OF REPLICATED LOGS"
      case .term: "TERMS"
      case .product: "PRODUCTS"
      case .engine: "ENGINES"
      case .key: "KEYS OF THE GRAPH FILE"
      }
    }
  }

  public struct Section: Sendable {
    public var heading: String
    public var text: String
    /// True for a graph file, which is printed as it stands.
    public var isVerbatim = false
    public var language = "yaml"
  }

  /// Something to try at once.
  public enum Example: Sendable {
    /// A graph file, and the command that shows what it is about: its name, then what follows the file.
    case design(text: String, then: [String])
    /// Whole commands, one after the other. A key or a term may have none.
    case commands([String])
  }

  /// As reports print it: `HW201`, `DUP`, `R-I4`, `lease`.
  public var code: String
  public var title: String
  public var kind: Kind
  public var sections: [Section] = []
  public var example = Example.commands([])
  /// The code of the article whose example this one uses. The two share a page of the manual.
  var host: String?
  /// If the word that was looked up is also a key of the graph file: a paragraph for each map that has it.
  var keyUses: [String] = []
}

extension Article {
  /// Those of one kind are in the order in which they are listed.
  public static let all: [Article] = sharingExamples(
    RuleBook.guides.map { Article($0) } + CouplingPage.cards.map { Article($0) } + Kind.allCases.flatMap(written))

  private static func sharingExamples(_ articles: [Article]) -> [Article] {
    articles.map { article in
      guard let code = article.host else { return article }
      guard let host = articles.first(where: { $0.code == code && $0.host == nil }) else {
        preconditionFailure("\(article.code) uses the example of \(code), which has none")
      }
      var guest = article
      guest.example = host.example
      return guest
    }
  }

  /// All that `find` knows, without synonyms.
  public static var words: [String] { all.flatMap { [$0.code, $0.title] } + Lab.keyNames }

  /// By code, by key or, for a law, by name; capitals do not matter.
  public static func find(_ word: String) -> Article? {
    // `STATE` and `PARTIAL` are anomalies, and `state` and `partial` keys that have nothing to do with them.
    guard AnomalyCode(rawValue: word) == nil, let key = Lab.uses(ofKey: word.lowercased()) else { return listed(word) }
    let title = key.summary.prefix(1).lowercased() + key.summary.dropFirst().dropLast()
    var article =
      listed(word) ?? Article(code: word.lowercased(), title: title, kind: .key)
    article.keyUses = key.paragraphs
    return article
  }

  var sectionsWithKeyUses: [Section] {
    let uses = keyUses.isEmpty ? [] : [Section(heading: "In a graph file", text: keyUses.joined(separator: "\n"))]
    return kind == .key ? uses + sections : sections + uses
  }

  private static func listed(_ word: String) -> Article? {
    let wanted = (formerTitles[word.lowercased()] ?? word).lowercased()
    let singular = wanted.hasSuffix("s") ? String(wanted.dropLast()) : wanted
    return all.first { $0.code == word } ?? all.first { $0.code.lowercased() == wanted }
      ?? all.first { $0.title.lowercased() == wanted }
      ?? all.first { $0.kind == .term && $0.code.lowercased() == synonyms[wanted, default: singular] }
  }

  /// Other spellings that reports and screens use, in lower case, with the term that explains each.
  private static let synonyms = [
    "not judged": "not tested", "holds": "expectation", "broken": "expectation", "props": "expectation",
    "properties": "expectation", "random seed": "seed", "waived": "waiver", "anomalies": "anomaly",
    "remedies": "remedy", "database": "row", "edit": "remedy", "edits": "remedy", "half points": "injection point",
    "stays down": "metastable", "in-sync replicas": "isr", "hw": "high watermark", "risky": "breaking",
    "safe": "breaking", "dead letter": "dead-letter queue", "dead letters": "dead-letter queue",
    "known failure": "known", "declared": "known", "cut short": "incomplete",
    "done": "result", "refused": "result", "undone": "result", "failed": "result", "waiting": "result",
    "told": "result", "accepted": "result", "needs a person": "result", "can also happen": "result",
    "rides_out": "rides out", "outage limit": "rides out", "any outage": "rides out", "not measured": "rides out",
    "long_outage": "long outage", "short fault": "long outage", "tolerated": "tolerance", "under": "tolerance",
    "excused": "excuse", "compensated": "compensation", "not checked": "incomplete",
    "term": "ballot", "orchestrator": "orchestration", "responsibility boundaries": "responsibility boundary",
    "idempotency key": "idempotent", "claim and sweep": "sweep",
    // The verdicts of earlier releases.
    "as declared": "known", "beyond": "known", "inconclusive": "incomplete", "partly checked": "incomplete",
    "not deployed yet": "incomplete", "nothing checked": "incomplete",
  ]

  /// Titles of earlier releases, with their codes. `explain` accepted them, so it still does.
  private static let formerTitles = [
    "up at once": "M1", "share that waits": "M2", "fails at once": "M3", "lags later": "M4", "can answer": "M5",
    "done in the end": "M6", "slowest answer": "M8", "runs again together": "M12", "depends on": "M14",
    "depended on by": "M15", "readers at risk": "M17", "orchestrator's scope": "M20", "must-haves": "M21",
    "end is observed": "M22", "exposed effects": "M24", "parked work's owners": "M25", "age of tables": "M26",
    "place on the plane": "M28", "idempotent and never asked again": "HW207", "time-outs that are not nested": "HW303",
    "parked work without an owner": "HW104", "no way out for a record that always fails": "HW103",
    "replication can lose what it confirmed": "HW105", "nobody tracks completion": "HW402",
    "the field of a lock, or the size of a fault": "by", "the steps that run if a row has been written": "found",
    "the steps that run if a row has not been written": "missing", "fields that two requests never share": "unique",
  ]

  /// With what `headway fix` tries against it, and its edit of the example. That takes runs, so no list has it.
  public var withRemedies: Article {
    let kinds = RemedyKind.against(code)
    guard !kinds.isEmpty, case .design(let text, let then) = example else { return self }
    var added = [Section(heading: "What headway fix tries", text: kinds.map(\.title).joined(separator: "\n"))]
    if let edit = FilePatch.against(code, in: text, runWith: then) {
      let lines = edit.lines.map(\.text).joined(separator: "\n")
      added.append(
        Section(heading: "How headway fix edits the example", text: lines, isVerbatim: true, language: "diff"))
    }
    var article = self
    let position = sections.firstIndex { $0.heading == "Further reading" } ?? sections.count
    article.sections.insert(contentsOf: added, at: position)
    return article
  }

  init(_ guide: RuleGuide) {
    code = guide.code
    title = guide.title
    kind = .rule
    sections = [
      Section(heading: "What it does", text: guide.what), Section(heading: "Why", text: guide.why),
      Section(heading: "Fails", text: guide.failing, isVerbatim: true),
      Section(heading: "Passes", text: guide.passing, isVerbatim: true),
      Section(heading: "How to fix", text: guide.fix + "."),
      Section(heading: "Further reading", text: guide.references.joined(separator: "\n")),
    ]
    if !guide.anomalies.isEmpty {
      let codes = enumerated(guide.anomalies.map(\.rawValue).sorted(), "or")
      sections.insert(Section(heading: "What a run can show", text: "\(codes), by `headway check`."), at: 2)
    }
    if let variant = guide.onPlatform {
      sections.insert(Section(heading: "In infrastructure files", text: variant.what), at: 1)
      let acceptance =
        RuleBook.reportedAsLoss.contains(code) ? Self.lossAcceptance : Self.acceptance(of: code)
      let paragraphs = [variant.why, variant.fix, acceptance].compactMap { $0 }
      sections.insert(Section(heading: "On AWS", text: paragraphs.joined(separator: "\n")), at: 2)
    }
    example = .design(text: guide.failing, then: ["check"])
  }

  private static func acceptance(of rule: String) -> String {
    "To accept a finding, add to headway.yaml `allow: [{rule: \(rule), on: NAME, because: REASON}]`."
  }

  private static let lossAcceptance =
    "To accept it, add to headway.yaml `expect: {tolerate: [{anomaly: LOST, of: NAME, because: REASON}]}`. "
    + "`allow` takes only `HW` codes."

  /// False for a file whose mistake is its size.
  static func isReadable(_ text: String) -> Bool { text.utf8.count < 4_000 }

  init(_ card: MetricCard) {
    code = card.id
    title = card.title
    kind = .metric
    sections = [
      Section(heading: "What it measures", text: card.definition), Section(heading: "Formula", text: card.formula),
      Section(heading: "What to do", text: card.advice), Section(heading: "From", text: card.source),
    ]
    // Calls, topics and somebody who waits: something to measure for every metric.
    example = .design(text: RuleBook.guide(to: "HW402")?.passing ?? "", then: ["coupling"])
  }

  /// A pattern shows a design without it, which fails its check. The example is the design with it.
  var designWithoutPattern: String? { sections.first { $0.heading == "Without it" }?.text }

  var isInGlossary: Bool { kind == .term && ArticleText.commands(for: self).isEmpty }

  /// What `--example` writes. Up to release 0.4.0, the terms of the glossary had the example of DUP.
  public var exampleDesign: String? {
    if case .design(let text, _) = example { text } else { isInGlossary ? Self.find("DUP")?.exampleDesign : nil }
  }
}
