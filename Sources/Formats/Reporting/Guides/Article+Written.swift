import CTexts
import DesignRules
import GraphFile
import ProgressGraph

/// The articles that are written in Markdown, with the sections that the program adds.
extension Article {
  /// Empty for rules and metrics, whose text is beside their code.
  package static func written(_ kind: Kind) -> [Article] {
    func read(_ text: UnsafePointer<UInt8>, lead: String = "What it means") -> [Article] {
      ArticleFile(String(cString: text), kind: kind, lead: lead).articles
    }
    return switch kind {
    case .rule, .metric: []
    case .spans: read(spans_articles)
    case .code: read(code_articles)
    case .budget: read(budgets_articles)
    case .check: read(checks_articles)
    case .file: read(file_problems_articles)
    case .anomaly: read(anomalies_articles, lead: definitionHeading).map(\.withRules)
    case .law: read(invariants_articles, lead: "The invariant").map(\.withProtocol)
    case .term:
      (read(terms_articles, lead: "Meaning") + glossary).map(\.withTitle.withVerdicts).sorted { $0.code < $1.code }
    case .product: read(products_articles, lead: "How it behaves").map(\.withDefaults)
    case .engine: read(engines_articles, lead: "How it behaves").map(\.withDefaults)
    case .key: read(keys_articles, lead: "Good to know")
    }
  }

  /// An anomaly code with the first sentence of its article, as a legend for reports.
  static func definition(of code: String) -> String {
    let section = anomalies.first { $0.code == code }?.sections.first { $0.heading == definitionHeading }
    return section.map { "\(code): \($0.text.prefix { $0 != "." })." } ?? code
  }

  private static let anomalies = written(.anomaly)
  private static let definitionHeading = "What it is"

  /// The terms without an example, each a line such as `- **seed**: The number …`.
  private static var glossary: [Article] {
    String(cString: glossary_articles).split(separator: "\n").map { line in
      let parts = line.dropFirst("- **".count).split(separator: "**: ", maxSplits: 1).map(String.init)
      return Article(code: parts[0], title: "", kind: .term, sections: [Section(heading: "Meaning", text: parts[1])])
    }
  }

  private var withTitle: Article {
    var article = self
    article.title = String(sections[0].text.prefix { $0 != "." })
    return article
  }

  private var withVerdicts: Article {
    guard designWithoutPattern != nil else { return self }
    var article = self
    article.sections[0].text += "\n`check` fails the first design and passes the second. `--example` writes the second."
    return article
  }

  private var withRules: Article {
    guard let anomaly = AnomalyCode(rawValue: code) else { return self }
    let rules = RuleBook.guides.filter { $0.anomalies.contains(anomaly) }.map { "\($0.code) \($0.title)" }
    return adding("What helps", ["Usually: \(AnomalyWording(code: anomaly).remedy)."], before: "On AWS")
      .adding("Rules that warn about it", rules)
  }

  private var withProtocol: Article {
    guard case .commands(let commands) = example else { return self }
    let search =
      commands.contains { $0.contains("--weaken") || $0.contains("--set acks=1") }
      ? "The search below weakens the protocol and finds a violation."
      : "The search below tries random schedules, and the invariant holds in all of them."
    return adding("Where", ["\(Self.protocols[code.prefix(2), default: "Every log"]). \(search)"])
  }

  private static let protocols: [Substring: String] = [
    "R-": "Raft", "N-": "MultiPaxos, as Neon's safekeepers do it", "K-": "Kafka's replication of a partition",
    "B-": "BookKeeper's ledgers under Pulsar", "D-": "Virtual Consensus, as in Delos",
    "Q-": "A log with a sequencer, as in Corfu", "O-": "A log on object storage, as in WarpStream",
  ]

  private var withDefaults: Article {
    guard let system = SystemDescription(code) else { preconditionFailure("\(code) is no product or engine") }
    var article = adding("What it sets", system.settings, before: "Caveats", "Sources")
      .adding("Also checked, unless you state the key", system.clientDefaults, before: "Caveats", "Sources")
      .adding("How it is known", [system.provenance], before: "Sources")
    article.title = system.title
    return article
  }

  /// The section goes before the first that has one of these headings, or else last.
  private func adding(_ heading: String, _ paragraphs: [String], before later: String...) -> Article {
    guard !paragraphs.isEmpty else { return self }
    var article = self
    let position = sections.firstIndex { later.contains($0.heading) } ?? sections.count
    article.sections.insert(Section(heading: heading, text: paragraphs.joined(separator: "\n")), at: position)
    return article
  }
}
