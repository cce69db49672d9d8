import DesignDiff
import Testing

/// Names that look like the punctuation around them are still only names.
@Suite struct OddNameTests {
  private func design(fault: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: "a,b"}, {call: "a, b"}]}
      "a,b": {do: []}
      "a, b": {do: []}
    scenarios: {outage: {faults: [\(fault)]}}
    """
  }

  @Test func `a fault is known by its values, not by the pieces of its text`() throws {
    let before = design(fault: "{crash: 'a,b', at: 1s}")
    #expect(try ShopVersions.changes(before, design(fault: "{at: 1s, crash: 'a,b'}")).isEmpty)
    let changes = try ShopVersions.changes(before, design(fault: "{crash: 'a, b', at: 1s}"))
    #expect(changes.map(\.change) == ["has different faults, load or branches"])
  }
}
