import LabEngine
import ProgressGraph
import Tracing

extension LabSession {
  /// A fault that was added to a run with other faults. Each is named in two words: `crash pay`.
  public struct AddedFault: Equatable, Sendable {
    public let name: String
    /// Never empty.
    public let earlier: [String]
    /// False for a fault of one message in flight, which another run need not have.
    public let canStandAlone: Bool
  }

  /// The fault with which the present branch began; nil if it began otherwise, or that is its only fault.
  public var addedFault: AddedFault? {
    guard case .fork(let origin, let intervention) = branches[point.branch].beginning, intervention.injectsFault
    else { return nil }
    let (name, earlier) = (intervention.text.firstWords.joined(separator: " "), faultNames(before: origin))
    let canStandAlone = if case .fault = intervention { true } else { false }
    return earlier.isEmpty ? nil : AddedFault(name: name, earlier: earlier, canStandAlone: canStandAlone)
  }

  /// The faults that a branch from this point inherits.
  func faultNames(before point: LabPoint) -> [String] {
    let recipe = recipe(of: point.branch)
    var faults: [Fault?] = recipe.plan.faults
    var messages: [String] = []
    for deed in recipe.deeds where deed.step <= point.step {
      if case .fault(let fault) = deed.intervention { faults.append(fault) }
      if case .message = deed.intervention { messages.append(deed.intervention.text) }
      if case .withdraw(let position, _) = deed.intervention, faults.indices.contains(position) {
        faults[position] = nil
      }
    }
    let texts = faults.compactMap(\.self).filter { !$0.kind.isHold }.map(\.text) + messages
    return texts.map { $0.firstWords.joined(separator: " ") }
  }
}

extension Intervention {
  var injectsFault: Bool {
    switch self {
    case .fault, .message: true
    case .heal, .withdraw, .healAll, .quiet, .input, .next, .skipped: false
    }
  }
}

extension String {
  /// Of the text of a fault or an intervention, the two words that say most: `crash`, `pay`.
  var firstWords: [Substring] {
    Array(split { !$0.isLetter && !$0.isNumber && !"-_/".contains($0) }.filter { $0 != "the" }.prefix(2))
  }
}
