import ProgressGraph
import Testing

@testable import GraphFile

/// The shortcuts of the reader give what the plain way gives.
@Suite struct ShortcutTests {
  @Test(arguments: [
    "channels: {jobs: {product: sqs}}\nnodes:\n  web: {kind: client, do: [{send: jobs}]}\n  worker: {trigger: jobs}",
    "nodes: {web: {do: [{wait: 2 days}], latency: ~}}", "nodes: {web: {}, web: {}}", "nodes: {<<: {web: {}}}",
    "nodes: {~: {}}", "nodes: {web: *other}", "nodes: {web: !odd {}}",
  ])
  func `an unused anchor changes nothing`(design: String) {
    let plain = GraphReader.decode(design + "\nname: shop", file: "g.yaml")
    let anchored = GraphReader.decode(design + "\nname: &unused shop", file: "g.yaml")
    #expect(plain.graph == anchored.graph)
    #expect(plain.diagnostics == anchored.diagnostics)
  }

  @Test func `a cache that overflows still gives the value of each text`() {
    let cache = TextCache<[UInt8]>()
    let texts = (0..<3_000).map { String($0 / 2) } + ["\u{E9}", "e\u{301}", "K", "\u{212A}"]
    for text in texts { #expect(cache.value(for: text) { Array(text.utf8) } == Array(text.utf8)) }
  }
}
