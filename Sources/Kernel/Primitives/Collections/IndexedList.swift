/// An element of an `IndexedList`.
public protocol Indexed {
  /// The columns by which elements are looked up: at most five, numbered from 0.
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
    elements.append(element)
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

  /// Mutates an element and updates the lookup index. This is the only safe way to change an element's keys.
  @inline(__always)
  public mutating func update(at position: Int, _ change: (inout Element) -> Void) {
    guard index != nil else { return change(&elements[position]) }
    updateIndexed(at: position, change)
  }

  private mutating func updateIndexed(at position: Int, _ change: (inout Element) -> Void) {
    let former = InlineArray<5, UInt64?> { Element.Column(rawValue: $0).flatMap { elements[position].key($0) } }
    change(&elements[position])
    for column in Element.Column.allCases {
      let key = elements[position].key(column)
      if key == former[column.rawValue] { continue }
      index?.wrappedValue.move(position, in: column.rawValue, from: former[column.rawValue], to: key)
    }
  }

  private mutating func extendIndex() {
    precondition(Element.Column(rawValue: 5) == nil, "at most five columns")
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
  public func firstIndex(_ column: Element.Column, _ key: UInt64, from start: Int = 0) -> Int? {
    guard start < count else { return nil }
    if let index { return index.wrappedValue.first(key, in: column.rawValue, from: start) }
    return (start..<count).first { elements[$0].key(column) == key }
  }

  public func firstIndex(_ column: Element.Column, _ key: UInt64, where fits: (Element) -> Bool) -> Int? {
    var found = firstIndex(column, key)
    while let position = found, !fits(elements[position]) { found = firstIndex(column, key, from: position + 1) }
    return found
  }

  /// The position of the last element before `end` that has this key in this column.
  public func lastIndex(_ column: Element.Column, _ key: UInt64, before end: Int) -> Int? {
    if let index { return index.wrappedValue.last(key, in: column.rawValue, before: end) }
    return (0..<end).last { elements[$0].key(column) == key }
  }

  /// The positions of all elements that have this key in this column, in order.
  public func positions(_ column: Element.Column, _ key: UInt64) -> [Int] {
    var found: [Int] = []
    while let position = firstIndex(column, key, from: (found.last ?? -1) + 1) { found.append(position) }
    return found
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

  /// Accesses an element in place. Precondition: a mutation does not change the element's lookup keys.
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
