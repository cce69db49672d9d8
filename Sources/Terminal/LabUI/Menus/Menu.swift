public import LabEngine
import Reporting
public import Screen
public import SessionText
public import Tracing

/// Lines to choose from, over the screen.
public struct Menu: Sendable {
  /// What choosing a line does.
  public indirect enum Effect: Sendable {
    case action(Action)
    case command(Command)
    /// Goes on with a fault that is being picked.
    case pick(FaultDraft)
    case intervene(Intervention)
    /// Goes to a decision, and lists its options.
    case decision(RunDecision)
    case menu(Menu)
    case prompt(Prompt)
    case show(LabPoint)
    case pickRun(RunID)
    case renameBranch(Int)
    case deleteBranch(Int)
    /// Selects what a difference is about, in the pane that shows it.
    case inspect(MomentDifference.Subject)
    /// The next word of a setting.
    case cycle(Setting)
    case edit(EditStep)
  }

  /// Something else that can be done with a line, by a key of its own.
  public struct Verb: Sendable {
    var key: Key
    var name: String
    var effect: Effect
  }
  public struct Item: Sendable {
    /// Chooses the line at once.
    public var key: Key?
    public var keyName: String
    public var label: String
    /// Shown under the menu while the line is selected.
    public var detail: String
    /// Nil for a line that only closes the menu, or can never be chosen.
    public var effect: Effect?
    /// Why it cannot be chosen now; nil if it can.
    public var refusal: String?
    public var verbs: [Verb] = []
    /// What the line stands for, in a menu whose labels and order change while it is open.
    var identity: String?
    /// One or two words for the key bar; empty for a line that the bar leaves out.
    var hint: String
    var style: Style
    /// The cursor passes over it.
    private(set) var isHeading = false

    static func heading(_ text: String, _ style: Style = Style(.title, bold: true)) -> Item {
      var item = Item(label: text, effect: nil, style: style)
      item.isHeading = true
      return item
    }

    public init(
      key: Key? = nil, keyName: String? = nil, label: String, detail: String = "", effect: Effect?,
      refusal: String? = nil, hint: String = "", style: Style = .plain
    ) {
      self.key = key
      self.keyName = keyName ?? key?.name ?? ""
      self.label = label
      self.detail = detail
      self.effect = effect
      self.refusal = refusal
      self.hint = hint
      self.style = style
    }
  }

  /// Where it is drawn. On a screen without that place it floats.
  public enum Placement: Sendable {
    case floating, dock, runs
  }

  public var title: String
  public var items: [Item]
  /// A position in `visible`.
  public var cursor = 0
  /// What was typed to narrow the lines; nil for a menu that is not searched.
  public var filter: String?
  /// To be read above the lines.
  public var page = Page()
  /// Rows of the page that are out of sight above.
  public var passed = 0
  /// True for the explanation of a violation, until its remedies have come.
  var awaitsRemedies = false
  var placement = Placement.floating
  var isExplanation = false
  var isLoadStudy = false
  /// In these a digit chooses a line, and a letter begins to filter.
  var isEditDialog = false
  /// Lines that are not shown. Their keys still choose them, or say why they cannot be used now.
  public internal(set) var hiddenItems: [Item] = []
  /// True if the lines are laid out in as many columns as they need and the screen has.
  var hasColumns = false
  /// True for a question that any other key answers with its first line.
  var passesKeysOn = false

  /// Items that answer what was typed, the best answers first.
  public var visible: [Item] {
    guard let filter, !filter.isEmpty else { return items }
    let ranked = items.enumerated().compactMap { position, item in
      item.rank(for: filter).map { (rank: $0, position: position) }
    }
    return ranked.sorted { ($0.rank, $0.position) < ($1.rank, $1.position) }.map { items[$0.position] }
  }

  public var selected: Item? {
    let lines = visible
    return lines.indices.contains(cursor) ? lines[cursor] : nil
  }

  mutating func move(by rows: Int) {
    let lines = visible
    let (open, wanted) = (lines.indices.filter { !lines[$0].isHeading }, cursor + rows)
    cursor = (rows < 0 ? open.last { $0 <= wanted } ?? open.first : open.first { $0 >= wanted } ?? open.last) ?? 0
  }
}

extension Menu.Item {
  /// How well a line answers what was typed, 0 the best: its key, its name, a part of either text, or their letters in
  /// order. Nil where even those are missing.
  func rank(for typed: String) -> Int? {
    if keyName == typed { return 0 }
    let wanted = typed.lowercased()
    let (name, help) = (detail.lowercased(), label.lowercased())
    if name == wanted || help == wanted { return 1 }
    if help.hasPrefix(wanted + ":") { return 1 }
    if name.hasPrefix(wanted) { return 2 }
    if name.contains(wanted) || help.contains(wanted) { return 3 }
    var rest = "\(help) \(name) \(keyName.lowercased())"[...]
    for character in wanted {
      guard let found = rest.firstIndex(of: character) else { return nil }
      rest = rest[rest.index(after: found)...]
    }
    return 4
  }
}

/// What lies over the panes and takes the keys.
public enum Layer: Sendable {
  case menu(Menu)
  case prompt(Prompt)
  /// `AppState.decision`.
  case decision
}
