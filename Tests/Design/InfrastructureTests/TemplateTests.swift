import Checking
import LabEngine
import ProgressGraph
import Results
import Testing

/// Small infrastructure files of each kind, with all that is reported of them and where.
struct TemplateTests {
  private static let mailer = """
    Resources:
      Q: {Type: AWS::SQS::Queue}
      SendMail:
        Type: AWS::Serverless::Function
        Properties:
          Events: {In: {Type: SQS, Properties: {Queue: !GetAtt Q.Arn}}}
    """

  @Test(arguments: [
    ("", ["HW103 warning t.yaml:2", "HW202 guess t.yaml:6"]),
    ("nodes: {SendMail: {do: [{effect: mail}]}}", ["HW103 warning t.yaml:2", "HW202 error t.yaml:6"]),
    ("nodes: {SendMail: {do: [{effect: mail, key: id}]}}\nallow: [{rule: HW103, because: a test}]", []),
    ("nodes: {SendMial: {do: [{effect: mail}]}}", ["HW022 headway.yaml:2"]),
    ("channels: {Q: {lease: 30}}", ["HW018 headway.yaml:2"]),
  ])
  func `an overlay settles guesses`(_ overlay: String, _ told: [String]) throws {
    #expect(try Templates(Self.mailer, and: ["headway.yaml": "from: t.yaml\n" + overlay]).told == told)
  }

  @Test func `the first overlay changes nothing`() throws {
    let alone = try Templates(Self.mailer)
    let overlay = try #require(alone.loaded.firstOverlay)
    #expect(overlay.contains("# SendMail: {do: [{effect: SendMail}]}"))
    #expect(try Templates(Self.mailer, and: ["headway.yaml": overlay]).told == alone.told)
  }

  @Test func `a nested stack is reported in its own file`() throws {
    let outer = "Resources: {Kitchen: {Type: 'AWS::CloudFormation::Stack', Properties: {TemplateURL: ./a/k.yaml}}}"
    let templates = try Templates(outer, and: ["a/k.yaml": Self.mailer])
    #expect(templates.told.first == "HW103 warning a/k.yaml:2" && templates.design.contains("Kitchen-Q:"))
  }

