import CouplingAnalysis
import LabTesting
import Testing

/// The page about coupling ends with the list of metrics. `HEADWAY_ACCEPT=1` prints it anew.
@Suite struct CouplingPageTests {
  @Test func `docs/coupling.md is printed from the metrics`() throws {
    let path = Repository.path("docs/coupling.md")
    let header = "| subject | metrics |\n|---|---|\n"
    let rows = MetricTheme.allCases.map { theme in
      let metrics = CouplingPage.cards.filter { $0.theme == theme }.map { "\($0.id) \($0.title)" }
      return "| \(theme.rawValue) | \(metrics.joined(separator: ", ")) |\n"
    }
    let page = String(TextFile.read(path)?.split(separator: header).first ?? "") + header + rows.joined()
    if TextFile.acceptsChanges { #expect(TextFile.write(page, to: path)) }
    #expect(TextFile.read(path) == page, "print it with HEADWAY_ACCEPT=1")
  }

  @Test func `every metric of a report has a card, and the numbers have no gap`() throws {
    let report = try coupling(chain)
    #expect(report.metrics.map { type(of: $0).card } == CouplingPage.cards)
    #expect(CouplingPage.cards.map(\.id) == (1...28).map { "M\($0)" })
    for card in CouplingPage.cards {
      let words = [card.title, card.definition, card.formula, card.advice, card.source]
      #expect(words.allSatisfy { !$0.isEmpty }, "\(card.id)")
      #expect(card.title.count <= 20, "\(card.id) has to fit a column")
    }
  }
}
