package import DesignDiff
import Primitives
package import Results

/// Puts what a check has found into the names of another version.
extension Renames {
  /// For comparing: its subjects, expectations and ways. Its runs still fit the new version.
  package func oldSpelling(_ violation: ViolationReport) -> ViolationReport {
    guard !pairs.isEmpty else { return violation }
    var old = violation
    old.subject = oldSpelling(violation.subject)
    old.alike = violation.alike.map(oldSpelling)
    old.expectations = violation.expectations.map(oldSpelling)
    for (index, found) in violation.ways.enumerated() {
      old.ways[index].way = found.way.respelled(oldSpelling)
      old.ways[index].load = found.load.map(oldSpelling)
      old.ways[index].windowsOfNode = found.windowsOfNode.map { $0.respelled(oldSpelling) }
    }
    return old
  }

  package func newSpelling(_ change: Worsening) -> Worsening {
    Worsening(
      was: change.was?.respelled(newSpelling), now: change.now.respelled(newSpelling), isMilder: change.isMilder)
  }

  package func newSpelling(_ change: Improvement) -> Improvement {
    Improvement(
      was: change.was.respelled(newSpelling), now: change.now?.respelled(newSpelling), isRarer: change.isRarer)
  }
}

extension FailureWay {
  func respelled(_ spell: (String) -> String) -> FailureWay {
    var way = self
    way.variant = spell(variant)
    way.places = needsFault ? places.map(spell).sorted() : places.map(spell)
    way.window = window?.respelled(spell)
    return way
  }
}

extension CrashWindow {
  fileprivate func respelled(_ spell: (String) -> String) -> CrashWindow {
    CrashWindow(node: spell(node), change: spell(change))
  }
}

extension FailureID {
  package func respelled(_ spell: (String) -> String) -> FailureID {
    FailureID(
      code, spell(subject), members: members.map(spell), terms: terms?.map { Term(spell($0.name), states: $0.states) })
  }
}

extension RandomWitness {
  package func respelled(_ spell: (String) -> String) -> RandomWitness {
    var witness = self
    witness.faults = faults.map(spell)
    witness.run.starts = run.starts?.map(spell)
    witness.run.choices.responseTimes = run.choices.responseTimes.map { .init(at: spell($0.step), $0.length) }
    return witness
  }
}
