import Checking
import DesignRules
import LabEngine
import ProgressGraph
import Results
import Testing

/// Method: small templates in pairs, one that deserves a finding and a close relative that deserves none or a note.
struct PlatformNoiseTests {
  private static func function(_ name: String = "F", _ properties: String) -> String {
    "\n  \(name): {Type: AWS::Serverless::Function, Properties: {\(properties)}}"
  }

  private static func alarm(_ properties: String) -> String {
    "\n  Bell: {Type: AWS::CloudWatch::Alarm, Properties: {\(properties)}}"
  }

  private func read(_ resources: String, overlay: String? = nil) throws -> Templates {
    let others = overlay.map { ["headway.yaml": "from: t.yaml\n" + $0] } ?? [:]
    return try Templates("Parameters: {P: {Type: String}}\nResources:" + resources, and: others)
  }

  // MARK: Settings that cannot work

  private static func queue(_ properties: String = "", deliveries: Int = 5) -> String {
    """

      D: {Type: AWS::SQS::Queue, Properties: {MessageRetentionPeriod: 1209600}}
      Q: {Type: AWS::SQS::Queue, Properties: {\(properties) RedrivePolicy: \
    {deadLetterTargetArn: !GetAtt D.Arn, maxReceiveCount: \(deliveries)}}}
    """
  }

  private static func reader(_ mapping: String = "") -> String {
    function("F", "Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn, BatchSize: 1, \(mapping)}}}")
  }

  private func codes(_ resources: String) throws -> [String] {
    try read(resources).told.map { String($0.prefix { $0 != " " }) }
  }

  @Test(arguments: [(12, "HW104"), (13, "HW103")])
  func `a message must outlive its deliveries to become a dead letter`(_ deliveries: Int, _ code: String) throws {
    let queue = Self.queue("VisibilityTimeout: 7200, MessageRetentionPeriod: 86400,", deliveries: deliveries)
    #expect(try codes(queue + Self.reader()) == [code])
  }

  @Test(arguments: [
    "DeadLetterQueue: {Type: SQS, TargetArn: !GetAtt D.Arn}",
    "EventInvokeConfig: {DestinationConfig: {OnFailure: {Type: SQS, Destination: !GetAtt D.Arn}}}",
  ])
  func `a function's own destination does not serve its stream, whatever its variables say`(_ setting: String) throws {
    let properties =
      "\(setting), Environment: {Variables: {DLQ: !Ref D}}, Events: {E: {Type: Kinesis, Properties: {Stream: s}}}"
    let resources = Self.function("F", properties) + "\n  D: {Type: AWS::SQS::Queue}"
    #expect(try codes(resources).contains("HW103") && read(resources).notes("asynchronous calls") == [3])
  }

  @Test(arguments: ["", ", T: {Type: SNS, Properties: {Topic: t}}"])
  func `the finding on a queue says that the function's destination does not help`(_ otherEvent: String) throws {
    let destination = "EventInvokeConfig: {DestinationConfig: {OnFailure: {Type: SQS, Destination: !GetAtt D.Arn}}}, "
    let events = "Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn, BatchSize: 1}}\(otherEvent)}"
    for setting in [destination, ""] {
      let queues = "\n  Q: {Type: AWS::SQS::Queue}\n  D: {Type: AWS::SQS::Queue}"
      let findings = try read(Self.function("F", setting + events) + queues).report.findings
      let finding = try #require(findings.first { $0.code == "HW103" })
      #expect(finding.message.contains("only asynchronous calls") == !setting.isEmpty)
    }
  }

  @Test func `a queue that code may poll is checked`() throws {
    let poller = Self.function("F", "Timeout: 60, Policies: [{SQSPollerPolicy: {QueueName: !GetAtt Q.QueueName}}]")
    let sender = Self.function("F", "Timeout: 60, Policies: [{SQSSendMessagePolicy: {QueueName: !GetAtt Q.QueueName}}]")
    let plain = "\n  Q: {Type: AWS::SQS::Queue}"
    #expect(try codes(plain + poller).sorted() == ["HW103", "HW106"] && codes(plain + sender) == [])
    #expect(try codes(Self.queue("VisibilityTimeout: 60,") + poller) == ["HW104"])
    let graph = try #require(read(Self.queue("VisibilityTimeout: 60,") + poller).loaded.graph)
    #expect(graph.channels.allSatisfy { $0.redrive == nil })
  }

