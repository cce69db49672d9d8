package import ProgressGraph

/// Stored sessions tell the run of a problem from one of the user only by its name.
extension Graph {
  /// True for an anomaly's code and a subject of this design, perhaps with a number: `DUP-charge-2`.
  package func namesProblem(run name: String) -> Bool {
    let code = name.prefix { $0 != "-" }
    guard AnomalyCode(rawValue: String(code)) != nil else { return false }
    // Of a group, a handler or a row's state, the first name is enough.
    let subject = name.dropFirst(code.count + 1).prefix { !",.=".contains($0) }
    let numberless = subject.lastIndex(of: "-").flatMap { Int(subject[$0...]) == nil ? nil : subject[..<$0] }
    return [subject, numberless].compactMap { $0.map(String.init) }.contains { part in
      node(named: part) != nil || channel(named: part) != nil || names.contains(part)
        || steps.contains { $0.label == part }
    }
  }
}
