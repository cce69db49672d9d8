import Checking
import Results
import SpanChecking
import Testing

/// Method: one trace that works on two orders, with and without the work for the second.
@Suite struct SeveralKeysTests {
  private static let shop = """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {do: [{effect: mail}]}
    expect: {once: [mail]}
    spans: {fields: {order: order}}
    """

  @Test(arguments: [
    ("\n      shop internal mail 23-24", [], Verdict.pass), ("", ["LOST shop?"], .inconclusive),
  ])
  func `an effect for one order does not hide its loss for another`(
    _ second: String, _ findings: [String], _ verdict: Verdict
  ) throws {
    let outline = """
      web internal test 0-50
        web client POST 1-9
          shop server POST 2-8 order=a
            shop internal mail 3-4
        web client POST 21-29
          shop server POST 22-28 order=b
      """
    let system = try observe(Self.shop, outline + second, isComplete: true)
    #expect(system.findings == findings)
    #expect(system.verdict == verdict)
  }

  @Test func `a request whose only span with the key is missing is no pass`() throws {
    let outline = """
      web internal test 0-50
        web client POST 1-9
          shop server POST 2-8
            shop internal mail 3-4 order=a
        web client POST 11-19
          shop server POST 12-18
            shop internal mail 13-14 order=b
        web client POST 21-29
          shop server POST 22-28
      """
    let system = try observe(Self.shop, outline, isComplete: true)
    #expect(system.findings == ["LOST shop?"] && system.verdict == .inconclusive)
  }

  /// Two orders are sent, and their deliveries have no key. `first` and `second` continue the spans of each.
  private func observeTwoJobs(
    step: String = "{effect: mail}", expect: String = "once: [mail]", first: String, second: String, third: String = ""
  ) throws -> (verdict: Verdict, findings: [String], gaps: String) {
    let design = """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [\(step)]}
      expect: {\(expect)}
      spans: {fields: {order: order}}
      """
    let outline = """
      web internal test 0-50
        web producer send 0-1 to=jobs order=a
        web producer send 1-2 to=jobs order=b\(third)
      worker consumer process 2-9 to=jobs ^2
        worker internal mail 3-4 \(first)
      worker consumer process 12-19 to=jobs ^3\(second)
      """
    let system = try observe(design, outline, isComplete: true)
    return (system.verdict, system.findings, system.gaps)
  }

  @Test(arguments: [("\n  worker internal mail 13-14 order=b", [], Verdict.pass), ("", ["LOST jobs?"], .inconclusive)])
  func `a delivery without the key owes its effect`(_ second: String, _ findings: [String], _ verdict: Verdict) throws {
    let system = try observeTwoJobs(first: "order=a", second: second)
    #expect(system.findings == findings && system.verdict == verdict)
  }

  @Test func `a redelivery that does nothing loses nothing`() throws {
    let second = "\n  worker internal mail 13-14 order=b\nworker consumer process 22-29 to=jobs ^3"
    let system = try observeTwoJobs(first: "order=a", second: second)
    #expect(system.findings == [] && system.verdict == .pass)
  }

  @Test(arguments: [("\n  worker internal mail 23-24 order=b", [], Verdict.pass), ("", ["LOST jobs?"], .inconclusive)])
  func `a failed step with the key does not excuse its redelivery`(
    _ retry: String, _ findings: [String], _ verdict: Verdict
  ) throws {
    let second = " !\n  worker internal mail 13-14 order=b !\nworker consumer process 22-29 to=jobs ^3" + retry
    let system = try observeTwoJobs(step: "{effect: mail, key: order}", first: "order=a", second: second)
    #expect(system.findings == findings && system.verdict == verdict)
  }

  @Test func `a call whose reply is lost gives its delivery the key`() throws {
    let design = """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{call: mailer}]}
        mailer: {do: [{effect: mail, key: order}]}
      expect: {once: [mail]}
      spans: {fields: {order: order}}
      """
    let outline = """
      web internal test 0-50
        web producer send 0-1 to=jobs order=a
        web producer send 1-2 to=jobs order=b
      worker consumer process 2-9 to=jobs ^2
        worker client POST 3-8 order=a
          mailer server POST 4-7 order=a
            mailer internal mail 5-6 order=a
      worker consumer process 12-19 to=jobs ^3 !
        worker client POST 13-18 order=b !
          mailer server POST 14-17 order=b
            mailer internal mail 15-16 order=b
      worker consumer process 22-29 to=jobs ^3
      """
    let system = try observe(design, outline, isComplete: true)
    #expect(system.findings == [] && system.verdict == .pass)
  }

  @Test(arguments: ["once: [mail]", "once: [{mail: user}]", "never: [LOST]"])
  func `an effect without the key cannot stand for two orders`(_ expect: String) throws {
    let system = try observeTwoJobs(expect: expect, first: "user=u", second: "")
    #expect(system.verdict == .inconclusive && system.gaps.contains("put the key on its span"))
  }

  @Test(arguments: ["once: [mail]", "never: [LOST]"])
  func `an open order does not hide the loss of another`(_ expect: String) throws {
    let third = "\n  web producer send 40-41 to=jobs order=c"
    let system = try observeTwoJobs(expect: expect, first: "order=a", second: "", third: third)
    #expect(system.verdict == .inconclusive && system.gaps.contains("several business keys"))
  }

  @Test(arguments: [("", [], Verdict.pass), ("!", ["SAGA hold, charge?"], .inconclusive)])
  func `a group is judged for each order`(_ failure: String, _ findings: [String], _ verdict: Verdict) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{call: hold}, {call: charge}]}
        hold: {do: [{effect: hold}]}
        charge: {do: [{effect: charge}]}
      expect: {all_or_none: [[hold, charge]]}
      spans:
        names: {hold/hold: {peer.service: hold}, charge/charge: {peer.service: charge}}
        fields: {order: order}
      """
    let outline = """
      web internal test 0-99
        web client POST 0-30
          shop server POST 1-29 order=a
            shop client POST 2-9 peer.service=hold
            shop client POST 11-19 peer.service=charge
        web client POST 40-70 \(failure)
          shop server POST 41-69 order=b \(failure)
            shop client POST 42-49 peer.service=hold
            shop client POST 51-59 peer.service=charge \(failure)
      """
    let system = try observe(design, outline, isComplete: true)
    #expect(system.findings == findings)
    #expect(system.verdict == verdict)
  }

  @Test(arguments: [("a", [], Verdict.pass), ("b", ["PARTIAL sweep?", "PARTIAL sweep?"], .inconclusive)])
  func `an attempt owes all its steps to each order`(_ order: String, _ findings: [String], _ verdict: Verdict) throws {
    let design = """
      nodes:
        sweep: {trigger: every 1m, do: [{effect: mail}, {effect: bill}]}
      expect: {once: [mail, bill]}
      spans: {fields: {order: order}}
      """
    let outline = """
      sweep internal scan 0-9
        sweep internal mail 1-2 order=a
        sweep internal bill 3-4 order=\(order)
      """
    let system = try observe(design, outline, isComplete: true)
    #expect(system.findings == findings)
    #expect(system.verdict == verdict)
  }
}