  @Test(arguments: [
    ("HW103", "{Type: SQS, Properties: {Queue: !Ref Q}}", "catches every error"),
    ("HW103", "{Type: Kinesis, Properties: {Stream: s}}", "catches every error"),
    ("LOST", "{Type: IoTRule}", "catches every error"), ("HW202", "{Type: IoTRule}", "is idempotent"),
    ("HW106", "{Type: SQS, Properties: {Queue: !Ref Q}}", "ends early"), ("HW303", "{Type: Api}", "always ends"),
  ])
  func `a warning names what the handler may do about it`(_ code: String, _ event: String, _ defence: String) throws {
    let queue = "\n  Q: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 70}}"
    let templates = try read(queue + Self.function("ChargeCard", "Timeout: 60, Events: {E: \(event)}"))
    let finding = try #require(Lab.lint(templates.loaded, RuleOptions()).findings.first { $0.code == code })
    #expect(finding.dependsOnCode == true && finding.message.contains(", unless the handler \(defence)"))
  }

  @Test func `no handler helps against a rejected mapping or a missing alarm`() throws {
    let findings = Lab.lint(try read(Self.queue("VisibilityTimeout: 1,") + Self.reader()).loaded, RuleOptions())
      .findings
    #expect(findings.map(\.code) == ["HW104", "HW106"] && findings.allSatisfy { $0.dependsOnCode == nil })
  }

  // MARK: Safeguards

  @Test(arguments: [
    ("", "Errors", [String]()), ("", "DeadLetterErrors", ["HW104"]), ("", "Logged", []),
    ("FunctionResponseTypes: [ReportBatchItemFailures]", "Errors", ["HW104"]),
    ("FunctionResponseTypes: [ReportBatchItemFailures]", "Logged", []),
  ])
  func `an alarm on the consumer's errors stands in for one on its dead letters`(
    _ mapping: String, _ metric: String, _ expected: [String]
  ) throws {
    let filter = """

        Filter: {Type: AWS::Logs::MetricFilter, Properties: {LogGroupName: !Sub '/aws/lambda/${F}', \
      FilterPattern: ERROR, MetricTransformations: [{MetricName: Logged}]}}
      """
    let scope = metric == "Logged" ? "" : "Namespace: AWS/Lambda, Dimensions: [{Name: FunctionName, Value: !Ref F}],"
    let alarm = Self.alarm("MetricName: \(metric), \(scope) AlarmActions: [a]")
    #expect(try codes(Self.queue() + Self.reader(mapping) + filter + alarm) == expected)
  }

  @Test(arguments: [
    ("IDEMPOTENCY_TABLE", "HW202", "deduplicate in its code"), ("DLQ_URL", "HW103", "park failures itself"),
  ])
  func `a variable that suggests a safeguard turns one warning into a note`(
    _ variable: String, _ code: String, _ sign: String
  ) throws {
    func templates(_ name: String, overlay: String? = nil) throws -> Templates {
      let properties =
        "Environment: {Variables: {\(name): !Ref D}}, Events: {E: {Type: Kinesis, Properties: {Stream: s}}}"
      return try read(Self.function("ChargeCard", properties) + "\n  D: {Type: AWS::SQS::Queue}", overlay: overlay)
    }
    let (plain, guarded) = (try templates("OTHER"), try templates(variable))
    #expect(plain.told.contains { $0.hasPrefix(code) })
    #expect(guarded.told == plain.told.filter { !$0.hasPrefix(code) } && guarded.notes(sign) == [3])
    #expect(try templates(variable, overlay: "expect: {never: [DUP]}").told.contains { $0.hasPrefix(code) })
  }

  @Test(arguments: ["IDEMPOTENCY_ENABLED: 'false'", "IDEMPOTENCY_TABLE: t, POWERTOOLS_IDEMPOTENCY_DISABLED: 'true'"])
  func `a safeguard that is switched off is none`(_ variables: String) throws {
    let properties = "Environment: {Variables: {\(variables)}}, Events: {E: {Type: Kinesis, Properties: {Stream: s}}}"
    #expect(try read(Self.function("ChargeCard", properties)).told.contains { $0.hasPrefix("HW202") })
  }

  @Test(arguments: [("D", false), ("Q", true)])
  func `a scheduled function that knows the dead letters may watch them`(_ queue: String, _ isReported: Bool) throws {
    let schedule = "Events: {T: {Type: Schedule, Properties: {Schedule: rate(1 hour)}}}"
    let status = Self.function("Status", "Environment: {Variables: {URL: !Ref \(queue)}}, \(schedule)")
    #expect(try read(Self.parked + Self.reader + status).told.contains { $0.hasPrefix("HW104") } == isReported)
  }

