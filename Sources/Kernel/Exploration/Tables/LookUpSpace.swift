import Primitives

/// A model's state space in which a step is a table lookup.
///
/// Machines are pure functions, and a search sees the same machine with the same input many times: millions of states
/// are combinations of a few thousand parts (machine states, messages and so on). So each function of the model is
/// memoized by the parts that it reads, and a fingerprint is a sum over parts, which a step updates incrementally.
public final class LookUpSpace: StateSpace {
  public struct Move: Sendable {
    let step: UInt32
    let environment: UInt32
    let history: UInt32
    /// The index, among the state's messages in flight, of the message that the step acts on.
    let cell: UInt16
  }

  /// The working data for a state whose outgoing transitions are being listed.
  private struct Origin {
    let row: PartRow
    /// The cluster's fingerprint under each symmetry (a permutation of its machines).
    let sums: UnsafeMutableBufferPointer<UInt64>
    let wanted: Int?
    var recorded: UInt64 = 0
    /// The index that the next listed action gets among the state's possible actions.
    var choice = 0
  }

  private let tables: PartTables
  private let source: PartSource
  private let reductions: SearchReductions
  private let lateAnswers: Int?
  private let machineCount: Int
  public let start: (row: [UInt32], fingerprint: UInt64)

  init(
    _ tables: PartTables, _ source: PartSource, _ reductions: SearchReductions, lateAnswers: Int?, machineCount: Int,
    start: ([UInt32], UInt64)
  ) {
    (self.tables, self.source, self.reductions) = (tables, source, reductions)
    (self.lateAnswers, self.machineCount, self.start) = (lateAnswers, machineCount, start)
  }

  public func transitions(from words: Row, only choice: Int?, into transitions: inout [Transition<Move>]) {
    let row = PartRow(words: words, machineCount: machineCount)
    let links = tables.parts[row.links].fingerprints
    withUnsafeTemporaryAllocation(of: UInt64.self, capacity: links.count) { sums in
      var origin = Origin(row: row, sums: sums, wanted: choice)
      for slot in row.slots { origin.recorded &+= tables.parts[slot].recorded }
      for renaming in links.indices { sums[renaming] = links[renaming] }
      for number in words[PartRow.headerSize...] where PartRow.isPart(number) {
        let fingerprints = tables.parts[number].fingerprints
        for renaming in links.indices { sums[renaming] &+= fingerprints[renaming] }
      }
      expand(&origin, into: &transitions)
    }
  }

  public func apply(_ move: Move, to row: Row, into words: inout [UInt32]) {
    PartRow(words: row, machineCount: machineCount).apply(move, tables.steps[move.step], into: &words)
  }

  public func marks(of words: Row) -> StateMarks {
    let row = PartRow(words: words, machineCount: machineCount)
    let marks = tables.parts[row.history].marks
    return marks.contains(.notableAtRest) && isAtRest(row) ? marks.union([.notable, .final]) : marks
  }

  public func prepare() {
    tables.stepMemo.makeRoom()
    tables.menuMemo.makeRoom()
    tables.environmentMemo.makeRoom()
    tables.historyMemo.makeRoom()
  }

  private func expand(_ origin: inout Origin, into transitions: inout [Transition<Move>]) {
    let (row, cells) = (origin.row, origin.row.cells)
    var isQuiet = true
    for item in menu(of: row) {
      switch item {
      case .deliveries where hasTooManyAnswers(row): return deliverAnswers(from: &origin, into: &transitions)
      case .deliveries:
        for cell in cells.indices where isDeliverable(cells[cell], in: row) {
          let step = step(input(.deliver, cells[cell]), from: row)
          if !tables.steps[step].isIdle {
            isQuiet = false
          } else if reductions.skipsIdleDeliveries {
            origin.choice += 1
            continue
          }
          take(step, cell: cell, from: &origin, into: &transitions)
        }
      case .action(let input, let cost): take(step(input, from: row), paying: cost, from: &origin, into: &transitions)
      case .whenQuiet(let input): if isQuiet { take(step(input, from: row), from: &origin, into: &transitions) }
      case .messageFaults(let drop, let duplicate):
        for cell in cells.indices where PartRow.isPart(cells[cell]) {
          func inject(_ verb: StepInput.Verb, _ cost: UInt32) {
            take(step(input(verb, cells[cell]), from: row), cell: cell, paying: cost, from: &origin, into: &transitions)
          }
          if drop != 0 { inject(.drop, drop) }
          if duplicate != 0 { inject(.duplicate, duplicate) }
        }
      }
    }
  }

