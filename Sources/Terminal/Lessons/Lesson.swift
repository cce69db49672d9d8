public import LabEngine
public import LogBench
import Primitives
import Stepping

/// A lesson as its folder has it: what to read, what to do, and by what the lab sees that it is done.
///
/// `docs/writing-lessons.md` tells authors what everything means.
public struct Lesson: Equatable, Sendable {
  /// What a lesson or a design lies in.
  public struct File: Equatable, Sendable {
    /// Without folders: `naive-checkout.yaml`.
    public var name: String
    public var bytes: [UInt8]

    public init(name: String, bytes: [UInt8]) { (self.name, self.bytes) = (name, bytes) }
  }

  public enum Reading: Equatable, Sendable {
    /// A code or a term of `headway explain`.
    case explain(String)
    case source(String, for: String)
  }

  /// What the lesson is started by and its progress kept under; nobody else's.
  public var id: String
  /// The real path of its folder, or `Lesson.course`. It tells lessons of one name apart.
  public var source = Lesson.course
  public static let course = "course"
  /// The number in its folder's name, which opens it too.
  public internal(set) var number: Int?
  public internal(set) var title = ""
  public internal(set) var summary = ""
  /// Words that people search for.
  public internal(set) var about: [String] = []
  public internal(set) var minutes = 10
  /// Lessons that are better done before.
  public internal(set) var needs: [String] = []
  /// The first is the one that it begins with. Empty if every step has a log.
  public internal(set) var designs: [File] = []
  /// At least one.
  public internal(set) var steps: [LessonStep] = []
  public internal(set) var aha = ""
  public internal(set) var readings: [Reading] = []
  /// True for a lesson that can be done on any design (`about`).
  public internal(set) var isAboutAny = false
  /// True for a lesson about the learner's own design: nobody knows its solutions.
  public private(set) var isAboutOwn = false
  /// Equal exactly if the files are.
  public internal(set) var contentHash: UInt64 = 0
  /// Of the design that it begins with (`LessonFingerprints`).
  var designHash: UInt64 = 0

  public var challenge: Challenge? { steps.first?.challenge }

  /// What it begins with.
  public var firstDesign: LoadedGraph {
    if let design = designs.first { return Lab.load(design.bytes, file: design.name) }
    guard let log = steps[0].log?.loaded else { preconditionFailure("the reader has required a design or a log") }
    return log
  }

  public func design(named name: String) -> File? { designs.first { $0.name == name } }

  /// The same lesson about a design of the learner's own; nil for one that needs the design it has.
  public func about(_ design: File) -> Lesson? {
    guard isAboutAny else { return nil }
    var lesson = self
    var fingerprinter = Fingerprinter(seed: contentHash)
    fingerprinter.feed(name: String(decoding: design.bytes, as: UTF8.self))
    (lesson.designs, lesson.contentHash, lesson.isAboutOwn) = ([design], fingerprinter.value, true)
    lesson.designHash = LessonFingerprints.ofDesign(design)
    // Progress with the lesson's own design is kept beside it.
    lesson.id = "\(id)-own"
    return lesson
  }
}

/// One thing to do or to answer.
public struct LessonStep: Equatable, Sendable {
  public struct Question: Equatable, Sendable {
    public enum Answer: Equatable, Sendable {
      case words([String])
      /// Computed from what the learner looks at, and how far off an answer may be.
      case value(Expression, within: Double)
    }
    public struct Choice: Equatable, Sendable {
      public var text: String
      /// Why this answer is wrong; nil for a right one.
      public var objection: String?
    }
    public var text: String
    /// The typed answers that are accepted.
    public var answer: Answer
    /// The numbered answers; empty if the answer can only be typed.
    public var choices: [Choice] = []
  }

  /// A state from which the goal cannot be reached any more.
  public struct DeadEnd: Equatable, Sendable {
    public var when: Expression
    public var text: String
    /// Leads there from where the step begins, which the checker tries.
    public var way: [Move]
  }

  /// Where it stands in the lesson's file, from 1.
  public internal(set) var line: Int
  /// Keys are written by what they do: `<faultMenu>` (`KeyedText`).
  public internal(set) var text = ""
  public internal(set) var task = ""
  /// Empty where the learner goes on from where they stand.
  public internal(set) var begin: [Move] = []
  /// The view that opens when the step begins.
  public internal(set) var view: View?
  /// True if the rest of the run is hidden until the step is done.
  public internal(set) var isGuess = false
  /// True if the learner can answer before the goal is reached, as a guess.
  public internal(set) var asksFirst = false
  /// A log that runs alone during this step, in place of the design.
  public internal(set) var log: BenchRecipe?
  /// A design of the lesson, or with `log` a protocol, to be shown side by side.
  public internal(set) var beside: String?
  public internal(set) var challenge: Challenge?
  /// The design that the step offers in place of the current one.
  public internal(set) var edit: Lesson.File?
  public internal(set) var goal: Expression?
  public internal(set) var question: Question?
  public internal(set) var search: BenchOrder?
  public internal(set) var deadEnds: [DeadEnd] = []
  /// From a nudge to the very keys.
  public internal(set) var hints: [String] = []
  public internal(set) var solution: [Move] = []
  public internal(set) var done = ""
  /// Of what it asks (`LessonFingerprints`).
  var goalHash: UInt64 = 0
}

/// Something wrong with a lesson, at a place of its file.
public struct LessonMistake: Error, Equatable, Sendable {
  /// Counted from 1.
  public var line: Int
  public var column: Int
  public var message: String

  public init(line: Int, column: Int = 1, _ message: String) {
    (self.line, self.column, self.message) = (line, column, message)
  }
}

extension BenchRecipe {
  /// Nil if its settings are invalid.
  var loaded: LoadedGraph? { try? Lab.load(self, file: order.kind.rawValue) }
}
