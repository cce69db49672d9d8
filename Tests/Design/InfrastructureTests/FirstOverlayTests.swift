import Checking
import LabEngine
import Testing

/// Method: the overlay that `init` writes, read as a person would, and checked after uncommenting it blindly.
struct FirstOverlayTests {
  private static let template = """
    Parameters:
      Slowest: {Type: Number}
      Environment: {Type: String, AllowedValues: [dev, production]}
    Conditions: {IsLive: !Equals [!Ref Environment, production]}
    Resources:
      Live: {Type: AWS::SQS::Queue, Condition: IsLive}
      Q: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: !Ref Slowest}}
      T: {Type: AWS::DynamoDB::Table, Properties: {StreamSpecification: {StreamViewType: NEW_IMAGE}}}
      Idle: {Type: AWS::Serverless::Function}
      Page: {Type: AWS::Serverless::Function, Properties: {Events: {E: {Type: Api}}}}
      Nightly: {Type: AWS::Serverless::Function, Properties: {Events: {E: {Type: Schedule}}}}
      Saver:
        Type: AWS::Serverless::Function
        Properties:
          Policies: [DynamoDBWritePolicy: {TableName: !Ref T}]
          Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}}
      Charge: {Type: AWS::Serverless::Function, Properties: {Events: {E: {Type: SQS, Properties: {Queue: !Ref Live}}}}}
    """

  private var lines: [String] {
    get throws { try #require(Templates(Self.template).loaded.firstOverlay).split(separator: "\n").map(String.init) }
  }

  @Test func `the stage comes first, then what is retried, and nothing that never runs`() throws {
    let answers = try lines.filter { $0.contains(": {do:") || $0.contains("Environment:") || $0.contains("Slowest:") }
    #expect(
      answers.map { $0.dropFirst(4).prefix { $0 != ":" } } == [
        "Environment", "Slowest", "Charge", "Saver", "Nightly", "Page",
      ])
    #expect(answers.first == "  # Environment: production  # one of dev, production")
    #expect(try !lines.contains { $0.contains("Idle") })
  }

  @Test func `no answer declares a function safe`() throws {
    let answers = try lines.filter { $0.contains(": {do:") }.map { $0.replacing("# ", with: "") }
    let overlay = (["from: t.yaml", "nodes:"] + answers).joined(separator: "\n")
    let errors = try Templates(Self.template, and: ["headway.yaml": overlay]).told.filter {
      $0.hasPrefix("HW202 error")
    }
    #expect(!overlay.contains("key") && errors == [11, 16, 17].map { "HW202 error t.yaml:\($0)" })
  }

  @Test func `only the notation in use is explained`() throws {
    let explained = try lines.filter { $0.hasPrefix("#   ") }.map { $0.dropFirst(4).prefix { $0 != ":" } }
    #expect(explained == ["effect", "write", "publish", "tx", "dedup"])
  }
}