  @Test(arguments: [("ApproximateAgeOfOldestMessage", false), ("NumberOfMessagesSent", true)])
  func `an alarm on the age of messages stands in for dead letters`(_ metric: String, _ isReported: Bool) throws {
    let reader = Self.function("F", "Events: {E: {Type: SQS, Properties: {Queue: !Ref Q}}}")
    let alarm = Self.alarm("AlarmActions: [a], MetricName: \(metric), Dimensions: [Value: !GetAtt Q.QueueName]")
    let told = try read(reader + alarm + "\n  Q: {Type: AWS::SQS::Queue}").told
    #expect(told.contains { $0.hasPrefix("HW103") } == isReported)
  }

  // MARK: Asynchronous events

  @Test(arguments: [
    ("rate(5 minutes)", false), ("rate(6 hours)", false), ("cron(0 * * * ? *)", false), ("cron(0 8-17 * * ? *)", false),
    ("rate(1 day)", true), ("cron(0 3 * * ? *)", true), ("rate(24 hours)", true),
  ])
  func `a tick is no loss, and a rare one needs an alarm`(_ schedule: String, _ isRare: Bool) throws {
    let function = Self.function("F", "Events: {T: {Type: Schedule, Properties: {Schedule: '\(schedule)'}}}")
    let alone = try read(function)
    #expect(alone.told == [] && alone.notes("rare schedule") == (isRare ? [3] : []))
    let watched = try read(function + Self.alarm("Dimensions: [{Name: FunctionName, Value: !Ref F}]"))
    #expect(watched.notes("rare schedule") == [])
  }

  @Test(arguments: [
    ("{Type: CloudWatchLogs}", false), ("{Type: SNS, Properties: {Topic: !Ref Pager}}", false),
    ("{Type: EventBridgeRule, Properties: {Pattern: {source: [aws.codepipeline]}}}", false),
    ("{Type: SNS, Properties: {Topic: !Ref Orders}}", true), ("{Type: S3, Properties: {Bucket: b}}", true),
    ("{Type: EventBridgeRule, Properties: {Pattern: {source: [aws.codepipeline, shop]}}}", true),
    ("{Type: ScheduleV2, Properties: {ScheduleExpression: 'at(2030-01-01T00:00:00)'}}", true),
  ])
  func `only work is lost`(_ event: String, _ isWork: Bool) throws {
    let topics = "\n  Pager: {Type: AWS::SNS::Topic}\n  Orders: {Type: AWS::SNS::Topic}"
    let bell = Self.alarm("Namespace: AWS/RDS, AlarmActions: [!Ref Pager]")
    let templates = try read(Self.function("F", "Events: {T: {Type: Schedule}, E: \(event)}") + topics + bell)
    #expect(templates.told == (isWork ? ["LOST warning t.yaml:3"] : []))
    #expect(templates.notes("logs or notifications") == (isWork ? [] : [3]))
  }

  @Test func `a scheduled function that another one hands work to can lose it`() throws {
    let functions = Self.function("F", "Events: {T: {Type: Schedule}}") + Self.function("G", "")
    #expect(try read(functions, overlay: "nodes: {G: {do: [send: F.async]}}").told == ["LOST warning t.yaml:3"])
  }

  @Test func `a scheduled job repeats an effect only if the overlay says so`() throws {
    let job = Self.function("SendMail", "Events: {T: {Type: Schedule}}")
    #expect(try read(job).told == [])
    #expect(try read(job, overlay: "nodes: {SendMail: {do: [effect: mail]}}").told == ["HW202 error t.yaml:3"])
  }

  @Test(arguments: [("Event", ["LOST warning t.yaml:3"]), ("RequestResponse", [])])
  func `mail starts a function`(_ type: String, _ told: [String]) throws {
    let action = "LambdaAction: {FunctionArn: !GetAtt F.Arn, InvocationType: \(type)}"
    let rule = "\n  R: {Type: AWS::SES::ReceiptRule, Properties: {Rule: {Actions: [\(action)]}}}"
    #expect(try read(Self.function("F", "") + rule).told == told)
  }

  // MARK: Timeouts

