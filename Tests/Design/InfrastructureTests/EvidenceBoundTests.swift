import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Method: a template whose runs are long, checked with the usual search and with every fault.
struct EvidenceBoundTests {
  @Test func `without expectations a long search ends early, with the same findings`() throws {
    let workers = (1...8).map {
      """

        Jobs\($0):
          Type: AWS::SQS::Queue
          Properties:
            VisibilityTimeout: 6
            RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 1000}
        Charge\($0):
          Type: AWS::Serverless::Function
          Properties: {Events: {E: {Type: SQS, Properties: {Queue: !Ref Jobs\($0)}}}}
      """
    }
    let templates = try Templates("Resources:\n  Dead: {Type: AWS::SQS::Queue}" + workers.joined())
    var everyFault = CheckOptions(rules: RuleOptions())
    everyFault.mostActions = .max
    let (usual, whole) = (templates.report, Lab.check(templates.loaded, everyFault))
    #expect(try #require(usual.search).runs < #require(whole.search).runs)
    #expect(usual.search?.isComplete == false && usual.search?.omissions[.bound] ?? 0 > 0)
    #expect(usual.findings.map(\.message) == whole.findings.map(\.message))
    #expect(usual.findings.contains { $0.shownBy != nil } && usual.verdict(failOn: .error) == .pass)
  }
}
