/// A model state encoded as the numbers of its interned parts: the severed links, the environment, the history, the
/// first free message cell, the state (slot) of each machine, then the cells that hold the messages in flight.
///
/// A cell holds a message in flight or links to the next free cell. Cells are allocated exactly as `Cluster` stores its
/// messages, so an encoded state lists its possible actions in the same order as a `Path`.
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

  /// Encodes a link to a free message cell, for the list of free cells.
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
