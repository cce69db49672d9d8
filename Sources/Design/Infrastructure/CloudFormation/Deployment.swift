import Documents
import GraphFile
import Primitives

/// The values with which one template, with its nested stacks, is taken to be deployed.
///
/// Conditions and mapping keys read their parameters from here, so that they all see the same deployment.
final class Deployment {
  typealias Change = (name: String, value: String)

  /// A parameter that a condition or a mapping key reads, and that the overlay does not set.
  struct Input {
    let name: String
    /// The parameter's declaration, or else its first use.
    let key: Item
    /// The parameter's default; nil if its value has to be assumed.
    let usual: String?
    let allowed: [String]
    /// The values that the template compares the parameter with, or looks up by it.
    var offered: [String] = []
    /// True if a deployment with a value that is not offered would fail, because a mapping lacks that key.
    var isMappingKey = false

    /// The values worth trying, the likeliest first.
    var candidates: [String] {
      let all = allowed.isEmpty ? offered + (isMappingKey ? [] : [Deployment.other]) : allowed
      return
        (all.filter(Deployment.isProduction) + all.filter { ["true", "yes", "enabled"].contains($0.lowercased()) }
        + all.filter { $0 == Deployment.other } + all).withoutRepeats
    }

    var isStage: Bool {
      name.nameWords.contains(where: ["stage", "env", "environment"].contains)
        || (allowed + offered).contains(where: Deployment.isProduction)
    }
  }

  /// Stands for any value that the template does not mention.
  static let other = "VALUE"
  static let productionWords = ["prod", "production", "prd", "live"]
  private static let mostCandidates = 32

  /// The overlay's `parameters`.
  let given: Item?
  /// The assumed value of each input without a default.
  var assumed: [String: String] = [:] { didSet { verdicts = [:] } }
  /// The parts of the design that each input switches off, with the values that would switch them on.
  var leftOut: [String: [(part: String, changes: [Change])]] = [:]
  /// The parameters declared with `NoEcho`, whose defaults no note may quote. For lookup only.
  var noEcho: Set<String> = []
  /// The names of the inputs read so far in the innermost `recording`.
  private var reads: [String] = []
  private var inputs: [String: Input] = [:]
  /// The values that `trying` has changed.
  private var trial: [Change] = []
  /// The conditions evaluated so far, by condition and trial.
  private var verdicts: [[String]: (holds: Bool?, reads: [String])] = [:]

  init(given: Item?) { self.given = given }

  static func isProduction(_ value: String) -> Bool {
    let words = value.nameWords
    return words.contains(where: productionWords.contains) && !words.contains(where: ["non", "pre", "not"].contains)
  }

  subscript(name: String) -> Input? { inputs[name] }

  /// The value of an input, which is registered on first use.
  func read(_ name: String, at key: Item, usual: String? = nil, allowed: [String] = []) -> String {
    if let value = given?.at(name) { return value.texts.joined(separator: ",") }
    if inputs[name] == nil {
      inputs[name] = Input(name: name, key: key, usual: usual, allowed: Self.limited(allowed))
    }
    if !reads.contains(name) { reads.append(name) }
    return value(of: name)
  }

  func value(of name: String) -> String {
    trial.first { $0.name == name }?.value ?? assumed[name] ?? inputs[name]?.usual ?? inputs[name]?.candidates.first
      ?? Self.other
  }

  func offer(_ values: [String], for name: String, asMappingKeys: Bool = false) {
    guard var input = inputs[name] else { return }
    input.offered = Self.limited((input.offered + values).withoutRepeats)
    input.isMappingKey = input.isMappingKey || asMappingKeys && !values.isEmpty
    inputs[name] = input
    verdicts = [:]
  }

  /// Evaluates `body`, and returns the inputs that it read. An enclosing recording sees them too.
  func recording<Value>(_ body: () -> Value) -> (value: Value, reads: [String]) {
    let outer = reads
    reads = []
    defer { reads = (outer + reads).withoutRepeats }
    return (body(), reads)
  }

  /// Evaluates `body` for a deployment that differs in these values.
  func trying<Value>(_ changes: [Change], _ body: () -> Value) -> Value {
    trial = changes
    defer { trial = [] }
    return body()
  }

  /// Evaluates a named condition, once for each set of values.
  func verdict(on condition: String, _ evaluate: () -> Bool?) -> Bool? {
    let key = [condition] + trial.flatMap { [$0.name, $0.value] }
    let verdict = verdicts[key].map { ($0.holds, $0.reads) } ?? recording(evaluate)
    (verdicts[key], reads) = (verdict, (reads + verdict.1).withoutRepeats)
    return verdict.0
  }

  private static func limited(_ values: [String]) -> [String] {
    let first = Array(values.prefix(mostCandidates))
    return first + values.dropFirst(mostCandidates).filter(isProduction).prefix(1)
  }
}
