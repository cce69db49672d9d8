import ArgumentParser
import Glibc
import Reporting
import Text

/// What a code in a report means, and what to do about it.
struct ExplainCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Explain a rule, an anomaly, a metric, an invariant, a term, a product or a key, with an example to run.",
    discussion: """
      EXAMPLES:
        headway explain                                everything that can be looked up
        headway explain HW201
        headway explain DUP
        headway explain rides out                      a term of a report
        headway explain undo                           any key of the graph file
        headway explain sqs                            its defaults and surprises
        headway explain HW201 --example try.yaml       writes the failing design to a file
        headway explain outbox --format markdown       a page for your own documentation
      """)

  @Argument(help: ArgumentHelp("A code or a term. Omit it to list them all.", valueName: "code"))
  var words: [String] = []

  @Option(help: ArgumentHelp("Write the example's graph to this file.", valueName: "file"), completion: .file())
  var example: String?

  enum Format: String, CaseIterable, ExpressibleByArgument {
    case text, markdown
  }

  @Option(help: ArgumentHelp("The output format.", valueName: "text|markdown"))
  var format: Format = .text

  @OptionGroup var place: PlaceOptions

  func run() throws {
    var files = TakenFiles()
    let delivery = try Delivery(to: place, sparing: &files)
    let code = words.joined(separator: " ")
    guard !words.isEmpty else {
      if example != nil { throw ValidationError("`--example` needs a code or a term: `headway explain HW201`.") }
      return try delivery.deliver(
        format == .markdown ? ArticleMarkdown.list() : ArticleText.list(style: delivery.style))
    }
    guard let article = Article.find(code)?.withRemedies else { throw unknown(code) }
    guard let example else {
      return try delivery.deliver(
        format == .markdown
          ? ArticleMarkdown.bytes(of: article) : ArticleText.bytes(of: article, style: delivery.style))
    }
    guard let text = article.exampleDesign else {
      throw CommandFailure(message: "`\(article.code)` has no example that is a graph", status: EX_USAGE)
    }
    try Delivery(to: example, as: "--example", sparing: &files).deliver(Array((text + "\n").utf8))
  }

  private func unknown(_ code: String) -> CommandFailure {
    let nearest = nearestWord(to: code, among: Article.words)
    let hint = nearest.map { "did you mean `\($0)`?" } ?? "`headway explain` lists all of them"
    return CommandFailure(message: "there is nothing about `\(code)`; \(hint)", status: EX_USAGE)
  }
}
