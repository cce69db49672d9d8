import CouplingAnalysis
import LabTesting
import Testing

/// The page about coupling says what the metrics say of themselves. `HEADWAY_ACCEPT=1` prints it anew.
@Suite struct CouplingPageTests {
  @Test func `docs/coupling.md is printed from the metrics`() throws {
    let path = Repository.path("docs/coupling.md")
    let page = String(TextFile.read(path)?.split(separator: "### ").first ?? "") + CouplingPage.text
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
