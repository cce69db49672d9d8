import Checking
import LabEngine
import LabTesting
import Results
import SpanChecking
import Testing

/// A folder of `Tests/Fixtures/traces`: the spans of a real system, and its design.
struct Recording {
  private let name: String
  private let moreDesign: String

  init(_ name: String, adding moreDesign: String = "") { (self.name, self.moreDesign) = (name, moreDesign) }

  func text(of file: String) throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/traces/\(name)/\(file)")))
  }

  func observed(isComplete: Bool = false, damage: Damage? = nil) throws -> ObservedSystem {
    let loaded = Lab.load(Array((try text(of: "design.yaml") + moreDesign).utf8), file: "design.yaml")
    return try observe(loaded, Array(try text(of: "traces.jsonl").utf8), isComplete: isComplete, damage: damage)
  }

  /// Order, copies and spilling must change nothing, and losses must add no error.
  func checkUnderDamage(sourceLocation: SourceLocation = #_sourceLocation) throws {
    let whole = try observed()
    var shuffled = try observed(damage: Damage(seed: 1, shiftsClocks: false)).report
    shuffled.spans?.repeated = 0
    #expect(shuffled == whole.report, sourceLocation: sourceLocation)
    for seed in 1...10 as ClosedRange<UInt64> {
      let errors = try observed(damage: Damage(seed: seed, droppedPercent: 5 * seed)).errors
      #expect(errors.isSubset(of: whole.errors), "seed \(seed)", sourceLocation: sourceLocation)
    }
  }
}
