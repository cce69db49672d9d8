import Primitives

/// Everything about a drawing that does not depend on the zoom: which column each box is in, in which order the
/// columns are stacked, and which lines run between neighbouring columns.
///
/// Computed once from the topology; the same diagram gives the same arrangement.
public struct Arrangement: Sendable {
  public let diagram: Diagram
  let nets: [Net]
  let parts: [Part]
  /// The same with lower columns and longer links; nil if no column can be lowered.
  let balancedParts: [Part]?

  /// - Parameter previous: an older arrangement of nearly the same diagram. Boxes that it knows stay above and below
  ///   each other as they were, so that one more or less does not turn everything about.
  public init(_ diagram: Diagram, after previous: Arrangement? = nil) {
    self.diagram = diagram
    let turned = CycleBreaking(diagram).isTurned
    let nets = diagram.nets(turned: turned)
    let layering = Layering(boxCount: diagram.boxes.count, nets: nets)
    let rows = previous?.rows(of: diagram.boxes) ?? Array(repeating: nil, count: diagram.boxes.count)
    var boxesOfPart = Array(repeating: [Int](), count: layering.partCount)
    var netsOfPart = boxesOfPart
    for box in diagram.boxes.indices { boxesOfPart[layering.part[box]].append(box) }
    for net in nets.indices { netsOfPart[layering.part[nets[net].source]].append(net) }
    func arranged(_ layer: [Int]) -> [Part] {
      zip(boxesOfPart, netsOfPart).map { boxes, own in
        var part = Part(boxes: boxes, nets: own, of: nets, layer: layer, rows: rows)
        guard part.items.count > part.columns.count else { return part }
        part.columns = CrossingReduction(part).columns
        if own.count <= 100, own.contains(where: { nets[$0].step != nil }) {
          part.columns = StepOrder(part, nets: nets).columns
        }
        return part
      }
    }
    self.nets = nets
    parts = arranged(layering.layer)
    balancedParts = layering.balanced(nets: nets, heights: diagram.boxes.map { 2 + max(1, $0.steps.count) })
      .map(arranged)
  }

  func parts(for detail: Detail) -> [Part] { detail.savings.contains(.balanced) ? balancedParts ?? parts : parts }

  /// The rows that these boxes have in their columns here; nil for one that is new.
  private func rows(of boxes: [Diagram.Box]) -> [Int?] {
    // By name: identifiers are positions, and those shift when a node is added.
    struct Name: Hashable {
      var title: String
      var kind: Diagram.Box.Kind
    }
    var known: [Name: Int] = [:]
    for part in parts {
      for column in part.columns {
        for (row, item) in column.enumerated() {
          guard let box = part.items[item].box.map({ diagram.boxes[$0] }) else { continue }
          known[Name(title: box.title, kind: box.kind)] = row
        }
      }
    }
    return boxes.map { known[Name(title: $0.title, kind: $0.kind)] }
  }
}

/// A connected part of the diagram, in columns.
struct Part: Sendable {
  /// A box, or the place where a line passes through a column.
  struct Item: Sendable {
    /// Nil for a passing line.
    var box: Int?
    var column: Int
    /// The row of a box in an older arrangement. Of two that have one, the lower stays above.
    var formerRow: Int?
  }

  /// What a net does in the gap right of one column: from `left` to each of `right`. A loop has no `right`.
  struct Wire: Sendable {
    var net: Int
    var left: Int
    var right: [Int]
  }

  var items: [Item] = []
  /// By column, positions in `items` from top to bottom.
  var columns: [[Int]]
  /// By gap; gap `k` is right of column `k`, as many as columns.
  var gaps: [[Wire]]
  let isLarge: Bool

  /// A small part keeps near the order of the file and saves rows, to fit a screen. A large one fits none, and gives up
  /// both for fewer crossings.
  static func isLarge(boxes: Int) -> Bool { boxes > 64 }

  /// - Parameter layer: the column of each box of the diagram.
  /// - Parameter rows: of each box of the diagram in an older arrangement.
  init(boxes: [Int], nets: [Int], of all: [Net], layer: [Int], rows: [Int?]) {
    isLarge = Self.isLarge(boxes: boxes.count)
    let count = (boxes.map { layer[$0] }.max() ?? 0) + 1
    columns = Array(repeating: [], count: count)
    gaps = Array(repeating: [], count: count)
    var itemOfBox: [Int: Int] = [:]
    for box in boxes.sorted(by: { (rows[$0] ?? 0, $0) < (rows[$1] ?? 0, $1) }) {
      itemOfBox[box] = items.count
      columns[layer[box]].append(items.count)
      items.append(Item(box: box, column: layer[box], formerRow: rows[box]))
    }
    for net in nets {
      guard var left = itemOfBox[all[net].source] else { continue }
      var column = items[left].column
      if all[net].isLoop {
        gaps[column].append(Wire(net: net, left: left, right: []))
        continue
      }
      let targets = all[net].targets.compactMap { itemOfBox[$0] }
      let last = targets.map { items[$0].column }.max() ?? column
      while column < last {
        var right = targets.filter { items[$0].column == column + 1 }
        var passing = left
        if column + 1 < last {
          passing = items.count
          columns[column + 1].append(passing)
          right.append(passing)
          items.append(Item(box: nil, column: column + 1))
        }
        gaps[column].append(Wire(net: net, left: left, right: right))
        left = passing
        column += 1
      }
    }
  }
}
