import Primitives

/// Random numbers that depend only on what they are drawn for, and not on any earlier draw. So neither threads nor
/// the order of a file can change them.
struct Draws: Sendable {
  /// What is drawn. The raw values go into the numbers, so a new case belongs at the end.
  enum Topic: UInt64 {
    case world, entries, requests, fields, distance, odds, favourite, branch, responseTime, fault, length, count
  }

  private let key: UInt64

  init(seed: UInt64) { key = seed.fingerprint }

  /// Independent draws for one topic, and one of its subjects.
  subscript(topic: Topic, subject: UInt64 = 0) -> Draws {
    Draws(seed: (key ^ (topic.rawValue + 1).fingerprint).fingerprint &+ subject)
  }

  var number: UInt64 { key }

  func number(below bound: Int) -> Int { Int(key % UInt64(bound)) }

  func isTrue(percent: Int) -> Bool { number(below: 100) < percent }

  func one<Value>(of values: [Value]) -> Value { values[number(below: values.count)] }

  /// Precondition: some weight is positive.
  func position(weights: [Int]) -> Int {
    var rest = number(below: weights.reduce(0, +))
    return weights.prefix { weight in
      rest -= weight
      return rest >= 0
    }.count
  }

  /// Half of them lie just before or after a deadline. The others are as likely to have any order of magnitude.
  func duration(upTo longest: SimDuration, near deadlines: [SimDuration]) -> SimDuration {
    let near = deadlines.filter { $0 <= longest }
    var length: SimDuration
    if !near.isEmpty, isTrue(percent: 50) {
      length = self[.length, 1].one(of: near).permille(self[.length, 2].one(of: [900, 990, 1_010, 1_100]))
    } else {
      let bits = Int64.bitWidth - max(1, longest.microseconds / 1_000).leadingZeroBitCount
      let least = 1 << self[.length, 3].number(below: bits)
      length = .milliseconds(Int64(least + self[.length, 4].number(below: least)))
    }
    length = .round(from: length.permille(995), to: length.permille(1_005))
    return min(max(length, .milliseconds(1)), longest)
  }
}
