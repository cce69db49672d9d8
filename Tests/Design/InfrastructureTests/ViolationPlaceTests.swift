import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// Where a violated expectation of an overlay stands in the template, and which run is the evidence of a finding.
struct ViolationPlaceTests {
  private func places(_ template: String, _ overlay: String) throws -> [String] {
    let report = try Templates(template, and: ["headway.yaml": "from: t.yaml\n" + overlay]).report
    return (report.search?.violations ?? []).filter { !$0.isDeclared }.map {
      "\($0.code.rawValue) \($0.span?.file ?? "t.yaml"):\($0.span?.line ?? 0)"
    }.sorted()
  }

  private static let machine = """
    StartAt: Hold
    States:
      Hold: {Type: Task, Resource: hold, Next: Pay}
      Pay:
        Type: Task
        Resource: pay
        Retry: [{ErrorEquals: [States.ALL]}]
        End: true
    """

  @Test func `a repeat stands at the Retry`() throws {
    let overlay = """
      nodes: {hold: {do: [{effect: held, key: id}]}, pay: {do: [{effect: paid}]}}
      expect: {once: [paid], tolerate: [{anomaly: SAGA, because: reconciled daily}]}
      """
    #expect(try places(Self.machine, overlay) == ["DUP t.yaml:7"])
  }

  @Test func `a half-done group stands at the state that failed`() throws {
    let overlay = """
      nodes: {hold: {do: [{effect: held, key: id}]}, pay: {do: [{effect: paid, key: id}]}}
      expect: {all_or_none: [[held, paid]]}
      """
    let template = Self.machine.replacing("hold, Next", with: "hold, Retry: [{ErrorEquals: [States.ALL]}], Next")
    #expect(try places(template, overlay) == ["SAGA t.yaml:4"])
  }

  @Test func `a redelivery stands at the mapping, and half-done work at the function`() throws {
    let template = """
      Resources:
        Q: {Type: AWS::SQS::Queue}
        F:
          Type: AWS::Serverless::Function
          Properties:
            Events:
              In: {Type: SQS, Properties: {Queue: !Ref Q}}
      """
    let overlay = "nodes: {F: {do: [{effect: paid}]}}\nexpect: {once: [paid]}"
    #expect(try places(template, overlay) == ["DUP t.yaml:7", "STUCK t.yaml:2"])
    let early = "nodes: {F: {ack: before, do: [{effect: a}, {effect: b}]}}\nexpect: {once: []}"
    #expect(try places(template, early) == ["PARTIAL t.yaml:3"])
  }

  @Test(arguments: [0, 24])
  func `each reader of a stream has its own evidence`(padding: Int) throws {
    func function(_ name: String, reading source: String) -> String {
      let policies = name == "C" ? "Policies: [DynamoDBWritePolicy: {TableName: !Ref Log}], " : ""
      return "  \(name): {Type: AWS::Serverless::Function, Properties: {\(policies)Events: {In: \(source)}}}\n"
    }
    let stream = "{Type: DynamoDB, Properties: {Stream: !GetAtt Log.StreamArn, StartingPosition: TRIM_HORIZON}}"
    let template =
      "Resources:\n  Log: {Type: AWS::DynamoDB::Table, Properties: {StreamSpecification: {StreamViewType: KEYS_ONLY}}}\n"
      + "  Q: {Type: AWS::SQS::Queue}\n" + function("A", reading: stream) + function("B", reading: stream)
      + function("C", reading: "{Type: SQS, Properties: {Queue: !Ref Q}}")
      + (0..<padding).map { "  T\($0): {Type: AWS::SNS::Topic}\n" }.joined()
    let report = try Templates(template).report
    let shown = report.findings.filter { $0.code == "HW103" }.map { finding in
      let run = finding.shownBy.flatMap { report.search?.violations[$0] }
      return "\(finding.names[0]): \(run?.subject ?? "") \(run?.faults.texts.first?.prefix(11) ?? "")"
    }
    #expect(shown.sorted() == ["A: Log {poison: A/", "B: Log {poison: B/", "C: Q {poison: C/"])
  }
}
