import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: a template with the answers that `init` proposes, checked as somebody would who has accepted them.
struct OverlayAnswerTests {
  private static let template = """
    Resources:
      Q: {Type: AWS::SQS::Queue}
      Producer:
        Type: AWS::Serverless::Function
        Properties: {Policies: [{SQSSendMessagePolicy: {QueueName: !Ref Q}}]}
      Charge:
        Type: AWS::Serverless::Function
        Properties: {Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}}}
    """

  @Test func `a queue is fed although its only sender is never started`() throws {
    let overlay = """
      from: t.yaml
      nodes: {Producer: {do: [{send: Q}]}, Charge: {do: [{effect: Charge}]}}
      expect: {once: [Charge]}
      """
    let report = try Templates(Self.template, and: ["headway.yaml": overlay]).report
    #expect(report.search?.violations.contains { $0.code == .dup && $0.subject == "Charge" } == true)
  }

  @Test func `what two functions write is not proposed as happening once`() throws {
    let function =
      "{Type: AWS::Serverless::Function, Properties: {Policies: [DynamoDBWritePolicy: {TableName: !Ref T}], "
      + "Events: {E: {Type: Api}}}}"
    let table = "\n  T: {Type: AWS::DynamoDB::Table}\n  A: \(function)"
    #expect(try Templates(Self.template + table).loaded.firstOverlay?.contains("once: [Charge, T]") == true)
    let twice = try Templates(Self.template + table + "\n  B: \(function)").loaded.firstOverlay
    #expect(twice?.contains("once: [Charge]") == true)
  }

  @Test func `a loss is told once`() throws {
    let template = """
      Resources:
        Topic: {Type: AWS::SNS::Topic}
        Charge:
          Type: AWS::Serverless::Function
          Properties: {Events: {E: {Type: SNS, Properties: {Topic: !Ref Topic}}}}
      """
    let told = try Templates(template, and: ["headway.yaml": "from: t.yaml\nexpect: {once: [Charge]}"]).told
    #expect(told.contains { $0.hasPrefix("LOST") } && !told.contains { $0.hasPrefix("HW110") })
  }
}
