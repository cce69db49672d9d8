import Checking
import CouplingRuns
import Foundation
import LabEngine
import LabTesting
import Primitives
import Remedies
import Reporting
import Results
import Synchronization
import Testing

@testable import headway

/// Method: work on real threads is compared with the same work on one.
struct WorkersTests {
  private func design(_ path: String) throws -> LoadedGraph {
    Lab.load(Array(try Data(contentsOf: URL(filePath: Repository.root).appending(path: path))), file: path)
  }

  @Test func `jobs that use the crew again do not add running threads`() {
    let crew = Workers(jobs: 3)
    let running = Mutex((now: 0, most: 0))
    let sums = crew.map(6) { outer in
      crew.map(6) { inner in
        running.withLock { $0 = ($0.now + 1, max($0.most, $0.now + 1)) }
        // Leaves the processor to any thread that may run.
        Thread.sleep(forTimeInterval: 0.002)
        running.withLock { $0.now -= 1 }
        return outer * inner
      }.reduce(0, +)
    }
    let most = running.withLock { $0.most }
    #expect(sums == [0, 15, 30, 45, 60, 75] && most <= 3 && crew.idleJobs == 2)
  }

  @Test func `a budget that ends with the search leaves no early outage runs in the report`() throws {
    let loaded = try design("Benchmarks/graphs/rides.yaml")
    var options = CheckOptions()
    options.isTraced = false
    let reports = [1, 4].map { jobs in
      Lab.check(loaded, options, crew: Workers(jobs: jobs)) { $0.isMeasuringLimits && $0.runs > 0 ? .stop : .goOn }
    }
    #expect(reports[0].search?.isComplete == false && reports[0] == reports[1])
  }

  @Test func `a card is the same on any number of threads`() throws {
    let loaded = try design("Graphs/naive-checkout.yaml")
    let (graph, draft) = (try #require(loaded.graph), try #require(WhatIfDraft(loaded)))
    let cards = try [1, 4].map {
      CardReport.json(
        of: try DecisionCard(for: Connection.all(in: graph)[0], of: draft, FixRequest(), crew: Workers(jobs: $0)))
    }
    #expect(cards[0] == cards[1])
  }
}
