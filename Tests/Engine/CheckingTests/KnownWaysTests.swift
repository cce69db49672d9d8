import Results
import Testing

@testable import Checking

/// What a baseline accepts where one fault stands for others.
@Suite struct KnownWaysTests {
  @Test(arguments: [
    ("", "forgottenKey", false), ("differentKeys", "forgottenKey", false), ("forgottenKey", "forgottenKey", true),
    ("ends at pay", "ends at shop", true), ("ends at pay", "", true),
  ])
  func `another ending is an accident, and another mechanism is not`(known: String, found: String, isCovered: Bool) {
    func way(_ variant: String) -> FailureWay {
      FailureWay(.anyFault, cause: .shortFault, variant: variant, places: [])
    }
    let witness = WayWitness(way(found), load: [], run: RunSpecification(faults: []), steps: 1)
    #expect(way(known).covers(witness) == isCovered)
  }
}
