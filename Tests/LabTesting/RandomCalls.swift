import Primitives

/// Trees of calls and queues with durable nodes, early replies and handled errors. They share one last node.
///
/// Timeouts shrink with the depth, so that a fallback is in time for every caller above it. The client is `n0`.
public enum RandomCalls {
  public static func text(seed: UInt64) -> String {
    var generator = SeededGenerator(seed: seed)
    func draw(_ bound: Int) -> Int { Int(generator.next(below: UInt64(bound))) }
    func pick(_ options: String...) -> String { options[draw(options.count)] }
    var nodes = [(settings: "kind: client, ", steps: [String](), depth: 0)]
    for child in 1...(2 + draw(5)) {
      let parents = nodes.indices.filter { nodes[$0].depth < 3 && ($0 > 0 || child == 1) }
      let parent = parents[draw(parents.count)]
      let work = pick("", "", "work: idempotent, ", "work: durable, ")
      let effect = "{effect: e\(child)\(pick("", ", key: id"))}"
      let depth = nodes[parent].depth
      if draw(4) == 0 {
        nodes[parent].steps.append("{send: q\(child)}")
        nodes.append((work + "trigger: q\(child), ", [effect], depth + 1))
        continue
      }
      let errors = pick("", "", ", on_error: ignore", ", on_error: [{write: f\(child)}]", ", on_error: [{fail: no}]")
      let retry = pick("", ", retry: 0", ", retry: 1")
      nodes[parent].steps.append("{call: n\(child), timeout: \(["4s", "1s", "200ms"][depth])\(retry)\(errors)}")
      nodes.append((work, (draw(5) == 0 ? ["{reply: ok}"] : []) + [effect], depth + 1))
    }
    for caller in nodes.indices.dropFirst() where draw(3) == 0 || caller == 1 {
      nodes[caller].steps.append("{call: n\(nodes.count), timeout: 100ms\(pick("", ", on_error: ignore"))}")
    }
    nodes.append(("concurrency: 9, ", ["{read: row}"], 4))
    let lines = nodes.enumerated().map { "  n\($0): {\($1.settings)do: [\($1.steps.joined(separator: ", "))]}\n" }
    return "nodes:\n" + lines.joined()
  }
}