  @Test(arguments: [(30, []), (31, ["HW303 warning t.yaml:1"])])
  func `one timeout for all routes is one finding`(_ seconds: Int, _ told: [String]) throws {
    let functions = ["A", "B"].map { Self.function($0, "Events: {E: {Type: Api}}") }.joined()
    let templates = try Templates("Globals: {Function: {Timeout: \(seconds)}}\nResources:" + functions)
    #expect(templates.told == told)
    #expect(Lab.lint(templates.loaded, RuleOptions()).findings.flatMap(\.names) == (told.isEmpty ? [] : ["B"]))
  }

  @Test(arguments: [
    ("19", "20", "error"), ("39", "20", "warning"), ("40", "20", "note"), ("120", "20", ""), ("!Ref P", "45", ""),
    ("10", "!Ref P", ""),
  ])
  func `a visibility timeout is graded by its harm, and not if it is guessed`(
    _ hidden: String, _ timeout: String, _ grade: String
  ) throws {
    let queue =
      "\n  Q: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: \(hidden), RedrivePolicy: "
      + "{deadLetterTargetArn: d}}}"
    let templates = try read(
      queue + Self.function("F", "Timeout: \(timeout), Events: {E: {Type: SQS, Properties: {Queue: !Ref Q}}}"))
    #expect(templates.told == (["error", "warning"].contains(grade) ? ["HW106 \(grade) t.yaml:3"] : []))
    #expect(templates.notes("hides a message") == (grade == "note" ? [3] : []))
    #expect(templates.design.contains("max_deliveries: 10"))
  }

  @Test func `a guessed visibility timeout outlasts the batching window`() throws {
    let event = "{Type: SQS, Properties: {Queue: !Ref P, MaximumBatchingWindowInSeconds: 60}}"
    let templates = try read(Self.function("F", "Timeout: 20, Events: {E: \(event)}"))
    #expect(templates.design.contains("lease: 180s") && templates.report.verdict(failOn: .error).exitCode == 0)
  }

  // MARK: Values that are not known

  @Test(arguments: [
    "Events: {E: {Type: Kinesis, Properties: {Stream: s, MaximumRetryAttempts: !Ref P, DestinationConfig: !Ref P}}}",
    "DeadLetterQueue: !Ref P, Events: {E: {Type: IoTRule}}",
  ])
  func `an unknown setting is not the default`(_ properties: String) throws {
    #expect(try read(Self.function("F", properties)).told == [])
  }

  @Test(arguments: [("true", "HW308 error t.yaml:4"), ("!Ref P", "HW308 guess t.yaml:4")])
  func `a mapping that may be off causes no error`(_ enabled: String, _ told: String) throws {
    let first = Self.function("F", "Events: {E: {Type: SQS, Properties: {Queue: q, Enabled: \(enabled)}}}")
    #expect(try read(first + Self.function("G", "Events: {E: {Type: SQS, Properties: {Queue: q}}}")).told == [told])
  }

  @Test func `an ARN in a parameter is that of a queue elsewhere`() throws {
    let event = "Events: {E: {Type: SQS, Properties: {Queue: !GetAtt Arn.Value}}}"
    let templates = try read("\n  Arn: {Type: AWS::SSM::Parameter}" + Self.function("F", event))
    #expect(templates.told == [] && templates.notes("is not checked") == [4])
  }

  // MARK: Dead letters

  private static let parked = """

      Q: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: !GetAtt D.Arn}}}
      D: {Type: AWS::SQS::Queue, Properties: {QueueName: failed}}
    """
  private static let reader = function("R", "Events: {E: {Type: SQS, Properties: {Queue: !Ref Q}}}")
  private static let depth = "MetricName: ApproximateNumberOfMessagesVisible"

  @Test(arguments: [
    ("AlarmActions: [a], \(depth), Dimensions: [Value: failed]", false, ""),
    (
      "AlarmActions: [a], Metrics: [MetricStat: {Metric: {\(depth), Dimensions: [Value: !GetAtt D.QueueName]}}]", false,
      ""
    ),
    ("\(depth), Dimensions: [Value: failed]", false, "notifies nobody"),
    ("AlarmActions: [a], \(depth), Dimensions: [Value: !Ref P]", false, "watches the dead letters"),
    ("AlarmActions: [a], MetricName: NumberOfMessagesSent, Dimensions: [Value: failed]", true, "does not count"),
    ("AlarmActions: [a], \(depth), Dimensions: [Value: !GetAtt Q.QueueName]", true, ""),
  ])
  func `alarms on dead letters`(_ alarm: String, _ isReported: Bool, _ note: String) throws {
    let templates = try read(Self.parked + Self.alarm(alarm) + Self.reader)
    #expect(templates.told == (isReported ? ["HW104 warning t.yaml:4"] : []))
    #expect(templates.notes(note.isEmpty ? "`Bell`" : note) == (note.isEmpty ? [] : [5]))
  }

