public import LabEngine
import Primitives
public import Stepping
import Text

/// What makes a lesson of one step a challenge: any solution counts, for a score
/// (Sources/Terminal/Lessons/README.md#challenges).
public struct Challenge: Equatable, Sendable {
  public enum Unit: String, CaseIterable, Sendable {
    /// The learner changes the design until its expectations and scenarios hold.
    case edits
    /// The learner injects faults until the step's goal is met.
    case faults
  }

  public let unit: Unit
  /// The score of the author's solution.
  public let par: Int
  /// The highest score that counts.
  public let budget: Int
  /// Nodes and channels that must stay as they are, beside clients and externals.
  var fixed: [String] = []
  /// What a request has, beside the fields that the design names.
  var fields: [String] = []
  /// The longest time that the caller may wait in a run without faults.
  var answersWithin: SimDuration?
  /// Words that no fault may have, and no added setting on which the design relies.
  var forbidden: [String] = []

  /// The form in which words are compared, since a design may spell them in several ways.
  static func folded(_ word: String) -> String { word.lowercased().replacing("-", with: "_") }

  /// `3 edits`.
  public func words(for score: Int) -> String { counted(score, String(unit.rawValue.dropLast())) }

  /// The rules that the learner has to know.
  public var terms: String {
    let sentences = [
      "Par is \(words(for: par)), and the budget \(budget).",
      unit == .edits ? "An edit changes one setting. The goal, the clients and the capacity are given." : nil,
      fixed.isEmpty ? nil : "You cannot change \(enumerated(fixed.map { "`\($0)`" }, "or")).",
      forbidden.isEmpty ? nil : "Do it without \(enumerated(forbidden.map { "`\($0)`" }, "or")).",
    ]
    return sentences.compactMap(\.self).joined(separator: " ")
  }

  func verdict(for score: Int) -> ChallengeVerdict {
    score <= budget
      ? .solved(score: score) : .failed("this works, but with \(words(for: score)); the budget is \(budget)")
  }
}

/// What a challenge says to one design or one run.
public enum ChallengeVerdict: Equatable, Sendable {
  case solved(score: Int)
  /// It breaks a rule of the challenge.
  case refused(String)
  /// With the story of a run that shows it, if there is one.
  indirect case failed(String, story: [String] = [], run: Run? = nil)

  /// The run that a story tells.
  public struct Run: Equatable, Sendable {
    public let plan: RunPlan
    public let failure: Riddle?
  }

  public var score: Int? { if case .solved(let score) = self { score } else { nil } }
}

extension LessonPlay {
  /// The latest verdict of the challenge: a sentence, and then the story. Empty if there is none.
  public var verdictLines: [String] {
    guard let challenge = step.challenge, let verdict else { return [] }
    switch verdict {
    case .refused(let reason): return ["Refused: \(reason)."]
    case .failed(let reason, let story, _):
      return ["Not yet: \(reason)."] + story.enumerated().map { " \($0 + 1). \($1)" }
    case .solved(let score):
      let distance =
        score == challenge.par ? "par" : "\(abs(score - challenge.par)) \(score < challenge.par ? "under" : "over") par"
      let best = bestScore.flatMap { $0 < score ? " Your best is \($0)." : nil } ?? ""
      return [
        "Solved with \(challenge.words(for: score)): \(distance)."
          + (hasSeenSolution ? " You have seen the solution, so this is not scored." : best)
      ]
    }
  }
}
