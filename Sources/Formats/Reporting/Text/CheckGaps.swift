import Results
import Text

extension GraphReport {
  /// What a check left out, cut short or could not test. The short report prints all of it, whatever the verdict.
  func gaps(for command: Report.Command) -> [String] {
    var gaps = checks.contains(.rules) ? [] : ["the design rules"]
    gaps += budgets.filter { $0.holds == nil }.map { "budget \($0.name)" }
    guard command == .check else { return gaps }
    if !checks.contains(.scenarios) { gaps.append("the scenarios") }
    gaps += scenarios.filter { !$0.isComplete }.map { "the end of scenario \(clipped($0.name)), which was cut off" }
    gaps += regressions.filter { $0.state == .open }.map { "the end of the saved run \($0.run)" }
    if searchesForEvidence { return gaps }
    gaps += searchGaps
    gaps += unjudgedWords
    for part in coverage?.parts ?? [] where ["nodes", "steps"].contains(part.name) && !part.missing.isEmpty {
      gaps.append("\(part.noun) that no run reached: \(abridged(part.missing))")
    }
    if search?.faults == 1, let steps = coverage?.afterFault, !steps.isEmpty {
      gaps.append("faults in steps that only run after another fault (--faults 2): \(abridged(steps))")
    }
    return gaps
  }

  private var searchGaps: [String] {
    guard let search else { return ["faults outside the scenarios"] }
    var gaps = [search.gap ?? search.roundsLeftWords].compactMap(\.self)
    if search.faults == 0, search.isComplete { gaps.append("the search of single faults") }
    if search.isComplete,
      search.violations.contains(where: { $0.faults.isEmpty && $0.expectations.contains("settles") })
    {
      gaps.append("faults in a run that never settles")
    }
    if let holds = search.races?.holds, search.rounds.hasFinished(.deepRaces) {
      gaps.append("races that need more than \(counted(holds, "hold"))")
    }
    if let holds = search.races?.holdsAfterFault, search.rounds.hasFinished(.racesAfterFaults) {
      gaps.append("races after a fault that need more than \(counted(holds, "hold"))")
    }
    if let bound = search.interleavings?.bound { gaps.append("the remaining interleavings (\(bound.words))") }
    if search.interleavings?.heldBack == true { gaps.append("interleavings with a leader election") }
    if let length = search.maxOutage { gaps.append("outages longer than \(length) (`max_outage`)") }
    gaps += search.outageGaps ?? []
    if let readers = search.readersFromLatest {
      gaps.append("an outage of \(abridged(readers)) before the first commit (`start: latest`)")
    }
    func add(_ reason: Omission, _ words: (Int) -> String) {
      if search.omissions[reason] > 0 { gaps.append(words(search.omissions[reason])) }
    }
    add(.branchCombination) { "\(counted($0, "combination")) of branches" }
    add(.combinationWithoutFaults) { "faults in \(counted($0, "combination")) of branches" }
    add(.startCombination) { "\(counted($0, "group")) of entry points started together" }
    add(.distantRequest) { _ in "a second request after the window of a stream job" }
    add(.unrealisticEnd) { "lost or unfinished work in \(counted($0, "run")) with a very late request or answer" }
    add(.equalAttempt) { "\(counted($0, "fault")) in attempts or firings like earlier ones (--every-fault)" }
    add(.counterValue) { _ in "some races while a counter is far from its thresholds (--every-fault)" }
    if search.represented > 0 {
      gaps.append("\(counted(search.represented, "fault")) at equivalent points (--every-fault)")
    }
    return gaps
  }
}
