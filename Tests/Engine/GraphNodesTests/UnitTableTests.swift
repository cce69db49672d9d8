import MachineContract
import Primitives
import Testing

@testable import GraphNodes

@Suite struct UnitTableTests {
  private static func arrival(_ identity: UInt64) -> Arrival {
    Arrival(work: WorkUnit(node: NodeID(0), handler: HandlerID(0), root: 1, path: 0, trigger: 0), identity: identity)
  }

  @Test func `a unit table finds what a scan of an array finds, as it grows and empties`() throws {
    var generator = SeededGenerator(seed: 1)
    var table = UnitTable()
    var array: [Unit] = []
    for round: UInt32 in 0..<1_200 {
      let (key, move) = (generator.next(below: 12) * 8, generator.next(below: 10))
      if array.isEmpty || move < (round / 200 % 2 == 0 ? 6 : 1) {
        array.append(Unit(serial: round, trigger: Self.arrival(key)))
        table.insert(array[array.count - 1])
      } else {
        let position = Int(generator.next(below: UInt64(array.count)))
        let found = table.handle(of: array[position].serial)
        let unit = try #require(found)
        if move == 9 {
          table.restart(unit, for: Self.arrival(key))
          array[position] = Unit(serial: array[position].serial, trigger: Self.arrival(key))
        } else if move >= 7 {
          table.setAwaited(key, at: unit)
          array[position].attempts.awaited = key
        } else {
          table.remove(unit)
          array.remove(at: position)
        }
      }
      if round % 7 == 0 { table = UnitTable(copying: table) }
      var awaiting: [Unit] = []
      table.visit(awaiting: key + 8) { awaiting.append(table[$0]) }
      let (all, run) = (table.all, table.handles(ofRun: key).map { table[$0] })
      #expect(all == array && run == array.filter { $0.identity == key })
      #expect(awaiting == array.filter { $0.attempts.awaited == key + 8 })
    }
  }
}
