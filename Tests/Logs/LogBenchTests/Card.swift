import LabTesting
import LogBench
import Primitives
import Testing

/// A schedule that breaks something when one rule is left out, and its control: the same with the rule in its place.
struct Card: Sendable, CustomTestStringConvertible {
  let name: String
  let kind: BenchKind
  /// Settings and budgets, as `storage_servers=1 crashes=1`. There are two clients.
  let setup: String
  /// A knob, or a setting that trades a guarantee away.
  let weakened: String
  /// Steps separated by `;`, or the path of a file of steps.
  let script: String
  /// Among the invariants that the last step breaks.
  let breaks: [String]
  /// What the trace of the control has, in this order.
  let control: [String]
  /// False where the schedule has more faults than its settings claim to survive.
  var isTolerated = true

  var testDescription: String { name }

  static func order(_ kind: BenchKind, _ choices: String) -> BenchOrder {
    var order = BenchOrder(kind)
    order.clients = 2
    for choice in choices.split(separator: " ") {
      let (name, value) = (String(choice.prefix { $0 != "=" }), String(choice.drop { $0 != "=" }.dropFirst()))
      if let budget = Budget.allCases.first(where: { $0.name == name }), let limit = Int(value) {
        order.limits[budget] = limit
      } else if name == "clients", let count = Int(value) {
        order.clients = count
      } else if kind.settings.contains(where: { $0.name == name }) {
        order.settings.append(.init(name, value))
      } else {
        order.weakened.append(.init(name, value))
      }
    }
    return order
  }

  static func search(_ kind: BenchKind, _ choices: String, _ mode: BenchOrder.Mode) throws -> BenchFinding {
    var order = order(kind, choices)
    order.mode = mode
    return try order.carryOut(crew: OneByOne()) { _ in true }.finding
  }

  func order(isWeakened: Bool) throws -> BenchOrder {
    var order = Self.order(kind, setup + (isWeakened ? " " + weakened : ""))
    let text = script.hasSuffix(".steps") ? TextFile.read(Repository.path(script)) : script.replacing(";", with: "\n")
    order.script = BenchScript(try #require(text), name: name)
    return order
  }

  func play(isWeakened: Bool) throws -> BenchReport {
    try order(isWeakened: isWeakened).carryOut(crew: OneByOne()) { _ in true }
  }

  func check() throws {
    let broken = try play(isWeakened: true).finding
    #expect(broken.verdict == (breaks.isEmpty ? .pass : isTolerated ? .fail : .beyond))
    #expect(breaks.allSatisfy(broken.brokenLaws.contains), "\(broken.brokenLaws)")
    let sound = try play(isWeakened: false)
    #expect(sound.finding.verdict == .pass)
    var rest = sound.trace[...]
    for line in control {
      let place = try #require(rest.firstIndex { $0.hasPrefix(line) }, "`\(line)` in \(sound.trace)")
      rest = rest[(place + 1)...]
    }
  }
}

extension BenchReport {
  /// Every step, followed by what it announced.
  var trace: [String] { told.flatMap { [$0.words] + $0.observations } }
}
