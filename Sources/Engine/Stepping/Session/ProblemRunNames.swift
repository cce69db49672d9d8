package import ProgressGraph

/// Stored sessions tell the run of a problem from one of the user only by its name.
extension Graph {
  /// True for an anomaly's code and a subject of this design, perhaps with a number: `DUP-charge-2`.
  package func namesProblem(run name: String) -> Bool {
    let code = name.prefix { $0 != "-" }
    guard AnomalyCode(rawValue: String(code)) != nil else { return false }
    // Of a group, a handler or a row's state, the first name is enough.
    let subject = String(name.dropFirst(code.count + 1).prefix { !",.=".contains($0) })
    return [subject, subject.withoutRunNumber].contains { part in
      node(named: part) != nil || channel(named: part) != nil || names.contains(part)
        || steps.contains { $0.label == part }
    }
  }
}

extension String {
  /// Without the number that a run gets if another has its name: `calm` for `calm-2`.
  package var withoutRunNumber: String {
    lastIndex(of: "-").flatMap { Int(self[$0...]) == nil ? nil : String(self[..<$0]) } ?? self
  }
}
