package import Documents
package import Primitives
package import Results

/// A number that was measured, and the key of the design that takes it.
package struct MeasuredValue {
  package enum Owner {
    case node(NodeID)
    case step(StepID)
    case scenario(String)
  }

  package let owner: Owner
  package let value: YamlValue
  package var report: SpanReport.Measurement

  package init(owner: Owner, value: YamlValue, report: SpanReport.Measurement) {
    self.owner = owner
    self.value = value
    self.report = report
  }
}
