import Checking
import LabEngine
import LabTesting
import Results
import Synchronization
import Testing

@testable import headway

/// Method: real checks, stopped after 3,000 runs. `validation` has few steps, but a long search.
struct EarlyFailuresTests {
  @Test(arguments: [
    ("Graphs/naive-checkout.yaml", [false]), ("Benchmarks/graphs/applications/validation.yaml", [false, true]),
    ("Benchmarks/graphs/applications/fulfilment.yaml", [true]),
  ])
  func `a story is due at once in a large design, and later in a long search`(path: String, due: [Bool]) throws {
    let loaded = Lab.load(Array(try #require(TextFile.read(Repository.path(path))).utf8), file: path)
    let changes = Mutex<[Bool]>([])
    let early = EarlyFailures(of: loaded.graph) { _, isDue in
      changes.withLock { if $0.last != isDue { $0.append(isDue) } }
    }
    var options = CheckOptions()
    options.isTraced = false
    _ = Lab.check(loaded, options, onFindings: FindingsObserver(early.receive)) { status in
      early.note(status)
      return status.tried > 3_000 ? .stop : .goOn
    }
    #expect(changes.withLock { $0 } == due)
  }
}
