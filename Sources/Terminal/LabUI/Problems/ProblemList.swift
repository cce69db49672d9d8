import LabEngine
import ProgressGraph
import Reporting
public import Results
import Screen
import Text

/// What the check of the design has found so far.
public struct ProblemList: Sendable {
  public enum Status: Equatable, Sendable {
    case notStarted
    /// With its progress as text.
    case running(String)
    /// The user stopped it.
    case stopped
    case finished
  }

  public internal(set) var status = Status.notStarted
  public private(set) var violations: [ViolationReport] = []
  /// One for each violation, then failing scenarios, saved runs, and errors that no run shows.
  private(set) var problems: [Menu.Item] = []
  /// What keeps an empty list from meaning that the design is sound.
  private(set) var caveats: [Menu.Item] = []
  /// Nil until the user has opened a problem.
  var cursor: Int?

  var items: [Menu.Item] { problems + caveats }

  /// Takes the findings of a check that is still running.
  mutating func show(_ found: [ViolationReport]) {
    let selected = cursor.flatMap { violations.dropFirst($0).first }
    violations = found
    (problems, caveats) = (found.enumerated().map(Self.item), [])
    cursor = found.firstIndex { $0.code == selected?.code && $0.subject == selected?.subject }
  }

  mutating func show(_ report: GraphReport) {
    // Showing the same result again must not move the cursor off a scenario.
    let kept = violations == report.search?.violations ?? [] ? cursor : nil
    show(report.search?.violations ?? [])
    (status, cursor) = (.finished, cursor ?? kept)
    problems += report.scenarios.enumerated().filter { !$0.element.passed }.map { position, scenario in
      Menu.Item(
        label: "scenario \(scenario.name) fails", detail: "Enter runs it", effect: .command(.showScenario(position)),
        style: Style(.bad))
    }
    problems += report.regressions.filter { $0.state != .fixed }.map { saved in
      Menu.Item(
        label: "saved run \(saved.run): \(saved.state.rawValue)", effect: nil, refusal: "headway replay shows it",
        style: Style(.bad))
    }
    problems += (report.diagnostics + report.findings)
      .filter { $0.severity == .error && !$0.isSuppressed && $0.shownBy == nil }
      .map { Menu.Item(label: "\($0.code) at \($0.subject)", effect: nil, refusal: $0.message, style: Style(.bad)) }
    if problems.isEmpty {
      // A scenario that declares its outcome passes, but still breaks its expectation.
      problems = report.expectations.filter(\.isBroken).map {
        Menu.Item(label: "broken: \($0.name)", effect: nil, refusal: "a scenario declares it", style: Style(.warning))
      }
    }
    caveats = report.expectations.compactMap { expectation in
      expectation.notJudged.map { Menu.Item(label: "not tested: \(expectation.name)", effect: nil, refusal: $0) }
    }
    caveats += report.reservationWords.map { Menu.Item(label: $0, effect: nil, refusal: "headway check says more") }
    if report.isOpen || report.search == nil {
      caveats.append(Menu.Item(label: "search incomplete", effect: nil, refusal: "headway check says why"))
    }
  }

  private static func item(_ position: Int, _ violation: ViolationReport) -> Menu.Item {
    let declared = violation.isDeclared && violation.isEvidence != true ? " (declared)" : ""
    let faults = violation.faults.isEmpty ? "without any fault" : violation.faults.texts.joined(separator: " ")
    return Menu.Item(
      key: AppState.digit(position), label: violation.code.headline(of: violation.subject) + declared,
      detail: (violation.raceWords ?? faults) + (violation.sharingWords.map { "; \($0)" } ?? ""),
      effect: .command(.showFinding(position)), style: Style(violation.isDeclared ? .warning : .bad))
  }
}

extension AppState {
  /// Moves the cursor of the list, and shows the failure that it lands on.
  mutating func moveInProblems(to line: Int) -> [Command] {
    let items = problems.items
    guard !items.isEmpty else { return [] }
    let line = min(max(0, line), items.count - 1)
    problems.cursor = line
    notice = items[line].refusal ?? ""
    guard case .command(let command)? = items[line].effect else { return [] }
    playback.isPlaying = false
    return [command]
  }
}
