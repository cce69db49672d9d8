import Primitives
import Testing

/// Changes each collection at random beside the standard library's, long enough to grow and to shrink again. A copy
/// that is taken on the way has to stay as it was.
@Suite struct CollectionTests {
  private struct Dice {
    var generator = SeededGenerator(seed: 1)
    mutating func roll(_ sides: Int) -> Int { Int(generator.next(below: UInt64(sides))) }
    mutating func grows(in round: Int) -> Bool { roll(10) < (round / 250 % 2 == 0 ? 8 : 1) }
  }

  @Test func `a sort is stable, and agrees with the standard one of a slice`() {
    var dice = Dice()
    for count in 0..<150 {
      let pairs = (0..<count).map { [dice.roll(1 + count % 9), $0] }
      var (slice, array) = (pairs[...], pairs)
      slice.sort { $0[0] < $1[0] }
      array.sort { $0[0] < $1[0] }
      #expect(array == Array(slice) && pairs.sorted { $0.lexicographicallyPrecedes($1) } == array)
      #expect(pairs.map { $0[0] }.sorted() == slice.map { $0[0] })
    }
  }

  @Test func `a deque is an array`() {
    var dice = Dice()
    var (deque, array) = (Deque<[Int]>(), [[Int]]())
    for round in 0..<1_500 {
      let copy = dice.roll(20) == 0 ? (deque, array) : nil
      let position = [0, array.count, dice.roll(array.count + 1)][dice.roll(3)]
      if dice.grows(in: round) || array.isEmpty {
        if position == array.count { deque.append([round]) } else { deque.insert([round], at: position) }
        array.insert([round], at: position)
      } else if dice.roll(8) == 0 {
        deque[position / 2].append(round)
        array[position / 2].append(round)
      } else if dice.roll(3) == 0 {
        #expect(deque.removeFirst() == array.removeFirst())
      } else {
        let position = min(position, array.count - 1)
        #expect(deque.remove(at: position) == array.remove(at: position))
      }
      #expect(Array(deque) == array)
      if let copy { #expect(Array(copy.0) == copy.1 && copy.0 != deque) }
    }
  }

  @Test(arguments: [7, 160]) func `a look-up table is a dictionary`(keys: Int) {
    var dice = Dice()
    var (table, dictionary) = (LookupTable<UInt64, Int>(), [UInt64: Int]())
    for round in 0..<5_000 {
      let (key, other) = (UInt64(dice.roll(keys)), UInt64(dice.roll(keys)))
      if dice.grows(in: round) {
        #expect(table.updateValue(round, forKey: key) == dictionary.updateValue(round, forKey: key))
      } else {
        #expect(table.removeValue(forKey: key) == dictionary.removeValue(forKey: key))
      }
      #expect(table[other] == dictionary[other] && table.count == dictionary.count)
    }
  }

  @Test func `removing from a look-up table leaves its copy alone`() {
    var table = LookupTable<UInt64, Int>()
    for key in 0..<40 { table[UInt64(key)] = key }
    for removed in 0..<40 {
      let copy = table
      table.removeValue(forKey: UInt64(removed))
      #expect((removed..<40).allSatisfy { copy[UInt64($0)] == $0 } && copy.count == table.count + 1)
    }
  }

  @Test func `a serial table is a dictionary, also for keys outside its window`() {
    var dice = Dice()
    var (table, dictionary) = (SerialTable<Int>(), [UInt64: Int]())
    for round in 0..<2_000 {
      var key = UInt64(round / 4 + dice.roll(60)) &- 30
      if dice.grows(in: round) {
        table.set(round, forKey: key)
        dictionary[key] = round
      } else {
        if dice.roll(4) > 0 { key = dictionary.min { $0.value < $1.value }?.key ?? key }
        #expect(table.removeValue(forKey: key) == dictionary.removeValue(forKey: key))
      }
      #expect(table.keys == dictionary.keys.sorted() && table[key &+ 1] == dictionary[key &+ 1])
    }
  }

  private struct Item: Indexed, Fingerprintable {
    enum Column: Int, CaseIterable { case number, kind }

    let number: UInt64
    func key(_ column: Column) -> UInt64? { column == .number ? number : number < 10 ? nil : number % 3 }
    func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(number) }
  }

  @Test func `an indexed list finds what a scan finds, and has the fingerprint of an array`() {
    var dice = Dice()
    var (list, array): (IndexedList, _) = ([Item(number: 0)], [Item(number: 0)])
    for round in 0..<1_500 {
      let (item, position) = (Item(number: UInt64(dice.roll(60))), dice.roll(array.count))
      if round % 4 == 0 {
        list[position] = item
        for column in Item.Column.allCases {
          list.reindex(position, in: column, formerKey: array[position].key(column))
        }
        array[position] = item
      } else if dice.grows(in: round) || array.count == 1 {
        if round % 4 == 1 { list.prepend(item) } else { list.append(item) }
        array.insert(item, at: round % 4 == 1 ? 0 : array.count)
      } else {
        #expect(list.remove(at: position).number == array.remove(at: position).number)
      }
      let (column, pivot) = (Item.Column.allCases[dice.roll(2)], dice.roll(array.count))
      let key = item.key(column) ?? 0
      let found = array.indices.filter { array[$0].key(column) == key }
      #expect(list.positions(column, key) == found && list.count(column, key) == found.count)
      #expect(list.lastIndex(column, key, before: pivot) == found.last { $0 < pivot })
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(array)
      #expect(list.fingerprint == fingerprinter.value)
    }
  }
}
