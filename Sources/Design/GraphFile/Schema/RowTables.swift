import ProgressGraph

/// The keys of rows: their declaration, the steps that access them, and what is expected of them.
enum RowTables {
  /// The bound of a counter's values and of `add`.
  static let largest = 1_000_000

  private static let number = Shape.Scalar.count(-largest...largest)
  private static let state = Shape.scalar([number, .name(.other)])
  private static let states = Shape.oneOrMore([number, .name(.other)])

  static let declaration = Table(
    "a row",
    [
      .init("by", .anyName, required: true, "The field whose value says which row.", in: .derived(\DeclaredRow.field)),
      .init(
        "states", .list(.anyName, minimum: 1, maximum: DeclaredRow.mostStates), "The values of its status column.",
        default: "`found`", details: "At most \(DeclaredRow.mostStates). A row that does not exist is `missing`.",
        in: .derived(\DeclaredRow.states)),
      .init(
        "range", .list(.scalar([number]), minimum: 2, maximum: 2),
        "Makes it a counter, with its least and greatest value.",
        details: "At most \(DeclaredRow.mostValues) values. A commit outside the range is reported as `STATE`.",
        in: .computed { (row: DeclaredRow) in row.range.map { [Int($0.lowerBound), Int($0.upperBound)] } }),
      .init(
        "initial", state, "Its value when its first trigger starts.", default: "`missing`; a counter: `0`",
        in: .computed { (row: DeclaredRow) in row.name(of: row.initial) }),
      .init(
        "in", .anyName, "The stream job or durable node whose state it is.", default: "the shared database",
        details: "Only that node uses it. See [where a row lives](rows.md#where-a-row-lives).",
        in: .derived(\DeclaredRow.owner)),
      .init(
        "memory", .flag, "Each instance has its own copy, and loses it in a crash.", default: "`false`",
        details: "It needs `in`, which can then name any node with steps but a client.",
        in: .computed { (row: DeclaredRow) in row.isInMemory ? true : nil }),
      .init(
        "expires", .duration, "After this long without a write, it is back at `initial`.",
        details: "A stream job measures it by the append times of its records. See [expiry](rows.md#expiry).",
        in: .derived(\DeclaredRow.expires)),
      Tables.source,
    ])

  // MARK: Steps

  static let row = Table.Key(
    "row", .anyName, "The field whose value says which row.", default: "of a declared row, its `by`",
    details: "Unlike `key`, it skips nothing and gives no order. See [rows](rows.md#rows).",
    in: .derived(\Step.row?.field))

  static let write: [Table.Key] = [
    row,
    .init(
      "to", state, "The new state of a declared row.", details: "`missing` deletes the row.",
      in: .computed { (step: Step) -> States? in
        if case .set(let state) = step.row?.change { States(step, [state]) } else { nil }
      }),
    .init(
      "add", .scalar([number]), "Adds this to a counter, atomically.",
      in: .computed { (step: Step) -> Int? in if case .add(let amount) = step.row?.change { Int(amount) } else { nil } }
    ),
    .init(
      "from", states, "Only if the declared row is in one of these states.",
      details: "`[missing]` is an insert under a unique index.",
      in: .computed { (step: Step) in States(step, step.row?.states) }),
    older,
    .init(
      "if", .word("unchanged"), "Only if no other attempt has written a row that this attempt has read.",
      details: """
        The test and the write are atomic. A declared row also counts from this attempt's last write. Under an \
        `isolation` or `database`, or if the written row has `in`, only that row is tested.
        """, in: .computed { (step: Step) in step.row?.isConditional == true ? "unchanged" : nil }),
    .init(
      "else", .steps, "What runs in place of a write that is refused.",
      details: "It needs `if`, `from` or `older`. Without `else` the attempt fails, and can be retried."),
  ]

  static let read: [Table.Key] = [
    row,
    .init(
      "found", .steps, "What runs if the row exists in a state that `is` lacks.", details: "Then the handler continues."
    ),
    .init("missing", .steps, "What runs if the row does not exist.", details: "Then the handler continues."),
    .init(
      "is", .names(.other, .steps, minimum: 1), "What runs in each state of a declared row.",
      in: .computed { (step: Step) in States(step, step.row?.cases.map(\.state)) }),
    .init(
      "lock", .flag, "Locks the row until the commit, as `SELECT … FOR UPDATE` does.", default: "`false`",
      details: "It needs a `tx` or `work: transactional`, and in PostgreSQL locks no missing row.",
      in: .computed { (step: Step) in step.row?.locks == true ? true : nil }),
  ]

  static let scan: [Table.Key] = [
    .init(
      "in", states, "The states that it selects.", default: "all but `missing`",
      in: .computed { (step: Step) in States(step, step.row?.states) }),
    older, .init("do", .steps, required: true, "The steps for each selected row."),
  ]

  private static let older = Table.Key(
    "older", .duration, "Only rows whose last committed write is at least this old.",
    details: "By the database's clock, which `skew` does not affect.", in: .derived(\Step.row?.older))

  static let isolation = Table.Key(
    "isolation", .word(of: Isolation.self), "The isolation level, as in PostgreSQL or the stated `database`.",
    details: "See [isolation](rows.md#isolation).", in: .derived(\Step.isolation?.rawValue))

  // MARK: Expectations

  static let ends = Table.Key(
    "ends", .names(.other, states, minimum: 1), "The states in which each declared row may remain.",
    details: "A row that exists in another state at the end is reported as `STUCK`.")

  static let implies = Table.Key(
    "implies", .list(.table(implication)), "What must hold, or must not, if something else does.",
    details: "Reported as `STATE`.")

  private static let term = Shape.mixed(scalar: [.name(.other)], list: nil, map: .names(.other, states, minimum: 1))

  static let implication = Table(
    "an implication",
    [
      .init("if", term, required: true, "An effect that remains, a signal that a wait has taken, or `{row: state}`."),
      .init("then", term, "What must then hold as well."), .init("not", term, "What must then not hold."),
      .init("always", .flag, "It must hold at every moment, and not only at the end.", default: "`false`"),
      .init(
        "by", .anyName, "The field whose requests are compared together; `none` for each request alone.",
        default:
          "that of its row, or else the first [field of its effects](expectations-reference.md) that requests share"
      ),
    ])

  /// States of a step's row, which only the graph can name.
  private struct States: SettingValue {
    let row: Int
    let states: [RowState]

    init?(_ step: Step, _ states: [RowState]?) {
      guard let row = step.row?.declared, let states, !states.isEmpty else { return nil }
      (self.row, self.states) = (row, states.sorted())
    }

    func spelling(in graph: Graph) -> String? { graph.rows[row].name(of: states) }
  }
}