  @Test(arguments: [("FailedName", false), ("FailedUrl", true)])
  func `dead letters whose name is an output may have an alarm elsewhere`(_ output: String, _ isReported: Bool) throws {
    let templates = try read(Self.parked + Self.reader + "\nOutputs: {\(output): {Value: !GetAtt D.QueueName}}")
    #expect(templates.told == (isReported ? ["HW104 warning t.yaml:4"] : []))
    #expect(templates.notes("gets its name") == (isReported ? [] : [4]))
  }

  @Test(arguments: [
    ("", true), ("output \"failed_name\" { value = aws_sqs_queue.d.name }", false),
    ("module \"m\" {\n source = \"acme/alarms/aws\"\n queues = [aws_sqs_queue.d.name]\n}", false),
    ("module \"m\" {\n source = \"acme/alarms/aws\"\n queues = [aws_sqs_queue.q.name]\n}", true),
    ("resource \"datadog_monitor\" \"m\" { query = \"max:depth{queuename:${aws_sqs_queue.d.arn}} > 0\" }", false),
  ])
  func `dead letters that Terraform hands to others`(_ more: String, _ isReported: Bool) throws {
    let main = """
      resource "aws_sqs_queue" "d" { name = "failed" }
      resource "aws_sqs_queue" "q" { redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.d.arn }) }
      resource "aws_lambda_event_source_mapping" "m" {
        event_source_arn = aws_sqs_queue.q.arn
        function_name    = "reader"
      }

      """
    #expect(try Templates("m.tf", in: ["m.tf": main + more]).told == (isReported ? ["HW104 warning m.tf:1"] : []))
  }

  @Test(arguments: [("StartSyncExecution", []), ("StartExecution", ["LOST warning t.yaml:8"])])
  func `an API that waits for its machine loses no input`(_ action: String, _ told: [String]) throws {
    let resources = """

        A: {Type: AWS::Serverless::Api, Properties: {DefinitionBody: {uri: \(action)}}}
        M:
          Type: AWS::Serverless::StateMachine
          Properties:
            Type: EXPRESS
            Definition: {StartAt: S, States: {S: {Type: Task, Resource: s, End: true}}}
            Events: {E: {Type: Api, Properties: {RestApiId: !Ref A}}}
      """
    #expect(try read(resources).told == told)
  }

  @Test(arguments: [("sqs:StartMessageMoveTask", []), ("sqs:*", ["HW104 warning t.yaml:4"])])
  func `a function that redrives dead letters owns them`(_ action: String, _ told: [String]) throws {
    let policy = "Policies: [Statement: [{Action: '\(action)', Resource: !GetAtt D.Arn}]]"
    #expect(try read(Self.parked + Self.function("F", policy) + Self.reader).told == told)
  }

