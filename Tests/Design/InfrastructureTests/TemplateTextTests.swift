import Checking
import GraphFile
import LabEngine
import Results
import Testing

/// Method: one file in two spellings that mean the same, and the designs that are read out of them.
struct TemplateTextTests {
  private static let machine = """
    {"Comment": "plain", "StartAt": "Pack", "States": {"Pack": {"Type": "Task", "Resource": "arn:x/pack",
      "TimeoutSeconds": 30, "Retry": [{"ErrorEquals": ["States.ALL"], "BackoffRate": 1.5, "MaxAttempts": 2}],
      "Catch": [], "HeartbeatSeconds": 0, "End": true}}}
    """

  /// Without the comments, which name lines.
  private func design(_ text: String, as name: String) throws -> String {
    let templates = try Templates(name, in: [name: text])
    try #require(templates.loaded.graph != nil, "\(templates.loaded.diagnostics.map(\.message))")
    return templates.design.replacing(/[ ]*#.*/, with: "")
  }

  @Test(arguments: [
    ("plain", #"\ud83d\udce6 \ud83d \/ \u0000"#), ("plain", "\u{2028}\u{7F}\u{85}\u{E000}\u{FFFF}"),
    (#""Comment""#, "\"" + String(repeating: "k", count: 1_100) + "\""), ("x/pack", #"x\/p\u0061ck"#),
    (#""plain""#, "123456789012345678901234567890E+999"), (": 1.5", ": 1.5E+00"), (": 1.5", ": 15e-1"),
    (": 30", ": 3E1"), (": 2}", ": 0.02e+2}"), (": 0,", ": -0,"), (": ", "\n\t:\t"), (": ", ":"), ("\n", "\r"),
    (#"{"Comment""#, "\t\r\n{\"Comment\""),
  ])
  func `every spelling of JSON is read`(usual: String, other: String) throws {
    let respelled = Self.machine.replacing(usual, with: other)
    #expect(respelled != Self.machine)
    #expect(try design(respelled, as: "m.json") == design(Self.machine, as: "m.json"))
  }

  @Test func `a graph file may be JSON, and its mistakes keep their places`() {
    let text =
      "{\"summary\": \"\\ud83d\\udce6é\", \"nodes\":\r{\"é\": {\"concurrency\": 2E0, \"knid\": 1, \"do\": []}}}"
    let found = GraphReader.decode(text, file: "g.json").diagnostics
    #expect(found.map { "\($0.code) \($0.span.line):\($0.span.column)" } == ["HW012 2:28"])
  }

  private static let template = """
    Resources:
      Scans:
        Type: AWS::SQS::Queue
        Properties:
          FifoQueue: true
          RedrivePolicy: null
      Reader:
        Type: AWS::Serverless::Function
        Properties:
          Description: reads
          Events:
            Old: {Type: Schedule, Properties: {Schedule: rate(1 hour), Enabled: false}}
            Scan: {Type: SQS, Properties: {Queue: !GetAtt Scans.Arn}}
    """

  @Test(arguments: [
    ("null", "Null"), ("null", "NULL"), ("null", "~"), ("null", "!!null NULL"), ("true", "TRUE"), ("true", "yes"),
    ("true", "On"), ("false", "No"), ("false", "off"), ("reads", "{Null: {tag: true}}"), ("reads", "reads ? why?"),
    ("  Scans:\n    Type", "  ? Scans\n  : Type"), ("  Scans:\n    Type:", "  ? 'Scans'\n  : ? Type\n    :"),
    ("reads", "\n      - ? \(String(repeating: "k", count: 130))\n        : 1"), ("reads", "|\n        ? why"),
  ])
  func `every spelling of YAML is read`(usual: String, other: String) throws {
    let respelled = Self.template.replacing(usual, with: other)
    #expect(respelled != Self.template)
    #expect(try design(respelled, as: "template.yaml") == design(Self.template, as: "template.yaml"))
  }

  @Test func `in a graph file, Null is a name`() {
    #expect(GraphReader.decode("nodes: {web: {kind: client, do: [{call: Null}]}}", file: "g.yaml").graph != nil)
  }

  private static let terraform = """
    # The queue and its reader.
    resource "aws_sqs_queue" "scans" {
      name                       = "scans" // as in the console
      visibility_timeout_seconds = 120
      policy                     = <<-JSON
        {}
      JSON
    }
    resource "aws_lambda_function" "reader" {
      function_name = "reader"
      timeout       = 5
    }
    resource "aws_lambda_event_source_mapping" "reader" {
      event_source_arn = aws_sqs_queue.scans.arn
      function_name    = aws_lambda_function.reader.arn
    }
    """

  @Test(arguments: [("\n", "\r"), ("\n", "\r\n"), ("120", "1.2e+2")])
  func `every spelling of Terraform is read`(usual: String, other: String) throws {
    let expected = try design(Self.terraform, as: "main.tf")
    #expect(expected.contains("trigger"))
    #expect(try design(Self.terraform.replacing(usual, with: other), as: "main.tf") == expected)
  }
}
