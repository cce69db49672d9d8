import DesignRules
import Documents
import Primitives
package import ProgressGraph
package import Results
import Text

extension Change {
  /// True for a `tx` that commits nothing together, and only stops a repeat.
  var wrapsOneStep: Bool {
    operations.contains { if case .group(let first, let last) = $0 { first == last } else { false } }
  }

  /// Follows the description of edits that went through these YAML anchors.
  package static func suffix(sharing anchors: [String]) -> String {
    let names = anchors.withoutRepeats.map { "`&\(clipped($0))`" }
    return names.isEmpty ? "" : " and everything that shares \(names.joined(separator: " or "))"
  }

  /// This edit described for the user: its purpose, and which keys to set where.
  ///
  /// - Parameters:
  ///   - graph: the edited design.
  ///   - failures: what the check of the unedited design has shown.
  package func remedy(in graph: Graph, beside failures: [FailureID] = []) -> Advice.Remedy {
    let edits = operations.map { operation in
      switch operation {
      case .set(.path(["expect", "once"]), _, let value): "`\(value.text(isJSON: false))` under `once`"
      case .set(let part, let key, let value):
        "`\(key): \(clipped(value.text(isJSON: false), to: 300))` on \(part.location)"
      case .remove(let part, let key): "no `\(key)` on \(part.location)"
      case .replace(let part, _, let verb, let object): "`\(verb): \(clipped(object))` in place of \(part.location)"
      case .group(let first, let last):
        "a `tx` around \(first.location)" + (first == last ? "" : " up to \(last.location)")
      case .move(let part, let target): "\(part.location) behind \(target.location)"
      case .handOff(let handoff):
        "\(handoff.first.location)\(handoff.first == handoff.last ? "" : " and what follows") in a new consumer of "
          + "`\(clipped(handoff.queue))`"
      case .nameHandler(let node, let name): "the `do` of `\(clipped(node))` as its handler `\(name)`"
      case .annotate(_, _, _, let note): note
      case .append, .insert, .rename: "\(kind.title) for `\(clipped(subject))`"
      }
    }
    var remedy = Advice.Remedy(
      purpose: wrapsOneStep ? RemedyKind.key.purpose : kind.purpose,
      edit: edits.withoutRepeats.joined(separator: ", ") + Self.suffix(sharing: sharedAnchors),
      subject: subject)
    remedy.sharedAnchors = sharedAnchors
    remedy.pattern = pattern?.name
    remedy.inPractice = inPractice(in: graph)
    remedy.newParts = newParts(in: graph)
    remedy.drawback = drawback
    remedy.assumption = assumption?.claim
    remedy.question = question ?? repeatQuestion(beside: failures, in: graph)
    return remedy
  }
}

extension [Change] {
  var areSafe: Bool { allSatisfy { $0.question == nil } }
  package var movesSteps: Bool { flatMap(\.operations).contains { if case .move = $0 { true } else { false } } }
  package var onlySetsKeys: Bool { allSatisfy(\.onlySetsKeys) }
}

extension Change.Part {
  fileprivate var location: String {
    switch self {
    case .node(let name), .channel(let name): "`\(clipped(name))`"
    case .reader(let node, let channel): "trigger `\(clipped(channel))` of `\(clipped(node))`"
    case .step(let node, let handler, let label):
      "step `\(clipped(label))` of `\(clipped(node + (handler.map { ".\($0)" } ?? "")))`"
    case .path(let path): "`\(clipped(path.suffix(max(1, path.count - 1)).joined(separator: ".")))`"
    }
  }
}
