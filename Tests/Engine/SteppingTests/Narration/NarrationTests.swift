import Foundation
import LabEngine
import LabTesting
import LogBench
import LogStories
import Primitives
import Stepping
import Testing

/// Method: random schedules of the bench are narrated in the lab. Each set or count in a sentence is worked out again
/// from the bench's own record of messages and states, which shares no code with the narrators.
@Suite struct NarrationTests {
  @Test(arguments: BenchKind.allCases)
  func `every set and count of a sentence is what the machine used`(_ kind: BenchKind) throws {
    let setOrCount = try NSRegularExpression(
      pattern:
        #"(\d|\b[A-G]) and (\w\d|broker|[A-G]\b|\d more)|\d of \d|\d (entr|uncom|unused|member|working|bookie)|a majority has s|on a majority|every member"#
    )
    let claims = SentenceClaim.all[kind] ?? []
    // The named seeds have such a sentence in every protocol.
    Law.check(Sweep.seeds(200, small: [2, 5]).map(Int.init), minimumPercent: 20, enough: 6, label: "\(kind)") { seed in
      let report = try Self.order(kind, seed: seed).carryOut(crew: OneByOne()) { _ in true }
      let graph = try #require(try Lab.load(BenchRecipe(replaying: report), file: "log").graph)
      let session = LabSession(graph, .calm(of: graph), RunOptions())
      try #require(session.history.tip == report.told.count)
      var checked = 0
      for moment in session.history.logStory.moments where moment.event.kind != .fault {
        let sentence = moment.event.sentence
        let evidence = DecisionEvidence(of: moment, report, session)
        let own = claims.filter { sentence.contains($0.marker) }
        let namesAny = setOrCount.firstMatch(in: sentence, range: NSRange(sentence.startIndex..., in: sentence)) != nil
        #expect(!own.isEmpty || !namesAny, "no claim checks: \(sentence)")
        for claim in own {
          let expected = claim.expected(evidence)
          #expect(
            sentence.contains(expected), "seed \(seed), step \(moment.step), \(evidence.steps[moment.step - 1].words)")
        }
        checked += own.count
      }
      return checked > 0 ? .checked : .skipped("no sentence has a set or count")
    }
  }

  private static func order(_ kind: BenchKind, seed: Int) -> BenchOrder {
    var order = BenchOrder(kind)
    order.seed = UInt64(seed)
    order.clients = 2
    for (budget, limit) in [
      (Budget.appends, 4), (.elections, 2), (.crashes, 1), (.drops, 1), (.duplicates, 1), (.reconfigurations, seed % 3),
    ] {
      order.limits[budget] = limit
    }
    return order
  }
}