  @Test func `APIs, streams, filters and brokers`() throws {
    let templates = try Templates(
      """
      Resources:
        T: {Type: AWS::DynamoDB::Table, Properties: {StreamSpecification: {StreamViewType: NEW_IMAGE}}}
        Q: {Type: AWS::SQS::Queue}
        N: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sqs, Endpoint: !Sub '${Q.Arn}'}]}}
        B: {Type: AWS::AmazonMQ::Broker, Properties: {DeploymentMode: SINGLE_INSTANCE}}
        Desk:
          Type: AWS::Serverless::Function
          Properties:
            Timeout: 60
            Policies: [DynamoDBCrudPolicy: {TableName: !Ref T}, SNSPublishMessagePolicy: {TopicName: !Ref N}]
            Events: {Post: {Type: Api}}
        Reader:
          Type: AWS::Serverless::Function
          Properties:
            Events:
              A: {Type: DynamoDB, Properties: {Stream: !GetAtt T.StreamArn, MaximumRetryAttempts: 2}}
              B: {Type: SQS, Properties: {Queue: !Ref Q, FilterCriteria: {Filters: [Pattern: '{"body":{"a":[1]}}']}}}
              C: {Type: MQ, Properties: {Broker: !Ref B, Queues: [jobs]}}
        Other: {Type: AWS::Lambda::Function}
        Second: {Type: AWS::Lambda::EventSourceMapping, Properties: {FunctionName: !Ref Other, EventSourceArn: !Ref Q}}
      """)
    #expect(
      templates.told == [
        "HW103 warning t.yaml:3", "LOST warning t.yaml:4", "HW105 error t.yaml:5", "HW201 guess t.yaml:6",
        "HW303 warning t.yaml:9",
        "LOST warning t.yaml:16",
        "LOST error t.yaml:17", "HW308 error t.yaml:20",
      ])
  }

  @Test func `states become loops, retries and waits`() throws {
    let templates = try Templates(
      """
      StartAt: Poll
      States:
        Poll: {Type: Task, Resource: '${LookArn}', Next: Ready}
        Ready: {Type: Choice, Choices: [{Next: Take}], Default: Poll}
        Take:
          Type: Task
          Resource: ${ChargeCard}
          Retry: [{ErrorEquals: [Lambda.ServiceException]}]
          Next: Ask
        Ask: {Type: Task, Resource: 'arn:aws:states:::sqs:sendMessage.waitForTaskToken', End: true}
      """)
    #expect(templates.told == ["HW202 guess t.yaml:8", "HW407 error t.yaml:10"])
    #expect(templates.design.contains("{choose: {Poll: [{call: Look, timeout: 900s}]}, loop: 3}"))
    #expect(templates.design.contains("retry: {refused: 3, failed: 0, timeout: 0}"))
  }

  @Test func `a machine that waits for itself`() throws {
    let task = "{Type: Task, Resource: 'arn:aws:states:::states:startExecution.sync', Parameters: {StateMachineArn: t}}"
    #expect(try Templates("StartAt: A\nStates: {A: \(task)}").told == ["HW302 error t.yaml:2"])
  }

  @Test func `a guessed effect breaks no expectation that nobody wrote`() throws {
    let machine = "StartAt: A\nStates: {A: {Type: Task, Resource: '${a}', Next: B}, B: {Type: Task, Resource: '${b}'}}"
    func fails(_ expect: String) throws -> Bool {
      let overlay = "from: t.yaml\nnodes: {b: {do: [{effect: b, key: id}]}}\nexpect: \(expect)"
      let violations = try Templates(machine, and: ["headway.yaml": overlay]).report.search?.violations ?? []
      return violations.contains { !$0.isDeclared && $0.expectations.contains { $0.hasPrefix("all_or_none") } }
    }
    #expect(try !fails("{once: [b]}") && fails("{all_or_none: [[a, b]]}"))
  }

  @Test func `an anomaly under never fails for a guessed effect too`() throws {
    func isDoubled(never code: String) throws -> Bool {
      let overlay = "from: t.yaml\nexpect: {never: [\(code)]}"
      let report = try Templates(Self.mailer, and: ["headway.yaml": overlay]).report
      return report.search?.violations.contains { !$0.isDeclared && $0.code == .dup } == true
    }
    #expect(try isDoubled(never: "DUP") && !isDoubled(never: "OOO"))
  }

  @Test(arguments: ["once: [SendMail]", "once: [{SendMail: id}]", "at_most_once: [{SendMail: id}]"])
  func `a guessed effect breaks an expectation that names it`(_ expect: String) throws {
    let report = try Templates(Self.mailer, and: ["headway.yaml": "from: t.yaml\nexpect: {\(expect)}"]).report
    #expect(report.search?.violations.contains { !$0.isDeclared && $0.code == .dup } == true)
  }

  @Test func `the queues of other clouds`() throws {
    let templates = try Templates(
      """
      format_version: '1.0'
      values:
        root_module:
          resources:
          - {address: a.a, type: google_pubsub_topic, name: dead, values: {id: projects/p/topics/dead}}
          - {address: a.b, type: google_pubsub_subscription, name: bare, values: {topic: jobs}}
          - {address: a.c, type: google_pubsub_subscription, name: parks,
             values: {topic: jobs, dead_letter_policy: [dead_letter_topic: projects/p/topics/dead]}}
          - {address: a.d, type: azurerm_servicebus_queue, name: bus, values: {lock_duration: PT45S}}
      """)
    #expect(templates.told == ["HW103 warning t.yaml:6", "LOST warning t.yaml:7"])
    #expect(templates.design.contains("lease: 45s"))
  }

  @Test func `Terraform source is read with its variables and references`() throws {
    let main = """
      resource "aws_sqs_queue" "jobs" { # A comment.
        visibility_timeout_seconds = var.hidden
        redrive_policy = jsonencode({ deadLetterTargetArn = aws_sqs_queue.dead.arn, maxReceiveCount = 4 })
        tags = { for k, v in var.tags : k => "${v}}" }
      }
      resource "aws_sqs_queue" "dead" {}
      resource "aws_lambda_function" "worker" { timeout = 20 }
      resource "aws_lambda_event_source_mapping" "m" {
        event_source_arn = aws_sqs_queue.jobs.arn
        function_name    = "${aws_lambda_function.worker.arn}:live"
      }
      """
    let templates = try Templates("main.tf", in: ["main.tf": main, "v.tf": "variable \"hidden\" { default = 10 }"])
    #expect(templates.told == ["HW106 error main.tf:2", "HW104 warning main.tf:6"])
    #expect(templates.design.contains("max_deliveries: 4"))
    #expect(try Templates("main.tf", in: ["main.tf": String(main.dropLast())]).told == ["HW002 main.tf:8"])
  }

  private static let loops = (0..<9).reduce("{Q: {Type: 'AWS::SQS::Queue'}}") {
    "{'Fn::ForEach::L': [X\($1), [a, b, c, d, e, f, g, h], \($0)]}"
  }

  @Test(arguments: [
    ("Resources: \(loops)", "HW036"), ("AWSTemplateFormatVersion: 2010-09-09", "HW006"),
    ("{Conditions: {A: !Not [!Condition A]}, Resources: {Q: {Type: 'AWS::SQS::Queue', Condition: A}}}", "HW008"),
    ("Resources: {S: {Type: 'AWS::CloudFormation::Stack', Properties: {TemplateURL: t.yaml}}}", "HW008"),
    ("Resources: {Q: {Type: 'AWS::SQS::Queue', Properties: !Run x}}", "HW013"),
    ("{service: s, provider: aws, a: '${self:b}', b: '${self:a}'}", "HW008"),
    ("{StartAt: A, States: {A: {Type: Pass, Next: B}}}", "HW026"), ("from: /t.yaml", "HW001"),
    ("resource \"aws_sqs_queue\" \"q\" {}", "HW016"),
  ])
  func `a hostile or broken file ends with one located message`(_ text: String, _ code: String) throws {
    #expect(try Templates(text, and: ["/t.yaml": Self.mailer]).told == ["\(code) t.yaml:1"])
  }
}
