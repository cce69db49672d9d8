import Results

/// A piece of a trace that is told in part: a line, or how much is left out in its place.
enum TracePart: Equatable {
  /// A position in the trace.
  case line(Int)
  /// The lines before it came this many times more.
  case again(Int)
  case leftOut(Int)

  /// How often a round of lines is told before the rest of its repetitions is only counted.
  private static let roundsTold = 3
  /// More lines than a delivery with its retries has.
  private static let longestRound = 24

  /// The trace in about `limit` lines, and the events that decide a race or a lock.
  static func shortened(_ events: [TraceEvent], to limit: Int) -> [TracePart] {
    let kept = TraceExcerpt.ofRowsAndLocks(in: events)
    let parts = withoutRepetitions(events, keeping: kept)
    guard parts.count > limit else { return parts }
    let (head, tail) = (parts.prefix(limit * 3 / 4), parts.suffix(limit / 4))
    var between: [TracePart] = []
    var omitted = 0
    for case .line(let position) in parts[head.endIndex..<tail.startIndex] {
      guard kept.contains(position) else {
        omitted += 1
        continue
      }
      between += (omitted > 0 ? [.leftOut(omitted)] : []) + [.line(position)]
      omitted = 0
    }
    if omitted > 0 || between.isEmpty { between.append(.leftOut(omitted)) }
    return head + between + tail
  }

  private static func withoutRepetitions(_ events: [TraceEvent], keeping kept: Set<Int>) -> [TracePart] {
    // Numbered, because each event is compared with dozens of others. An event that is kept repeats nothing.
    var numbers: [Likeness: Int] = [:]
    let keys = events.indices.map { position in
      if kept.contains(position) { return -1 - position }
      let likeness = Likeness(of: events[position])
      if let known = numbers[likeness] { return known }
      numbers[likeness] = position
      return position
    }
    var parts: [TracePart] = []
    var position = 0
    while position < keys.count {
      guard let (length, rounds) = repetition(in: keys, at: position) else {
        parts.append(.line(position))
        position += 1
        continue
      }
      parts += (position..<position + length * roundsTold).map { .line($0) }
      parts.append(.again(rounds - roundsTold))
      position += length * rounds
    }
    return parts
  }

  /// The shortest round that is told over and over from here on, and how often; nil where none comes often enough.
  private static func repetition(in keys: [Int], at start: Int) -> (length: Int, rounds: Int)? {
    for length in 1...longestRound where start + length * (roundsTold + 1) <= keys.count {
      var end = start + length
      while end < keys.count, keys[end] == keys[end - length] { end += 1 }
      let rounds = (end - start) / length
      if rounds > roundsTold { return (length, rounds) }
    }
    return nil
  }
}

/// What an event shares with its repetitions: all but its time, its trigger and the counts in it.
private struct Likeness: Hashable {
  let lane: TraceEvent.Lane
  let verb: TraceEvent.Verb
  let subject: TraceEvent.Subject?
  let detail: TraceEvent.Detail?

  init(of event: TraceEvent) {
    (lane, verb, subject) = (event.lane, event.verb, event.subject)
    detail =
      switch event.detail {
      case .number: nil
      case .repeated(_, let isKeyForgotten): .repeated(2, isKeyForgotten: isKeyForgotten)
      case .duration, .failure, .compensation, .state, .namedAnswer, .byServer, nil: event.detail
      }
  }
}
