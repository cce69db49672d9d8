import Primitives
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping

/// The charts of a run at full size, below a sentence on how the design coped with its load.
struct LoadView {
  let state: AppState

  var headline: StyledLine {
    guard let load = state.history.load else { return advice }
    guard !state.hidesFuture else { return StyledLine("The load is \(load.load).") }
    var line = StyledLine(opening(load) + " ")
    let answers = load.mainAnswers.first { $0.overload != nil } ?? load.mainAnswers.first
    if let answers { line.pieces.append(outcome(answers, load)) }
    if let channel = load.channels.first(where: { $0.overload != nil }) {
      let text = " The backlog of \(channel.name) reaches \(thousands(channel.mostWaiting)) and does not drain in time."
      line.append(text, Style(.bad, bold: true))
    } else if let afterwards = load.afterwards, afterwards > .start,
      let channel = load.channels.max(by: { $0.mostWaiting < $1.mostWaiting }), channel.undrained >= .seconds(1)
    {
      // Answers alone would hide that accepted work still waits.
      let text = " \(thousands(channel.mostWaiting)) wait in \(channel.name), up to \(channel.oldest.rough)."
      line.append(text, Style(.warning))
      if TextWidth.of(line.text, glyphs: state.glyphs) > state.width - 3 { line.pieces.removeFirst() }
    }
    return line
  }

  func draw(into grid: inout Grid, in area: Rect) {
    let (load, steps) = (LoadCharts(state), StepCharts(state))
    let names = state.history.load == nil ? steps.names : load.names
    guard !names.isEmpty else {
      return grid.write(note: "this run has nothing to chart", in: area, glyphs: state.glyphs)
    }
    let longest = names.map { TextWidth.of($0, glyphs: state.glyphs) + 2 }.max() ?? 0
    let left = area.x + (area.height > 2 * names.count ? ChartStack.scaleWidth + 2 : min(area.width / 2, longest))
    let columns = left..<max(left, area.maxX - ChartStack.valueWidth)
    guard columns.count > 2 else { return }
    let axis =
      state.history.chartedLength.map { ChartAxis(columns: columns, length: $0) }
      ?? ChartAxis(columns: columns, steps: state.history.tip)
    ChartStack(axis.isTime ? load.charts(on: axis) : steps.charts(on: axis), on: axis, of: state)
      .draw(into: &grid, in: area)
  }

  private var advice: StyledLine {
    var line = StyledLine("No load in this run. ")
    let search = state.keys.binding(of: .load)?.keys.first?.name ?? state.keys.keyName(of: .palette) + "load"
    line.append("\(search) finds the limit, or use --load '20/s for 30s'.", Style(.muted))
    return line
  }

  private func opening(_ load: LoadReport) -> String {
    let outages = state.digest.faults.filter { $0.start.outageName != nil }
    guard let afterwards = load.afterwards else {
      return "The \(outages.last { $0.end == nil }?.start.outageName ?? "fault") never ends."
    }
    guard afterwards > .start else { return "The load is \(load.load)." }
    guard let outage = outages.last(where: { $0.end?.time == afterwards })?.start.outageName else {
      return "The last disturbance ended at \(afterwards.rough)."
    }
    return "The \(outage) ended at \(afterwards.rough)."
  }

  private func outcome(_ answers: LoadReport.Answers, _ load: LoadReport) -> StyledLine.Piece {
    let answered = answers.within == nil ? "answered" : "answered in time"
    let bad = Style(.bad, bold: true)
    func share(_ outcomes: LoadReport.Outcomes) -> String { "\(100 * outcomes.inTime / max(1, outcomes.started))%" }
    guard let afterwards = load.afterwards, afterwards > .start, let since = answers.periods.last?.outcomes,
      since.started > 0, answers.whole.outcomes.inTime < answers.whole.outcomes.started
    else {
      let all = answers.whole.outcomes
      let isMet = answers.overload == nil && Double(all.inTime) >= answers.share * Double(all.started)
      return .init("\(share(all)) of \(thousands(all.started)) requests are \(answered).", isMet ? Style(.good) : bad)
    }
    if let back = answers.servedFrom {
      let text = "Requests are \(answered) from \(back.rough) on"
      return answers.overload == nil ? .init(text + ".", Style(.good)) : .init(text + ", later than expected.", bad)
    }
    let subject = since.inTime == 0 ? "No request has" : "\(share(since)) of the requests have"
    return .init("\(subject) been \(answered) since.", bad)
  }
}
