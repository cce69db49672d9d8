import Checking
import DesignRules
import LabEngine
import LabTesting
import Results
import Testing

/// Method: one edit to a sound alarm on dead letters either breaks it, for the stated reason, or leaves it working.
struct AlarmTests {
  private static let metric = """
    Namespace: AWS/SQS, MetricName: ApproximateNumberOfMessagesVisible, \
    Dimensions: [{Name: QueueName, Value: !GetAtt D.QueueName}]
    """
  private static let template = """
    Parameters: {P: {Type: String}, Live: {Type: String, Default: "false"}}
    Outputs: {Link: {Value: !Ref D, Export: {Name: link}}}
    Resources:
      D: {Type: AWS::SQS::Queue, Properties: {QueueName: failed, MessageRetentionPeriod: 400000}}
      Q: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: !GetAtt D.Arn}}}
      M: {Type: AWS::Lambda::EventSourceMapping, Properties: {EventSourceArn: !GetAtt Q.Arn, FunctionName: f}}
      Bell:
        Type: AWS::CloudWatch::Alarm
        Properties: {\(metric), Statistic: Maximum, AlarmActions: [a],
          ComparisonOperator: GreaterThanThreshold, Threshold: 0}
    """
  private static let terraform = """
    variable "open" {}
    resource "aws_sqs_queue" "d" { name = "failed" }
    resource "aws_sqs_queue" "q" { redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.d.arn }) }
    variable "live" { default = false }
    resource "aws_lambda_event_source_mapping" "m" {
      event_source_arn = aws_sqs_queue.q.arn
      function_name = "f"
    }
    resource "aws_cloudwatch_metric_alarm" "Bell" {
      alarm_actions = ["a"]
      namespace = "AWS/SQS"
      metric_name = "ApproximateNumberOfMessagesVisible"
      dimensions = { QueueName = aws_sqs_queue.d.name }
    }
    """

  /// - Parameter reason: empty for an alarm that works, or may.
  private func expect(_ reason: String, of text: String, as file: String = "t.yaml") throws {
    let report = Lab.lint(try Templates(file, in: [file: text]).loaded, RuleOptions())
    let shown = report.diagnostics.filter { $0.isMinor == false || $0.severity == .error }
    #expect(shown.map { $0.message.contains(reason) } == (reason.isEmpty ? [] : [true]))
    let hints = report.findings.filter { $0.code == "HW104" }.map(\.hint)
    #expect(hints == shown.map(\.hint))
  }

  @Test(
    arguments: Sweep.table(
      [
        ("MessagesVisible", "MessagesVisibleNow", "does not exist"), ("Visible", "NotVisible", "does not count"),
        ("AWS/SQS", "AWS/Sqs", "namespace"), ("AWS/SQS", "Shop", "namespace"), ("AWS/SQS", "!Ref P", ""),
        ("Name: QueueName", "Name: Queue", "no dimension `QueueName`"), ("Dimensions", "Tags", "no dimension"),
        ("D.QueueName}", "D.QueueName}, {Name: Stage, Value: live}", "no dimension `Stage`"),
        ("!GetAtt D.QueueName", "!Ref D", "URL"), ("D.QueueName", "D.Arn", "ARN"), ("D.QueueName", "D.QueueUrl", "URL"),
        ("!GetAtt D.QueueName", "!Sub '${D}'", "URL"), ("!GetAtt D.QueueName", "!Sub '${D.QueueName}'", ""),
        ("!GetAtt D.QueueName", "'arn:aws:sqs:r:1:failed'", "ARN"), ("!GetAtt D.QueueName", "!ImportValue link", "URL"),
        ("!GetAtt D.QueueName", "!Select [4, !Split [/, !Ref D]]", ""), ("Greater", "Less", "never falls"),
        ("GreaterThan", "LessThanOrEqualTo", "fires below"), ("Than", "ThanOrEqualTo", "empty queue"),
        ("[a]", "[a], ActionsEnabled: !Ref Live", ""), ("[a]", "[a], ActionsEnabled: !Ref P", ""),
        ("AWS/SQS, MetricName: Approximate", "aws-shop, MetricName: Own", ""),
        ("[a]", "[a], Unit: Seconds", "unit"), ("[a]", "[a], Unit: Count", ""),
        ("Maximum", "SampleCount", "data points"),
        ("!GetAtt D.QueueName", "!Join ['', [!GetAtt D.QueueName, .fifo]]", "adds text"),
        ("!GetAtt D.QueueName", "!Sub 'live-${D.QueueName}'", "adds text"),
      ], small: 7))
  func `in a template and in serverless.yml`(_ old: String, _ new: String, _ reason: String) throws {
    let text = Self.template.replacing(old, with: new)
    try expect(reason, of: text)
    let service = "service: s\nprovider: {name: aws}\nresources:\n  " + text.replacing("\n", with: "\n  ")
    try expect(reason, of: service, as: "serverless.yml")
  }

