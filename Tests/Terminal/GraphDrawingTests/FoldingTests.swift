import GraphDrawing
import LabTesting
import Primitives
import ProgressGraph
import Screen
import Testing

@Suite struct FoldingTests {
  /// Method: random diagrams with random groups and random boxes left out. Every link is where its ends are, or gone
  /// for one of the two reasons there are; no link is made up; and the drawing of the rest does not lie.
  @Test func nothingIsLostInAFold() {
    Law.check(Sweep.seeds(300), minimumPercent: 100) { seed in
      var generator = SeededGenerator(seed: seed)
      let whole = randomDiagram(using: &generator, boxes: 12)
      let owner = whole.boxes.indices.map { _ in Int(generator.next(below: 6)) }
      let isKept = whole.boxes.indices.map { _ in generator.next(below: 5) > 0 }
      let groups = (0..<2).map { group in whole.boxes.indices.filter { owner[$0] == group } }.filter { $0.count > 1 }
      let folding = Folding(whole, groups: groups.map { Folding.Group(name: "g", members: $0) }) { isKept[$0] }
      var isNamed = Array(repeating: false, count: folding.shown.links.count)
      for (link, shown) in zip(whole.links, folding.links) {
        let (from, to) = (folding.boxes[link.from], folding.boxes[link.to])
        let isInside = from == to && from.map(folding.isGroup) ?? false
        #expect((shown == nil) == (from == nil || to == nil || isInside), "seed \(seed)")
        guard let shown else { continue }
        isNamed[shown] = true
        #expect(folding.shown.links[shown].from == from && folding.shown.links[shown].to == to, "seed \(seed)")
        #expect(folding.shown.links[shown].kind == link.kind, "seed \(seed)")
      }
      #expect(!isNamed.contains(false), "seed \(seed)")
      let complaints = DrawingChecker.complaints(about: draw(folding.shown, zoom: 2, glyphs: .unicode))
      #expect(complaints.isEmpty, "seed \(seed)")
      return .checked
    }
  }

  /// Method: what hangs on a box alone, in a graph with a way round one of them.
  @Test func whatHangsOnABox() {
    let diagram = diagram(
      "web rpc shop", "shop rpc pay", "pay rpc psp", "shop rpc ship", "ship rpc post", "pay rpc post")
    let names = { (boxes: [Int]) in boxes.map { diagram.boxes[$0].title } }
    let position = { (name: String) in diagram.boxes.firstIndex { $0.title == name }! }
    #expect(names(diagram.dependants(of: position("pay"), from: position("web"))) == ["pay", "psp"])
    #expect(names(diagram.dependants(of: position("ship"), from: position("web"))) == ["ship"])
    #expect(diagram.dependants(of: position("shop"), from: position("web")).count == 5)
  }

  /// Method: a chain, a star and lone boxes, each of 700, are grouped until 60 are left; nobody is in two groups.
  @Test(arguments: ["chain", "star", "alone"]) func groupsAreFewEnough(shape: String) {
    let boxes = (0..<700).map { Diagram.Box(id: .node(NodeID($0)), title: "n\($0)", kind: .node(.service)) }
    let links = (1..<700).map { Diagram.Link(from: shape == "star" ? 0 : $0 - 1, to: $0, kind: .rpc) }
    let diagram = Diagram(boxes: boxes, links: shape == "alone" ? [] : links)
    let given = Folding.Group(name: "team", members: [3, 400])
    let groups = diagram.groups(leaving: 60, beginningWith: [given])
    let members = groups.flatMap(\.members)
    #expect(Set(members).count == members.count)
    #expect(Folding(diagram, groups: groups).shown.boxes.count <= 60)
    #expect(groups.contains { $0.members.contains(3) && $0.members.contains(400) })
  }
}
