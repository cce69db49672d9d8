/// A window on a stream of bytes, with the place in the file and the first problem.
///
/// After a problem the input looks as if it had ended. Every loop of the readers then stops by itself, and their hot
/// paths need no checks for errors.
final class SpanInput {
  struct Place {
    var offset: Int
    var line: Int
    var lineStart: Int
  }

  private(set) var buffer = UnsafeMutablePointer<UInt8>.allocate(capacity: 1 << 17)
  /// The bytes from `index` to `count` are not read yet.
  var index = 0
  private(set) var count = 0
  var line = 1
  /// The offset in the file at which the line starts.
  var lineStart = 0
  /// The offset from which bytes stay in the window, so that they can be read again.
  var pin: Int?
  var wholeRecords = 0
  private(set) var problem: SpanProblem?
  private(set) var isSound = true
  /// The first run of zero bytes that was skipped.
  private(set) var hole: SpanProblem?
  /// For JSON: true between an opening bracket and its first member.
  var isAtFirstMember = false
  /// For JSON: holds a text that has escapes or does not lie in the window as a whole.
  let scratch = UnsafeMutablePointer<UInt8>.allocate(capacity: SpanReader.textLimit)
  var scratchCount = 0
  private var capacity = 1 << 17
  /// The offset of the window in the file.
  private var base = 0
  private var hasEnded = false
  private let fill: (UnsafeMutableRawBufferPointer) -> Int

  init(fill: @escaping (UnsafeMutableRawBufferPointer) -> Int) { self.fill = fill }

  deinit {
    buffer.deallocate()
    scratch.deallocate()
  }

  var offset: Int { base &+ index }
  var place: Place { Place(offset: offset, line: line, lineStart: lineStart) }
  var available: SpanText { SpanText(buffer + index, count: count - index) }

  /// Makes `length` unread bytes available, unless the input ends first. Texts in the window may move.
  func ensure(_ length: Int) -> Bool { count &- index >= length || refill(length) }

  /// Skips the zero bytes that a log rotation or a crash leaves in the place of records, but for the last `kept`.
  @inline(never)
  func skipHole(keeping kept: Int = 0) {
    let message = "zero bytes stand where records were; the other spans were read"
    hole = hole ?? SpanProblem(line: line, column: offset - lineStart + 1, message: message)
    while ensure(kept + 1), buffer[index + kept] == 0 { index += 1 }
  }

  /// Skips four or more zero bytes. The length before a protobuf message begins with up to three zeros of its own.
  func skipHoleBeforeRecord() {
    guard ensure(4), available.prefix(4).bigEndian == 0 else { return }
    skipHole(keeping: 3)
    _ = ensure(SpanEncoding.headLength)
    let head = available.prefix(SpanEncoding.headLength)
    let start = (0..<3).first { head.suffix(from: $0 + 4).hasPrefix("\n") && head.suffix(from: 3).isBinary }
    index += start ?? min(3, head.count)
  }

  /// Goes to a place after the pin.
  func move(to place: Place) {
    guard isSound else { return }
    guard place.offset >= base else { return failForDistance() }
    (index, line, lineStart, isAtFirstMember) = (place.offset - base, place.line, place.lineStart, false)
  }

  @inline(never)
  func fail(_ message: String, at other: Place? = nil) {
    guard isSound else { return }
    let place = other ?? place
    problem = SpanProblem(line: place.line, column: place.offset - place.lineStart + 1, message: message)
    (isSound, hasEnded, index) = (false, true, count)
  }

  @inline(never)
  func failAsCut(at place: Place? = nil) {
    guard isSound else { return }
    fail("the file is cut off: it ends inside its first record", at: place)
    problem?.isCut = true
  }

  @inline(never)
  func failForDistance() {
    fail("more than 32 MiB of spans come before their resource, scope or processes; export smaller batches")
  }

  @inline(never)
  private func refill(_ length: Int) -> Bool {
    while count - index < length, !hasEnded {
      if count == capacity { makeRoom() }
      let added = fill(UnsafeMutableRawBufferPointer(start: buffer + count, count: min(capacity - count, 1 << 17)))
      if added > 0 { count += added } else { hasEnded = true }
    }
    return count - index >= length
  }

  private func makeRoom() {
    // Readers stop at the limit between two values. This bounds the window where one value is huge.
    let most = SpanReader.bufferLimit + SpanReader.bufferLimit / 4
    if let pin, offset - pin > most - (1 << 20) { self.pin = nil }
    let first = pin.map { $0 - base } ?? index
    let (old, kept) = (buffer, count - first)
    if kept > capacity / 2, capacity < most {
      capacity = capacity < 4 << 20 ? capacity * 2 : most
      buffer = .allocate(capacity: capacity)
    }
    buffer.update(from: old + first, count: kept)
    if old != buffer { old.deallocate() }
    (base, index, count) = (base + first, index - first, kept)
  }
}