  @Test(arguments: [(399_999, ""), (400_000, "expire")])
  func `an age must be below the retention`(_ seconds: Int, _ reason: String) throws {
    let text = Self.template.replacing("NumberOfMessagesVisible", with: "AgeOfOldestMessage")
    try expect(reason, of: text.replacing("Threshold: 0", with: "Threshold: \(seconds)"))
  }

  @Test(arguments: [
    ("m1 + m10", 0, ""), ("FILL(m10, 0)", 0, "does not use"), ("SUM(METRICS())", 0, ""),
    ("IF(m1 > 0, 1, 0)", 0, ""), ("IF(m1 > 0, 1, 0)", 1, "never passes"), ("m1>0", 1, "never passes"),
    ("IF(FILL(m1, 0) >= 1, 5, 0)", 5, "never passes"), ("m1 > 0", -1, "empty queue"),
    ("IF(m1 > 0, 1, 0) + IF(m10 > 0, 1, 0)", 1, "not verified"), ("RATE(m1)", -1, "not verified"),
    ("m1 + 1", -1, "empty queue"), ("m1 * 0.5", -1, "empty queue"),
    ("SELECT MAX(ApproximateNumberOfMessagesVisible) FROM SCHEMA(\"AWS/SQS\", QueueName)", 0, ""),
  ])
  func `in metric math`(_ expression: String, _ threshold: Int, _ reason: String) throws {
    try expect(reason, of: template(computing: expression).replacing("Threshold: 0", with: "Threshold: \(threshold)"))
  }

  @Test(
    arguments: Sweep.table(
      [
        ("FILL(m1, 0) + m10", true), ("m1 > 0", true), ("IF(m1 + m10 >= 1, 5, 0)", true), ("m1 * 0", false),
        ("m1 - m1", false), ("m1 + 1", false), ("m1 >= 0", false), ("m1 < 0", false), ("IF(m1 > 0, 0, 1)", false),
        ("RATE(m1) > 0", false), ("m1 * 100", true), ("2*m1", true), ("m1 * m10", false), ("m1 * -1", false),
      ], small: 4))
  func `metric math that is not understood does not count`(_ expression: String, _ isUnderstood: Bool) throws {
    let text = template(computing: expression)
    let reason = isUnderstood ? "" : "not verified"
    try expect(reason, of: text)
    try expect(reason, of: text.replacing("[a]", with: "[]"))
  }

  @Test func `an overlay can accept metric math that is not understood`() throws {
    let overlay = "from: t.yaml\nchannels: {D: {redrive: operations}}"
    let templates = try Templates(template(computing: "RATE(m1)"), and: ["headway.yaml": overlay])
    #expect(templates.told.isEmpty && templates.notes("not verified").isEmpty)
  }

  @Test func `a Metrics Insights query that names the queue is a guess`() throws {
    let query = "SELECT MAX(ApproximateNumberOfMessagesVisible) FROM \"AWS/SQS\" WHERE QueueName = ''${D.QueueName}''"
    let templates = try Templates(template(computing: query).replacing("Expression:", with: "Expression: !Sub"))
    #expect(templates.told.isEmpty && templates.notes("guess: the alarm").count == 1)
  }

