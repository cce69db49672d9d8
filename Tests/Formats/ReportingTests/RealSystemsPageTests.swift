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
      `product: sqs` on a channel, or `engine: temporal` on a node, sets that system's documented defaults. They are \
      ordinary [keys of the graph file](graph-file.md#products-and-engines), and a key that you write wins, unless \
      the entry says otherwise. A key that is not listed keeps Headway's own default. What a product sets for a reader \
      or its node does not apply to a stream job, and "Also checked" has \
      [exceptions](assumptions.md#the-defaults-of-real-clients). \
      `headway explain sqs` prints an entry with an example to run.
      """,
      """
      An entry is either verified, by running the same designs on the real system (for Kafka, on a mock broker) with \
      the [conformance suite](conformance.md), or taken from documentation. The experiments use at most one server, \
      so replication and power failures always come from documentation.
      """,
      """
      No product sets its broker's `jitter`. Not modelled: priorities, a provider's quotas, a time to live for single \
      messages, and losses on the way to a dead-letter queue.
      """,
    ]
    let guides = [.product, .engine].flatMap(Article.written)
    for kind in [Article.Kind.product, .engine] {
      let rows = guides.filter { $0.kind == kind }.map { guide in
        let known = systems.first { $0.name == guide.code }?.verificationSummary ?? "documentation"
        return "| [`\(guide.code)`](#\(guide.code)) | \(guide.title) | \(known) |"
      }
      blocks.append("| `\(kind)` | system | how it is known |\n|---|---|---|\n" + rows.joined(separator: "\n"))
    }
    for guide in guides {
      blocks += ["## \(guide.code)", "**\(guide.title).** \(guide.sections[0].text)"]
      for section in guide.sections.dropFirst() where !section.isVerbatim {
        blocks += [
          "\(section.heading):", section.text.split(separator: "\n").map { "- \($0)" }.joined(separator: "\n"),
        ]
      }
    }
    return blocks.joined(separator: "\n\n") + "\n"
  }
}
