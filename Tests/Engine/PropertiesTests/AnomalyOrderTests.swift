import ProgressGraph
import Testing

@Suite struct AnomalyOrderTests {
  @Test func `codes are declared in the order in which reports list them`() {
    #expect(AnomalyCode.allCases == AnomalyCode.allCases.sorted())
  }
}
