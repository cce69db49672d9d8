import Checking
import EngineTesting
import LabEngine
import ProgressGraph
import Results
import Testing

/// Tests/Engine/OutcomeTests/README.md#half-done-work.
///
/// Method: a consumer that acknowledges first crashes once, so nothing triggers its work again.
@Suite struct HalfDoneWorkTests {
  private static let lookup = "{read: account, is: {blocked: [{stop: blocked}]}}, "

  @Test(arguments: [
    ("{effect: pack}, {compute: gap}, {effect: parcel}", true),
    ("{effect: pack}, {effect: parcel}, {compute: gap}", false),
    ("{effect: pack}, {compute: gap}, {effect: pack}", true),
    ("{each: 2, by: item_id, do: [{effect: pack, key: item_id}]}, {compute: gap}, {effect: parcel}", true),
    ("{each: 1, by: item_id, do: [{write: ledger}, {compute: gap}, {write: ledger}]}", true),
    ("{effect: pack}, {compute: gap}, {parallel: [[{effect: parcel}], [{effect: note}]], join: any}", true),
    (
      "{parallel: [[{effect: parcel}], [{compute: slow, takes: 1m}, {effect: note}]], join: any}, {compute: gap}", false
    ),
    ("{effect: pack}, {compute: gap}, {parallel: [[{effect: parcel}], [{compute: look}]], join: any}", true),
    ("{effect: pack}, {compute: gap}, {call: depot}", true),
    ("{effect: pack}, {choose: {near: [], far: [{compute: gap}, {call: depot}]}}", true),
    ("{effect: pack}, {compute: gap}, {choose: {far: [{effect: parcel}], near: []}}", false),
    ("{effect: pack}, {compute: gap}, {choose: {far: [{effect: parcel}], near: [{effect: note}]}}", true),
  ])
  func `a lookup does not change what is half done`(steps: String, isPartial: Bool) throws {
    for first in ["", Self.lookup] {
      let run = try JudgedRun(Self.design(first + steps), "{crash: shop, before: gap, restart: 1s}")
      #expect(run.outcome.contains(.partial) == isPartial, "\(first)")
    }
  }

  @Test(arguments: ["1s", "never"], ["", lookup])
  func `a call that a crash cuts off is owed, even if its error is ignored`(restart: String, first: String) throws {
    let design = Self.design(first + "{effect: pack}, {call: depot, on_error: ignore}")
    #expect(try JudgedRun(design, "{crash: shop, before: depot, restart: \(restart)}").outcome.contains(.partial))
  }

  @Test(arguments: [["near", "far"], ["far", "near"]], [true, false])
  func `a poisoned call whose error is ignored is not owed`(turns: [String], isReversed: Bool) throws {
    let branches = ["near: [{effect: pack}]", "far: [{call: depot, on_error: ignore}]"]
    let loop = "{loop: 2, choose: {\((isReversed ? branches.reversed() : branches).joined(separator: ", "))}}"
    let scenario = "{choose: [\(turns.joined(separator: ", "))], faults: [{poison: shop/depot}], effects: {pack: 1}}"
    let loaded = try graph(Self.design(Self.lookup + loop) + "\nscenarios: {one: \(scenario)}").loaded
    let run = try #require(Lab.check(loaded, CheckOptions(faults: 0)).scenarios.first)
    #expect(run.unstruck.isEmpty && run.mismatches.isEmpty && !run.outcome.contains(.partial))
  }

  @Test(arguments: [true, false])
  func `an effect before a fan-out needs one strand that does not stop`(doAllStop: Bool) throws {
    let stop = "{read: account, is: {active: [{stop: full}]}}, "
    let strands = "[[\(stop){effect: parcel}], [\(doAllStop ? stop : ""){effect: note}]]"
    let run = try JudgedRun(Self.design("{effect: pack}, {parallel: \(strands)}"))
    #expect(run.outcome.contains(.partial) == doAllStop)
  }

  @Test(arguments: [
    "parallel: [[{effect: parcel}], [{effect: note}]], join: any", "each: 3, do: [{effect: parcel}], join: 2",
  ])
  func `a retry that stops owes as many strands as the join needs`(fanOut: String) throws {
    let claim = "{write: account, from: [active], to: blocked, else: [{stop: seen}]}"
    let design = Self.design("\(claim), {effect: pack}, {compute: gap}, {\(fanOut)}").replacing(
      "ack: before, ", with: "")
    #expect(try JudgedRun(design, "{crash: shop, before: gap, restart: 1s}").outcome.contains(.partial))
    #expect(try !JudgedRun(design).outcome.contains(.partial))
  }

  private static func design(_ steps: String) -> String {
    let rows = "rows: {account: {by: account_id, states: [active, blocked], initial: active}}"
    return """
      \(steps.contains("account") ? rows : "")
      channels: {orders: {kind: queue}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shop: {trigger: orders, ack: before, do: [\(steps)]}
        \(steps.contains("depot") ? "depot: {do: [{effect: booking}]}" : "")

      """
  }
}
