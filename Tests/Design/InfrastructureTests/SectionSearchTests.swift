import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// A search in sections against the search of the whole design, on templates whose overlay has an `expect`.
struct SectionSearchTests {
  /// Functions that each read a queue of their own. Unused topics make the design large enough for sections.
  private struct Shop {
    var resources = (0..<24).map { "T\($0): {Type: AWS::SNS::Topic}" } + ["Parked: {Type: AWS::SQS::Queue}"]
    var nodes: [String] = []

    mutating func add(_ name: String, parks: Bool = true, retention: Int = 345_600, node: String) {
      let redrive = parks ? ", RedrivePolicy: {deadLetterTargetArn: !GetAtt Parked.Arn, maxReceiveCount: 2}" : ""
      resources += [
        "\(name)Q: {Type: AWS::SQS::Queue, Properties: {MessageRetentionPeriod: \(retention)\(redrive)}}",
        "\(name): {Type: AWS::Serverless::Function, Properties: {Events: {In: {Type: SQS, Properties: "
          + "{Queue: !Ref \(name)Q, BatchSize: 1}}}}}",
      ]
      nodes.append("\(name): {\(node)}")
    }

    func load(expecting expect: String) throws -> LoadedGraph {
      let overlay = "from: t.yaml\nhorizon: 10m\nnodes: {\(nodes.joined(separator: ", "))}\nexpect: {\(expect)}"
      return try Templates("Resources:\n  " + resources.joined(separator: "\n  "), and: ["headway.yaml": overlay])
        .loaded
    }
  }

  /// Checks both ways, and returns the violations on which they agree.
  @discardableResult
  private func compare(_ loaded: LoadedGraph) throws -> [String] {
    var options = CheckOptions(rules: RuleOptions())
    let sectioned = Lab.check(loaded, options)
    options.mostActions = .max
    let whole = Lab.check(loaded, options)
    func violations(_ report: GraphReport) -> [String] {
      (report.search?.violations ?? []).filter { $0.isEvidence != true }.map {
        $0.isCleanFailure ? "failure" : "\($0.code.rawValue) \($0.subject)"
      }.sorted()
    }
    func states(_ report: GraphReport) -> [String] {
      report.expectations.map { "\($0.name): \($0.holds) \($0.notJudged ?? "")" }
    }
    #expect(try #require(sectioned.search?.sections, "\(loaded.diagnostics)") > 1 && whole.search?.sections == nil)
    #expect(sectioned.search?.isComplete == true)
    #expect(violations(sectioned) == violations(whole))
    #expect(states(sectioned) == states(whole))
    #expect(sectioned.sometimes == whole.sometimes)
    for violation in sectioned.search?.violations ?? [] where !violation.isCleanFailure {
      let run = Lab.run(loaded, try #require(Lab.plan(of: violation, in: loaded)), options.run).scenarios[0]
      #expect(run.anomalies.contains { $0.code == violation.code && $0.subject == violation.subject })
    }
    return violations(sectioned)
  }

  @Test func `a repeat upstream passes through functions that deduplicate by message id`() throws {
    var shop = Shop()
    shop.add("A", node: "do: [{send: BQ}]")
    shop.add("B", node: "work: idempotent, do: [{send: CQ}]")
    shop.add("C", node: "work: idempotent, do: [{effect: charged}]")
    #expect(try compare(shop.load(expecting: "once: [charged]")) == ["DUP charged"])
  }

  @Test func `a loss upstream violates an expectation downstream`() throws {
    var shop = Shop()
    shop.add("A", node: "ack: before, do: [{send: BQ}]")
    shop.add("B", node: "do: [{send: CQ}]")
    shop.add("C", node: "do: [{effect: charged, key: id}]")
    #expect(try compare(shop.load(expecting: "once: [], eventually: [charged]")).contains("LOST AQ"))
  }

  @Test func `a section keeps a forbidden effect`() throws {
    var shop = Shop()
    shop.add("A", node: "do: [{call: bank, on_error: [{effect: alarm, key: id}]}]")
    #expect(try compare(shop.load(expecting: "once: [], never: [alarm]")).contains("STATE alarm"))
  }

  @Test func `a large template is judged by its implications`() throws {
    var shop = Shop()
    shop.add("A", node: "do: [{choose: {pay: [{effect: refund, key: id}], swap: [{effect: parcel, key: id}]}}]")
    let loaded = try shop.load(expecting: "once: [], exclusive: [], implies: [{if: refund, not: parcel}]")
    let violations = Lab.check(loaded, CheckOptions(rules: RuleOptions())).search?.violations ?? []
    #expect(violations.map(\.code.rawValue).contains("STATE"))
  }

  @Test func `a group joins functions that exchange no message`() throws {
    var shop = Shop()
    shop.add("A", node: "ack: before, do: [{effect: held, key: id}]")
    shop.add("B", node: "do: [{effect: charged, key: id}]")
    #expect(try compare(shop.load(expecting: "once: [], all_or_none: [[held, charged]]")) == ["SAGA held, charged"])
  }

  @Test func `an expected write joins the functions that make it with one key`() throws {
    var shop = Shop()
    for name in ["A", "B"] { shop.add(name, node: "do: [{write: stock, key: id}]") }
    #expect(try compare(shop.load(expecting: "once: [stock]")) == ["DUP stock"])
  }

  @Test func `a branch is repeated on the whole design, which has other choices before it`() throws {
    var shop = Shop()
    for name in ["A", "B", "C"] {
      let branches = (0..<(name == "C" || Sweep.isComplete ? 3 : 2)).map { "way\($0): [{effect: \(name)\($0)}]" }
        .joined(separator: ", ")
      shop.add(name, node: "do: [{choose: {\(branches)}}]")
    }
    #expect(try compare(shop.load(expecting: "once: [C0, C1, C2], exclusive: []")).contains("DUP C2"))
  }

  @Test func `random templates have the same violations`() {
    Law.check(Sweep.table(UInt64(1)...8), minimumPercent: 100) { seed in
      var state = seed
      func draw(_ bound: Int) -> Int {
        state = (state &+ 0x9E37_79B9_7F4A_7C15).fingerprint
        return Int(state % UInt64(bound))
      }
      var shop = Shop()
      for number in 0..<4 {
        var steps = ["{effect: e\(number)\(draw(3) > 0 ? ", key: id" : "")}"]
        if draw(3) == 0 { steps.append("{write: table, key: id}") }
        for target in (number + 1)..<4 where draw(4) == 0 { steps.insert("{send: F\(target)Q}", at: draw(2)) }
        let setting = ["", "", "work: idempotent, ", "ack: before, "][draw(4)]
        shop.add(
          "F\(number)", parks: draw(3) > 0, retention: draw(4) == 0 ? 120 : 345_600,
          node: "\(setting)do: [\(steps.joined(separator: ", "))]")
      }
      let first = draw(4)
      let expectations = [
        "eventually: [e\(draw(4))]", "all_or_none: [[e\(first), e\((first + 1 + draw(3)) % 4)]]",
        "ordered: [{F\(draw(4))Q: customer}]", "never: [PARKED]",
      ]
      let once = "once: [e\(draw(4))]"
      try compare(shop.load(expecting: ([once] + expectations.filter { _ in draw(3) == 0 }).joined(separator: ", ")))
      return .checked
    }
  }
}
