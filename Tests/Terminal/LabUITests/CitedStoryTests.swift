import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Testing
import Tracing

@testable import LabUI

/// Method: the story of a run is opened on a design with and without a citation.
@Suite struct CitedStoryTests {
  @Test(arguments: [true, false]) func `the story names the code of a step, and the editor opens it`(isCited: Bool)
    throws
  {
    let text = """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 1}]}
        pay: {do: [{effect: charge\(isCited ? ", source: 'app/pay.py#take: bank.charge('" : "")}]}
      scenarios: {twice: {faults: [{drop: pay -> web}]}}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph)
    var lab = StoryLab(graph, try #require(Lab.plan(graph, scenario: "twice", faults: [])))
    (lab.state.whatIf.design, lab.state.isEditable) = (loaded, true)
    #expect(lab.state.text.contains("pay.py#take") == isCited && !lab.state.text.contains("bank.charge"))
    let opensCode = Checkout.press("E", on: &lab.state).contains {
      if case .editCode(StepID(1)) = $0 { true } else { false }
    }
    #expect(opensCode == isCited)
  }
}
