import CouplingRuns
import LabEngine
import LabGraph
import Primitives
import ProgressGraph
package import Remedies
import Reporting
package import Results
import Screen

/// Opens the decision card, and carries out its keys.
extension AppState {
  /// The last card, while it is about the design that the lab runs.
  var decision: CardPane? { whatIf.card?.words.card.design === whatIf.editedDesign ? whatIf.card : nil }

  var showsDecision: Bool { if case .decision = layers.last { true } else { false } }

  /// The run of the selected cell, the titles of the maps, and the run of that row for the connection as it is.
  package var selectedCell:
    (evidence: Alternative.Evidence, titles: (own: String, other: String), present: RunSpecification?)?
  {
    guard let decision, let evidence = decision.words.evidence(at: decision.cursor) else { return nil }
    var present = decision.cursor
    present.column = decision.words.card.connection.kind.column
    return (evidence, decision.words.titles(at: decision.cursor), decision.words.evidence(at: present)?.run)
  }

  mutating func compareEdge() -> [Command] {
    if split?.counterpart.isCell == true { return returnToCard() }
    guard !isInChallenge else {
      notice = "in a challenge, the fix is yours to find"
      return []
    }
    guard beginEditing() else { return [] }
    let all = Connection.all(in: graph)
    let selected = all.filter(isSelected)
    if selected.count == 1, selectedEdge != nil { return decide(selected[0]) }
    guard !all.isEmpty else {
      notice = "no node of this design hands work to another"
      return []
    }
    let offered = selectedEdge != nil && !selected.isEmpty ? selected : selected + all.filter { !isSelected($0) }
    let items = offered.enumerated().map {
      Menu.Item(key: Self.digit($0), label: $1.name(in: graph), effect: .edit(.decide($1)))
    }
    var menu = Menu(title: "A call, a queue or an event for", items: items)
    menu.isEditDialog = true
    open(.menu(menu))
    return []
  }

  private func isSelected(_ connection: Connection) -> Bool {
    let path: [Edge.End] =
      [.node(connection.from)] + (connection.channel.map { [.channel($0)] } ?? []) + [.node(connection.to)]
    guard let edge = selectedEdge else { return path.contains(selection) }
    return edge.hops.allSatisfy { hop in zip(path, path.dropFirst()).contains { $0 == hop.from && $1 == hop.to } }
  }

  mutating func decide(_ connection: Connection) -> [Command] {
    guard let card = decision?.words.card, card.connection == connection, card.isComplete else {
      return [.decide(connection)]
    }
    open(.decision)
    return []
  }

  mutating func show(_ card: DecisionCard) {
    let isOpen = layers.contains { if case .decision = $0 { true } else { false } }
    whatIf.card = CardPane(card, after: isOpen ? whatIf.card : nil, in: cardScreen, glyphs: glyphs)
    if !isOpen { openBelow(.decision) }
  }

  mutating func returnToCard() -> [Command] {
    split = nil
    guard let connection = decision?.words.card.connection else { return [] }
    return decide(connection)
  }

  /// Leaving an incomplete card cancels its search. Otherwise the next column would reopen it.
  private var commandsOnLeavingCard: [Command] { whatIf.card?.words.card.isComplete == false ? [.letGo] : [] }

  private var cardScreen: Rect { Rect(x: 0, y: 0, width: width, height: height) }

  mutating func pressOnCard(_ key: Key) -> [Command] {
    guard let decision else { return closeCard() }
    if let column = decision.words.card.columns.indices.first(where: { Self.digit($0) == key }) {
      return choose(decision.words.card.columns[column])
    }
    let action = keys.action(for: key)
    if key == .escape || action == .close || action == .compareEdge { return closeCard() }
    if key == .enter { return playCell() }
    if let action, [.quitNow, .quitKeepingScreen, .suspend, .redraw].contains(action) { return perform(action) }
    let rows: [Action?: Int] = [.up: -1, .down: 1, .pageUp: -10, .pageDown: 10]
    moveOnCard(rows: rows[action] ?? 0, columns: [.left: -1, .right: 1][action] ?? 0)
    return []
  }

  mutating func clickCard(_ press: MousePress) -> [Command] {
    switch press.button {
    case .wheelUp, .wheelDown: moveOnCard(rows: press.button == .wheelUp ? -1 : 1)
    case .right, .release: break
    case .left:
      guard let cell = decision?.cell(at: press.point, in: cardScreen, glyphs: glyphs) else { break }
      if cell == decision?.cursor { return playCell() }
      whatIf.card?.cursor = cell
    }
    return []
  }

  private mutating func closeCard() -> [Command] { closeLayer() + commandsOnLeavingCard }

  private mutating func moveOnCard(rows: Int, columns: Int = 0) {
    var pane = whatIf.card
    pane?.move(rows: rows, columns: columns, in: cardScreen, glyphs: glyphs)
    whatIf.card = pane
  }

  private mutating func playCell() -> [Command] {
    guard selectedCell != nil else {
      notice = "this cell is not about one run"
      return []
    }
    whatIf.isOpen = false
    return closeCard() + [.playCell]
  }

  private mutating func choose(_ column: DecisionCard.Column) -> [Command] {
    switch column {
    case .pending: notice = "this column is not ready"
    case .impossible(let reason): notice = reason
    case .tried(let tried) where tried.draft.design === whatIf.editedDesign:
      notice = "the design stays as it is"
      return closeCard()
    case .tried(let tried):
      stage(tried.draft)
      return commandsOnLeavingCard
    }
    return []
  }

  var cardHints: [KeyBar.Hint] {
    // A narrow bar drops its last hints, and must keep the way out.
    let middle = width < 60 ? [("Enter", "play")] : [("Enter", "play this cell"), ("arrows", "move")]
    return ([("1 2 3", "choose")] + middle + [("Esc", "close")]).map { KeyBar.Hint(key: $0, name: $1) }
  }
}
