import LabTesting
import Reporting
import Testing

@testable import GraphFile

/// The page on products and engines is written from their articles; `HEADWAY_ACCEPT=1` rewrites it.
@Suite struct RealSystemsPageTests {
  private let systems = RealSystem.products + RealSystem.engines

  @Test func `every system has an article`() {
    #expect([.product, .engine].flatMap(Article.written).map(\.code) == systems.map(\.name))
  }

  @Test func `the page says what the articles say`() {
    let path = Repository.path("docs/real-systems.md")
    if TextFile.acceptsChanges { #expect(TextFile.write(page, to: path)) }
    #expect(TextFile.read(path) == page)
  }

  private var page: String {
    var blocks = [
      "# Real systems",
      """
      `product: sqs` on a channel, or `engine: temporal` on a node, sets that system's documented defaults. A key that \
      you write wins. `headway explain sqs` prints all that it sets, what surprises people, the caveats and the sources.
      """,
      """
      An entry is either verified, by running the same designs on the real system (for Kafka, on a mock broker) with \
      the [conformance suite](../Tests/Conformance/README.md), or taken from documentation. The experiments use at \
      most one server, so replication and power failures always come from documentation.
      """,
      """
      No product sets its broker's `jitter`, and some features \
      [cannot be modelled](questions.md#what-cannot-be-modelled).
      """,
    ]
    for kind in [Article.Kind.product, .engine] {
      let rows = Article.written(kind).map { article in
        let known = systems.first { $0.name == article.code }?.verificationSummary ?? "documentation"
        return "| `\(article.code)` | \(article.title) | \(known) |"
      }
      blocks.append("| `\(kind)` | system | how it is known |\n|---|---|---|\n" + rows.joined(separator: "\n"))
    }
    return blocks.joined(separator: "\n\n") + "\n"
  }
}
