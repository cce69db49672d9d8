import DesignDiff
public import DesignRules
import Documents
import GraphFile
public import LabEngine
import Primitives
import ProgressGraph
public import Results

extension LoadedGraph {
  /// Gives a report what a baseline recognises this design and its parts by.
  public func identify(in report: inout GraphReport, _ rules: RuleOptions) {
    report.digest = digest(rules)
    report.parts = graph.map { DesignParts($0).facts }
  }

  /// A hash that stays the same until the design changes, or one of its waivers expires. Baselines store it.
  ///
  /// It leaves out the layout, comments, order of keys, `name` and `summary` of a graph file. Infrastructure files
  /// count with their whole text, because their findings also come from settings that the model lacks.
  private func digest(_ rules: RuleOptions) -> String {
    var fingerprinter = Fingerprinter()
    if decoded.platform == nil {
      decoded.sources.root.without("name", "summary").feedContent(into: &fingerprinter)
    } else {
      fingerprinter.feed(name: text)
    }
    for until in graph?.waivers.compactMap(\.until) ?? [] {
      fingerprinter.feed(name: until < rules.today ?? "" ? "expired" : "")
    }
    return hexadecimal(fingerprinter.value)
  }
}

extension Item {
  fileprivate func feedContent(into fingerprinter: inout Fingerprinter) {
    switch content {
    case .empty, .faulty: fingerprinter.feed(name: "null")
    case .scalar(let text, let isPlain): fingerprinter.feed(name: (isPlain ? "=" : "'") + text)
    case .list(let elements):
      fingerprinter.feed(name: "list \(elements.count)")
      for element in elements { element.feedContent(into: &fingerprinter) }
    case .map(let pairs):
      fingerprinter.feed(name: "map \(pairs.count)")
      for pair in pairs.sorted(by: { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }) {
        fingerprinter.feed(name: pair.name)
        pair.value.feedContent(into: &fingerprinter)
      }
    }
  }
}