  @Test(arguments: [
    "{Type: AWS::Events::Rule, Properties: {Targets: [{Arn: !Ref N, DeadLetterConfig: {Arn: !GetAtt D.Arn}}]}}",
    "{Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref N, Protocol: sqs, Endpoint: elsewhere, "
      + "RedrivePolicy: {deadLetterTargetArn: !GetAtt D.Arn}}}",
  ])
  func `the dead letters of a rule or subscription need an owner`(_ sender: String) throws {
    let resources = "\n  D: {Type: AWS::SQS::Queue}\n  N: {Type: AWS::SNS::Topic}\n  S: \(sender)"
    #expect(try read(resources).told == ["HW104 warning t.yaml:3"])
    #expect(try read(resources, overlay: "channels: {D: {redrive: us}}").told == [])
    #expect(
      try read(resources + Self.alarm("AlarmActions: [a], \(Self.depth), Dimensions: [Value: !GetAtt D.QueueName]"))
        .told == [])
  }

  @Test(arguments: [
    ("MessageRetentionPeriod: 345601", true), ("MessageRetentionPeriod: 345600", false),
    ("MessageRetentionPeriod: !Ref P", false), ("MessageRetentionPeriod: 345601, FifoQueue: true", false),
  ])
  func `dead letters that expire first`(_ source: String, _ isLost: Bool) throws {
    let resources = Self.parked.replacing("{Redrive", with: "{\(source), Redrive")
    let told = try read(resources, overlay: "channels: {D: {redrive: us}}").told
    #expect(told == (isLost ? ["LOST warning t.yaml:4"] : []))
  }

  @Test(arguments: [("IteratorAge", false), ("Duration", true)])
  func `a stream may stand still if an alarm tells`(_ metric: String, _ isReported: Bool) throws {
    let reader = Self.function("F", "Events: {E: {Type: Kinesis, Properties: {Stream: s}}}")
    let templates = try read(reader + Self.alarm("MetricName: \(metric), Dimensions: [Value: !Ref F]"))
    #expect(templates.told == (isReported ? ["HW103 warning t.yaml:3"] : []))
    #expect(templates.notes("stops its shard") == (isReported ? [] : [3]))
  }

  @Test(arguments: [
    ("AWS::S3::Bucket", "s3:PutObject", []), ("AWS::DynamoDB::Table", "dynamodb:PutItem", ["HW201 guess t.yaml:3"]),
  ])
  func `an object without its message is no dual write`(_ type: String, _ action: String, _ told: [String]) throws {
    let statements = "{Action: '\(action)', Resource: !Ref S}, {Action: 'sqs:SendMessage', Resource: !Ref Q}"
    let function = Self.function("F", "Policies: [Statement: [\(statements)]], Events: {E: {Type: Api}}")
    #expect(try read(function + "\n  S: {Type: \(type)}\n  Q: {Type: AWS::SQS::Queue}").told == told)
  }

  // MARK: Policies, batches and buckets

  @Test(arguments: [
    ("Queues: [!Ref Other]", "", true), ("Queues: [!Ref Q]", "", false), ("Queues: [!Ref P]", "", false),
    ("Queues: [!Ref Other]", ", RoleArn: r", false),
  ])
  func `a rule needs a queue policy or a role`(_ policy: String, _ role: String, _ isLost: Bool) throws {
    let resources = """

        R: {Type: AWS::Events::Rule, Properties: {Targets: [{Arn: !GetAtt Q.Arn\(role)}]}}
        Q: {Type: AWS::SQS::Queue}
        Other: {Type: AWS::SQS::Queue}
        Allowed: {Type: AWS::SQS::QueuePolicy, Properties: {\(policy)}}
      """
    #expect(try read(resources).told == (isLost ? ["LOST warning t.yaml:3"] : []))
  }

  @Test(arguments: [
    ("", [3]), (", BatchSize: 1", [3]), (", FunctionResponseTypes: [ReportBatchItemFailures]", []),
    (", FunctionResponseTypes: !Ref P", []),
  ])
  func `batches without partial failures`(_ setting: String, _ lines: [Int]) throws {
    let templates = try read(Self.function("F", "Events: {E: {Type: SQS, Properties: {Queue: q\(setting)}}}"))
    #expect(templates.notes("ReportBatchItemFailures") == lines && templates.notes("messages are deleted") == lines)
    #expect(templates.notes("run again") == (setting.isEmpty ? [3] : []))
  }

  @Test(arguments: [("", [4]), (", Filter: {S3Key: {Rules: [{Name: prefix, Value: in/}]}}", [])])
  func `a function that writes to the bucket which starts it`(_ filter: String, _ lines: [Int]) throws {
    let properties =
      "Policies: [S3WritePolicy: {BucketName: !Ref B}], Events: {E: {Type: S3, Properties: {Bucket: !Ref B\(filter)}}}"
    #expect(
      try read("\n  B: {Type: AWS::S3::Bucket}" + Self.function("F", properties)).notes("start it again") == lines)
  }

  @Test(
    arguments: [
      ("AWS::RDS::DBInstance", "", nil), ("AWS::Logs::MetricFilter", "Name: !Ref F", nil),
      ("AWS::Config::ConfigRule", "", nil), ("AWS::Config::ConfigRule", "Source: !GetAtt F.Arn", .unmodeled),
      ("AWS::Batch::JobQueue", "", .unmodeled), ("Acme::Jobs::Worker::MODULE", "", .unread),
    ] as [(String, String, Diagnostic.Topic?)])
  func `a type that is not read has a note only if it can matter`(
    _ type: String, _ properties: String, _ topic: Diagnostic.Topic?
  ) throws {
    let templates = try read(Self.function("F", "") + "\n  X: {Type: \(type), Properties: {\(properties)}}")
    #expect(templates.loaded.omissions.map(\.topic) == (topic == nil ? [] : [topic]))
  }
}
