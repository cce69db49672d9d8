import Primitives
import Testing

/// Method: random operations on a container and on an array.
@Suite struct TableTests {
  private final class Tracked {
    let number: Int
    let onRelease: () -> Void

    init(_ number: Int, onRelease: @escaping () -> Void) {
      self.number = number
      self.onRelease = onRelease
    }

    deinit { onRelease() }
  }

  @Test(arguments: 1...5 as ClosedRange<UInt64>)
  func `a table keeps its order, and releases each element once`(seed: UInt64) {
    var chance = SeededGenerator(seed: seed)
    var alive = 0
    do {
      var table = Table<Tracked>()
      var expected: [Int] = []
      for number in 0..<1_000 {
        let roll = chance.next(below: 200)
        if roll == 0 {
          table.removeAll()
          expected = []
        } else if roll < 55, !expected.isEmpty {
          let first = table.removeFirst().number
          #expect(first == expected.removeFirst())
        } else if roll < 100, !expected.isEmpty {
          let position = Int(chance.next(below: UInt64(expected.count)))
          let removed = table.remove(at: position).number
          #expect(removed == expected.remove(at: position))
        } else if roll < 105 {
          table = Table(copying: table, spare: Int(roll) - 100)
        } else if roll < 110 {
          table.shrink()
        } else if roll < 150 {
          alive += 1
          let position = Int(chance.next(below: UInt64(expected.count + 1)))
          table.insert(Tracked(number) { alive -= 1 }, at: position)
          expected.insert(number, at: position)
        } else {
          alive += 1
          let position = table.append(Tracked(number) { alive -= 1 })
          #expect(position == expected.count)
          expected.append(number)
        }
        let numbers = table.indices.map { table[$0].number }
        #expect(numbers == expected && alive == expected.count)
      }
    }
    #expect(alive == 0)
  }

  @Test func `a small list is a value, and equals any list of its elements`() {
    var chance = SeededGenerator(seed: 1)
    var (list, expected) = (SmallList<Int>(), [Int]())
    for number in 0..<1_000 {
      let (copy, copied) = (list, expected)
      if case let position = Int(chance.next(below: 5)), position < expected.count {
        list.remove(at: position)
        expected.remove(at: position)
      } else if chance.next(below: 4) == 0 {
        list.removeFirst { $0 % 3 == 0 }
        if let position = expected.firstIndex(where: { $0 % 3 == 0 }) { expected.remove(at: position) }
      } else {
        list.append(number)
        expected.append(number)
      }
      #expect(Array(list) == expected && Array(copy) == copied && list.isEmpty == expected.isEmpty)
      #expect(list == expected.reduce(into: SmallList()) { $0.append($1) })
    }
  }

  @Test func `lookup tables are equal whatever their history`() {
    var (left, right) = (LookupTable<UInt64, Int>(), LookupTable<UInt64, Int>())
    for key in 0..<40 as Range<UInt64> {
      left[key] = 1
      right[40 - key] = 1
    }
    #expect(left != right && left.keys == Array(0..<40))
    right.reserveCapacity(500)
    right[40] = nil
    right.updateExisting(40) { $0 = 2 }
    let values = [1, 2].map { right.value(for: 0, default: $0) }
    #expect(left == right && values == [1, 1])
    right.updateExisting(7) { $0 = 2 }
    #expect(left != right)
  }
}
