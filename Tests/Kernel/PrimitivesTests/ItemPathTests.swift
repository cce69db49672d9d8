import Primitives
import Testing

/// The values of items are distinct, and can be read back from a packed key.
@Suite struct ItemPathTests {
  @Test func `nested items are numbered through the enclosing ones`() {
    let outer = (0..<2).map { ItemPath.none.entering(level: 0, position: $0, of: 2) }
    let inner = outer.flatMap { path in (0..<3).map { path.entering(level: 1, position: $0, of: 3) } }
    #expect(inner.map { $0[1].number } == Array(1...6))
    #expect(inner.map { $0.agrees(with: outer[1]) } == [false, false, false, true, true, true])
    #expect(inner[4].prefix(1) == outer[1] && inner[4].depth == 2)
  }

  @Test func `a turn that is decided again has new values at the same positions`() {
    let items = [0, 1].map {
      ItemPath.none.entering(level: 0, position: 1, of: 3, earlierDecisions: $0).entering(level: 2, position: 0, of: 2)
    }
    #expect(items[0][2] != items[1][2])
    #expect(items[0] == items[1].positions)
  }

  @Test(arguments: [RootNumber.load(1), .load(1_000_000), .entry(3, 127), .tick(HandlerID(510), 65_535)])
  func `a packed value keeps its field, request and item`(request: RootNumber) {
    let path = ItemPath.none.entering(level: 2, position: 9_999, of: 10_000, earlierDecisions: 127)
    let value = KeyValue(field: NameID(65_000), root: request.root, item: path[2])
    #expect(KeyValue(packed: value.packed) == value)
  }
}
