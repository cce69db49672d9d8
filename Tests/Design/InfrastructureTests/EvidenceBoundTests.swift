import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Method: a template whose runs are long, checked with the usual search and with every fault.
struct EvidenceBoundTests {
  @Test func `without expectations a long search ends early, with the same findings`() throws {
    let templates = try Templates(
      """
      Resources:
        Dead: {Type: AWS::SQS::Queue}
        Jobs:
          Type: AWS::SQS::Queue
          Properties:
            VisibilityTimeout: 6
            RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 500}
        Charge:
          Type: AWS::Serverless::Function
          Properties: {Events: {E: {Type: SQS, Properties: {Queue: !Ref Jobs}}}}
        Ship: {Type: AWS::Serverless::Function, Properties: {Events: {E: {Type: SNS, Properties: {Topic: t}}}}}
      """)
    var everyFault = CheckOptions(rules: RuleOptions())
    everyFault.mostActions = .max
    let (usual, whole) = (templates.report, Lab.check(templates.loaded, everyFault))
    #expect(try #require(usual.search).runs < #require(whole.search).runs)
    #expect(usual.findings.map(\.message) == whole.findings.map(\.message))
    #expect(usual.findings.contains { $0.shownBy != nil } && usual.verdict(failOn: .error) == .pass)
  }
}
