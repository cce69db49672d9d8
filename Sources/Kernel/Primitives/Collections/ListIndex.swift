/// The key index of a long `IndexedList`.
///
/// Positions shift when an element is removed, so the index refers to each element by a stable number, its ticket.
struct ListIndex: Sendable {
  /// The stable ids (tickets) of the elements that share a key, ascending. A single id, the usual case, needs no heap.
  private struct Holders {
    var first: Int
    var rest = Deque<Int>()
  }

  /// Each element's stable number (ticket), by position. Ascending.
  private var tickets = Deque<Int>()
  private var columns: [LookupTable<UInt64, Holders>]

  init(columns: Int) { self.columns = Array(repeating: LookupTable(), count: columns) }

  mutating func append() { tickets.append((tickets.last ?? 0) + 1) }
  mutating func prepend() { tickets.insert((tickets.first ?? 0) - 1, at: 0) }

  /// Removes an element's stable id. Precondition: the element's keys were already removed from the index.
  mutating func remove(at position: Int) { tickets.remove(at: position) }

  /// Changes an element's key in one column.
  mutating func move(_ position: Int, in column: Int, from former: UInt64?, to key: UInt64?) {
    guard former != key else { return }
    let ticket = tickets[position]
    if let former { withdraw(ticket, from: former, in: column) }
    guard let key else { return }
    columns[column].update(key, default: Holders(first: ticket)) { holders in
      guard holders.first != ticket else { return }
      let later = max(ticket, holders.first)
      holders.first = min(ticket, holders.first)
      holders.rest.insertInOrder(later)
    }
  }

  private mutating func withdraw(_ ticket: Int, from key: UInt64, in column: Int) {
    let wasOnly = columns[column].update(key, default: Holders(first: .min)) { holders in
      if holders.first != ticket {
        let taken = holders.rest.remove(at: holders.rest.rank(of: ticket))
        precondition(taken == ticket, "a key was changed without `reindex`")
      } else if holders.rest.isEmpty {
        return true
      } else {
        holders.first = holders.rest.remove(at: 0)
      }
      return false
    }
    if wasOnly { columns[column].removeValue(forKey: key) }
  }

  func first(_ key: UInt64, in column: Int, from start: Int) -> Int? {
    guard let holders = columns[column][key] else { return nil }
    if holders.first >= tickets[start] { return position(of: holders.first) }
    let rank = holders.rest.rank(of: tickets[start])
    return rank < holders.rest.count ? position(of: holders.rest[rank]) : nil
  }

  func last(_ key: UInt64, in column: Int, before end: Int) -> Int? {
    guard let holders = columns[column][key], holders.first < tickets[end] else { return nil }
    let rank = holders.rest.rank(of: tickets[end])
    return position(of: rank == 0 ? holders.first : holders.rest[rank - 1])
  }

  func all(_ key: UInt64, in column: Int) -> [Int] {
    columns[column][key].map { [position(of: $0.first)] + $0.rest.map(position) } ?? []
  }

  func count(_ key: UInt64, in column: Int) -> Int { columns[column][key].map { $0.rest.count + 1 } ?? 0 }

  private func position(of ticket: Int) -> Int {
    // Shortcut: if no later element was removed, as in a queue, the ids from here to the end are consecutive.
    let guess = tickets.count - 1 - (tickets[tickets.count - 1] - ticket)
    return guess >= 0 && tickets[guess] == ticket ? guess : tickets.rank(of: ticket)
  }
}
