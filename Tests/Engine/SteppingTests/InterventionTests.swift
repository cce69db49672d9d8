import EngineTesting
import Primitives
import ProgressGraph
import Testing

@testable import LabEngine

/// Method: what a saved session holds of an intervention reads back as the same one, to the microsecond.
@Suite struct InterventionTests {
  private func graph() throws -> Graph {
    let text = """
      name: shop
      nodes:
        web: {kind: client, do: [{call: pay}]}
        pay: {do: [{effect: charge}, {publish: orders}]}
        mailer: {trigger: orders, do: [{effect: email}]}
      """
    return try #require(Lab.load(Array(text.utf8), file: "shop.yaml").graph)
  }

  @Test(arguments: [
    "{crash: pay, at: 138ms}", "{crash: pay, after: work}", "{drop: web -> pay, nth: 1}", "{poison: pay/charge}",
    "{partition: [web, pay], at: 138ms, for: 10s}",
  ])
  func faultsReadBack(text: String) throws {
    let graph = try graph()
    let read = try Intervention(reading: "fault 137501 \(text)", in: graph)
    let injected: Fault? = if case .fault(let fault) = read { fault } else { nil }
    let fault = try #require(injected, "\(read)")
    #expect(fault.text == text)
    #expect(fault.point == .at(SimInstant(microseconds: 137_501)))
    #expect((try? Intervention(reading: read.code, in: graph)) == read)
    let lasting = try Intervention(reading: "fault - \(text)", in: graph)
    #expect((try? Intervention(reading: lasting.code, in: graph)) == lasting)
  }

  @Test(arguments: ["", "fault", "fault - {crash: nobody, at: 1s}", "fault x {crash: pay, at: 1s}", "spell - abra"])
  func whatIsNoneIsRefused(code: String) throws {
    #expect((try? Intervention(reading: code, in: graph())) == nil)
  }
}
