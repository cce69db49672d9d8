import Results
import Text

extension Omissions.Entry {
  /// `12 faults with the same effect as another`.
  var words: String { "\(counted(count, reason.words.noun)) \(reason.words.detail)" }
}

extension Omission {
  /// What is left out.
  var words: (noun: String, detail: String) {
    switch self {
    case .sameEffect: ("fault", "with the same effect as another")
    case .sameState: ("pair", "of faults that reached a known state")
    case .otherSection: ("fault", "left to another section")
    case .branchCombination: ("combination", "of branches that were each taken on another path")
    case .combinationWithoutFaults: ("combination", "of branches run only without faults")
    case .startCombination: ("group", "of entry points not started together")
    case .distantRequest: ("later request", "after the window of a stream job")
    case .unrealisticEnd: ("run", "with a very late request or answer, judged only for lasting harm")
    case .repeatedKill: ("outage length", "between the first and last kill at `max_runtime`")
    case .unpaired: ("long outage", "not combined with a second fault")
    case .notReordered: ("run", "with two faults, without an end or out of range, not reordered")
    case .laterAppend: ("injection point", "after the fourth append or checkpoint")
    case .laterRepetition: ("injection point", "for a second fault, after the third repetition")
    case .beforeRace: ("fault", "tried before the same race on another path")
    case .sameRaces: ("run", "not reordered, as another one has the same races")
    case .raceOrder: ("order", "with more holds than the bound")
    case .counterValue: ("order", "not varied at values of a counter far from its thresholds (--every-fault)")
    case .equalAttempt: ("fault", "in attempts or firings like earlier ones (--every-fault)")
    case .symmetry: ("fault", "at equivalent points (--every-fault)")
    case .knownOutcome: ("fault", "with a known outcome on another path (--every-fault)")
    case .outageLength: ("outage length", "between two with the same outcome (--every-fault)")
    case .noFinding: ("fault", "not needed to show a finding (--every-fault)")
    case .sectionWithoutFinding: ("section", "without a finding (--every-fault)")
    case .notRequested: ("fault", "not asked for")
    case .laterCycle: ("fault", "after the first cycle of a run that never settles")
    case .cutRun: ("run", "followed only briefly")
    case .endlessPath: ("execution path", "without an end")
    case .bound: ("run", "beyond the bound")
    case .unsearchedPath: ("execution path", "beyond the bound")
    case .unsearchedSection: ("section", "beyond the bound")
    }
  }
}
