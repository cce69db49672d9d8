import DesignRules
import Documents
import Primitives
import Results
import Text

extension Change {
  /// This edit described for the user: its purpose, and which keys to set where.
  var remedy: Advice.Remedy {
    let edits = operations.map { operation in
      switch operation {
      case .set(let part, let key, let value): "`\(key): \(clipped(value.text(isJSON: false)))` on \(part.location)"
      case .remove(let part, let key): "no `\(key)` on \(part.location)"
      case .append, .rename, .annotate, .replace, .group, .move, .nameHandler: "\(kind.title) for `\(clipped(subject))`"
      }
    }
    return Advice.Remedy(purpose: kind.purpose, edit: edits.withoutRepeats.joined(separator: ", "), needs: kind.needs)
  }
}

extension Change.Part {
  fileprivate var location: String {
    switch self {
    case .node(let name), .channel(let name): "`\(clipped(name))`"
    case .reader(let node, let channel): "trigger `\(clipped(channel))` of `\(clipped(node))`"
    case .step(let node, let handler, let label):
      "step `\(clipped(label))` of `\(clipped(node + (handler.map { ".\($0)" } ?? "")))`"
    case .path(let path): "`\(clipped(path.dropFirst().joined(separator: ".")))`"
    }
  }
}
