import GraphFile
import Primitives

/// Finds the open defaults with which a design fails, in few trials.
///
/// Keys are tried apart, because one default can hide another's harm: a reader that skips a record never repeats it.
/// All nodes share the trial of a key until that fails. A last trial has all defaults that were harmless so far.
struct DefaultSearch: Sendable {
  private(set) var harmful: [(defaults: [OpenDefault], failure: DefaultTrial.Failure)] = []
  private(set) var unfinished: [OpenDefault] = []
  private(set) var harmless: [OpenDefault] = []
  /// False once `harmless` comes from more than one trial.
  private var haveRunTogether = true
  private let trial: DefaultTrial

  init(_ defaults: [OpenDefault], _ trial: DefaultTrial) {
    self.trial = trial
    let groups = defaults.grouped(by: \.key)
    add(trial.crew.map(groups.count) { DefaultSearch(ofOneKey: groups[$0], trial) })
    if !haveRunTogether { tryTogether() }
  }

  private init(ofOneKey defaults: [OpenDefault], _ trial: DefaultTrial) {
    self.trial = trial
    var rest: [OpenDefault] = []
    for open in defaults {
      if open.key == .poll, let failure = trial.failure(ofFullPoll: open) {
        harmful.append(([open], failure))
      } else {
        rest.append(open)
      }
    }
    if !rest.isEmpty { add([DefaultSearch(bisecting: rest, trial, after: nil)]) }
  }

  /// - Parameter earlier: the failure of a trial with these defaults and others.
  private init(bisecting defaults: [OpenDefault], _ trial: DefaultTrial, after earlier: DefaultTrial.Failure?) {
    self.trial = trial
    // The failure of a single default is reported, so it must not depend on the others.
    switch trial.outcome(with: defaults, after: defaults.count > 1 ? earlier : nil) {
    case .passes: harmless = defaults
    case .unfinished: unfinished = defaults
    case .fails(let failure) where defaults.count == 1: harmful = [(defaults, failure)]
    case .fails(let failure):
      let halves = [defaults[..<(defaults.count / 2)], defaults[(defaults.count / 2)...]]
      add(trial.crew.map(2) { DefaultSearch(bisecting: Array(halves[$0]), trial, after: failure) })
    }
  }

  private mutating func add(_ parts: [DefaultSearch]) {
    for part in parts {
      if !part.haveRunTogether || !harmless.isEmpty && !part.harmless.isEmpty { haveRunTogether = false }
      harmful += part.harmful
      unfinished += part.unfinished
      harmless += part.harmless
    }
  }

  private mutating func tryTogether() {
    while harmless.count > 1 {
      switch trial.outcome(with: harmless) {
      case .passes: return
      case .unfinished: unfinished += exchange(&harmless, with: [])
      case .fails(var failure):
        var needed = harmless
        for open in harmless where needed.count > 1 {
          let others = needed.filter { $0 != open }
          guard case .fails(let remaining) = trial.outcome(with: others) else { continue }
          needed = others
          failure = remaining
        }
        harmful.append((needed, failure))
        harmless.removeAll(where: needed.contains)
      }
    }
  }
}
