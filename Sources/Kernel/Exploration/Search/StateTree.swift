/// All states that a search has reached, in order of discovery, each with its parent and the action that led to it. A
/// state also keeps its encoding (row) until its successors have been explored.
struct StateTree: Sendable {
  /// A run of consecutively numbered states. Each block is filled by one thread and never copied.
  struct Block: Sendable {
    /// The number of the block's first state.
    var first = 0
    var parents: [UInt32] = []
    var choices: [UInt16] = []
    /// The encodings of the block's states, concatenated. A state whose successors are not needed has an empty one.
    var words: [UInt32] = []
    /// The index in `words` at which each state's encoding begins; the last element is the total length.
    var offsets: [UInt32] = [0]

    var numbers: Range<Int> { first..<first + parents.count }

    /// Adds a state to the block. The caller has just appended the state's encoding to `words`.
    mutating func close(parent: Int, choice: UInt16, isFinal: Bool) {
      if isFinal { words.removeLast(words.count - Int(offsets[parents.count])) }
      parents.append(UInt32(parent))
      choices.append(choice)
      offsets.append(UInt32(words.count))
    }

    mutating func keepFirst(_ count: Int) {
      parents.removeSubrange(count...)
      choices.removeSubrange(count...)
    }
  }

  private(set) var blocks: [Block] = []
  private(set) var count = 0
  /// The index of the first block that still has the encodings of its states.
  private var firstWaiting = 0

  mutating func append(_ block: Block) {
    guard !block.parents.isEmpty else { return }
    blocks.append(block)
    blocks[blocks.count - 1].first = count
    count += block.parents.count
  }

  mutating func dropRows(before number: Int) {
    while firstWaiting < blocks.count, blocks[firstWaiting].numbers.upperBound <= number {
      (blocks[firstWaiting].words, blocks[firstWaiting].offsets) = ([], [])
      firstWaiting += 1
    }
  }

  /// Calls `body` with each state's number and encoding. Precondition: the range is not empty; no encoding is freed.
  func forEachRow(in numbers: Range<Int>, _ body: (Int, Row) -> Void) {
    for block in blocks[position(of: numbers.lowerBound)...position(of: numbers.upperBound - 1)] {
      block.words.withUnsafeBufferPointer { words in
        for number in numbers.clamped(to: block.numbers) {
          let offset = number - block.first
          body(number, Row(rebasing: words[Int(block.offsets[offset])..<Int(block.offsets[offset + 1])]))
        }
      }
    }
  }

  /// The path from the start to a state: for each action, its index among the actions possible at that point.
  func choices(to number: Int) -> [Int] {
    var (choices, number) = ([Int](), number)
    while number != 0 {
      let block = blocks[position(of: number)]
      choices.append(Int(block.choices[number - block.first]))
      number = Int(block.parents[number - block.first])
    }
    return choices.reversed()
  }

  private func position(of number: Int) -> Int {
    var (low, high) = (0, blocks.count)
    while high - low > 1 {
      let middle = (low + high) / 2
      if blocks[middle].first <= number { low = middle } else { high = middle }
    }
    return low
  }
}