  private func hasTooManyAnswers(_ row: PartRow) -> Bool {
    guard let lateAnswers else { return false }
    return row.cells.count { isDeliverable($0, in: row) && tables.parts[$0].isAnswer } > lateAnswers
  }

  /// Lists only deliveries of replies. Replies without effect are included, or they would block other actions forever.
  private func deliverAnswers(from origin: inout Origin, into transitions: inout [Transition<Move>]) {
    let (row, cells) = (origin.row, origin.row.cells)
    for cell in cells.indices where isDeliverable(cells[cell], in: row) {
      if tables.parts[cells[cell]].isAnswer {
        take(step(input(.deliver, cells[cell]), from: row), cell: cell, from: &origin, into: &transitions)
      } else {
        origin.choice += 1
      }
    }
  }

  private func take(
    _ number: UInt32, cell: Int = 0, paying cost: UInt32 = 0, from origin: inout Origin,
    into transitions: inout [Transition<Move>]
  ) {
    defer { origin.choice += 1 }
    guard number != Step.impossible, origin.wanted ?? origin.choice == origin.choice else { return }
    let (step, row) = (tables.steps[number], origin.row)
    if step.onlySends, reductions.skipsRepetitions, step.sent.allSatisfy({ isInFlight($0, in: row) }) { return }
    var environment = row.environment
    if cost != 0 || step.environmentEvents != 0 {
      let key = Self.key(environment, step.environmentEvents, cost)
      environment = tables.environmentMemo.result(for: key) { source.environment(step, cost, row) }
    }
    let key = Self.key(row.history, step.historyEvents, cost, view: origin.recorded &+ step.recordedDifference)
    let history = tables.historyMemo.result(for: key) { source.history(step, cost, row) }
    let (first, second) = (tables.parts[environment].fingerprints, tables.parts[history].fingerprints)
    var least = UInt64.max
    for renaming in first.indices {
      least = min(least, origin.sums[renaming] &+ step.difference[renaming] &+ first[renaming] &+ second[renaming])
    }
    let move = Move(step: number, environment: environment, history: history, cell: UInt16(cell))
    transitions.append(Transition(move, choice: origin.choice, to: least))
  }

  private func menu(of row: PartRow) -> UnsafeBufferPointer<MenuItem> {
    var (slots, classes): (UInt64, UInt64) = (0, 0)
    for slot in row.slots { slots &+= tables.parts[slot].enabling }
    for cell in row.cells where PartRow.isPart(cell) { classes |= tables.parts[cell].enabling }
    let key = Self.key(row.environment, row.links, 0, view: slots &+ classes.fingerprint)
    return tables.menus[tables.menuMemo.result(for: key) { source.menu(row) }]
  }

  @inline(__always)
  private func step(_ input: StepInput, from row: PartRow) -> UInt32 {
    let key = Self.key(row.slots[input.machine], input.number, row.links << 2 | UInt32(input.verb.rawValue))
    let step = tables.stepMemo.result(for: key) { source.step(input, row, true) }
    guard step == Step.notLocal else { return step }
    let whole = row.words[PartRow.headerSize...].reduce(key) { PartRow.isPart($1) ? $0 &+ Self.key($1, 0, 0) : $0 }
    return tables.stepMemo.result(for: whole) { source.step(input, row, false) }
  }

  private func input(_ verb: StepInput.Verb, _ message: UInt32) -> StepInput {
    StepInput(verb: verb, number: message, machine: Int(tables.parts[message].receiver))
  }

  private func isDeliverable(_ cell: UInt32, in row: PartRow) -> Bool {
    PartRow.isPart(cell) && !tables.parts[row.slots[Int(tables.parts[cell].receiver)]].isPaused
  }

  private func isInFlight(_ message: UInt32, in row: PartRow) -> Bool {
    let fingerprint = tables.parts[message].fingerprints[0]
    return row.cells.contains { PartRow.isPart($0) && tables.parts[$0].fingerprints[0] == fingerprint }
  }

  private func isAtRest(_ row: PartRow) -> Bool {
    menu(of: row).allSatisfy { item in
      switch item {
      case .deliveries: !row.cells.contains { isDeliverable($0, in: row) }
      case .messageFaults: !row.cells.contains(where: PartRow.isPart)
      case .action, .whenQuiet: false
      }
    }
  }

  private static func key(_ first: UInt32, _ second: UInt32, _ third: UInt32, view: UInt64 = 0) -> UInt64 {
    var key = Fingerprinter()
    key.feed(UInt64(first) << 32 | UInt64(second))
    key.feed(view &+ UInt64(third))
    return key.value
  }
}
