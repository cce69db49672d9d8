/// A run that loses accepted work and breaks no expectation.
package struct QuietLossReport: Equatable, Codable, Sendable {
  /// Where the work ends.
  package let node: String
  /// Those that never happen.
  package let effects: [String]
  package let run: RunSpecification
  /// HW908.
  package let warning: Diagnostic

  package init(node: String, effects: [String], run: RunSpecification, warning: Diagnostic) {
    self.node = node
    self.effects = effects
    self.run = run
    self.warning = warning
  }
}
