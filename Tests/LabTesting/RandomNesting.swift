import Primitives

/// A design drawn by seed whose node `shop` nests every kind of block in every other, with the effect `mail` in many.
public struct RandomNesting {
  /// Steps, with the most mails that one attempt can send in them for each way out. Nil if there is no such way.
  private struct Piece {
    var text: String
    var continuing: Int? = 0
    var stopping: Int?
    var failing: Int?

    var most: Int { larger(continuing, larger(stopping, failing)) ?? 0 }
  }

  private static let read = "{read: seen, row: id}"

  public private(set) var text = ""
  /// The most mails that one attempt can send. It is counted without the product's model of nesting.
  public private(set) var mostMails = 0
  private var generator: SeededGenerator
  private var keys = 0
  private let hasBlocks: Bool

  /// - Parameters:
  ///   - isRetried: makes the client time out, so that `shop` gets each request twice.
  ///   - hasBlocks: adds `do` steps and named answers.
  public init(seed: UInt64, isRetried: Bool, hasBlocks: Bool = false) {
    self.hasBlocks = hasBlocks
    generator = SeededGenerator(seed: seed).fork(label: "nesting")
    var body = block(depth: 3, effect: "mail")
    while body.most == 0 { body = block(depth: 3, effect: "mail") }
    mostMails = body.most
    let paid = hasBlocks ? "[{choose: {full: [], part: [{reply: partly}]}}]" : "[]"
    text = """
      nodes:
        web: {kind: client, do: [{call: shop, \(isRetried ? "timeout: 5ms, retry: 1" : "timeout: 1h")}]}
        shop: {latency: 10ms, do: [\(body.text)]}
        pay: {do: [{choose: {paid: \(paid), declined: [{fail: Declined}], expired: [{fail: Expired}]}}]}
      expect: {at_most_once: [mail]}

      """
  }

  private mutating func list(depth: Int, effect: String) -> Piece {
    var whole = Piece(text: "")
    var texts: [String] = []
    let count = one(in: 2) ? 1 : 2
    while texts.count < count, let before = whole.continuing {
      let next = !texts.isEmpty && one(in: 2) ? exit() : step(depth: depth, effect: effect)
      texts.append(next.text)
      whole.continuing = next.continuing.map { before + $0 }
      whole.stopping = larger(whole.stopping, next.stopping.map { before + $0 })
      whole.failing = larger(whole.failing, next.failing.map { before + $0 })
    }
    whole.text = "[\(texts.joined(separator: ", "))]"
    return whole
  }

  private mutating func exit() -> Piece {
    one(in: 2)
      ? Piece(text: "{stop: done}", continuing: nil, stopping: 0)
      : Piece(text: "{fail: Refused}", continuing: nil, failing: 0)
  }

  private mutating func step(depth: Int, effect: String) -> Piece {
    if depth > 0, one(in: 2) { return block(depth: depth, effect: effect) }
    // A key of its own keeps the step itself from repeating, which would hide a repeat by another step.
    keys += 1
    return Piece(
      text: "{effect: \(effect)\(one(in: 3) ? "" : ", key: k\(keys)")}", continuing: effect == "mail" ? 1 : 0)
  }

  private mutating func block(depth: Int, effect: String) -> Piece {
    let first = list(depth: depth - 1, effect: effect)
    let second = list(depth: depth - 1, effect: effect)
    let skipped = Piece(text: "")
    if hasBlocks, one(in: 2) { return blockOrAnswer(first, second, isInUndo: effect == "refund") }
    switch generator.next(below: 10) {
    case 0: return anyOf([first], "{tx: \(first.text), dedup: false}")
    case 1: return anyOf([first, second], "{choose: {a: \(first.text), b: \(second.text)}}")
    case 2: return anyOf([first, second], "{read: seen, row: id, found: \(first.text), missing: \(second.text)}")
    case 3: return anyOf([first, skipped], "\(Self.read), {write: seen, row: id, if: unchanged, else: \(first.text)}")
    case 4: return anyOf([first, skipped], "{wait: 2s, timeout: 1s, else: \(first.text)}")
    case 5: return allOf([first, second], "{parallel: [\(first.text), \(second.text)]}")
    case 6: return allOf([first], "{each: 1, do: \(first.text)}")
    case 7:
      let undo = step(depth: depth - 1, effect: "refund").text
      // An `undo` is one step, and a conditional write comes with its read.
      let single = undo.hasPrefix(Self.read) ? "{tx: [\(undo)]}" : undo
      return Piece(text: "{effect: charge, key: id, undo: \(single)}")
    default:
      return anyOf(
        [first, second, skipped], "{call: pay, on_error: {Declined: \(first.text), Expired: \(second.text)}}")
    }
  }

  /// No block is repeated, since the model describes one attempt at it. An `undo` cannot be a plain block.
  private mutating func blockOrAnswer(_ first: Piece, _ second: Piece, isInUndo: Bool) -> Piece {
    let skipped = Piece(text: "")
    keys += 1
    switch generator.next(below: 8) {
    case 0: return anyOf([first], "{do: \(first.text)\(one(in: 2) && !isInUndo ? "" : ", retry: 0")}")
    case 1: return anyOf([first, second], "{call: pay, is: {ok: \(first.text), partly: \(second.text)}}")
    case 2: return anyOf([first, second, skipped], "{call: pay, is: {ok: \(first.text)}, on_error: \(second.text)}")
    case 3:
      let arms = "{yes\(keys): \(first.text), no\(keys): \(second.text)}"
      return anyOf([first, second], "{wait: \(arms), from: outside}")
    case 4:
      let wait = "wait: {yes\(keys): \(first.text)}, from: outside, timeout: 2s"
      return anyOf([first, second], "{\(wait), else: \(second.text)}")
    case 5: return catching(first, with: skipped, "{do: \(first.text), on_error: ignore}")
    case 6: return catching(first, with: second, "{do: \(first.text), within: 5ms, on_error: \(second.text)}")
    default: return catching(first, with: second, "{do: \(first.text), on_error: \(second.text)}")
    }
  }

  /// The error can come after any mail of the body.
  private func catching(_ body: Piece, with fallback: Piece, _ text: String) -> Piece {
    let caught = Piece(
      text: "", continuing: fallback.continuing.map { body.most + $0 },
      stopping: fallback.stopping.map { body.most + $0 }, failing: fallback.failing.map { body.most + $0 })
    return anyOf([body, caught], text)
  }

  private func anyOf(_ pieces: [Piece], _ text: String) -> Piece {
    Piece(
      text: text, continuing: pieces.compactMap(\.continuing).max(), stopping: pieces.compactMap(\.stopping).max(),
      failing: pieces.compactMap(\.failing).max())
  }

  /// A `stop` ends only its strand.
  private func allOf(_ strands: [Piece], _ text: String) -> Piece {
    let succeeding = strands.compactMap { larger($0.continuing, $0.stopping) }
    return Piece(
      text: text, continuing: succeeding.count == strands.count ? succeeding.reduce(0, +) : nil,
      failing: strands.map(\.most).reduce(0, +))
  }

  private mutating func one(in count: UInt64) -> Bool { generator.next(below: count) == 0 }
}

private func larger(_ one: Int?, _ other: Int?) -> Int? { [one, other].compactMap(\.self).max() }
