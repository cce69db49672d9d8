import Curses
import LabEngine
import LabUI
import Lessons
import Results
import Screen

/// The gallery on a terminal, with the labs that are opened from it.
struct GalleryLoop {
  /// Makes the lab on a design, after one that was left because that was changed; or says why not.
  typealias Opening = (_ path: String, _ beside: String?, _ left: LabLoop?) throws(CommandFailure) -> LabLoop

  private let screen: LabScreen
  private var terminal: Terminal { screen.terminal }
  private var state: GalleryState
  private let open: Opening
  private let pair: DemoPair?

  init(_ shelves: GalleryShelves, _ screen: LabScreen, open: @escaping Opening) {
    self.screen = screen
    self.open = open
    pair = shelves.pair
    state = GalleryState(
      entries: shelves.entries, folders: shelves.folders, glyphs: screen.glyphs, keys: screen.keys,
      width: screen.terminal.width, height: screen.terminal.height)
    state.isMouseOn = screen.settings.isMouseOn
    state.notice = shelves.remark
    if shelves.isOfNamedFolder { state.listOwnDesigns() }
    // The front door names the next lesson, and counts those that are done.
    let lessons = state.entries.indices.filter { state.entries[$0].shelf == .lessons }
    let next = lessons.first { !isDone(state.entries[$0].path) }
    for lesson in lessons where lesson == next || isDone(state.entries[lesson].path) { read(lesson) }
    if let selected = state.selected { read(selected) }
  }

  /// Read once: who has learned something sees it when they come back from it.
  private var records: [LessonRecord] = LearnFile()?.records() ?? []

  private func isDone(_ lesson: String) -> Bool {
    records.contains { $0.isDone && $0.id == LessonFolder.id(of: lesson) }
  }

  /// Runs until somebody quits, here or in a lab for good.
  mutating func run() -> LabLoop.Ending {
    if Interruption.signal != nil { return .interrupted }
    while true {
      terminal.present(frame())
      // Files are read while nobody types: the screen opens at once however many there are.
      guard let input = terminal.next(within: state.nextUnread == nil ? nil : 0) else {
        for _ in 0..<8 {
          if let next = state.nextUnread { read(next) }
        }
        continue
      }
      for command in state.handle(input) {
        if let ending = perform(command) { return ending }
      }
    }
  }

  private func frame() -> Grid {
    var grid = Grid(width: state.width, height: state.height)
    view(state, into: &grid)
    return grid
  }

  private mutating func read(_ position: Int) {
    let entry = state.entries[position]
    if case .log = entry.content { return }
    if entry.shelf == .demo { return state.fill(position, with: DemoDesign.loaded) }
    guard entry.shelf != .lessons else { return state.fill(position, with: lesson(at: entry.path)) }
    switch GraphInput.read(.file(path: state.entries[position].path)) {
    case .text(let bytes, let file): state.fill(position, with: Lab.load(bytes, file: file))
    case .unreadable(let report): state.fill(position, with: .broken(report.diagnostics.first?.message ?? "unreadable"))
    }
  }

  private func lesson(at path: String) -> GalleryEntry.Content {
    do throws(CommandFailure) {
      let lesson = try LessonFolder.read(path)
      let graph = lesson.designs.first.flatMap { Lab.load($0.bytes, file: $0.name).graph }
      return .lesson(lesson, standing: Standing(in: lesson, records), graph)
    } catch {
      return .broken(error.message ?? "it cannot be read")
    }
  }

  private mutating func perform(_ command: GalleryCommand) -> LabLoop.Ending? {
    switch command {
    case .open(let position): return openLab(on: position)
    case .create(let name):
      let path = name.hasSuffix(".yaml") || name.hasSuffix(".yml") ? name : name + ".yaml"
      do { try NewDesign.create(at: path) } catch {
        state.notice = error.message ?? "\(path) cannot be created"
        return nil
      }
      state.insert(GalleryEntry(.folder, path: path, folder: "", name: GraphPaths.stem(of: path)))
      return openLab(on: 0, isNew: true)
    case .setMouse(let isOn): terminal.setMouse(isOn)
    case .redraw: terminal.redraw()
    case .suspend: terminal.suspend()
    case .quit(let keepsScreen): return keepsScreen ? .quitKeeping(frame().lines()) : .quit
    case .interrupt: return .interrupted
    }
    return nil
  }

  /// Nil where the person comes back from it.
  private mutating func openLab(on position: Int, isNew: Bool = false) -> LabLoop.Ending? {
    // Once more: the file may have been changed since it was listed.
    read(position)
    let entry = state.entries[position]
    if case .broken(let message) = entry.content {
      state.notice = "\(entry.name) cannot be opened: \(message)"
      return nil
    }
    state.notice = "running \(entry.name) ..."
    terminal.present(frame())
    state.notice = ""
    do throws(CommandFailure) {
      var ending = LabLoop.Ending.changed
      if case .lesson(let lesson, _, _) = entry.content {
        ending = try LabLoop.run(LessonRoom(lesson, crew: Workers.all), on: screen)
        records = LearnFile()?.records() ?? []
        // The learner may have gone on to later lessons.
        for lesson in state.entries.indices where state.entries[lesson].shelf == .lessons { read(lesson) }
      }
      var left: LabLoop?
      let demo = entry.shelf == .demo ? try DemoDesign() : nil
      defer {
        if demo != nil { left?.draftFile?.remove() }
        demo?.remove()
      }
      while case .changed = ending {
        let lab = try open(demo?.path ?? entry.path, entry.shelf == .pair ? pair?.second : nil, left)
        if isNew, left == nil {
          lab.draftFile?.remove()
          lab.state.toggleWhatIf()
        }
        ending = lab.run()
        screen.takeBack(from: lab)
        left = lab
      }
      guard case .quit = ending else { return ending }
      // The lab may have written the design.
      read(position)
      // The terminal may have another size by now, and the person another taste.
      (state.glyphs, state.isMouseOn) = (screen.glyphs, screen.settings.isMouseOn)
      _ = state.handle(.resized(width: terminal.width, height: terminal.height))
      terminal.setMouse(state.isMouseOn)
    } catch {
      state.notice = error.message ?? "\(entry.name) cannot be opened"
    }
    return nil
  }
}
