/// An element of an `IndexedList`.
public protocol Indexed {
  /// The columns by which elements are looked up, numbered from 0.
  associatedtype Column: CaseIterable, RawRepresentable<Int>

  /// The element's key in a column, which need not be unique. Nil leaves the element out of that column's lookups.
  func key(_ column: Column) -> UInt64?
}

/// A list with lookup by key: a linear scan while it is short, an index once it is long.
///
/// The lookup index does not affect equality or the fingerprint, which are those of an array of the elements.
public struct IndexedList<Element: Indexed> {
  private var elements = Deque<Element>()
  private var index: Boxed<ListIndex>?

  private static var longestScan: Int { 32 }

  public init() {}

  // MARK: Changing

  public mutating func append(_ element: consuming Element) {
    elements.append(consume element)
    if index != nil || count > Self.longestScan { extendIndex() }
  }

  public mutating func prepend(_ element: Element) {
    elements.insert(element, at: 0)
    guard index != nil else { return }
    index?.wrappedValue.prepend()
    enter(0)
  }

  @discardableResult
  public mutating func remove(at position: Int) -> Element {
    if index != nil { dropFromIndex(position) }
    return elements.remove(at: position)
  }

  /// Updates the index after a change of an element's key in one column.
  @inline(__always)
  public mutating func reindex(_ position: Int, in column: Element.Column, formerKey: UInt64?) {
    guard index != nil, case let key = elements[position].key(column), key != formerKey else { return }
    index?.wrappedValue.move(position, in: column.rawValue, from: formerKey, to: key)
  }

  private mutating func extendIndex() {
    let known = index == nil ? 0 : count - 1
    if index == nil { index = Boxed(wrappedValue: ListIndex(columns: Element.Column.allCases.count)) }
    for position in known..<count {
      index?.wrappedValue.append()
      enter(position)
    }
  }

  private mutating func enter(_ position: Int) {
    for column in Element.Column.allCases {
      let key = elements[position].key(column)
      index?.wrappedValue.move(position, in: column.rawValue, from: nil, to: key)
    }
  }

  private mutating func dropFromIndex(_ position: Int) {
    if count <= Self.longestScan / 4 { index = nil }
    for column in Element.Column.allCases {
      let key = elements[position].key(column)
      index?.wrappedValue.move(position, in: column.rawValue, from: key, to: nil)
    }
    index?.wrappedValue.remove(at: position)
  }

  // MARK: Finding

  /// The position of the first element at or after `start` that has this key in this column.
  @inline(__always)
  public func firstIndex(_ column: Element.Column, _ key: UInt64, from start: Int = 0) -> Int? {
    guard start < count else { return nil }
    guard index == nil else { return lookUp(key, in: column.rawValue, from: start) }
    for position in start..<count where elements[position].key(column) == key { return position }
    return nil
  }

  @inline(never)
  private func lookUp(_ key: UInt64, in column: Int, from start: Int) -> Int? {
    index?.wrappedValue.first(key, in: column, from: start)
  }

  @inline(__always)
  public func firstIndex(_ column: Element.Column, _ key: UInt64, where fits: (Element) -> Bool) -> Int? {
    var start = 0
    while let position = firstIndex(column, key, from: start) {
      if fits(elements[position]) { return position }
      start = position + 1
    }
    return nil
  }

  /// The position of the last element before `end` that has this key in this column.
  public func lastIndex(_ column: Element.Column, _ key: UInt64, before end: Int) -> Int? {
    if let index { return index.wrappedValue.last(key, in: column.rawValue, before: end) }
    return (0..<end).last { elements[$0].key(column) == key }
  }

  /// The positions of all elements that have this key in this column, in order.
  public func positions(_ column: Element.Column, _ key: UInt64) -> [Int] {
    index?.wrappedValue.all(key, in: column.rawValue) ?? indices.filter { elements[$0].key(column) == key }
  }

  public func count(_ column: Element.Column, _ key: UInt64) -> Int {
    index?.wrappedValue.count(key, in: column.rawValue) ?? indices.count { elements[$0].key(column) == key }
  }
}

extension IndexedList: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { elements.count }
  public var count: Int { elements.count }
  public var isEmpty: Bool { elements.isEmpty }

  /// Accesses an element in place. Precondition: a change of a key is followed by `reindex`.
  public subscript(position: Int) -> Element {
    @inline(__always) _read { yield elements[position] }
    @inline(__always) _modify { yield &elements[position] }
  }
}

extension IndexedList: ExpressibleByArrayLiteral {
  public init(arrayLiteral elements: Element...) {
    for element in elements { append(element) }
  }
}

extension IndexedList: Sendable where Element: Sendable {}

extension IndexedList: Equatable where Element: Equatable {
  public static func == (left: IndexedList, right: IndexedList) -> Bool { left.elements == right.elements }
}

extension IndexedList: Fingerprintable where Element: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(count)
    for position in indices { elements[position].feed(into: &fingerprinter) }
  }
}
