/// The attributes of a span or of a resource, with the memory for their text. Names are kept only as hashes.
final class Attributes {
  struct Entry {
    var key: UInt64
    var value: SpanText
  }

  /// In bytes. The memory is reserved at once, so that text never moves; pages that are not written cost nothing.
  static var capacity: Int { 16 << 20 }

  private(set) var entries: [Entry] = []
  /// True once something did not fit.
  private(set) var isOverfull = false
  private let memory = UnsafeMutablePointer<UInt8>.allocate(capacity: capacity)
  private(set) var used = 0
  /// The bytes of the entries and their values, which need not lie in `memory`.
  private(set) var size = 0
  /// Changes with the entries.
  private(set) var version = 0
  /// A bit for each convention that has a value in `best`.
  private var present: UInt64 = 0
  private let best = UnsafeMutablePointer<(rank: UInt8, value: SpanText)>.allocate(capacity: UInt64.bitWidth)

  deinit {
    memory.deallocate()
    best.deallocate()
  }

  @inline(never)
  func removeAll() {
    entries.removeAll(keepingCapacity: true)
    (used, present, size, version) = (0, 0, 0, version + 1)
  }

  /// Copies text, which then lasts until `removeAll`.
  @inline(never)
  func keep(_ text: SpanText) -> SpanText {
    let (place, count) = (memory + used, min(text.count, SpanReader.textLimit))
    guard let start = text.bytes.baseAddress, reserve(count) else { return .empty }
    place.update(from: start, count: count)
    return SpanText(place, count: count)
  }

  func keep(decimal value: Int64) -> SpanText {
    guard reserve(20) else { return .empty }
    var (rest, start) = (value.magnitude, used)
    repeat {
      start -= 1
      memory[start] = 48 + UInt8(rest % 10)
      rest /= 10
    } while rest > 0
    if value < 0 {
      start -= 1
      memory[start] = UInt8(ascii: "-")
    }
    return SpanText(memory + start, count: used - start)
  }

  /// Adds a value without copying it. An empty value counts as absent.
  @inline(never)
  func add(_ key: UInt64, _ value: SpanText) {
    guard !value.isEmpty, reserve(MemoryLayout<Entry>.size) else { return }
    entries.append(Entry(key: key, value: value))
    (size, version) = (size + MemoryLayout<Entry>.size + value.count, version + 1)
    guard let spelling = Convention.spelling(of: key) else { return }
    let index = Int(spelling.convention.rawValue)
    guard present & (1 &<< UInt64(index)) == 0 || spelling.rank < best[index].rank else { return }
    present |= 1 &<< UInt64(index)
    best[index] = (spelling.rank, value)
  }

  /// True for the attribute of which every element counts. Of any other list only the first does.
  static func isList(_ key: UInt64) -> Bool { Convention.spelling(of: key)?.convention == .tables }

  /// Adds a short element to a list that is the last text kept, after a comma.
  @inline(never)
  func append(_ element: SpanText, to list: inout SpanText) {
    guard list.bytes.baseAddress?.advanced(by: list.count) == UnsafePointer(memory + used), list.count < 4_096,
      element.count <= 256
    else { return }
    list = SpanText(
      list.bytes.baseAddress, count: list.count + keep(SpanText(literal: ",")).count + keep(element).count)
  }

  @inline(never)
  func add(named name: StaticString, copying value: SpanText) { add(SpanText(literal: name).hash, keep(value)) }

  subscript(convention: Convention) -> SpanText? {
    present & (1 &<< UInt64(convention.rawValue)) == 0 ? nil : best[Int(convention.rawValue)].value
  }

  /// The value of the first of these keys that has one.
  @inline(never)
  func value(of keys: [UInt64]) -> SpanText? {
    for key in keys {
      for entry in entries where entry.key == key { return entry.value }
    }
    return nil
  }

  private func reserve(_ count: Int) -> Bool {
    if used + count > Self.capacity { isOverfull = true } else { used += count }
    return !isOverfull
  }
}
