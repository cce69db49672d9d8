import GraphDrawing
import LogPictures
import Screen
import Stepping
import Text

/// One replicated log at full size: its entries, its machines and the messages between them.
struct ReplicasView {
  private let state: AppState
  private let log: LogStatus

  /// The log of the selection, else the first of the design; nil if there is none.
  init?(_ state: AppState) {
    guard let log = state.logsOfSelection.first ?? state.moment.logs.first else { return nil }
    (self.state, self.log) = (state, log)
  }

  var headline: StyledLine {
    var line = StyledLine("\(log.name) (\(log.runs)): ", Style(.title, bold: true))
    let rows = log.picture.rows
    let leaders = rows.filter(\.isLeader)
    if leaders.count == 1 {
      line.append("\(leaders[0].name) is the \(leaders[0].title)", leaders[0].termStyle)
    } else if leaders.count > 1 {
      line.append(enumerated(leaders.map { "\($0.name) is a \($0.title)" }, limit: 3), Style(.warning, bold: true))
    } else if rows.contains(where: { $0.term != nil }) {
      line.append("no leader", Style(.bad, bold: true))
    } else {
      line.append(counted(log.machines.count, "machine"))
    }
    let down = log.machines.filter { $0.health != .up }.map { "\($0.name) is \($0.health.rawValue)" }
    if !down.isEmpty { line.append("; " + enumerated(down, limit: 3), Style(.bad, bold: true)) }
    let ends = rows.filter { !$0.cells.isEmpty }.map { $0.firstPosition + UInt64($0.cells.count) }
    let copies = ends.count { $0 == ends.max() }
    line.append(copies == 0 ? "; the log is empty." : "; the last entry has \(counted(copies, "copy", "copies")).")
    return line
  }

  func draw(into grid: inout Grid, in area: Rect) { LogPane(state, showing: log).draw(into: &grid, in: area) }
}

extension LogPicture.Row {
  /// True for the machine that orders the entries, whatever its protocol calls it.
  var isLeader: Bool { isUp && ["leader", "proposer", "writer", "sequencer"].contains(role.prefix { $0 != " " }) }

  /// The term, epoch or ledger that ends the role, as in `leader t3`.
  var term: UInt64? {
    let words = role.split(separator: " ")
    return words.count > 1 ? words.last.flatMap { UInt64($0.dropFirst()) } : nil
  }

  /// The role for a sentence: `leader (t3)`.
  fileprivate var title: String { term == nil ? role : role.replacing(" ", with: " (") + ")" }

  var termStyle: Style { Style(term.map(Style.Role.init(term:)) ?? .plain, bold: isLeader) }
}

extension Style.Role {
  /// Neighbouring terms differ. The colours of failures and warnings are left out.
  init(term: UInt64) { self = [.good, .accent, .topic, .queue][Int(term % 4)] }
}

extension AppState {
  /// Selects the owner of the next or the previous log.
  mutating func moveInReplicas(_ direction: Direction) {
    let owners = moment.logs.compactMap(\.place)
    guard !owners.isEmpty else { return }
    let present = logsOfSelection.first?.place.flatMap(owners.firstIndex) ?? 0
    let isBack = direction == .left || direction == .up
    reveal(owners[(present + (isBack ? owners.count - 1 : 1)) % owners.count])
  }
}