  @Test func `an unknown suffix may be empty`() throws {
    let templates = try Templates(Self.template.replacing("!GetAtt D.QueueName", with: "!Sub '${D.QueueName}${P}'"))
    #expect(templates.told.isEmpty && templates.notes("guess: the alarm").count == 1)
  }

  private func template(computing expression: String) -> String {
    let queries = [("m1", "D."), ("m10", "Q.")].map {
      "{Id: \($0), ReturnData: false, MetricStat: {Metric: {\(Self.metric.replacing("D.", with: $1))}}}, "
    }
    return Self.template.replacing(
      Self.metric, with: "Metrics: [\(queries.joined()){Id: e, Expression: '\(expression)'}]")
  }

  @Test(arguments: [
    ("d.name", "d.id", "URL"), ("d.name", "d.url", "URL"), ("d.name", "d.arn", "ARN"),
    ("aws_sqs_queue.d.name", "replace(aws_sqs_queue.d.arn, \"/.*:/\", \"\")", ""),
    ("aws_sqs_queue.d.name", "split(\":\", aws_sqs_queue.d.arn)[5]", ""),
    ("aws_sqs_queue.d.name", "basename(aws_sqs_queue.d.id)", ""), ("QueueName", "queue_name", "no dimension"),
    ("[\"a\"]", "[\"a\"]\nactions_enabled = var.live", ""),
    ("{ QueueName = aws_sqs_queue.d.name }", "var.open", ""), ("QueueName = aws_sqs_queue.d.name", "", "no dimension"),
    ("aws_sqs_queue.d.name", "\"${aws_sqs_queue.d.name}.fifo\"", "adds text"),
  ])
  func `in Terraform`(_ old: String, _ new: String, _ reason: String) throws {
    let text = Self.terraform.replacing(old, with: new)
    try expect(reason, of: text, as: "main.tf")
    let query = text.replacing("namespace", with: "metric_query {\nid = \"m\"\nmetric {\nnamespace") + "\n}\n}"
    try expect(reason, of: query, as: "main.tf")
  }

  @Test func `an unknown list of queries does not hide the alarm's own metric`() throws {
    let block = "dynamic \"metric_query\" {\nfor_each = var.open\ncontent {\nmetric { namespace = var.open }\n}\n}\n"
    try expect("", of: Self.terraform.replacing("alarm_actions", with: block + "alarm_actions"), as: "main.tf")
  }

  @Test(arguments: ["QueueName", "TableName"])
  func `an alarm of which only the dimension's name is known`(_ name: String) throws {
    let text = ["\"AWS/SQS\"", "\"ApproximateNumberOfMessagesVisible\"", "aws_sqs_queue.d.name"]
      .reduce(Self.terraform.replacing("QueueName", with: name)) { $0.replacing($1, with: "var.open") }
    #expect(try Templates("m.tf", in: ["m.tf": text]).told == (name == "QueueName" ? [] : ["HW104 warning m.tf:2"]))
  }

  @Test(arguments: ["AWS/SQS", "AWS/RDS"])
  func `an alarm of which only the namespace is known`(_ namespace: String) throws {
    let text = Self.terraform.replacing("\"ApproximateNumberOfMessagesVisible\"", with: "var.open")
      .replacing("aws_sqs_queue.d.name", with: "var.open").replacing("AWS/SQS", with: namespace)
    #expect(try Templates("m.tf", in: ["m.tf": text]).told == (namespace == "AWS/SQS" ? [] : ["HW104 warning m.tf:2"]))
  }

  @Test(arguments: [
    ("IteratorAge", "!Ref F", true), ("IteratorAge", "!GetAtt F.Arn", false), ("IteratorAgeMs", "!Ref F", false),
  ])
  func `a broken alarm on a function is no safeguard`(_ metric: String, _ value: String, _ works: Bool) throws {
    let text = """
      Resources:
        F: {Type: AWS::Serverless::Function, Properties: {Events: {E: {Type: Kinesis, Properties: {Stream: s}}}}}
        Bell: {Type: AWS::CloudWatch::Alarm, Properties: {MetricName: \(metric), Dimensions: [Value: \(value)]}}
      """
    #expect(try Templates(text).told == (works ? [] : ["HW103 warning t.yaml:2"]))
  }
}
