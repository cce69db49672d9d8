import LabGraph
import LogBench
import LogPictures
import LogStories
import Primitives
import ProgressGraph
import Reporting
import Screen
import Stepping
import Text

/// One replicated log at full size: its machines, what they send and decide, and where there is room its entries.
struct ReplicasView {
  private let state: AppState
  let log: LogStatus

  /// The rows that the lanes keep before the table gets any.
  private static let leastLanes = 16

  /// The log of the selection, else the first of the design; nil if there is none.
  init?(_ state: AppState) {
    guard let log = state.logsOfSelection.first ?? state.moment.logs.first else { return nil }
    (self.state, self.log) = (state, log)
  }

  var headline: StyledLine {
    let title = state.graph.logAlone == nil ? "\(log.name) (\(log.runs))" : log.runs
    // Beside a lesson, the news needs the room.
    var line = StyledLine(
      state.lesson != nil && state.graph.logAlone == nil ? "" : "\(title): ", Style(.title, bold: true))
    if state.logView.showsAnatomy {
      return StyledLine(pieces: line.pieces + [.init("which machines do which job", .plain)])
    }
    let machines = log.machines
    let leaders = machines.filter(\.isOrderer)
    if let leader = leaders.first, leaders.count == 1 {
      line.append("\(leader.name) is the \(leader.title)", leader.style)
    } else if leaders.count > 1 {
      line.append(enumerated(leaders.map { "\($0.name) is a \($0.title)" }, limit: 3), Style(.warning, bold: true))
    } else if log.runs == LogProtocol.virtualLog.rawValue, machines.allSatisfy({ $0.health == .up }) {
      // It starts with the first append to its loglet.
      line.append("no sequencer is active")
    } else if machines.contains(where: { $0.state != nil }) {
      line.append("nobody orders", Style(.bad, bold: true))
    } else {
      line.append(counted(machines.count, "machine"))
    }
    let down = machines.filter { $0.health != .up || $0.isIsolated }
      .map { "\($0.name) is \($0.health == .up ? "isolated" : $0.health.rawValue)" }
    if !down.isEmpty { line.append("; " + enumerated(down, limit: 3), Style(.bad, bold: true)) }
    if let writes = state.outageWords {
      line.append("; writes \(writes.text).", writes.style)
      return line
    }
    // An orderer that stores nothing holds no copy, and equally long logs may end in different entries.
    let stores = Set(machines.filter { $0.part == .stores || $0.part == .ordersAndStores }.map(\.id))
    let ends = log.picture.rows.filter { $0.machine.map(stores.contains) ?? true }.compactMap { row in
      row.cells.lastIndex { $0.state != .hole && $0.state != .garbage }.map {
        (position: row.firstPosition + UInt64($0), epoch: row.cells[$0].epoch)
      }
    }
    let last = ends.max { ($0.epoch, $0.position) < ($1.epoch, $1.position) }
    let copies = ends.count { $0.position == last?.position && $0.epoch == last?.epoch }
    // The object store stands for a replicated one, and a host's copies are not in the picture.
    let isKnown = copies > 0 && !log.ordersPointers && log.picture.segments.last?.isHosted != true
    line.append(!isKnown ? "." : "; the last stored entry has \(counted(copies, "copy", "copies")).")
    return line
  }

  func draw(into grid: inout Grid, in area: Rect) {
    if state.logView.showsAnatomy, let anatomy = AnatomyView(log, glyphs: state.glyphs) {
      return anatomy.draw(into: &grid, in: area.cut(left: 1).1, isCompared: state.split != nil || state.sideArea != nil)
    }
    let parts = parts(of: area)
    if !parts.table.isEmpty { LogPane(state, showing: log).draw(into: &grid, in: parts.table) }
    ReplicaLanes(log, of: state, in: parts.lanes).draw(into: &grid)
    for (y, line) in zip(parts.footer.y..<parts.footer.maxY, parts.lines) {
      grid.write(line, at: Point(x: parts.footer.x, y: y), limit: parts.footer.width, glyphs: state.glyphs)
    }
  }

  func machine(at point: Point, in area: Rect) -> MachineID? {
    ReplicaLanes(log, of: state, in: parts(of: area).lanes).machine(at: point)
  }

