/// A model state encoded as part numbers: links, environment, history, the first free cell, one slot per machine, then
/// the network's cells.
///
/// A cell holds a message or links to the next free cell. The cells mirror the slab of `Cluster`, so a row's choices
/// have the same order and indices as those of a `Path`.
struct PartRow {
  let words: Row
  let machineCount: Int

  static var headerSize: Int { 4 }
  private static var freeBit: UInt32 { 1 << 31 }
  static var noCell: UInt32 { .max }

  var links: UInt32 { words[0] }
  var environment: UInt32 { words[1] }
  var history: UInt32 { words[2] }
  var slots: Row { Row(rebasing: words[Self.headerSize..<Self.headerSize &+ machineCount]) }
  var cells: Row { Row(rebasing: words[(Self.headerSize &+ machineCount)...]) }

  static func isPart(_ cell: UInt32) -> Bool { cell < freeBit }

  /// Encodes a free-list link to a cell.
  static func link(to cell: Int) -> UInt32 { UInt32(cell) | freeBit }

  /// Appends the encoding of the state that a move leads to.
  func apply(_ move: LookUpSpace.Move, _ step: Step, into successor: inout [UInt32]) {
    let start = successor.count
    let firstCell = start + Self.headerSize + machineCount
    successor.append(contentsOf: words)
    for change in step.changes { successor[start + Self.headerSize + change.machine] = change.slot }
    var free = words[3]
    if step.takesMessage { (successor[firstCell + Int(move.cell)], free) = (free, Self.link(to: Int(move.cell))) }
    for message in step.sent {
      guard free != Self.noCell else {
        successor.append(message)
        continue
      }
      let cell = firstCell + Int(free & ~Self.freeBit)
      (free, successor[cell]) = (successor[cell], message)
    }
    (successor[start], successor[start + 1]) = (step.links, move.environment)
    (successor[start + 2], successor[start + 3]) = (move.history, free)
  }
}
