import ProgressGraph

/// Moves boxes between columns to minimise the total length of all links. Short links have fewer crossings.
///
/// This is the dual of a minimum-cost flow, solved by successive shortest paths. A box with more links out than in
/// pushes to the right, one with more in than out to the left, and a link of length 1 passes the force on. Boxes whose
/// push meets no resistance move. Most forces cancel nearby, so a search rarely sees more than a few boxes.
struct LinkShortening {
  /// The column of each box.
  private(set) var layer: [Int]

  private let arcs: [(tail: Int, head: Int)]
  /// For each box, the indices of its incident arcs.
  private let incident: Arcs
  /// By box: the push to the right that nothing resists yet.
  private var excess: [Int]
  /// By arc: the force that it passes on; 0 unless its length is 1.
  private var flow: [Int]
  /// By box: the search that last reached it, and along which arc.
  private var visits: [(search: Int, arc: Int)]
  private var search = 0
  private var reached: [Int] = []

  /// - Parameter layer: by box, with the head of every arc right of its tail.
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
    // Go from right to left, so that the boxes that a box pushes against have already settled.
    for box in layer.indices.sorted(by: { (layer[$0], $0) > (layer[$1], $1) }) {
      while excess[box] > 0 { push(from: box) }
    }
  }

  /// Searches breadth first for boxes that push back. If they do not absorb the force, moves all reached boxes.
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

  /// Passes on as much force as the path of the search allows.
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

  /// Moves the reached boxes right until a link stops them. One must, since more links leave them than enter.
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
