import Primitives

/// A set of identifiers as a bit mask: those of one word without an allocation.
///
/// Sets of steps are kept for every unit of every run of a search, and the steps of a handler lie side by side.
struct IdentifierSet<Element: Identifier>: Equatable, Sendable {
  /// The lowest word that holds any. `base` is its number.
  private var first: UInt64 = 0
  /// The words behind it, up to the last that holds any.
  private var rest: [UInt64] {
    get { overflow ?? [] }
    set { overflow = newValue }
  }
  /// Nil rather than empty, which needs no reference counting.
  private var overflow: [UInt64]?
  @Narrow private var base = 0

  init() {}

  init(_ elements: [Element]) { for element in elements { insert(element) } }

  @inline(__always)
  mutating func insert(_ element: Element) { insert(1 << UInt64(element.index % 64), in: element.index / 64) }

  mutating func formUnion(_ other: IdentifierSet) {
    insert(other.first, in: other.base)
    guard let words = other.overflow else { return }
    for (offset, bits) in words.enumerated() { insert(bits, in: other.base + 1 + offset) }
  }

  @inline(__always)
  private mutating func insert(_ bits: UInt64, in word: Int) {
    guard bits != 0 else { return }
    if first == 0 || word == base {
      (first, base) = (first | bits, word)
    } else {
      insertIntoAnotherWord(bits, word)
    }
  }

  @inline(never)
  private mutating func insertIntoAnotherWord(_ bits: UInt64, _ word: Int) {
    if word < base {
      rest = Array(repeating: 0, count: base - word - 1) + [first] + rest
      (first, base) = (bits, word)
    } else {
      var words = overflow.take() ?? []
      while words.count < word - base { words.append(0) }
      words[word - base - 1] |= bits
      overflow = words
    }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(first)
    fingerprinter.feed(base << 32 | rest.count)
    for bits in rest { fingerprinter.feed(bits) }
  }

  func contains(_ element: Element) -> Bool {
    let (word, bit) = (element.index / 64 - base, UInt64(element.index % 64))
    if word == 0 { return first >> bit & 1 == 1 }
    guard word > 0, let overflow, word <= overflow.count else { return false }
    return overflow[word - 1] >> bit & 1 == 1
  }

  func intersects(_ other: IdentifierSet) -> Bool {
    var union = self
    union.formUnion(other)
    return union.count < count + other.count
  }

  /// In ascending order.
  var elements: [Element] {
    var all: [Element] = []
    for word in 0...rest.count {
      var bits = word == 0 ? first : rest[word - 1]
      while bits != 0 {
        all.append(Element((base + word) * 64 + bits.trailingZeroBitCount))
        bits &= bits - 1
      }
    }
    return all
  }

  var count: Int { rest.reduce(first.nonzeroBitCount) { $0 + $1.nonzeroBitCount } }
  var isEmpty: Bool { first == 0 }
}
