import Documents
import Primitives
import Remedies
import Results
import Text

/// What is said below the edits of a remedy, in `fix`, in advice, in JSON and in the lab.
package struct RemedyNotes: Sendable {
  let patterns: [String]
  let behaviorChanges: [String]
  /// Clauses, the changes of behaviour first. Empty if nothing was measured, and the edits imply no cost.
  let price: [String]
  private(set) var inPractice: [String]
  /// Each continues "this assumes that".
  let assumptions: [String]
  /// What the user has to answer with yes before making the edits.
  private(set) var questions: [String]
  /// True if there is no such question, here or above.
  package let isSafe: Bool

  /// - Parameter measured: what runs with and without the remedy have shown; nil if there were none.
  init(_ remedies: [Advice.Remedy], changing behavior: [BehaviorChange] = [], measured: [String]? = nil) {
    patterns = remedies.compactMap(\.pattern).withoutRepeats
    behaviorChanges = behavior.map(\.sentence).withoutRepeats
    let parts = remedies.flatMap(\.newParts).withoutRepeats
    var costs = behaviorChanges + (measured ?? []) + remedies.compactMap(\.drawback).withoutRepeats
    if !parts.isEmpty { costs.append("you also have to run \(enumerated(parts))") }
    let isFree = costs.isEmpty && measured != nil
    price = isFree ? ["none in these runs: nothing new waits, fails, is parked or is answered early"] : costs
    inPractice = remedies.inOrderOfTitle.flatMap(\.inPractice).withoutRepeats
    assumptions = remedies.compactMap(\.assumption).withoutRepeats
    questions = remedies.compactMap(\.question).withoutRepeats + behaviorChanges.map { "is it acceptable that \($0)?" }
    isSafe = questions.isEmpty
  }

  /// What other remedies may have in common with this one.
  var remarks: [String] { inPractice + questions }

  /// The same without the `remarks` that the reader has seen.
  func omitting(_ said: [String]) -> RemedyNotes {
    var notes = self
    notes.inPractice.removeAll(where: said.contains)
    notes.questions.removeAll(where: said.contains)
    return notes
  }

  /// `inPractice` with one line for all code, and one for each product.
  var practiceLines: [String] {
    inPractice.grouped { $0.prefix { $0 != ":" } }.map { alike in
      ([alike[0]] + alike.dropFirst().map { String($0.drop { $0 != ":" }.dropFirst(2)) }).joined(separator: "; ")
    }
  }

  /// All of it, without full stops.
  package var sentences: [String] { costSentences + [mark.capitalizedFirst] }

  package var costSentences: [String] { priceSentences + practiceLines.map(\.capitalizedFirst) }

  package var priceSentences: [String] { price.isEmpty ? [] : ["Price: " + price.joined(separator: "; ")] }

  /// That the edits are safe, or the questions on which they rest. It begins in lower case.
  package var mark: String {
    isSafe ? "safe" : "ask first: " + (questions.isEmpty ? "as above" : questions.joined(separator: " And "))
  }
}

extension [Advice.Remedy] {
  /// As in a title: keys and dead letters often only complete another pattern, and plain settings come last.
  var inOrderOfTitle: Self {
    let minor = [RemedyPattern.idempotencyKey, .deadLetters, .saga].map(\.name)
    func rank(_ remedy: Element) -> Int { remedy.pattern.map { minor.contains($0) ? 1 : 0 } ?? 2 }
    return sorted { rank($0) < rank($1) }
  }
}

extension JSONWriter {
  mutating func fields(of notes: RemedyNotes, hasEdits: Bool = true) {
    words("patterns", notes.patterns)
    words("assumptions", notes.assumptions)
    field("safe", notes.isSafe && hasEdits)
    words("questions", notes.questions)
    words("price", notes.price)
    words("behaviorChanges", notes.behaviorChanges)
    words("inPractice", notes.inPractice)
  }

  mutating func fields(of advice: Advice) {
    words("edits", advice.remedies.map(\.edit))
    fields(of: advice.notes, hasEdits: !advice.remedies.isEmpty)
    words("remaining", (advice.remaining + advice.remainingConsequences).map(\.words) + advice.remainingFindings)
    field("obstacle", advice.obstacle?.words)
    field("coversEveryFault", advice.coversEveryFault)
    list("alsoEnds", advice.alsoEnds) { $0.field("violation", $1) }
  }
}
