import Documents
import Primitives
import ProgressGraph
import Text

/// Reads `rows`, the keys of steps that name their states, and `ends`.
extension GraphAssembly {
  // MARK: Declarations

  mutating func readDeclaredRows() {
    for pair in root["rows"]?.pairs ?? [] {
      guard graph.rows.count < DeclaredRow.most else {
        findings.error(.tooMany, at: pair.key, "a graph has at most \(DeclaredRow.most) rows")
        return
      }
      var row = DeclaredRow(name: intern(pair.name, at: pair.key), field: requiredField(pair.value["by"]) ?? NameID(0))
      if let field = pair.value["by"], field.text != nil, graph.isFresh(row.field) { reportFresh(row.field, at: field) }
      if !readValues(of: &row, pair.value) { faultyRows.insert(RowSet(row: graph.rows.count)) }
      readStorage(of: &row, pair.value)
      rowPositions[pair.name] = graph.rows.count
      graph.rows.append(row)
      readInitial(of: graph.rows.count - 1, pair)
    }
  }

  /// Returns false after a mistake, so that no use of the row's states is reported as another.
  private mutating func readValues(of row: inout DeclaredRow, _ item: Item) -> Bool {
    for element in item["states"]?.elements ?? [] {
      guard let name = element.validName else { continue }
      guard name != "missing", name != "found" else {
        findings.error(.malformedName, at: element, "`\(name)` is built in, and cannot be the name of a state")
        continue
      }
      append(name, named: name, to: &row.states, at: element)
    }
    guard let range = item.pair("range") else {
      let isKnown = item.pairs?.allSatisfy { RowTables.declaration.key($0.name) != nil } ?? false
      return isKnown && item["by"]?.text != nil && (item["states"] == nil || !row.states.isEmpty)
    }
    if let states = item.pair("states") {
      findings.error(
        .conflictingKeys, at: range.key, "a row has `states` or a `range`, not both", see: (states.key, "the other one")
      )
      return false
    }
    guard let bounds = range.value.elements?.compactMap(\.integer), bounds.count == 2 else { return false }
    guard bounds[0] <= bounds[1], bounds[1] - bounds[0] < DeclaredRow.mostValues else {
      let isReversed = bounds[0] > bounds[1]
      findings.error(
        .outOfRange, at: range.value,
        isReversed ? "the least value comes first" : "a `range` has at most \(DeclaredRow.mostValues) values",
        hint: isReversed ? nil : "a small one shows the same failures, such as `[0, 2]`")
      return false
    }
    row.range = bounds[0]...bounds[1]
    return true
  }

  private mutating func readInitial(of position: Int, _ pair: Pair) {
    if let item = pair.value["initial"] {
      if let state = state(item, of: position) { graph.rows[position].initial = state }
    } else if let range = graph.rows[position].range {
      graph.rows[position].initial = RowState(raw: 0)
      guard !range.contains(0) else { return }
      findings.error(.missingKey, at: pair.key, "this counter needs `initial`, because 0 is outside its `range`")
    }
  }

  // MARK: Names

  /// The position of the declared row that the item names; nil, with an error, if there is none.
  mutating func declaredRow(_ item: Item) -> Int? {
    guard let name = item.validName else { return nil }
    if let position = rowPositions[name] { return position }
    guard root["rows"] != nil else {
      findings.error(
        .unknownName, at: item, "no row is named `\(shortened(name))`",
        hint: "declare it: `rows: {\(shortened(name)): {by: order_id, states: [open, done]}}`")
      return nil
    }
    findings.unknown(.unknownName, at: item, "declared row", named: name, among: graph.rows.map { graph[$0.name] })
    return nil
  }

  mutating func state(_ item: Item, of position: Int) -> RowState? {
    guard let text = item.text, !faultyRows.has(position) else { return nil }
    let row = graph.rows[position]
    let spelled = row.range == nil ? text : Int32(text).map { String($0) }
    if let state = row.values.first(where: { row.name(of: $0) == spelled }) { return state }
    let name = shortened(graph[row.name])
    if let range = row.range {
      findings.error(
        .outOfRange, at: item, "`\(name)` is a counter from \(range.lowerBound) to \(range.upperBound)",
        hint: "`\(shortened(text))` is not one of its values")
    } else {
      let names = row.values.map(row.name)
      let nearest = findings.names.nearest(to: text, among: names)
      findings.error(
        .unknownName, at: item, "`\(name)` has no state `\(shortened(text))`",
        hint: nearest.map { "did you mean `\($0)`?" } ?? "it is \(listed(alternatives: names))")
    }
    return nil
  }

  private func listed(alternatives names: [String]) -> String {
    names.prefix(6).map { "`\(shortened($0))`" }.joined(separator: ", ") + (names.count > 6 ? ", …" : "")
  }

  /// - Parameter item: a state or a list of them. `found` stands for every state but `missing`.
  mutating func states(_ item: Item, of row: Int) -> [RowState] {
    var states: [RowState] = []
    for element in item.oneOrMore {
      if element.text == "found", !graph.rows[row].states.isEmpty {
        states += graph.rows[row].values.dropFirst()
      } else if let state = state(element, of: row) {
        states.append(state)
      }
    }
    return states.withoutRepeats
  }

  // MARK: Expectations

  mutating func readEndings(_ item: Item) {
    for pair in item["ends"]?.pairs ?? [] {
      guard let row = lastingRow(pair.key) else { continue }
      graph.expectations.ends.append(.init(row: row, states: states(pair.value, of: row)))
    }
  }

  /// Warns about declared rows that can never change, because their expectations would hold vacuously.
  mutating func warnAboutUnwrittenRows() {
    for (row, pair) in zip(graph.rows.indices, root["rows"]?.pairs ?? [])
    where !graph.steps.contains(where: { $0.writesRow && $0.row?.declared == row }) {
      let others = graph.steps.filter { $0.row?.declared == nil }.compactMap(\.verb.ownEffect).map { graph[$0] }
      let near = findings.names.mistyped(as: pair.name, among: others)
      guard graph.rows[row].initial == .missing || near != nil else { continue }
      findings.warning(
        .idleRow, at: pair.key, "no step writes the row `\(shortened(pair.name))`",
        hint: near.map { "a step has `\(shortened($0))`: is that the same?" } ?? "add a `write`, or an `initial` state")
    }
  }
}

extension Item {
  /// A whole number of either sign, within the bounds of a counter.
  var integer: Int32? {
    text.flatMap { try? ScalarReading.count($0, in: -RowTables.largest...RowTables.largest).get() }.map(Int32.init)
  }
}