  private func parts(of area: Rect) -> (table: Rect, lanes: Rect, footer: Rect, lines: [StyledLine]) {
    // By its machines and not by its lines, which come and go.
    let rows = max(log.machines.count, log.picture.rows.count) + 6
    let (table, rest) = area.cut(top: area.height >= rows + Self.leastLanes ? rows : 0)
    let inner = rest.cut(left: 1).1
    var lines = explanation(width: inner.width)
    var room = lines.isEmpty ? (inner.height - 9) / 3 : inner.height - (inner.height >= 14 ? 5 : 0)
    if lines.isEmpty {
      lines = LogLegend(log: log, glyphs: state.glyphs).lines(
        width: inner.width, hasTable: !table.isEmpty, hasBoxes: true)
      if log.picture.segments.count > 1, inner.height >= 7,
        let chain = log.picture.chain(width: inner.width - 6, glyphs: state.glyphs)
      {
        lines.insert(StyledLine(pieces: [.init("chain ", Style(.muted))] + chain.pieces), at: 0)
        room = max(1, room)
      }
    } else {
      lines = lines.suffix(max(0, room))
    }
    let (footer, lanes) = inner.cut(bottom: max(0, min(lines.count, room)))
    return (table, lanes, footer, lines)
  }

  private func explanation(width: Int) -> [StyledLine] {
    if state.moment.step == 0, let title = state.logView.story?.caption.first {
      return [StyledLine(title, Style(.title, bold: true)), StyledLine(state.logView.note ?? "")].flatMap {
        $0.wrapped(to: width, indent: 0, glyphs: state.glyphs)
      }
    }
    let lines = state.logExplanation.enumerated().flatMap { number, moment in
      StyledLine("\(number + 1). \(moment.event.sentence)", moment.event.style)
        .wrapped(to: width, indent: 3, glyphs: state.glyphs)
    }
    return lines.isEmpty ? [] : [StyledLine("Why the invariant is broken", Style(.title, bold: true))] + lines
  }
}

extension AppState {
  /// Empty until an invariant of a log alone is broken.
  var logExplanation: [LogStory.Moment] {
    moment.step >= history.logStory.violationStep ?? .max ? history.logStory.explanation : []
  }

  /// Each line jumps to its step.
  func logExplanationMenu() -> Menu {
    let items = logExplanation.enumerated().map { number, moment in
      Menu.Item(
        label: "\(number + 1). \(moment.event.sentence)", detail: "Enter goes to step \(moment.step)",
        effect: .command(.go(to: moment.step)), style: moment.event.style)
    }
    return Menu(title: "Why the invariant is broken", items: items)
  }

  /// What the latest fault has done to the writes of a log alone; nil before any.
  var outageWords: StyledLine.Piece? {
    guard graph.logAlone != nil, let outage = history.logStory.outages.last(where: { $0.step <= moment.step }) else {
      return nil
    }
    guard let end = outage.end, end.step <= moment.step else {
      return moment.step < history.tip ? .init("wait", Style(.warning)) : .init("have not resumed", Style(.bad))
    }
    return .init(outage.hasRecovery ? "resumed after \(end.after.rough)" : "go on", Style(.good))
  }
}

extension LogStatus.Machine {
  /// In the words of its protocol: `leader`, `sequencer`.
  var role: String { state?.role ?? "orderer" }

  /// For a sentence: `leader (term 3)`.
  fileprivate var title: String { role + (state?.details.first.map { " (\($0))" } ?? "") }

  var style: Style { Style(state?.epoch.map(Style.Role.init(epoch:)) ?? .plain, bold: isOrderer) }
}

extension Style.Role {
  /// Neighbouring epochs differ. The colours of failures and warnings are left out.
  init(epoch: UInt64) { self = [.good, .accent, .topic, .queue][Int(epoch % 4)] }
}

extension LogEvent {
  var style: Style {
    guard !isUnsafe else { return Style(.bad) }
    return switch kind {
    case .violation: Style(.bad, bold: true)
    case .fault, .truncation: Style(.warning)
    case .acknowledgement, .commit: Style(.good)
    case .append, .read, .restart: .plain
    case .suspicion, .vote, .leadership, .fence, .recovery, .membership, .segment, .holeFill: Style(.accent)
    }
  }
}
