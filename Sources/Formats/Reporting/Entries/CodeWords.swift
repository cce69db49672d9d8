import Checking
import Primitives
package import Results
import Text

extension CodeLocation {
  /// Such as `billing/fares.py:17 (charge_fare)`.
  package var words: String { "\(file):\(line)" + (symbol.map { " (\(clipped($0)))" } ?? "") }
}

extension SourceSpan {
  /// Its line, with the file unless that is the design's own.
  var lineWords: String { file.map { "\($0):\(line)" } ?? "\(line)" }

  /// Where an editor or a code review marks it: at the code if the design cites some.
  func marked(in design: String) -> (file: String, span: SourceSpan) {
    code.map { ($0.file, $0.span) } ?? (file ?? design, self)
  }
}

/// The words for a problem whose design cites code.
extension Problem {
  /// Where an editor or a code review marks it.
  var marked: (file: String, span: SourceSpan?) { span?.marked(in: design) ?? (design, nil) }

  /// For a message at the code; nil if it is marked in the design.
  var designPlaceWords: String? { span.flatMap { $0.code == nil ? nil : "design: \(file):\($0.line)" } }

  /// Such as "without the `key` of `fare`, `once fare` fails", each with its run.
  package var dependenceLines: [String] {
    dependences.map { dependence in
      let events = Story.outline(
        of: dependence.violation.anomaly, in: dependence.violation.trace, blamed: nil, limit: 4)
      return dependence.words + (events.isEmpty ? "" : ": " + events.joined(separator: "; "))
    }
  }

  /// Every line of the design that cites the place of a finding about the code.
  var citingLines: String {
    let spans = [span].compactMap(\.self) + (diagnostic?.related.map(\.span) ?? [])
    return spans.grouped(by: \.file).map { same in
      "\(same[0].file ?? design):" + same.map(\.line).withoutRepeats.sorted().map(String.init).joined(separator: ", ")
    }.joined(separator: "; ")
  }

  /// Nil unless it is about the cited code.
  var confirmCommand: String? { isDrift ? "headway lint \(quotedPath(file)) --confirm" : nil }
}

extension Dependence {
  var words: String {
    let safeguard =
      safeguard == "tx" ? "the transaction \(quotedName(step))" : "the `\(safeguard)` of \(quotedName(step))"
    return "without \(safeguard), \(enumerated(breaks.map(quotedName), limit: 3)) fail\(breaks.count == 1 ? "s" : "")"
  }
}
