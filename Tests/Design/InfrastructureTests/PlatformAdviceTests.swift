import Checking
import DesignRules
import LabEngine
import Results
import Testing

/// Method: the same mistakes in each format, and the settings that the advice names.
struct PlatformAdviceTests {
  private static let resources = """
    Resources:
      Q: {Type: AWS::SQS::Queue}
      F: {Type: AWS::Lambda::Function, Properties: {Timeout: 20}}
      M: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref F, EventSourceArn: !Ref Q}}
      S: {Type: AWS::SNS::Subscription, Properties: {TopicArn: t, Protocol: lambda, Endpoint: !Ref F}}
    """
  private static let terraform = """
    resource "aws_sqs_queue" "q" {}
    resource "aws_lambda_function" "f" { timeout = 20 }
    resource "aws_lambda_event_source_mapping" "m" {
      function_name    = aws_lambda_function.f.arn
      event_source_arn = aws_sqs_queue.q.arn
    }
    resource "aws_sns_topic_subscription" "s" {
      topic_arn = "t"
      protocol  = "lambda"
      endpoint  = aws_lambda_function.f.arn
    }
    """
  private static let serverless = """
    service: s
    provider: {name: aws}
    functions: {f: {timeout: 20, events: [sqs: {arn: !GetAtt Q.Arn}, sns: t]}}
    resources: {Resources: {Q: {Type: AWS::SQS::Queue}}}
    """

  @Test(arguments: [
    (
      "t.yaml", resources,
      "`RedrivePolicy` `VisibilityTimeout` `AWS::Lambda::EventInvokeConfig` `FunctionResponseTypes:"
    ),
    (
      "t.yaml", "Transform: AWS::Serverless-2016-10-31\n" + resources,
      "`DestinationConfig.OnFailure` `EventInvokeConfig`"
    ),
    (
      "t.yaml", "Parameters: {BootstrapVersion: {Type: String}}\n" + resources,
      "`deadLetterQueue` `visibilityTimeout` `onFailure` `reportBatchItemFailures:"
    ),
    (
      "m.tf", terraform,
      "`redrive_policy` `visibility_timeout_seconds` `destination_config.on_failure` `function_response_types"
    ),
    (
      "serverless.yml", serverless,
      "`RedrivePolicy` `VisibilityTimeout` `destinations.onFailure` `functionResponseType:"
    ),
  ])
  func `advice uses the words of the file`(_ file: String, _ text: String, _ words: String) throws {
    let report = Lab.lint(try Templates(file, in: [file: text]).loaded, RuleOptions())
    let hints = (report.findings + report.diagnostics).compactMap(\.hint).joined()
    #expect(words.split(separator: " ").filter { !hints.contains($0) } == [])
  }

  @Test func `a single broker is reported in the template's terms`() throws {
    let templates = try Templates(
      """
      Resources:
        B: {Type: AWS::AmazonMQ::Broker, Properties: {DeploymentMode: SINGLE_INSTANCE}}
        F:
          Type: AWS::Serverless::Function
          Properties: {Events: {E: {Type: MQ, Properties: {Broker: !Ref B, Queues: [q]}}}}
      """)
    let finding = try #require(Lab.lint(templates.loaded, RuleOptions()).findings.first)
    #expect(finding.message.contains("`SINGLE_INSTANCE`") && finding.hint?.contains("`DeploymentMode`") == true)
  }

  @Test func `every variant says why it matters on AWS, and what to change`() {
    let lacking = RuleBook.guides.filter { guide in guide.onPlatform.map { $0.why == nil || $0.fix == nil } == true }
    #expect(lacking.map(\.code) == [])
  }
}
