import Primitives
import ProgressGraph

/// Moves boxes between columns to minimise the total length of all links. Short links have fewer crossings.
///
/// This is the dual of a minimum-cost flow, solved by successive shortest paths. A box with more links out than in
/// pushes to the right, one with more in than out to the left, and a link of length 1 passes the force on. Boxes whose
/// push meets no resistance move. Most forces cancel nearby, so a search rarely sees more than a few boxes.
struct LinkShortening {
  /// The layout column of each box in the drawing.
  private(set) var layer: [Int]

  private let arcs: [(tail: Int, head: Int)]
  /// For each box, the indices of its incident arcs.
  private let incident: Arcs
  /// For each box, how hard its links pull it right: outgoing minus incoming links, less what other boxes offset.
  private var excess: [Int]
  /// For each arc, its flow in the minimum-cost flow problem; 0 unless the arc joins adjacent columns.
  private var flow: [Int]
  /// For each box, the number of the last breadth-first search that reached it, and the arc by which it did.
  private var visits: [(search: Int, arc: Int)]
  private var search = 0
  private var reached: [Int] = []

  /// Shortens the links. `layer` is each box's initial column, in which every arc must point to the right.
  init(_ layer: [Int], arcs: [(tail: Int, head: Int)]) {
    (self.layer, self.arcs) = (layer, arcs)
    incident = Arcs(
      vertices: layer.count, arcs.indices.map { (arcs[$0].tail, $0) } + arcs.indices.map { (arcs[$0].head, $0) })
    excess = Array(repeating: 0, count: layer.count)
    flow = Array(repeating: 0, count: arcs.count)
    visits = Array(repeating: (0, 0), count: layer.count)
    for arc in arcs {
      excess[arc.tail] += 1
      excess[arc.head] -= 1
    }
    // Process boxes from right to left, so that those that could block a box's move to the right are already settled.
    for box in layer.indices.sorted(by: { (layer[$0], $0) > (layer[$1], $1) }) {
      while excess[box] > 0 { push(from: box) }
    }
  }

  /// Looks for boxes whose negative `excess` offsets that of `source`. If they fall short, moves all visited boxes.
  private mutating func push(from source: Int) {
    search += 1
    visits[source].search = search
    reached.removeAll(keepingCapacity: true)
    reached.append(source)
    var next = 0
    while next < reached.count {
      let box = reached[next]
      next += 1
      for arc in incident[box] {
        let other = end(of: arc, opposite: box)
        guard visits[other].search != search, arcs[arc].tail == box ? slack(of: arc) == 0 : flow[arc] > 0
        else { continue }
        visits[other] = (search, arc)
        reached.append(other)
        if excess[other] < 0 { cancel(source, against: other) }
        if excess[source] == 0 || excess[other] < 0 { return }
      }
    }
    moveReached()
  }

  /// Offsets the `excess` of `source` against that of `sink`, as far as the path that the last search found allows.
  private mutating func cancel(_ source: Int, against sink: Int) {
    var force = min(excess[source], -excess[sink])
    var box = sink
    while box != source {
      let arc = visits[box].arc
      if arcs[arc].tail == box { force = min(force, flow[arc]) }
      box = end(of: arc, opposite: box)
    }
    box = sink
    while box != source {
      let arc = visits[box].arc
      flow[arc] += arcs[arc].head == box ? force : -force
      box = end(of: arc, opposite: box)
    }
    excess[source] -= force
    excess[sink] += force
  }

  /// Moves the boxes that the last search visited right until an outgoing link has length 1. Such a link always exists.
  private mutating func moveReached() {
    var room = Int.max
    for box in reached {
      for arc in incident[box] where visits[arcs[arc].head].search != search { room = min(room, slack(of: arc)) }
    }
    for box in reached { layer[box] += room }
  }

  private func slack(of arc: Int) -> Int { layer[arcs[arc].head] - layer[arcs[arc].tail] - 1 }

  private func end(of arc: Int, opposite box: Int) -> Int { arcs[arc].tail == box ? arcs[arc].head : arcs[arc].tail }
}
