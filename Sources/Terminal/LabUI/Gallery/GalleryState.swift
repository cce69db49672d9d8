import GraphDrawing
public import LabEngine
import Results
public import Screen

/// What the gallery asks its surroundings to do.
public enum GalleryCommand: Equatable, Sendable {
  /// The entry at this position.
  case open(Int)
  /// Creates a design in a file of this name, and opens it.
  case create(String)
  case setMouse(Bool)
  case redraw, suspend
  case quit(keepsScreen: Bool)
  /// At once, as after Ctrl-C.
  case interrupt
}

/// The screen to begin at: the front door, and behind it the lists of every design within reach.
///
/// Owner: `press` and `click`; the terminal loop fills in what it has read.
public struct GalleryState: Sendable {
  /// A list behind the front door.
  enum Section: Sendable {
    case own, lessons, examples, logs

    var shelves: [GalleryEntry.Shelf] {
      switch self {
      case .own: [.folder, .other]
      case .lessons: [.lessons]
      case .examples: [.library]
      case .logs: [.logs, .stories]
      }
    }
  }

  /// Nil at the front door. A search covers all sections.
  private(set) var section: Section?
  /// A position among the choices of the front door.
  private(set) var doorCursor = 0
  public private(set) var entries: [GalleryEntry]
  public let folders: [GalleryFolder]
  public var glyphs: GlyphSet
  public var keys: KeyMap
  public private(set) var width: Int
  public private(set) var height: Int
  /// A position in `visible`.
  public private(set) var cursor = 0
  public private(set) var search = ""
  /// The keys are letters of the search.
  public internal(set) var isSearching = false
  /// The last message; the next key clears it.
  public var notice = ""
  public var isMouseOn = true
  /// The list of keys, or the table of a folder.
  var help: Menu?
  /// Asks for the file of a new design.
  var prompt: Prompt?
  /// Positions in `entries`, the best answers to the search first.
  private(set) var visible: [Int]
  private(set) var drawing: (entry: Int, space: Rect, glyphs: GlyphSet, drawing: Drawing)?

  public init(
    entries: [GalleryEntry], folders: [GalleryFolder], glyphs: GlyphSet, keys: KeyMap = KeyMap(), width: Int,
    height: Int
  ) {
    self.entries = entries
    self.folders = folders
    self.glyphs = glyphs
    self.keys = keys
    self.width = width
    self.height = height
    visible = Array(entries.indices)
  }

  /// The entry under the cursor, as a position; nil where nothing is listed.
  public var selected: Int? {
    isAtDoor ? choice?.entry : visible.indices.contains(cursor) ? visible[cursor] : nil
  }

  var isAtDoor: Bool { section == nil && search.isEmpty && !isSearching }

  /// The choice under the cursor; nil behind the front door.
  var choice: FrontDoor.Choice? { isAtDoor ? FrontDoor(self).choices[doorCursor] : nil }

  /// The next one to be read: what the cursor is on before the rest.
  public var nextUnread: Int? {
    if let selected, case .unread = entries[selected].content { return selected }
    return entries.firstIndex { if case .unread = $0.content { true } else { false } }
  }

  var selectedFolder: GalleryFolder? {
    selected.map { entries[$0] }.flatMap { entry in folders.first { $0.shelf == entry.shelf && $0.name == entry.folder }
    }
  }

  /// Goes past the front door, to the designs of the folder.
  public mutating func listOwnDesigns() { enter(.own) }

  /// Lists a new design first, and selects it.
  public mutating func insert(_ entry: GalleryEntry) {
    entries.insert(entry, at: 0)
    drawing = nil
    section = nil
    doorCursor = 0
    search(for: "")
  }

  /// What reading a file came to.
  public mutating func fill(_ position: Int, with loaded: LoadedGraph) {
    let error = loaded.diagnostics.first { $0.severity == .error }
    fill(
      position,
      with: loaded.graph.map { .design($0) }
        ?? .broken(error.map { "\($0.span.line):\($0.span.column): \($0.message)" } ?? "it cannot be executed"))
  }

  public mutating func fill(_ position: Int, with content: GalleryEntry.Content) {
    entries[position].content = content
    if drawing?.entry == position { drawing = nil }
    // What was just read may answer the search; the cursor stays with what it is on.
    if !search.isEmpty { narrow(keeping: selected) }
    refreshDrawing()
  }

  public mutating func handle(_ input: TerminalInput) -> [GalleryCommand] {
    defer { refreshDrawing() }
    switch input {
    case .key(let key):
      notice = ""
      return press(key)
    case .pasted(let text) where prompt != nil:
      prompt?.insert(text.asOneLine)
      return []
    case .pasted(let text):
      notice = isSearching ? "" : "the pasted text was ignored: \(keys.keyName(of: .find)) opens the search field"
      if isSearching { search(for: search + text.asOneLine) }
      return []
    case .mouse(let press): return click(press)
    case .resized(let width, let height):
      self.width = width
      self.height = height
      if help?.page.isEmpty == false { openTable() }
      return []
    case .closed: return [.quit(keepsScreen: false)]
    }
  }

  // MARK: For the keys

  mutating func move(by rows: Int) {
    if isAtDoor {
      doorCursor = (doorCursor + rows).clamped(toCount: FrontDoor(self).choices.count)
    } else {
      cursor = (cursor + rows).clamped(toCount: visible.count)
    }
  }

  mutating func enter(_ section: Section) {
    let entry = selected
    self.section = section
    narrow(keeping: entry)
  }

  /// Clears the search, or else returns to the front door.
  mutating func goBack() {
    if search.isEmpty { section = nil }
    search(for: "")
  }

  mutating func search(for text: String) {
    search = text
    narrow(keeping: nil)
  }

  // MARK: Private

  private mutating func narrow(keeping entry: Int?) {
    let words = search.lowercased().split(separator: " ").map(String.init)
    let shelves = words.isEmpty ? section?.shelves : nil
    let listed = entries.indices.filter { shelves?.contains(entries[$0].shelf) ?? true }
    let ranked = listed.compactMap { position in
      entries[position].rank(for: words).map { (rank: $0, position: position) }
    }
    visible = ranked.sorted { ($0.rank, $0.position) < ($1.rank, $1.position) }.map(\.position)
    cursor = entry.flatMap { visible.firstIndex(of: $0) } ?? 0
  }

  /// Kept, because making it costs more than painting it.
  private mutating func refreshDrawing() {
    guard let selected, let graph = entries[selected].graph, let space = GalleryLayout(self).drawing else {
      drawing = nil
      return
    }
    if let drawing, (drawing.entry, drawing.space, drawing.glyphs) == (selected, space, glyphs) { return }
    let arrangement = Arrangement(Diagram(graph))
    var drawing = fit(arrangement, width: space.width, height: space.height, glyphs: glyphs)
    // Nothing runs yet that the largest boxes could tell.
    if drawing.zoom > 2 { drawing = arrangement.drawing(zoom: 2, glyphs: glyphs, within: (space.width, space.height)) }
    let isWhole = drawing.width <= space.width && drawing.height <= space.height
    self.drawing = isWhole ? (selected, space, glyphs, drawing) : nil
  }
}
