import Foundation
import GraphDrawing
import Interchange
import LabTesting
import ProgressGraph
import Screen
import Testing

/// Method: two designs, one with everything there is to draw and one whose names try to break out of their quotes, in
/// every language. What other programs make of the files is checked by `Scripts/check-formats`.
@Suite struct GraphExportTests {
  private func text(_ design: String, _ format: ExportFormat) throws -> String {
    String(decoding: try #require(format.bytes(of: Designs.graph(design))), as: UTF8.self)
  }

  @Test func theJSONHasRowsAndLocksWhereADesignHasThem() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop:
          work: durable
          pinned: true
          serial: {by: id, lease: 2m}
          do: [{read: paid, row: id, found: [{stop: done}]}, {write: paid, row: id, if: unchanged}, {effect: mail}]
      """
    let json = try text(design, .json).filter { !$0.isWhitespace }
    for part in [
      #""pinned":true,"lock":{"by":"id","lease":"120000ms"},"stops":["done"]"#,
      #""read":"paid","row":"id","found":["done"],"missing":[]"#,
      #""step":"paid-2","write":"paid","row":"id","if":"unchanged","else":null"#,
      #""oncePerValue":[{"effect":"mail","by":"id"}]"#,
    ] { #expect(json.contains(part), "\(json)") }
    #expect(try !text(Designs.everything, .json).contains(/"(rows|lock|stops|oncePerValue)"|"pinned": true/))
  }

  @Test func `the JSON has items and unique fields`() throws {
    let design = """
      nodes: {shop: {serial: id, do: [{each: 2, by: part, do: [{effect: charge, key: part}]}]}}
      workflow: {unique: [id]}
      """
    let json = try text(design, .json).filter { !$0.isWhitespace }
    #expect(json.contains(#""each":"2","by":"part""#) && json.contains(#""unique":["id"]"#), "\(json)")
  }

  @Test func `the JSON says for which field each expectation is judged`() throws {
    let design = """
      nodes: {shop: {serial: user, do: [{effect: charge, key: id}, {effect: mail, key: user}]}}
      workflow: {belongs_to: {id: user}}
      expect: {once: [{charge: none}], implies: [{if: charge, then: mail, by: user}]}
      """
    let json = try text(design, .json).filter { !$0.isWhitespace }
    for part in [#""belongsTo":[{"field":"id","owner":"user"}]"#, #""oncePerRequest":["charge"]"#, "thenmailbyuser"] {
      #expect(json.contains(part), "\(json)")
    }
  }

  @Test func theJSONHasTheSettingsOfEachPart() throws {
    let design = """
      channels: {jobs: {product: sqs}}
      nodes:
        web: {kind: client, do: [{send: jobs, delay: 90s}]}
        hotel:
          trigger: {jobs: {prefetch: 4}}
          latency: 1ms..2500us
          do: [{effect: room, key: id, undo: {effect: freed, key: id, cancels: room}}]
      """
    let json = try text(design, .json).filter { !$0.isWhitespace }
    for part in [
      #""latency":"1ms..2500us""#, #""availability":"99.9%""#, #""prefetch":"4""#, #""retention":"4d""#,
      #""verb":"send","parent":null,"undo":null,"settings":{"delay":"90s""#,
      #""step":"room","verb":"effect","parent":null,"undo":"freed""#,
      #""parent":"room","undo":null,"settings":{"key":"id","cancels":"room""#,
    ] { #expect(json.contains(part), "\(part) in \(json)") }
  }

  @Test func aFlowchartHasEveryKindOfBoxAndLine() throws {
    #expect(
      try text(Designs.everything, .mermaid) == """
        flowchart LR
          subgraph _team1 ["front"]
            web(["web"])
          end
          subgraph _team2 ["core"]
            shop["shop"]
            audit("audit")
            worker["worker"]
            scorer[/"scorer"/]
            guard{{"guard"}}
            sweeper["sweeper"]
            bank[["bank"]]
          end
          board[("board")]:::headwayTable
          _10[("jobs.dlq")]
          web --> shop
          web -->|"one-way"| audit
          shop -.->|"orders"| scorer
          shop -.->|"orders"| guard
          shop ==>|"jobs"| worker
          shop --> bank
          scorer -.->|"scores"| board
          board -.-> guard
          worker ==> _10
          sweeper -.->|"every 1h"| sweeper

        """)
  }

  @Test func aDotFileHasEveryKindOfBoxAndLine() throws {
    #expect(
      try text(Designs.everything, .dot) == """
        digraph "everything" {
          rankdir=LR
          node [fontname="sans-serif" fontsize=12 shape=box]
          edge [fontname="sans-serif" fontsize=10]
          subgraph cluster_1 {
            label="front"
            web [label="web" kind=client shape=oval]
          }
          subgraph cluster_2 {
            label="core"
            shop [label="shop" kind=service]
            audit [label="audit" kind=function style=rounded]
            worker [label="worker" kind=service]
            scorer [label="scorer" kind=stream shape=cds]
            guard [label="guard" kind=agent shape=hexagon]
            sweeper [label="sweeper" kind=service]
            bank [label="bank" kind=external peripheries=2]
          }
          board [label="board" kind=table shape=cylinder]
          _10 [label="jobs.dlq" kind=queue shape=cylinder]
          web -> shop [kind=rpc style=solid]
          web -> audit [kind=rpc style=solid arrowhead=empty]
          shop -> scorer [label="orders" kind=topic style=dashed]
          shop -> guard [label="orders" kind=topic style=dashed]
          shop -> worker [label="jobs" kind=queue style=bold]
          shop -> bank [kind=rpc style=solid]
          scorer -> board [label="scores" kind=topic style=dashed]
          board -> guard [kind=topic style=dashed]
          worker -> _10 [kind=queue style=bold]
          sweeper -> sweeper [label="every 1h" kind=schedule style=dotted]
        }

        """)
  }

  @Test(arguments: ExportFormat.allCases.filter { !$0.isOfRuns })
  func theSameDesignGivesTheSameBytes(_ format: ExportFormat) throws {
    for design in [Designs.everything, Designs.hostile] {
      #expect(try text(design, format) == text(design, format))
      #expect(try text(design, format).hasSuffix("\n"))
    }
  }

  @Test(arguments: ExportFormat.allCases.filter { !$0.isOfRuns })
  func namesStayWithinTheirLine(_ format: ExportFormat) throws {
    let lines = try text(Designs.hostile, format).split(separator: "\n")
    switch format {
    case .mermaid: #expect(lines.allSatisfy { !$0.contains("<") && $0.count { $0 == "\"" } % 2 == 0 })
    case .dot: #expect(lines.contains(#"    _2 [label="x\"] == y[\"" kind=service]"#))
    case .svg: #expect(try XMLDocumentCheck.names(in: text(Designs.hostile, .svg)).contains("desc"))
    case .json:
      let document = try JSONSerialization.jsonObject(with: Data(text(Designs.hostile, .json).utf8))
      #expect(document is [String: Any])
    case .trace, .itf, .otlp, .token: Issue.record("a design has no such form")
    case .text: #expect(lines.contains { $0.contains(#"x"] == y[""#) })
    }
  }

  /// Method: heads that enter a box from above and from below, in cells of 18 pixels whose border runs through the
  /// middle. A head ends as close to a border as one that comes from the side.
  @Test func dataHasTheDefaultsOfProducts() throws {
    let design = WorkerDesign(jobs: "product: sqs, max_hold: forever", worker: "kind: function, instances: 3")
    let json = try text(design.text, .json)
    for field in [#""product": "sqs""#, #""maxHold": "forever""#, #""batch": 10"#, #""instances": 3"#] {
      #expect(json.contains(field))
    }
  }

  @Test func headsReachTheirBoxes() throws {
    var grid = Grid(width: 1, height: 6)
    for (row, glyph) in ["│", "▼", "─", "─", "▲", "│"].enumerated() {
      grid[0, row] = Cell(glyph.unicodeScalars.first ?? " ")
    }
    let svg = String(decoding: GridSVG(grid, title: "heads", description: "two").bytes, as: UTF8.self)
    #expect(svg.contains("d=\"M0 27L4 41L9 27Z\""))
    #expect(svg.contains("d=\"M0 81L4 67L9 81Z\""))
    // The lines go on to where the heads begin.
    #expect(svg.contains("M4.5 0V27M4.5 81V108"))
  }

  /// Method: the contrast of WCAG 2.2 between every colour of the picture and its paper, on light and on dark pages.
  @Test func everyColourIsLegibleOnItsPaper() throws {
    let svg = try text(Designs.everything, .svg)
    let parts = svg.components(separatedBy: "@media")
    for part in parts {
      let paper = try #require(part.firstMatch(of: /\.paper \{ fill: #([0-9a-f]{6})/)?.1)
      let colours = part.matches(of: /\n *\.(?!paper)[a-z]+ \{ fill: #([0-9a-f]{6})/).map(\.1)
      #expect(colours.count >= 11)
      for colour in colours { #expect(contrast(colour, paper) >= 4.5, "\(colour) on \(paper)") }
    }
    #expect(parts.count == 2)
  }

  private func contrast(_ one: Substring, _ other: Substring) -> Double {
    let (light, dark) = (max(luminance(one), luminance(other)), min(luminance(one), luminance(other)))
    return (light + 0.05) / (dark + 0.05)
  }

  private func luminance(_ colour: Substring) -> Double {
    let number = Int(colour, radix: 16) ?? 0
    return 0.2126 * linear(number >> 16) + 0.7152 * linear(number >> 8 & 255) + 0.0722 * linear(number & 255)
  }

  private func linear(_ part: Int) -> Double {
    let share = Double(part) / 255
    return share <= 0.04045 ? share / 12.92 : pow((share + 0.055) / 1.055, 2.4)
  }
}

/// A document that is not well-formed ends in an error of the parser.
enum XMLDocumentCheck {
  /// The names of all elements, in their order.
  static func names(in text: String) throws -> [String] {
    var names: [String] = []
    var open: [String] = []
    for tag in text.matches(of: /<(\/?)([a-z]+)((?: [a-zA-Z:-]+="[^"<&]*(?:&[a-z]+;[^"<&]*)*")*)(\/?)>/) {
      if tag.1 == "/" {
        try #require(open.popLast() == String(tag.2))
      } else {
        names.append(String(tag.2))
        if tag.4.isEmpty { open.append(String(tag.2)) }
      }
    }
    try #require(open.isEmpty)
    let rest = text.replacing(/<\/?[a-z]+(?: [a-zA-Z:-]+="[^"<&]*(?:&[a-z]+;[^"<&]*)*")*\/?>/, with: "")
    try #require(!rest.contains("<") && rest.matches(of: /&(?!amp;|lt;|gt;|quot;)/).isEmpty)
    return names
  }
}
