import Foundation
import LabTesting
import Testing

/// Method: `compare --edge` prints each column's file and the options of each cell's run. `run` and `check` are then
/// asked about that file, and the words of the cell are compared with their trace and JSON.
@Suite struct DecisionCardTests {
  private static let shop = """
    nodes:
      web: {kind: client, do: [{call: shop, key: id}]}
      shop:
        do:
          - {call: tax}
          - {call: psp, key: id}
          - {call: hotel.book}
          - {call: car.book, on_error: ignore}
          - {publish: orders}  # tells everyone
          - {write: order, key: id}
      tax: {do: [{compute: rate}]}
      psp: {kind: external, idempotency: true}
      hotel: {handlers: {book: [{effect: room}]}}
      car: {handlers: {book: [{effect: keys, key: id}]}}
      mailer: {trigger: orders, do: [{effect: email, key: id}]}
      crm: {trigger: orders, do: [{write: contact, key: id}]}
    channels: {orders: {kind: topic, dlq: true, redrive: shop}}
    expect: {once: [room]}

    """

  private let folder: Folder

  init() throws {
    folder = try Folder()
    try folder.write("shop.yaml", Self.shop)
  }

  /// Nil for an edge that cannot be changed.
  private func card(_ file: String, _ edge: String) throws -> PrintedCard? { try PrintedCard(file, edge, in: folder) }

  @Test func everyCellAgreesWithARunOfTheEditedFile() throws {
    Law.check(Sweep.sample(try PrintedCard.libraryEdges(in: folder), small: 3), minimumPercent: 30) { edge in
      guard let card = try card(edge.file, edge.name) else { return .skipped("no card") }
      for column in card.columns {
        for cell in try #require(column.cells) {
          try folder.write("edited.yaml", try #require(cell.design ?? column.design))
          let claim = CellClaim(
            text: cell.text, sender: card.sender, receiver: card.receiver, isCall: column.kind == "call",
            options: try cell.runOptions.map(PrintedCard.arguments), folder: folder)
          let place = "\(card.sender) -> \(card.receiver) as \(column.kind), \(cell.question): \(cell.text)"
          #expect(try claim.holds(for: cell.question), "\(place) \(cell.runOptions ?? "")")
        }
      }
      return .checked
    }
  }

  @Test(arguments: Sweep.sample(PrintedCard.library, small: 1))
  func `each library design has an edge with a card`(design: String) throws {
    let file = Repository.path("Graphs/\(design).yaml")
    #expect(try PrintedCard.edges(of: file, in: folder).contains { try card(file, $0) != nil })
  }

  @Test func aColumnHasTheEditsThatMakeItSound() throws {
    let queue = try #require(try card("shop.yaml", "shop -> hotel")).columns[1]
    #expect(queue.design?.contains("{send: hotel-book}") == true)
    try folder.write("edited.yaml", try #require(queue.design))
    let run = try Program.run(["run", "edited.yaml", "--fault", "{crash: hotel, after: room}"], in: folder.url)
    #expect(!run.output.contains("second time"), "\(run.output)")
    #expect(run.status == 0 && queue.cells?[0].text != "none")
  }

  @Test func anOldProblemIsNotThePriceOfThePresentKind() throws {
    try folder.write(
      "two.yaml",
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: pay}, {effect: ship}]}
        pay: {do: [{effect: charge}]}
      """)
    let findings = try #require(try card("two.yaml", "shop -> pay")).columns.map { $0.cells?[1].text ?? "" }
    #expect(findings.allSatisfy { !$0.contains("twice") }, "\(findings)")
  }

  @Test func otherSubscribersKeepTheirTopic() throws {
    let designs = try #require(try card("shop.yaml", "orders -> mailer")).columns.compactMap(\.design)
    try #require(designs.count == 3)
    #expect(designs.allSatisfy { $0.contains("crm: {trigger: orders") && $0.contains("# tells everyone") })
    #expect(designs[0].contains("call: mailer") && designs[1].contains("send: mailer-requests"))
  }

  @Test func aColumnSaysWhatItRemoves() throws {
    let edits = try #require(try card("shop.yaml", "shop -> car")).columns.map { $0.cells?[0].text ?? "" }
    #expect(edits.map { $0.contains("drops on_error") } == [false, true, true])
  }

  @Test(arguments: [
    (["shop -> psp"], 2 as Int32, "`psp` is external"), (["shop→tax"], 2, "`tax` only answers"),
    (["shop -> orders"], 64, "several edges fit"), (["shop -> nobody"], 64, "`shop -> hotel.book`"),
    (["web -> shop", "--scenario", "calm"], 64, "exclude each other"),
    (["web -> shop", "--budget", "1ms"], 3, "a longer `--budget`"),
  ])
  func anEdgeWithoutACardSaysWhy(_ arguments: [String], _ status: Int32, _ words: String) throws {
    let run = try Program.run(["compare", "shop.yaml", "--edge"] + arguments, in: folder.url)
    #expect(run.status == status && run.output.isEmpty)
    #expect(run.messages.contains(words), "\(run.messages)")
  }
}
